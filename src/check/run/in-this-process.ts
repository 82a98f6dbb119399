/**
 * Runs one check, from options to report, with worker threads of this process. All of the spec's code, including its
 * top level, runs in the workers, so that this thread can terminate it.
 */

import { unknownRun } from "../../report/formats/failed-run.ts";
import { checkReport } from "../../report/formats/json.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { warningsOf } from "../../report/warnings.ts";
import { type SearchOutcome, withoutRestart } from "../../search/restart/restart.ts";
import type {
  SearchFailure,
  SearchHooks,
  SearchOptions,
  SearchResult,
  UnloadedSpec,
} from "../../search/result.ts";
import { NeverLoaded, RefusedSpec, search as searchInThreads } from "../../search/search.ts";
import { isNameList, type PropertySelection } from "../../spec/selection.ts";
import { isOfAction, type Violation } from "../../step/trace.ts";
import { mayHaveRepair } from "../compare/repair.ts";
import { type ErrorData, thrownFrom } from "../error-data.ts";
import { errorOf, expectedExitCode, isMet } from "../exit-code.ts";
import { type Bundle, bundleData } from "../load/bundle.ts";
import { bundleSpec } from "../load/bundle-spec.ts";
import { type VariablesRead, variablesRead } from "../load/content-hash.ts";
import { fileWarnings } from "../load/data-files.ts";
import { declaredInSource, sourcePlace, stepsInSource, subformulaInSource } from "../load/source-map.ts";
import { neverLoaded, strayError } from "../load/stray-error.ts";
import { isTla } from "../load/tla-files.ts";
import { Notebook } from "../notes/notebook.ts";
import { commandFor } from "../options/check-words.ts";
import { NEEDS_REDUCE, ReduceNeeded, selectingReduce } from "../options/implied-reduce.ts";
import type { CheckedOptions } from "../options/options.ts";
import { withSelection } from "../options/options.ts";
import { keysText } from "../options/repeat-keys.ts";
import { displayPath } from "../paths.ts";
import { restartingSearch } from "../restart/restarting-search.ts";
import { restartingSimulation } from "../restart/restarting-simulation.ts";
import { splittingSearch } from "../restart/splitting-search.ts";
import { RoundsAdvice } from "../rounds/advice.ts";
import { testingShortcuts } from "../shortcuts/testing-search.ts";
import type { Traced } from "../simulate/cause-book.ts";
import type { Tolerated } from "../simulate/findings.ts";
import { withExhaustiveSearch } from "../simulate/spent/spent.ts";
import type { Searched } from "../simulate/state.ts";
import { withModelOf } from "../upgrade/former-model.ts";
import { packageVersion } from "../version.ts";
import { withoutObstacles } from "./advice/without-obstacles.ts";
import { withAdvice, withPlacesInProgress } from "./advising.ts";
import type { Pass } from "./beyond.ts";
import { FailureProgress } from "./failure-progress.ts";
import { NeedsAdvice } from "./needs-advice.ts";
import { nextCommands } from "./next-commands.ts";
import type { CheckRequest } from "./prepare.ts";
import { strongestCheck } from "./strongest.ts";
import { withoutFallback } from "./unlimited-rounds.ts";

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

/** Runs one search: with threads of this process, or on a cluster. */
export type SearchWith = (
  spec: UnloadedSpec,
  options: SearchOptions,
  hooks: SearchHooks,
) => Promise<SearchOutcome>;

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
  const roundsAdvice = new RoundsAdvice(bundling, asked);
  const needsAdvice = new NeedsAdvice(bundling, hooks.signal);
  try {
    const { options, loadedInfo, found, repeating, tolerated, causes, notebook, watched } =
      await selectingReduce(asked, (selected) =>
        testingShortcuts({ bundling, options: selected, signal: hooks.signal }, (now, watch) =>
          searchOrSimulate(
            { file, bundling, options: now },
            { path, hooks, progress, roundsAdvice, needsAdvice, searchWith, watch },
          ),
        ),
      );
    const bundled = await bundling;
    const info =
      loadedInfo === null
        ? unloadedRun(file, options)
        : { ...loadedInfo, declared: declaredInSource(loadedInfo.declared, bundled) };
    const remarks = info.remarks && { remarks: [...info.remarks, ...fileWarnings(bundled.file)] };
    // A limit that came between a finding and its trace would do so again.
    const command = commandFor(
      file,
      withModelOf(repeating, info.parameters),
      found.stopped !== null && found.unconfirmed === undefined,
    );
    const next = nextCommands(info, found, options, bundled.readers.length > 0);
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
      ...(next && { next }),
      ...(await withoutObstacles({ run: info, result: found, options, search })),
      ...(await needsAdvice.fieldsFor(info, found, options)),
      ...(await roundsAdvice.fieldsFor(found)),
      ...strongestCheck(path, info, found, options),
    };
    const findings = causes?.fields((one) => commandOfFinding(file, options, one), hasRunToItsEnd(found));
    const whole = { ...found, ...toleratedFields(file, tolerated), ...findings };
    const placed = await withRewrittenLine(withSourcePlaces(whole, run, bundled, options.search.properties));
    const compared = await comparedWithRepair({ run, result: placed }, bundled, options, hooks);
    const simulated = { run, result: compared, options: repeating, bundle: bundleData(bundled) };
    const result = await progress.repeatedDuring(withExhaustiveSearch(simulated, options, watched));
    const { expect } = options;
    const warningCount = warningsOf(run, result).length;
    const expected =
      expect === null ? null : { outcome: expect.text, met: isMet(expect, result, warningCount) };
    const ending = {
      exitCode: expectedExitCode(expect, result, warningCount),
      error: errorOf(result),
      expected,
    };
    return {
      run: await withBeyond({ run, result, options, bundle: bundleData(bundled) }, hooks),
      result,
      expected,
      fullStates: options.fullStates,
      internalError: found.failure?.kind === "internal" ? found.failure.message : null,
      variablesRead: variablesRead(bundled),
      ...(recorder && { branches: recorder.branchesOf(bundled) }),
      report: checkReport(run, result, ending, options.fullStates),
    };
  } finally {
    progress.end();
    await roundsAdvice.end();
    await needsAdvice.end();
    const bundled = await bundling.catch(() => null);
    if (bundled !== null) hooks.onRead?.(variablesRead(bundled));
    bundled?.dispose();
  }
}

interface Surroundings {
  readonly path: string;
  readonly hooks: CheckHooks;
  readonly progress: FailureProgress;
  readonly roundsAdvice: RoundsAdvice;
  readonly needsAdvice: NeedsAdvice;
  readonly searchWith: SearchWith;
  readonly watch: (hooks: SearchHooks) => SearchHooks;
}

/** Runs the search or the simulation that the options ask for, with its checkpoints and restarts. */
async function searchOrSimulate(
  { file, bundling, options }: SpecToCheck,
  { path, hooks, progress, roundsAdvice, needsAdvice, searchWith, watch }: Surroundings,
) {
  const notebook = new Notebook(path);
  let checkpointing = { options, hooks: {} };
  if (options.search.checkpoint !== undefined) {
    const bundled = await bundling;
    const { prepareCheckpointing } = await import("./checkpointed-search.ts");
    const spec = unloadedSpec({ file, bundling, options });
    const searchOnce = (round: SearchOptions) =>
      searchInThreads(spec, round, {
        ...(hooks.signal && { signal: hooks.signal }),
        onObserved: notebook.add,
      }).then(withoutRestart, (error) => Promise.reject(refusal(file, error)));
    checkpointing = await prepareCheckpointing({ path, bundled, options, notebook, searchOnce });
  }
  const search = (given: CheckedOptions, searchHooks: SearchHooks, round = given.search) =>
    searched(
      { file, bundling, options: given },
      round,
      { ...searchHooks, ...checkpointing.hooks, onObserved: notebook.add },
      searchWith,
    );
  const watched = progress.hooksFor(file, options);
  const explain = options.printsText ? needsAdvice.ofShortcuts : undefined;
  const outcome =
    options.seed === null
      ? {
          ...(await search(
            checkpointing.options,
            watch(
              withAdvice(withPlacesInProgress(roundsAdvice.watching(watched), bundling), options, explain),
            ),
          )),
          repeating: options,
          tolerated: [],
          causes: null,
        }
      : await progress.repeatedDuring(restartingSimulation(options, options.seed, watched, search));
  return { ...outcome, notebook, watched };
}

/** Adds to a pass within bounds what lies beyond them, if a text report will show it. */
async function withBeyond(pass: Pass, { signal }: CheckHooks): Promise<RunInfo> {
  if (pass.result.verdict !== "holds-within" || pass.options.printsText !== true) return pass.run;
  const { beyondOf } = await import("./beyond.ts");
  const beyond = await beyondOf(pass, signal);
  return beyond === null ? pass.run : { ...pass.run, beyond };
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

interface SpecToCheck {
  readonly file: string;
  readonly bundling: Promise<Bundle>;
  /** The options as the user gave them. The rounds of a simulation search with other limits. */
  readonly options: CheckedOptions;
}

function unloadedSpec({ file, bundling, options }: SpecToCheck): UnloadedSpec {
  return {
    preparedBy: new URL("./prepare.js", import.meta.url).href,
    ask: bundling.then((bundled): CheckRequest => ({ file, bundle: bundleData(bundled), options })),
  };
}

/** Runs the search. The RunInfo is null if the first worker never loaded the spec. Locations refer to the bundle. */
async function searched(
  toCheck: SpecToCheck,
  round: SearchOptions,
  hooks: SearchHooks,
  searchWith: SearchWith,
): Promise<Searched> {
  const { file } = toCheck;
  const spec = unloadedSpec(toCheck);
  let loadedInfo: RunInfo | null = null;
  const onLoaded = (loaded: unknown): void => {
    loadedInfo = loaded as RunInfo;
    hooks.onLoaded?.(loaded);
  };
  try {
    // All restarts share one start time, so that they share the time limit.
    const all = { startedAt: performance.now(), ...hooks, onLoaded };
    const found = await restartingSearch(round, all, async (now) => {
      const outcome = await searchWith(spec, now, all);
      return withoutFallback(outcome, loadedInfo, toCheck.options);
    });
    return { found: withoutRefuted(found, loadedInfo), loadedInfo };
  } catch (error) {
    throw refusal(file, error);
  }
}

/** A spec that breaks a rule may cause false findings, so they are not named. A driver that dies does not refute one. */
function withoutRefuted(found: SearchResult, run: RunInfo | null): SearchResult {
  const { unconfirmed, ...others } = found;
  const isRefused =
    found.failure !== null && found.failure.kind !== "system" && run?.implementation === undefined;
  return isRefused ? others : found;
}

/** Converts an error from loading or searching the spec into the error to show to the user. */
function refusal(file: string, error: unknown): unknown {
  if (error instanceof RefusedSpec)
    return error.cause === NEEDS_REDUCE ? new ReduceNeeded() : thrownFrom(error.cause as ErrorData);
  return error instanceof NeverLoaded ? neverLoaded(file) : strayError(error);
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
