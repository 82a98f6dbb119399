# dscheck reproduce pysyncobj-169 --real
spec: ../../../specs/raft-library.ts
parameters: { nodes: 2, elections: 2 }
steps:
  # n1 is elected.
  - Timeout(n1)
  - Deliver(n1->n2)
  - Deliver(n2->n1)
  # n2 gets the entry of term 1, and is elected.
  - Deliver(n1->n2)
  - Timeout(n2)
  - Deliver(n2->n1)
  - Deliver(n2->n1)
  - Deliver(n1->n2)
  # The answer of n1 covers only that entry.
  - Deliver(n2->n1)
  - Deliver(n1->n2)
expect: violated:CommitsOwnTerm
