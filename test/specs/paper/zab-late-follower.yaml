# The ACKLD of the late follower n3 commits a proposal that no follower has answered with ACK.
spec: ../../../examples/paper/zab.ts
parameters: { requests: 1 }
steps:
  - Lead(n1)
  - Follow(n2, n1)
  - OnCEpoch(n2->n1)
  - OnNewEpoch(n1->n2)
  - OnAckE(n2->n1)
  - OnNewLeader(n1->n2)
  - OnAckLd(n2->n1)
  - ClientRequest(n1)
  - Follow(n3, n1)
  - OnCEpoch(n3->n1)
  - OnNewEpoch(n1->n3)
  - OnAckE(n3->n1)
  - OnNewLeader(n1->n3)
  - OnAckLd(n3->n1)
  - OnCommitLd(n1->n3)
  - OnCommit(n1->n3)
  - OnCommitLd(n1->n2)
  - OnPropose(n1->n2)
  - OnCommit(n1->n2)
expect: reached:AllDelivered
