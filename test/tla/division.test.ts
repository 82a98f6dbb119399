/** The forms of formulas that need few evaluations only if they are recognized. Each has the result of a plainer form. */
import { describe, expect, test } from "vitest";
import { callsSoFar } from "../../src/engine/evaluation/call-frame.ts";
import { instancesOf } from "../../src/engine/evaluation/instances.ts";
import { differentStates, inChoiceOrder } from "../../src/engine/step/choice.ts";
import { Stepper, type Successor } from "../../src/engine/step/stepper.ts";
import { explore } from "../support/engine.ts";
import type { TlaCase } from "./models.ts";
import { modelOf, resultOf } from "./support.ts";

const { raw } = String;

/** Searches to the end without the cross-check, which would find in a small model what the search has missed. */
function searched(one: TlaCase) {
  const before = callsSoFar();
  const { generated, distinct, violations } = explore(modelOf(one), { deadlock: false, crossCheck: false });
  const violated = violations.map(({ property, trace }) => `${property} after ${trace.length - 1}`);
  return { generated, distinct, violated, calls: callsSoFar() - before };
}

test("an action is divided although most of its successors change nothing", () => {
  const one = {
    text: raw`VARIABLES f, other
Init == f = [p \in 1..4 |-> 0] /\ other = 0
Step(p) == \E n \in 1..12 : f' = [f EXCEPT ![p] = IF n = 1 THEN (@ + 1) % 5 ELSE @]
Next == (\E p \in 1..4 : Step(p)) /\ UNCHANGED other`,
  };
  expect(instancesOf(modelOf(one).actions)).toHaveLength(4);
  expect(searched(one)).toMatchObject({ generated: 1 + 48 * 5 ** 4, distinct: 5 ** 4 });
});

test("a scenario's choice counts successors as in release 1.0.0, which did not divide this action", () => {
  const stepper = new Stepper(
    modelOf({
      text: raw`VARIABLES c, f
Init == c \in {{1, 2, 3}, {1, 2, 4}, {1, 3, 4}, {2, 3, 4}} /\ f = [p \in 1..4 |-> 0]
Add(p, n) == f' = [f EXCEPT ![p] = (f[p] + n) % 8]
Next == UNCHANGED c /\ \E d \in {0, 2} : (\E p \in c : Add(p, d + 1)) \/ (\E p \in c : Add(p, d + 2))`,
    }),
  );
  const { successors } = stepper.expand(stepper.initialStates()[0]!);
  const shown = (steps: readonly Successor[]) =>
    steps.map(({ parts }) => (stepper.stateOf(parts).f as number[]).join("")).join(" ");
  const asWritten = "1000 0100 0010 2000 0200 0020 3000 0300 0030 4000 0400 0040";
  expect(shown(successors)).not.toBe(asWritten);
  expect(shown(differentStates(stepper, successors))).toBe(asWritten);
  expect(shown(inChoiceOrder(stepper, [...successors]))).toBe(asWritten);
});

describe("a quantifier over a set that Init chooses", () => {
  const caseOf = (init: string, later = "FALSE"): TlaCase => ({
    text: raw`VARIABLES correct, f
Init == correct \in ${init} /\ f = [p \in 1..3 |-> 0]
Next == \/ \E p \in correct : f[p] < 49 /\ f' = [f EXCEPT ![p] = @ + 1] /\ UNCHANGED correct
        \/ ${later}`,
  });

  test("needs an evaluation for each member and value, not for each state", () => {
    const { generated, distinct, calls } = searched(caseOf("{{1, 2}, {2, 3}}"));
    expect([generated, distinct]).toEqual([2 + 2 * 2 * 49 * 50, 2 * 50 * 50]);
    expect(calls).toBeLessThan(300);
  });

  test("also takes a member that only a state beyond the sample has", () => {
    const one = caseOf("{{1, 2}}", raw`f = <<49, 49, 0>> /\ correct' = {3} /\ UNCHANGED f`);
    // Two members, all others, and the second action.
    expect(instancesOf(modelOf(one).actions)).toHaveLength(4);
    expect(searched(one)).toMatchObject({ generated: 1 + 2 * 49 * 50 + 2 + 49, distinct: 50 * 50 + 50 });
  });
});

describe("a function that copies the other entries of its variable", () => {
  const caseOf = (next: string): TlaCase => ({
    text: raw`VARIABLE f
Init == f = [p \in 1..3 |-> 0]
Next == \E p \in 1..3 : ${next}`,
  });

  test.each([
    raw`f' = [q \in 1..3 |-> IF q # p THEN f[q] ELSE (f[p] + 1) % 6]`,
    raw`f' = [q \in DOMAIN f |-> IF q < p THEN f[q] ELSE IF q = p THEN (f[q] + 1) % 6 ELSE f[q]]`,
  ])("is evaluated as rarely as EXCEPT: %s", (next) => {
    expect(searched(caseOf(next))).toEqual(searched(caseOf("f' = [f EXCEPT ![p] = (@ + 1) % 6]")));
  });

  test("may have another domain", () => {
    const shrinking = raw`p \in DOMAIN f /\ f' = [q \in 1..p |-> IF q = p THEN 1 ELSE f[q]]`;
    // The initial state, then <<1>>, <<0, 1>> and <<0, 0, 1>>. Each has a successor for each of its keys.
    expect(resultOf(modelOf(caseOf(shrinking)))).toBe("10 generated, 4 distinct");
  });

  test("fails on its first wrong entry, also if that is a copied one", () => {
    const next = raw`f' = [q \in 0..3 |-> IF q = 3 THEN 1 \div f[1] ELSE f[q]]`;
    expect(explore(modelOf(caseOf(next))).violations[0]!.message).toContain("0 is not in the domain");
  });

  test("fails on a key that the variable lacks", () => {
    const { violations } = explore(modelOf(caseOf(raw`f' = [q \in 1..4 |-> IF q = p THEN 1 ELSE f[q]]`)));
    expect(violations[0]!.message).toContain("4 is not in the domain of <<0, 0, 0>>");
  });
});

describe("a step property", () => {
  // The steps of `y` come first, so a property has held on one step from each state before it meets that of `x`.
  const caseOf = (property: string): TlaCase => ({
    text: raw`VARIABLES x, y, z
vars == <<x, y, z>>
Init == x = 0 /\ y = 0 /\ z = 0
Next == \/ y' = (y + 1) % 3 /\ UNCHANGED <<x, z>>
        \/ z' = 1 - z /\ UNCHANGED <<x, y>>
        \/ y = 2 /\ x' = 1 - x /\ UNCHANGED <<y, z>>
Grows(e) == e' >= e
Twice == 2 * x
Steps == ${property}`,
    config: "PROPERTY Steps",
  });

  test.each([
    ["[][x' >= x]_vars", ["x"], 4],
    ["[][Twice' >= Twice]_vars", ["x"], 4],
    ["[][UNCHANGED x \\/ x = 0]_vars", ["x"], 4],
    ["[][[x = 0]_x]_vars", ["x"], 4],
    ["[][x = 0]_<<x, z>>", ["y"], 4],
    ["[][y < 2]_z", ["x", "y"], 3],
    ["[][Grows(x)]_vars", ["x", "y", "z"], 4],
    ["[][x = 0]_(x + z)", ["x", "y", "z"], 4],
    ["[][y' >= 0]_vars /\\ \\A n \\in {0} : [][x' >= x + n]_vars", ["x", "y"], 4],
  ])("%s depends on the next values of %j", (property, primed, length) => {
    const { properties, variables } = modelOf(caseOf(property));
    const slots = properties[0]!.primedSlots!;
    expect(variables.filter(({ firstSlot }) => slots.includes(firstSlot)).map(({ name }) => name)).toEqual(
      primed,
    );
    expect(searched(caseOf(property)).violated).toEqual([`Steps after ${length}`]);
  });

  test.each([
    [raw`\A m \in s' \ s : m.n < 3`, 1],
    [raw`\A m \in s \ s' : m.n < 3`, 2],
    [raw`Cardinality(s' \ s) + Cardinality(s \ s') = 1`, null],
  ])("sees the changed members of a split set in %s", (step, length) => {
    const one = {
      text: raw`VARIABLE s
Init == s = {}
Next == \E m \in [tag : {"a", "b", "c"}, n : 1..3] : s' = IF m \in s THEN s \ {m} ELSE s \cup {m}
Steps == [][${step}]_s`,
      config: "PROPERTY Steps",
    };
    expect(modelOf(one).slotCount).toBeGreaterThan(3);
    const { violated, calls } = searched(one);
    expect(violated).toEqual(length === null ? [] : [`Steps after ${length}`]);
    // There are 512 states and 4,608 steps.
    expect(calls).toBeLessThan(700);
  });
});

test.each(["x < 4", "y < 4", "x = 4 => y < 4"])(
  "the invariant %s is not skipped in a late initial state",
  (invariant) => {
    const text = raw`VARIABLES x, y
Init == x \in 0..4 /\ y \in 0..4
Next == UNCHANGED <<x, y>>
Inv == ${invariant}`;
    expect(searched({ text, config: "INVARIANT Inv" }).violated).toEqual(["Inv after 0"]);
  },
);

test("an initial state whose shape the sample has not seen equals the same state after a step", () => {
  const text = raw`VARIABLES n, f
F(k) == IF k \in {2002, 2003} THEN <<k>> ELSE <<0, k % 20>>
Init == n \in 1..2005 /\ f = F(n)
Next == n \in 2001..2004 /\ n' = n + 1 /\ f' = F(n')`;
  expect(modelOf({ text }).slotCount).toBe(4);
  expect(searched({ text })).toMatchObject({ generated: 2005 + 4, distinct: 2005 });
});
