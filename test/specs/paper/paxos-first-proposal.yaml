# Invariant Agreement(n1, n3) is violated after 21 steps
# From: npx dscheck examples/paper/paxos.ts --set bug=first-proposal --reduce
spec: ../../../examples/paper/paxos.ts
parameters:
  nodes: 3
  ballots: 3
  slots: 1
  bug: first-proposal
steps:
  - Prepare(n1)
  - OnPrepare(n1->n2)
  - OnPromise(n2->n1)
  - Propose(n1, 1, 1)
  - OnAccept(n1->n3)
  - Prepare(n3)
  - Prepare(n1)
  - OnPrepare(n1->n2)
  - OnPromise(n2->n1)
  - Propose(n1, 1, 2)
  - action: OnAccept(n1->n2)
    message: { ballot: 21 }
  - OnAccepted(n2->n1)
  - action: OnAccept(n1->n1)
    message: { ballot: 21 }
  - OnAccepted(n1->n1)
  - OnPrepare(n3->n1)
  - OnPromise(n1->n3)
  - Propose(n3, 1, 1)
  - OnAccept(n3->n1)
  - OnAccepted(n1->n3)
  - OnAccept(n3->n2)
  - OnAccepted(n2->n3)
expect: violated:Agreement
