# Invariant OneLeader(s1, s3) is violated after 9 steps (votes.ts:83)
# From: npx dscheck votes.ts --set forgetful=true
spec: ./votes.ts
parameters:
  servers: 3
  elections: 2
  restarts: 1
  forgetful: true
steps:
  - Stand(s1)
  - Ask(s1, s2)
  - Grant(s1->s2)
  - Count(s2->s1)
  - Restart(s2)
  - Stand(s3)
  - Ask(s3, s2)
  - Grant(s3->s2)
  - Count(s2->s3)
expect: violated:OneLeader
