spec: paxos-blind-3.ts
parameters: { nodes: 5, ballots: 3, slots: 1 }
steps:
  - "Prepare(n1)"
  - {"action":"OnPrepare(n1->n4)","message":{"ballot":11}}
  - {"action":"OnPromise(n4->n1)","message":{"ballot":11}}
  - {"action":"OnPrepare(n1->n5)","message":{"ballot":11}}
  - {"action":"OnPromise(n5->n1)","message":{"ballot":11}}
  - "Propose(n1, 1, 1)"
  - "OnAccept(n1->n1)"
  - "Prepare(n2)"
  - {"action":"OnPrepare(n2->n3)","message":{"ballot":12}}
  - {"action":"OnPromise(n3->n2)","message":{"ballot":12}}
  - {"action":"OnPrepare(n2->n4)","message":{"ballot":12}}
  - {"action":"OnPromise(n4->n2)","message":{"ballot":12}}
  - "Propose(n2, 1, 2)"
  - {"action":"OnAccept(n2->n2)","message":{"ballot":12}}
  - {"action":"OnAccepted(n2->n2)","message":{"ballot":12}}
  - {"action":"OnAccept(n2->n3)","message":{"ballot":12}}
  - {"action":"OnAccepted(n3->n2)","message":{"ballot":12}}
  - {"action":"OnAccept(n2->n4)","message":{"ballot":12}}
  - {"action":"OnAccepted(n4->n2)","message":{"ballot":12}}
  - "Prepare(n5)"
  - {"action":"OnPrepare(n5->n3)","message":{"ballot":25}}
  - {"action":"OnPromise(n3->n5)","message":{"ballot":25}}
  - {"action":"OnPrepare(n5->n1)","message":{"ballot":25}}
  - {"action":"OnPromise(n1->n5)","message":{"ballot":25}}
  - "Propose(n5, 1, 1)"
  - {"action":"OnAccept(n5->n1)","message":{"ballot":25}}
  - {"action":"OnAccepted(n1->n5)","message":{"ballot":25}}
  - {"action":"OnAccept(n5->n3)","message":{"ballot":25}}
  - {"action":"OnAccepted(n3->n5)","message":{"ballot":25}}
  - {"action":"OnAccept(n5->n5)","message":{"ballot":25}}
  - {"action":"OnAccepted(n5->n5)","message":{"ballot":25}}
expect: violated:Agreement
