---- MODULE Tokens ----
(* Nodes pass tokens around a ring, and count how many they have passed on. *)
EXTENDS Naturals
CONSTANT N
VARIABLES held, passed
vars == <<held, passed>>
Nodes == 0 .. N - 1

Init == held = [i \in Nodes |-> 1] /\ passed = [i \in Nodes |-> 0]

Pass(i) == /\ held[i] > 0 /\ passed[i] < 9
           /\ held' = [held EXCEPT ![i] = @ - 1, ![(i + 1) % N] = @ + 1]
           /\ passed' = [passed EXCEPT ![i] = @ + 1]

Forget(i) == /\ passed[i] > 0
             /\ passed' = [passed EXCEPT ![i] = 0]
             /\ UNCHANGED held

Next == \E i \in Nodes : Pass(i) \/ Forget(i)
Spec == Init /\ [][Next]_vars /\ WF_vars(Next)
AtMostAll == \A i \in Nodes : held[i] <= N
====
