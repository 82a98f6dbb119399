/** Searches in this thread that split variables as early as they can, and random models of Sets and Maps for them. */

import { is, List, Map, Set } from "immutable";
import type { Splits } from "../../src/engine/split/plan.ts";
import { splitModel } from "../../src/engine/split/split-model.ts";
import { followPlanHere } from "../../src/search/attempt/in-thread.ts";
import { splitsOf } from "../../src/search/plan/plan.ts";
import { Record } from "../../src/spec/immutable.ts";
import type { Model } from "../../src/spec/model/model.ts";
import type { State, StateView } from "../../src/spec/state/state.ts";
import type { Id, ModelValue } from "../../src/spec/values/ids.ts";
import { changed, value } from "../../src/spec/values/value.ts";
import type { TestOptions } from "./engine.ts";
import { DEFAULTS, type Explored, explore, modelOf } from "./engine.ts";

/** Throws a RuleError where the command would search whole values again. */
export function exploreSplit(model: Model, options: TestOptions = {}, plans: Splits = {}): Explored {
  return followPlanHere(DEFAULTS.plan, ["large-collection"], (plan) =>
    explore(splitModel(model, splitsOf(plan) ?? plans), { splitFrom: 1, ...options }),
  );
}

/** Returns the part of a result that must not depend on splitting. */
export function found({ generated, levels, actions, properties, reached, bounds, violations }: Explored) {
  return { generated, levels, actions, properties, reached, bounds, violations };
}

const Server = Record({ term: 0, vote: null as Id | null }, "SplitServer");
type Message = { readonly type: number; readonly from: Id | null; readonly to: Id };
const START = {
  servers: Map<Id, ReturnType<typeof Server>>(),
  messages: Set<Message>(),
  bag: Map<unknown, number>(),
  named: Map<string, Id | null>({ a: null, b: null }),
};
type Fields = typeof START;
const World = Record(START, "SplitWorld");

interface Variables {
  get<F extends keyof Fields>(s: StateView, field: F): Fields[F];
  change<F extends keyof Fields>(s: State, field: F, make: (old: Fields[F]) => Fields[F]): State;
}

/** Declares the collections as cells, as fields of a record, or as fields of a value object. */
function variables(m: Model, start: Fields, form: number): Variables {
  if (form === 0) {
    const cells = Object.fromEntries(
      Object.entries(start).map(([name, one]) => [name, m.cell(name, one as never)]),
    );
    return {
      get: (s, field) => s.get(cells[field]!),
      change: (s, field, make) => s.update(cells[field]!, make as never),
    };
  }
  if (form === 1) {
    const world = m.cell("world", World(start));
    return {
      get: (s, field) => s.get(world).get(field),
      change: (s, field, make) => s.update(world, (all) => all.update(field, make)),
    };
  }
  const world = m.cell<Fields>("world", value(start));
  return {
    get: (s, field) => s.get(world)[field],
    change: (s, field, make) => s.update(world, (all) => changed(all, { [field]: make(all[field]) })),
  };
}

function picking(seed: number) {
  let random = Math.imul(seed + 1, 0x9e3779b1);
  return <T>(all: readonly T[]): T => {
    random = (Math.imul(random, 1664525) + 1013904223) | 0;
    return all[(random >>> 12) % all.length]!;
  };
}

/** The plans that split both collections of `randomPerNode`. */
export const PER_NODE: Splits = {
  0: { by: "member", isMap: true, buckets: [[]] },
  1: { by: "member", isMap: false, buckets: [[]] },
};

/** A model in which each node has a Map and a Set. The same entry can occur at several nodes, and can name any node. */
export function randomPerNode(seed: number): Model {
  const pick = picking(seed);
  return modelOf((m) => {
    const nodes = m.scalarset("nodes", pick([2, 3, 3]));
    const votes = m.perNode("votes", nodes, Map<unknown, Id | null>());
    const seen = m.perNode("seen", nodes, Set<unknown>());
    const steps = m.budget("steps", 6 - nodes.size);
    type Pair = { readonly a: ModelValue<"nodes">; readonly b: ModelValue<"nodes"> };
    const keys: readonly ((x: Pair) => unknown)[] = [
      () => 1,
      (x) => x.a,
      (x) => x.b,
      (x) => value({ of: x.b }),
    ];
    const key = pick(keys);
    const tests: readonly ((s: StateView, x: Pair) => boolean)[] = [
      () => true,
      (s, x) => !s.get(votes, x.a).has(key(x)),
      (s, x) => s.get(votes, x.b).get(key(x)) !== x.a,
      (s, x) => !nodes.every((n) => s.get(seen, n).has(key(x))),
      (s, x) => s.get(seen, x.a).size <= s.get(votes, x.b).size,
      (s, x) => s.get(votes, x.a).every((vote) => vote !== x.b),
      (s, x) => is(s.get(seen, x.a), s.get(seen, x.b)),
    ];
    const effects: readonly ((s: State, x: Pair) => State)[] = [
      (s, x) => s.update(votes, x.a, (all) => all.set(key(x), x.b)),
      (s, x) => s.update(votes, x.b, (all) => all.set(2, all.get(key(x), null)).remove(key(x))),
      (s, x) => s.set(votes, x.a, s.get(votes, x.b).set(1, null)),
      (s, x) => s.update(votes, x.a, (all) => all.merge(s.get(votes, x.b))),
      (s, x) => s.update(seen, x.a, (all) => all.add(key(x))),
      (s, x) => s.update(seen, x.b, (all) => all.union(s.get(seen, x.a)).add(x.a)),
      (s, x) => s.set(seen, x.a, s.get(seen, x.b)).set(seen, x.b, s.get(seen, x.a)),
      (s, x) => s.update(seen, x.a, (all) => all.add(s.get(votes, x.b))),
      (s, x) => s.set(seen, x.b, Set()),
    ];
    const pairs = { a: nodes, b: nodes };
    for (const [name, first] of Object.entries({ Vote: effects[0], See: effects[4], Other: pick(effects) })) {
      const [test, second] = [pick(tests), pick(effects)];
      m.action(name, pairs, (s, x) => test(s, x) && second(first(s.spend(steps), x), x));
    }
    m.action("Forget", { a: nodes }, { one: (s, { a }) => s.get(seen, a) }, (s, { a, one }) =>
      s.update(seen, a, (all) => all.delete(one)),
    );
    const [safe, stays, goal] = [pick(tests), pick(tests), pick(tests)];
    m.invariant("Safe", pairs, (s, x) => safe(s, x) || goal(s, x));
    m.stepProperty(
      "Stays",
      pairs,
      (s, next, x) => stays(next, x) || is(s.get(votes, x.a), next.get(votes, x.a)),
    );
    m.fair(pick(["weak", "strong"] as const), "Forget");
    m.infinitelyOften("Again", pairs, goal);
  });
}

export function randomCollections(seed: number): Model {
  const pick = picking(seed);
  return modelOf((m) => {
    const nodes = m.scalarset("nodes", pick([2, 2, 3]));
    const servers = Map<Id, ReturnType<typeof Server>>(nodes.toMap(() => Server()));
    const { get, change } = variables(m, { ...START, servers }, pick([0, 1, 2]));
    const steps = m.budget("steps", 5 - nodes.size);
    const reply = ({ type, from, to }: Message): Message =>
      value({ type: 1 - type, from: to, to: from ?? to });
    const tests: readonly ((s: StateView, x: Message) => boolean)[] = [
      () => true,
      (s, x) => !get(s, "messages").has(x),
      (s, x) => !get(s, "messages").includes(reply(x)),
      (s, x) => !nodes.every((to) => get(s, "messages").has(changed(x, { to }))),
      (s) => get(s, "messages").size < 2,
      (s, x) => get(s, "messages").add(x).size !== 2,
      (s, x) => get(s, "messages").every((one) => one.to !== x.to || one.type === 0),
      (s, x) => get(s, "bag").get(x, 0) < 1,
      (s, x) => !get(s, "bag").has(List([x.to, x.type])),
      (s) => get(s, "bag").isEmpty(),
      (s, x) => get(s, "servers").getIn([x.to, "term"]) !== 1,
      (s) => get(s, "servers").count(({ vote }) => vote !== null) < 2,
      (s) => get(s, "servers").size === nodes.size,
      (s, x) => get(s, "named").get("a") !== x.to,
    ];
    const effects: readonly ((s: State, x: Message) => State)[] = [
      (s, x) => change(s, "messages", (all) => all.add(reply(x))),
      (s, x) => change(s, "messages", (all) => all.delete(x)),
      (s, x) =>
        change(s, "messages", (all) =>
          all
            .add(x)
            .subtract([x, reply(x)])
            .add(changed(x, { from: null })),
        ),
      (s, x) => change(s, "messages", (all) => all.union(nodes.map((to) => changed(x, { to })))),
      (s, x) => change(s, "messages", (all) => all.filter((one) => one.to !== x.to)),
      (s) => change(s, "messages", () => Set()),
      (s, x) => change(s, "bag", (all) => all.update(x, 0, (copies) => copies + 1)),
      (s, x) => change(s, "bag", (all) => all.remove(x).merge(Map([[List([x.to, x.type]), 0]]))),
      (s) => change(s, "bag", (all) => all.set(get(s, "messages"), 1)),
      (s, x) => change(s, "servers", (all) => all.update(x.to, Server(), (one) => one.set("vote", x.from))),
      (s, x) =>
        change(s, "servers", (all) => all.set(x.to, all.get(x.from ?? x.to, Server()).set("term", 1))),
      (s) => change(s, "servers", (all) => all.map((one) => one.set("term", 1 - one.term))),
      (s, x) => change(s, "servers", (all) => all.delete(x.to)),
      (s, x) => change(s, "named", (all) => all.set("b", all.get("a", null)).set("a", x.to)),
    ];
    const step = () => {
      const [test, first, second] = [pick(tests), pick(effects), pick(effects)];
      return (s: State, x: Message) => test(s, x) && second(first(s.spend(steps), x), x);
    };
    const ends = { from: nodes, to: nodes };
    const sent = (given: Omit<Message, "type">): Message => value({ ...given, type: 0 });
    const [begin, take, answer] = [step(), step(), step()];
    m.action("Send", ends, (s, given) => change(s.spend(steps), "messages", (all) => all.add(sent(given))));
    m.action("Begin", ends, (s, given) => begin(s, sent(given)));
    m.action("Take", {}, { x: (s) => get(s, "messages") }, (s, { x }) => take(s, x));
    const [selected, safe, stays, goal] = [pick(tests), pick(tests), pick(tests), pick(tests)];
    m.action(
      "Answer",
      { i: nodes },
      {
        x: (s, { i }) =>
          get(s, "messages")
            .filter((x) => x.to === i)
            .filter((x) => selected(s, x)),
      },
      (s, { x }) => answer(s, x),
    );
    m.action("Forget", {}, { key: (s) => get(s, "bag").keySeq() }, (s, { key }) =>
      change(s, "bag", (all) => all.delete(key)),
    );
    m.invariant("Safe", ends, (s, given) => safe(s, sent(given)) || goal(s, sent(given)));
    m.stepProperty(
      "Stays",
      ends,
      (before, after, given) => stays(after, sent(given)) || is(get(before, "bag"), get(after, "bag")),
    );
    m.fair(pick(["weak", "strong"] as const), "Forget");
    m.infinitelyOften("Again", ends, (s, given) => goal(s, sent(given)));
  });
}
