---- MODULE MCZab ----
EXTENDS Zab, TLC
P == [MaxTimeoutFailures |-> 1, MaxTransactionNum |-> 2, MaxEpoch |-> 3, MaxRestarts |-> 1]
Sym == Permutations(Server)
====
