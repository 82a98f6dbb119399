/** Definitions are cached across states, and large branches are compiled late. Neither may change a result. */
import { afterEach, describe, expect, test, vi } from "vitest";
import { AsymmetryError } from "../../src/spec/errors.ts";
import { ResultTree } from "../../src/tla/cache/tree.ts";
import { CompilationUnit } from "../../src/tla/compile/unit.ts";
import { collectingMisses } from "../../src/tla/values/misses.ts";
import { workSince } from "../../src/tla/values/work.ts";
import { explore } from "../support/engine.ts";
import { filesOf, type TlaCase } from "./models.ts";
import { errorOf, modelOf, programOf, resultOf } from "./support.ts";

const { raw } = String;

afterEach(() => void vi.restoreAllMocks());

/** `Slow(e)` equals `e`, but takes so long that the cache of each definition that uses it stays on. */
const SLOW = raw`Slow(e) == IF \E n \in 1..500 : n = 1 \/ e THEN e ELSE FALSE`;

/** Searches without the cross-check, which uses no cache and would find what the search has missed. */
function searched(one: TlaCase) {
  const { distinct, violations } = explore(modelOf(one), { deadlock: false, crossCheck: false });
  return { distinct, failures: violations.map(({ kind, trace }) => [kind, trace.length - 1]) };
}

describe("a cached definition has the right value", () => {
  // Each claim reads t, so the engine evaluates it in every state. In state 290, f gets another shape.
  const claiming = (definitions: string, claim: string, guard = "TRUE"): TlaCase => ({
    text: raw`, TLC
VARIABLES t, f, g, sent
${SLOW}
${definitions}
Init == t = 0 /\ f = <<0, 0>> /\ g = <<0, 0>> /\ sent = {}
Next == /\ t < 300 /\ t' = t + 1
        /\ f' = IF t = 289 THEN <<7, 7, 7>> ELSE <<t % 2, t % 3>>
        /\ g' = <<t % 5, t % 2>>
        /\ sent' = [kind : {"a", "b"}, n : 1..(t % 4)]
        /\ (${guard}) = TRUE
Inv == IF t >= 0 THEN ${claim} ELSE FALSE`,
    config: "INVARIANT Inv",
  });
  const ONE = raw`One(e) == CHOOSE n \in 0..500 : n = e`;
  const AT = raw`At(h, i) == CHOOSE n \in 0..500 : n = h[i]`;

  test.each([
    ["a part that the caller has read", raw`D == CHOOSE n \in 0..500 : n = f[2]`, "f[2] = D"],
    ["a part that another part selects", raw`D == CHOOSE n \in 0..500 : n = g[g[2] + 1]`, "D = g[g[2] + 1]"],
    ["a known definition", raw`E == f[2] + 1 D == CHOOSE n \in 0..500 : n = E`, "E = D"],
    ["a known argument", ONE, "LET a == g[1] IN a = One(a)"],
    ["different variables as arguments", AT, "<<f[1], g[1]>> = <<At(f, 1), At(g, 1)>>"],
    ["a changed variable", AT, "<<f[1], t % 7>> = <<At(f, 1), At([f EXCEPT ![1] = t % 7], 1)>>"],
    ["a lazy function", AT, raw`At(f, 1) + At([n \in Nat |-> g[n]], 1) = f[1] + g[1]`],
    ["another cached definition", raw`${AT} D(i) == CHOOSE n \in 0..500 : n = At(g, i)`, "At(g, 1) = D(1)"],
    ["only a domain", raw`D == CHOOSE n \in 0..500 : n = Len(f)`, "D = IF t = 290 THEN 3 ELSE 2"],
    ["buckets", raw`D(k) == Slow(\E m \in sent : m.kind = k /\ m.n = 2)`, 'D("a") = (Cardinality(sent) > 2)'],
    [
      "no argument that would fail",
      raw`D(a, b) == \A n \in 1..500 : a = 0 \/ b > 0`,
      raw`D(f[1], 7 \div f[1])`,
    ],
    ["an operator", "D(F(_)) == Slow(F(1))", "<<D(LAMBDA i : f[i]), D(LAMBDA i : g[i])>> = <<f[1], g[1]>>"],
    ["ENABLED", "D == Slow(ENABLED (t' = 0 /\\ g[1] = 1))", "D = (g[1] = 1)"],
    ["the level", 'D == Slow(TLCGet("level") % 2)', "D # t % 2"],
    ["values with equal hashes", "", "Slow({(t % 3) * 2^29}) = {(t % 3) * 2^29}"],
  ])("if it reads %s", (_, definitions, claim) => {
    const stores = vi.spyOn(ResultTree.prototype, "add");
    expect(searched(claiming(definitions, claim))).toEqual({ distinct: 301, failures: [] });
    expect(stores).toHaveBeenCalled();
  });

  test.each([
    "At(g, 1) = g[1] /\\ At(g, 1)' = g'[1] /\\ At(g', 1) = g'[1]",
    "ENABLED (g' = <<t % 7>> /\\ At(g', 1) = t % 7 /\\ At(g, 1)' = t % 7)",
    "LET r == RandomElement(0..3) IN At(<<r>>, 1) = r",
  ])("in an action: %s", (guard) => {
    expect(searched(claiming(AT, "TRUE", guard))).toEqual({ distinct: 301, failures: [] });
  });

  test("and reports the error of an argument", () => {
    const { failures } = searched(claiming(ONE, raw`One(0 \div (280 - t)) = 0`));
    expect(failures).toEqual([["property-error", 280]]);
  });
});

test("the engine sees the reads of a cached definition", () => {
  const text = raw`VARIABLES t, f
First == CHOOSE n \in 0..500 : n = f[1]
Init == t = 0 /\ f = <<0, 0>>
Next == \/ t < 300 /\ t' = t + 1 /\ f' = <<0, 0>>
        \/ t' = t /\ f' = <<1, 0>>
Inv == t + First < 301`;
  expect(searched({ text, config: "INVARIANT Inv" }).failures).toEqual([["invariant", 301]]);
});

test("the symmetry audit sees a choice that was harmless in many earlier states", () => {
  const text = raw`, TLC
CONSTANT N
VARIABLES t, all, owner
Sym == Permutations(N)
Pick == CHOOSE n \in all : \A i \in 1..500 : n \in all
Init == t = 0 /\ all = N /\ owner \in N
Next == t < 300 /\ t' = t + 1 /\ UNCHANGED <<all, owner>>
Inv == Pick \in IF t = 290 THEN {owner} ELSE N`;
  const config = "CONSTANT N = {a, b} SYMMETRY Sym INVARIANT Inv";
  expect(() => searched({ text, config })).toThrow(AsymmetryError);
});

describe("after 300 evaluations in states with x = 0", () => {
  function warmed(definitions: string) {
    const text = `, TLC, FiniteSetsExt\nVARIABLE x\nInit == x = 0\nNext == x' = x\n${SLOW}\n${definitions}`;
    const files = filesOf({ text, config: "INVARIANT Inv" });
    const program = programOf(files["M.tla"]!, files["M.cfg"]);
    const holds = program.evaluator(program.invariants[0]!.term);
    for (let count = 0; count < 300; count++) holds([0], null);
    return { program, holdsFor: (x: number) => holds([x], null) };
  }

  function workOf(run: () => unknown): number {
    const start = workSince(0);
    run();
    return workSince(start);
  }

  test("a result is reused, until other results have filled the memory", () => {
    const { holdsFor } = warmed(raw`Wide == {[n \in 1..8000 |-> x]} Inv == Wide # {}`);
    expect(workOf(() => holdsFor(0))).toBeLessThan(100);
    for (let x = 2; x < 2400; x++) holdsFor(x >> 1);
    expect(workOf(() => holdsFor(0))).toBeGreaterThanOrEqual(8000);
  });

  test.each(["Slow(PrintT(x))", raw`\E n \in 1..500 : PrintT(x)`])("%s still prints", (claim) => {
    const { program, holdsFor } = warmed(`Inv == ${claim}`);
    const prints = vi.spyOn(program.run, "onLostPrint");
    holdsFor(0);
    expect(prints).toHaveBeenCalledTimes(1);
  });

  test("an EXCEPT outside the domain is still reported", () => {
    const { holdsFor } = warmed(raw`Inv == \E n \in 1..500 : [<<1>> EXCEPT ![x] = 2] = <<1>>`);
    const misses: never[] = [];
    collectingMisses(misses, holdsFor, 0);
    expect(misses).toHaveLength(1);
  });

  test("a choice from a kSubset is refused, although one from an equal sorted set is cached", () => {
    const { holdsFor } = warmed(raw`Pick(S) == Slow(CHOOSE s \in S : s \in {{1, 4}, {2, 3}})
Inv == PrintT(x) /\ Pick(IF x = 0 THEN {s : s \in kSubset(2, 1..4)} ELSE kSubset(2, 1..4)) # {}`);
    expect(errorOf(() => holdsFor(1))).toContain("kSubset");
  });
});

describe("a large branch of an action", () => {
  const PADDING = Array.from({ length: 100 }, (_, n) => `x + a # ${1000 + n}`).join(" /\\ ");
  const branching = (condition: string, rest: string): TlaCase => ({
    text: raw`, TLCExt
VARIABLE x
Init == x = 0
Next == \E i \in {x} : LET a == i + 1 IN x < 3 /\ IF ${condition} THEN ${PADDING} /\ (${rest}) ELSE x' = a`,
  });

  test.each([
    ["x = 9", "4 generated, 4 distinct", false],
    ["x = 2", "5 generated, 5 distinct", true],
  ])("is compiled only if it is reached: %s", (condition, result, isCompiled) => {
    const { mock } = vi.spyOn(CompilationUnit.prototype, "finish");
    expect(resultOf(modelOf(branching(condition, raw`x' = a \/ x' = a + i`)))).toBe(result);
    expect(mock.calls.some(([, code]) => code.includes("(1099)"))).toBe(isCompiled);
  });

  test.each([
    ["x' = TLCFP(x)", "TLCFP"],
    ["(x' + 1)' = 1", "already has a prime"],
    ["x' = missing", "missing is not defined"],
  ])("is refused at load even if it is never reached: %s", (rest, message) => {
    expect(errorOf(() => modelOf(branching("x = 9", rest)))).toContain(message);
  });
});
