/**
 * Runs one check, from options to report, with worker threads of this process. All of the spec's code, including its
 * top level, runs in the workers, so that this thread can terminate it.
 */

import { conclusionOf } from "../../report/conclusion.ts";
import { unknownRun } from "../../report/formats/failed-run.ts";
import { checkReport } from "../../report/formats/json.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { warningsOf } from "../../report/warnings.ts";
import type { SearchFailure, SearchHooks, SearchOptions, SearchResult } from "../../search/result.ts";
import { search as searchInThreads } from "../../search/search.ts";
import { isNameList, type PropertySelection } from "../../spec/selection.ts";
import { isOfAction, type Violation } from "../../step/trace.ts";
import { adviserFor } from "../advice/adviser.ts";
import { type SearchWith, searchForVerdict } from "../attempts/search-for-verdict.ts";
import { mayHaveRepair } from "../compare/repair.ts";
import { errorOf, expectedExitCode, isMet } from "../exit-code.ts";
import { type Bundle, bundleData } from "../load/bundle.ts";
import { bundleSpec } from "../load/bundle-spec.ts";
import { type VariablesRead, variablesRead } from "../load/content-hash.ts";
import { fileWarnings } from "../load/data-files.ts";
import { declaredInSource, sourcePlace, stepsInSource, subformulaInSource } from "../load/source-map.ts";
import { isTla } from "../load/tla-files.ts";
import { commandFor } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import { withSelection } from "../options/options.ts";
import { keysText } from "../options/repeat-keys.ts";
import { displayPath } from "../paths.ts";
import { splittingSearch } from "../restart/splitting-search.ts";
import type { Traced } from "../simulate/cause-book.ts";
import type { Tolerated } from "../simulate/findings.ts";
import { withExhaustiveSearch } from "../simulate/spent/spent.ts";
import { packageVersion } from "../version.ts";
import { FailureProgress } from "./failure-progress.ts";
import { unloadedSpec } from "./unloaded-spec.ts";

export interface FinishedRun
  extends Pick<
    ReportInput,
    "run" | "result" | "expected" | "fullStates" | "report" | "variablesRead" | "branches"
  > {
  /** The text for a bug report if the run ended with an internal error; else null. */
  readonly internalError: string | null;
}

export interface CheckHooks extends SearchHooks {
  /** Called at the end, even after an error, with the environment variables and data files that the spec read. */
  readonly onRead?: (read: VariablesRead) => void;
  /**
   * Called just before the child process sends its result. Setting this hook also enables a timeout: after an
   * interrupt, the child is killed if it sends no message for a while (see process.ts).
   */
  readonly onEnding?: () => void;
}

/** Checks the spec at `path`. Throws a UserError only for wrong inputs; the search's findings are in the result. */
export async function checkHere(
  path: string,
  asked: CheckedOptions,
  hooks: CheckHooks,
  searchWith: SearchWith = isTla(path) ? searchInThreads : splittingSearch,
): Promise<FinishedRun> {
  const file = displayPath(path);
  const recorder = asked.recordsBranches && new (await import("./branch-recorder.ts")).BranchRecorder();
  const bundling = bundleSpec(path, asked.files, recorder ? [recorder.rule] : []);
  const progress = new FailureProgress(hooks);
  const { advising, ...adviser } = adviserFor(path, bundling, asked, hooks.signal);
  try {
    const { options, loadedInfo, found, repeating, tolerated, causes, notebook, watched } =
      await searchForVerdict(
        { file, bundling, options: asked },
        { path, hooks, progress, searchWith, advising },
      );
    const bundled = await bundling;
    const info =
      loadedInfo === null
        ? unloadedRun(file, options)
        : { ...loadedInfo, declared: declaredInSource(loadedInfo.declared, bundled) };
    const remarks = info.remarks && { remarks: [...info.remarks, ...fileWarnings(bundled.file)] };
    // A limit that came between a finding and its trace would do so again.
    const command = commandFor(file, repeating, found.stopped !== null && found.unconfirmed === undefined);
    const search = (advised: CheckedOptions, now: SearchOptions) =>
      splittingSearch(
        unloadedSpec({ file, bundling, options: advised }),
        now,
        hooks.signal ? { signal: hooks.signal } : {},
      );
    const run = {
      ...notebook.addedTo(info, found, bundled),
      ...remarks,
      command,
    };
    const findings = causes?.fields((one) => commandOfFinding(file, options, one), hasRunToItsEnd(found));
    const whole = { ...found, ...toleratedFields(file, tolerated), ...findings };
    const placed = await withRewrittenLine(withSourcePlaces(whole, run, bundled, options.search.properties));
    const compared = await comparedWithRepair({ run, result: placed }, bundled, options, hooks);
    const simulated = { run, result: compared, options: repeating, bundle: bundleData(bundled) };
    const result = await progress.repeatedDuring(withExhaustiveSearch(simulated, options, watched));
    const advised = await adviser.advised({ run, result, options, search });
    const { expect } = options;
    const conclusion = conclusionOf(run, result);
    const warningCount = warningsOf(run, result).length;
    const expected =
      expect === null ? null : { outcome: expect.text, met: isMet(expect, conclusion, warningCount) };
    const ending = {
      exitCode: expectedExitCode(expect, conclusion, warningCount),
      error: errorOf(result),
      expected,
    };
    return {
      run: advised,
      result,
      expected,
      fullStates: options.fullStates,
      internalError: found.failure?.kind === "internal" ? found.failure.message : null,
      variablesRead: variablesRead(bundled),
      ...(recorder && { branches: recorder.branchesOf(bundled) }),
      report: checkReport(advised, result, ending, options.fullStates),
    };
  } finally {
    progress.end();
    await adviser.end();
    const bundled = await bundling.catch(() => null);
    if (bundled !== null) hooks.onRead?.(variablesRead(bundled));
    bundled?.dispose();
  }
}

/** Replays the counterexamples on the repaired spec, if other parameter values are known to repair it. */
async function comparedWithRepair(
  { run, result }: Pick<FinishedRun, "run" | "result">,
  bundled: Bundle,
  { holding = [] }: CheckedOptions,
  { signal }: CheckHooks,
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

/** The workers report locations in the bundle. This converts them to locations in the spec's source files. */
function withSourcePlaces(
  result: SearchResult,
  run: RunInfo,
  bundled: Bundle,
  selected: PropertySelection,
): SearchResult {
  const { actions, properties } = run.declared;
  const declarationOf = (failed: Violation) =>
    (isOfAction(failed) ? actions : properties).findLast(({ name }) => name === failed.property);
  const inSource = (violation: Violation): Violation => ({
    ...violation,
    location: sourcePlace(violation.location, bundled) ?? declarationOf(violation)?.location ?? null,
    message: bundled.rewrite(violation.message),
    ...(violation.falseConjunct && { falseConjunct: subformulaInSource(violation.falseConjunct) }),
    trace: stepsInSource(violation.trace, bundled),
  });
  const { failure, symmetryOff, reduce } = result;
  return {
    ...result,
    properties: undecided(result, run, selected),
    violations: result.violations.map(inSource),
    ...(result.ruleWarnings && {
      ruleWarnings: result.ruleWarnings.map((one) => ({ ...one, violation: inSource(one.violation) })),
    }),
    ...(result.noProgress && {
      noProgress: result.noProgress.map((one) => ({ ...one, violation: inSource(one.violation) })),
    }),
    ...(result.findings && {
      findings: result.findings.map((one) => ({
        ...one,
        violation: inSource(one.violation),
        others: one.others.map(inSource),
      })),
    }),
    specWarnings: result.specWarnings.map((warning) => ({
      ...warning,
      location: sourcePlace(warning.location, bundled),
    })),
    failure: failure === null ? null : placedFailure(failure, bundled),
    ...(symmetryOff && {
      symmetryOff: { ...symmetryOff, location: sourcePlace(symmetryOff.location, bundled) },
    }),
    ...(reduce && { reduce: reduceInSource(reduce, bundled) }),
    ...(result.whyWhole && { whyWhole: placedFailure(result.whyWhole, bundled) }),
  };
}

type Reduce = NonNullable<SearchResult["reduce"]>;

function reduceInSource(reduce: Reduce, bundled: Bundle): Reduce {
  const { whySlow, rounds } = reduce;
  return {
    ...reduce,
    ...(whySlow && { whySlow: bundled.rewrite(whySlow) }),
    ...(rounds?.location && { rounds: { ...rounds, location: sourcePlace(rounds.location, bundled)! } }),
  };
}

/** Adds the corrected line to the refusal of a plain object or array. The parser loads only then, as it is slow. */
async function withRewrittenLine(result: SearchResult): Promise<SearchResult> {
  const { failure } = result;
  if (failure?.location == null || failure.isPlainValue !== true) return result;
  const { rewrittenLine } = await import("../load/rewritten-line.ts");
  return { ...result, failure: { ...failure, message: failure.message + rewrittenLine(failure.location) } };
}

/** Converts a failure's bundle location to a source location, and starts the message with that file and line. */
function placedFailure(failure: SearchFailure, bundled: Bundle): SearchFailure {
  const message = bundled.rewrite(failure.message).split("\n", 1)[0];
  const location = sourcePlace(failure.location, bundled);
  if (location === null) return { ...failure, message, location };
  return { ...failure, message: `${location.file}:${location.line}: ${message}`, location };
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
  { key, isWarning, violation }: Traced,
): string {
  const { known, expect, ...others } = options.given;
  const given = isWarning ? withSelection(others, [violation.property]) : others;
  return commandFor(
    file,
    { ...options, given: { ...given, continue: true, repeat: keysText([key]) } },
    false,
  );
}
