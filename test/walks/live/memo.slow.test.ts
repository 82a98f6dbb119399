/** Walks on live nodes skip evaluations. They must take the same steps, and find the same failures, as without that. */
import { is, List, Set } from "immutable";
import { afterEach, expect, test, vi } from "vitest";
import { fullRaftParameters, raftLibrary } from "../../../specs/raft/library.ts";
import { watchCalls } from "../../../src/engine/evaluation/call-frame.ts";
import {
  type DriverFunction,
  defineSpec,
  type LibraryMessage,
  type OrderedId,
  type StateView,
  value,
} from "../../../src/index.ts";
import { stateValue } from "../../../src/real-code/driver/state-values.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import { LiveSystem } from "../../../src/walks/live/live-system.ts";
import { OutageSchedule } from "../../../src/walks/live/outages.ts";
import { Random } from "../../../src/walks/random.ts";
import { MixedSchedule } from "../../../src/walks/schedule.ts";
import { walk } from "../../../src/walks/walk.ts";

const shortcuts = vi.hoisted(() => ({ areOn: true }));

vi.mock("../../../src/walks/live/memoized-call.ts", async (original) => {
  const { MemoizedCall } = await original<typeof import("../../../src/walks/live/memoized-call.ts")>();
  type Given = ConstructorParameters<typeof MemoizedCall<unknown>>;
  class PlainCall extends MemoizedCall<unknown> {
    readonly #call: Given[1];
    constructor(...given: Given) {
      super(...given);
      this.#call = given[1];
    }
    override resultIn(before: readonly unknown[], after = before): unknown {
      if (shortcuts.areOn) return super.resultIn(before, after);
      return this.#call(
        (slot) => before[slot],
        (slot) => after[slot],
      );
    }
  }
  return { MemoizedCall: PlainCall };
});

vi.mock("../../../src/walks/live/repeated-question.ts", async (original) => {
  const { RepeatedQuestion } =
    await original<typeof import("../../../src/walks/live/repeated-question.ts")>();
  class ForgetfulQuestion extends RepeatedQuestion {
    override answer(label: Parameters<InstanceType<typeof RepeatedQuestion>["answer"]>[0]): boolean | Error {
      if (!shortcuts.areOn) this.forget();
      return super.answer(label);
    }
  }
  return { RepeatedQuestion: ForgetfulQuestion };
});

afterEach(() => watchCalls(null));

interface Walked {
  readonly paths: readonly { readonly steps: readonly string[]; readonly failure: string | null }[];
  readonly reached: readonly string[];
  readonly evaluations: readonly string[];
}

/** The walks end after this many have failed, or after `walks` in all. */
interface Limits {
  readonly failures: number;
  readonly walks: number;
}

const DEPTH = 100;

/** All walks use one system, so that each walk gets the memoized results of the earlier ones. */
function walked(model: Model, limits: Limits): Walked {
  const evaluations: string[] = [];
  watchCalls({ begins: (_, name) => evaluations.push(name), ends() {} });
  const options = { properties: null, deadlock: false, known: [] };
  const system = new LiveSystem(model, model.driverHooks!.beginWalks(), options);
  const paths: Walked["paths"][number][] = [];
  for (let failures = 0; failures < limits.failures && paths.length < limits.walks;) {
    const random = new Random(1, paths.length);
    const schedule = paths.length % 4 === 3 ? new MixedSchedule(random) : new OutageSchedule(random);
    const { steps, failure } = walk(system, schedule, { start: 0, steps: [], failure: null }, DEPTH);
    paths.push({ steps: steps.map(({ choice }) => `${choice.instance.words} ${choice.content}`), failure });
    if (failure !== null) failures++;
  }
  return { paths, reached: [...system.reached], evaluations };
}

function compared(modelOf: () => Model, limits: Limits): { fast: Walked; plain: Walked } {
  const [plain, fast] = [false, true].map((areOn) => {
    shortcuts.areOn = areOn;
    return walked(modelOf(), limits);
  });
  expect(fast.paths).toEqual(plain.paths);
  expect(fast.reached).toEqual(plain.reached);
  return { fast, plain };
}

const { fullRaft } = (await import(
  new URL("../../real-code/driver/fixtures/full-raft.mjs", import.meta.url).href
)) as {
  fullRaft: (bug: string, hello: object) => DriverFunction;
};

function raftWith(bug: string): Model {
  // Without a digest, each node gets a driver of its own.
  const driver: DriverFunction = (host) => {
    const { digest: _, ...node } = fullRaft(bug, { links: "unordered" })(host);
    return node;
  };
  const spec = defineSpec({
    name: "planted",
    parameters: fullRaftParameters,
    model: (m, p) => raftLibrary(m, p, { driver, full: true }),
  });
  const inputs = { elections: 12, writes: 10, reads: 10, heartbeats: 20, snapshots: 3, transfers: 2 };
  return spec.instantiate(spec.resolve({ ...inputs, additions: 2, removals: 1, restart: 2, crashAfter: 2 }));
}

test.each([
  ["none", null],
  ["takes-old-term", "TermGrows"],
  ["lowers-commit", "CommitGrows"],
  ["lowers-match", "MatchGrows"],
  ["keeps-next", "NextAboveMatch"],
  ["appends-twice", "CommitsWritesOnce"],
  ["reports-early", "ReportsCommittedWrites"],
])("a Raft with the planted bug %s has the same walks, with the failure %s", (bug, failure) => {
  const { fast, plain } = compared(() => raftWith(bug), { failures: 2, walks: failure === null ? 5 : 40 });
  expect(fast.paths.map((path) => path.failure)).toContain(failure);
  expect(fast.evaluations.length).toBeLessThan(plain.evaluations.length / 2);
});

interface Counter {
  readonly ticks: number;
  readonly isLate: boolean;
  readonly log: List<number>;
  readonly alarm?: true;
}

/** Only `ticks` changes in every step. The other fields change, and `alarm` appears, at the fourth tick. */
const counter: DriverFunction = () => {
  let ticks = 0;
  const view = () => ({
    ticks,
    isLate: ticks > 3,
    log: ticks > 3 ? [1] : [],
    ...(ticks > 3 && { alarm: true }),
  });
  return { inputs: { tick: () => void ticks++ }, deliver() {}, view };
};

type Peer = OrderedId<"peer">;
type IsEarly = (view: Counter, s: StateView) => boolean;

function countersWith(isEarly: IsEarly, use: "invariant" | "step" | "guard"): Model {
  const spec = defineSpec({
    name: "counters",
    model(m) {
      const peers = m.orderedIds("peer", 2);
      const network = m.network<LibraryMessage<Peer>>("wire", peers, { kind: "bag" });
      const { input, view } = m.implementation<Peer, Counter>("library", peers, {
        driver: counter,
        network,
      });
      const rang = m.cell("rang", false);
      m.action("Tick", { i: peers }, (s, { i }) => input(s, i, "tick"));
      m.action(
        "Ring",
        { i: peers },
        (s, { i }) => use === "guard" && !isEarly(view(s, i), s) && s.set(rang, true),
      );
      m.invariant("Early", { i: peers }, (s, { i }) =>
        use === "invariant" ? isEarly(view(s, i), s) : !s.get(rang),
      );
      if (use === "step")
        m.stepProperty(
          "Stays",
          { i: peers },
          (s, next, { i }) => isEarly(view(s, i), s) === isEarly(view(next, i), next),
        );
    },
  });
  return spec.instantiate(spec.resolve({}));
}

const early = (ticks: number) => value({ ticks, isLate: false, log: List() });
const EARLY_VIEWS = Set<unknown>([0, 1, 2, 3].map(early));

const READS: Readonly<Record<string, IsEarly>> = {
  "a field": (view) => !view.isLate,
  "a list": (view) => view.log.isEmpty(),
  "an absent field": (view) => view.alarm === undefined,
  "a field after another": (view) => view.ticks < 2 || view.log.isEmpty(),
  in: (view) => !("alarm" in view),
  "Object.hasOwn": (view) => !Object.hasOwn(view, "alarm"),
  "Object.keys": (view) => Object.keys(view).length === 3,
  "a spread": (view) => !{ ...view }.isLate,
  "JSON.stringify": (view) => !JSON.stringify(view).includes("alarm"),
  equality: (view) => EARLY_VIEWS.some((one) => is(view, one)),
  "a look-up in a Set": (view) => EARLY_VIEWS.has(view),
};

test.each(Object.keys(READS))("a property or a guard that reads a view by %s sees each change", (name) => {
  for (const use of ["invariant", "step", "guard"] as const) {
    const { fast } = compared(() => countersWith(READS[name], use), { failures: 3, walks: 6 });
    expect(fast.paths.map(({ failure }) => failure)).toContain(use === "step" ? "Stays" : "Early");
    expect(fast.paths.filter(({ steps }) => steps.length < 4)).toEqual([]);
  }
});

test("a property is evaluated once for each value of the field that it reads", () => {
  const { fast } = compared(() => countersWith(READS["a field"], "invariant"), { failures: 20, walks: 20 });
  // Each node has two values. Each failure is tested again, and that result is memoized too.
  expect(fast.evaluations.filter((name) => name === "Early")).toHaveLength(4);
});

test("a converted view shares only its unchanged parts with the last one", () => {
  type View = { log: List<object>; voters: List<number> };
  const old = stateValue({ log: [{ term: 1 }], voters: [1, 2], match: [1, 2], lease: {} }) as View;
  const fresh = { log: [{ term: 1 }, { term: 2 }], voters: [1, 2], match: [1], lease: [] };
  const shared = stateValue(fresh, old) as View;
  expect(JSON.parse(JSON.stringify(shared))).toStrictEqual(fresh);
  expect(shared.log.first()).toBe(old.log.first());
  expect(shared.voters).toBe(old.voters);
});

test("a converted value equals its JSON, whatever the last value was", () => {
  const leaves = [null, 0, "", [], {}, [0], [0, 0], [[]], { a: 0 }, { a: null }, { b: 0 }, { a: 0, b: 0 }];
  const all = [...leaves, ...leaves.map((one) => [one]), ...leaves.map((one) => ({ a: one }))];
  for (const old of all)
    for (const json of all)
      expect(JSON.stringify(stateValue(json, stateValue(old)))).toBe(JSON.stringify(json));
});
