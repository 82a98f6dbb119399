/** Constant expressions, one a line, by the modules that they need. recorded/expressions.json has TLC's value of each. */

const lines = (text: TemplateStringsArray): string[] => text.raw[0]!.trim().split(/\n\s*/);

export const CONSTANTS = 'CONSTANTS Zed = zed Procs = {p2, p1, p3} Word = "yak"';

export const DEFINITIONS = String.raw`
CONSTANTS Zed, Procs, Word
RECURSIVE Even(_), Odd(_)
Even(n) == n = 0 \/ Odd(n - 1)
Odd(n) == n # 0 /\ Even(n - 1)
fib[n \in Nat] == IF n < 2 THEN n ELSE fib[n - 1] + fib[n - 2]
Twice(F(_), v) == F(F(v))
Unused(v) == 1
l ++ r == 10 * l + r
Both == /\ first :: 1 < 2
        /\ 3 < 2
Chain == [node |-> 1..4, edge |-> {<<1, 2>>, <<2, 3>>, <<4, 3>>}]
Ring == [node |-> 1..3, edge |-> {<<1, 2>>, <<2, 3>>, <<3, 1>>}]
Less == [i, j \in 1..3 |-> i < j]
`;

export const EXPRESSIONS: Readonly<Record<string, readonly string[]>> = {
  "Integers, Sequences, FiniteSets, Bags": lines`
    <<1 + 2 * 3, 7 - 2 - 1, 7 - 2 + 1, -2 ^ 2, -7 \div 2, (-7) \div 2, 7 \div (-2), (-7) % 3, 2 ^ 30, 0 * (-1)>>
    <<\b101, \o17, \hFF, 1 ++ 2 ++ 3>>
    <<FALSE => 1, FALSE /\ 1, TRUE \/ 1, TRUE <=> FALSE, ~ 1 = 2>>
    <<Even(10), Odd(10), fib[20], Twice(LAMBDA n : n * n, 3), Unused(1 \div 0), Both!1, Both!2, Both!first>>
    Twice(LAMBDA n : Twice(LAMBDA m : m + n, 1), 1)
    LET k == 3 RECURSIVE Down(_) Down(n) == IF n = 0 THEN <<k>> ELSE <<n>> \o Down(n - 1) IN Down(k)
    <<CASE 1 = 2 -> 1 [] 1 = 1 -> 2 [] 2 = 2 -> 3, CASE FALSE -> 1 [] OTHER -> 4>>
    LET g[i \in 0..2] == [j \in 0..i |-> IF j = 0 THEN i ELSE g[i][j - 1] + g[i - 1][j - 1]] IN g[2][2]
    <<[next |-> [i \in Int |-> i + 1]].next[4], SUBSET (1..23) \subseteq SUBSET (1..42)>>
    LET g[i \in 0..2] == IF i = 0 THEN <<1, 1>> ELSE [j \in 1..2 |-> IF j = 1 THEN i ELSE g[i][1] + g[i - 1][2]] IN g[2][2]
    3 \in [outer |-> [inner |-> Nat]].outer.inner
    CHOOSE w \in UNION {{"in body", k} : k \in {"in bound"}} : TRUE
    <<CHOOSE w \in {"some", ""} : TRUE, CHOOSE w \in {"+", "*", "Zed"} : TRUE>>
    CHOOSE p \in Procs : TRUE
    CHOOSE p \in Procs \cup {Zed, 1} : TRUE
    CHOOSE w \in {"pear", "apple", "quince"} : TRUE
    CHOOSE w \in {"plum", "fib", "yak"} : TRUE
    CHOOSE w \in {"cherry", "later"} : [later |-> TRUE].later
    CHOOSE S \in SUBSET (1..4) : 3 \in S \/ {1, 2} \subseteq S
    CHOOSE r \in [zz : 1..2, aa : 1..2] : r.zz # r.aa
    CHOOSE f \in [Procs -> BOOLEAN] : \E p \in Procs : f[p]
    CHOOSE t \in {<<2>>, <<1, 1>>} : TRUE
    CHOOSE <<a, b>> \in (1..3) \X (1..3) : a + b = 4
    <<{1, 2} \cup {2, 3}, {1, 2} \cap Nat, Nat \cap {-1, 1}, (1..4) \ {2}, UNION {{1}, 2..3}, SUBSET {1, 2}, 3..2>>
    <<{a + b : a \in 1..2, b \in {10, 20}}, {a : <<a, b>> \in {1} \X {2, 3}}, {<<a, b>> \in (1..2) \X (1..2) : a < b}>>
    <<{1} \X {2} \X {3}, ({1} \X {2}) \X {3}, [{} -> {1}], [{1} -> {}], [1..2 -> {0}]>>
    <<0 \in Nat \ {0}, 4 \in {n \in Int : n % 2 = 0}, Zed \in Nat, "a" \in STRING, <<1>> \in Seq(Nat), {-1} \in SUBSET Nat>>
    <<[a |-> 1] \in [a : Nat], [a |-> 1] \in [b : Nat], <<1>> \in UNION {[1..n -> 0..1] : n \in 0..2}, Zed \in [a : Nat] \cup {Zed}>>
    <<Cardinality(SUBSET (1..20)), Cardinality([1..5 -> 1..9]), IsFiniteSet(Nat), IsFiniteSet(Procs)>>
    <<[i \in 1..2 |-> i] = <<1, 2>>, [w \in {"a"} |-> 1] = [a |-> 1], [i \in {} |-> 1] = <<>>, Zed = 1, 1..2 = {2, 1}>>
    <<[a, b \in 1..2 |-> a - b][2, 1], [n \in Nat |-> n + 1][5], [n \in 0..1 |-> 1 \div n][1], DOMAIN [a |-> 1]>>
    <<[<<1, 2>> EXCEPT ![1] = @ + 1, ![1] = @ * 5], [<<1>> EXCEPT ![2] = 0], [[a |-> <<1>>] EXCEPT !.a[1] = [<<@>> EXCEPT ![1] = @ + 1]]>>
    <<(1 :> 1) @@ (2 :> 2), (1 :> 1) @@ <<5, 6>>, (3 :> 1) @@ <<5>>, [a |-> 1] @@ [a |-> 2, b |-> 3], Permutations({1, 2})>>
    <<Head(<<1, 2>>), Tail(<<1, 2>>), Append(<<>>, {}), SubSeq(<<1, 2, 3>>, 2, 3), SubSeq(<<>>, 5, 4), SelectSeq(<<1, 2, 3>>, Odd)>>
    <<"a\"b" \o "\\", Len("abc"), Tail("abc"), SubSeq("abc", 2, 2), ToString(<<1, "a", {TRUE}>>)>>
    <<SortSeq(<<3, 1, 2>>, <), SortSeq(<<11, 12, 3>>, LAMBDA a, b : a \div 10 <= b \div 10)>>
    <<SetToBag({5, 6}) (+) SetToBag({6}), (5 :> 2 @@ 6 :> 1) (-) SetToBag({5, 6, 7}), BagUnion({5 :> 1, 5 :> 2}), SubBag(5 :> 2)>>
    <<BagOfAll(Odd, <<1, 2, 3>>), BagCardinality(<<1, 2>>), CopiesIn(3, 5 :> 1), BagIn(5, 5 :> 1), IsABag(5 :> 0), (5 :> 1) \sqsubseteq (5 :> 2)>>`,
  "Integers, SequencesExt, FiniteSetsExt, Functions, Folds, BagsExt, Bitwise, Combinatorics, Graphs": lines`
    <<FoldSet(++, 0, {1, 2, 3}), FoldSet(Cons, <<>>, {3, 1, 2}), ReduceSet(Cons, 1..3, <<>>), FoldFunction(Cons, <<>>, <<5, 6>>)>>
    <<FoldSeq(Cons, <<>>, <<5, 6>>), FoldFunctionOnSet(Cons, <<>>, <<5, 6, 7>>, {1, 3}), MapThenFoldSet(Cons, <<>>, Odd, Max, 1..2)>>
    <<FoldLeft(++, 0, <<1, 2>>), FoldRight(Cons, <<1, 2>>, <<>>), FoldLeftDomain(++, 0, <<5, 6>>), FoldRightDomain(Cons, <<5, 6>>, <<>>)>>
    <<FoldBag(++, 0, 5 :> 2), SumBag(5 :> 2), ProductBag(5 :> 2), BagAdd(5 :> 1, 5), BagRemove(5 :> 1, 5), BagRemoveAll(<<2, 2>>, 1)>>
    <<SumSet(1..3), ProductSet(1..4), MapThenSumSet(Unused, 1..3), FlattenSet({{1}, {2}}), SymDiff(1..2, 2..3), Quantify(1..5, Odd)>>
    <<kSubset(2, 1..3), kSubset(4, 1..3), Max({1, 3}), Min({1, 3}), Choices({{1, 2}, {2}}), ChooseUnique(1..2, Odd)>>
    <<Restrict(<<5, 6>>, {2}), RestrictDomain(<<6, 5>>, Odd), RestrictValues(<<6, 5>>, Odd), IsRestriction(<<5>>, <<5, 6>>), Range(<<5, 5>>)>>
    <<Pointwise(<<1>>, <<2>>, ++), Inverse(<<5, 5, 6>>, 1..3, 5..7), AntiFunction(<<6, 5>>), IsInjective(<<1, 1>>), SumFunction(<<1, 2>>)>>
    <<Injection(1..1, 1..2), Surjection(1..2, {1}), Bijection(1..2, 1..2), ExistsInjection(1..2, {1}), ExistsSurjection({1}, {}), ExistsBijection({}, {})>>
    <<SetToSeq(Procs), SetToSeqs(1..2), SetToSortSeq(1..3, >), SetToAllKPermutations(1..2), ToSet(<<1, 1>>), ToBag(<<5, 5>>)>>
    <<TupleOf({1}, 2), SeqOf({1}, 2), BoundedSeq({1}, 0), Contains(<<1>>, 1), IsSorted(<<1, 1>>, <), Reverse(<<1, 2>>), SeqMod(6, 3)>>
    <<Remove(<<1, 2, 1>>, 1), RemoveFirst(<<1, 2, 1>>, 1), RemoveFirstMatch(<<1, 2>>, Even), ReplaceAll(<<1, 2>>, 1, 3), ReplaceAt(<<1>>, 1, 2)>>
    <<SelectInSeq(<<2, 1, 1>>, Odd), SelectLastInSeq(<<2, 1, 1>>, Odd), SelectInSubSeq(<<1, 2, 1>>, 2, 3, Odd), SelectLastInSubSeq(<<1, 1, 2>>, 2, 3, Odd)>>
    <<InsertAt(<<1, 2>>, 3, 0), RemoveAt(<<1, 2>>, 1), Snoc(1, <<2>>), Front(<<1, 2>>), Front(<<>>), Last(<<1, 2>>), Zip(<<1, 2>>, <<3>>)>>
    <<IsPrefix(<<1>>, <<1, 2>>), IsPrefix("ab", "ac"), IsStrictPrefix(<<1>>, <<1>>), IsSuffix(<<2>>, <<1, 2>>), IsStrictSuffix(<<1>>, <<1, 2>>)>>
    <<Prefixes(<<1, 2>>), Suffixes(<<1, 2>>), CommonPrefixes({<<1, 2>>, <<1, 3>>}), LongestCommonPrefix({<<1, 2>>, <<1, 3>>})>>
    <<SubSeqs(<<1, 2, 3>>), AllSubSeqs(<<1, 2, 3>>), FlattenSeq(<<<<1>>, <<2>>>>), IndexFirstSubSeq(<<2>>, <<1, 2>>), ReplaceFirstSubSeq(<<0>>, <<2>>, <<1, 2, 2>>)>>
    <<Interleave(<<1, 2>>, <<3, 4>>), Interleave(<<>>, <<>>), ReplaceAllSubSeqs("$&", "b", "abcb"), ReplaceAllSubSeqs("x", "", "ab"), ReplaceAllSubSeqs("x", "", "")>>
    <<ReplaceAllSubSeqs("x", "aa", "baaa"), ReplaceAllSubSeqs(<<0>>, <<>>, <<1, 2>>), ReplaceAllSubSeqs(<<0, 0>>, <<1>>, <<1, 2, 1>>), ReplaceAllSubSeqs(<<0>>, <<3>>, <<1>>)>>
    <<ReplaceAllSubSeqs(<<0>>, <<1, 1>>, <<1, 1, 1>>), ReplaceAllSubSeqs(<<0>>, <<>>, <<>>)>>
    MapThenFoldBag(LAMBDA l, r : <<l, r>>, <<>>, LAMBDA m : -m, LAMBDA S : Max(S), <<2, 1>>)
    <<choose(5, 2), choose(0, 1)>>
    <<12 & 10, 12 | 10, 12 ^^ 10, Not(10), Not(0), shiftR(12, 2)>>
    <<IsDirectedGraph(Chain), IsUndirectedGraph(Chain), Transpose(Chain), HasCycle(Ring), IsDag(Chain), GraphUnion(Chain, Ring), EmptyGraph>>
    <<Successors(Chain, 1), Predecessors(Chain, 3), Ancestors(Chain, 3), Descendants(Ring, 1), Roots(Chain), Leaves(Chain), InDegree(Chain, 3)>>
    <<SimplePath(Chain), AreConnectedIn(1, 3, Chain), AreConnectedIn(3, 1, Chain), IsStronglyConnected(Ring), IsTreeWithRoot(Chain, 3)>>
    <<ConnectionsIn(Chain), Graphs({1}), Cardinality(DirectedSubgraph(Ring)), IsBipartiteWithPartitions(Chain, {1, 3}, {2, 4}), <<1, 2>> \in Path(Ring)>>
    <<IsStrictlyTotallyOrdered(Less, 1..3), IsPartiallyOrderedUnder(<, 1..2), IsAsymmetric(Less, 1..3), IsConnected(Less, 1..3), TransitiveClosure(Less, 1..3)>>`,
  "Integers, Apalache, Variants": lines`
    <<1 := 1, Gen(3), Guess({3, 2}), Guess(Procs), Skolem(\E n \in 1..2 : n > 1), Expand(SUBSET {1}), ConstCardinality(1 > 2)>>
    <<SetAsFun({<<1, 5>>, <<2, 7>>, <<1, 4>>}), SetAsFun({}), MkSeq(3, Odd), MkSeq(0, Odd), FunAsSeq([n \in 0..5 |-> -n], 2, 4), FunAsSeq(<<>>, 0, 0)>>
    <<ApaFoldSet(++, 9, {3, 1, 2}), ApaFoldSet(++, 9, {}), ApaFoldSet(+, 0, UNION {1..2, 2..3}), ApaFoldSeqLeft(++, 9, <<3, 1>>), Repeat(++, 3, 9), Repeat(++, -1, 9)>>
    <<UNIT, Variant("Ack", 1), VariantTag(Variant("Ack", UNIT)), VariantGetUnsafe("Ack", Variant("Ack", 1))>>
    <<VariantGetOrElse("Ack", Variant("Ack", 1), 1 \div 0), VariantGetOrElse("Ack", Variant("Nak", "no"), 2)>>
    VariantFilter("Ack", {Variant("Ack", FALSE), Variant("Nak", "no"), Variant("Ack", TRUE)})
    <<Guess({"zebra", "UNIT", "t", "Gen"}), Guess({"zebra", "U_OF_UNIT"})>>`,
  "Integers, UndirectedGraphs, DyadicRationals": lines`
    LET G == [node |-> 1..3, edge |-> {{1, 2}}] IN <<ConnectedComponents(G), IsStronglyConnected(G), SimplePath(G), IsLoopFreeUndirectedGraph(G)>>
    <<UndirectedGraphs({1}), UndirectedSubgraph([node |-> 1..2, edge |-> {{1, 2}}])>>
    <<Zero, One, IsDyadicRational(One), PrettyPrint(One), Half(One), Add(Half(One), Half(One))>>`,
};

/** Returns a module that defines each expression. */
export function moduleOf(extended: string, below = ""): string {
  const defined = EXPRESSIONS[extended]!.map((text, at) => `E${at} == ${text}`).join("\n");
  return `---- MODULE M ----\nEXTENDS ${extended}, TLC${DEFINITIONS}${defined}\n${below}\n====\n`;
}
