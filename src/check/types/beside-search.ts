/**
 * Adds a type check to a search. A command does so once for the user's spec. The search itself knows nothing of types,
 * so commands that search many times, such as `suite` and `mutate`, do not pay for them.
 */
import type { ReportInput } from "../../report/formats/report-input.ts";
import type { TypeCheck } from "../../report/type-check.ts";
import { type CheckedTypes, checkTypes } from "./check-types.ts";
import type { TypeRequest } from "./type-request.ts";

type ReportedRun = Pick<ReportInput, "run">;

/** Create this before the search: a process that has reserved memory for a search may be unable to start another. */
export class RunningTypeCheck {
  /** Resolves when the compiler has ended and its temporary files are gone. It never rejects. */
  readonly compiled: Promise<CheckedTypes | null>;
  readonly #checking: Promise<CheckedTypes> | null;
  readonly #ending = new AbortController();

  constructor(request: TypeRequest | null, signal: AbortSignal | undefined) {
    const signals = signal ? [signal, this.#ending.signal] : [this.#ending.signal];
    this.#checking = request && checkTypes(request, AbortSignal.any(signals));
    this.compiled = Promise.resolve(this.#checking).catch(() => null);
  }

  /** Waits for the run and the compiler, and adds the types to the result. Ends the compiler if the run throws. */
  async addTo<Run extends ReportedRun>(running: Promise<Run>): Promise<Run> {
    try {
      const run = await running;
      return this.#checking === null ? run : withTypes(run, (await this.#checking).types);
    } finally {
      this.#ending.abort();
      await this.compiled;
    }
  }
}

/** Adds the types to a result, which the caller must conclude again. */
export function withTypes<Run extends ReportedRun>(searched: Run, types: TypeCheck | undefined): Run {
  return types === undefined ? searched : { ...searched, run: { ...searched.run, types } };
}
