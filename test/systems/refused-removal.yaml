# hashicorp/raft refuses the removal of n1, which is then the only node that can win an election.
spec: ../../specs/raft-library.ts
parameters: { spares: 1, additions: 1, removals: 1, timers: 2, progress: 1 }
steps:
  - Timeout(n1)
  - Deliver(n1->n3)
  - Deliver(n3->n1)
  - Deliver(n1->n3)
  - Deliver(n3->n1)
  - Deliver(n1->n3)
  - Deliver(n3->n1)
  - Add(n1, n4)
  - Lease(n1)
  - Write(n1)
  - Remove(n1, n1)
  - Lease(n1)
  - StopFaults
