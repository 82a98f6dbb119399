/** Under SYMMETRY, the CHOOSE of a recursive sum needs no audit. Recursions that only look like a sum still do. */
import { expect, test } from "vitest";
import { takeOrderRead } from "../../src/spec/values/order-reads.ts";
import { Program } from "../../src/tla/program.ts";
import { textOf } from "../../src/tla/values/text.ts";
import { filesOf } from "./models.ts";

const { raw } = String;

const INNER = raw`CONSTANT Join(_, _)
RECURSIVE Fold(_, _)
Fold(f, S) == IF S = {} THEN {} ELSE LET x == CHOOSE x \in S : TRUE IN Join({f[x]}, Fold(f, S \ {x}))`;

/**
 * Evaluates `Result` on a step from up = {c} to up = {a, b, c}. The weights w of a, b and c are 1, 2 and 3, and CHOOSE
 * takes the nodes in this order. `isAudited` tells whether the evaluation asks for the symmetry audit.
 */
function evaluated(definitions: string, replacements = ""): { value: string; isAudited: boolean } {
  const [config, ...modules] = Object.entries(
    filesOf({
      text: raw`, TLC
CONSTANTS Node, a, b, c
VARIABLES up, w
Init == up = {} /\ w = <<>>
Next == UNCHANGED <<up, w>>
Alike == Permutations(Node)
${definitions}`,
      config: `SYMMETRY Alike CONSTANTS a = a b = b c = c Node = {a, b, c} ${replacements}`,
      inner: INNER,
    }),
  ).map(([file, text]) => ({ file, text }));
  const program = new Program({ modules, config: config! });
  const termOf = (text: string) => program.expression({ file: "M.tla", text });
  const [before, after, weights] = ["{c}", "Node", "a :> 1 @@ b :> 2 @@ c :> 3"].map((text) =>
    program.constant(termOf(text)),
  );
  takeOrderRead();
  const value = program.evaluator(termOf("Result"))([before!, weights!], [after!, weights!]);
  return { value: textOf(value), isAudited: takeOrderRead() };
}

/** Defines `R(S)`, and applies it to `set`. In `step`, REST stands for the recursive call. */
function recursion(base: string, step: string, set = "DOMAIN w"): string {
  return raw`RECURSIVE R(_)
R(S) == IF S = {} THEN ${base} ELSE LET x == CHOOSE x \in S : TRUE IN ${step.replaceAll("REST", raw`R(S \ {x})`)}
Result == R(${set})`;
}

function recursiveFunction(step: string): string {
  return raw`F[S \in SUBSET Node] == IF S = {} THEN 0 ELSE LET x == CHOOSE x \in S : TRUE IN ${step}
Result == F[Node]`;
}

test.each([
  ["a sum", recursion("0", "w[x] + REST"), "6"],
  ["a sum with the recursion first", recursion("10", "REST + w[x]"), "16"],
  ["a product", recursion("1", "(w[x] + 1) * REST"), "24"],
  ["a union", recursion("{}", raw`{w[x] % 2} \cup REST`), "{0, 1}"],
  ["an intersection", recursion("0..9", raw`(w[x]..4) \cap REST`), "{3, 4}"],
  ["an item with its own LET", recursion("0", "LET y == w[x] IN y * y + REST"), "14"],
  ["a base case that uses the empty set", recursion("Cardinality(S)", "w[x] + REST"), "6"],
  ["a recursive function", recursiveFunction(raw`w[x] + F[S \ {x}]`), "6"],
  [
    "a sum that passes another parameter on",
    raw`RECURSIVE Sum(_, _)
Sum(f, S) == IF S = {} THEN 0 ELSE LET x == CHOOSE x \in S : TRUE IN f[x] + Sum(f, S \ {x})
Result == Sum(w, Node)`,
    "6",
  ],
])("%s is not audited", (_, definitions, value) => {
  expect(evaluated(definitions)).toEqual({ value, isAudited: false });
});

// Each comment computes the value in the order a, b, c, and then in another order: c, b, a unless it names one.
test.each([
  // 1 - (2 - (3 - 0)) = 2; the order b, a, c gives 2 - (1 - 3) = 4.
  ["a difference", recursion("0", "w[x] - REST"), "2"],
  // 1 + 2 * (2 + 2 * 3) = 17; 3 + 2 * (2 + 2 * 1) = 11.
  ["a scaled recursive call", recursion("0", "w[x] + 2 * REST"), "17"],
  // 1 * 3 + 2 * 2 + 3 * 1 = 10; 3 * 3 + 2 * 2 + 1 * 1 = 14. The next three cases compute the same.
  ["an item that uses the set", recursion("0", "w[x] * Cardinality(S) + REST"), "10"],
  ["a LET name for the set's size", recursion("0", "LET n == Cardinality(S) IN w[x] * n + REST"), "10"],
  [
    "a LET operator that captures the set",
    recursion("0", "LET Scaled(n) == n * Cardinality(S) IN Scaled(w[x]) + REST"),
    "10",
  ],
  ["a function whose item uses the set", recursiveFunction(raw`w[x] * Cardinality(S) + F[S \ {x}]`), "10"],
  // 1 * 1 + 2 * 2 + 3 * 3 = 14; 3 * 1 + 2 * 2 + 1 * 3 = 10.
  [
    "a parameter that changes",
    raw`RECURSIVE R(_, _)
R(n, S) == IF S = {} THEN 0 ELSE LET x == CHOOSE x \in S : TRUE IN n * w[x] + R(n + 1, S \ {x})
Result == R(1, Node)`,
    "14",
  ],
  // 1 + 2 = 3; 3 + 2 = 5.
  [
    "a recursion that stops early",
    recursion("0", "w[x] + REST").replace("S = {}", "Cardinality(S) = 1"),
    "3",
  ],
  // 1 + 2 = 3; 3 + 2 + 1 = 6.
  ["a step that removes two members", recursion("0", raw`w[x] + R(S \ {x, c})`), "3"],
  // The first item wins: {1}; {3}. The next three cases compute the same.
  [
    "a user's operator whose body is a union",
    raw`Merge(p, q) == p \cup (IF p = {} THEN q ELSE {})
${recursion("{}", "Merge({w[x]}, REST)")}`,
    "{1}",
  ],
  [
    "a user's operator with three parameters",
    raw`Merge(p, q, r) == r \cup (IF r = {} THEN p ELSE q)
${recursion("{}", "Merge(REST, {}, {w[x]})")}`,
    "{1}",
  ],
  [
    "an operator that INSTANCE substitutes",
    raw`I == INSTANCE Inner WITH Join <- LAMBDA p, q : p \cup (IF p = {} THEN q ELSE {})
Result == I!Fold(w, Node)`,
    "{1}",
  ],
  [
    "a user's operator with one parameter",
    recursion("{}", raw`LET Add(q) == {w[x]} \cup (q \cap {}) IN Add(REST)`),
    "{1}",
  ],
  // The recursion takes one step, because up = {c}. But x' is the first member of up': w[a] = 1; w[c] = 3.
  ["a primed member", recursion("0", "w[x]' + REST", "up"), "1"],
  [
    "a member that an operator parameter primes",
    raw`Total(Op(_), T) ==
  LET RECURSIVE R(_)
      R(S) == IF S = {} THEN 0 ELSE LET x == CHOOSE x \in S : TRUE IN Op(x) + R(S \ {x})
  IN R(T)
Result == Total(LAMBDA n : w[n]', up)`,
    "1",
  ],
])("%s is audited", (_, definitions, value) => {
  expect(evaluated(definitions)).toEqual({ value, isAudited: true });
});

test("a sum is audited if the configuration replaces +", () => {
  const definitions = `First(p, q) == p\n${recursion("0", "w[x] + REST")}`;
  expect(evaluated(definitions, "+ <- First")).toEqual({ value: "1", isAudited: true });
});

test("a function whose ELSE names a union is no recursion", () => {
  const definitions = raw`Both == {1} \cup {2}
Result == [S \in {{}, up} |-> IF S = {} THEN {} ELSE Both][up]`;
  expect(evaluated(definitions)).toEqual({ value: "{1, 2}", isAudited: false });
});
