import { afterEach, expect, test } from "vitest";
import { specScope } from "../../../src/base/spec-scope.ts";
import { LimitWatch, preparingLimits, type ThreadLimits } from "../../../src/check/load/thread-limits.ts";
import {
  CallReader,
  callBegins,
  callEnds,
  callMemory,
  publishCalls,
} from "../../../src/search/spec-calls.ts";

afterEach(() => specScope.dispose());

/** Returns a function that looks at this thread's calls after so many seconds, and gives the message of a limit. */
function watching(limits: ThreadLimits): (seconds: number) => string | null {
  const memory = callMemory(1);
  publishCalls(memory, 0);
  const reader = new CallReader(memory);
  const watch = new LimitWatch(limits, reader);
  const began = performance.now();
  return (seconds) => {
    reader.look(began + 1000 * seconds);
    return watch.errorAt(began + 1000 * seconds)?.message ?? null;
  };
}

test("only a single call counts towards the limit on calls", () => {
  const after = watching({ callSecondsMax: 60 });
  callBegins("action Up");
  expect([after(1), after(59)]).toEqual([null, null]);
  callEnds();
  callBegins("action Down");
  expect([after(100), after(159)]).toEqual([null, null]);
  expect(after(161)).toBe(
    "stopped after 60 s, because action Down did not return; look for an infinite loop in it",
  );
});

test("at the time limit, a running call gets a moment to return, and is named if it does not", () => {
  const after = watching({ secondsMax: 2 });
  callBegins("action Up");
  expect([after(1.75), after(2.25)]).toEqual([null, null]);
  expect(after(3)).toContain("stopped at --max-seconds 2, because action Up did not return");
  callEnds();
  expect(after(3.25)).toBe("stopped at --max-seconds 2");
});

test("the limit on memory counts this process", () => {
  expect(watching({ memoryBytesMax: 2 ** 20 })(0)).toMatch(/^stopped at --max-memory 1(\.0+)? MiB$/);
  expect(watching({ memoryBytesMax: 2 ** 40 })(0)).toBeNull();
});

test("a low --max-seconds leaves time to load a spec", () => {
  expect([null, 1, 30].map(preparingLimits)).toEqual([{}, { callSecondsMax: 10 }, { callSecondsMax: 30 }]);
});
