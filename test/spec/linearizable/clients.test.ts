/** `m.linearizable` with results in other forms, operations that wait or never return, and clients that restart. */
import { List, Map, OrderedSet, Record, Set } from "immutable";
import { describe, expect, test } from "vitest";
import {
  assert,
  type BlockingObject,
  keyValueStore,
  type Model,
  type Operations,
  register,
  type State,
  value,
} from "../../../src/index.ts";
import { eventText } from "../../../src/report/timeline.ts";
import type { FaultBudgets } from "../../../src/spec/faults/add-faults.ts";
import { notesMade } from "../../support/doubts.ts";
import { type Explored, explore, modelOf } from "../../support/engine.ts";
import { Reference } from "../../support/reference.ts";

const READ = { type: "read" } as const;
const WRITE = { type: "write", value: 1 } as const;

const checked = (declare: (m: Model) => void): Explored => explore(modelOf(declare), { deadlock: false });
const verdictOf = (declare: (m: Model) => void): string => checked(declare).properties[0].verdict;
const eventsOf = ({ violations }: Explored): string[] =>
  violations[0].trace.flatMap(({ operations = [] }) => operations.map(eventText));

describe("a result", () => {
  const Found = Record({ found: 1 }, "Found");
  const returning = (given: unknown, expected: unknown) => (m: Model) => {
    const ops = m.linearizable("L", { initial: 0, apply: (n, _: string) => [n, expected] });
    m.action("Get", (s) => ops.returns(ops.call(s, "c", "get"), "c", given));
  };

  test.each([
    ["a sorted Set", Set([2, 1]).sort(), Set([1, 2])],
    ["a grouped List", List([1]).groupBy(() => "a"), Map({ a: List([1]) })],
    ["a nested sorted Set", { all: Set([OrderedSet([2, 1])]) }, { all: Set([Set([1, 2])]) }],
    ["an absent field", { found: false }, { found: false, value: undefined }],
    ["an undefined field", List([value({ a: undefined })]), List([value({})])],
    ["a Record", Found(), { found: 1 }],
  ])("agrees by its content: %s", (_, given, expected) => {
    expect(verdictOf(returning(given, expected))).toBe("holds");
  });

  test.each([
    ["another member", OrderedSet([1, 3]), Set([1, 2])],
    ["a missing member", OrderedSet([1]), Set([1, 2])],
    ["another order", OrderedSet([2, 1]), OrderedSet([1, 2])],
    ["another value of a key", Map({ a: 1 }).sort(), Map({ a: 2 })],
    ["a missing field", { found: false }, { found: false, value: null }],
    ["another field value", Found(), { found: 2 }],
  ])("is wrong with %s", (_, given, expected) => {
    expect(verdictOf(returning(given, expected))).toBe("violated");
  });

  test("is refused if it lacks the order that the object gives", () => {
    expect(() => checked(returning(Set([1, 2]), OrderedSet([1, 2])))).toThrow(
      "a Set instead of an OrderedSet",
    );
  });
});

test("the unused fields of an operation may be null, or have the defaults of its Record", () => {
  const Operation = Record({ type: "read", key: "a", value: 0, expected: null }, "Operation");
  const { apply } = register<number>(0);
  expect(apply(1, Operation() as never)).toEqual([1, 1]);
  expect(apply(1, Operation({ type: "write" }) as never)).toEqual([0, "ok"]);
  expect(apply(1, { type: "read", value: null } as never)).toEqual([1, 1]);
  expect(keyValueStore().apply(Map({ a: 1 }), Operation() as never)[1]).toBe(1);
  expect(() => apply(1, Operation({ key: "b" }) as never)).toThrow("got the operation");
});

describe.each<[string, () => null | false]>([
  ["null", () => null],
  ["false", () => false],
  [
    "a failed assertion",
    () => {
      assert(false, "the queue is empty");
      return null;
    },
  ],
])("an operation that waits by %s", (_, wait) => {
  const queue: BlockingObject<number, "put" | "take", "ok"> = {
    initial: 0,
    apply: (size, operation) =>
      operation === "put" ? [size + 1, "ok"] : size > 0 ? [size - 1, "ok"] : wait(),
  };

  test("takes effect after a later operation has made it possible", () => {
    const model = (m: Model): void => {
      const ops = m.linearizable("L", queue);
      m.action("Pass", (s) => {
        const called = ops.call(ops.call(s, "consumer", "take"), "producer", "put");
        return ops.returns(ops.returns(called, "consumer", "ok"), "producer", "ok");
      });
    };
    expect(verdictOf(model)).toBe("holds");
  });

  test("must not return before that", () => {
    const found = checked((m) => {
      const ops = m.linearizable("L", queue);
      m.action("Take", (s) => ops.returns(ops.call(s, "c", "take"), "c", "ok"));
    });
    expect(eventsOf(found).at(-1)).toBe("take of c returns ok, but cannot have taken effect");
  });
});

describe("a type of operation that never returns", () => {
  const forgetting = (returned: unknown, forgotten: unknown, limit: number) => (m: Model) => {
    const ops = m.linearizable("L", { initial: 0, apply: (n, _: unknown) => [n, "ok"] });
    const calls = m.budget("calls", limit);
    m.action("Return", (s) => ops.returns(ops.call(s, "a", returned), "a", "ok"));
    m.action("Forget", (s) => ops.call(s, "b", forgotten).spend(calls));
  };

  test.each([
    [WRITE, READ],
    ["write", "read"],
    [{ op: "write" }, { op: "read" }],
    [Record({ written: 1 }, "write")(), Record({ wanted: 1 }, "read")()],
  ])("gets a note (%#)", (returned, forgotten) => {
    notesMade();
    expect(verdictOf(forgetting(returned, forgotten, 1))).toBe("holds");
    expect(notesMade()).toEqual(["unreturned:L"]);
  });

  test("does not count if a budget disables its call", () => {
    expect(verdictOf(forgetting(WRITE, READ, 0))).toBe("holds");
    expect(notesMade()).toEqual([]);
  });

  test("is left open if another call of the type returns", () => {
    expect(verdictOf(forgetting(WRITE, { ...WRITE, value: 2 }, 1))).toBe("holds");
    expect(notesMade()).toEqual(["left-open:L"]);
  });

  test("is not left open if only a budget blocks its end", () => {
    const model = (m: Model): void => {
      const ops = m.linearizable("L", { initial: 0, apply: (n, _: unknown) => [n, "ok"] });
      const [isOpen, answers] = [m.cell<boolean>("isOpen", false), m.budget("answers", 1)];
      m.action("Call", (s) => !s.get(isOpen) && ops.call(s, "a", READ).set(isOpen, true));
      m.action("End", (s) => s.get(isOpen) && ops.returns(s, "a", "ok").set(isOpen, false).spend(answers));
    };
    expect(verdictOf(model)).toBe("holds");
    expect(notesMade()).toEqual([]);
  });
});

describe("an operation that is open in a final state", () => {
  type Skip = (
    m: Model,
    skip: (s: State) => State | false,
    ops: Operations<typeof READ | typeof WRITE, number>,
  ) => void;

  /** A read returns on one path. `declare` adds another path, which ends without a return. */
  function notesWith(declare: Skip): string[] {
    const model = modelOf((m) => {
      const ops = m.linearizable("L", register<number>(0));
      const phase = m.cell("phase", "idle");
      m.action("Ask", (s) => s.get(phase) === "idle" && ops.call(s, "c", READ).set(phase, "asked"));
      m.action("Answer", (s) => s.get(phase) === "asked" && ops.returns(s, "c", 0).set(phase, "done"));
      declare(m, (s) => s.get(phase) === "asked" && s.set(phase, "done"), ops);
      m.final("Done", (s) => s.get(phase) === "done");
    });
    notesMade();
    expect(explore(model).properties[0].verdict).toBe("holds");
    return notesMade();
  }

  const counted: Skip = (m, skip) => {
    const losses = m.faultBudget("losses", 1);
    m.action("Drop", (s) => skip(s.spend(losses)), { fault: "loss" });
  };

  test("gets a note, also beside a fault", () => {
    expect(notesWith((m, skip) => m.action("FromCache", skip))).toEqual(["left-open:L"]);
    expect(
      notesWith((m, skip, ops) => {
        m.action("FromCache", skip);
        counted(m, skip, ops);
      }),
    ).toEqual(["left-open:L"]);
  });

  test("gets a note beside a fault without a budget", () => {
    const both: Skip = (m, skip) => {
      m.action("FromCache", skip);
      m.action("Drop", skip, { fault: "loss" });
    };
    expect(notesWith(both)).toEqual(["left-open:L"]);
  });

  test("has its own note, so that a spec can accept it and still learn of a type that never returns", () => {
    const both: Skip = (m, skip, ops) => {
      const writes = m.budget("writes", 1);
      m.action("FromCache", skip);
      m.action("Write", (s) => ops.call(s.spend(writes), "d", WRITE));
    };
    expect(notesWith(both).sort()).toEqual(["left-open:L", "unreturned:L"]);
  });

  test("gets none if a fault has interrupted it", () => {
    expect(notesWith(counted)).toEqual([]);
    expect(notesWith((m, skip) => m.action("Drop", skip, { fault: "loss" }))).toEqual([]);
    expect(notesWith((m, skip) => m.action("Drop", (s) => skip(s.asFault("loss"))))).toEqual([]);
  });

  test("gets none if it must wait", () => {
    const model = modelOf((m) => {
      const ops = m.linearizable("L", { initial: 1, apply: (n, _: string) => n > 0 && [n - 1, "ok"] });
      const isDone = m.cell("isDone", false);
      m.action("TakeTwice", (s) => {
        const once = ops.returns(ops.call(s, "c", "take"), "c", "ok");
        return !s.get(isDone) && ops.call(once, "c", "take").set(isDone, true);
      });
      m.final("Done", (s) => s.get(isDone));
    });
    expect(explore(model).properties[0].verdict).toBe("holds");
    expect(notesMade()).toEqual([]);
  });
});

describe("a client on a node that restarts", () => {
  /** Each node calls a write, stores the value, and returns. */
  const writing =
    (faults: FaultBudgets, { remembers = false, clientOf = (i: unknown): unknown => i } = {}) =>
    (m: Model) => {
      const nodes = m.scalarset("node", 2);
      const ops = m.linearizable("L", register(0));
      const phase = m.perNode("phase", nodes, 0, { persistent: remembers });
      const cache = m.perNode("cache", nodes, 0, { persistent: false });
      const disk = m.perNode("disk", nodes, 0, { persistent: true, synced: true });
      const stored = m.cell("stored", 0);
      const calls = m.budget("calls", 2);
      m.faults(nodes, faults);
      m.action(
        "Call",
        { i: nodes },
        (s, { i }) =>
          s.get(phase, i) === 0 &&
          ops.call(s.spend(calls), clientOf(i), WRITE).set(phase, i, 1).set(cache, i, 1),
      );
      m.action(
        "Store",
        { i: nodes },
        (s, { i }) => s.get(phase, i) === 1 && s.set(stored, 1).set(disk, i, 1).set(phase, i, 2),
      );
      m.action(
        "Return",
        { i: nodes },
        (s, { i }) => s.get(phase, i) === 2 && ops.returns(s, clientOf(i), "ok").set(phase, i, 0),
      );
      m.action("Read", (s) => ops.returns(ops.call(s, "reader", READ), "reader", s.get(stored)));
    };

  test.each(["restart", "amnesia", "powerLoss", "corruption"])(
    "may call again after the fault %s",
    (fault) => {
      expect(checked(writing({ [fault]: 1 }))).toMatchObject({
        properties: [{ verdict: "holds" }],
        specWarnings: [],
      });
    },
  );

  test("reaches the states of the reference search", () => {
    const model = modelOf(writing({ restart: 1 }));
    const { distinctByDepth } = new Reference(model).run({ deadlock: false });
    expect(explore(model, { deadlock: false, symmetry: false }).levels).toEqual(
      distinctByDepth.filter((count) => count > 0),
    );
  });

  test("may be a value that contains the node", () => {
    expect(verdictOf(writing({ restart: 1 }, { clientOf: (node) => ({ node, thread: 1 }) }))).toBe("holds");
  });

  test("may still return a call that it has stored", () => {
    expect(verdictOf(writing({ restart: 1 }, { remembers: true }))).toBe("holds");
  });

  /** The only node writes, and reads a wrong value after its restart. */
  const rereading = (clientOf: (node: unknown) => unknown) => (m: Model) => {
    const nodes = m.scalarset("node", 1);
    const ops = m.linearizable("L", register(0));
    const waits = m.perNode("waits", nodes, false, { persistent: false });
    const wrote = m.perNode("wrote", nodes, false, { persistent: true });
    m.faults(nodes, { restart: 1 });
    m.action("Call", { i: nodes }, (s, { i }) => {
      const client = clientOf(i);
      if (!s.get(wrote, i)) return ops.call(s, client, WRITE).set(wrote, i, true).set(waits, i, true);
      return !s.get(waits, i) && ops.returns(ops.call(s, client, READ), client, 2);
    });
  };

  test("times its forgotten call out, which may or may not have taken effect", () => {
    expect(eventsOf(checked(rereading((node) => node)))).toEqual([
      "n1 calls write(1)",
      "write(1) of n1 times out",
      "n1 calls read",
      "read of n1 returns 2, but only 0 or 1 is possible",
    ]);
  });

  test("does not excuse the second call of another client", () => {
    expect(checked(rereading(() => "other")).violations[0].message).toContain("is open; end that call first");
  });
});
