/** What is told of a property that nothing could have violated, and of a search without states. */
import { describe, expect, test } from "vitest";
import type { Model } from "../../src/index.ts";
import { explore, modelOf } from "../support/engine.ts";

/** Two nodes that begin to lead, and what a property says of them. */
function toldOf(declare: (m: Model, nodes: ReturnType<Model["scalarset"]>) => void) {
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 2);
    const leads = m.perNode("leads", nodes, false);
    m.action("Lead", { i: nodes }, (s, { i }) => (s.get(leads, i) ? undefined : s.set(leads, i, true)));
    m.action("Never", { i: nodes }, () => undefined);
    m.fair("weak", "Lead");
    m.final("End", () => true);
    declare(m, nodes);
  });
  return explore(model).properties;
}

describe("a property that applies to nothing is vacuous, and the result says why", () => {
  const NO_STEP = "the property applies only to actions that are never taken";

  test.each<[string, string, Parameters<typeof toldOf>[0]]>([
    [
      "an invariant of quorums that are larger than the set",
      "its parameter q has no possible values",
      (m, nodes) => m.invariant("P", { i: nodes, q: nodes.subsets(3) }, () => false),
    ],
    [
      "an invariant with a premise, over an empty range",
      "its parameter v has no possible values",
      (m) => m.invariant("P", { v: [] }, () => false, { premise: () => true }),
    ],
    [
      "a step property over an empty range",
      "its parameter v has no possible values",
      (m) => m.stepProperty("P", { v: new Set<number>() }, () => false),
    ],
    [
      "a temporal property over an empty range",
      "its parameter v has no possible values",
      (m) => m.eventually("P", { v: [] }, () => false),
    ],
    ["a step property of no action", NO_STEP, (m) => m.stepProperty("P", () => false, { only: [] })],
    [
      "a step property of all actions but each",
      NO_STEP,
      (m) => m.stepProperty("P", () => false, { except: ["Lead", "Never"] }),
    ],
    [
      "a step property of an action that never happens",
      NO_STEP,
      (m) => m.stepProperty("P", () => false, { only: ["Never"] }),
    ],
    [
      "a step property of an action that changes nothing",
      "the property applies only to actions that never change the state",
      (m) => {
        m.action("Look", (s) => s);
        m.stepProperty("P", () => false, { only: ["Look"] });
      },
    ],
  ])("%s", (_, why, declare) => {
    expect(toldOf(declare)).toEqual([expect.objectContaining({ verdict: "vacuous", why })]);
  });

  test("a property that applies somewhere holds or is violated", () => {
    expect(toldOf((m) => m.stepProperty("P", () => true, { only: ["Lead"] }))).toMatchObject([
      { verdict: "holds" },
    ]);
    expect(toldOf((m, nodes) => m.invariant("P", { q: nodes.subsets(2) }, () => false))).toMatchObject([
      { verdict: "violated" },
    ]);
  });
});

describe("the steps of m.startAfter", () => {
  const begunAfter =
    (steps: readonly string[], properties: readonly string[] | null = null) =>
    () =>
      explore(
        modelOf((m) => {
          const x = m.cell("x", 0);
          m.action("Up", (s) => (s.get(x) < 4 ? s.update(x, (n) => n + 1) : undefined));
          m.startAfter([...steps]);
          m.invariant("NotOne", (s) => s.get(x) !== 1);
          m.stepProperty("NotToThree", (_, next) => next.get(x) !== 3);
          m.invariant("Small", (s) => s.get(x) < 5);
        }),
        { properties, deadlock: false },
      );

  test("are refused if a property fails on them", () => {
    expect(begunAfter(["Up", "Up"])).toThrow(
      /^m\.startAfter\(\): NotOne fails after step 1\. The search would miss /,
    );
    expect(begunAfter(["Up", "Up", "Up"], ["NotToThree"])).toThrow(
      /NotToThree fails in step 3, Up\. The search would miss /,
    );
  });

  test("are accepted if the property still fails after them, or is not selected", () => {
    expect(begunAfter(["Up"])().violations).toMatchObject([{ property: "NotOne" }]);
    expect(begunAfter(["Up", "Up"], ["Small"])().violations).toEqual([]);
  });
});

describe("a search whose constraints exclude every initial state", () => {
  const outside = (declare: (m: Model) => void) => () => {
    const model = modelOf((m) => {
      const x = m.cell("x", 5);
      m.action("Up", (s) => (s.get(x) < 9 ? s.update(x, (n) => n + 1) : undefined));
      m.constraint("Small", (s) => s.get(x) < 5);
      declare(m);
    });
    return explore(model);
  };

  test("is refused", () => {
    expect(outside((m) => m.invariant("Any", () => true))).toThrow(
      "no state is explored: every initial state is outside the constraint Small",
    );
    expect(outside((m) => m.startAfter(["Up"]))).toThrow(
      "every state that the steps of m.startAfter() lead to is outside the constraint Small",
    );
  });

  test("reports what an initial state violates", () => {
    expect(outside((m) => m.invariant("None", () => false))().violations).toMatchObject([
      { property: "None" },
    ]);
  });
});
