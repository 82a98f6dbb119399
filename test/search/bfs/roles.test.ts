/** Two workers in one thread: whenever the second one would wait, the test decides what the first one does. */
import { afterEach, expect, test, vi } from "vitest";
import { CONTROL, reserveMemory, STATS, total } from "../../../src/engine/store/memory.ts";
import { BFS } from "../../../src/search/bfs/control.ts";
import { bfsPhases, start } from "../../../src/search/bfs/phases.ts";
import { type Reporter, WorkerContext } from "../../../src/search/context.ts";
import { PHASE } from "../../../src/search/phase.ts";
import { memoryNeeds } from "../../../src/search/worker.ts";
import { modelOf, searchOptions } from "../../support/engine.ts";

afterEach(() => vi.restoreAllMocks());

/** Level 0 has the states (0, 0) to (0, 9). Each has one successor, and that of (0, 7) violates the invariant. */
function countingModel() {
  const calls = { action: 0, invariant: 0 };
  const model = modelOf((m) => {
    const x = m.cell("x", 0);
    const y = m.cell("y", 0);
    m.initial((s) => Array.from({ length: 10 }, (_, value) => s.set(y, value)));
    m.action("Step", {}, (s) => {
      calls.action++;
      return s.set(x, 1 - s.get(x));
    });
    m.invariant("NotSeven", (s) => {
      calls.invariant++;
      return s.get(y) !== 7 || s.get(x) === 0;
    });
  });
  return { model, calls };
}

function twoWorkers() {
  const options = searchOptions({ workers: 2, others: "together", audit: false });
  const memory = reserveMemory(2 ** 25, 2, memoryNeeds(countingModel().model));
  const [first, second] = [0, 1].map((worker) => {
    const { model, calls } = countingModel();
    const setup = { memory, worker, options };
    const context = new WorkerContext(model, setup, {} as Reporter);
    Object.assign(context.phases, bfsPhases(context, setup));
    /** Works until the barrier, as if the other worker had already finished. */
    const work = (): void => {
      context.refresh();
      memory.control[BFS.finished] = 1;
      context.phases[PHASE.explore]!.work();
      memory.control[BFS.finished] = 1;
    };
    return { context, calls, work };
  });
  start(first!.context);
  const violated = () => first!.context.engine.findings.violations().map(({ name }) => name);
  return { first: first!, second: second!, memory, violated };
}

function onWait(act: () => void) {
  return vi.spyOn(Atomics, "wait").mockImplementation(() => {
    act();
    return "timed-out";
  });
}

/** Lets the first worker memoize the action for x = 0, without expanding a state. */
function memoizeAction({ engine }: WorkerContext): void {
  const ids = new Int32Array(engine.model.slotCount);
  engine.space.table.load(0, ids);
  engine.transitions.evaluate(engine.transitions.instances[0]!, -1, ids);
}

test("the first worker expands the states for which the second lacks an evaluation", () => {
  const { first, second, memory, violated } = twoWorkers();
  onWait(first.work);
  second.work();
  expect(second.calls).toEqual({ action: 0, invariant: 0 });
  expect([total(memory, STATS.expanded), total(memory, STATS.distinct)]).toEqual([10, 20]);
  expect(second.context.stats[STATS.expanded]).toBe(0);
  expect(violated()).toEqual(["NotSeven"]);
});

test("the first worker evaluates a property on a state that the second has stored", () => {
  const { first, second, violated } = twoWorkers();
  memoizeAction(first.context);
  onWait(first.work);
  second.work();
  expect(second.calls).toEqual({ action: 0, invariant: 0 });
  expect(second.context.stats[STATS.distinct]).toBe(10);
  expect(violated()).toEqual(["NotSeven"]);
});

test("queued states are deferred if the workers must pause", () => {
  const { second, memory } = twoWorkers();
  onWait(() => memory.control.fill(1, CONTROL.pause, CONTROL.pause + 1));
  second.work();
  expect(second.context.engine.space.deferred.map((state) => ~state)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
  expect(total(memory, STATS.expanded)).toBe(0);
});

test("a queued property is evaluated although the workers must pause", () => {
  const { first, second, memory, violated } = twoWorkers();
  memoizeAction(first.context);
  let waits = 0;
  onWait(() => {
    memory.control[CONTROL.pause] = 1;
    if (++waits === 5) first.work();
  });
  second.work();
  expect(waits).toBe(5);
  expect(violated()).toEqual(["NotSeven"]);
});

test("a worker that has waited too long evaluates the spec itself", () => {
  const { second, violated } = twoWorkers();
  onWait(() => {});
  second.work();
  expect(second.calls.action).toBe(1);
  expect(second.context.stats[STATS.expanded]).toBe(10);
  expect(violated()).toEqual(["NotSeven"]);
});

test("waiting for a request that the first worker has taken counts too", () => {
  const { first, second, memory } = twoWorkers();
  const wait = onWait(() => {
    if (wait.mock.calls.length === 1) first.work();
    memory.control[BFS.finished] = wait.mock.calls.length === 1 ? 0 : wait.mock.calls.length < 5000 ? 1 : 2;
  });
  second.work();
  expect(second.calls.action).toBe(0);
  wait.mockRestore();
  second.context.enter(second.context.phases[PHASE.explore]!.next(true));
  second.work();
  expect(second.calls.action).toBe(1);
});
