/** The monitor of `m.linearizable`, against a search over all orders; its objects; and its use in a model. */
import { is, List, Record } from "immutable";
import { describe, expect, test } from "vitest";
import {
  type AnyObject,
  type ClientEvent,
  initialMonitor,
  monitorAfter,
  possibleResults,
} from "../../../src/spec/linearizable/monitor.ts";
import { keyValueStore, register } from "../../../src/spec/linearizable/objects.ts";
import { registerRecordType } from "../../../src/spec/values/record-types.ts";
import { show } from "../../../src/spec/values/show.ts";
import { value } from "../../../src/spec/values/value.ts";
import { explore, modelOf } from "../../support/engine.ts";
import { seedCount } from "../../support/full.ts";

/** Decides by the definition: some order of the returned operations, and of any undecided ones, gives the results. */
function hasLinearization(object: AnyObject, history: readonly ClientEvent[]): boolean {
  const operations = history.flatMap(({ does, client, given }, from) => {
    if (does !== "call") return [];
    const to = history.findIndex((other, at) => at > from && other.client === client);
    const end = history[to];
    if (end?.does === "fails") return [];
    return [{ operation: given, from, to: end?.does === "returns" ? to : Infinity, result: end?.given }];
  });
  const completes = (now: unknown, left: typeof operations): boolean =>
    left.every(({ to }) => to === Infinity) ||
    left.some((one) => {
      if (left.some(({ to }) => to < one.from)) return false;
      const effect = object.apply(now, one.operation);
      if (!effect) return false;
      const [next, result] = effect;
      const rest = left.filter((other) => other !== one);
      return (one.to === Infinity || is(result, one.result)) && completes(next, rest);
    });
  return completes(object.initial, operations);
}

const ofRegister = (address: object) =>
  [
    { type: "read" },
    { type: "read" },
    { type: "write", value: 1 },
    { type: "write", value: 2 },
    { type: "cas", expected: 1, value: 2 },
    { type: "cas", expected: null, value: 1 },
  ].map((operation) => value({ ...operation, ...address }));

const QUEUE = {
  initial: List<number>(),
  apply: (items: List<number>, item: number | "take") =>
    item === "take" ? [items.shift(), items.first(null)] : [items.push(item), "ok"],
};

const BLOCKING_QUEUE = {
  initial: QUEUE.initial,
  apply: (items: List<number>, item: number | "take") =>
    item === "take" && items.isEmpty() ? null : QUEUE.apply(items, item),
};

describe("the monitor agrees with a search over all orders, after every event", () => {
  const RESULTS = [null, 1, 2, "ok", true, false];
  test.each<[string, unknown, readonly unknown[]]>([
    ["a register", register(null), ofRegister({})],
    ["a key-value store", keyValueStore(), [...ofRegister({ key: "a" }), ...ofRegister({ key: "b" })]],
    ["a queue", QUEUE, ["take", "take", 1, 2]],
    ["a blocking queue", BLOCKING_QUEUE, ["take", 1, 2]],
  ])("for %s", (_, given, operations) => {
    const object = given as AnyObject;
    const ends = { holds: 0, returns: 0, fails: 0 };
    let seed = 1;
    const pick = <T>(items: readonly T[]): T => {
      seed = (seed * 48_271) % 2_147_483_647;
      return items[seed % items.length]!;
    };
    for (let round = 0; round < seedCount(250, 5_000); round++) {
      const history: ClientEvent[] = [];
      let monitor = initialMonitor(object);
      while (history.length < 14 && !monitor.candidates.isEmpty()) {
        const client = pick(["a", "b", "c"]);
        let event: ClientEvent = { does: "call", client, given: pick(operations) };
        if (monitor.open.has(client)) {
          const possible = RESULTS.filter((result) =>
            hasLinearization(object, [...history, { does: "returns", client, given: result }]),
          );
          expect(new Set(possibleResults(monitor, client)), show(history)).toEqual(new Set(possible));
          // Most results are possible ones, or nearly every history would end at its first return.
          const result = pick(pick([possible, possible, possible, possible, RESULTS])) ?? null;
          const does = pick(["returns", "returns", "returns", "timesOut", "fails"] as const);
          event = { does, client, given: does === "returns" ? result : null };
        }
        history.push(event);
        monitor = monitorAfter(object, monitor, event);
        expect(!monitor.candidates.isEmpty(), show(history)).toBe(hasLinearization(object, history));
      }
      ends[monitor.candidates.isEmpty() ? (history.at(-1)!.does as "returns" | "fails") : "holds"]++;
    }
    expect(Math.min(ends.holds, ends.returns)).toBeGreaterThan(50);
    expect(ends.fails).toBeGreaterThan(0);
  });
});

describe("the ready-made objects", () => {
  test("a register reads, writes, and writes by cas only over the expected value", () => {
    const { apply } = register<number>(0);
    expect(apply(1, { type: "read" })).toEqual([1, 1]);
    expect(apply(1, { type: "write", value: 2 })).toEqual([2, "ok"]);
    expect(apply(1, { type: "cas", expected: 1, value: 2 })).toEqual([2, true]);
    expect(apply(1, { type: "cas", expected: 0, value: 2 })).toEqual([1, false]);
  });

  test("a register accepts an operation that is a Record", () => {
    const Write = Record({ type: "write" as const, value: 2 }, "Write");
    expect(register<number>(0).apply(1, Write())).toEqual([2, "ok"]);
  });

  test("a store keeps its keys apart, and deletes a key that is set to null", () => {
    const { initial, apply } = keyValueStore<string, number>();
    const [store] = apply(initial, { type: "write", key: "a", value: 1 });
    expect(["a", "b"].map((key) => apply(store, { type: "read", key })[1])).toEqual([1, null]);
    expect(apply(store, { type: "write", key: "a", value: null })[0].size).toBe(0);
  });

  test.each([{ type: "get" }, { type: "write" }, { type: "read", key: "a" }, "read"])(
    "a register refuses the operation %j",
    (operation) => {
      expect(() => register(0).apply(0, operation as never)).toThrow(
        'use { type: "read" }, { type: "write", value }, { type: "cas", expected, value }',
      );
    },
  );
});

describe("in a model", () => {
  const READ = { type: "read" } as const;

  test("reads that return or time out without end leave a finite model", () => {
    const model = modelOf((m) => {
      const ops = m.linearizable("Linearizable", register(0));
      m.action("Read", (s) => [
        ops.returns(ops.call(s, 1, READ), 1, 0),
        ops.timesOut(ops.call(s, 1, READ), 1),
      ]);
    });
    expect(explore(model)).toMatchObject({ distinct: 2 });
  });

  test("a second call is no misuse if a budget disables the step", () => {
    const model = modelOf((m) => {
      const ops = m.linearizable("Linearizable", register(0));
      const reads = m.budget("reads", 1);
      m.action("Read", (s) => ops.call(s, 1, READ).spend(reads));
    });
    expect(explore(model)).toMatchObject({ distinct: 2 });
  });

  test("records of two types with equal fields are refused, because Immutable.js equates them", () => {
    const [Won, Lost] = [Record({ lottery: 1, prize: 1 }, "Won"), Record({ prize: 1, lottery: 1 }, "Lost")];
    for (const make of [Won, Lost]) registerRecordType(make());
    const model = modelOf((m) => {
      const ops = m.linearizable("Linearizable", { initial: 0, apply: (n, _: string) => [n, Lost()] });
      m.action("Play", (s) => ops.returns(ops.call(s, 1, "play"), 1, Won()));
    });
    expect(() => explore(model)).toThrow("cannot tell the record types Lost and Won apart");
  });

  test("an operation that changes the value must not be declared read-only", () => {
    const counter: AnyObject = { initial: 0, apply: (n) => [Number(n) + 1, n], isReadOnly: () => true };
    expect(() =>
      monitorAfter(counter, initialMonitor(counter), { does: "call", client: 1, given: "next" }),
    ).toThrow("got true from isReadOnly(next), but that operation changes 0 to 1");
  });

  test("an object without apply, a result without a value, and a missing result are refused", () => {
    expect(() => modelOf((m) => m.linearizable("L", register as never))).toThrow(
      "requires a sequential object",
    );
    const playing = (made: unknown, result: unknown) =>
      modelOf((m) => {
        const ops = m.linearizable("L", { initial: 0, apply: () => made as [number, unknown] });
        m.action("Play", (s) => ops.returns(ops.call(s, 1, "play"), 1, result));
      });
    expect(() => explore(playing(1, 1))).toThrow("got 1 from apply(0, play); return [nextValue, result]");
    expect(() => explore(playing([1, 1], undefined))).toThrow("write returns(s, client, result)");
  });
});
