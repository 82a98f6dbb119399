---- MODULE Gossip ----
(* Interchangeable nodes tell each other one secret at a time. *)
EXTENDS Naturals, TLC
CONSTANT Nodes
VARIABLES known, awake

Init == known = [i \in Nodes |-> {i}] /\ awake = Nodes

Tell(i, j) == /\ i \in awake
              /\ \E secret \in known[i] : known' = [known EXCEPT ![j] = @ \cup {secret}]
              /\ UNCHANGED awake

Toggle(i) == /\ awake' = IF i \in awake THEN awake \ {i} ELSE awake \cup {i}
             /\ UNCHANGED known

Next == \E i \in Nodes : Toggle(i) \/ \E j \in Nodes \ {i} : Tell(i, j)
KnowsOwn == \A i \in Nodes : i \in known[i]
Symmetry == Permutations(Nodes)
====
