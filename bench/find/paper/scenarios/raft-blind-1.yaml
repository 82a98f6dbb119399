spec: raft-blind-1.ts
parameters: { nodes: 3, maxTerm: 2, requests: 1 }
steps:
  - "Timeout(n1)"
  - {"action":"OnRequestVote(n1->n2)","message":{"term":1}}
  - {"action":"OnVoteReply(n2->n1)","message":{"term":1}}
  - "SendAppend(n1, n2)"
  - "ClientRequest(n1)"
  - "SendAppend(n1, n2)"
  - {"action":"OnAppend(n1->n2)","message":{"entries":[{"term":1,"command":1}]}}
  - "OnAppendReply(n2->n1)"
  - "AdvanceCommit(n1)"
  - {"action":"OnAppend(n1->n2)","message":{"entries":[]}}
  - "Timeout(n2)"
  - {"action":"OnRequestVote(n2->n3)","message":{"term":2}}
  - {"action":"OnVoteReply(n3->n2)","message":{"term":2}}
expect: violated:LeaderCompleteness
