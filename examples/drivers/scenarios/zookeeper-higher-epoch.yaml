# A finding of docs/real-code/FINDINGS.md: n3 has accepted epoch 2, and cannot follow the leader of epoch 1.
spec: ../../../specs/zookeeper-library.ts
steps:
  - Elect(n3, n1)
  - { action: "Deliver(n1->n3)", message: { type: FOLLOWERINFO } }
  - Restart(n3)
  - Elect(n3, n1)
  - { action: "Deliver(n1->n3)", message: { type: FOLLOWERINFO } }
  - Restart(n3)
  - Elect(n2, n1)
  - { action: "Deliver(n1->n2)", message: { type: FOLLOWERINFO } }
  - { action: "Deliver(n2->n1)", message: { type: LEADERINFO } }
  - { action: "Deliver(n1->n2)", message: { type: ACKEPOCH } }
  - Main(n2)
  - StopFaults
expect: violated:Progress
