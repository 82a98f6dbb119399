# Step property DecisionIsKept(n1) is violated by step 16
# From: npx dscheck examples/paper/paxos.ts --set bug=own-command --reduce
spec: ../../../examples/paper/paxos.ts
parameters:
  nodes: 3
  ballots: 3
  slots: 1
  bug: own-command
steps:
  - Prepare(n1)
  - OnPrepare(n1->n2)
  - OnPromise(n2->n1)
  - Propose(n1, 1, 1)
  - OnAccept(n1->n1)
  - OnAccept(n1->n2)
  - OnAccepted(n2->n1)
  - OnAccepted(n1->n1)
  - Prepare(n1)
  - OnPrepare(n1->n2)
  - OnPromise(n2->n1)
  - Propose(n1, 1, 2)
  - OnAccept(n1->n1)
  - OnAccepted(n1->n1)
  - OnAccept(n1->n2)
  - OnAccepted(n2->n1)
expect: violated:DecisionIsKept
