/** `assertFollows()`: what it finds, how it reports a difference, and what it refuses. */
import { describe, expect, test } from "vitest";
import type { FollowOptions } from "../../../src/index.ts";
import { keyOf } from "../../../src/real-code/trace-tests/keys.ts";
import { assertFollows, COUNTER, passingTraces, specWith, VOTES } from "./specs.ts";

type Counter = { count: number };

const counterSpec = specWith(COUNTER);

/** The code of COUNTER. It counts wrongly from `wrongAt` upwards. */
function counter(wrongAt = Number.POSITIVE_INFINITY): FollowOptions<unknown, Counter> {
  return {
    start: () => ({ count: 0 }),
    step(system, { action }) {
      system.count += action === "Down" ? -1 : system.count >= wrongAt ? 2 : 1;
    },
    read: ({ count }) => ({ count }),
    walks: 20,
  };
}

/** In a guide of COUNTER, 0 is Up and 1 is Down. */
function keyOfSteps(guide: string): string {
  const events = guide
    .split(".")
    .slice(1)
    .map((move) => ({ text: move === "0" ? "Up" : "Down", received: [] }));
  return keyOf({ guide, events: events as never });
}

async function errorOf<System>(spec: string, options: FollowOptions<unknown, System>): Promise<Error> {
  return assertFollows(spec, options).then(
    () => expect.unreachable("the code has passed"),
    (error) => error,
  );
}

test("correct code passes the traces of passingTraces, and each system is stopped", async () => {
  const stopped = new Set();
  const result = await assertFollows(counterSpec, { ...counter(), stop: (system) => stopped.add(system) });
  const { traces } = await passingTraces(counterSpec, { walks: 20 });
  const stepCount = traces.flatMap(({ steps }) => steps).length;
  expect(result).toEqual({ traceCount: 20, stepCount, missed: { actions: [], goals: [], guards: [] } });
  expect(stopped.size).toBe(20);
});

test("a difference has a shortest trace, the field, both values and a key", async () => {
  const { message, stack } = await errorOf(counterSpec, {
    ...counter(2),
    repeat: keyOfSteps("0.0.1.0.0.1.0.0"),
  });
  expect(message).toBe(
    `After step 3, Up: count is 4 in the code, but 3 in the spec

   1  Up
   2  Up
   3  Up

The trace is shrunk from 7 steps.
To run this trace first, add the option repeat: "${keyOfSteps("0.0.0.0")}"`,
  );
  expect(stack!.slice(stack!.indexOf("\n    at")).split("\n")[1]).toContain("assert-follows.slow.test.ts");
});

test("the key's trace runs first, and the usual traces follow if it passes", async () => {
  const repeat = keyOfSteps("0.0.0.0");
  await expect(assertFollows(counterSpec, { ...counter(2), maxDepth: 1, repeat })).rejects.toThrow(
    "After step 3",
  );
  await expect(assertFollows(counterSpec, { ...counter(4), repeat })).rejects.toThrow("After step 5");
});

test("the functions may be async", async () => {
  const { start, step, read } = counter(1);
  const later =
    <Given extends unknown[], Result>(run: (...given: Given) => Result) =>
    (...given: Given) =>
      new Promise<Awaited<Result>>((resolve) =>
        setImmediate(() => resolve(run(...given) as Awaited<Result>)),
      );
  const { message } = await errorOf(counterSpec, {
    start: later(start),
    step: later(step),
    read: later(read),
  });
  expect(message).toContain("After step 2, Up: count is 3 in the code, but 2 in the spec");
});

test("a missing guard shows only with tryDisabled", async () => {
  await assertFollows(counterSpec, counter());
  const { message } = await errorOf(counterSpec, { ...counter(), tryDisabled: ["Down"] });
  expect(message).toContain(
    "After step 1, Down, which the spec disables: count is -1 in the code, but 0 in the spec",
  );
});

test("a guard that reads another node is tried, and ids without a variable are nodes", async () => {
  const spec = specWith(`
    const nodes = m.scalarset("node", 3);
    const holder = m.cell("holder", null);
    m.action("Acquire", { i: nodes }, (s, { i }) => s.get(holder) === null && s.set(holder, i));
    m.action("Release", { i: nodes }, (s, { i }) => s.get(holder) === i && s.set(holder, null));`);
  const { message } = await errorOf(spec, {
    start: (): { holder: string | null } => ({ holder: null }),
    step(lock, { action, node }) {
      lock.holder = action === "Acquire" ? node : null;
    },
    read: (lock) => lock,
    tryDisabled: ["Acquire"],
  });
  expect(message).toMatch(
    /^After step 2, Acquire\(n\d\), which the spec disables: holder is 'n\d' in the code/,
  );
});

test("code that keeps persistent data in memory fails, although a restart loses nothing in the spec", async () => {
  const spec = specWith(`
    const nodes = m.scalarset("node", 1);
    const voted = m.perNode("voted", nodes, false, { persistent: true });
    m.action("Vote", { i: nodes }, (s, { i }) => s.set(voted, i, true));`);
  const { message } = await errorOf(spec, {
    faults: { restart: 1 },
    start: () => ({ n1: false }),
    step(voted, { action }) {
      voted.n1 = action === "Vote";
    },
    read: (voted) => ({ voted }),
  });
  expect(message).toContain(
    "After step 2, Restart(n1): voted[n1] is false in the code, but true in the spec",
  );
});

test.each([
  ["fifo", "the order on a FIFO link is [ { from: 'n1', to: 'n1', type: 'Commit' }, "],
  ["bag", null],
])("the order of the messages on a %s network", async (kind, expected) => {
  const spec = specWith(`
    const nodes = m.scalarset("node", 1);
    const [net, writes] = [m.network("net", nodes, { kind: "${kind}" }), m.budget("writes", 1)];
    m.action("Write", { i: nodes }, (s, { i }) => s.spend(writes).send(net, ["Data", "Commit"].map((type) => ({ type, from: i, to: i }))));`);
  const followed = assertFollows(spec, {
    start: (): object[] => [],
    step: (outbox, { sent }) => outbox.push(...sent.reverse()),
    read: () => ({}),
    sent: (outbox) => outbox.splice(0),
    walks: 1,
  });
  if (expected === null) await expect(followed).resolves.toMatchObject({ stepCount: 1 });
  else await expect(followed).rejects.toThrow(expected);
});

test("an error of stop fails a test, but does not replace a difference", async () => {
  const stop = () => Promise.reject(new Error("stuck"));
  await expect(assertFollows(counterSpec, { ...counter(), stop })).rejects.toThrow("stuck");
  await expect(assertFollows(counterSpec, { ...counter(0), stop })).rejects.toThrow("After step 1, Up");
});

test("an imported spec is refused", async () => {
  await expect(assertFollows({} as URL, counter())).rejects.toThrow(
    "is not the path or URL of a spec's file",
  );
});

test("an error of the code is a difference, and its cause", async () => {
  const thrown = new RangeError("too low");
  let openCount = 0;
  const error = await errorOf(counterSpec, {
    start: () => ({ count: 0, opened: ++openCount }),
    step(system, { action }) {
      if (action === "Down") throw thrown;
      system.count++;
    },
    read: ({ count }) => ({ count }),
    stop: () => openCount--,
  });
  expect(error.message).toContain("After step 2, Down: the code threw RangeError: too low");
  expect([error.cause, openCount]).toEqual([thrown, 0]);
});

test("a difference that does not repeat is reported as such", async () => {
  let startCount = 0;
  const { message } = await errorOf(counterSpec, {
    ...counter(),
    start: () => ({ count: ++startCount === 2 ? 5 : 0 }),
  });
  expect(message).toContain("At the start: count is 5 in the code, but 0 in the spec");
  expect(message).toContain("This trace passed when it ran again");
});

describe("messages", () => {
  const spec = specWith(VOTES);
  type Tally = { voters: unknown[]; outbox: object[] };
  const tally = (
    outgoing: (from: string) => object[],
    countsTwice = false,
  ): FollowOptions<unknown, Tally> => ({
    start: () => ({ voters: [], outbox: [] }),
    step({ voters, outbox }, { action, node, received: [message] }) {
      if (action === "Vote") outbox.push(...outgoing(node!));
      else if (countsTwice || !voters.includes(message.from)) voters.push(message.from);
    },
    read: ({ voters }) => ({ votes: { n1: voters, n2: [] } }),
    sent: ({ outbox }) => outbox.splice(0),
    walks: 20,
  });
  const vote = (from: string) => ({ from, to: "n1", weight: 1 });

  test("a vote that is counted twice shows, although its second delivery changes nothing in the spec", async () => {
    await assertFollows(
      spec,
      tally((from) => [vote(from)]),
    );
    const { message } = await errorOf(
      spec,
      tally((from) => [vote(from)], true),
    );
    expect(message).toMatch(
      /^After step 3, Count\((n\d)->n1\): votes\[n1\] is \[ '\1', '\1' \] in the code, but \[ '\1' \]/,
    );
  });

  test.each([
    [() => [], /sent is \[\] in the code, but \[ \{ from: 'n\d', to: 'n1', weight: 1 \} \] in the spec/],
    [(from: string) => [vote(from), vote(from)], /sent is \[ \{ .* \} \] in the code, but \[\] in the spec/],
    [(from: string) => [{ ...vote(from), weight: 2 }], /sent.weight is 2 in the code, but 1 in the spec/],
    [(from: string) => [{ from, to: "n1" }], /sent.weight is undefined in the code, but 1 in the spec/],
  ])("wrong messages are a difference: %#", async (outgoing, expected) => {
    expect((await errorOf(spec, tally(outgoing))).message).toMatch(expected);
  });
});

test.each([
  [{ read: () => ({}) }, "compared no value"],
  [{ read: () => undefined }, "read: expected an object with some variables of the spec, got undefined"],
  [
    { read: () => ({ cuont: undefined }) },
    "cuont is undefined in the code, but the spec has no such field; did you mean count?",
  ],
  [{ sent: () => undefined }, "sent: expected a list of messages, got undefined"],
  [{ maxDepth: 0 }, "took no step, because maxDepth is 0; raise it"],
  [{ step: undefined }, "step: expected a function, got undefined"],
  [{ repeat: "0.0~0000" }, "repeat: 0.0~0000 is the key of a trace with another spec or other options"],
  [{ repeat: "w0 1" }, "repeat: 'w0 1' is not a key"],
  [{ reads: () => {} }, "assertFollows() has no option reads; did you mean read?"],
])("a test that checks nothing or has a wrong option fails: %#", async (options, message) => {
  await expect(assertFollows(counterSpec, { ...counter(), ...(options as object) })).rejects.toThrow(message);
});

test("a spec without a step is no pass", async () => {
  const spec = specWith('m.cell("count", 0); m.action("Never", () => undefined);');
  await expect(assertFollows(spec, counter())).rejects.toThrow("took no step");
});
