import { List, Map, Range, Set, Stack } from "immutable";
import { describe, expect, test } from "vitest";
import { identical } from "../../../src/engine/identity/comparisons.ts";
import { finenessOf, planFor } from "../../../src/engine/split/plan.ts";
import { splitModel } from "../../../src/engine/split/split-model.ts";
import { Record } from "../../../src/spec/immutable.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import type { State, StateView } from "../../../src/spec/state/state.ts";
import { value } from "../../../src/spec/values/value.ts";
import { explore, modelOf } from "../../support/engine.ts";
import { exploreSplit, found, PER_NODE, randomCollections, randomPerNode } from "../../support/split.ts";

const BY_MEMBER = { 0: { by: "member", isMap: false, buckets: [[0], []] } } as const;

describe("a search with split variables", () => {
  test.each(Array.from({ length: 10 }, (_, seed) => seed))(
    "finds the counts and traces of whole values in random model %i",
    { tags: "costly" },
    (seed) => {
      const options = { keepGoing: true, deadlock: false, symmetry: seed % 4 !== 0 };
      const model = randomCollections(seed);
      const split = exploreSplit(model, options);
      expect(split.splitVariables).not.toEqual([]);
      expect(found(split)).toEqual(found(explore(model, options)));
    },
  );

  test.each([0, 1, 2, 3, 4, 5])("does so for collections per node, in random model %i", (seed) => {
    const options = { keepGoing: true, deadlock: false, symmetry: seed % 4 !== 0 };
    const model = randomPerNode(seed);
    const split = exploreSplit(model, { ...options, splitFrom: 1e9 }, PER_NODE);
    expect(split.splitVariables).toEqual(["votes", "seen"]);
    expect(found(split)).toEqual(found(explore(model, options)));
  });

  test("splits a per-node Map only if an action reads it at several nodes", () => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("nodes", 3);
      const [own, shared] = ["own", "shared"].map((name) => m.perNode(name, nodes, Map<number, object>()));
      const puts = { n: nodes, k: [1, 2] };
      m.action("Own", puts, (s, { n, k }) => s.update(own, n, (all) => all.set(k, value({ k }))));
      m.action("Share", puts, (s, { n, k }) => {
        const isLast = nodes.every((other) => other === n || s.get(shared, other).has(k));
        return s.update(shared, n, (all) => all.set(k, value(isLast ? { term: 2 } : { term: 1 })));
      });
    });
    const [split, whole] = [exploreSplit, explore].map((run) =>
      run(model, { symmetry: false, deadlock: false }),
    );
    expect(split.splitVariables).toEqual(["shared"]);
    expect(found(split)).toEqual(found(whole));
  });

  // The widest level has 20 of the 64 states. So 4 readers need 80 evaluations for it, and 5 need 100, which is the threshold.
  test.each([
    [4, []],
    [5, ["known"]],
  ])("counts the evaluations of %i readers of a per-node Map, and splits %j", (readerCount, split) => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("nodes", 2);
      const known = m.perNode("known", nodes, Map<number, boolean>());
      m.action("Learn", { n: nodes, k: [1, 2, 3] }, (s, { n, k }) =>
        s.update(known, n, (all) => all.set(k, true)),
      );
      const keys = Array.from({ length: readerCount }, (_, at) => at);
      m.action("Read", { k: keys }, (s, { k }) => nodes.some((n) => s.get(known, n).has(k + 4)) && s);
    });
    expect(exploreSplit(model, { symmetry: false, deadlock: false }).splitVariables).toEqual(split);
  });

  describe("finds the verdicts and warnings of whole values if an action", () => {
    type Table = Map<unknown, unknown>;
    const plans = { 0: PER_NODE[0]! };
    test.each<[string, (all: Table) => Table]>([
      ["overwrites its own entry", (all) => all.set(1, value({ a: 1 })).set(1, value({ a: 1, b: 2 }))],
      ["deletes a key that never exists", (all) => all.set(value({ a: 1, b: 2 }), 1).delete(value({ a: 1 }))],
      ["writes the collection back unchanged", (all) => all],
    ])("%s, and a property tests the collection with ===", (_, change) => {
      const model = modelOf((m) => {
        const nodes = m.scalarset("nodes", 2);
        const table = m.perNode("table", nodes, Map() as Table);
        m.action("Change", { n: nodes }, (s, { n }) => s.update(table, n, change));
        m.stepProperty(
          "Grows",
          { n: nodes },
          (a, b, { n }) => identical(a.get(table, n), b.get(table, n)) || a.get(table, n).isEmpty(),
        );
      });
      const split = exploreSplit(model, { deadlock: false }, plans);
      expect(split).toMatchObject({ splitVariables: ["table"], properties: [{ verdict: "holds" }] });
      expect(split.specWarnings ?? []).toEqual([]);
      expect(found(split)).toEqual(found(explore(model, { deadlock: false })));
    });
  });

  test("gives up splitting a per-node Set that an action often reads whole", () => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("nodes", 2);
      const known = m.perNode("known", nodes, Set<number>());
      m.action("Learn", { n: nodes, k: [1, 2, 3, 4, 5, 6] }, (s, { n, k }) =>
        s.update(known, n, (all) => all.add(k)),
      );
      m.action("Count", (s) => nodes.every((n) => s.get(known, n).count((k) => k > 0) >= 0) && s);
    });
    const plans = { 0: PER_NODE[1] };
    expect(exploreSplit(model, { symmetry: false, splitFrom: 1e9 }, plans).splitVariables).toEqual(["known"]);
    expect(exploreSplit(model, { symmetry: false }, plans).splitVariables).toEqual([]);
  });

  describe("whose action throws for one member and has steps for others", () => {
    type Declare = (m: Model, isTaken: (s: StateView) => boolean) => void;
    const throwing = (declare: Declare) =>
      modelOf((m) => {
        const sent = m.cell("sent", Set<{ k: number }>());
        const taken = m.cell("taken", false);
        m.action("Send", { k: [0, 1, 2, 3] }, (s, { k }) => s.update(sent, (all) => all.add(value({ k }))));
        m.action("Take", { x: sent }, (s, { x }) => {
          if (s.get(sent).size < 4) return;
          if (x.k === 3) throw new Error("three");
          return s.set(taken, true);
        });
        declare(m, (s) => s.get(taken));
      });

    test.each<[string, Declare]>([
      ["an invariant", (m, isTaken) => m.invariant("P", (s) => !isTaken(s))],
      ["a step property", (m, isTaken) => m.stepProperty("P", (a, b) => isTaken(a) === isTaken(b))],
      ["a goal", (m, isTaken) => m.reachable("P", isTaken)],
    ])("falls back to whole values if these steps decide %s", (_, declare) => {
      expect(explore(throwing(declare)).properties).toMatchObject([{ name: "P", verdict: "undecided" }]);
      expect(() => exploreSplit(throwing(declare))).toThrow("so the result for P may be wrong");
    });

    test("reports the error itself if they decide nothing", () => {
      const model = throwing((m) => m.reachable("P", () => true));
      const { violations, splitVariables } = exploreSplit(model);
      expect(splitVariables).toEqual(["sent"]);
      expect(violations).toEqual(explore(model).violations);
    });
  });

  describe("whose messages name nodes", () => {
    /** Each node passes on the message that it gets. The last name occurs only after the plan is made. */
    const relay = (
      namesOf: (m: Model) => readonly unknown[],
      write: (from: unknown, to: unknown) => object,
    ) =>
      modelOf((m) => {
        const names = namesOf(m);
        const all = names.flatMap((from) => names.map((to) => value(write(from, to))));
        const messages = m.cell("messages", Set(all.slice(0, 2)));
        m.action("Pass", { x: messages }, (s, { x }) => {
          const next = all[all.findIndex((one) => one.equals(x)) + 1];
          return next !== undefined && s.update(messages, (set) => set.delete(x).add(next));
        });
        m.action("Again", (s) => s.get(messages).size < 3 && s.update(messages, (set) => set.add(all[0]!)));
        m.invariant("Some", (s) => !all.slice(-3).every((one) => s.get(messages).has(one)));
      });

    test.each<[string, Parameters<typeof relay>]>([
      ["by numbers", [() => [1, 2, 3], (from, to) => ({ from, to })]],
      ["by numbers and texts that look alike", [() => [1, "1", null], (src, dst) => ({ src, dst })]],
      [
        "by ids in a header",
        [(m) => [...m.orderedIds("n", 3)], (from, to) => ({ head: value({ from, to }) })],
      ],
    ])("%s has buckets for them, and agrees with the search on whole values", (_, given) => {
      const model = relay(...given);
      const options = { keepGoing: true, deadlock: false };
      const whole = explore(model, options);
      // All Sets of one to three of the nine messages, but for the first message alone.
      expect(whole.distinct).toBe(8 + 36 + 84);
      expect(found(exploreSplit(model, options))).toEqual(found(whole));
      const plan = planFor([model.variables[0]!.initial([])], model.idSets);
      expect(finenessOf(plan)).toBeGreaterThan(1);
    });
  });

  test("gives buckets for names to as many collections as there is room for", () => {
    const model = modelOf((m) => {
      for (let n = 0; n < 30; n++) m.cell(`sent${n}`, Set());
    });
    const plan = { by: "member", isMap: false, buckets: [[]], names: [1, 2, 3, 4, 5, 6, 7] } as const;
    const plans = Object.fromEntries(model.variables.map(({ ordinal }) => [ordinal, plan]));
    expect(splitModel(model, plans).variables.length).toBe(30 + 30 + 49);
  });

  test("leaves an action whole that would have too many instances for the buckets", () => {
    const isByMember = (length: number): boolean => {
      const model = modelOf((m) => {
        m.orderedIds("nodes", 9);
        const all = m.cell("all", Set<number>());
        m.action("Take", { k: Array.from({ length }, (_, k) => k) }, { x: (s) => s.get(all) }, (s) => s);
      });
      return splitModel(model, BY_MEMBER).actions[0]!.members !== undefined;
    };
    expect([2000, 2001].map(isByMember)).toEqual([true, false]);
  });

  test.each<[string, () => Iterable<number>]>([
    ["an iterator, which Immutable.js uses up", () => Set([2, 3]).values()],
    ["an endless range", () => Range(2, Number.POSITIVE_INFINITY)],
    ["an array", () => [2, 3]],
  ])("subtracts as the library does: %s", (_, given) => {
    const model = modelOf((m) => {
      m.orderedIds("nodes", 2);
      const all = m.cell("all", Set([1, 2, 3]));
      m.action("Drop", (s) => s.update(all, (set) => set.subtract(given())));
    });
    const { distinct } = explore(splitModel(model, BY_MEMBER), { audit: false, crossCheck: false });
    expect(distinct).toBe(Set([1, 2, 3]).subtract(given()).size === 3 ? 1 : 2);
  });

  test("runs an action once for each member, not for each value of the Set", () => {
    let runs = 0;
    const model = modelOf((m) => {
      const nodes = m.orderedIds("nodes", 2);
      const all = [...nodes].flatMap((to) => [1, 2, 3, 4].map((term) => value({ to, term })));
      const messages = m.cell("messages", Set(all));
      m.action("Take", { message: messages }, (s, { message }) => {
        runs++;
        return s.update(messages, (set) => set.delete(message));
      });
    });
    const options = { audit: false, crossCheck: false, deadlock: false };
    expect(explore(splitModel(model, BY_MEMBER), options).distinct).toBe(2 ** 8);
    expect(runs).toBe(8);
  });

  test("takes a range by member only if it is the whole collection", () => {
    const model = modelOf((m) => {
      m.scalarset("nodes", 2);
      const all = m.cell("all", Set<number>());
      const ranges: ((s: State) => Iterable<number>)[] = [
        (s) => s.get(all),
        (s) => s.get(all).filter((x) => x % 2 === 1),
        (s) => s.get(all).filterNot((x) => x > 3),
        (s) => s.get(all).filter(Boolean) && s.get(all),
        (s) => s.get(all).keySeq().take(1),
      ];
      for (const [at, x] of ranges.entries()) m.action(`A${at}`, {}, { x }, (s) => s);
    });
    expect(splitModel(model, BY_MEMBER).actions.map(({ members }) => members !== undefined)).toEqual([
      true,
      false,
      false,
      false,
      false,
    ]);
  });

  test("lets a cell as a range stand for the keys of its Map", () => {
    const model = modelOf((m) => {
      const bag = m.cell("bag", Map({ a: 1, b: 2 }) as Map<string, number>);
      m.action("Drop", { key: bag }, (s, { key }) => s.update(bag, (all) => all.delete(key)));
    });
    expect(explore(model).violations[0]!.trace.map(({ action }) => action)).toEqual([
      null,
      "Drop(a)",
      "Drop(b)",
    ]);
  });

  test("refuses a cell where it cannot be a range, or would change who takes the step", () => {
    const declaring = (declare: (m: Model, cell: never) => void) => () =>
      modelOf((m) => declare(m, m.cell("all", Set()) as never));
    expect(declaring((m, i) => m.action("A", { i, j: [1] }, (s) => s))).toThrow(
      /i takes its values from an m\.cell\(\) variable, so it must come after the parameter j/,
    );
    expect(declaring((m, i) => m.action("A", {}, { i }, (s) => s))).toThrow(/second argument/);
    expect(declaring((m, i) => m.invariant("I", { i }, () => true))).toThrow(/only in an action/);
  });

  const withSet = (next: (set: Set<unknown>) => unknown): Model =>
    modelOf((m) => {
      m.scalarset("nodes", 2);
      const set = m.cell("set", Set<unknown>([List([1])]));
      m.action("Change", (s) => s.set(set, next(s.get(set)) as Set<unknown>));
    });

  test.each<[string, (set: Set<unknown>) => unknown, RegExp]>([
    ["another kind of value", (set) => set.toOrderedSet(), /must restart/],
    [
      "a member that equals one of another type",
      (set) => set.add(Stack([1])),
      /treats them as equal|different successors/,
    ],
    ["a question about what no state can hold", (set) => (set.has({}) ? Set() : set), /plain object/],
  ])("gives up at %s", (_, next, why) => {
    expect(() => explore(splitModel(withSet(next), BY_MEMBER))).toThrow(why);
  });

  test("gives up at equal members of different types without the audit too", () => {
    const model = splitModel(
      withSet((set) => (set.has(Stack([1])) ? Set() : set)),
      BY_MEMBER,
    );
    expect(() => explore(model, { audit: false, crossCheck: false })).toThrow(/treats them as equal/);
  });
});

describe("specs that could mislead it", () => {
  const Server = Record({ term: 0 }, "Deceiving");
  const BY_ID = { 0: { by: "id", set: 0 } } as const;
  const alone = { crossCheck: false, deadlock: false };

  test.each([0, 1])(
    "an action for the members of node %i alone is refused, though at first each node has one",
    (at) => {
      const model = modelOf((m) => {
        const nodes = m.scalarset("nodes", 2);
        const all = m.cell("all", nodes.map((to) => value({ to })).toSet());
        const out = m.cell("out", 0);
        m.action("Drop", { x: all }, (s, { x }) => s.update(all, (set) => set.delete(x)));
        m.action("Note", { x: all }, (s, { x }) => x.to === nodes[at] && s.set(out, 1));
      });
      expect(() => explore(splitModel(model, BY_MEMBER), alone)).toThrow(/Note is not symmetric/);
    },
  );

  test.each([0, 1])("a delivery to node %i alone is refused", (at) => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("nodes", 2);
      const net = m.network("net", nodes, { kind: "bag" });
      const out = m.cell("out", 0);
      m.initial((s) =>
        s.send(
          net,
          nodes.map((to) => ({ to })),
        ),
      );
      m.receive("Drop", net, (s) => s);
      m.receive("Note", net, (s, { to }) => to === nodes[at] && s.set(out, 1), { keep: true });
    });
    expect(() => explore(model, alone)).toThrow(/Note is not symmetric/);
  });

  test("a property that takes the first match in a Map is refused", () => {
    const model = modelOf((m) => {
      const nodes = m.orderedIds("nodes", 2);
      const servers = m.cell(
        "servers",
        nodes.toMap(() => Server()),
      );
      m.action("Raise", { i: nodes }, (s, { i }) => s.update(servers, (all) => all.setIn([i, "term"], 1)));
      m.invariant(
        "First",
        (s) =>
          s.get(servers).findKey(({ term }) => term === 1) !== nodes[1] ||
          s.get(servers).get(nodes[0]!)!.term === 0,
      );
    });
    expect(() => explore(splitModel(model, BY_ID), alone)).toThrow(/First gave different results/);
  });

  test("a record of the Map as an argument is in the trace", () => {
    const model = modelOf((m) => {
      const servers = m.cell(
        "servers",
        m.orderedIds("nodes", 2).toMap(() => Server()),
      );
      const out = m.cell("out", 1);
      m.action("Copy", {}, { x: (s) => s.get(servers).valueSeq() }, (s, { x }) => s.set(out, x.term));
      m.invariant("Stays", (s) => s.get(out) === 1);
    });
    expect(found(explore(splitModel(model, BY_ID)))).toEqual(found(explore(model)));
  });

  test("a view within a view within a List is stored as its value", () => {
    const model = modelOf((m) => {
      m.orderedIds("nodes", 2);
      const inner = m.cell("inner", Set([List([1])]));
      const outer = m.cell("outer", Set([Set([List([1])])]));
      const out = m.cell<unknown>("out", null);
      m.action("Copy", (s) => s.set(out, List([7, s.get(outer).add(s.get(inner))])));
      m.invariant("Stays", (s) => s.get(out) === null);
    });
    const split = splitModel(model, { ...BY_MEMBER, 1: BY_MEMBER[0] });
    expect(found(explore(split, { audit: false }))).toEqual(found(explore(model)));
  });
});
