import { afterEach, describe, expect, test, vi } from "vitest";
import { STOP } from "../../src/engine/stop.ts";
import { CONTROL, CONTROL_WORDS } from "../../src/engine/store/memory.ts";
import { BFS } from "../../src/search/bfs/control.ts";
import { PHASE } from "../../src/search/phase.ts";
import {
  callBegins,
  callEnds,
  callMemory,
  driverWaitBegins,
  driverWaitEnds,
  publishCalls,
} from "../../src/search/spec-calls.ts";
import { SearchMonitor } from "../../src/search/watch.ts";
import { DEFAULTS, searchOptions } from "../support/engine.ts";

afterEach(() => vi.useRealTimers());

test("a search that is stopped while it builds a trace names the limit as its reason", () => {
  vi.useFakeTimers();
  const control = new Int32Array(CONTROL_WORDS);
  control[CONTROL.explored] = 1;
  control[CONTROL.phase] = PHASE.mark;
  const calls = callMemory(1);
  publishCalls(calls, 0);
  callBegins("action Slow");
  const giveUp = vi.fn();
  const options = { ...DEFAULTS, secondsMax: 1, memoryBytesMax: 2 ** 40 };
  const watched = { control, calls, giveUp, useWorkers: vi.fn(), onMemory: vi.fn(), conclude: vi.fn() };
  const watch = new SearchMonitor(watched, options, {});
  vi.advanceTimersByTime(5000);
  watch.end();
  expect(giveUp).toHaveBeenCalledWith("action Slow");
  expect(control[CONTROL.interrupt]).toBe(STOP.seconds);
});

test("a search whose time is declared up stops, and may take long to build its traces", () => {
  vi.useFakeTimers();
  const [control, giveUp] = [new Int32Array(CONTROL_WORDS), vi.fn()];
  const hooks = { giveUp, useWorkers: vi.fn(), onMemory: vi.fn(), conclude: vi.fn() };
  const watch = new SearchMonitor(
    { control, calls: callMemory(1), ...hooks },
    { ...DEFAULTS, memoryBytesMax: 2 ** 40 },
    { isTimeUp: () => true },
  );
  vi.advanceTimersByTime(200);
  expect(control[CONTROL.interrupt]).toBe(STOP.seconds);
  control[CONTROL.explored] = 1;
  control[CONTROL.phase] = PHASE.mark;
  vi.advanceTimersByTime(5000);
  watch.end();
  expect(giveUp).not.toHaveBeenCalled();
});

test("one timer asks all workers for growing variables, and its intervals double", () => {
  vi.useFakeTimers();
  const control = new Int32Array(CONTROL_WORDS);
  const hooks = { giveUp: vi.fn(), useWorkers: vi.fn(), onMemory: vi.fn(), conclude: vi.fn() };
  const watch = new SearchMonitor(
    { control, calls: callMemory(1), ...hooks },
    { ...DEFAULTS, memoryBytesMax: 2 ** 40 },
    {},
  );
  const asked = [];
  for (let second = 1; second <= 45; second++) {
    vi.advanceTimersByTime(1000);
    if (control[BFS.growthWanted] === 1) asked.push(second);
    control[BFS.growthWanted] = 0;
  }
  watch.end();
  expect(asked).toEqual([10, 20, 40]);
});

describe("a call that begins just before the time limit of a simulation", () => {
  const pass = (seconds: number): void => void vi.advanceTimersByTime(1000 * seconds);

  /** Returns the first reason for which the watch gives up during `rest`; undefined if it does not. The limit is 40 s. */
  function givenUpDuring(rest: (interrupt: AbortController) => void): string | null | undefined {
    vi.useFakeTimers();
    const [control, calls, giveUp] = [new Int32Array(CONTROL_WORDS), callMemory(1), vi.fn()];
    publishCalls(calls, 0);
    const task = { name: "sample", width: 1000, seed: 1 } as const;
    const options = searchOptions({ task, secondsMax: 40, memoryBytesMax: 2 ** 40 });
    const watched = { control, calls, giveUp, useWorkers: vi.fn(), onMemory: vi.fn(), conclude: vi.fn() };
    const interrupt = new AbortController();
    const watch = new SearchMonitor(watched, options, { signal: interrupt.signal });
    pass(39.9);
    callBegins("action Late");
    rest(interrupt);
    watch.end();
    return giveUp.mock.calls.at(0)?.[0];
  }

  function awaitAnswer(seconds: number): void {
    driverWaitBegins();
    pass(seconds);
    driverWaitEnds();
  }

  test("is named if it hangs", () => {
    expect(givenUpDuring(() => pass(11))).toBe("action Late");
  });

  test.each([
    ["is slow", () => pass(9)],
    ["waits long for a driver", () => awaitAnswer(100)],
  ])("may return and report if it %s", (_, run) => {
    const reason = givenUpDuring(() => {
      run();
      pass(0.2);
      callEnds();
      pass(1);
    });
    expect(reason).toBeUndefined();
  });

  test("is named if it hangs after a driver's answer", () => {
    const reason = givenUpDuring(() => {
      awaitAnswer(5);
      pass(31);
    });
    expect(reason).toBe("action Late");
  });

  test("is named if it gives commands forever", () => {
    const reason = givenUpDuring(() => {
      for (let count = 0; count < 35; count++) awaitAnswer(1);
    });
    expect(reason).toBe("action Late");
  });

  test("does not delay an interrupt", () => {
    const reason = givenUpDuring((interrupt) => {
      driverWaitBegins();
      pass(3);
      interrupt.abort();
      pass(0.1);
    });
    expect(reason).toBe("action Late");
  });
});
