/** Runs one check of a configuration, unless its result is cached. It has its own process, so a crash affects no other. */

import { UserError } from "../../base/errors.ts";
import { displayPath } from "../../base/os/paths.ts";
import { shellCommand } from "../../base/os/shell.ts";
import { after } from "../../base/os/timers.ts";
import { plural } from "../../base/text/layout.ts";
import type { Resources } from "../../check/command-line/raw-options.ts";
import { concluded } from "../../check/doubts/conclude.ts";
import { keyedHashes } from "../../check/load/keyed-hashes.ts";
import { allowingReduce } from "../../check/options/implied-reduce.ts";
import { checkOptions } from "../../check/options/options.ts";
import { checkLeniently } from "../../check/run/runner.ts";
import { judgementOf } from "../../report/conclusion.ts";
import { doubtText } from "../../report/doubts.ts";
import { warningsOf } from "../../report/doubts-of-check.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import { verdictInWords } from "../../report/text/verdict-text.ts";
import { type TypeCheck, typeDoubts } from "../../report/type-check.ts";
import type { Progress } from "../../search/result.ts";
import type { Base } from "./base-revision.ts";
import type { CiCheckpoints, SavedSearch } from "./checkpoints.ts";
import { coverageOf } from "./coverage/coverage.ts";
import type { CiRow } from "./gate-text.ts";
import type { CiCheck } from "./recorded-check.ts";
import { differencesFrom, hasSizes, optionsOf, wordsOf } from "./recorded-check.ts";
import { isCacheable, keyOf, type ResultCache, type ResultKey } from "./result-cache.ts";
import { inputOfError, notRun } from "./rows.ts";
import { isRepeatable, isUntimed, NOTHING_FOUND, secondsOf } from "./simulation.ts";
import type { CheckTypesOf } from "./type-checks.ts";

export interface CiOptions {
  /** Null if results are not cached. */
  readonly cache: ResultCache | null;
  /** Null if checkpoints are off. A search that runs out of budget then restarts in the next run. */
  readonly checkpoints: CiCheckpoints | null;
  readonly base: Base | null;
  /** Skip the checks that are unchanged since the base, even if they have no cached result. */
  readonly changedOnly: boolean;
  readonly failFast: boolean;
  /** Whether the command line asks for this check or scenario. */
  readonly isSelected: (one: Pick<CiCheck, "name">) => boolean;
  readonly resources: Resources;
  /** The time budget of all checks together; null for no limit. */
  readonly secondsMax: number | null;
  readonly onProgress: (check: CiCheck, progress: Progress) => void;
  readonly onRow: (row: CiRow) => void;
  /** Aborting ends the current check without a result and skips the remaining checks. */
  readonly signal: AbortSignal;
}

/** A check with its cache key, its cached result (`known`) and its status relative to the base. */
export interface LookedUp {
  readonly check: CiCheck;
  /** Null if the spec cannot be bundled, or may read input that a key cannot cover. */
  readonly key: ResultKey | null;
  readonly isUnchanged: boolean;
  readonly known: ReportInput | null;
  readonly types: TypeCheck | undefined;
  /** Whether the check has to run: it has no cached result, and --changed-only does not skip it. */
  readonly runs: boolean;
}

export async function lookUp(
  checks: readonly CiCheck[],
  { cache, base, changedOnly }: Pick<CiOptions, "cache" | "base" | "changedOnly">,
  typesOf: CheckTypesOf,
): Promise<LookedUp[]> {
  const found: LookedUp[] = [];
  for (const check of checks) {
    const [key, types] = await Promise.all([currentKey(check), typesOf(check)]);
    const isUnchanged = key !== null && ((await base?.isUnchanged(check, key)) ?? false);
    const known = key === null ? null : (cache?.read(key.hash, check.path) ?? null);
    // The key misses a change to a file with only types, so a type error must prevent the skip.
    const isSkipped = isUnchanged && changedOnly && typeDoubts(types).length === 0;
    found.push({ check, key, isUnchanged, known, types, runs: known === null && !isSkipped });
  }
  return found;
}

/** No check is started if fewer seconds than this are left. A check needs about this long to start up. */
const SECONDS_MIN = 1;

/** Returns the row of a check from the cache or from a new search. Its gaps are not judged yet. */
export async function rowOf(looked: LookedUp, options: CiOptions, secondsLeft: number): Promise<CiRow> {
  const { check, key, isUnchanged, known, runs } = looked;
  const changed = options.base === null ? null : !isUnchanged;
  const more = { key: key?.hash ?? null, changed };
  if (known !== null) return { ...rowFrom(check, known), ...more, cached: true };
  if (!runs)
    return { ...notRun(check, "--changed-only: this check is unchanged and has no cached result"), ...more };
  // A check that gets no time has no result, so it must not count as a pass.
  if (secondsLeft < SECONDS_MIN)
    return { ...notRun(check, `--max-seconds ${options.secondsMax} was reached`), ...more, good: false };
  if (isUntimed(check)) return { ...(await untimedRow(looked, options, secondsLeft)), ...more };
  // A simulation that is cut short would pass too easily.
  if (check.expect === NOTHING_FOUND && secondsLeft < secondsOf(check)) {
    const why = `--max-seconds ${options.secondsMax} leaves less than the ${secondsOf(check)} s of this simulation; raise it, or lower maxSeconds`;
    return { ...notRun(check, why), ...more, good: false };
  }
  const maxSeconds = Math.min(secondsOf(check), Number(secondsLeft.toFixed(1)));
  const budgeted = Number.isFinite(maxSeconds) ? { ...check, maxSeconds } : check;
  const saved = (await options.checkpoints?.begin(budgeted, options.resources)) ?? null;
  const found = await runCheck(budgeted, options, saved);
  // Cache the result before `settle` removes the checkpoint, so that a kill in between does not lose both.
  if (found !== null && !check.simulate && isCacheable(found)) await store(looked, found, options);
  const resumed = {
    statesBefore: saved?.statesBefore ?? 0,
    statesKept: saved?.settle(found?.result ?? null) ?? 0,
  };
  if (found === null) {
    const { statesKept } = resumed;
    const next = statesKept === 0 ? "" : `; the next run resumes from ${plural(statesKept, "state")}`;
    return { ...notRun(check, `interrupted${next}`), ...more, ...resumed };
  }
  return { ...rowFrom(check, found, resumed), ...more };
}

/** Caches a result, unless a source file has changed during the search, because the key may then be wrong. */
export async function store(
  { check, key }: LookedUp,
  found: ReportInput,
  { cache }: CiOptions,
  hash = key?.hash,
): Promise<void> {
  if (cache !== null && key !== null && (await currentKey(check))?.hash === key.hash)
    cache.write(hash!, { ...found, variablesRead: keyedHashes(found.variablesRead ?? []) });
}

/** Runs a simulation that has no time limit. If the time of all checks ends first, it is interrupted and unfinished. */
async function untimedRow(looked: LookedUp, options: CiOptions, secondsLeft: number): Promise<CiRow> {
  const { check } = looked;
  const timeUp = new AbortController();
  using _timer = after(1000 * secondsLeft, () => timeUp.abort());
  const signal = AbortSignal.any([options.signal, timeUp.signal]);
  const found = await runCheck(check, { ...options, signal }, null);
  if (found !== null && !signal.aborted && isRepeatable(found)) await store(looked, found, options);
  if (found !== null) return rowFrom(check, found);
  if (options.signal.aborted) return notRun(check, "interrupted");
  const why = `--max-seconds ${options.secondsMax} was reached before this simulation ended; raise it, or lower maxStates`;
  return { ...notRun(check, why), good: false };
}

/** Returns null if the check has no key, or if its spec cannot be bundled. Running the check reports that error. */
function currentKey(check: CiCheck): Promise<ResultKey | null> {
  return keyOf(check, process.cwd()).catch((error) =>
    error instanceof UserError ? null : Promise.reject(error),
  );
}

function rowFrom(
  check: CiCheck,
  input: ReportInput,
  resumed: Resumed = { statesBefore: 0, statesKept: 0 },
): CiRow {
  const { result: found } = input;
  const differences =
    resumed.statesKept === 0 ? differencesOf(check, input) : unfinished(check, input, resumed);
  const counts = Object.entries(check.counts ?? {}).map(([name, count]) => `, ${name} ${count}`);
  // Omit the expectation from reports if it is "holds" and only a violation contradicts it. The violation says enough.
  const isShown = found.violations.length > 0 || judgementOf(found).verdict === "unreached";
  const expected =
    ["holds", NOTHING_FOUND].includes(check.expect) && isShown && differences.length === 1
      ? null
      : { outcome: `${check.expect}${counts.join("")}`, met: differences.length === 0 };
  const reported = found.failure === null ? { ...input, expected } : input;
  return {
    ...notRun(check, null),
    input: reported,
    good: differences.length === 0,
    differences,
    ...coverageOf(check, input),
    ...resumed,
  };
}

/** Returns the messages for a check that stopped early. They replace the messages about an unmet expectation. */
function unfinished(
  { maxSeconds }: CiCheck,
  { run, result, report }: ReportInput,
  { statesBefore, statesKept }: Resumed,
): string[] {
  if (report.error !== null) return [report.error.message];
  const next =
    statesKept > statesBefore
      ? "the next run resumes the search"
      : "this run saved no new states for the next run to resume from; raise the limit";
  const { stopped } = result;
  if (stopped?.by !== "seconds") return [`unfinished: ${next}`, verdictInWords(run, result)];
  const budget = run.limits.seconds === maxSeconds ? `maxSeconds ${maxSeconds}` : "--max-seconds";
  const reported = `unfinished: the time limit (${budget}) was reached; ${next}`;
  return stopped.growing === "" ? [reported] : [reported, stopped.growing];
}

/** Doubts are judged later, when other checks have closed gaps. Here they matter only to "holds-without-warnings". */
function differencesOf(check: CiCheck, input: ReportInput): string[] {
  const policy = { isStrict: false, allowed: check.allowNotes ?? [] };
  const { run, result, report } = concluded(input, policy);
  return differencesFrom(check, report, {
    outcome: (expected) => {
      const isWarned = judgementOf(result).isPass && expected === "holds-without-warnings";
      const found = isWarned ? warningsOf(run).map(doubtText).join(" ") : verdictInWords(run, result);
      return `expected ${expected}, got: ${found}`;
    },
    count: (name, found, expected) =>
      `counts.${name}: expected ${expected}, got ${found ?? "none"}; if you intended the change, or have upgraded dscheck, record the new count`,
  });
}

/** The number of states that this run restored from a checkpoint, and the number that it saved for the next run. */
type Resumed = Pick<CiRow, "statesBefore" | "statesKept">;

/** Runs a check in a new process. Returns null if it was interrupted without a finding; an error becomes a failed result. */
async function runCheck(
  check: CiCheck,
  { resources, signal, onProgress }: CiOptions,
  saved: SavedSearch | null,
): Promise<ReportInput | null> {
  try {
    const checkpoint = saved === null ? {} : { checkpoint: saved.directory, resume: saved.statesBefore > 0 };
    const given = checkOptions({ ...optionsOf(check), ...resources, ...checkpoint }, "program");
    const optional = given.search.checkpoint && {
      checkpoint: { ...given.search.checkpoint, isOptional: true as const },
    };
    // A resumed search would miss the branches that only the earlier runs took.
    const recording = check.recordsBranches && !saved?.statesBefore && { recordsBranches: true as const };
    // No coverage rule applies to a simulation, so its pass could be vacuous.
    const simulating = check.simulate && { neverPasses: true as const };
    const options = allowingReduce({
      ...given,
      // Only the main size uses the checkpoint.
      sizes: hasSizes(check) ? "several" : "one",
      ...(check.fallsBack && { fallsBack: "all" }),
      ...recording,
      ...simulating,
      ...(check.texts && { texts: check.texts, holding: null, skipsLowering: true }),
      ...(check.inherited && { inherited: check.inherited }),
      search: { ...given.search, ...optional },
    });
    const checked = await checkLeniently(check.path, options, {
      signal,
      onProgress: (progress) => onProgress(check, progress),
    });
    const { violations, unconfirmed } = checked.result;
    if (signal.aborted && violations.length === 0 && unconfirmed === undefined) return null;
    return checked;
  } catch (error) {
    if (signal.aborted) return null;
    const file = displayPath(check.path);
    return inputOfError(error, file, shellCommand(wordsOf(file, check, resources)));
  }
}
