# dscheck reproduce microraft-learner-read --real
spec: ../../../specs/raft-library.ts
parameters: { nodes: 4, learners: 1, reads: 1 }
steps:
  # n1 is elected.
  - { action: "Deliver(n1->n2)", message: { type: PreVoteRequest } }
  - { action: "Deliver(n2->n1)", message: { type: PreVoteResponse } }
  - { action: "Deliver(n1->n2)", message: { type: VoteRequest } }
  - { action: "Deliver(n2->n1)", message: { type: VoteResponse } }
  # n1 commits its first entry, which the learner n4 has too.
  - { action: "Deliver(n1->n4)", message: { type: AppendEntriesRequest } }
  - { action: "Deliver(n4->n1)", message: { type: AppendEntriesSuccessResponse } }
  - { action: "Deliver(n1->n2)", message: { type: AppendEntriesRequest } }
  - { action: "Deliver(n2->n1)", message: { type: AppendEntriesSuccessResponse } }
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
  # Only the learner confirms the read.
  - Read(n1)
  - { action: "Deliver(n1->n4)", message: { type: AppendEntriesRequest, flowControl: 2 } }
  - { action: "Deliver(n4->n1)", message: { type: AppendEntriesSuccessResponse } }
expect: violated:Linearizable
