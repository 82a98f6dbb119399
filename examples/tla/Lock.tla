-------------------------------- MODULE Lock --------------------------------
(* A lock that expires, and a store to which its holder writes.            *)
EXTENDS Naturals, Sequences

CONSTANTS Client, Nobody, MaxGrants, Fencing

VARIABLES holder, grants, token, writes
vars == <<holder, grants, token, writes>>

Init == /\ holder = Nobody
        /\ grants = 0
        /\ token = [c \in Client |-> 0]
        /\ writes = <<>>

Grant(c) == /\ holder = Nobody /\ token[c] = 0 /\ grants < MaxGrants
            /\ holder' = c
            /\ grants' = grants + 1
            /\ token' = [token EXCEPT ![c] = grants']
            /\ UNCHANGED writes

Expire == holder # Nobody /\ holder' = Nobody /\ UNCHANGED <<grants, token, writes>>

IsStale(c) == \E i \in DOMAIN writes : writes[i].token > token[c]

Write(c) == /\ token[c] > 0
            /\ writes' = IF Fencing /\ IsStale(c) THEN writes
                         ELSE Append(writes, [by |-> c, token |-> token[c]])
            /\ token' = [token EXCEPT ![c] = 0]
            /\ UNCHANGED <<holder, grants>>

Next == Expire \/ \E c \in Client : Grant(c) \/ Write(c)

Spec == Init /\ [][Next]_vars /\ \A c \in Client : WF_vars(Write(c))

InOrder == \A i, j \in DOMAIN writes : i < j => writes[i].token < writes[j].token

Finishes == \A c \in Client : token[c] > 0 ~> token[c] = 0
=============================================================================
