/** Replaces each check that has `sizes: "all"` by ordinary checks, so that the rest of the gate needs no special case. */

import { EXIT, UserError } from "../../../base/errors.ts";
import { errorData } from "../../../check/errors/error-data.ts";
import { SpecThread } from "../../../check/load/spec-thread.ts";
import { preparingLimits } from "../../../check/load/thread-limits.ts";
import { show } from "../../../check/options/shapes.ts";
import type { LoadedConfig } from "../load-config.ts";
import type { CiCheck } from "../recorded-check.ts";
import type { SizedChecks } from "./sizes-thread.ts";

/** This limit ends a spec that never finishes loading. */
const SECONDS_MAX = 60;

/** Loads the specs of the checks that have `sizes`. `secondsMax` is the value of `--max-seconds`. */
export async function withSizes(
  config: LoadedConfig,
  secondsMax: number | null = null,
): Promise<LoadedConfig> {
  const checks: CiCheck[] = [];
  const skippedSizes: string[] = [];
  for (const check of config.checks) {
    const own =
      check.sizes === undefined ? { checks: [check], skipped: [] } : await sizesOf(check, secondsMax);
    for (const one of own.checks) {
      refuseDuplicate(one, checks);
      checks.push({ ...one, index: checks.length });
    }
    skippedSizes.push(...own.skipped);
  }
  const scenarios = config.scenarios.map((one, at) => ({ ...one, index: checks.length + at }));
  return { ...config, checks, scenarios, skippedSizes };
}

/** Each spec gets its own thread, because two specs may declare different record types of one name. */
async function sizesOf(check: CiCheck, secondsMax: number | null): Promise<SizedChecks> {
  const thread = new SpecThread<typeof import("./sizes-thread.ts")>(
    new URL("./sizes-thread.js", import.meta.url),
    { limits: preparingLimits(Math.min(secondsMax ?? SECONDS_MAX, SECONDS_MAX)) },
  );
  try {
    return await thread.callOnce("sizesOf", check);
  } catch (error) {
    const { code, message } = errorData(error);
    throw code === EXIT.internal || code === EXIT.interrupted ? error : errorAt(check, message, code);
  }
}

function refuseDuplicate(check: CiCheck, earlier: readonly CiCheck[]): void {
  const same = earlier.find(({ signature }) => signature === check.signature);
  if (same !== undefined) throw errorAt(check, `this check is a duplicate of ${show(same.name)}; remove one`);
  if (earlier.some(({ name }) => name === check.name))
    throw errorAt(check, "another check or size has this name too; rename one");
}

function errorAt({ place, name, at }: CiCheck, message: string, code: number = EXIT.option): UserError {
  return new UserError(code, `${place}: ${name}: ${message}`, at);
}
