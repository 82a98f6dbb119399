<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="dscheck" tests="2" failures="1" errors="0" skipped="1" time="0.000">
  <testsuite name="raft (nodes=3, maxElections=2, maxTerm=20, requests=2, entriesMax=1, restart=1, powerLoss=0, stepDown=0, retry=0, loss=0, duplication=0, unreduced=nothing, lemmas=true, ghosts=true, calm=false, bug=vote-not-persisted)" tests="2" failures="1" errors="0" skipped="1" time="0.000" file="specs/raft.ts">
    <properties>
      <property name="dscheck" value="(of dscheck)"/>
      <property name="command" value="npx dscheck specs/raft.ts --set bug=vote-not-persisted --set restart=1 --one-model --property ElectionSafety"/>
      <property name="verdict" value="violated"/>
      <property name="exitCode" value="12"/>
      <property name="distinct" value="872"/>
      <property name="depth" value="7"/>
    </properties>
    <testcase name="ElectionSafety" classname="dscheck.raft (nodes=3, maxElections=2, maxTerm=20, requests=2, entriesMax=1, restart=1, powerLoss=0, stepDown=0, retry=0, loss=0, duplication=0, unreduced=nothing, lemmas=true, ghosts=true, calm=false, bug=vote-not-persisted)" time="0.000" file="specs/raft/properties.ts" line="160">
      <failure message="Invariant ElectionSafety(n3, n3) is violated after 7 steps" type="invariant">Invariant ElectionSafety(n3, n3) is violated after 7 steps (specs/raft/properties.ts:160)
  at most one leader is elected in a term (Raft paper, 5.2)

A shortest trace, with 1 fault (!). * marks likely causes.

      0  initial state
         server[n1, n2, n3]  {currentTerm: 0, votedFor: null, log: [], role: follower,
                             commitIndex: 0, votesGranted: {}, nextIndex: {}, matchIndex: {},
                             awaiting: {}, commitSent: {}}
         network             (empty)
         wins                {}
         committed           {}
         budgets left        loss: 0, duplication: 0, elections: 2, requests: 2, restart: 1,
                             stepDown: 0, retry: 0
      1  Timeout(n1)
         sent  n1-&gt;n2  RequestVote {lastLogIndex: 0, lastLogTerm: 0, term: 1}
         sent  n1-&gt;n3  RequestVote {lastLogIndex: 0, lastLogTerm: 0, term: 1}
         server[n1].currentTerm   0 -&gt; 1
         server[n1].votedFor      null -&gt; n1
         server[n1].role          follower -&gt; candidate
         server[n1].votesGranted  + n1
         elections                2 -&gt; 1
      2  HandleRequestVote(n1-&gt;n2)
         received  n1-&gt;n2  RequestVote {lastLogIndex: 0, lastLogTerm: 0, term: 1}
         sent      n2-&gt;n1  RequestVoteResponse {granted: true, term: 1}
         server[n2].currentTerm  0 -&gt; 1
         server[n2].votedFor     null -&gt; n1
*     3  HandleRequestVoteResponse(n2-&gt;n1)
         received  n2-&gt;n1  RequestVoteResponse {granted: true, term: 1}
         recorded                   1 in wins
         server[n1].role            candidate -&gt; leader
         server[n1].votesGranted    - n1
         server[n1].nextIndex[n2]   (none) -&gt; 1
         server[n1].nextIndex[n3]   (none) -&gt; 1
         server[n1].matchIndex[n2]  (none) -&gt; 0
         server[n1].matchIndex[n3]  (none) -&gt; 0
         server[n1].commitSent[n2]  (none) -&gt; 0
         server[n1].commitSent[n3]  (none) -&gt; 0
         wins[1]                    (none) -&gt; 1
*!    4  Restart(n1)
         server[n1].votedFor        n1 -&gt; null
         server[n1].role            leader -&gt; follower
         server[n1].nextIndex[n2]   1 -&gt; (none)
         server[n1].nextIndex[n3]   1 -&gt; (none)
         server[n1].matchIndex[n2]  0 -&gt; (none)
         server[n1].matchIndex[n3]  0 -&gt; (none)
         server[n1].commitSent[n2]  0 -&gt; (none)
         server[n1].commitSent[n3]  0 -&gt; (none)
         restart                    1 -&gt; 0
*     5  Timeout(n3)
         sent  n3-&gt;n1  RequestVote {lastLogIndex: 0, lastLogTerm: 0, term: 1}
         sent  n3-&gt;n2  RequestVote {lastLogIndex: 0, lastLogTerm: 0, term: 1}
         server[n3].currentTerm   0 -&gt; 1
         server[n3].votedFor      null -&gt; n3
         server[n3].role          follower -&gt; candidate
         server[n3].votesGranted  + n3
         elections                1 -&gt; 0
      6  HandleRequestVote(n3-&gt;n1)
         received  n3-&gt;n1  RequestVote {lastLogIndex: 0, lastLogTerm: 0, term: 1}
         sent      n1-&gt;n3  RequestVoteResponse {granted: true, term: 1}
         server[n1].votedFor  null -&gt; n3
*     7  HandleRequestVoteResponse(n1-&gt;n3)
         received  n1-&gt;n3  RequestVoteResponse {granted: true, term: 1}
         recorded                   1 in wins
         server[n3].role            candidate -&gt; leader
         server[n3].votesGranted    - n3
         server[n3].nextIndex[n1]   (none) -&gt; 1
         server[n3].nextIndex[n2]   (none) -&gt; 1
         server[n3].matchIndex[n1]  (none) -&gt; 0
         server[n3].matchIndex[n2]  (none) -&gt; 0
         server[n3].commitSent[n1]  (none) -&gt; 0
         server[n3].commitSent[n2]  (none) -&gt; 0
         wins[1]                    1 -&gt; 2

ElectionSafety(n3, n3) read the values marked @N, which step N wrote:
  server       n1        n2        n3
  role         follower  follower  leader @7
  currentTerm  1         1         1 @5

  wins                    {1 =&gt; 2} @7
  server[n3].log          []  (initial value, read by step 7)
  server[n3].commitIndex  0  (initial value, read by step 7)
  server[n3].awaiting     {}  (initial value, read by step 7)
Cause     Step 4, Restart(n1), is the first that differs from the spec with bug=none. That version
          keeps server[n1].votedFor at n1; this one sets it to null. Step 3,
          HandleRequestVoteResponse(n2-&gt;n1), changed wins[1]. Step 7,
          HandleRequestVoteResponse(n1-&gt;n3), changed it again. Both set server[n1].role and
          server[n3].role to leader. ElectionSafety read wins.

To run this again:
npx dscheck specs/raft.ts --set bug=vote-not-persisted --set restart=1 --one-model --property ElectionSafety</failure>
    </testcase>
    <testcase name="deadlock" classname="dscheck.raft (nodes=3, maxElections=2, maxTerm=20, requests=2, entriesMax=1, restart=1, powerLoss=0, stepDown=0, retry=0, loss=0, duplication=0, unreduced=nothing, lemmas=true, ghosts=true, calm=false, bug=vote-not-persisted)" time="0.000" file="specs/raft.ts">
      <skipped message="undecided: the search ended at the first violation; use --continue to check the remaining properties"/>
    </testcase>
    <system-out>Cause     Step 4, Restart(n1), is the first that differs from the spec with bug=none. That version
          keeps server[n1].votedFor at n1; this one sets it to null. Step 3,
          HandleRequestVoteResponse(n2-&gt;n1), changed wins[1]. Step 7,
          HandleRequestVoteResponse(n1-&gt;n3), changed it again. Both set server[n1].role and
          server[n3].role to leader. ElectionSafety read wins.
States    1,864 generated, 872 distinct, 488 queued; depth 7
Next      To check a repair, run:
            npx dscheck diff specs/raft.ts --set old:bug=vote-not-persisted --set restart=1 --set new:bug=none --property ElectionSafety --repeat w0.0.4.f.1f.2.9.e
Command   npx dscheck specs/raft.ts --set bug=vote-not-persisted --set restart=1 --one-model --property ElectionSafety
Debug     npx dscheck replay specs/raft.ts --inspect
Verdict   VIOLATED: invariant ElectionSafety after 7 steps.
</system-out>
  </testsuite>
</testsuites>
