import { afterEach, expect, test, vi } from "vitest";
import { STOP } from "../../src/engine/stop.ts";
import { CONTROL, CONTROL_WORDS } from "../../src/engine/store/memory.ts";
import { PHASE } from "../../src/search/phase.ts";
import { callBegins, callMemory, publishCalls } from "../../src/search/spec-calls.ts";
import { Watch } from "../../src/search/watch.ts";
import { DEFAULTS } from "../support/engine.ts";

afterEach(() => vi.useRealTimers());

test("a search that is given up while it works out a trace has the limit as its reason", () => {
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
  const watch = new Watch(watched, options, {});
  vi.advanceTimersByTime(5000);
  watch.end();
  expect(giveUp).toHaveBeenCalledWith("action Slow");
  expect(control[CONTROL.interrupt]).toBe(STOP.seconds);
});
