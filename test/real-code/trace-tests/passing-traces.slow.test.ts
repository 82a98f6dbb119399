/** `passingTraces()`: the form of its steps, what they cover, and what it refuses. */
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { TraceOptions } from "../../../src/index.ts";
import { ROOT } from "../../cli/binary.ts";
import { BACKUP, COUNTER, passingTraces, replay, scratch, specWith, VOTES } from "./specs.ts";

async function stepsOf(spec: string, options: TraceOptions) {
  return (await passingTraces(spec, options)).traces.flatMap(({ steps }) => steps);
}

test("a step has its action, arguments, messages and state as plain data", async () => {
  const { traces, missed } = await passingTraces(BACKUP, { walks: 1, parameters: { writes: 1 } });
  const [write, store] = traces[0].steps;
  const copies = ["b1", "b2"].map((to) => ({ from: "p1", to, number: 1 }));
  const initial = {
    written: { p1: 0 },
    confirmed: { p1: 0 },
    acked: { p1: { b1: 0, b2: 0 } },
    stored: { b1: 0, b2: 0 },
    copies: [],
    acks: [],
    writes: 1,
  };
  expect(traces[0].initial).toEqual(initial);
  expect(write).toEqual({
    action: "Write",
    text: "Write(p1)",
    node: "p1",
    arguments: { i: "p1" },
    received: [],
    sent: copies,
    lost: [],
    doubled: [],
    isFault: false,
    isDisabled: false,
    state: { ...initial, written: { p1: 1 }, copies, writes: 0 },
  });
  const message = { from: "p1", to: store.node, number: 1 };
  expect(store).toMatchObject({ action: "Store", arguments: { message }, received: [message] });
  expect(missed).toEqual({ actions: [], goals: [], guards: [] });
});

test("collections and records become arrays and objects, and only the states are frozen", async () => {
  const spec = specWith(`
    const Row = Record({ tags: Set(["b", "a"]), byPair: Map([[List([1, 2]), null]]), gone: undefined }, "Row");
    const rows = m.cell("rows", List());
    m.action("Add", {}, { n: (s) => [s.get(rows).size + 7] }, (s) => s.get(rows).isEmpty() && s.set(rows, List([Row()])));`);
  const [step] = await stepsOf(spec, { walks: 1 });
  expect(step.arguments).toEqual({ n: 7 });
  expect(step.state).toStrictEqual({
    rows: [{ tags: ["a", "b"], byPair: { "[1,2]": null }, gone: undefined }],
  });
  expect([step.state.rows, step.arguments].map(Object.isFrozen)).toEqual([true, false]);
});

test.each(["#set", "#map", "#tup", "#bigint", "#unserializable"])(
  "a record keeps its field %s",
  async (name) => {
    const spec = specWith(`
    const row = m.cell("row", null);
    m.action("Put", (s) => s.set(row, Record({ "${name}": List([1]), tag: "None" }, "Row")()));`);
    expect((await stepsOf(spec, { walks: 1 }))[0].state.row).toEqual({ [name]: [1], tag: "None" });
  },
);

test("the same seed gives the same traces, and more walks only add to them", async () => {
  const keysOf = async (options: object) =>
    (await passingTraces(BACKUP, options)).traces.map(({ key }) => key);
  const keys = await keysOf({ walks: 5 });
  expect((await keysOf({ walks: 9, seed: 1 })).slice(0, 5)).toEqual(keys);
  expect(await keysOf({ walks: 5, seed: 2 })).not.toEqual(keys);
});

test("a replay of the steps gives the same states", async () => {
  const [{ steps }] = (await passingTraces(BACKUP, { walks: 1 })).traces;
  const { trace } = await replay(BACKUP, { steps: steps.map(({ text }) => text) });
  const stored = steps.map(({ state }) => ({ "#map": Object.entries(state.stored as object) }));
  expect(trace.slice(1).map(({ state }) => state?.stored)).toEqual(stored);
});

test("a fault of the network names the message that it has lost or doubled", async () => {
  const steps = await stepsOf(BACKUP, { walks: 40, faults: { loss: 1, duplication: 1 } });
  const faults = steps.filter(({ isFault }) => isFault);
  const shapes = faults.map(
    ({ sent, received, lost, doubled }) => `${[sent, received, lost, doubled].map((list) => list.length)}`,
  );
  expect(new Set(shapes)).toEqual(new Set(["0,0,1,0", "0,0,0,1"]));
});

test("the messages of each step explain the change of a FIFO network", async () => {
  const spec = specWith(`
    const nodes = m.scalarset("node", 2);
    const [net, pings] = [m.network("net", nodes, { kind: "fifo" }), m.budget("pings", 3)];
    m.perNode("up", nodes, true, { persistent: true });
    m.action("Ping", { from: nodes, to: nodes }, (s, ends) => s.spend(pings).send(net, { ...ends, id: s.left(pings) }));
    m.receive("Hear", net, (s) => s);`);
  const { traces } = await passingTraces(spec, {
    walks: 60,
    faults: { restart: 1, disconnect: 1, loss: 1, duplication: 1 },
  });
  const texts = (...lists: unknown[]) =>
    lists
      .flat()
      .map((message) => JSON.stringify(message))
      .sort();
  const losing = new Set();
  for (const { initial, steps } of traces)
    for (const [at, { action, sent, doubled, received, lost, state }] of steps.entries()) {
      expect(texts(state.net, received, lost)).toEqual(
        texts((steps[at - 1]?.state ?? initial).net, sent, doubled),
      );
      if (lost.length > 0) losing.add(action);
    }
  expect(losing).toEqual(new Set(["Restart", "Disconnect", "Lose"]));
});

describe("steps that change nothing", () => {
  test("a message is sent and delivered again, also if m.ignore drops it", async () => {
    const ignored = "m.ignore(net, votes, (counted, { from }) => counted.has(from));";
    const { traces } = await passingTraces(specWith(VOTES + ignored), { walks: 10 });
    const most = (text: string) =>
      Math.max(...traces.map(({ steps }) => steps.filter((step) => step.text === text).length));
    expect(most("Count(n2->n1)")).toBeGreaterThan(1);
    expect(most("Vote(n2)")).toBeGreaterThan(1);
    for (const { action, sent } of traces.flatMap(({ steps }) => steps))
      expect(sent).toHaveLength(action === "Vote" ? 1 : 0);
  });

  test("only the listed actions are tried, and only where their guard disables them", async () => {
    const steps = await stepsOf(specWith(COUNTER), { walks: 20, tryDisabled: ["Down"] });
    const tried = steps
      .filter(({ isDisabled }) => isDisabled)
      .map(({ action, state }) => `${action} at ${state.count}`);
    expect(new Set(tried)).toEqual(new Set(["Down at 0"]));
  });

  test("an action that reads a budget is tried while that lasts, and one that is never tried is named", async () => {
    const spec = specWith(`${COUNTER}
      const puts = m.budget("puts", 1);
      m.action("Put", (s) => s.left(puts) > 0 && s.get(count) > 0 && s.spend(puts));
      m.action("Always", (s) => s.set(count, 0));`);
    const { missed } = await passingTraces(spec, { walks: 1, maxDepth: 5, tryDisabled: ["Put", "Always"] });
    expect(missed.guards).toEqual(["Always"]);
  });

  test("a bound, a budget or a node that is down is no reason to try an action", async () => {
    const spec = specWith(`
      const nodes = m.scalarset("node", 2);
      const count = m.perNode("count", nodes, 0, { persistent: true });
      const [top, spare] = [m.bound("top", 1), m.budget("spare", 1)];
      const rise = (s, i) => s.set(count, i, s.get(count, i) + 1);
      m.action("Bounded", { i: nodes }, (s, { i }) => s.within(top, s.get(count, i) + 1) && rise(s, i));
      m.action("Spending", { i: nodes }, (s, { i }) => rise(s, i).spend(spare));
      m.action("Asking", { i: nodes }, (s, { i }) => s.left(spare) > 0 && rise(s, i).spend(spare));
      m.action("Never", { i: nodes }, () => undefined);
      m.faults(nodes, { crash: 1 });`);
    const { traces, missed } = await passingTraces(spec, {
      walks: 60,
      tryDisabled: ["Bounded", "Spending", "Asking", "Never"],
    });
    const tried = traces.flatMap(({ steps }) =>
      steps.flatMap(({ action, node, isDisabled }, at) => {
        const isDown = steps.slice(0, at).some((earlier) => earlier.isFault && earlier.node === node);
        return isDisabled ? `${action}${isDown ? " while down" : ""}` : [];
      }),
    );
    expect(new Set(tried)).toEqual(new Set(["Never"]));
    expect(missed.actions).toEqual(["Never"]);
  });
});

describe("coverage", () => {
  /** A walk hardly ever enters the right four digits, because it cannot take one back. */
  const LOCK = `
    const digits = m.cell("digits", "");
    m.action("Press", { digit: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9] }, (s, { digit }) => s.get(digits).length < 4 && s.set(digits, s.get(digits) + digit));
    m.action("Open", (s) => s.get(digits) === "4711" && s.set(digits, "open"));
    m.action("Jam", (s) => s.get(digits) === "never" && s.set(digits, "jammed"));
    m.reachable("Zeros", (s) => s.get(digits) === "0000");
    m.reachable("Jammed", (s) => s.get(digits) === "jammed");`;

  test("a search adds a shortest trace for a rare action or goal, and the others are named", async () => {
    const { traces, missed } = await passingTraces(specWith(LOCK), { walks: 2 });
    const added = traces.slice(2, 4).map(({ steps }) => [steps.length, steps.at(-1)!.state.digits]);
    expect(added).toEqual([
      [4, "0000"],
      [5, "open"],
    ]);
    expect(missed).toEqual({ actions: ["Jam"], goals: ["Jammed"], guards: [] });
  });

  test("no trace exceeds maxDepth", async () => {
    const spec = specWith(`${COUNTER} m.reachable("Nine", (s) => s.get(count) === 9);`);
    const { traces, missed } = await passingTraces(spec, { walks: 5, maxDepth: 8 });
    expect(Math.max(...traces.map(({ steps }) => steps.length))).toBe(8);
    expect(missed.goals).toEqual(["Nine"]);
  });

  test("a goal outside the constraints is missed", async () => {
    const spec = specWith(
      `${COUNTER} m.constraint("Low", (s) => s.get(count) < 3); m.reachable("Three", (s) => s.get(count) === 3);`,
    );
    expect((await passingTraces(spec, { walks: 5, maxDepth: 6 })).missed.goals).toEqual(["Three"]);
  });
});

test("a TLA+ spec has traces too", async () => {
  scratch.write("Turns.cfg", "INIT Init NEXT Next\n");
  const spec = scratch.write(
    "Turns.tla",
    `---- MODULE Turns ----
EXTENDS Naturals
VARIABLE turns
Init == turns = [p \\in {"a", "b"} |-> 0]
Take(p) == turns[p] < 1 /\\ turns' = [turns EXCEPT ![p] = 1]
Next == \\E p \\in {"a", "b"} : Take(p)
====`,
  );
  const steps = await stepsOf(spec, { walks: 1 });
  expect(steps.map((step) => [step.action, step.arguments.p]).sort()).toEqual([
    ["Take", "a"],
    ["Take", "b"],
  ]);
  expect(steps[1].state).toEqual({ turns: { a: 1, b: 1 } });
});

test("a delivery in TLA+ has the name of its handler, and its message has both ends", async () => {
  scratch.write("Ping.cfg", "INIT Init NEXT Next\n");
  const spec = scratch.write(
    "Ping.tla",
    `---- MODULE Ping ----
VARIABLES msgs, pinged
Node == {"a", "b"}
Init == msgs = {} /\\ pinged = [n \\in Node |-> FALSE]
Ping(i, j) == i # j /\\ ~pinged[i] /\\ pinged' = [pinged EXCEPT ![i] = TRUE] /\\ msgs' = msgs \\cup {[type |-> "ping", src |-> i, dst |-> j]}
OnPing(m) == m.type = "ping" /\\ msgs' = (msgs \\ {m}) \\cup {[type |-> "pong", src |-> m.dst, dst |-> m.src]} /\\ UNCHANGED pinged
OnPong(m) == m.type = "pong" /\\ msgs' = msgs \\ {m} /\\ UNCHANGED pinged
Next == (\\E i, j \\in Node : Ping(i, j)) \\/ (\\E m \\in msgs : OnPing(m) \\/ OnPong(m))
====`,
  );
  const step = (await stepsOf(spec, { walks: 5 })).find(
    ({ action, node }) => action === "OnPing" && node === "b",
  );
  expect(step).toMatchObject({
    received: [{ type: "ping", from: "a", to: "b" }],
    sent: [{ type: "pong", from: "b", to: "a" }],
  });
});

test.each([
  ['m.invariant("Low", (s) => s.get(count) < 1);', 12, /Low fails in the spec itself, after Up; repair/],
  ['m.invariant("High", (s) => s.get(count) > 0);', 12, /High fails in the spec itself, in an initial state/],
  [
    'm.stepProperty("Rises", (a, b) => b.get(count) > a.get(count));',
    13,
    /Rises fails .* after Up, .*Down; /,
  ],
  ['m.action("Throw", () => { throw new Error("no"); });', 75, /Throw fails in the spec itself/],
])("a spec that fails has no passing traces: %s", async (line, code, message) => {
  const rejected = passingTraces(specWith(COUNTER + line));
  await expect(rejected).rejects.toMatchObject({ code, message: expect.stringMatching(message) });
});

test.each([
  [{ walk: 3 }, "passingTraces() has no option walk; did you mean walks?"],
  [{ walks: 0 }, "walks: expected a whole number from 1 to 1000000, got 0"],
  [{ walks: Number.POSITIVE_INFINITY }, "to 1000000, got Infinity"],
  [{ maxDepth: Number.NaN }, "maxDepth: NaN is not a whole number"],
  [{ seed: -1 }, "seed: -1 is out of range"],
  [{ tryDisabled: "Confirm" }, 'tryDisabled: "Confirm" is not a list of the names of actions'],
  [{ tryDisabled: ["Confirn"] }, "tryDisabled: the spec has no action Confirn; did you mean Confirm?"],
  [{ parameters: { write: 1 } }, "backup has no parameter write; did you mean writes?"],
])("%j is refused", async (options, message) => {
  const rejected = passingTraces(BACKUP, options as object);
  await expect(rejected).rejects.toMatchObject({ code: 151, message: expect.stringContaining(message) });
});

test("a bigint is named as such", async () => {
  await expect(passingTraces(BACKUP, { walks: 3n as never })).rejects.toThrow("to 1000000, got 3n");
});

test("an action with a computed range cannot be tried", async () => {
  const spec = specWith(`${COUNTER} m.action("Set", {}, { n: (s) => [s.get(count)] }, () => undefined);`);
  await expect(passingTraces(spec, { tryDisabled: ["Set"] })).rejects.toThrow(
    "a range that depends on the state",
  );
});

test("the traces of the papers' Raft and Zab at five nodes take every action", {
  tags: "costly",
}, async () => {
  for (const name of ["examples/paper/raft.ts", "examples/paper/zab.ts"]) {
    const { missed } = await passingTraces(join(ROOT, name), { nodes: 5, walks: 50, maxDepth: 100 });
    expect(missed.actions, name).toEqual([]);
  }
});
