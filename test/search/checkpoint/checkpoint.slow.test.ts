/**
 * A search that is taken up from a savepoint, by a process that knows nothing else, finds what an uninterrupted one finds:
 * at every level, for models in which something is known only to who has seen the levels before.
 */

import * as fc from "fast-check";
import { describe, expect, test, vi } from "vitest";
import { StateSpace } from "../../../src/engine/state-space.ts";
import { STOP } from "../../../src/engine/stop.ts";
import { CONTROL } from "../../../src/engine/store/memory.ts";
import { BreadthFirstPass } from "../../../src/search/bfs/breadth-first.ts";
import type { StoredSearch } from "../../../src/search/checkpoint/checkpoint.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import type { ModelValue } from "../../../src/spec/values/ids.ts";
import cases, { CASE_NAMES, REFUSALS } from "../../fixtures/engine-cases.ts";
import { declareTable } from "../../fixtures/random-spec.ts";
import type { TestOptions } from "../../support/engine.ts";
import { type Explored, explore, modelOf } from "../../support/engine.ts";
import { seedCount } from "../../support/full.ts";
import { lasting, resumed, resumedAfterKill } from "../../support/resumption.ts";
import { table } from "../../support/tables.ts";

function expectResumable(model: Model, options: TestOptions = {}): Explored {
  const whole = explore(model, options);
  for (let depth = 0; depth <= whole.depth; depth++) {
    const found = resumed(model, options, { depthMax: depth });
    expect(lasting(found), `at depth ${depth}`).toEqual(lasting(whole));
    // So few runs are all audited, whoever makes them.
    expect(found.audit?.audited).toBe(found.audit?.runs);
  }
  return whole;
}

/** Counts up to 5 once it is on. */
function counting(m: Model) {
  const phase = m.cell<"off" | "on">("phase", "off");
  const counter = m.cell("counter", 0);
  m.action("TurnOn", {}, (s) => (s.get(phase) === "off" ? s.set(phase, "on") : undefined));
  m.action("Count", {}, (s) =>
    s.get(phase) === "on" && s.get(counter) < 5 ? s.set(counter, s.get(counter) + 1) : undefined,
  );
  m.final("Done", (s) => s.get(counter) === 5);
  return { phase, counter };
}

describe("a resumed search knows the fields that its properties have read", () => {
  test("for an invariant that reads a field late", () => {
    const { violations } = expectResumable(
      modelOf((m) => {
        const { phase, counter } = counting(m);
        m.invariant("Small", (s) => s.get(phase) === "off" || s.get(counter) < 4);
      }),
    );
    expect(violations.map(({ property, trace }) => [property, trace.length - 1])).toEqual([["Small", 5]]);
  });

  test("for a step property that reads a field late", () => {
    const { violations } = expectResumable(
      modelOf((m) => {
        const { phase, counter } = counting(m);
        m.stepProperty(
          "Slow",
          (before, after) =>
            before.get(phase) === "off" ||
            before.get(counter) < 3 ||
            after.get(counter) === before.get(counter),
        );
      }),
    );
    expect(violations.map(({ property, trace }) => [property, trace.length - 1])).toEqual([["Slow", 5]]);
  });

  test("for goals and premises", () => {
    const { reached } = expectResumable(
      modelOf((m) => {
        const { phase, counter } = counting(m);
        m.reachable("Four", (s) => s.get(phase) === "on" && s.get(counter) === 4);
        m.invariant("On", (s) => s.get(counter) < 9, { premise: (s) => s.get(counter) > 2 });
      }),
    );
    expect(reached).toEqual([{ property: "Four", steps: 5 }]);
  });
});

test("temporal properties are decided after a resumption", () => {
  expectResumable(
    modelOf((m) => {
      const { phase, counter } = counting(m);
      m.action("Reset", {}, (s) => (s.get(counter) === 5 ? s.set(counter, 0) : undefined));
      m.fair("weak", ["TurnOn", "Count", "Reset"]);
      m.eventually("Five", (s) => s.get(counter) === 5);
      m.eventuallyAlways("On", (s) => s.get(phase) === "on");
      m.infinitelyOften("Zero", (s) => s.get(counter) === 0);
    }),
    { keepGoing: true },
  );
});

describe("ignored messages", () => {
  interface Offer {
    readonly type: "Offer";
    readonly from: ModelValue<"node">;
    readonly to: ModelValue<"node">;
    readonly round: number;
  }

  /** Offers of round 1 are ignored by who has had it. One node may forget that, before there are any. */
  const offers = (forgets: boolean): Model =>
    modelOf((m) => {
      const nodes = m.scalarset("node", 3);
      const round = m.perNode("round", nodes, 1);
      const time = m.cell("time", 0);
      const net = m.network<Offer>("net", nodes, { kind: "bag" });
      const sends = m.budget("sends", 3);
      m.ignore(net, round, (mine, offer) => offer.round <= mine);
      m.action("Forget", { i: nodes }, (s, { i }) =>
        s.get(time) === 0 ? s.set(time, 1).set(round, i, forgets ? 0 : 1) : undefined,
      );
      m.action("Wait", {}, (s) => (s.get(time) === 1 ? s.set(time, 2) : undefined));
      m.action("Offer", { from: nodes, to: nodes }, (s, { from, to }) =>
        from === to || s.get(time) < 2
          ? undefined
          : s.spend(sends).send(net, { type: "Offer", from, to, round: s.get(round, from) + 1 }),
      );
      m.receive("Take", net, "Offer", (s, offer) =>
        offer.round <= s.get(round, offer.to) ? undefined : s.set(round, offer.to, offer.round),
      );
    });

  test("are ignored after a resumption", () => {
    expect(expectResumable(offers(false), { deadlock: false }).distinct).toBeGreaterThan(50);
  });

  test("the audit of m.ignore tests the steps before a checkpoint with the messages after it", () => {
    const model = offers(true);
    const said = /forever, but the m\.ignore\(\) test is true when .*, and false after /;
    expect(() => explore(model, { deadlock: false })).toThrow(said);
    for (const depth of [1, 2]) {
      expect(() => explore(model, { deadlock: false, depthMax: depth })).not.toThrow();
      expect(() => resumed(model, { deadlock: false }, { depthMax: depth })).toThrow(said);
    }
  });
});

describe("every case of the engine", () => {
  const impure = new Set(["math-random", "clock"]);
  test.each(CASE_NAMES.filter((name) => !impure.has(name)))("%s", (name) => {
    const model = cases.instantiate({ case: name, size: 3 });
    const options = { deadlock: false, keepGoing: true };
    const refusal = REFUSALS[name];
    if (refusal !== undefined) {
      expect(() => explore(model, { ...options, depthMax: 12 })).toThrow(refusal);
      for (const depth of [0, 1, 2, 5])
        expect(() => resumed(model, options, { depthMax: depth })).toThrow(refusal);
      return;
    }
    for (const depth of [0, 1, 2, 5])
      expect(lasting(resumed(model, options, { depthMax: depth }))).toEqual(lasting(explore(model, options)));
  });
});

/** As if a state had other words in this build than in the one that wrote them. */
function withWiderIds(search: StoredSearch): StoredSearch {
  const bits = search.tables["bits of ids"]!.map((count) => (count === 0 ? 0 : count + 3));
  return { ...search, tables: { ...search.tables, "bits of ids": bits } };
}

describe("a build that stores more than the one before", () => {
  test.each(
    ["mailboxes", "one-cell", "growth", "rings"].filter((name) => CASE_NAMES.includes(name as never)),
  )("re-encodes the states of %s, whose layout differs", (name) => {
    const model = cases.instantiate({ case: name, size: 3 });
    const options = { deadlock: false, keepGoing: true };
    const whole = lasting(explore(model, options));
    for (const limit of [{ depthMax: 2 }, { depthMax: 4 }, { statesMax: 20 }])
      expect(lasting(resumed(model, options, limit, withWiderIds))).toEqual(whole);
  });

  test("restarts if it builds another model from the same spec", () => {
    const model = cases.instantiate({ case: "mailboxes", size: 3 });
    const options = { deadlock: false };
    const renamed = (search: StoredSearch): StoredSearch => ({
      ...search,
      model: { ...search.model, actions: search.model.actions.map((name) => `${name}Then`) },
    });
    expect(lasting(resumed(model, options, { depthMax: 2 }, renamed))).toEqual(
      lasting(explore(model, options)),
    );
  });

  test("refuses states that it would have stored in another way", () => {
    const model = cases.instantiate({ case: "mailboxes", size: 3 });
    // Each node has the part of the one behind it.
    const mixed = (search: StoredSearch): StoredSearch => {
      const [words, ...places] = search.tables["layout of states"]!;
      return {
        ...search,
        tables: { ...search.tables, "layout of states": [words!, ...places.slice(3), ...places.slice(0, 3)] },
      };
    };
    expect(() => resumed(model, { deadlock: false }, { depthMax: 3 }, mixed)).toThrow(
      "is incompatible with this version of dscheck",
    );
  });
});

test.each([500, 2000, 5000])("a search resumes inside a level after %d states", (statesMax) => {
  const model = cases.instantiate({ case: "one-cell", size: 20 });
  const options = { deadlock: false, keepGoing: true, audit: false };
  expect(lasting(resumed(model, options, { statesMax }))).toEqual(lasting(explore(model, options)));
});

test("random specs give the same results, wherever they are interrupted", {
  tags: "costly",
  timeout: 300_000,
}, async () => {
  const seed = Number(process.env.DSCHECK_SEED ?? 20260714);
  const runs = Math.max(seedCount(6, 12), Number(process.env.DSCHECK_RANDOM ?? 0));
  const options = { deadlock: true, depthMax: 5 };
  await fc.assert(
    fc.property(table, fc.nat(4), fc.boolean(), fc.boolean(), (one, depth, symmetry, keepGoing) => {
      const model = modelOf((m) => declareTable(m, one));
      const asked = { ...options, symmetry, keepGoing };
      const outcome = (run: () => Explored): unknown => {
        try {
          return lasting(run());
        } catch (error) {
          return (error as Error).message;
        }
      };
      const whole = outcome(() => explore(model, asked));
      // Broken rules end a search before there is a savepoint, or at a level that depends on what is audited.
      fc.pre(typeof whole !== "string");
      expect(outcome(() => resumed(model, asked, { depthMax: depth }))).toEqual(whole);
    }),
    { seed, numRuns: runs },
  );
});

test("a search that is killed after its states got another layout continues with the same states", () => {
  const upTo = (length: number): number[] => Array.from({ length }, (_, n) => n + 1);
  const model = modelOf((m) => {
    const [x, y] = [m.cell("x", 0), m.cell("y", 0)];
    m.initial((s) => upTo(50).map((n) => s.set(y, n)));
    // More values than the first layout has bits for.
    m.action("Grow", (s) => s.get(x) === 0 && upTo(100).map((n) => s.set(x, n)));
    m.invariant("Other", (s) => s.get(x) !== 7 || s.get(y) !== 46);
  });
  const found = resumedAfterKill(model, (search) => {
    const work = vi.spyOn(BreadthFirstPass.prototype, "work").mockImplementation(() => {
      throw new Error("killed");
    });
    expect(search).toThrow("killed");
    work.mockRestore();
  });
  expect(found).toMatchObject({ distinct: 5050, violations: [{ property: "Other" }] });
});

test("a search continues from before a batch that was stored in part, though a time limit ended it first", () => {
  const model = modelOf((m) => {
    const [x, y] = [m.cell("x", 0), m.cell("y", 0)];
    m.action("Right", (s) => s.update(x, (n) => (n + 1) % 10));
    // No other way leads to the state after this step.
    m.action("Up", (s) => s.get(x) === 5 && s.set(y, 1));
  });
  const found = resumedAfterKill(model, (search, { control }) => {
    const { store } = StateSpace.prototype;
    const storing = vi.spyOn(StateSpace.prototype, "store").mockImplementation(function (this: StateSpace) {
      if (control[CONTROL.depth] !== 5) return store.call(this);
      // The table has no room for the last successor of the batch.
      this.batch.outside[this.batch.count - 1] = 1;
      const stored = store.call(this);
      this.table.roots.full = true;
      control[CONTROL.interrupt] = STOP.seconds;
      return stored;
    });
    search();
    storing.mockRestore();
  });
  expect(found).toMatchObject({ distinct: 20, generated: 1 + 20 + 2, violations: [] });
});
