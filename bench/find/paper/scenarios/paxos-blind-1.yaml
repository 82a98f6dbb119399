spec: paxos-blind-1.ts
parameters: { nodes: 3, ballots: 3, slots: 1 }
steps:
  - "Prepare(n1)"
  - {"action":"OnPrepare(n1->n2)","message":{"ballot":11}}
  - {"action":"OnPromise(n2->n1)","message":{"ballot":11}}
  - "Propose(n1, 1, 1)"
  - "Prepare(n2)"
  - {"action":"OnPrepare(n2->n1)","message":{"ballot":22}}
  - {"action":"OnPromise(n1->n2)","message":{"ballot":22}}
  - "Propose(n2, 1, 2)"
  - {"action":"OnAccept(n2->n2)","message":{"ballot":22}}
  - {"action":"OnAccepted(n2->n2)","message":{"ballot":22}}
  - {"action":"OnAccept(n2->n3)","message":{"ballot":22}}
  - {"action":"OnAccepted(n3->n2)","message":{"ballot":22}}
  - "OnAccept(n1->n3)"
  - "Prepare(n1)"
  - {"action":"OnPrepare(n1->n3)","message":{"ballot":31}}
  - {"action":"OnPromise(n3->n1)","message":{"ballot":31}}
  - "Propose(n1, 1, 1)"
  - {"action":"OnAccept(n1->n1)","message":{"ballot":31}}
  - {"action":"OnAccepted(n1->n1)","message":{"ballot":31}}
  - {"action":"OnAccept(n1->n3)","message":{"ballot":31}}
  - {"action":"OnAccepted(n3->n1)","message":{"ballot":31}}
expect: violated:Agreement
