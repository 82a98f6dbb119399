# Invariant OneLeaderPerEpoch(n1, n2) is violated after 14 steps
# From: npx dscheck examples/paper/zab.ts --set bug=equal-epoch
spec: ../../../examples/paper/zab.ts
parameters:
  nodes: 3
  maxEpoch: 2
  requests: 2
  bug: equal-epoch
steps:
  - Lead(n1)
  - Lead(n2)
  - Follow(n3, n1)
  - OnCEpoch(n3->n1)
  - Timeout(n3)
  - Follow(n3, n2)
  - OnCEpoch(n3->n2)
  - OnNewEpoch(n2->n3)
  - OnAckE(n3->n2)
  - Timeout(n3)
  - Follow(n3, n1)
  - OnCEpoch(n3->n1)
  - OnNewEpoch(n1->n3)
  - OnAckE(n3->n1)
expect: violated:OneLeaderPerEpoch
