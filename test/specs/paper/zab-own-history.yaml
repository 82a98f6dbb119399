# Invariant LeaderCompleteness(n2, n1) is violated after 17 steps
# From: npx dscheck examples/paper/zab.ts --set bug=own-history
spec: ../../../examples/paper/zab.ts
parameters:
  nodes: 3
  maxEpoch: 2
  requests: 2
  bug: own-history
steps:
  - Lead(n1)
  - Lead(n2)
  - Follow(n3, n1)
  - OnCEpoch(n3->n1)
  - OnNewEpoch(n1->n3)
  - OnAckE(n3->n1)
  - OnNewLeader(n1->n3)
  - OnAckLd(n3->n1)
  - OnCommitLd(n1->n3)
  - ClientRequest(n1)
  - OnPropose(n1->n3)
  - OnAck(n3->n1)
  - Timeout(n1)
  - Follow(n1, n2)
  - OnCEpoch(n1->n2)
  - OnNewEpoch(n2->n1)
  - OnAckE(n1->n2)
expect: violated:LeaderCompleteness
