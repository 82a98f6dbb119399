/** A run whose checks have ended, and the further checks with which its change is judged. */
import { EXIT, UserError } from "../../../base/errors.ts";
import type { Base } from "../base-revision.ts";
import type { CiRow } from "../gate-text.ts";
import type { LoadedConfig } from "../load-config.ts";
import type { CiCheck } from "../recorded-check.ts";
import { type CiOptions, type LookedUp, lookUp, rowOf } from "../run-check.ts";

export interface FinishedChecks {
  /** Its configuration is not null. */
  readonly base: Base;
  readonly config: LoadedConfig;
  readonly checks: readonly LookedUp[];
  readonly rows: readonly CiRow[];
  readonly options: CiOptions;
  /** The value of `performance.now()` at which `--max-seconds` ends; Infinity without that option. */
  readonly endsAt: number;
  readonly warn: (message: string) => void;
}

function secondsLeft({ endsAt }: FinishedChecks): number {
  return (endsAt - performance.now()) / 1000;
}

/** Returns why no further work may begin, or null. */
export function whyEnded(run: FinishedChecks): string | null {
  if (run.options.signal.aborted) return "the run was interrupted";
  return secondsLeft(run) < 1 ? `--max-seconds ${run.options.secondsMax} was reached` : null;
}

export function throwIfEnded(run: FinishedChecks): void {
  const why = whyEnded(run);
  if (why !== null) throw new UserError(EXIT.interrupted, why);
}

/** Runs a check that is no part of the gate. It prints nothing, keeps no checkpoint, and a mutant uses no cache. */
export async function extraRow(
  check: CiCheck,
  run: FinishedChecks,
  secondsMax = Number.POSITIVE_INFINITY,
): Promise<CiRow> {
  const cache = check.texts === undefined ? run.options.cache : null;
  const options = {
    ...run.options,
    cache,
    checkpoints: null,
    base: null,
    changedOnly: false,
    onProgress() {},
  };
  const [looked] = await lookUp([check], options, async () => undefined);
  return rowOf(looked, options, Math.min(secondsMax, secondsLeft(run)));
}
