/**
 * Every size that the engine has a limit for, at the limit and one beyond it. Where a search would take long to come
 * there, it is given smaller tables, or counts that have gone far already.
 */
import { Set as ImmutableSet, List, Record } from "immutable";
import { describe, expect, test } from "vitest";
import { PartStore } from "../../src/engine/parts/part-store.ts";
import { STOP } from "../../src/engine/stop.ts";
import { headerOf, SCRATCH_WORDS, type SharedMemory } from "../../src/engine/store/memory.ts";
import { ScalarsetMembers } from "../../src/engine/symmetry/permutation.ts";
import { type Addressed, type Model, type ModelValue, value } from "../../src/index.ts";
import { Model as EmptyModel } from "../../src/spec/model/model.ts";
import { expectAgreement } from "../support/agreement.ts";
import { explore, memoryFor, modelOf } from "../support/engine.ts";

type Node = ModelValue<"node">;

const range = (count: number): number[] => Array.from({ length: count }, (_, n) => n);

/** A cell that counts from 0 to a last value, beside others that never change. */
function counting(last: number, others = 0): Model {
  return modelOf((m) => {
    const count = m.cell("count", 0);
    for (const n of range(others)) m.cell(`other${n}`, 0);
    m.action("Up", {}, (s) => (s.get(count) < last ? s.update(count, (n) => n + 1) : undefined));
  });
}

/** What a search finds in memory of which some regions are smaller. */
function exploreIn(model: Model, smaller: (memory: SharedMemory) => Partial<SharedMemory>, audit = false) {
  const memory = memoryFor(model);
  return explore(model, { deadlock: false, audit }, { ...memory, ...smaller(memory) });
}

describe("a table that is full stops the search", () => {
  test("of states", () => {
    const search = (room: number) =>
      exploreIn(counting(99), ({ roots }) => ({ roots: roots.subarray(0, 2 * room) }));
    expect(search(100)).toMatchObject({ stop: STOP.none, distinct: 100 });
    expect(search(99)).toMatchObject({ stop: STOP.capacity });
  });

  test("of inner pairs", () => {
    // Twelve variables take three words, of which two are an inner pair: one for each value of the first variable.
    const search = (room: number) =>
      exploreIn(counting(49, 11), ({ inner }) => ({ inner: inner.subarray(0, 2 * room) }));
    expect(search(50)).toMatchObject({ stop: STOP.none, distinct: 50 });
    expect(search(49)).toMatchObject({ stop: STOP.capacity });
  });

  test("of levels", () => {
    const search = (last: number) =>
      exploreIn(counting(last), ({ levels }) => ({ levels: levels.subarray(0, 2 * 12) }));
    expect(search(9)).toMatchObject({ stop: STOP.none, depth: 9 });
    expect(search(10)).toMatchObject({ stop: STOP.capacity, depth: 10 });
  });

  test("of the values of one variable, which have ids below 2^26", () => {
    const search = (values: number) =>
      exploreIn(counting(values - 1), ({ partCounts }) => {
        partCounts[0] = 2 ** 26 - 100;
        return {};
      });
    expect(search(100)).toMatchObject({ stop: STOP.none, distinct: 100 });
    expect(() => search(101)).toThrow("no room for more values of one variable");
  });
});

test("every worker reports that the memory for values is full, even after its counter overflows", () => {
  const model = counting(1);
  const memory = memoryFor(model);
  const parts = new PartStore(model, new ScalarsetMembers([], false), memory);
  parts.reset();
  headerOf(memory, "parts")[0] = 2 ** 31 - 1;
  for (const value of [5, 6]) expect(() => parts.intern(0, value)).toThrow("no room for more values");
});

test("--max-states may be any number", () => {
  expect(explore(counting(20), { deadlock: false, statesMax: 2 ** 32 + 5 })).toMatchObject({
    stop: STOP.none,
    distinct: 21,
  });
});

test("ids may have the largest possible values", () => {
  const Counter = Record({ up: 0, down: 0 }, "Counter");
  interface Ping extends Addressed {
    readonly type: "Ping";
    readonly to: Node;
  }
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 3);
    const counter = m.perNode("counter", nodes, Counter());
    const net = m.network<Ping>("net", nodes, { kind: "bag" });
    m.action("Up", { i: nodes, j: nodes }, (s, { i, j }) =>
      s.get(counter, i).up < 2
        ? s.update(counter, i, (it) => it.set("up", it.up + 1)).send(net, { type: "Ping", to: j })
        : undefined,
    );
    m.receive("Down", net, "Ping", (s, { to }) => s.update(counter, to, (it) => it.set("down", it.down + 1)));
    m.invariant("Two", { i: nodes }, (s, { i }) => s.get(counter, i).down <= 2 + s.get(counter, i).up);
  });
  const far = exploreIn(
    model,
    ({ partCounts }) => {
      partCounts.fill(2 ** 26 - 10_000);
      // Links of the network begin with their first part.
      partCounts[1] = 0;
      return {};
    },
    true,
  );
  // The ids that were skipped count as values, which makes a variable look slow.
  const { storedBytes, ties, slowVariables, ...expected } = explore(model, { deadlock: false });
  expect(expected.violations.map(({ property }) => property)).toEqual(["Two"]);
  expect(far).toMatchObject(expected);
});

describe("one outcome", () => {
  /** Sends copies of one message in one step. */
  const sending = (copies: number) =>
    modelOf((m) => {
      const nodes = m.orderedIds("node", 1);
      const [to] = nodes.members;
      const done = m.cell("done", false);
      const net = m.network<Addressed>("net", nodes, { kind: "bag" });
      m.action("Send", {}, (s) => {
        if (s.get(done)) return;
        let next = s.set(done, true);
        for (let n = 0; n < copies; n++) next = next.send(net, { to: to! });
        return next;
      });
      m.reachable("AllSent", (s) => s.mailbox(net, to!).reduce((sum, count) => sum + count, 0) === copies);
    });

  test("may make 32,767 changes, and all of them are made", () => {
    const { reached } = explore(sending(32_766), { audit: false, deadlock: false });
    expect(reached).toEqual([{ property: "AllSent", steps: 1 }]);
  });

  test("that makes more is refused", () => {
    const refusal =
      "action Send makes 32768 changes in one step, and the limit is 32767; split it into several steps";
    expect(() => explore(sending(32_767), { audit: false })).toThrow(refusal);
  });

  test("may change more variables than an effect has room for", () => {
    for (const count of [255, 256, 300]) {
      const model = modelOf((m) => {
        const cells = range(count).map((n) => m.cell(`cell${n}`, 0));
        m.action("All", {}, (s) =>
          s.get(cells[0]!) < 2 ? cells.reduce((next, cell) => next.update(cell, (n) => n + 1), s) : undefined,
        );
        m.invariant("Equal", (s) => cells.every((cell) => s.get(cell) === s.get(cells[0]!)));
        m.reachable("Two", (s) => s.get(cells[count - 1]!) === 2);
      });
      expect(explore(model, { deadlock: false }, memoryFor(model))).toMatchObject({
        distinct: 3,
        violations: [],
        reached: [{ property: "Two", steps: 2 }],
      });
    }
  });
});

describe("the successors of one state", () => {
  /** In each of four states a choice among so many, of 40 changes each; what is chosen is looked at, and not followed. */
  const choosing = (choices: number) =>
    modelOf((m) => {
      const round = m.cell("round", 0);
      const [chosen, ...others] = range(40).map((n) => m.cell(`cell${n}`, -1));
      m.action("Next", {}, (s) => (s.get(round) < 3 ? s.update(round, (n) => n + 1) : undefined));
      m.action("Choose", {}, (s) =>
        s.get(round) < 0
          ? undefined
          : range(choices).map((n) => others.reduce((next, cell) => next.set(cell, 0), s.set(chosen!, n))),
      );
      m.constraint("NotChosen", (s) => s.get(chosen!) < 0);
    });
  const search = (choices: number) =>
    exploreIn(choosing(choices), ({ effects }) => ({ effects: effects.subarray(0, 4 * SCRATCH_WORDS) }));

  test("may exceed a worker's own memory", { tags: "costly" }, () => {
    expect(search(4000)).toMatchObject({ distinct: 4, generated: 1 + 3 + 4 * 4000 });
  });

  test("are refused if they exceed all available room", () => {
    expect(() => search(6000)).toThrow(
      /^one state has at least 600[01] successors, .* raise --max-memory, or split/,
    );
  });
});

describe("budgets and bounds", () => {
  /** Each lets its counter go up once. */
  const limited = (budgets: number, bounds: number) =>
    modelOf((m) => {
      const count = m.cell("count", 0);
      const spent = range(budgets).map((n) => m.budget(`budget${n}`, n));
      const held = range(bounds).map((n) => m.bound(`bound${n}`, n));
      m.action("Spend", {}, (s) => s.spend(spent.at(-1)!).update(count, (n) => n + 1));
      m.action("Stay", {}, (s) => (s.within(held.at(-1)!, s.get(count)) ? s.set(count, 0) : undefined));
    });

  test("may number 31, and the last of them is distinguished from the others", () => {
    const { bounds } = explore(limited(3, 28));
    expect(bounds).toHaveLength(31);
    expect(bounds.filter(({ hit }) => hit).map(({ name }) => name)).toEqual(["budget2"]);
    expect(
      explore(limited(30, 1))
        .bounds.filter(({ hit }) => hit)
        .map(({ name }) => name),
    ).toEqual(["bound0", "budget29"]);
  });

  test("are refused when there are 32", () => {
    expect(() => limited(3, 29)).toThrow(
      "cannot declare bound28: a spec can have at most 31 bounds and budgets",
    );
  });

  test.each([63, 64, 2 ** 31 - 1, 2 ** 31, Number.MAX_SAFE_INTEGER])("a budget may be %d", (limit) => {
    const spending = modelOf((m) => {
      const budget = m.budget("budget", limit);
      const steps = m.budget("steps", 200);
      m.action("Spend", {}, (s) => s.spend(budget).spend(steps));
      m.invariant("Left", (s) => s.left(budget) - s.left(steps) === limit - 200);
    });
    const spent = Math.min(limit, 200);
    expect(explore(spending)).toMatchObject({ distinct: spent + 1, depth: spent, boundTerminal: 1 });
  });
});

describe("actions", () => {
  /** The last of so many actions alone is ever enabled. */
  function withActions(count: number): Model {
    const model = new EmptyModel();
    const on = model.cell("on", false);
    model.action("Never", {}, () => undefined);
    const [never] = model.actions;
    // Declaring each would take seconds.
    for (let ordinal = 1; ordinal < count - 1; ordinal++)
      model.actions.push({ ...never!, name: `Never${ordinal}`, ordinal });
    model.action("Last", {}, (s) => (s.get(on) ? undefined : s.set(on, true)));
    return model.seal();
  }

  test("may number 65,536, and the last of them is distinguished from the others", { tags: "costly" }, () => {
    const { actions } = explore(withActions(65_536), { audit: false, deadlock: false });
    const enabled = Object.entries(actions).filter(([, { enabled }]) => enabled > 0);
    expect(enabled).toEqual([["Last", { enabled: 1, generated: 1 }]]);
  });

  test("are refused when there are more", () => {
    expect(() => withActions(65_537)).toThrow("the spec has at least 65537 actions, and the limit is 65536");
  });
});

describe("symmetry", () => {
  const crowning = (size: number) =>
    modelOf((m) => {
      const nodes = m.scalarset("node", size);
      const leader = m.cell<Node | null>("leader", null);
      m.action("Lead", { i: nodes }, (s, { i }) => (s.get(leader) === i ? undefined : s.set(leader, i)));
    });

  test("supports 12 nodes, and is refused for 13", () => {
    expect(explore(crowning(12))).toMatchObject({ distinct: 2, generated: 1 + 12 + 11 });
    expect(() => explore(crowning(13))).toThrow(
      "the symmetry sets node (13 members) have more than 2^31 permutations; use --no-symmetry",
    );
    expect(explore(crowning(13), { symmetry: false })).toMatchObject({ distinct: 14 });
  });

  test("supports more ids than a mask has bits", () => {
    const sets = 16;
    const model = modelOf((m) => {
      const pairs = range(sets).map((n) => m.scalarset(`set${n}`, 2));
      const chosen = m.cell("chosen", ImmutableSet<ModelValue>());
      for (const [n, pair] of pairs.entries())
        if (n % 5 === 0)
          m.action(`Choose${n}`, { i: pair }, (s, { i }) =>
            s.get(chosen).has(i) ? undefined : s.update(chosen, (set) => set.add(i)),
          );
      m.invariant("NotAll", (s) => s.get(chosen).size < 8);
    });
    // Of each of the four pairs none, one or both are chosen.
    expect(explore(model)).toMatchObject({ distinct: 3 ** 4, violations: [{ property: "NotAll" }] });
    expect(explore(model, { symmetry: false })).toMatchObject({ distinct: 4 ** 4 });
  });
});

test("a property may read more fields than a part kind has bits for", () => {
  const fields = range(40).map((n) => `field${n}`);
  const Wide = Record(Object.fromEntries(fields.map((field) => [field, 0])), "Wide");
  const model = modelOf((m) => {
    const wide = m.cell("wide", Wide());
    for (const at of [0, 28, 29, 30, 31, 39])
      m.action(`Up${at}`, {}, (s) =>
        s.get(wide).get(fields[at]!) === 0 ? s.update(wide, (it) => it.set(fields[at]!, 1)) : undefined,
      );
    for (const at of [28, 29, 30, 31, 39])
      m.invariant(`I${at}`, (s) => s.get(wide).get(fields[at]!) === 0 || s.get(wide).get(fields[0]!) === 0);
  });
  expectAgreement(model);
});

test("a property may read more variables than its cache key initially has words", () => {
  const model = modelOf((m) => {
    const nodes = m.orderedIds("node", 1100);
    const [first, last] = [nodes.members[0]!, nodes.members[1099]!];
    const held = m.perNode("held", nodes, 0);
    m.action("Both", {}, (s) =>
      s.get(held, first) === 0 ? s.set(held, first, 1).set(held, last, 1) : undefined,
    );
    m.action("Last", {}, (s) => (s.get(held, last) === 1 ? s.set(held, last, 0) : undefined));
    m.invariant("NotOne", (s) => nodes.members.reduce((sum, i) => sum + s.get(held, i), 0) !== 1);
  });
  const { violations } = explore(model, { audit: false, deadlock: false }, memoryFor(model));
  expect(violations.map(({ property, trace }) => [property, trace.length - 1])).toEqual([["NotOne", 2]]);
});

describe("a trace has the fewest faults among the shortest", () => {
  /** Two ways of equal length: on the first every step is a fault, on the second all but one. */
  const faulty = (steps: number) =>
    modelOf((m) => {
      const way = m.cell<string | null>("way", null);
      const done = m.cell("done", 0);
      m.action("Choose", { to: ["first", "second"] }, (s, { to }) =>
        s.get(way) === null ? s.set(way, to) : undefined,
      );
      m.action("Go", {}, (s) => {
        const [at, n] = [s.get(way), s.get(done)];
        if (at === null || n === steps) return;
        const next = s.set(done, n + 1);
        return at === "second" && n === 0 ? next : next.asFault();
      });
      m.invariant("Unfinished", (s) => s.get(done) < steps);
    });
  const traceOf = (steps: number) =>
    explore(faulty(steps), { audit: false, deadlock: false }).violations[0]!.trace;

  test("up to 254 faults", () => {
    expect(traceOf(254).filter(({ fault }) => fault)).toHaveLength(253);
  });

  test("with more faults, it is still a shortest one", () => {
    expect(traceOf(400)).toHaveLength(1 + 1 + 400);
  });
});

describe("a value", () => {
  const nested = (levels: number) =>
    modelOf((m) => {
      const box = m.cell<unknown>("box", null);
      m.action("Fill", {}, (s) =>
        s.get(box) === null
          ? s.set(
              box,
              range(levels).reduce<unknown>((inner) => List([inner]), null),
            )
          : undefined,
      );
      m.invariant("Empty", (s) => s.get(box) === null);
    });

  test("may be nested 1,000 levels deep", () => {
    expect(explore(nested(1000)).violations).toMatchObject([{ property: "Empty" }]);
  });

  test("counts its outermost record, whose fields are stored apart", () => {
    const chain = (levels: number) =>
      modelOf((m) => {
        const box = m.cell<unknown>("box", null);
        const filled = () => range(levels).reduce<unknown>((inner) => value({ inner }), null);
        m.action("Fill", {}, (s) => (s.get(box) === null ? s.set(box, filled()) : undefined));
        m.invariant("Empty", (s) => s.get(box) === null);
      });
    expect(explore(chain(1000)).violations).toMatchObject([{ property: "Empty" }]);
    expect(() => explore(chain(1001))).toThrow("action Fill: box is nested more than 1000 levels deep");
  });

  test("that is nested deeper is refused", () => {
    for (const levels of [1001, 100_000])
      expect(() => explore(nested(levels))).toThrow(
        "action Fill: box is nested more than 1000 levels deep; use a List instead of a chain of nested values",
      );
  });
});
