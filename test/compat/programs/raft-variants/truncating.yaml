# Step property PermittedLogChange(n2) is violated by step 8 (node_modules/dscheck/specs/raft/properties.ts:309)
# a log changes by one entry per step: a leader appends an entry of its term, or a follower stores an entry after deleting any conflicting entries
# From: npx dscheck truncating.ts --set maxElections=2 --set requests=2
spec: ./truncating.ts
parameters:
  nodes: 2
  maxElections: 2
  requests: 2
  noOp: false
  leaderWrites: false
  snapshots: false
  readIndex: false
  followerReads: false
  leases: false
  transfer: false
  singleChanges: false
  joint: false
  learners: false
  preVote: false
  checkQuorum: false
  sessions: false
  pipelining: false
  conflictHints: false
  entriesMax: 1
  writeError: 0
  maxSnapshots: 1
  reads: 1
  renewals: 1
  ticks: 1
  margin: 0
  transfers: 1
  changes: 1
  outsiders: 0
  extraPolls: 0
  clients: 1
  resends: 1
  expiries: 0
  compaction: false
  chunks: 0
  tornWrites: false
  tears: 1
  catchUp: false
  crash: 0
  restart: 0
  powerLoss: 0
  stepDown: 0
  retry: 0
  unreduced: nothing
  lemmas: true
  linearizable: false
  bug: none
  changed: true
steps:
  - Timeout(n1)
  - HandleRequestVote(n1->n2)
  - HandleRequestVoteResponse(n2->n1)
  - BecomeLeader(n1)
  - ClientRequest(n1)
  - HandleAppendEntries(n1->n2)
  - SendHeartbeat(n1, n2)
  - HandleHeartbeat(n1->n2)
expect: violated:PermittedLogChange
