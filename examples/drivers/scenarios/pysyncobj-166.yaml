# dscheck reproduce pysyncobj-166 --real
spec: ../../../specs/raft-library.ts
parameters: { nodes: 2, elections: 2, heartbeats: 1 }
steps:
  # n1 is elected.
  - Timeout(n1)
  - Deliver(n1->n2)
  - Deliver(n2->n1)
  # n1 commits its first entry, and n2 does not hear of the commit.
  - Heartbeat(n1)
  - Deliver(n1->n2)
  - Deliver(n1->n2)
  - Deliver(n2->n1)
  - Deliver(n2->n1)
  # n2 is elected, and sends its lower commit index.
  - Timeout(n2)
  - Deliver(n2->n1)
  - Deliver(n1->n2)
  - Deliver(n2->n1)
expect: violated:CommitGrows
