----------------------------- MODULE PaperRaft -----------------------------
(***************************************************************************)
(* examples/paper/raft.ts in TLA+, action by action. The constant Mistake  *)
(* names one of five mistakes of tuned.js, or is "none".                   *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS Node, Nobody, MaxTerm, Requests, Restarts, Mistake

VARIABLES server, net, requests, restarts
vars == <<server, net, requests, restarts>>

Min(a, b) == IF a < b THEN a ELSE b
Max(a, b) == IF a > b THEN a ELSE b
Take(log, count) == SubSeq(log, 1, Min(count, Len(log)))
TermAt(log, index) == IF index \in 1..Len(log) THEN log[index].term ELSE 0
Majority == Cardinality(Node) \div 2 + 1

NewServer == [currentTerm |-> 0, votedFor |-> Nobody, unsavedVote |-> Nobody, log |-> <<>>, role |-> "follower",
              commitIndex |-> 0, votes |-> {}, nextIndex |-> [j \in Node |-> 0], matchIndex |-> [j \in Node |-> 0]]

WithTerm(me, term) ==
  IF term > me.currentTerm
  THEN [me EXCEPT !.currentTerm = term, !.votedFor = Nobody, !.unsavedVote = Nobody, !.role = "follower"]
  ELSE me

RECURSIVE WithEntries(_, _, _)
WithEntries(log, before, entries) ==
  IF entries = <<>> THEN log
  ELSE LET entry == Head(entries)
           next == IF TermAt(log, before + 1) = entry.term THEN log ELSE Append(Take(log, before), entry)
       IN WithEntries(next, before + 1, Tail(entries))

Become(i, me) == server' = [server EXCEPT ![i] = me]

\* The receiver of m becomes `me`, and sends `replies`.
Handle(m, me, replies) ==
  /\ Become(m.to, me)
  /\ net' = (net \ {m}) \cup replies
  /\ UNCHANGED <<requests, restarts>>

Init ==
  /\ server = [i \in Node |-> NewServer]
  /\ net = {}
  /\ requests = 0
  /\ restarts = 0

Timeout(i) ==
  LET me == server[i]
      term == me.currentTerm + 1
  IN /\ me.role # "leader"
     /\ term <= MaxTerm
     /\ Become(i, [me EXCEPT !.role = "candidate", !.currentTerm = term, !.votedFor = i,
                             !.unsavedVote = Nobody, !.votes = {i}])
     /\ net' = net \cup {[type |-> "RequestVote", from |-> i, to |-> j, term |-> term, lastLogIndex |-> Len(me.log),
                          lastLogTerm |-> TermAt(me.log, Len(me.log))] : j \in Node \ {i}}
     /\ UNCHANGED <<requests, restarts>>

OnRequestVote(m) ==
  /\ m.type = "RequestVote"
  /\ LET me == WithTerm(server[m.to], m.term)
         lastTerm == TermAt(me.log, Len(me.log))
         isUpToDate == m.lastLogTerm > lastTerm \/ (m.lastLogTerm = lastTerm /\ m.lastLogIndex >= Len(me.log))
         vote == IF me.votedFor # Nobody THEN me.votedFor ELSE me.unsavedVote
         granted == m.term = me.currentTerm /\ vote \in {Nobody, m.from} /\ isUpToDate
         voter == IF Mistake = "raft-vote-unsaved" /\ m.term <= server[m.to].currentTerm
                  THEN [me EXCEPT !.unsavedVote = m.from]
                  ELSE [me EXCEPT !.votedFor = m.from]
     IN Handle(m, IF granted THEN voter ELSE me,
               {[type |-> "VoteReply", from |-> m.to, to |-> m.from, term |-> me.currentTerm, granted |-> granted]})

OnVoteReply(m) ==
  /\ m.type = "VoteReply"
  /\ LET me == WithTerm(server[m.to], m.term)
         votes == me.votes \cup {m.from}
         leader == [me EXCEPT !.role = "leader", !.votes = {}, !.matchIndex = [j \in Node |-> 0],
                              !.nextIndex = [j \in Node |-> IF j = m.to THEN 0 ELSE Len(me.log) + 1]]
     IN Handle(m, IF me.role # "candidate" \/ m.term # me.currentTerm \/ ~m.granted THEN me
                  ELSE IF Cardinality(votes) < Majority THEN [me EXCEPT !.votes = votes]
                  ELSE leader, {})

ClientRequest(i) ==
  /\ server[i].role = "leader"
  /\ requests < Requests
  /\ requests' = requests + 1
  /\ Become(i, [server[i] EXCEPT !.log = Append(@, [term |-> server[i].currentTerm, command |-> requests + 1])])
  /\ UNCHANGED <<net, restarts>>

SendAppend(i, j) ==
  /\ server[i].role = "leader"
  /\ i # j
  /\ LET me == server[i]
         before == me.nextIndex[j] - 1
     IN net' = net \cup {[type |-> "Append", from |-> i, to |-> j, term |-> me.currentTerm,
                          prevLogIndex |-> before, prevLogTerm |-> TermAt(me.log, before),
                          entries |-> SubSeq(me.log, before + 1, Len(me.log)), leaderCommit |-> me.commitIndex]}
  /\ UNCHANGED <<server, requests, restarts>>

OnAppend(m) ==
  /\ m.type = "Append"
  /\ LET me == WithTerm(server[m.to], m.term)
         Reply(next, success, match) ==
           Handle(m, next, {[type |-> "AppendReply", from |-> m.to, to |-> m.from, term |-> me.currentTerm,
                             success |-> success, match |-> match]})
         follower == IF me.role = "candidate" THEN [me EXCEPT !.role = "follower"] ELSE me
         refuser == IF Mistake = "nebula-2483" /\ m.prevLogIndex <= Len(me.log)
                    THEN [follower EXCEPT !.log = Take(@, me.commitIndex)]
                    ELSE follower
         log == WithEntries(me.log, m.prevLogIndex, m.entries)
         match == m.prevLogIndex + Len(m.entries)
     IN IF m.term < me.currentTerm THEN Reply(me, FALSE, 0)
        ELSE IF TermAt(me.log, m.prevLogIndex) # m.prevLogTerm THEN Reply(refuser, FALSE, 0)
        ELSE Reply([follower EXCEPT !.log = log, !.commitIndex = Max(@, Min(m.leaderCommit, match))],
                   TRUE, IF Mistake = "raft-match-own-size" THEN Len(log) ELSE match)

OnAppendReply(m) ==
  /\ m.type = "AppendReply"
  /\ LET me == WithTerm(server[m.to], m.term)
         isStale == m.term # me.currentTerm /\ Mistake # "raft-stale-ack"
         known == Max(m.match, me.matchIndex[m.from])
     IN Handle(m, IF me.role # "leader" \/ isStale THEN me
                  ELSE IF ~m.success THEN [me EXCEPT !.nextIndex[m.from] = Max(1, @ - 1)]
                  ELSE [me EXCEPT !.matchIndex[m.from] = known, !.nextIndex[m.from] = known + 1], {})

AdvanceCommit(i) ==
  /\ server[i].role = "leader"
  /\ LET me == server[i]
         IsStored(index) == 1 + Cardinality({j \in Node : me.matchIndex[j] >= index}) >= Majority
         Tested(index) == IF Mistake = "raft-last-entry-term" THEN Len(me.log) ELSE index
         ready == {index \in (me.commitIndex + 1)..Len(me.log) :
                     IsStored(index) /\ TermAt(me.log, Tested(index)) = me.currentTerm}
     IN /\ ready # {}
        /\ Become(i, [me EXCEPT !.commitIndex = CHOOSE index \in ready : \A other \in ready : other <= index])
  /\ UNCHANGED <<net, requests, restarts>>

\* As in dscheck, a server that has nothing to lose does not restart.
Restart(i) ==
  /\ restarts < Restarts
  /\ restarts' = restarts + 1
  /\ Become(i, [NewServer EXCEPT !.currentTerm = server[i].currentTerm, !.votedFor = server[i].votedFor,
                                 !.log = server[i].log])
  /\ server' # server
  /\ UNCHANGED <<net, requests>>

Next ==
  \/ \E i \in Node : Timeout(i) \/ ClientRequest(i) \/ AdvanceCommit(i) \/ Restart(i)
  \/ \E i, j \in Node : SendAppend(i, j)
  \/ \E m \in net : OnRequestVote(m)
  \/ \E m \in net : OnVoteReply(m)
  \/ \E m \in net : OnAppend(m)
  \/ \E m \in net : OnAppendReply(m)

AgreeUpTo(index, a, b) == Take(a.log, index) = Take(b.log, index)

ElectionSafety(a, b) == a.role = "leader" /\ b.role = "leader" => a.currentTerm # b.currentTerm
LogMatching(a, b) == \A k \in 1..Len(a.log) : TermAt(b.log, k) = a.log[k].term => AgreeUpTo(k, a, b)
LeaderCompleteness(a, b) == a.role = "leader" /\ a.currentTerm >= b.currentTerm => AgreeUpTo(b.commitIndex, a, b)
StateMachineSafety(a, b) == AgreeUpTo(Min(a.commitIndex, b.commitIndex), a, b)

Safety ==
  \A i, j \in Node :
    i # j => LET a == server[i]
                 b == server[j]
             IN ElectionSafety(a, b) /\ LogMatching(a, b) /\ LeaderCompleteness(a, b) /\ StateMachineSafety(a, b)
=============================================================================
