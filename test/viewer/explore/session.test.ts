/** What is told of a path: its steps, what can be picked, what fails. Small models that can be followed by hand. */
import { defineSpec, integer, type Model } from "dscheck";
import { describe, expect, test } from "vitest";
import dieHard from "../../../specs/classic/die-hard.ts";
import { membersOf } from "../../../src/spec/values/ids.ts";
import type { ChoiceSequence } from "../../../src/viewer/explore/api.ts";
import { ExploreSession } from "../../../src/viewer/explore/session.ts";
import ping from "../../fixtures/ping.ts";
import seenSteps from "../../fixtures/seen-steps.ts";

const OPTIONS = { placeOf: () => null, rewrite: (text: string) => text };

const dieHardSession = (): ExploreSession => new ExploreSession(dieHard.instantiate({}), OPTIONS);

/** A session of a model that is declared here. */
function sessionOf(declare: (m: Model) => void): ExploreSession {
  const spec = defineSpec({ name: "small", parameters: {}, model: (m) => declare(m) });
  return new ExploreSession(spec.instantiate({}), OPTIONS);
}

const actionsOf = (session: ExploreSession, path: ChoiceSequence): string[] =>
  session.describe(path).offers.map(({ action }) => action);

/** The path that takes these actions; each must be possible once. */
function pathBy(session: ExploreSession, actions: readonly string[]): ChoiceSequence {
  let path: ChoiceSequence = [0];
  for (const action of actions) {
    const offers = actionsOf(session, path);
    expect(offers.filter((one) => one === action)).toHaveLength(1);
    path = [...path, offers.indexOf(action)];
  }
  return path;
}

const SOLUTION = ["FillBig", "BigToSmall", "EmptySmall", "BigToSmall", "FillBig", "BigToSmall"];

test("steps with the same successor are separate offers if a property sees their arguments", () => {
  const session = new ExploreSession(seenSteps.instantiate(seenSteps.resolve({})), OPTIONS);
  const sent = pathBy(session, ["Send(n1)"]);
  const take = actionsOf(session, sent).indexOf("Take(n1)");
  const path = [...sent, take, take, take];
  expect(session.describe(path).offers.slice(take)).toMatchObject([
    { violates: [] },
    { violates: ["NoLateSecondTerm"] },
  ]);
  expect(session.failing([...path, take + 1])).toEqual(["NoLateSecondTerm"]);
});

describe("a path", () => {
  test("begins at the only initial state by default", () => {
    const told = dieHardSession().describe([]);
    expect(told.path).toEqual([0]);
    expect(told.steps).toMatchObject([{ step: 0, action: null, state: { small: 0, big: 0 } }]);
    expect(told.title).toBe("An initial state");
  });

  test("is reported as a trace, starting at the requested step", () => {
    const session = dieHardSession();
    const path = pathBy(session, ["FillBig", "BigToSmall"]);
    const told = session.describe(path, 1);
    expect(told.steps.map(({ step, action, state }) => [step, action, state])).toEqual([
      [1, "FillBig", { small: 0, big: 5 }],
      [2, "BigToSmall", { small: 3, big: 2 }],
    ]);
    expect(told.title).toBe("A path of 2 steps");
  });

  test("that is invalid is followed up to its first invalid step", () => {
    const told = dieHardSession().describe([0, 1, 99, 0]);
    expect(told.path).toEqual([0, 1]);
    expect(told.cutShort).toBe(
      "the path selects successor 99 of the state after step 1, but that state has 6 successors (numbered from 0)",
    );
    expect(dieHardSession().describe([7]).cutShort).toBe("there is no initial state 8: the spec has only 1");
  });

  test("has the digest of its last state", () => {
    const [first, second] = [dieHardSession(), dieHardSession()];
    const back = pathBy(first, ["FillBig", "EmptyBig"]);
    expect(first.describe(back).digest).toBe(second.describe([0]).digest);
    expect(first.describe(pathBy(first, ["FillBig"])).digest).not.toBe(second.describe([0]).digest);
  });
});

describe("an enabled step", () => {
  test("shows its changes, its violations, and the earlier state to which it returns", () => {
    const session = dieHardSession();
    const { offers } = session.describe(pathBy(session, SOLUTION.slice(0, -1)));
    const offer = (action: string) => offers.find((one) => one.action === action);
    expect(offer("BigToSmall")).toMatchObject({
      changes: [
        { path: "small", before: 2, after: 3 },
        { path: "big", before: 5, after: 4 },
      ],
      violates: ["BigIsNot4"],
      repeats: null,
    });
    expect(offer("EmptySmall")).toMatchObject({ violates: [], repeats: 1 });
    expect(offer("FillBig")).toMatchObject({ changes: [], repeats: 5 });
  });

  test("distinguishes outcomes with the same text, and lists equal states once", () => {
    const session = sessionOf((m) => {
      const value = m.cell("value", 0);
      m.action("Draw", {}, (s) => [s.set(value, 1), s.set(value, 2), s.set(value, 1)]);
    });
    const { offers } = session.describe([0]);
    expect(offers.map(({ action, detail, changes }) => [action, detail, changes])).toEqual([
      ["Draw", "outcome 1", [{ path: "value", before: 0, after: 1 }]],
      ["Draw", "outcome 2", [{ path: "value", before: 0, after: 2 }]],
    ]);
  });

  test("is an initial state at first, if there are several", () => {
    const session = sessionOf((m) => {
      const value = m.cell("value", 0);
      m.initial((s) => [s.set(value, 1), s.set(value, 2)]);
      m.action("Add", {}, (s) => s.set(value, s.get(value) + 1));
      m.invariant("IsSmall", (s) => s.get(value) < 2);
    });
    const told = session.describe([]);
    expect([told.path, told.steps, told.title]).toEqual([[], [], "2 initial states"]);
    expect(told.offers.map(({ action, violates }) => [action, violates])).toEqual([
      ["initial state 1", []],
      ["initial state 2", ["IsSmall"]],
    ]);
    expect(session.describe([1, 0]).steps[1]?.state).toEqual({ value: 3 });
  });

  test("reports a message by what is received and sent, not as a change of the network", () => {
    const session = new ExploreSession(ping.instantiate({ nodes: 2, loss: 0 }), OPTIONS);
    const [offer] = session.describe(pathBy(session, ["Ask(n1)"])).offers;
    expect(offer).toMatchObject({
      action: "Answer(n1->n2)",
      received: [{ from: "n1", to: "n2" }],
      sent: [{ from: "n2", to: "n1" }],
      changes: [],
    });
  });
});

describe("the present state", () => {
  test("shows what is violated, why, and which steps it comes from", () => {
    const session = dieHardSession();
    const told = session.describe(pathBy(session, SOLUTION));
    expect(told.title).toBe("Invariant BigIsNot4 is violated after 6 steps");
    expect(told.failures).toMatchObject([
      { kind: "invariant", property: "BigIsNot4", reads: [{ what: "big", value: 4, writtenAt: 6 }] },
    ]);
    expect(told.relevant).toEqual([6]);
  });

  test("shows a violated step property only directly after the violating step", () => {
    const session = sessionOf((m) => {
      const value = m.cell("value", 0);
      m.action("Up", {}, (s) => s.set(value, s.get(value) + 1));
      m.action("Reset", {}, (s) => s.set(value, 0));
      m.stepProperty("Grows", (before, after) => before.get(value) <= after.get(value));
    });
    const failing = (actions: readonly string[]): string[] => session.failing(pathBy(session, actions));
    expect(failing(["Up", "Reset"])).toEqual(["Grows"]);
    expect(failing(["Up", "Reset", "Up"])).toEqual([]);
  });

  test("is a deadlock, a proper end or cut by a bound", () => {
    const ending = (declare: (m: Model) => void): unknown[] => {
      const { end, failures, isCut } = sessionOf(declare).describe([0]);
      return [end, isCut, failures.map(({ kind }) => kind)];
    };
    const stuck = (m: Model): void => {
      const value = m.cell("value", 0);
      m.action("Never", {}, (s) => (s.get(value) > 0 ? s.set(value, 0) : undefined));
    };
    expect(ending(stuck)).toEqual(["deadlock", false, ["deadlock"]]);
    expect(
      ending((m) => {
        stuck(m);
        m.final("Done", () => true);
      }),
    ).toEqual(["final", false, []]);
    expect(
      ending((m) => {
        const tries = m.budget("tries", 0);
        const hasTried = m.cell<boolean>("hasTried", false);
        m.action("Try", {}, (s) => s.spend(tries).set(hasTried, true));
      }),
    ).toEqual(["bound", true, []]);
  });

  test("shows actions that throw, goals that are reached, and constraints that exclude it", () => {
    const session = sessionOf((m) => {
      const value = m.cell("value", 0);
      m.action("Add", {}, (s) => s.set(value, s.get(value) + 1));
      m.action("Fail", {}, (s) => {
        if (s.get(value) === 1) throw new Error("no one");
        return undefined;
      });
      m.constraint("Few", (s) => s.get(value) < 2);
      m.reachable("One", (s) => s.get(value) === 1);
    });
    const one = session.describe([0, 0]);
    expect(one.failures).toMatchObject([{ kind: "action-error", property: "Fail", message: "no one" }]);
    expect(one.reached).toEqual(["One"]);
    expect(one.outside).toEqual([]);
    expect(session.describe([0, 0, 0]).outside).toEqual(["Few"]);
  });

  test("without initial states there is nothing to explore", () => {
    expect(() => sessionOf((m) => m.initial(() => []))).toThrow("the spec has no initial state");
  });
});

describe("a query", () => {
  test("may name interchangeable ids, but a property that it calls may not", () => {
    const model = defineSpec({
      name: "named",
      parameters: {},
      model(m) {
        const nodes = m.scalarset("node", 2);
        m.invariant("Named", () => nodes.some((i) => String(i) === "n1"));
      },
    }).instantiate({});
    const session = new ExploreSession(model, OPTIONS);
    const [id] = membersOf(model.idSets[0]!);
    expect(session.ask([0], () => String(id))).toBe("n1");
    expect(() => String(id)).toThrow("uses a model value of node as a string");
    expect(() => session.ask([0], ({ isTrue }) => isTrue(model.properties[0]!))).toThrow(
      "Named: uses a model value of node as a string",
    );
  });

  test("leads to the nearest matching state, or visits all states", () => {
    const model = dieHard.instantiate({});
    const session = new ExploreSession(model, OPTIONS);
    const bigIsNot4 = model.properties.find(({ name }) => name === "BigIsNot4")!;
    const limits = [100, () => false] as const;
    const goal = session.find([], ({ isTrue }) => !isTrue(bigIsNot4), ...limits);
    expect(goal).toMatchObject({ path: pathBy(session, SOLUTION), depth: 6, ended: "found" });
    expect(session.find([], () => false, ...limits)).toEqual({
      path: null,
      states: 16,
      depth: 7,
      isCut: false,
      ended: "all",
    });
    expect(
      session.find(
        [],
        () => false,
        100,
        () => true,
      ),
    ).toMatchObject({
      path: null,
      ended: "stopped",
    });
  });
});

describe("other traces and other specs", () => {
  test("a trace of a search becomes the path that repeats it", () => {
    const model = dieHard.instantiate({});
    const session = new ExploreSession(model, OPTIONS);
    const steps = session.describe(pathBy(session, SOLUTION)).steps;
    const again = dieHardSession();
    const path = again.pathOf(steps);
    expect(path).toEqual(pathBy(session, SOLUTION));
    expect(again.titleOf(path, "invariant", "BigIsNot4")).toBe(
      "Invariant BigIsNot4 is violated after 6 steps",
    );
    const wrong = steps.map((step) => (step.step === 3 ? { ...step, action: "FillSmall" } : step));
    expect(() => again.pathOf(wrong)).toThrow("cannot replay step 3 (FillSmall)");
  });

  const counter = (limit: number, by = 1): ExploreSession => {
    const spec = defineSpec({
      name: "counter",
      parameters: { limit: integer({ default: 9, min: 0, max: 9, meaning: "the largest value" }) },
      model(m, p) {
        const value = m.cell("value", 0);
        m.action("Other", {}, (s) => s.set(value, 0));
        m.action("Add", {}, (s) => (s.get(value) < p.limit ? s.set(value, s.get(value) + by) : undefined));
      },
    });
    return new ExploreSession(spec.instantiate({ limit }), OPTIONS);
  };

  const taken = (path: ChoiceSequence): readonly string[] => counter(9).describe(path).taken;

  test("a path keeps its steps if the changed spec gives them other numbers", () => {
    const changed = sessionOf((m) => {
      const value = m.cell("value", 0);
      m.action("Add", (s) => s.set(value, s.get(value) + 1));
      m.action("Other", (s) => s.set(value, 0));
    });
    expect(changed.carriedOver(taken([0, 1, 1, 0]))).toEqual({ path: [0, 0, 0, 1], told: null });
  });

  test("a path is carried over to a changed spec as far as its steps are still possible", () => {
    expect(counter(9).carriedOver(taken([0, 1, 1, 1]))).toEqual({ path: [0, 1, 1, 1], told: null });
    expect(counter(2).carriedOver(taken([0, 1, 1, 1]))).toEqual({
      path: [0, 1, 1],
      told: "Add is no longer enabled after step 2, so the path ends there",
    });
    expect(counter(9, 2).carriedOver(taken([0, 1]))).toEqual({
      path: [0, 1],
      told: "after the reload, your steps lead to different states",
    });
  });
});

describe("several failures on one path", () => {
  const counting = (): ExploreSession =>
    sessionOf((m) => {
      const x = m.cell("x", 0);
      m.action("Add", (s) => s.set(x, s.get(x) + 1));
      m.invariant("NotTwo", (s) => s.get(x) !== 2);
      m.stepProperty("NotToTwo", (_, after) => after.get(x) !== 2);
    });

  test("the title describes the failure that the page asks for", () => {
    expect(counting().describe([0, 0, 0]).title).toContain("NotTwo is violated");
    expect(counting().describe([0, 0, 0], 0, "NotToTwo").title).toContain("NotToTwo is violated");
  });

  test("a later state lists them with their step", () => {
    const { title, failures, earlier } = counting().describe([0, 0, 0, 0]);
    expect(title).toBe("A path of 3 steps; NotTwo was violated at step 2; NotToTwo was violated at step 2");
    expect([failures, earlier.map(({ step }) => step)]).toEqual([[], [2, 2]]);
  });
});
