/** A counterexample names the alternative that each step took, and the false conjunct. */
import { expect, test } from "vitest";
import { explore } from "../../support/engine.ts";
import { modelOf } from "../temporal/cases.ts";

const { raw } = String;

function violationOf(next: string, invariant: string) {
  const text = raw`VARIABLES x, n
Set(v) == x' = v
Go(i) == x = i /\ Set(i + 1)
Both == Set(x + 1) /\ n' = n
Pick == \E i \in {x} : (i = 0 /\ Go(0) /\ n' = n) \/ (i > 0 /\ Both)
Small == x < 2
Init == x = 0 /\ n = 0
Next == ${next}
Inv == ${invariant}`;
  return explore(modelOf({ text, config: "INIT Init NEXT Next INVARIANT Inv" })).violations[0]!;
}

test.each([
  [raw`(Go(1) \/ Go(0)) /\ n' = n + 1`, "Next", ["Go(0)", "Go(1)"]],
  [raw`n' = n /\ \E i \in 0..x : Go(i)`, "Next", ["Go(0)", "Go(1)"]],
  [raw`(Go(0) /\ n' = 1) \/ (Go(1) /\ n' = 2)`, "Next", ["Go(0)", "Go(1)"]],
  [raw`n' = n /\ IF x = 0 THEN x' = 1 ELSE Set(2)`, "Next", [undefined, "Set(2)"]],
  ["Pick", "Pick", [undefined, "Both"]],
  ["Both", "Both", [undefined, undefined]],
])("the steps of %s keep the name %s, and take %j", (next, name, inner) => {
  const steps = violationOf(next, "Small").trace.slice(1);
  expect(steps.map(({ action }) => action)).toEqual([name, name]);
  expect(steps.map(({ innerAction }) => innerAction?.text)).toEqual(inner);
});

test.each([
  [raw`n = 0 /\ x < 2 /\ <<TRUE, TRUE>>[x + 1]`, "in Inv", 17],
  [raw`n = 0 /\ Small`, "Small in Inv", 17],
  [raw`\A i \in 1..3 : i > 1 => n = 0 /\ x # i`, "in Inv, for i = 2", 42],
  [raw`(n = 1 /\ Small) \/ Small`, undefined, undefined],
])("the false conjunct of %s is %j", (invariant, text, column) => {
  const { falseConjunct } = violationOf(raw`x < 2 /\ Both`, invariant);
  expect([falseConjunct?.text, falseConjunct?.location.column]).toEqual([text, column]);
});
