import { List, Map, Set, Stack } from "immutable";
import { describe, expect, test } from "vitest";
import { splitModel } from "../../src/engine/split/split-model.ts";
import type { Model } from "../../src/spec/model.ts";
import { value } from "../../src/spec/value.ts";
import { explore, modelOf } from "../support/engine.ts";
import { exploreSplit, found, randomCollections } from "../support/split.ts";

const BY_MEMBER = { 0: { by: "member", isMap: false, buckets: [[0], []] } } as const;

describe("a search with split variables", () => {
  test.each(Array.from({ length: 10 }, (_, seed) => seed))(
    "finds the counts and traces of whole values in random model %i",
    (seed) => {
      const options = { keepGoing: true, deadlock: false, symmetry: seed % 4 !== 0 };
      const model = randomCollections(seed);
      const split = exploreSplit(model, options);
      expect(split.splitVariables).not.toEqual([]);
      expect(found(split)).toEqual(found(explore(model, options)));
    },
  );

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
    const options = { audit: false, secondOpinion: false, deadlock: false };
    expect(explore(splitModel(model, BY_MEMBER), options).distinct).toBe(2 ** 8);
    expect(runs).toBe(8);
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

  const withSet = (next: (set: Set<unknown>) => unknown): Model =>
    modelOf((m) => {
      m.scalarset("nodes", 2);
      const set = m.cell("set", Set<unknown>([List([1])]));
      m.action("Change", (s) => s.set(set, next(s.get(set)) as Set<unknown>));
    });

  test.each<[string, (set: Set<unknown>) => unknown, RegExp]>([
    ["another kind of value", (set) => set.toOrderedSet(), /gives set a value that is no Set/],
    [
      "a member that equals one of another type",
      (set) => set.add(Stack([1])),
      /calls equal|different successors/,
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
    expect(() => explore(model, { audit: false, secondOpinion: false })).toThrow(/calls equal/);
  });
});
