/**
 * Interchangeable ids that a spec picks by their position in an array, late: after so many runs that the audit looks at few
 * of them. Each of these specs would hold, though a search of all names finds a violation. What reads an order is noted, so
 * that the audit looks at that run whenever it comes.
 */
import { Set as ImmutableSet, List, OrderedSet, Seq } from "immutable";
import { expect, test } from "vitest";
import type { ModelValue, StateView } from "../../../src/index.ts";
import { Model } from "../../../src/spec/model/model.ts";
import { type IdSet, membersOf } from "../../../src/spec/values/ids.ts";
import { takeOrderRead } from "../../../src/spec/values/order-reads.ts";
import type { Unordered } from "../../../src/spec/values/unordered.ts";
import { explore, modelOf } from "../../support/engine.ts";

type Node = ModelValue<"node">;
type Picked = Node | null | undefined;
/** Picks one of three ids: `all` has them all, and `mark` is the one that was marked in the state. */
type Pick = (all: Unordered<Node>, mark: Node, nodes: IdSet<Node>) => Picked;

const markIf = (mark: Node, isPicked: boolean): Picked => (isPicked ? mark : null);

const PICKS: Readonly<Record<string, Pick>> = {
  "[0]": (all) => all[0],
  "[1]": (all) => all[1],
  "at(-1)": (all) => all.at(-1),
  "a spread": (all) => [...all][0],
  "a spread into arguments": (all) => ((one?: Node) => one)(...all),
  "apply()": (all) => ((one?: Node) => one).apply(null, all as unknown as [Node]),
  "an array pattern": ([one]) => one,
  "an object pattern": ({ 0: one }) => one,
  "a loop": (all) => {
    for (const one of all) return one;
    return null;
  },
  "a loop over keys": (all) => {
    for (const key in all) return all[key];
    return null;
  },
  "forEach()": (all) => {
    let first: Picked = null;
    all.forEach((one) => {
      first ??= one;
    });
    return first;
  },
  "find()": (all) => all.find(() => true),
  "findLast()": (all) => all.findLast(() => true),
  "findIndex()": (all, mark) => markIf(mark, all.findIndex((one) => one.equals(mark)) === 0),
  "indexOf()": (all, mark) => markIf(mark, all.indexOf(mark) === 0),
  "lastIndexOf()": (all, mark) => markIf(mark, all.lastIndexOf(mark) === 2),
  "includes() from a position on": (all, mark) => markIf(mark, !all.includes(mark, 1)),
  "Array.from()": (all) => Array.from(all)[0],
  "Array.from() by length": (all) => Array.from({ length: all.length }, (_, at) => all[at])[0],
  "sort()": (all) => all.sort(() => 0)[0],
  "toSorted()": (all) => all.toSorted(() => 0)[0],
  "reverse()": (all) => all.reverse()[0],
  "toReversed()": (all) => all.toReversed()[0],
  "slice()": (all) => all.slice(0, 1)[0],
  "splice()": (all) => {
    all.splice(1);
    return all[0];
  },
  "toSpliced()": (all) => all.toSpliced(1)[0],
  "with()": (all, mark) => all.with(0, mark)[1],
  "copyWithin()": (all) => all.copyWithin(0, 1)[0],
  "pop()": (all) => all.pop(),
  "shift()": (all) => all.shift(),
  "a shorter length": (all) => {
    all.length = 1;
    return all.reduce<Picked>((_, one) => one, null);
  },
  delete: (all) => {
    delete all[0];
    delete all[1];
    return Object.values(all)[0];
  },
  "entries()": (all) => all.entries().next().value?.[1],
  "values()": (all) => all.values().next().value,
  "an iterator": (all) => all[Symbol.iterator]().next().value,
  "Object.values()": (all) => Object.values(all)[0],
  "Object.entries()": (all) => Object.entries(all)[0]![1],
  "Object.assign()": (all) => Object.assign([], all)[0],
  "an object spread": (all) => ({ ...all })[0],
  "Reflect.get()": (all) => Reflect.get(all, "0") as Node,
  "a property descriptor": (all) => Object.getOwnPropertyDescriptor(all, "0")?.value as Node,
  "map() with positions": (all) =>
    all
      .map((one, at) => (at === 0 ? one : null))
      .toSet()
      .delete(null)
      .first(),
  "filter() with positions": (all) =>
    all
      .filter((_, at) => at === 0)
      .toSet()
      .first(),
  "filter() with all arguments": (all) =>
    all
      .filter((...of: unknown[]) => of[1] === 0)
      .toSet()
      .first(),
  "filter() with arguments": (all) =>
    all
      .filter(function () {
        // biome-ignore lint/complexity/noArguments: so can a spec.
        return arguments[1] === 0;
      })
      .toSet()
      .first(),
  "some() with the array": (all, mark) =>
    markIf(
      mark,
      all.some((one, _, of) => of[0] === one && one === mark),
    ),
  "every() with positions": (all, mark) =>
    markIf(
      mark,
      all.every((one, at) => at === 0 || one !== mark),
    ),
  "reduce() without a start": (all) => all.reduce((one) => one),
  "reduce()": (all) => all.reduce<Picked>((one, other) => one ?? other, null),
  "reduceRight()": (all) => all.reduceRight((one) => one),
  "concat()": (all) => ([] as Node[]).concat(all)[0],
  "flat()": (all) => [all as Node[]].flat()[0],
  "flatMap()": (all) => all.flatMap((one) => [one])[0],
  "JSON.stringify()": (all, mark) =>
    markIf(mark, JSON.stringify(all.map((one) => one === mark)) === "[true,false,false]"),
  "join()": (all, mark) => markIf(mark, all.map((one) => one === mark).join() === "true,false,false"),
  "a template": (all, mark) => markIf(mark, `${all.map((one) => one === mark)}` === "true,false,false"),
  "a method of arrays, borrowed": (all) => Array.prototype.at.call(all, 0) as Node,
  "a List": (all) => List(all).first(),
  "an ImmutableSet": (all) => ImmutableSet(all).first(),
  "an OrderedSet": (all) => OrderedSet(all).first(),
  "a Seq": (all) => Seq(all).first(),
  "a native Set": (all) => [...new Set(all)][0],
  "toSet()": (all) => all.toSet().first(),
  "a subset": (all, mark) => markIf(mark, all.subsets(1)[0]!.has(mark)),
  "a helper of another module": (all) => firstOf(all),
  members: (_all, _mark, nodes) => nodes.members[0],
  "members.find()": (_all, _mark, nodes) => nodes.members.find(() => true),
  "[0] of the set": (_all, _mark, nodes) => nodes[0],
  "a loop over the set": (_all, _mark, nodes) => {
    for (const one of nodes) return one;
    return null;
  },
  "every() of the set with positions": (_all, mark, nodes) =>
    markIf(
      mark,
      nodes.every((one, at) => at === 0 || one !== mark),
    ),
  "indexOf() of the set": (_all, mark, nodes) => markIf(mark, nodes.indexOf(mark) === 0),
};

function firstOf(all: readonly Node[]): Picked {
  return all[0];
}

const LAST = 24;
const PICKED_AT = 22;
/** So many runs to the power of two, which is more than the audit looks at before it chooses. */
const OTHERS = 24;

type Where = "action" | "guard" | "range" | "invariant";

/** The marked id is picked at one step in many, and nowhere but there. */
function verdict(pick: Pick, where: Where = "action"): string {
  const model = modelOf((m: Model) => {
    const nodes = m.scalarset("node", 3);
    const marked = m.cell<Node | null>("marked", null);
    const picked = m.cell<Node | null>("picked", null);
    const count = m.cell("count", 0);
    const other = m.cell("other", 0);
    const picks = (mark: Node): boolean =>
      pick(
        nodes.filter(() => true),
        mark,
        nodes,
      ) === mark;
    const isThen = (s: StateView, at: Where): boolean => where === at && s.get(count) === PICKED_AT;
    m.action("Other", { n: Array.from({ length: OTHERS }, (_, n) => n + 1) }, (s, { n }) =>
      s.get(other) < OTHERS && s.get(marked) === null
        ? s.update(other, (before) => before * OTHERS + n)
        : undefined,
    );
    m.action("Mark", { i: nodes }, (s, { i }) =>
      s.get(marked) === null && s.get(other) === 0 ? s.set(marked, i) : undefined,
    );
    m.action(
      "Step",
      {},
      {
        isPicked: (s) => {
          const mark = s.get(marked);
          return [isThen(s, "range") && mark !== null && picks(mark)];
        },
      },
      (s, { isPicked }) => {
        const mark = s.get(marked);
        const n = s.get(count);
        if (mark === null || n > LAST || (isThen(s, "guard") && !picks(mark))) return;
        const next = s.set(count, n + 1);
        return isPicked || isThen(s, "guard") || (isThen(s, "action") && picks(mark))
          ? next.set(picked, mark)
          : next;
      },
    );
    m.invariant("Others", (s) => s.get(other) >= 0);
    m.invariant("NeverPicked", (s) => {
      const mark = s.get(marked);
      return s.get(picked) === null && (mark === null || !isThen(s, "invariant") || !picks(mark));
    });
    m.final("End", () => true);
  });
  try {
    return (
      explore(model)
        .violations.map(({ property }) => property)
        .join() || "holds"
    );
  } catch (error) {
    return /is not symmetric|may not|must not|cannot/.exec(String(error))?.[0] ?? String(error);
  }
}

test.each(Object.keys(PICKS))("%s reads an order", (name) => {
  const model = new Model();
  const nodes = model.scalarset("node", 3);
  model.seal();
  takeOrderRead();
  PICKS[name]!(
    nodes.filter(() => true),
    membersOf(nodes)[1]!,
    nodes,
  );
  expect(takeOrderRead()).toBe(true);
});

test.each<[string, Where]>([
  ["[1]", "action"],
  ["members.find()", "action"],
  ["a loop", "guard"],
  ["filter() with positions", "range"],
  ["an array pattern", "invariant"],
])("an id that is picked late by %s (%s) is noticed", (name, where) => {
  expect(verdict((...given) => (PICKS[name]!(...given) === given[1] ? given[1] : null), where)).toBe(
    "is not symmetric",
  );
});

test("a single wrong order of five ids is noticed, although no swap of two ids reveals it", () => {
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 5);
    const turn = m.perNode("turn", nodes, 0);
    const wait = m.cell("wait", 0);
    m.action("Wait", (s) => (s.get(wait) < 3000 ? s.update(wait, (n) => n + 1) : undefined));
    m.action("Take", { i: nodes }, (s, { i }) =>
      s.get(wait) === 3000 && s.get(turn, i) === 0
        ? s.set(turn, i, 1 + nodes.count((j) => s.get(turn, j) > 0))
        : undefined,
    );
    m.invariant("NotThatOrder", (s) => [...nodes].map((i) => s.get(turn, i)).join() !== "3,4,5,1,2");
    m.final("End", () => true);
  });
  expect(() => explore(model, { crossCheck: false })).toThrow("NotThatOrder is not symmetric");
});

test("a second parameter with a default value is no position", () => {
  const nodes = new Model().scalarset("node", 3);
  const isKnown = (i: Node, isStrict = false): boolean => nodes.has(i) && !isStrict;
  expect(nodes.every(isKnown as (i: Node) => boolean)).toBe(true);
});
