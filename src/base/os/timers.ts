/** Timers for `using`. Those of Node.js are disposable too, but a user's test may have replaced them by fake timers. */
import { disposable } from "../disposal.ts";

/** The longest delay of a timer. Node.js fires a timer with a longer delay at once. */
export const TIMER_MS_MAX = 2 ** 31 - 1;

/** Calls `act` once, unless the result is disposed before. A delay of more than 24 days never ends. */
export function after(ms: number, act: () => void): Disposable {
  const timer = ms <= TIMER_MS_MAX ? setTimeout(act, ms) : undefined;
  return disposable(() => clearTimeout(timer));
}

export function every(ms: number, act: () => void): Disposable {
  const timer = setInterval(act, ms);
  return disposable(() => clearInterval(timer));
}
