# dscheck reproduce microraft-joined-read --real
spec: ../../../specs/raft-library.ts
parameters: { reads: 2 }
steps:
  # n1 is elected.
  - { action: "Deliver(n1->n2)", message: { type: PreVoteRequest } }
  - { action: "Deliver(n2->n1)", message: { type: PreVoteResponse } }
  - { action: "Deliver(n1->n2)", message: { type: VoteRequest } }
  - { action: "Deliver(n2->n1)", message: { type: VoteResponse } }
  # n1 commits its first entry.
  - { action: "Deliver(n1->n2)", message: { type: AppendEntriesRequest } }
  - { action: "Deliver(n2->n1)", message: { type: AppendEntriesSuccessResponse } }
  # n2 confirms a read, but its answer is slow.
  - Read(n1)
  - { action: "Deliver(n1->n2)", message: { type: AppendEntriesRequest, query: 1 } }
  # n2 is elected, and commits a write.
  - Timeout(n2)
  - { action: "Deliver(n2->n3)", message: { type: PreVoteRequest, nextTerm: 2 } }
  - { action: "Deliver(n3->n2)", message: { type: PreVoteResponse } }
  - { action: "Deliver(n2->n3)", message: { type: VoteRequest } }
  - { action: "Deliver(n3->n2)", message: { type: VoteResponse } }
  - Write(n2)
  - { action: "Deliver(n2->n3)", message: { type: AppendEntriesRequest } }
  - { action: "Deliver(n3->n2)", message: { type: AppendEntriesFailureResponse } }
  - { action: "Deliver(n2->n3)", message: { type: AppendEntriesRequest } }
  - { action: "Deliver(n3->n2)", message: { type: AppendEntriesSuccessResponse } }
  # The slow answer also confirms a read that starts only now.
  - Read(n1)
  - { action: "Deliver(n2->n1)", message: { type: AppendEntriesSuccessResponse } }
expect: violated:Linearizable
