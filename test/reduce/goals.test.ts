/** Goals and premises that throw in some states. */
import { describe, expect, test } from "vitest";
import type { Model } from "../../src/spec/model/model.ts";
import type { StateView } from "../../src/spec/state/state.ts";
import { agreed, ordinary, tracedIn } from "./agreement.ts";
import { reduced, searched } from "./reduced.ts";
import { terms } from "./terms.ts";
import { trio } from "./trio.ts";

function fail(): never {
  throw new Error("the log is empty");
}

const FORMS: Record<string, (m: Model, isTrue: (s: StateView) => boolean) => unknown> = {
  "the goal": (m, isTrue) => m.reachable("Wanted", isTrue),
  "the premise of": (m, premise) => m.invariant("Wanted", () => true, { premise }),
};

describe.for(Object.entries(FORMS))("%s Wanted", ([subject, declare]) => {
  test.for([
    { trueAt: 1, traced: [] },
    { trueAt: 3, traced: ["Wanted"] },
  ])(
    "is left to the ordinary search if it throws after 2 deliveries, and is true after $trueAt",
    ({ trueAt, traced }) => {
      const model = trio((m, { nodes, seen, on }) => {
        on("Go");
        on("Up");
        declare(m, (s) => {
          const count = nodes.count((i) => s.get(seen, i) !== "");
          return count === 2 ? fail() : count === trueAt;
        });
      });
      expect(reduced(model)).toBe(`${subject} Wanted throws in some states`);
      expect(tracedIn(ordinary(model))).toEqual(traced);
    },
  );

  test("does not fail on the trace of a violation if it was true elsewhere", () => {
    const model = trio((m, { nodes, seen, phase, on }) => {
      on("Go");
      on("Up");
      m.action("Next", (s) => s.get(phase) > 0 && s.get(phase) < 6 && s.set(phase, s.get(phase) + 1));
      declare(m, (s) => (s.get(phase) === 5 ? fail() : nodes.count((i) => s.get(seen, i) !== "") === 2));
      m.invariant("Fails", (s) => s.get(phase) < 6);
    });
    expect(tracedIn(agreed(model))).toEqual(["Fails"]);
  });

  test("costs only the rounds if it throws on a forgotten record", () => {
    const model = terms((m, { nodes, server }) =>
      declare(
        m,
        (s) => nodes.count((i) => s.get(server, i).leads && s.get(server, i).votes === 0) > 0 && fail(),
      ),
    );
    expect(searched(model).roundsOff).toBe("Wanted reads a field that `forget` changes");
  });
});
