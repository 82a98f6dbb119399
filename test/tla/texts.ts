/** Texts of modules, each with our error or null. recorded/texts.json says whether SANY accepts it. */
const { raw } = String;

export const CONFIG = "INIT Go NEXT Go";

/** The text begins in line 2. */
export function moduleWith(text: string): string {
  return `---- MODULE M ---- EXTENDS Integers VARIABLE x Go == x = 0\n${text}\n====\n`;
}

export const TEXTS: readonly (readonly [text: string, error: string | null])[] = [
  [raw`(* a (* nested *) --algorithm " *) A == 1 \* (*`, null],
  [raw`a ^+ == a  a (+) b == a  F(_ ** _) == 1 ** 2  1st == F( + ) (+) F( - )^+`, null],
  [raw`A == DOMAIN x \cup SUBSET x \cup UNION x  B == x'[1].f  C == {(x \in x) : y \in x}`, null],
  [raw`v == x  A == WF_v(x' = x) /\ SF_<<x>>(TRUE) /\ [][x' = 1]_(x + 1) /\ []<><<TRUE>>_x`, null],
  [
    "THEOREM T == ASSUME NEW y PROVE y = y\n<1>1. TRUE\n <2> DEFINE z == 1\n <2> QED OBVIOUS\n<1> QED BY <1>1 DEF +\nz == 2",
    null,
  ],
  ["---- MODULE N ----\nCONSTANT k\nB == k + x\n====\nI(j) == INSTANCE N WITH k <- j\nA == I(1)!B", null],
  ["A == /\\ CASE x -> 1\n          [] OTHER -> 2\n     /\\ x\n     => x", null],
  [raw`A == 2 * 3 \div 4`, raw`2:12 precedence conflict between * and \div; add parentheses`],
  [raw`A == x /\ x \/ x`, raw`2:13 precedence conflict between /\ and \/; add parentheses`],
  ["A == 1 = 2 = 3", "2:12 precedence conflict between = and =; add parentheses"],
  ["A == 1 + 2 % 3", "2:12 precedence conflict between + and %; add parentheses"],
  ["A == IF x THEN 1\nB == 2", "3:1 expected ELSE for the IF at 2:6, found B"],
  ["A == (1 + 2", "3:1 expected ) for the ( at 2:6, found ===="],
  ["A == /\\ (x\n     /\\ x)", "3:6 expected ) for the ( at 2:9, found /\\"],
  ["A = 1", "2:3 expected == to define A, found ="],
  ["A == {1, }", "2:10 expected an expression, found }"],
  ["A == [x EXCEPT [1] = 2]", "2:16 expected !, found ["],
  ['A == "open', '2:6 expected a closing " on the same line'],
  ["(* open", "2:1 expected *) to close this comment"],
  ["A == 1;", '2:7 expected a name, a number or an operator, found ";"'],
  ["Count == 1 A == Cuont", "2:17 Cuont is not defined; did you mean Count?"],
  ["A == Len(x)", "2:6 Len is not defined; add Sequences to EXTENDS"],
  ["F(a) == a A == F(1, 2)", "2:16 F takes 1 argument, not 2"],
  ["F(G(_)) == G(1) A == F(1)", "2:24 expected an operator that takes 1 argument"],
  [raw`A == \E x \in {} : TRUE`, "2:9 x is already defined or declared; choose another name"],
  ["A == [a |-> 1, a |-> 2]", "2:16 the field a is given twice"],
  ["A == @", "2:6 @ can be used only inside an EXCEPT"],
  ["RECURSIVE F(_)", "2:11 F is declared RECURSIVE but never defined"],
  [
    "INSTANCE Nowhere",
    "2:10 the module Nowhere is not found; put Nowhere.tla beside the specification, or name its directory with --library",
  ],
];
