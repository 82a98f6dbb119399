/** The helpers for `using`. */
import { afterEach, expect, test, vi } from "vitest";
import { disposable, disposedTogether, onAbort } from "../../src/base/disposal.ts";
import { EXIT, wrongOption } from "../../src/base/errors.ts";
import { after, every } from "../../src/base/os/timers.ts";
import { errorData } from "../../src/check/errors/error-data.ts";

afterEach(() => vi.useRealTimers());

test("a failed clean-up does not change the message or exit code of an earlier error", async () => {
  const fail = (): never => {
    throw new TypeError("broken");
  };
  const run = async (): Promise<void> => {
    using _first = disposable(fail);
    using _second = disposable(fail);
    throw wrongOption("--nodes: wrong");
  };
  const expected = { code: EXIT.option, message: "--nodes: wrong", stack: null };
  expect(await run().catch(errorData)).toMatchObject(expected);
});

test("timers end at their disposal, and a delay that is too long for Node.js never ends", () => {
  vi.useFakeTimers();
  const calls: string[] = [];
  {
    using _early = after(10, () => calls.push("early"));
    using _late = after(100, () => calls.push("late"));
    using _never = after(2 ** 31, () => calls.push("never"));
    using _often = every(20, () => calls.push("often"));
    vi.advanceTimersByTime(50);
  }
  expect(calls).toEqual(["early", "often", "often"]);
  expect(vi.getTimerCount()).toBe(0);
});

test("only a listener that is not disposed hears an abort", () => {
  const controller = new AbortController();
  const calls: string[] = [];
  onAbort(controller.signal, () => calls.push("disposed"))[Symbol.dispose]();
  using _kept = onAbort(controller.signal, () => calls.push("kept"));
  controller.abort();
  expect(calls).toEqual(["kept"]);
});

test("items that are disposed together all begin to end before one has ended", async () => {
  const events: string[] = [];
  const itemOf = (name: string): AsyncDisposable => ({
    async [Symbol.asyncDispose]() {
      events.push(`${name} begins`);
      await Promise.resolve();
      events.push(`${name} ends`);
    },
  });
  await disposedTogether([itemOf("a"), itemOf("b")])[Symbol.asyncDispose]();
  expect(events).toEqual(["a begins", "b begins", "a ends", "b ends"]);
});
