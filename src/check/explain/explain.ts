/** Prepares the last search of a check for its readers, with commands, source lines and causes. No verdict changes. */

import { packageVersion } from "../../base/os/version.ts";
import { unknownRun } from "../../report/formats/failed-run.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SearchHooks } from "../../search/options.ts";
import type { SearchResult } from "../../search/result.ts";
import { isNameList, type PropertySelection } from "../../spec/selection.ts";
import type { FailureProgress } from "../attempts/failure-progress.ts";
import type { LastSearch } from "../attempts/reach-verdict.ts";
import { mayHaveRepair } from "../compare/repair.ts";
import { type Bundle, bundleData } from "../load/bundle.ts";
import { fileWarnings } from "../load/data-files.ts";
import { declaredInSource } from "../load/source-map.ts";
import { commandFor, decisive } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import { withSelection } from "../options/options.ts";
import { keysText } from "../options/repeat-keys.ts";
import { implyingOneModel, isOneModelByDefault } from "../options/several-sizes.ts";
import { isTla } from "../options/tla-files.ts";
import type { TracedFailure } from "../simulate/cause-book.ts";
import type { Tolerated } from "../simulate/findings.ts";
import { withExhaustiveSearch } from "../simulate/spent.ts";
import { withModelOf } from "../stored-searches/upgrade/former-model.ts";
import { withRewrittenLine, withSourcePlaces } from "./source-places.ts";

export function describeRun(file: string, last: LastSearch, bundled: Bundle): RunInfo {
  const { loadedInfo, options, found, repeating, observationLog } = last;
  const info =
    loadedInfo === null
      ? unloadedRun(file, options)
      : { ...loadedInfo, declared: declaredInSource(loadedInfo.declared, bundled) };
  const remarks = info.remarks && { remarks: [...info.remarks, ...fileWarnings(bundled.file)] };
  // A limit that came between a finding and its trace would do so again.
  const hasLimits = found.stopped !== null && found.unconfirmed === undefined;
  const command = commandFor(
    file,
    withModelOf(
      ofOneModel(repeating, info, hasLimits, found.violations.length > 0 || found.failure !== null),
      info.parameters,
    ),
    hasLimits,
  );
  return { ...observationLog.addedTo(info, found, bundled), ...remarks, command };
}

/** Adds `--one-model` if the printed command would otherwise search other sizes. A failure of the main size ends it. */
function ofOneModel(
  options: CheckedOptions,
  run: RunInfo,
  hasLimits: boolean,
  hasFailed: boolean,
): CheckedOptions {
  const { given, sizes } = options;
  const printed = { ...decisive(given), maxStates: hasLimits ? given.maxStates : undefined };
  if (run.declared.notation !== undefined || run.implementation !== undefined) return options;
  const wouldContinue = sizes === "one" && !hasFailed && !isOneModelByDefault();
  const isNeeded = sizes === "several" || run.checks !== undefined || wouldContinue;
  return isNeeded && implyingOneModel(printed) === undefined
    ? { ...options, given: { ...given, oneModel: true } }
    : options;
}

export async function explainResult(
  run: RunInfo,
  last: LastSearch,
  bundled: Bundle,
  progress: FailureProgress,
): Promise<SearchResult> {
  const { options, found, repeating, tolerated, causes, watched } = last;
  const findings = causes?.fields((one) => commandOfFinding(run.file, options, one), hasRunToItsEnd(found));
  const properties = undecided(found, run, options.search.properties);
  const whole = { ...found, properties, ...toleratedFields(run.file, tolerated), ...findings };
  const placed = await withRewrittenLine(withSourcePlaces(whole, run, bundled));
  const result = await comparedWithRepair({ run, result: placed }, bundled, options, watched);
  const simulated = { run, result, options: repeating, bundle: bundleData(bundled) };
  return progress.repeatedDuring(withExhaustiveSearch(simulated, options, watched));
}

/** Replays the counterexamples on the repaired spec, if other parameter values are known to repair it. */
async function comparedWithRepair(
  { run, result }: Pick<ReportInput, "run" | "result">,
  bundled: Bundle,
  { holding = [] }: CheckedOptions,
  { signal }: SearchHooks,
): Promise<SearchResult> {
  if (result.violations.length === 0 || holding === null) return result;
  if (holding.length === 0 && !mayHaveRepair(run.parameters)) return result;
  const { withComparison } = await import("../compare/compare.ts");
  return withComparison(run, result, { bundle: bundleData(bundled), holding }, signal);
}

/** Returns the RunInfo of a run that ended before its spec was loaded. */
function unloadedRun(file: string, { parameters, search }: CheckedOptions): RunInfo {
  const { statesMax, depthMax, secondsMax, memoryBytesMax } = search;
  const unknown = unknownRun(packageVersion(), file, "");
  return {
    ...unknown,
    ...(isTla(file) ? { declared: { ...unknown.declared, notation: { modelValues: [] } } } : {}),
    parameters: Object.fromEntries(parameters.map(({ name, value }) => [name, value])),
    limits: { states: statesMax, depth: depthMax, seconds: secondsMax, memoryBytes: memoryBytesMax },
    deadlockChecked: search.deadlock,
    audited: search.audit !== false,
  };
}

/** Returns the verdict of each property. If the search produced no verdicts, every selected property is "undecided". */
function undecided(
  { properties }: SearchResult,
  { declared, selected: checked }: RunInfo,
  selected: PropertySelection,
): SearchResult["properties"] {
  if (properties.length > 0) return properties;
  return declared.properties
    .filter(
      ({ name }) =>
        (isNameList(selected) ? selected.includes(name) : !checked?.leftOut?.includes(name)) ||
        checked?.added?.some(({ property }) => property === name),
    )
    .map(({ name, kind }) => ({ name, kind, verdict: "undecided" }));
}

/** Returns the findings that do not fail a simulation, each with the command that repeats it. */
function toleratedFields(
  file: string,
  tolerated: readonly Tolerated[],
): Pick<SearchResult, "noProgress" | "ruleWarnings"> {
  const all = tolerated.map(({ repeating, ...one }) => ({
    ...one,
    command: commandFor(file, repeating, false),
  }));
  const noProgress = all.filter(({ violation }) => violation.kind === "no-progress");
  const ruleWarnings = all.filter((one) => !noProgress.includes(one));
  return { ...(noProgress.length > 0 && { noProgress }), ...(ruleWarnings.length > 0 && { ruleWarnings }) };
}

function hasRunToItsEnd({ failure, stopped, unconfirmed }: SearchResult): boolean {
  return failure === null && stopped?.by !== "interrupt" && unconfirmed === undefined;
}

/** Returns the command that repeats one finding of a library, and fails: even for a known one, or for a warning. */
function commandOfFinding(
  file: string,
  options: CheckedOptions,
  { key, isWarning, violation }: TracedFailure,
): string {
  const { known, expect, ...others } = options.given;
  const given = isWarning ? withSelection(others, [violation.property]) : others;
  return commandFor(
    file,
    { ...options, given: { ...given, continue: true, repeat: keysText([key]) } },
    false,
  );
}
