/** The limits of a SpecThread. Its parent checks them, because a spec function that never returns cannot. */

import { EXIT, UserError } from "../../base/errors.ts";
import { bytes } from "../../base/text/layout.ts";
import { MemoryGauge } from "../../search/memory/memory-gauge.ts";
import type { CallReader } from "../../search/spec-calls.ts";

/** A call of a spec function counts as stuck after this time. */
export const STUCK_MS = 1000;

/** A spec may take this long to load, however low `--max-seconds` is. */
const LOADING_SECONDS = 10;

export interface ThreadLimits {
  /** `--max-seconds`, counted from the start of the thread. */
  readonly secondsMax?: number | null;
  /** `--max-memory`, for this process. */
  readonly memoryBytesMax?: number;
  /** The longest time for one call of a spec function. */
  readonly callSecondsMax?: number;
}

/** Returns the limits for a thread that only prepares the searches to which `--max-seconds` applies. */
export function preparingLimits(secondsMax: number | null): ThreadLimits {
  return secondsMax === null ? {} : { callSecondsMax: Math.max(secondsMax, LOADING_SECONDS) };
}

export class LimitError extends UserError {
  readonly by: "seconds" | "memory" | "call";

  constructor(by: LimitError["by"], message: string) {
    super(EXIT.stopped, message);
    this.by = by;
  }
}

export class LimitWatch {
  readonly #limits: ThreadLimits;
  readonly #calls: CallReader;
  readonly #gauge = new MemoryGauge();
  readonly #began = performance.now();

  constructor(limits: ThreadLimits, calls: CallReader) {
    this.#limits = limits;
    this.#calls = calls;
  }

  /** Returns the error for a limit that is reached, or null. `now` is the time of the reader's last look. */
  errorAt(now: number): LimitError | null {
    const { secondsMax = null, memoryBytesMax, callSecondsMax = Number.POSITIVE_INFINITY } = this.#limits;
    if (memoryBytesMax !== undefined && this.#gauge.bytes() > memoryBytesMax)
      return new LimitError("memory", `stopped at --max-memory ${bytes(memoryBytesMax)}`);
    const overdue = this.#calls.unended(now, 1000 * callSecondsMax);
    if (overdue !== null) return notReturned(`stopped after ${callSecondsMax} s`, overdue);
    if (secondsMax === null || now - this.#began < 1000 * secondsMax) return null;
    const stopped = `stopped at --max-seconds ${secondsMax}`;
    const stuck = this.#calls.unended(now, STUCK_MS);
    if (stuck !== null) return notReturned(stopped, stuck);
    // A call that the last look has seen too may be stuck. The next looks decide that.
    return this.#calls.running.some(({ since }) => since < now) ? null : new LimitError("seconds", stopped);
  }
}

function notReturned(stopped: string, call: string): LimitError {
  return new LimitError(
    "call",
    `${stopped}, because ${call} did not return; look for an infinite loop in it`,
  );
}
