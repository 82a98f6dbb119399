spec: raft-blind-2.ts
parameters: { nodes: 3, maxTerm: 3, requests: 2 }
steps:
  - "Timeout(n1)"
  - {"action":"OnRequestVote(n1->n2)","message":{"term":1}}
  - {"action":"OnVoteReply(n2->n1)","message":{"term":1}}
  - "ClientRequest(n1)"
  - "Timeout(n2)"
  - {"action":"OnRequestVote(n2->n3)","message":{"term":2}}
  - {"action":"OnVoteReply(n3->n2)","message":{"term":2}}
  - "ClientRequest(n2)"
  - "SendAppend(n2, n3)"
  - "OnAppend(n2->n3)"
  - "OnAppendReply(n3->n2)"
  - "AdvanceCommit(n2)"
  - "OnRequestVote(n2->n1)"
  - "Timeout(n1)"
  - {"action":"OnRequestVote(n1->n3)","message":{"term":3}}
  - {"action":"OnVoteReply(n3->n1)","message":{"term":3}}
expect: violated:LeaderCompleteness
