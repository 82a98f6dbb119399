# n3 begins to serve in epoch 1 after its only follower has left it. Its timeout ends that, so Progress holds.
spec: ../../specs/zookeeper-library.ts
steps:
  - Elect(n3, n1)
  - { action: "Deliver(n1->n3)", message: { type: FOLLOWERINFO } }
  - { action: "Deliver(n3->n1)", message: { type: LEADERINFO } }
  - { action: "Deliver(n1->n3)", message: { type: ACKEPOCH } }
  - { action: "Deliver(n3->n1)", message: { type: DIFF } }
  - { action: "Deliver(n3->n1)", message: { type: NEWLEADER } }
  - Main(n1)
  - Main(n1)
  - { action: "Deliver(n1->n3)", message: { type: ACK } }
  - Restart(n1)
  - Elect(n1, n2)
  - StopFaults
expect: holds
