/** Liveness in a search that is not complete. */
import { expect, test } from "vitest";
import { explore } from "../../support/engine.ts";
import { CASES, modelOf } from "./cases.ts";

const { raw } = String;

/** A client may wait for ever while two counters grow without a bound, unless serving it is fair. */
function waiting(fairness: string, limit = 5000) {
  return modelOf({
    text: raw`VARIABLES served, a, b
vars == <<served, a, b>>
Init == served = FALSE /\ a = 0 /\ b = 0
Serve == a >= 2 /\ served' = TRUE /\ UNCHANGED <<a, b>>
Count == UNCHANGED served /\ ((a' = a + 1 /\ b' = b) \/ (b' = b + 1 /\ a' = a))
Start == a < 2 /\ a' = a + 1 /\ UNCHANGED <<served, b>>
Spec == Init /\ [][Serve \/ Count]_vars /\ WF_vars(Start) /\ ${fairness}
Served == <>served
Small == a < ${limit}`,
    config: "SPECIFICATION Spec PROPERTY Served INVARIANT Small",
  });
}

const verdictsOf = ({ properties }: ReturnType<typeof explore>) =>
  Object.fromEntries(properties.map(({ name, verdict }) => [name, verdict]));

test("a limit of the depth finds a counterexample among the states that were expanded", () => {
  expect(explore(waiting("TRUE"), { depthMax: 2 }).violations).toEqual([]);
  const result = explore(waiting("TRUE"), { depthMax: 3 });
  expect(result.violations).toMatchObject([{ kind: "temporal", ending: { loopTo: 2 } }]);
  expect(verdictsOf(result)).toEqual({ Small: "undecided", Served: "violated" });
});

test("a limit on states finds a counterexample too, except with TLC's command line", () => {
  expect(verdictsOf(explore(waiting("TRUE"), { statesMax: 1000 })).Served).toBe("violated");
  expect(verdictsOf(explore(waiting("WF_vars(Serve)"), { statesMax: 1000 })).Served).toBe("undecided");
  expect(explore(waiting("TRUE"), { statesMax: 1000, checksAtLimit: false }).violations).toEqual([]);
});

test("a fair step that leaves the expanded states is still enabled", () => {
  const result = explore(waiting("WF_vars(Serve)"), { depthMax: 3 });
  expect(verdictsOf(result)).toEqual({ Small: "undecided", Served: "undecided" });
});

test("a search of 62,500 states ends at a counterexample, and leaves the invariants undecided", () => {
  const result = explore(waiting("TRUE"));
  expect([result.distinct, verdictsOf(result)]).toEqual([62_502, { Small: "undecided", Served: "violated" }]);
});

test("in a smaller search, a violated invariant takes precedence over a shorter lasso", {
  tags: "costly",
}, () => {
  expect(verdictsOf(explore(waiting("TRUE", 240)))).toEqual({ Small: "violated", Served: "undecided" });
});

test("the search continues with the same counts if the first levels have no counterexample", {
  tags: "costly",
}, () => {
  const result = explore(waiting("WF_vars(Serve)"), { statesMax: 1_060_000 });
  expect(result.violations).toEqual([]);
  // Level d has d + 1 states in which the client waits, and d - 2 in which it is served.
  expect(result.levels.slice(999, 1003)).toEqual([1997, 1999, 2001, 2003]);
});

test.each(Object.entries(CASES))(
  "the first levels have no counterexample that the whole lacks: %s",
  { tags: "costly" },
  (_, one) => {
    const options = { trustsView: one.trustsView === true, keepGoing: true, statesMax: 10_000 };
    const whole = verdictsOf(explore(modelOf(one), options));
    for (const depthMax of [1, 2, 4])
      for (const [name, verdict] of Object.entries(
        verdictsOf(explore(modelOf(one), { ...options, depthMax })),
      ))
        expect(["undecided", whole[name]]).toContain(verdict);
  },
);
