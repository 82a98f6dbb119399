spec: paxos-blind-4.ts
parameters: { nodes: 3, ballots: 4, slots: 1 }
steps:
  - "Prepare(n1)"
  - {"action":"OnPrepare(n1->n3)","message":{"ballot":11}}
  - {"action":"OnPromise(n3->n1)","message":{"ballot":11}}
  - "Propose(n1, 1, 1)"
  - "OnAccept(n1->n1)"
  - "Prepare(n2)"
  - {"action":"OnPrepare(n2->n3)","message":{"ballot":12}}
  - {"action":"OnPromise(n3->n2)","message":{"ballot":12}}
  - "Propose(n2, 1, 2)"
  - {"action":"OnAccept(n2->n2)","message":{"ballot":12}}
  - {"action":"OnAccepted(n2->n2)","message":{"ballot":12}}
  - {"action":"OnAccept(n2->n3)","message":{"ballot":12}}
  - {"action":"OnAccepted(n3->n2)","message":{"ballot":12}}
  - "Prepare(n1)"
  - "Prepare(n3)"
  - {"action":"OnPrepare(n3->n1)","message":{"ballot":23}}
  - {"action":"OnPromise(n1->n3)","message":{"ballot":23}}
  - "Propose(n3, 1, 1)"
  - {"action":"OnAccept(n3->n1)","message":{"ballot":23}}
  - {"action":"OnAccepted(n1->n3)","message":{"ballot":23}}
  - {"action":"OnAccept(n3->n3)","message":{"ballot":23}}
  - {"action":"OnAccepted(n3->n3)","message":{"ballot":23}}
expect: violated:Agreement
