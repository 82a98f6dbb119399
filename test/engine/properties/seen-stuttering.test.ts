/** Step properties on the stuttering steps of the actions that they see. */
import { beforeEach, describe, expect, test } from "vitest";
import type { Model, State, StateView } from "../../../src/index.ts";
import { takeObservations } from "../../../src/spec/doubts.ts";
import { onlyReads } from "../../../src/spec/model/stuttering.ts";
import type { Id } from "../../../src/spec/values/ids.ts";
import { ModelSystem } from "../../../src/walks/model-system.ts";
import { exploreOnCluster } from "../../support/cluster.ts";
import { notesMade } from "../../support/doubts.ts";
import { type Explored, explore, modelOf, reusedMemory } from "../../support/engine.ts";
import { Reference } from "../../support/reference.ts";
import { lasting, onDisk, resumed } from "../../support/resumption.ts";

beforeEach(() => void takeObservations());

const tracesOf = ({ violations }: Explored): string[] =>
  violations.map(({ trace }) => trace.flatMap(({ action }, at) => (at === 0 ? [] : action)).join(" "));

interface Reads {
  /** Whether a node may read before it has the latest value. */
  readonly isStale: boolean;
  readonly read: (s: State) => State;
  readonly options?: { readonly stuttering?: boolean };
}

function readsModel({ isStale, read, options }: Reads): Model {
  return modelOf((m) => {
    const nodes = m.scalarset("node", 2);
    const copy = m.perNode("copy", nodes, 0);
    const latest = m.cell<number>("latest", 0);
    m.action("Write", { i: nodes }, (s, { i }) => s.get(latest) === 0 && s.set(copy, i, 1).set(latest, 1));
    m.action("Copy", { i: nodes }, (s, { i }) => s.get(copy, i) < s.get(latest) && s.set(copy, i, 1));
    m.action(
      "Read",
      { i: nodes },
      { result: (s, { i }) => [isStale ? s.get(copy, i) : s.get(latest)] },
      read,
    );
    m.stepProperty("Fresh", (before, _, { Read }) => Read?.result === before.get(latest), {
      only: ["Read"],
      sees: { Read: ["i", "result"] },
      ...options,
    });
  });
}

const same = (s: State): State => s;
const byHelper = (s: State): State => same(s);

describe.each<[string, Omit<Reads, "isStale">]>([
  ["an action that only reads", { read: same }],
  ["the option stuttering", { read: byHelper, options: { stuttering: true } }],
])("with %s", (_, reads) => {
  const model = readsModel({ isStale: true, ...reads });
  const traces = ["Write(n1) Read(n2, 0)"];

  test.each([true, false])("a stale read is a violation, with symmetry %s", (symmetry) => {
    expect(tracesOf(explore(model, { symmetry }))).toEqual(traces);
    expect(notesMade()).toEqual([]);
  });

  test("the reference search, the disk, a resumed search and a cluster agree", async () => {
    expect([...new Reference(model).run().violated]).toEqual([["Fresh", 2]]);
    const options = { audit: false, crossCheck: false };
    const expected = lasting(explore(model, options));
    expect(lasting(onDisk(model, options, 2))).toEqual(expected);
    expect(lasting(resumed(model, options, { depthMax: 1 }))).toEqual(expected);
    const cluster = { partitions: 2, blockStates: 2, isWarm: false };
    expect(tracesOf(await exploreOnCluster(model, {}, cluster))).toEqual(traces);
  });

  test("a walk takes a stuttering step only if it fails", () => {
    const system = new ModelSystem(model, reusedMemory(model), {
      properties: null,
      deadlock: false,
      known: [],
    });
    const stepsFrom = (state: Int32Array) =>
      system.choices(state).flatMap((choice) => system.steps(state, choice));
    const first = stepsFrom(system.starts[0]);
    expect(first.map((step) => system.check(system.starts[0], step))).toEqual(["inside", "inside"]);
    expect(stepsFrom(first[0].to).map((step) => system.check(first[0].to, step))).toContainEqual({
      failure: "Fresh",
    });
  });

  test("a fresh read holds, and is not vacuous", () => {
    expect(
      explore(readsModel({ isStale: false, ...reads }), { symmetry: false, deadlock: false }),
    ).toMatchObject({
      distinct: 4,
      // One initial state, two writes, two copies, and two reads in each state.
      generated: 13,
      properties: [{ name: "Fresh", verdict: "holds" }],
    });
  });
});

test.each([
  [true, {}, ["stuttering:Fresh"]],
  [true, { stuttering: false }, []],
  [false, {}, []],
])("a read by a helper (stale: %s) with %o has the notes %j", (isStale, options, notes) => {
  const model = readsModel({ isStale, read: byHelper, options });
  expect(explore(model, { deadlock: false }).violations).toEqual([]);
  expect(notesMade()).toEqual(notes);
  expect(new Reference(model).run({ deadlock: false }).violated.size).toBe(0);
  expect(notesMade()).toEqual(notes);
});

describe("an action that has nothing to do", () => {
  const counter = (isGrowing: (before: number, after: number, s: StateView) => boolean): Model =>
    modelOf((m) => {
      const count = m.cell<number>("count", 0);
      m.action("Up", (s) => (s.get(count) < 2 ? s.update(count, (n) => n + 1) : s));
      m.stepProperty("Grows", (before, after) => isGrowing(before.get(count), after.get(count), before), {
        sees: { Up: [] },
      });
    });

  test.each<[string, Parameters<typeof counter>[0]]>([
    ["is false", (before, after) => after > before],
    ["throws", (before, after) => after > before || JSON.parse("")],
    ["breaks a rule", (before, after, s) => after > before || s.left({ kind: {} } as never) > 0],
  ])("only causes a note if the property %s there", (_, isGrowing) => {
    expect(explore(counter(isGrowing), { deadlock: false })).toMatchObject({
      distinct: 3,
      generated: 4,
      violations: [],
    });
    expect(notesMade()).toEqual(["stuttering:Grows"]);
  });

  test("does not hide a real step on which the property reads the same values", () => {
    const model = modelOf((m) => {
      const count = m.cell<number>("count", 0);
      m.action("Start", (s) => s.get(count) === 0 && s.set(count, 1));
      m.action("Up", (s) => (s.get(count) === 1 ? s.set(count, 2) : s));
      m.stepProperty("Never", (_, __, { Up }) => Up === null, { sees: { Up: [] } });
    });
    expect(tracesOf(explore(model))).toEqual(["Start Up"]);
  });
});

test("a search that skips idle steps checks the reads", () => {
  const model = modelOf((m) => {
    const nodes = m.scalarset("node", 2);
    const net = m.network<{ to: Id }>("net", nodes, { kind: "set" });
    const got = m.cell<boolean>("got", false);
    m.action("Send", { to: nodes }, (s, { to }) => s.send(net, { to }));
    m.receive("Take", net, (s) => s.set(got, true));
    m.action("Read", same);
    m.stepProperty("Early", (s, _, { Read }) => Read === null || !s.get(got), { sees: { Read: [] } });
  });
  expect(tracesOf(explore(model, { skipsIdle: true, deadlock: false }))).toEqual(["Send(n1) Take(n1) Read"]);
});

test.each([
  ["s => s", true],
  ["(s, { i }) => s.get(up, i) && s", true],
  ["(state) => { if (!state.get(up)) return; return state; }", true],
  ["(s) => s.get(up) ? s : void 0", true],
  ["(s) => { if (s.get(up)) return s; return; }", true],
  ["(s) => s.get(up) ? s.set(x, 1) : undefined", false],
  ["(s) => isUp(s) && s", false],
  ["(s) => s.get(x) < 2 ? s.set(x, 2) : s", false],
  ["(s) => { s = s.set(x, 1); return s; }", false],
  ["(s) => others", false],
  [`(s) => { assert(s.get(up), "the cache's value"); return s; }`, true],
  ["(s) => { /* s.set(x, 1) */ return s; // done\n}", true],
  ["function read(s) { return s; }", true],
  ["{ read(s) { return s; } }.read", true],
  ["function* (s) { if (s.get(up)) yield s; }", true],
  ["($) => !$.get(up) ? null : [$]", true],
  ["(s) => { if (s.get(x).s) return s; return all.some((s) => f({ s })) && s; }", true],
  ["(s) => f({ s }) || s", false],
  ["(s, _, t = s.set(x, 1)) => s.get(up) ? t : s", false],
  ["(s) => s[get](x, 1) || s", false],
  ["(s) => { const f = () => s; return f().set(x, 1) || s; }", false],
  ["function (s) { return arguments[0].set(x, 1) || s; }", false],
  ["((s) => s).bind(null)", false],
])("whether %s only reads is %s", (text, expected) => {
  expect(onlyReads(new Function(`return ${text}`)())).toBe(expected);
});

test.each([
  [{ stuttering: true }, 'the option "stuttering" applies only to the actions in "sees"'],
  [{ stuttering: 1, sees: {} }, 'the option "stuttering" must be true or false, got 1'],
])("the options %o are refused", (options, message) => {
  expect(() => modelOf((m) => m.stepProperty("P", () => true, options as never))).toThrow(message);
});
