/** Small specs with the forms of Next and of networks that published specs have. */
import type { TlaCase } from "../models.ts";

const { raw } = String;

/** Only a walk that leaves Crash out reaches a high count. */
export const WRAPPED: TlaCase = {
  text: raw`CONSTANT Node
VARIABLES done, noise, history
Init == done = [i \in Node |-> 0] /\ noise = 0 /\ history = 0
Work(i) == done' = [done EXCEPT ![i] = @ + 1] /\ UNCHANGED noise
Crash(i, k) == done' = [j \in Node |-> 0] /\ noise' = (noise * 7 + k) % 1009
Never(i) == done[i] < 0 /\ UNCHANGED <<done, noise>>
Next == (\E i \in Node : Work(i) \/ Never(i) \/ \E k \in 1..4 : Crash(i, k)) /\ history' = history
Short == \A i \in Node : done[i] < 20`,
  config: "CONSTANT Node = {a, b, c}",
};

/** Numbered nodes in a variable, and a bag that keeps delivered messages with the count 0. */
export const BAG: TlaCase = {
  text: raw`, TLC
VARIABLES members, net, asked, answers, echoes
Init == /\ members = 1..2 /\ net = <<>> /\ echoes = 0
        /\ asked = [i \in 1..2 |-> FALSE] /\ answers = [i \in 1..2 |-> 0]
With(m, bag) == IF m \in DOMAIN bag THEN [bag EXCEPT ![m] = @ + 1] ELSE bag @@ (m :> 1)
Without(m) == [net EXCEPT ![m] = @ - 1]
Ask == \E i \in members :
  /\ i \in 1..2 /\ ~asked[i] /\ asked' = [asked EXCEPT ![i] = TRUE]
  /\ net' = With([mtype |-> "Ping", msource |-> i, mdest |-> 3 - i], net)
  /\ UNCHANGED <<members, answers, echoes>>
OnPing(m) == net' = With([mtype |-> "Pong", msource |-> m.mdest, mdest |-> m.msource], Without(m)) /\ UNCHANGED answers
OnPong(m) == net' = Without(m) /\ answers' = [answers EXCEPT ![m.mdest] = @ + 1]
Receive == \E m \in DOMAIN net :
  /\ net[m] > 0
  /\ \/ m.mtype = "Ping" /\ OnPing(m)
     \/ m.mtype = "Pong" /\ OnPong(m)
  /\ UNCHANGED <<members, asked, echoes>>
Echo == \E m \in DOMAIN net : net[m] = 0 /\ echoes = 0 /\ echoes' = 1 /\ UNCHANGED <<members, net, asked, answers>>
DropMessage == \E m \in DOMAIN net : net[m] > 0 /\ net' = Without(m) /\ UNCHANGED <<members, asked, answers, echoes>>
Replace == members' = {2, 3} /\ UNCHANGED <<net, asked, answers, echoes>>
Reset == \E i \in members : i = 3 /\ echoes' = 2 /\ UNCHANGED <<members, net, asked, answers>>
Next == Ask \/ Receive \/ Echo \/ DropMessage \/ Replace \/ Reset
Unanswered == answers[1] = 0`,
};

/** Nodes that are strings, and a set that keeps all messages. */
export function setOfMessages(from: string, to: string): TlaCase {
  return {
    text: raw`VARIABLES msgs, seen
Node == {"x", "y"}
Init == msgs = {} /\ seen = [i \in Node |-> {}]
Tell(i, j) == i # j /\ msgs' = msgs \cup {[type |-> "Hello", ${from} |-> i, ${to} |-> j]} /\ UNCHANGED seen
Hear(j) == \E m \in {one \in msgs : one.${to} = j} : seen' = [seen EXCEPT ![j] = @ \cup {m.${from}}] /\ UNCHANGED msgs
Next == \E i \in Node : Hear(i) \/ \E j \in Node : Tell(i, j)
Unheard == seen["y"] = {}`,
  };
}

/** A queue for each link. Its messages do not name their ends. */
export const QUEUES: TlaCase = {
  text: raw`CONSTANT Node
VARIABLES link, sent, got
Init == link = [i \in Node |-> [j \in Node |-> <<>>]] /\ sent = [i \in Node |-> 0] /\ got = [i \in Node |-> 0]
Put(i, j) == /\ i # j /\ sent[i] < 2 /\ sent' = [sent EXCEPT ![i] = @ + 1]
             /\ link' = [link EXCEPT ![i][j] = Append(@, [kind |-> "Data", n |-> sent[i]])] /\ UNCHANGED got
Get(j, i) == /\ link[i][j] # <<>> /\ got' = [got EXCEPT ![j] = @ + 1]
             /\ link' = [link EXCEPT ![i][j] = Tail(@)] /\ UNCHANGED sent
Next == \E i, j \in Node : Put(i, j) \/ Get(i, j)
Few == \A i \in Node : got[i] < 2`,
  config: "CONSTANT Node = {a, b}",
};
