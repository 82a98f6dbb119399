# n4 has no entry yet, but trusts n1. n3 needs its vote, which it gets only after a timeout at n4.
spec: ../../specs/raft-library.ts
parameters: { spares: 1, additions: 1, removals: 2, timers: 2, progress: 1 }
steps:
  - Timeout(n1)
  - Deliver(n1->n3)
  - Deliver(n3->n1)
  - Deliver(n1->n3)
  - Deliver(n3->n1)
  - Deliver(n1->n3)
  - Deliver(n3->n1)
  - Remove(n1, n2)
  - Deliver(n1->n3)
  - Deliver(n3->n1)
  - Add(n1, n4)
  - Deliver(n1->n3)
  - Deliver(n3->n1)
  - Remove(n1, n1)
  - Lease(n1)
  - Lease(n1)
  - StopFaults
