/** States are counted as TLC counts them, whether variables are cut or not. */
import { describe, expect, test } from "vitest";
import type { Model } from "../../src/spec/model/model.ts";
import { counters, MODELS, type TlaCase } from "./models.ts";
import { errorOf, modelOf, recorded, resultOf } from "./support.ts";

const { raw } = String;
const RECORDED = recorded("models");

test.each(Object.entries(MODELS))("as in TLC: %s", (name, one) => {
  expect(resultOf(modelOf(one))).toBe(RECORDED[name]);
  expect(resultOf(modelOf(one, false))).toBe(RECORDED[name]);
});

test.each(Object.keys(MODELS).filter((name) => /late$|messages|^keys/.test(name)))(
  "variables are split in: %s",
  (name) => {
    expect(modelOf(MODELS[name]!, false).slotCount).toBe(2);
    expect(modelOf(MODELS[name]!).slotCount).toBeGreaterThan(3);
  },
);

test.each([
  [
    raw`RECURSIVE Do(_, _) Do(A, k) == IF k = 0 THEN A ELSE Do(A, k - 1) Next == Do(Up, 2) /\ y' = y`,
    "RECURSIVE operator",
  ],
  [
    raw`RECURSIVE Do(_, _) Do(A(_), k) == IF k = 0 THEN A(x') ELSE Do(A, k - 1) Next == Do(LAMBDA v : v = 1, 2) /\ y' = y`,
    "RECURSIVE operator",
  ],
  [
    raw`INSTANCE Apalache Next == Up /\ ApaFoldSet(LAMBDA a, k : a /\ y' = k, TRUE, {1})`,
    "RECURSIVE operator",
  ],
  [raw`Next == Up /\ y' = y /\ \E T \in {Nat} : x \in T`, "member of a set"],
  [raw`Next == Up /\ y' \in SUBSET (1..30)`, "a set of 1073741824 members"],
  [
    raw`INSTANCE TLCExt Next == Up /\ y' = TLCCache(TLCGet(1), {})`,
    "TLCCache of an expression with side effects",
  ],
  [raw`Next == Up /\ y' = TLCGet("action")`, "TLCGet"],
  [raw`Next == Up /\ TLCSet("pause", TRUE) /\ y' = y`, "TLCSet"],
  [raw`INSTANCE IOUtils Next == Up /\ y' \in DOMAIN IOEnv`, "IOEnv"],
])("refused by name: %s", (text, construct) => {
  expect(() => resultOf(modelOf(counters(text)))).toThrow(`${construct} is not supported`);
});

test("a trace shows a set whose parts hold members that cannot be compared", () => {
  const one = MODELS["a set gets other members late"]!;
  const text = one.text
    .replace('[tag |-> "c", n |-> t]', '"odd"')
    .replace("Inv == TRUE", raw`Inv == t <= 100 \/ "odd" \notin v`);
  expect(resultOf(modelOf({ ...one, text }))).toBe("violated after 101 steps");
});

describe("symmetry", () => {
  const picking = (next: string, alike = "Permutations(Node)"): TlaCase => ({
    text: raw`CONSTANTS Node, a, b, c VARIABLE taken Init == taken = {} Alike == ${alike}
Take(n) == taken' = taken \cup {n} Next == ${next}`,
    config: "CONSTANTS Node = {a, b, c} a = a b = b c = c SYMMETRY Alike",
  });

  test.each([
    raw`taken # Node /\ Take(CHOOSE n \in Node : n \notin taken)`,
    raw`Take(CHOOSE n \in Node : TRUE)`,
    "Take(a)",
    raw`\E n \in {a, b} : Take(n)`,
    raw`\E S \in {T \in SUBSET Node : a \in T \/ T = taken} : taken' = S`,
    raw`taken' \in {T \in SUBSET Node : a \in T}`,
    raw`LET f[k \in Nat] == IF k = 0 THEN a ELSE f[k - 1] IN Take(f[Cardinality(taken)])`,
  ])("a step that tells symmetric values apart is refused: %s", (next) => {
    expect(() => resultOf(modelOf(picking(next)))).toThrow("is not symmetric");
  });

  test("a CHOOSE whose result does not matter is accepted", () => {
    const next = raw`\E n \in Node : (CHOOSE k \in Node \ {n} : TRUE) # n /\ Take(n)`;
    expect(resultOf(modelOf(picking(next)))).toBe("13 generated, 4 distinct");
  });

  test("rotations alone are not applied, but they are with an exchange", () => {
    const withAlike = (others: string): Model =>
      modelOf(picking(raw`\E n \in Node : Take(n)`, `{a :> b @@ b :> c @@ c :> a${others}}`));
    expect(withAlike("").frontEnd!.partialSymmetry).not.toBeNull();
    expect(resultOf(withAlike(""))).toBe("25 generated, 8 distinct");
    expect(resultOf(withAlike(", a :> b @@ b :> a"))).toBe("13 generated, 4 distinct");
  });
});

test("a sum that is too long for the stack is refused with its place, and holds in groups", () => {
  const sumOf = (term: string, count: number): string => Array<string>(count).fill(term).join(" + ");
  const model = (sum: string) =>
    modelOf(counters(`Next == Up /\\ y' = y\nInv == ${sum} >= 0`, "INVARIANT Inv"));
  expect(errorOf(() => model(sumOf("x", 5000)))).toBe(
    "7:8 such a long chain of operators is not supported; use parentheses to split the chain into groups of about 100 operands",
  );
  expect(resultOf(model(sumOf(`(${sumOf("x", 100)})`, 50)))).toBe("4 generated, 3 distinct");
});
