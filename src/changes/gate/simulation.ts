/**
 * The rules for a check with `simulate`. It passes if nothing is found, and is never reported as holding. How far a
 * simulation gets may depend on the machine, so it has no expected counts and no coverage rule.
 */

import { wrongOption } from "../../base/errors.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { checkOptions, SIMULATED } from "../../check/options/options.ts";
import { stopTraits } from "../../engine/stop.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import type { CheckConfig } from "./config.ts";
import type { CiCheck } from "./recorded-check.ts";

export const NOTHING_FOUND = "nothing-found";

export function expectsNoViolation({ expect }: CiCheck): boolean {
  return expect.startsWith("holds") || expect === NOTHING_FOUND;
}

/** Returns the check's own time limit. */
export function secondsOf({ maxSeconds, maxStates, simulate }: CheckConfig): number {
  return (
    maxSeconds ?? (simulate && maxStates === undefined ? SIMULATED.secondsMax : Number.POSITIVE_INFINITY)
  );
}

/** Whether a check is a simulation that only its states limit. A time limit would change what it does, and let it pass early. */
export function isUntimed(check: CheckConfig): boolean {
  return check.simulate === true && !Number.isFinite(secondsOf(check));
}

/** Whether an untimed simulation would give this result again. A real library may behave differently in each run. */
export function isRepeatable({ run, result }: ReportInput): boolean {
  const { failure, stopped, unconfirmed, noEvidence, inOrder } = result;
  if (run.implementation !== undefined || inOrder !== undefined) return false;
  if (failure !== null || unconfirmed !== undefined || noEvidence !== undefined) return false;
  return stopTraits(stopped).repeats;
}

/** The values of `--seed` and `--effort`. */
export interface WalkFlags {
  readonly seed: number | null;
  readonly effort: number;
}

export function walkFlagsOf({ values }: CommandArguments, checks: readonly CiCheck[]): WalkFlags {
  const seed = values.get("seed")?.[0];
  const effort = values.get("effort")?.[0] ?? "1";
  if (!/^[1-9]\d{0,3}$/.test(effort))
    throw wrongOption(`--effort: expected a whole number from 1 to 9999, got ${JSON.stringify(effort)}`);
  const flag = ["seed", "effort"].find((name) => values.has(name));
  if (flag !== undefined && !checks.some(seeksBugs))
    throw wrongOption(
      `--${flag} has no effect, because no simulation expects to find nothing; add such a check, or remove the flag`,
    );
  return {
    seed: seed === undefined ? null : checkOptions({ simulate: true, seed }, "command").seed,
    effort: Number(effort),
  };
}

/** A simulation that expects a violation keeps its walks, because others may miss that violation. */
function seeksBugs({ simulate, expect }: CiCheck): boolean {
  return simulate === true && expect === NOTHING_FOUND;
}

export function withWalkFlags(check: CiCheck, { seed, effort }: WalkFlags): CiCheck {
  if (!seeksBugs(check)) return check;
  const seeded = seed === null ? check : { ...check, seed };
  if (effort === 1) return seeded;
  return {
    ...seeded,
    ...(check.maxStates !== undefined && { maxStates: effort * check.maxStates }),
    ...(!isUntimed(check) && { maxSeconds: effort * secondsOf(check) }),
  };
}
