/** A TLA+ search reuses values and skips reads. Each case has a result that a stale value or a missed read would change. */

import { describe, expect, test } from "vitest";
import { AsymmetryError } from "../../src/spec/errors.ts";
import type { TestOptions } from "../support/engine.ts";
import { explore } from "../support/engine.ts";
import type { TlaCase } from "./models.ts";
import { modelOf } from "./support.ts";

const { raw } = String;

/** Searches without the cross-check, which would find in a small model what a shortcut has missed. */
function searched(one: TlaCase, options: TestOptions = {}) {
  const { generated, distinct, violations } = explore(modelOf(one), {
    deadlock: false,
    crossCheck: false,
    ...options,
  });
  const failures = violations.map(({ kind, trace, message }) => [kind, trace.length - 1, message ?? ""]);
  return { generated, distinct, failures };
}

describe("a record of variables", () => {
  // The sample ends before step 82, so f is split by key. In state 83, it has other keys.
  const claiming = (claim: string, config = "INVARIANT Claim"): TlaCase => ({
    text: raw`, TLC, Functions
CONSTANT Typed
VARIABLES t, f
R == [t |-> t, f |-> f]
Same(r) == r
Init == t = 0 /\ f = <<0, 0>>
Next == t < 84 /\ t' = t + 1 /\ f' = IF t = 82 THEN <<0, 0, 0>> ELSE <<Same(R).t % 2, R.f[1]>>
Claim == ${claim}`,
    config: `CONSTANT Typed = a_1 ${config}`,
  });

  test.each([
    raw`R = [t |-> t + 0, f |-> f] /\ R # [R EXCEPT !.t = -1] /\ Cardinality({R, Same(R)}) = 1`,
    raw`[R EXCEPT !.f[1] = @ + 5].f[1] = f[1] + 5 /\ [R EXCEPT !.other = 1] = R /\ [R EXCEPT ![Typed] = 1] = R`,
    raw`DOMAIN R = {"t", "f"} /\ "t" \in DOMAIN R /\ R \in [t : Nat, f : Seq(Nat)]`,
    raw`([t |-> -1] @@ R).f = f /\ (R @@ [t |-> -1]).t = t /\ Restrict(R, {"t"}) = [t |-> t]`,
    raw`<<R>>[1].f = f /\ (R :> 1)[R] = 1 /\ ToString(R.t) = ToString(t)`,
    raw`(ENABLED <<Next>>_R) = (t < 84)`,
  ])("is an ordinary record: %s", (claim) => {
    expect(searched(claiming(claim))).toEqual({ generated: 85, distinct: 85, failures: [] });
  });

  test.each([
    ["DOMAIN R.f = 1..2", "INVARIANT Claim", "invariant"],
    ["[][DOMAIN R'.f = DOMAIN R.f]_R", "PROPERTY Claim", "step"],
  ])("shows a value of another shape, although no part of it is read: %s", (claim, config, kind) => {
    expect(searched(claiming(claim, config)).failures).toEqual([[kind, 83, expect.any(String)]]);
  });

  test("is printed if a field is misspelt", () => {
    expect(searched(claiming("R.g = 0")).failures).toEqual([
      ["property-error", 0, '"g" is not in the domain of [t |-> 0, f |-> <<0, 0>>]'],
    ]);
  });
});

describe("a LET or an argument that reads primed variables", () => {
  const once = (action: string, claim: string): TlaCase => ({
    text: raw`VARIABLES t, x, y, z
Copy(a) == x' \in 1..3 /\ y' = a /\ z' = a
Guarded(P) == LET Q == P /\ TRUE IN x' \in 0..1 /\ y' = (IF Q THEN 0 ELSE 1) /\ (IF Q THEN P ELSE TRUE) /\ z' = 0
Init == t = 0 /\ x = 0 /\ y = 0 /\ z = 0
Next == t = 0 /\ t' = 1 /\ ${action}
Inv == t = 1 => ${claim}`,
    config: "INVARIANT Inv",
  });

  test.each([
    ["Copy(x' + 1)", raw`y = x + 1 /\ z = y`, 3],
    [raw`LET a == x' + y' IN x' \in 0..2 /\ y' \in 0..1 /\ z' = a`, "z = x + y", 6],
    [raw`LET a == x' IN ((UNCHANGED x /\ y' = a) \/ (x' = 2 /\ y' = a)) /\ z' = a`, raw`y = x /\ z = x`, 2],
    [
      raw`LET g[i \in 1..2] == IF i = 1 THEN x' ELSE y' IN x' \in 0..1 /\ g[1] = x' /\ y' \in 0..2 /\ z' = g[2]`,
      "z = y",
      6,
    ],
    [raw`LET a == x' IN x' \in 1..2 /\ y' = a /\ ENABLED (x' = 5 /\ a = 5) /\ z' = a`, "z = x", 2],
  ])("has a new value after each choice: %s", (action, claim, steps) => {
    expect(searched(once(action, claim))).toEqual({
      generated: 1 + steps,
      distinct: 1 + steps,
      failures: [],
    });
  });

  // TLC has just computed P for Q, so it tests P, and does not count both of its disjuncts for x' = 1.
  test("counts the solutions of an action that it uses as TLC does", () => {
    expect(searched(once(raw`Guarded(x' >= 0 \/ x' >= 1)`, "TRUE"))).toMatchObject({ generated: 1 + 2 });
  });
});

// Each selection is compared with one whose condition uses the whole message, and so excludes no bucket.
test.each([
  ["a constant", '{m \\in sent : m.kind = "a"} = OfKind("a")'],
  ["a variable", raw`{m \in sent : m.kind = wanted} = OfKind(wanted)`],
  ["a constant and a variable", raw`{m \in sent : m.kind # "d" /\ m.kind = wanted} = OfKind(wanted)`],
  ["a bound name", raw`\E all \in {Kinds} : \A k \in all : (\E m \in sent : m.kind = k) = (OfKind(k) # {})`],
  ["a LET", raw`LET k == wanted IN (\A m \in sent : m.kind # k) = (OfKind(k) = {})`],
  ["a parameter", raw`Having(wanted) = OfKind(wanted)`],
  ["an operator parameter", raw`Passing(LAMBDA k : k = wanted) = OfKind(wanted)`],
])("a quantifier finds all messages that it selects by %s", (_, claim) => {
  const text = raw`VARIABLES sent, wanted
Kinds == {"a", "b", "c"}
OfKind(k) == {m \in sent : m \in [kind : {k}, to : 1..2]}
Having(k) == {m \in sent : m.kind = k}
Passing(Test(_)) == {m \in sent : Test(m.kind)}
Init == sent = {} /\ wanted = "a"
Next == \E m \in [kind : Kinds, to : 1..2] \ sent : sent' = sent \cup {m} /\ wanted' \in Kinds
Inv == ${claim}`;
  expect(searched({ text, config: "INVARIANT Inv" })).toMatchObject({
    distinct: 1 + 3 * (2 ** 6 - 1),
    failures: [],
  });
});

describe("a VIEW of split variables that get another shape late", () => {
  // Levels 0 to 82 have one state each. Level 83 has one for each pair of the given values of f and h.
  const viewing = (view: string, fs: string, hs: string, config = ""): TlaCase => ({
    text: raw`, TLC
CONSTANT N
VARIABLES t, f, h
Usual == [n \in N |-> t % 2]
Init == t = 0 /\ f = Usual /\ h = Usual
Next == \/ t < 82 /\ t' = t + 1 /\ f' = Usual' /\ h' = Usual'
        \/ t = 82 /\ t' = 83 /\ f' \in ${fs} /\ h' \in ${hs}
View == ${view}
Ends == <>[](t = 83)
Sym == Permutations(N)`,
    config: `CONSTANT N = {n1, n2} VIEW View ${config}`,
  });
  const ODD = "{<<1>>, <<2>>, <<3>>}";
  const MIXED = "{Usual, <<1>>, <<2>>}";

  test.each([
    ["{Usual}", MIXED, 1],
    [ODD, MIXED, 3],
    [MIXED, ODD, 3],
    ["{<<n>> : n \\in N}", "{<<n>> : n \\in N}", 1],
  ])("hides only the omitted variable under SYMMETRY: f in %s, h in %s", (fs, hs, last) => {
    expect(searched(viewing("<<t, f>>", fs, hs, "SYMMETRY Sym")).distinct).toBe(83 + last);
  });

  test("does so in the graph for a temporal property", () => {
    const { distinct, failures } = searched(viewing("<<t, f>>", ODD, MIXED, "SYMMETRY Sym PROPERTY Ends"));
    // Without fairness, the initial state may stutter forever.
    expect([distinct, failures.map(([kind]) => kind)]).toEqual([83 + 3, ["temporal"]]);
  });

  test.each([
    ["[time |-> t, shown |-> f]", 3],
    ["<<t, <<f = <<1>>, h = <<1>> >> >>", 4],
    ["<<t, f = h>>", 2],
    ['<<TLCGet("level"), f>>', 3],
  ])("computes each item from all that it reads: %s", (view, last) => {
    expect(searched(viewing(view, ODD, ODD), { trustsView: true }).distinct).toBe(83 + last);
  });
});

test.each(["a", "b", "c"])("SYMMETRY is not applied with a trusted VIEW that names the node %s", (boss) => {
  const counting = (view: string): TlaCase => ({
    text: raw`, TLC
CONSTANTS N, Boss
VARIABLES leader, count
Sym == Permutations(N)
Init == leader = Boss /\ count = [n \in N |-> 0]
Next == count' = [count EXCEPT ![leader] = @ + 1] /\ UNCHANGED leader
View == ${view}
Low == count[leader] < 3`,
    config: `CONSTANTS N = {a, b, c} Boss = ${boss} SYMMETRY Sym VIEW View INVARIANT Low`,
  });
  const violated = [["invariant", 3, ""]];
  expect(() => searched(counting("count[Boss]"), { trustsView: true })).toThrow(AsymmetryError);
  expect(searched(counting("count[Boss]"), { trustsView: true, symmetry: false }).failures).toEqual(violated);
  expect(searched(counting("count[leader]"), { trustsView: true }).failures).toEqual(violated);
  expect(() => searched(counting("count[Boss]"), { trustsView: true, audit: false })).not.toThrow();
});

// A hash has 30 bits, and those of the booleans equal those of -1 and -2.
test.each([
  "0, 1073741824",
  "-1, TRUE",
  "<<-2>>, <<FALSE>>",
  "{1}, {1073741825}",
  "(0 :> 1), (1073741824 :> 1)",
])("values with the same hash are different states: %s", (values) => {
  const text = raw`, TLC
VARIABLES t, v
Init == t = 0 /\ v = "none"
Next == t = 0 /\ t' = 1 /\ \E at \in 1..2 : v' = <<${values}>>[at]`;
  expect(searched({ text })).toEqual({ generated: 3, distinct: 3, failures: [] });
});

test("a stored function keeps its keys, if they begin like the fields of a record", () => {
  const text = raw`, TLC
VARIABLES t, v
All == <<[a |-> 1], [a |-> 1, b |-> 2], ("a" \o "|") :> 1, [a |-> 1] :> 2, [a |-> [a |-> 1]], ("|" \o "a") :> 1 @@ [a |-> 1]>>
Init == t = 1 /\ v = {All[1]}
Next == t < Len(All) /\ t' = t + 1 /\ v' = {All[t']}
Inv == v = {All[t]}`;
  expect(searched({ text, config: "INVARIANT Inv" })).toEqual({ generated: 6, distinct: 6, failures: [] });
});

test("a constraint that reads a variable late excludes by that variable", () => {
  // Level 2 is the first to read y. It has a successor inside the constraint before each one outside.
  const text = raw`VARIABLES x, y
Init == x = 0 /\ y = 0
Next == x < 2 /\ x' = x + 1 /\ y' \in 0..9
Even == x = 2 => y % 2 = 0`;
  expect(searched({ text, config: "CONSTRAINT Even" })).toEqual({
    generated: 1 + 10 + 100,
    distinct: 1 + 10 + 5,
    failures: [],
  });
});
