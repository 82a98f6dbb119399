# Invariant DeliveredOnQuorum is violated after 24 steps
# From: npx dscheck examples/paper/zab.ts --set bug=epoch-first --set maxEpoch=3 --set requests=1
spec: ../../../examples/paper/zab.ts
parameters:
  nodes: 3
  maxEpoch: 3
  requests: 1
  bug: epoch-first
steps:
  - Lead(n1)
  - Follow(n2, n1)
  - OnCEpoch(n2->n1)
  - OnNewEpoch(n1->n2)
  - OnAckE(n2->n1)
  - action: OnNewLeader(n1->n2)
    choice: 1
  - OnAckLd(n2->n1)
  - OnCommitLd(n1->n2)
  - ClientRequest(n1)
  - OnPropose(n1->n2)
  - OnAck(n2->n1)
  - Timeout(n1)
  - Lead(n1)
  - Timeout(n2)
  - Lead(n2)
  - Follow(n3, n1)
  - OnCEpoch(n3->n1)
  - OnNewEpoch(n1->n3)
  - OnAckE(n3->n1)
  - action: OnNewLeader(n1->n3)
    choice: 2
  - Follow(n3, n2)
  - OnCEpoch(n3->n2)
  - OnNewEpoch(n2->n3)
  - OnAckE(n3->n2)
expect: violated:DeliveredOnQuorum
