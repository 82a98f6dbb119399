spec: paxos-blind-2.ts
parameters: { nodes: 3, ballots: 2, slots: 1, restart: 1 }
steps:
  - "Prepare(n1)"
  - {"action":"OnPrepare(n1->n2)","message":{"ballot":11}}
  - {"action":"OnPromise(n2->n1)","message":{"ballot":11}}
  - "Prepare(n3)"
  - {"action":"OnPrepare(n3->n2)","message":{"ballot":13}}
  - {"action":"OnPromise(n2->n3)","message":{"ballot":13}}
  - "Restart(n2)"
  - "Propose(n1, 1, 1)"
  - {"action":"OnAccept(n1->n1)","message":{"ballot":11}}
  - {"action":"OnAccepted(n1->n1)","message":{"ballot":11}}
  - {"action":"OnAccept(n1->n2)","message":{"ballot":11}}
  - {"action":"OnAccepted(n2->n1)","message":{"ballot":11}}
  - "Propose(n3, 1, 2)"
  - {"action":"OnAccept(n3->n2)","message":{"ballot":13}}
  - {"action":"OnAccepted(n2->n3)","message":{"ballot":13}}
  - {"action":"OnAccept(n3->n3)","message":{"ballot":13}}
  - {"action":"OnAccepted(n3->n3)","message":{"ballot":13}}
expect: violated:Agreement
