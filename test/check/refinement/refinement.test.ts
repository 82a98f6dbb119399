/** The properties that `--refines` adds, judged by the reference search, and the maps that it refuses. */

import { List, Map, Set } from "immutable";
import { describe, expect, test } from "vitest";
import { refiningSpec } from "../../../src/check/refinement/refining-spec.ts";
import {
  anyOf,
  assert,
  defineRefinement,
  defineSpec,
  integer,
  type Model,
  register,
  type Spec,
} from "../../../src/index.ts";
import { explore } from "../../support/engine.ts";
import { Reference } from "../../support/reference.ts";

/** Each node prepares and then joins. `order` records the nodes that have joined. */
const concrete = defineSpec({
  name: "concrete",
  parameters: { nodes: integer({ default: 2, meaning: "nodes" }) },
  model(m, p) {
    const clients = m.scalarset("client", 1);
    const nodes = m.scalarset("node", p.nodes);
    const phase = m.perNode("phase", nodes, 0);
    const order = m.history("order", List<unknown>(), (all, i: unknown) => all.push(i));
    m.cell("clients", clients.toSet());
    m.action("Prepare", { i: nodes }, (s, { i }) => s.get(phase, i) === 0 && s.set(phase, i, 1));
    m.action(
      "Join",
      { i: nodes },
      (s, { i }) => s.get(phase, i) === 1 && s.set(phase, i, 2).record(order, i),
    );
    m.invariant("Never", () => false);
    m.invariant("Ground", () => true);
    m.restsOn("reduction", ["Ground"]);
  },
});

const specOf = (model: (m: Model, limit: number) => void): Spec =>
  defineSpec({
    name: "abstract",
    parameters: { limit: integer({ default: 2, meaning: "a limit" }) },
    model: (m, p) => model(m, p.limit),
  }) as unknown as Spec;

const group = specOf((m, size) => {
  const members = m.scalarset("member", size);
  const joined = m.cell("joined", Set<unknown>());
  const isIn = m.perNode("isIn", members, false);
  const count = m.history("count", 0, (sum, one: number) => sum + one);
  m.faultBudget("loss", 0);
  m.action("Add", { i: members }, (s, { i }) =>
    s.set(joined, s.get(joined).add(i)).set(isIn, i, true).record(count, 1),
  );
});

const counter = specOf((m, limit) => {
  const count = m.cell("count", 0);
  const bound = m.bound("limit", limit);
  m.action("Count", (s) => s.within(bound, s.get(count) + 1) && s.set(count, s.get(count) + 1));
  m.constraint("Small", (s) => s.get(count) === 0);
});

// biome-ignore lint/suspicious/noExplicitAny: many of these maps are wrong on purpose.
type Loose = (...given: any[]) => unknown;
type LooseMap = { state?: Loose; parameters?: Loose; ids?: object; stat?: Loose };

const TO_GROUP: LooseMap = {
  ids: { member: "node" },
  state: (s, { phase, order }) => ({
    joined: s.get(order).toSet(),
    isIn: (i: unknown) => s.get(phase, i) === 2,
  }),
};
const TO_COUNTER: LooseMap = { state: (s, { order }) => ({ count: s.get(order).size }) };

function modelOf(abstract: Spec, map: LooseMap): Model {
  const spec = refiningSpec(concrete, abstract, defineRefinement(map as never));
  return spec.instantiate(spec.resolve({}));
}

function found(abstract: Spec, map: LooseMap): object {
  const { violated, reached } = new Reference(modelOf(abstract, map)).run({ deadlock: false });
  return { ...Object.fromEntries(violated), ...Object.fromEntries(reached) };
}

describe("refinement", () => {
  test("replaces the spec's properties, except those that a reduction rests on", () => {
    expect(modelOf(counter, TO_COUNTER).properties.map(({ name, ordinal }) => [name, ordinal])).toEqual([
      ["Refines", 0],
      ["Refines", 1],
      ["MappedStateVaries", 2],
      ["Ground", 3],
    ]);
    expect(concrete.instantiate({ nodes: 2 }).properties).toHaveLength(2);
  });

  test("allows stuttering, translates ids, and needs no histories or empty budgets", () => {
    expect(found(group, TO_GROUP)).toEqual({ MappedStateVaries: 2 });
  });

  test("ignores the abstract spec's constraints, but not its bounds", () => {
    expect(found(counter, TO_COUNTER)).toEqual({ MappedStateVaries: 2 });
    expect(found(counter, { ...TO_COUNTER, parameters: () => ({ limit: 1 }) })).toMatchObject({ Refines: 4 });
  });

  test("does not take two abstract steps for one", () => {
    const state: Loose = (s, { order }) => ({ count: 2 * s.get(order).size });
    expect(found(counter, { state, parameters: () => ({ limit: 4 }) })).toMatchObject({ Refines: 2 });
  });

  test("compares the abstract spec's budgets", () => {
    const spending = specOf((m, limit) => {
      const budget = m.budget("left", limit);
      m.action("Spend", (s) => s.spend(budget));
    });
    const from = (left: number): LooseMap => ({
      parameters: () => ({ limit: left }),
      state: (s, { order }) => ({ left: left - s.get(order).size }),
    });
    expect(found(spending, from(2))).toEqual({ MappedStateVaries: 2 });
    expect(found(spending, from(1))).toMatchObject({ Refines: 4 });
    expect(() => modelOf(spending, { state: () => ({}) })).toThrow("gives no value for left");
  });

  test("finds a constant map", () => {
    expect(found(counter, { state: () => ({ count: 0 }) })).toEqual({});
  });

  test("finds a constant map after arrange(), but not one that differs between the orders", () => {
    const anyFirst = specOf((m) => {
      const nodes = m.scalarset("node", 2);
      m.cell("first", anyOf<unknown>([null, ...nodes]));
    });
    const varies = (state: Loose): boolean => {
      const model = refiningSpec(ring, anyFirst, defineRefinement({ state } as never)).instantiate({
        limit: 2,
      });
      return new Reference(model).run({ deadlock: false }).reached.has("MappedStateVaries");
    };
    expect(varies(() => ({ first: null }))).toBe(false);
    expect(varies((s, { first }) => ({ first: s.get(first) }))).toBe(true);
  });

  test("checks Refines even if it is not selected", () => {
    const checked = modelOf(counter, TO_COUNTER).checkedProperties([]);
    expect(checked.map(({ name }) => name)).toEqual(["Refines", "Refines", "Ground"]);
  });

  test("does not append to the abstract spec's histories", () => {
    const logging = specOf((m) => {
      const count = m.cell("count", 0);
      const seen = m.history("seen", 0, (size, at: number) => {
        assert(at === size, "in order");
        return size + 1;
      });
      m.action("Count", (s) => s.set(count, s.get(count) + 1).record(seen, s.get(count)));
    });
    expect(found(logging, TO_COUNTER)).toEqual({ MappedStateVaries: 2 });
  });

  test("refuses a spec that starts after given steps", () => {
    const late = specOf((m) => {
      m.action("Wait", (s) => s);
      m.startAfter(["Wait"]);
    });
    const spec = refiningSpec(late, counter, defineRefinement(TO_COUNTER as never));
    expect(() => spec.instantiate({ limit: 2 })).toThrow("remove m.startAfter()");
  });

  test("has no verdict if an abstract action throws", () => {
    const throwing = specOf((m) => {
      m.cell("count", 0);
      m.action("Count", () => void assert(false, "broken"));
    });
    expect(() => found(throwing, TO_COUNTER)).toThrow(
      "Count of the abstract spec threw in the state count = 0: broken",
    );
  });
});

describe("the abstract spec", () => {
  test("has its histories named as an assumption", () => {
    expect(modelOf(group, TO_GROUP).assumed).toEqual([
      expect.stringContaining("histories of abstract (count)"),
    ]);
    expect(modelOf(counter, TO_COUNTER).assumed).toEqual([]);
  });

  test("is not refined by a spec that lacks its linearizability", () => {
    const reading = (result: number): Spec =>
      specOf((m) => {
        const ops = m.linearizable("Linearizable", register(0));
        m.action("Read", (s) => ops.returns(ops.call(s, "c", { type: "read" }), "c", result));
      });
    const violated = (result: number): string[] => {
      const spec = refiningSpec(reading(result), reading(0), defineRefinement({ state: () => ({}) }));
      return [...new Reference(spec.instantiate({ limit: 2 })).run({ deadlock: false }).violated.keys()];
    };
    expect([violated(0), violated(1)]).toEqual([[], ["Linearizable"]]);
  });

  test("starts before or after the steps of m.startAfter, and nowhere else", () => {
    const late = specOf((m) => {
      const count = m.cell("count", 0);
      m.action("Count", (s) => s.update(count, (n) => n + 1));
      m.startAfter(["Count"]);
    });
    const verdictFrom = (start: number): string =>
      explore(modelOf(late, { state: (s, { order }) => ({ count: start + s.get(order).size }) }), {
        deadlock: false,
      }).properties[0].verdict;
    expect([0, 1, 2].map(verdictFrom)).toEqual(["holds", "holds", "violated"]);
  });

  test("needs values in its own form, and the error names a remedy that works", () => {
    const tally = specOf((m) => {
      const counts = m.cell("counts", Map<string, number>());
      m.action("Count", (s) => s.update(counts, (all) => all.update("joins", 0, (n) => n + 1)));
    });
    const checked = (finish: Loose) => {
      const grouped = (all: List<unknown>) => all.groupBy(() => "joins").map(({ size }) => size);
      return explore(
        modelOf(tally, { state: (s, { order }) => ({ counts: finish(grouped(s.get(order))) }) }),
        { deadlock: false },
      );
    };
    expect(() => checked((all) => all)).toThrow(/counts = \{\}, with an OrderedMap instead of a Map.*toMap/);
    expect(() => checked((all) => (all.isEmpty() ? Map() : all))).toThrow(
      /joins.*an OrderedMap instead of a Map/,
    );
    expect(checked((all) => all.toMap()).properties[0].verdict).toBe("holds");
  });
});

const ordered = specOf((m) => void m.orderedIds("node", 2));
const twoSets = specOf((m) => void [m.scalarset("node", 2), m.scalarset("member", 2)]);
const ring = specOf((m) => {
  const nodes = m.scalarset("node", 2);
  const first = m.cell<unknown>("first", null);
  m.initial((s, arrange) => s.set(first, arrange(nodes)[0]));
});

test.each<[Spec, LooseMap, string]>([
  [counter, {}, "must have the form"],
  [counter, { stat: () => ({}) }, "has no option stat; did you mean state?"],
  [counter, { state: () => undefined }, "must return the values of variables"],
  [counter, { state: () => ({}) }, "gives no value for count"],
  [counter, { state: () => ({ cuont: 0 }) }, "did you mean count?"],
  [counter, { state: () => ({ count: [] }) }, "for count is an array"],
  [counter, { state: (_, { ordre }) => ordre }, "reads the variable ordre"],
  [counter, { ...TO_COUNTER, parameters: (p) => ({ limit: p.node }) }, "reads the parameter node"],
  [
    counter,
    { ...TO_COUNTER, parameters: () => ({ limit: undefined }) },
    "must return the values of parameters",
  ],
  [counter, { ...TO_COUNTER, parameters: () => ({ limits: 1 }) }, "abstract has no parameter limits"],
  [counter, { ...TO_COUNTER, ids: { member: "node" } }, "has no such id set"],
  [group, { ...TO_GROUP, ids: {} }, "the concrete spec has no id set member"],
  [
    group,
    { ...TO_GROUP, parameters: () => ({ limit: 3 }) },
    "it has size 3, and the concrete set has size 2",
  ],
  [group, { ...TO_GROUP, state: () => ({ joined: Set(), isIn: false }) }, "isIn as a function of the member"],
  [group, { ...TO_GROUP, state: () => ({ count: 0 }) }, "histories are not mapped"],
  [group, { ...TO_GROUP, state: (s, { clients }) => ({ joined: s.get(clients) }) }, "belongs to client"],
  [ordered, TO_COUNTER, "it is ordered, but the concrete set is a scalarset"],
  [specOf((m) => void m.scalarset("node", ["n2", "n1"])), TO_COUNTER, "n2 has another position"],
  [twoSets, TO_GROUP, "one concrete id set for two"],
  [ring, TO_COUNTER, "calls arrange()"],
])("a wrong map is refused (%#)", (abstract, map, message) => {
  expect(() => modelOf(abstract, map)).toThrow(message);
});
