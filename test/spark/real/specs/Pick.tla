---- MODULE Pick ----
(* Each process picks one number from 1 to PICK_TOP, an environment variable. *)
EXTENDS Naturals, FiniteSets, TLC, IOUtils

CONSTANT Process
VARIABLE picked

Top == atoi(IOEnv.PICK_TOP)
Alike == Permutations(Process)

Init == picked = [p \in Process |-> 0]
Pick(p, n) == picked[p] = 0 /\ picked' = [picked EXCEPT ![p] = n]
Next == \E p \in Process, n \in 1..Top : Pick(p, n)

TypeOK == picked \in [Process -> 0..Top]

\* Only the process that CHOOSE does not take violates this invariant.
OnlyFirst == \A p \in Process : picked[p] > 0 => p = CHOOSE q \in Process : TRUE

\* The default stack of a main thread is too small for this recursion.
RECURSIVE Count(_)
Count(n) == IF n = 0 THEN 0 ELSE 1 + Count(n - 1)
Deep == \A p \in Process : picked[p] > 0 => Count(4000 * picked[p]) > 0
====
