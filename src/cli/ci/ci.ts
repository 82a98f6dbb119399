/**
 * Runs the checks of a configuration, one after another. Each result is taken from the cache, or the check runs in a
 * process of its own, so that a failure there affects no other check.
 */

import { errorData } from "../../check/error-data.ts";
import { EXIT, UserError } from "../../check/errors.ts";
import { checkOptions } from "../../check/options/options.ts";
import { displayPath } from "../../check/paths.ts";
import { CheckProcess } from "../../check/run/process.ts";
import { shellCommand } from "../../check/system/shell.ts";
import { packageVersion } from "../../check/version.ts";
import { failedInput } from "../../report/formats/failed-run.ts";
import type { ReportInput } from "../../report/formats/kinds.ts";
import { plural } from "../../report/layout.ts";
import { verdictInWords } from "../../report/text/text.ts";
import { warningText } from "../../report/warnings.ts";
import type { Progress } from "../../search/result.ts";
import type { Resources } from "../raw-options.ts";
import { differencesFrom, optionsOf, wordsOf } from "../recorded-check.ts";
import type { Base } from "./ci-base.ts";
import type { CiCheck } from "./ci-check.ts";
import type { CiCheckpoints, KeptSearch } from "./ci-checkpoints.ts";
import type { CiRow } from "./ci-text.ts";
import { coverageOf } from "./coverage.ts";
import { isLasting, type Key, keyOf, type ResultCache } from "./result-cache.ts";

export interface CiOptions {
  /** Null: no result is remembered. */
  readonly cache: ResultCache | null;
  /** Null: a search that a budget ends begins anew in the next run. */
  readonly checkpoints: CiCheckpoints | null;
  readonly base: Base | null;
  /** Leave out checks that are unchanged since the base, also if their results are not known. */
  readonly changedOnly: boolean;
  readonly failFast: boolean;
  /** Options for each run. */
  readonly resources: Resources;
  /** The seconds that all runs may take together. */
  readonly secondsMax: number | null;
  readonly onProgress: (check: CiCheck, progress: Progress) => void;
  readonly onRow: (row: CiRow) => void;
  /** Aborting ends the check that runs, without a result; those after it do not run. */
  readonly signal: AbortSignal;
}

/** A check, with what is known of it before anything runs. */
export interface LookedUp {
  readonly check: CiCheck;
  /** Null if the spec cannot be bundled, or may read something that is in no key. */
  readonly key: Key | null;
  readonly isUnchanged: boolean;
  readonly known: ReportInput | null;
  /** Whether the check has to run: its result is not known, and it is not left out. */
  readonly runs: boolean;
}

export async function lookUp(
  checks: readonly CiCheck[],
  { cache, base, changedOnly }: Pick<CiOptions, "cache" | "base" | "changedOnly">,
): Promise<LookedUp[]> {
  const found: LookedUp[] = [];
  for (const check of checks) {
    const key = await keyOf(check, process.cwd()).catch(expectUserError);
    const isUnchanged = key !== null && ((await base?.isUnchanged(check, key)) ?? false);
    const known = key === null ? null : (cache?.read(key.hash, check.path) ?? null);
    found.push({ check, key, isUnchanged, known, runs: known === null && !(isUnchanged && changedOnly) });
  }
  return found;
}

/** About the time that it takes to start a check. */
const SECONDS_MIN = 1;

export async function runChecks(checks: readonly LookedUp[], options: CiOptions): Promise<CiRow[]> {
  const started = performance.now();
  const secondsLeft = (): number =>
    (options.secondsMax ?? Number.POSITIVE_INFINITY) - (performance.now() - started) / 1000;
  const rows: CiRow[] = [];
  const isOver = (): string | null => {
    if (options.signal.aborted) return "interrupted";
    if (options.failFast && rows.some(({ good }) => good === false))
      return "--fail-fast: a check before it failed";
    return null;
  };
  for (const looked of checks) {
    const over = isOver();
    const row = over === null ? await rowOf(looked, options, secondsLeft()) : notRun(looked.check, over);
    rows.push(row);
    options.onRow(row);
  }
  return rows;
}

async function rowOf(looked: LookedUp, options: CiOptions, secondsLeft: number): Promise<CiRow> {
  const { check, key, isUnchanged, known, runs } = looked;
  const changed = options.base === null ? null : !isUnchanged;
  const more = { key: key?.hash ?? null, changed };
  if (known !== null) return { ...rowFrom(check, known), ...more, cached: true };
  if (!runs)
    return {
      ...notRun(check, "--changed-only: unchanged since the base, and its result is not known"),
      ...more,
    };
  // Nothing is known of this check, so it is no pass.
  if (secondsLeft < SECONDS_MIN)
    return { ...notRun(check, `--max-seconds ${options.secondsMax} is used up`), ...more, good: false };
  const maxSeconds = Math.min(check.maxSeconds ?? Number.POSITIVE_INFINITY, Number(secondsLeft.toFixed(1)));
  const budgeted = Number.isFinite(maxSeconds) ? { ...check, maxSeconds } : check;
  const { found, ...sittings } = await runKept(budgeted, key, options);
  if (found === null) {
    const { statesKept } = sittings;
    const kept = statesKept === 0 ? "" : `; the next run goes on from ${plural(statesKept, "state")}`;
    return { ...notRun(check, `interrupted${kept}`), ...more, ...sittings };
  }
  return { ...rowFrom(check, found, sittings), ...more };
}

/** Returns null for a UserError: a spec that cannot be bundled has no key, and the run of its check reports why. */
function expectUserError(error: unknown): null {
  if (error instanceof UserError) return null;
  throw error;
}

/** Stores a result in the cache. If a file was saved while the search went on, the result belongs to no key. */
async function memoize(
  found: ReportInput,
  check: CiCheck,
  key: Key | null,
  cache: ResultCache | null,
): Promise<void> {
  if (cache === null || key === null || !isLasting(found)) return;
  const after = await keyOf(check, process.cwd()).catch(expectUserError);
  if (after?.hash === key.hash) cache.write(key.hash, found);
}

// --- rows ------------------------------------------------------------------------------------------

function notRun(check: CiCheck, why: string): CiRow {
  return {
    ...labelled(check),
    input: null,
    good: null,
    why,
    differences: [],
    unusedAllowances: [],
    key: null,
    changed: null,
    cached: false,
    statesBefore: 0,
    statesKept: 0,
  };
}

function labelled({
  index,
  name,
  expect,
  place,
  at,
  path,
}: CiCheck): Pick<CiRow, "index" | "name" | "expect" | "place" | "at" | "file"> {
  return { index, name, expect, place, at, file: displayPath(path) };
}

function rowFrom(
  check: CiCheck,
  input: ReportInput,
  sittings: Sittings = { statesBefore: 0, statesKept: 0 },
): CiRow {
  const { result: found } = input;
  const differences =
    sittings.statesKept === 0 ? differencesOf(check, input) : unfinished(check, input, sittings);
  const coverage = coverageOf(check, input);
  const counts = Object.entries(check.counts ?? {}).map(([name, count]) => `, ${name} ${count}`);
  // If reports show what failed, they need not say as well that it was expected to hold.
  const isTold = found.violations.length > 0 || found.verdict === "unreached";
  const expected =
    check.expect === "holds" && isTold && differences.length === 1
      ? null
      : { outcome: `${check.expect}${counts.join("")}`, met: differences.length === 0 };
  const told = found.failure === null ? { ...input, expected, allowed: coverage.allowed } : input;
  return {
    ...labelled(check),
    input: told,
    good: differences.length === 0 && coverage.missing.length === 0,
    why: null,
    differences: [...differences, ...coverage.missing],
    unusedAllowances: coverage.unused,
    key: null,
    changed: null,
    cached: false,
    ...sittings,
  };
}

/** Returns what to say of a check that has not come to its end. Nothing else is known of it yet. */
function unfinished(
  { maxSeconds }: CiCheck,
  { run, result, report }: ReportInput,
  { statesBefore, statesKept }: Sittings,
): string[] {
  const next =
    statesKept > statesBefore
      ? "the next run goes on from there"
      : "it got no further than the run before; raise the budget";
  const { stopped } = result;
  if (stopped?.by !== "seconds")
    return [`unfinished: ${next}`, report.error?.message ?? verdictInWords(run, result)];
  const budget = run.limits.seconds === maxSeconds ? `maxSeconds ${maxSeconds}` : "--max-seconds";
  const told = `unfinished: ${budget} is used up; ${next}`;
  return stopped.growing === "" ? [told] : [told, stopped.growing];
}

/** Returns what is not as the configuration says. */
function differencesOf(check: CiCheck, { run, result, report }: ReportInput): string[] {
  return differencesFrom(check, report, {
    outcome: (expected) => {
      const isWarned = result.verdict.startsWith("holds") && expected === "holds-without-warnings";
      const found = isWarned ? report.warnings.map(warningText).join("; ") : verdictInWords(run, result);
      return `expected ${expected}, but: ${found}`;
    },
    count: (name, found, expected) => `${name} ${found ?? "none"}, expected ${expected}`,
  });
}

/** The states that this run began with, and those that are kept for the next one. */
type Sittings = Pick<CiRow, "statesBefore" | "statesKept">;

/**
 * Resumes the search of an earlier run, if there is one. Keeps the search for the next run if it does not come to its
 * end.
 */
async function runKept(
  check: CiCheck,
  key: Key | null,
  options: CiOptions,
): Promise<Sittings & { readonly found: ReportInput | null }> {
  const kept = (await options.checkpoints?.begin(check, options.resources)) ?? null;
  const found = await runCheck(check, options, kept);
  // The result is stored before the search is removed: whatever ends this process, one of the two is there.
  if (found !== null) await memoize(found, check, key, options.cache);
  return {
    found,
    statesBefore: kept?.statesBefore ?? 0,
    statesKept: kept?.settle(found?.result ?? null) ?? 0,
  };
}

/** Runs a check. Returns the input of reports; null if the check was interrupted. */
async function runCheck(
  check: CiCheck,
  { resources, signal, onProgress }: CiOptions,
  kept: KeptSearch | null,
): Promise<ReportInput | null> {
  try {
    const checkpoint = kept === null ? {} : { checkpoint: kept.directory, resume: kept.statesBefore > 0 };
    const given = checkOptions({ ...optionsOf(check), ...resources, ...checkpoint }, "program");
    const optional = given.search.checkpoint && {
      checkpoint: { ...given.search.checkpoint, isOptional: true as const },
    };
    const options = { ...given, search: { ...given.search, ...optional } };
    const checked = await new CheckProcess().check(check.path, options, {
      signal,
      onProgress: (progress) => onProgress(check, progress),
    });
    return signal.aborted ? null : checked;
  } catch (error) {
    if (signal.aborted) return null;
    const { code, message, place } = errorData(error);
    return failedInput({
      version: packageVersion(),
      file: displayPath(check.path),
      command: shellCommand(wordsOf(displayPath(check.path), check, resources)),
      exitCode: code,
      message,
      kind: code === EXIT.internal ? "internal" : code === EXIT.system ? "system" : "spec",
      location: place,
    });
  }
}
