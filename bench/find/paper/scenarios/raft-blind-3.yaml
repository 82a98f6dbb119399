spec: raft-blind-3.ts
parameters: { nodes: 5, maxTerm: 2, requests: 0 }
steps:
  - "Timeout(n1)"
  - {"action":"OnRequestVote(n1->n2)","message":{"term":1}}
  - {"action":"OnVoteReply(n2->n1)","message":{"term":1}}
  - "Timeout(n1)"
  - {"action":"OnRequestVote(n1->n3)","message":{"term":2}}
  - {"action":"OnVoteReply(n3->n1)","message":{"term":2}}
  - "Timeout(n2)"
  - {"action":"OnRequestVote(n2->n4)","message":{"term":2}}
  - {"action":"OnVoteReply(n4->n2)","message":{"term":2}}
  - {"action":"OnRequestVote(n2->n5)","message":{"term":2}}
  - {"action":"OnVoteReply(n5->n2)","message":{"term":2}}
expect: violated:ElectionSafety
