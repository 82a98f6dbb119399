/**
 * A view of a record does what the record does; and what it was made into holds for every record that agrees with it on
 * the fields that were read.
 */
import * as fc from "fast-check";
import {
  Map as ImmutableMap,
  Set as ImmutableSet,
  is,
  isRecord,
  List,
  Record,
  type RecordOf,
} from "immutable";
import { describe, expect, test } from "vitest";
import { ObservedSource, partsOf, Recorder } from "../../../src/engine/evaluation/observe.ts";
import { takeSpecError } from "../../../src/spec/errors.ts";
import { value } from "../../../src/spec/values/value.ts";
import { explore, modelOf } from "../../support/engine.ts";

interface Fields {
  readonly term: number;
  readonly log: List<number>;
  readonly next: ImmutableMap<string, number>;
  readonly votes: ImmutableSet<number>;
  readonly nested: ImmutableMap<string, ImmutableMap<string, number>>;
}
type Server = RecordOf<Fields>;
const Server = Record<Fields>(
  { term: 0, log: List(), next: ImmutableMap(), votes: ImmutableSet(), nested: ImmutableMap() },
  "Viewed",
);

/** What specs do with records: the result is a record, or something that was read. */
const USES: Readonly<{ [name: string]: (me: Server) => unknown }> = {
  "a field": (me) => me.term,
  destructuring: ({ term, log }) => term + log.size,
  get: (me) => me.get("log"),
  set: (me) => me.set("term", 3),
  "merge a literal": (me) => me.merge({ term: 4, votes: ImmutableSet([1]) }),
  "merge a value object": (me) => me.merge(value({ term: 4 })),
  "merge a Map": (me) => me.merge(ImmutableMap({ term: 5 })),
  "merge several": (me) => me.merge({ term: 1 }, { term: 2 }),
  "merge another record": (me) => me.merge(Server({ term: 9 })),
  update: (me) => me.update("log", (log) => log.push(7)),
  "update all": (me) => me.update((all) => all.set("term", all.term + 1)),
  setIn: (me) => me.setIn(["next", "a"], 5),
  "setIn where nothing is": (me) => me.setIn(["nested", "x", "y"], 5),
  updateIn: (me) => me.updateIn(["next", "a"], (n) => ((n as number | undefined) ?? 0) + 1),
  deleteIn: (me) => me.deleteIn(["next", "a"]),
  mergeIn: (me) => me.mergeIn(["next"], { b: 1 }),
  getIn: (me) => me.getIn(["next", "a"]),
  remove: (me) => me.remove("term"),
  delete: (me) => me.delete("log"),
  clear: (me) => me.clear(),
  "several changes": (me) => me.set("term", me.term + 1).merge({ log: me.log.push(me.term) }),
  "read after write": (me) => me.set("term", 8).term,
  withMutations: (me) => me.withMutations((all) => all.set("term", 6).set("log", List([1]))),
  equals: (me) => me.equals(Server({ term: 1 })),
  "equals from the other side": (me) => is(Server({ term: 1 }), me),
  hashCode: (me) => me.hashCode(),
  toObject: (me) => ImmutableMap(me.toObject()),
  toJS: (me) => JSON.stringify(me.toJS()),
  "spread into a new record": (me) => Server({ ...me.toObject(), term: 2 }),
  "a List that holds it": (me) => List([me]).first()!.term,
  "what it is": (me) =>
    [isRecord(me), Record.getDescriptiveName(me), me.has("term"), me.has("other" as never)].join(),
};

const servers = fc
  .record({ term: fc.nat(2), log: fc.array(fc.nat(1), { maxLength: 2 }), a: fc.nat(2), votes: fc.nat(1) })
  .map(({ term, log, a, votes }) =>
    Server({
      term,
      log: List(log),
      next: a === 0 ? ImmutableMap() : ImmutableMap({ a }),
      votes: ImmutableSet([votes]),
    }),
  );

test.each(Object.entries(USES))("%s", async (_, use) => {
  await fc.assert(
    fc.property(servers, servers, (first, second) => {
      const recorder = new Recorder();
      const source = new ObservedSource(
        partsOf(() => first),
        recorder,
        false,
      );
      const made = use(source.read(0) as Server);
      const changed = source.changesOf(made, 0);
      const whole = (record: Server): unknown =>
        changed === null ? made : record.merge(changed as unknown as Partial<Fields>);
      expect(is(whole(first), use(first))).toBe(true);
      source.close();
      const agrees = recorder.reads.every(
        ({ field }) =>
          field?.startsWith("\u0000") === true ||
          (field === null
            ? is(first, second)
            : is(first.get(field as keyof Fields), second.get(field as keyof Fields))),
      );
      if (agrees) expect(is(whole(second), use(second))).toBe(true);
    }),
    { numRuns: 200, seed: 5 },
  );
});

describe("updates that do not read the record", () => {
  test.each(["set", "merge a literal", "remove"])("%s", (name) => {
    const recorder = new Recorder();
    const source = new ObservedSource(
      partsOf(() => Server()),
      recorder,
      false,
    );
    source.changesOf(USES[name]!(source.read(0) as Server), 0);
    source.close();
    expect(recorder.reads.map(({ field }) => field)).toEqual(["\u0000shape"]);
  });
});

test.each<[string, (me: Server) => unknown]>([
  ["set", (me) => me.set("log", undefined as never)],
  ["merge", (me) => me.merge({ log: undefined as never })],
  ["update", (me) => me.update("log", (log) => void log.push(1) as never)],
])("%s with undefined, which would give the field its default value, is refused", (_, use) => {
  const source = new ObservedSource(
    partsOf(() => Server({ log: List([1]) })),
    new Recorder(),
    false,
  );
  expect(() => use(source.read(0) as Server)).toThrow(
    'sets the field log of the record Viewed to undefined; did you forget return in a function? To reset the field to its default, use remove("log")',
  );
  takeSpecError();
});

test("an action that depends on whether set() gives the same object is named", () => {
  const model = modelOf((m) => {
    const me = m.cell("me", Server());
    m.action("Reset", {}, (s) => {
      const next = s.get(me).set("term", 0);
      return next === s.get(me) ? null : s.set(me, next);
    });
  });
  expect(() => explore(model)).toThrow(/^action Reset gave different successors for the same state/);
});

test("a change of one field leaves what another action wrote to the others", () => {
  const model = modelOf((m) => {
    const me = m.cell("me", Server());
    m.action("Count", {}, (s) =>
      s.get(me).term < 2 ? s.update(me, (all) => all.update("term", (n) => n + 1)) : null,
    );
    m.action("Log", {}, (s) =>
      s.get(me).log.size < 2
        ? s.set(
            me,
            s.get(me).update("log", (log) => log.push(1)),
          )
        : null,
    );
    m.final("end", () => true);
    m.invariant("NotBoth", (s) => s.get(me).term < 2 || s.get(me).log.size < 2);
  });
  const { violations, distinct } = explore(model);
  expect(violations.map(({ property, trace }) => [property, trace.length - 1])).toEqual([["NotBoth", 4]]);
  expect(distinct).toBe(9);
});

test("a field of a value object can be read after the cache of parts has dropped that field", () => {
  const part = value({ log: List([1]) });
  const recorder = new Recorder();
  const source = new ObservedSource({ ...partsOf(() => part), field: () => List([1]) }, recorder, false);
  expect((source.read(0) as typeof part).log).toBe(part.log);
  expect(recorder.has({ side: 0, slot: 0, field: "log" })).toBe(true);
});
