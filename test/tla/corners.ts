/** Expressions whose value in TLC depends on more than their meaning. recorded/corners.json has TLC's value of each. */
const { raw } = String;

export interface Corner {
  readonly text: string;
  readonly above?: string;
  readonly config?: string;
  /** A part of our message, and the value that we would have without the refusal. */
  readonly refused?: readonly [message: string, otherwise: string];
}

/** The expression stands in line 2. */
export function moduleOfCorner({ text, above = "" }: Corner): string {
  return raw`---- MODULE M ---- EXTENDS Graphs, BagsExt Made == {"n" \o ToString(12 - k) : k \in 2..3} ${above}
E == ${text}
ASSUME PrintT("<") /\ PrintT(E) /\ PrintT(">")
====`;
}

const RANGE = { above: "Seven(f) == {7} Nine(f, S, T) == 9", config: "CONSTANT Range <- Seven" };
const COMPUTED = 'is not supported here, because its result may depend on the order of "n9" and "n10"';

export const CORNERS: Readonly<Record<string, Corner>> = {
  "a replacement that a built-in operator uses": {
    ...RANGE,
    text: "Inverse(<<5, 6>>, 1..2, {6})[6]",
    refused: ["replacing Range inside the built-in operator Inverse", "2"],
  },
  "a large bag is filtered by a fold": {
    text: "FoldBag(LAMBDA acc, m : IF m % 2 = 0 THEN BagAdd(acc, m) ELSE acc, EmptyBag, SetToBag(1..14))",
  },
  "large folds that add bags, remove from them, or subtract": {
    above: "Big == SetToBag(1..14)",
    text: raw`<<FoldBag(LAMBDA acc, m : CASE m < 3 -> SetToBag({0}) (+) acc [] OTHER -> BagAdd(acc, m % 2), EmptyBag, Big),
      FoldBag(LAMBDA acc, m : BagRemove(acc, m + 1), Big, Big), FoldBag(LAMBDA acc, m : acc \ {m}, 0..15, Big),
      FoldBag(LAMBDA acc, m : acc - m + 1, 200, Big)>>`,
  },
  "a large fold that subtracts the result so far": {
    text: raw`FoldBag(LAMBDA acc, m : m - acc, 0, BagAdd(SetToBag(2..14), 1) (+) SetToBag({0}))`,
    refused: ["with more than 12 distinct members", "FoldSet(LAMBDA m, acc : m - acc, 0, 0..14)"],
  },
  "a replacement that it uses through another": {
    above: "Same(s) == s",
    config: "CONSTANT Reverse <- Same",
    text: "IsStrictSuffix(<<2>>, <<1, 2>>)",
    refused: ["replacing Reverse inside the built-in operator IsStrictSuffix", "TRUE"],
  },
  "a replacement of a standard operator, in an instance": {
    above: "I == INSTANCE SequencesExt First(s) == 1",
    config: "CONSTANT Len <- First",
    text: "I!Last(<<1, 2>>)",
    refused: ["replacing Len inside the built-in operator Last", "2"],
  },
  "a replacement that Java does not use": {
    ...RANGE,
    text: "<<Range(<<1>>), AntiFunction(<<2, 1>>), ToSet(<<1>>)>>",
  },
  "a replacement in the domain of a function": {
    above: "C == INSTANCE Combinatorics Few == 0..3",
    config: "CONSTANT Nat <- Few",
    text: raw`5 \in DOMAIN C!factorial`,
    refused: ["replacing Nat inside the built-in operator factorial", "TRUE"],
  },
  "a replacement of both operators": {
    ...RANGE,
    config: `${RANGE.config} Inverse <- Nine`,
    text: "Inverse(<<5>>, {1}, {5})",
  },
  "CHOOSE among computed strings": {
    text: raw`CHOOSE w \in Made : TRUE`,
    refused: [`CHOOSE ${COMPUTED}`, '"n9"'],
  },
  "CHOOSE among functions on them": {
    text: raw`(CHOOSE f \in [Made -> 1..2] : Range(f) = 1..2)["n" \o "9"]`,
    refused: [`CHOOSE ${COMPUTED}`, "1"],
  },
  "SetToSeq of records with them": {
    text: raw`SetToSeq({[id |-> {w}] : w \in Made})[1].id`,
    refused: [`SetToSeq ${COMPUTED}`, '{"n9"}'],
  },
  "SetToSortSeq with ties": {
    text: "SetToSortSeq(Made, LAMBDA v, w : FALSE)[1]",
    refused: [`SetToSortSeq ${COMPUTED}`, '"n9"'],
  },
  "a fold over them": { text: raw`FoldSet(\o, "", Made)`, refused: [`fold ${COMPUTED}`, '"n10n9"'] },
  "Inverse on them": {
    text: raw`Inverse([w \in Made |-> 1], Made, {1})[1]`,
    refused: [`Inverse ${COMPUTED}`, '"n9"'],
  },
  "ToString of them": { text: "SubSeq(ToString(Made), 3, 4)", refused: [`ToString ${COMPUTED}`, '"n9"'] },
  "computed strings whose order does not matter": {
    text: raw`<<CHOOSE w \in Made : Len(w) = 2, CHOOSE w \in Made \cup {"written"} : TRUE, SetToSeq({<<Len(w), w>> : w \in Made}),
      SetToSortSeq(Made, LAMBDA v, w : Len(v) <= Len(w)), FoldSet(LAMBDA w, n : Max({Len(w), n}), 0, Made),
      FoldSet(LAMBDA w, n : IF w = "" THEN n ELSE n + Len(w), 0, {ToString(k) : k \in 90..120})>>`,
  },
  "computed strings that are also written out": { above: 'All == <<"n10", "n9">>', text: "SetToSeq(Made)" },
  "strings that are words of modules or of SANY": {
    text: 'SetToSeq({"own", "SubSeq", "trcl", "edge", "node", "BagAdd", "OTHER", "#", "<=", "!", "2", "Cu"})',
  },
  "a string that a proof has first": {
    above: 'THEOREM TRUE BY "proved" = "proved"',
    text: 'SetToSeq({"own", "proved"})',
  },
  "a string that SANY makes": {
    text: raw`CHOOSE w \in {"own", "N_Case"} : TRUE`,
    refused: ['strings like "N_Case"', '"own"'],
  },
  "FoldBag on a literal": {
    text: "FoldBag(Append, <<>>, 6 :> 1 @@ 5 :> 2)",
    refused: ["because its result depends on the order", "<<5, 5, 6>>"],
  },
  "FoldBag with a sum that uses its result twice": {
    text: "FoldBag(LAMBDA n, k : n + k + n, 0, 6 :> 1 @@ 5 :> 1)",
    refused: ["because its result depends on the order", "16"],
  },
  "FoldBag where the order does not matter": {
    text: raw`<<FoldBag(LAMBDA n, k : Max({n, k}), 0, 6 :> 1 @@ 5 :> 2), FoldBag(+, 0, SetToBag(1..40)), FoldBag(LAMBDA S, k : S \cup {k % 2}, {}, SetToBag(1..40))>>`,
  },
  "a fold over a union of intervals": {
    text: raw`FoldSet(Snoc, <<>>, (UNION {4..4, 1..3}) \ {2})`,
    refused: ["a union of intervals", "<<1, 3, 4>>"],
  },
  "a fold over kSubset": { text: "FoldSet(Snoc, <<>>, kSubset(2, 1..4))[3]", refused: ["kSubset", "{1, 4}"] },
  "CHOOSE from kSubset": {
    text: raw`CHOOSE S \in kSubset(2, 1..4) : SumSet(S) = 5`,
    refused: ["kSubset", "{1, 4}"],
  },
  "the same sets where TLC sorts them": {
    text: raw`<<FoldSet(Snoc, <<>>, {k : k \in UNION {4..4, 1..3}}), SetToSeq({S : S \in kSubset(2, 1..4)}), CHOOSE S \in kSubset(2, 1..4) : 4 \in S>>`,
  },
  "ToString of an interval": { text: "ToString(1..2)" },
  "ToString of a record": {
    text: "ToString([two |-> 2, k |-> 1])",
    refused: ["ToString of [k", '"[k |-> 1, two |-> 2]"'],
  },
  "ToString of values with one text, and in a message": {
    above: raw`Say(v) == "got " \o ToString(v)`,
    text: "<<ToString(<<{3, 1}, [f |-> -1], 2..1, 2 :> 5 @@ 1 :> 6, 6 :> 1 @@ 5 :> 1>>), Assert(TRUE, Say(1..2))>>",
  },
};
