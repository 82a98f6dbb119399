# dscheck reproduce pysyncobj-167-match --real
spec: ../../../specs/raft-library.ts
parameters: { nodes: 2, heartbeats: 5, disconnect: 1 }
steps:
  # n1 is elected.
  - Timeout(n1)
  - Deliver(n1->n2)
  - Deliver(n2->n1)
  # The first entry is lost, so n2 rejects two heartbeats.
  - Disconnect(n1, n2)
  - Connect(n1, n2)
  - Heartbeat(n1)
  - Heartbeat(n1)
  - Deliver(n1->n2)
  - Deliver(n1->n2)
  # After the first rejection, n1 sends the entry and a heartbeat.
  - Deliver(n2->n1)
  - Heartbeat(n1)
  - Heartbeat(n1)
  # The second rejection lowers the next index. Two successes then raise the match index.
  - Deliver(n2->n1)
  - Deliver(n1->n2)
  - Deliver(n1->n2)
  - Deliver(n2->n1)
  - Deliver(n2->n1)
  # n1 sends the entry again, and the answer names a lower index.
  - Heartbeat(n1)
  - Deliver(n1->n2)
  - Deliver(n2->n1)
expect: violated:MatchGrows
