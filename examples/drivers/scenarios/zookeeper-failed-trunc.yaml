# A finding of docs/real-code/FINDINGS.md: n1 has a snapshot but no log when it gets TRUNC, and exits.
spec: ../../../specs/zookeeper-library.ts
steps:
  - Elect(n3, n1)
  - Join(n2, n3)
  - { action: "Deliver(n2->n3)", message: { type: FOLLOWERINFO } }
  - { action: "Deliver(n3->n2)", message: { type: LEADERINFO } }
  - { action: "Deliver(n2->n3)", message: { type: ACKEPOCH } }
  - { action: "Deliver(n3->n2)", message: { type: DIFF } }
  - { action: "Deliver(n3->n2)", message: { type: NEWLEADER } }
  - Main(n2)
  - Main(n2)
  - { action: "Deliver(n2->n3)", message: { type: ACK } }
  - Main(n3)
  - { action: "Deliver(n3->n2)", message: { type: UPTODATE } }
  - Main(n2)
  - { action: "Deliver(n2->n3)", message: { type: ACK } }
  - Write(n3)
  - { action: "Deliver(n3->n2)", message: { type: PROPOSAL } }
  - Log(n2)
  - { action: "Deliver(n2->n3)", message: { type: ACK } }
  - Log(n3)
  - { action: "Deliver(n1->n3)", message: { type: FOLLOWERINFO } }
  - { action: "Deliver(n3->n1)", message: { type: LEADERINFO } }
  - { action: "Deliver(n1->n3)", message: { type: ACKEPOCH } }
  - { action: "Deliver(n3->n1)", message: { type: SNAP } }
  - { action: "Deliver(n3->n1)", message: { type: PROPOSAL } }
  - { action: "Deliver(n3->n1)", message: { type: COMMIT } }
  - { action: "Deliver(n3->n1)", message: { type: NEWLEADER } }
  - Disconnect(n1, n3)
  - Main(n1)
  - Main(n1)
  - Join(n1, n3)
  - { action: "Deliver(n1->n3)", message: { type: FOLLOWERINFO } }
  - { action: "Deliver(n3->n1)", message: { type: LEADERINFO } }
  - { action: "Deliver(n1->n3)", message: { type: ACKEPOCH } }
  - { action: "Deliver(n3->n1)", message: { type: TRUNC } }
expect: violated:NoCrash
