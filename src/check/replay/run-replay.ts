/** Runs one replay, from steps to report, for `dscheck replay` and `replay()`. */

import { EXIT, UserError, wrongOption } from "../../base/errors.ts";
import { isPackaged } from "../../base/os/packaged.ts";
import { shellCommand } from "../../base/os/shell.ts";
import {
  CLAIMS,
  claimedFinding,
  judge,
  type OnState,
  runScenario,
  type Scenario,
  type ScenarioClaim,
  ScenarioError,
  type ScenarioRun,
} from "../../engine/step/scenario.ts";
import { Stepper } from "../../engine/step/stepper.ts";
import type { Violation } from "../../engine/step/trace.ts";
import { withRelevance } from "../../engine/step/trace-step.ts";
import { scenarioOf } from "../../report/claim.ts";
import { amended } from "../../report/conclusion.ts";
import { emptyResult } from "../../report/formats/failed-run.ts";
import { checkReport, SCHEMA_VERSION } from "../../report/formats/json.ts";
import { type ReplayFinding, type ReplayReport, replayedSteps } from "../../report/formats/replay-json.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import { useNotation } from "../../report/notation.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { muted } from "../../sanitizer/patches/spec-console.ts";
import type { SearchResult } from "../../search/result.ts";
import type { Spec } from "../../spec/define-spec.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import { EvaluationError, ParameterError, RuleError } from "../../spec/errors.ts";
import type { Model } from "../../spec/model/model.ts";
import { type ParameterValue, readParameter } from "../../spec/parameters.ts";
import { inlineSourceMap } from "../debug/inline-map.ts";
import { RealCalls } from "../debug/real-calls.ts";
import { stackInSource } from "../debug/source-stack.ts";
import { noteDeclarations } from "../doubts/declared-doubts.ts";
import { exitCodeOfError } from "../errors/exit-code.ts";
import { placeInSpec } from "../load/bundle.ts";
import { type LoadedFile, loadSpec } from "../load/load-spec.ts";
import { declaredInSource, sourcePlace, stepsInSource, subformulaInSource } from "../load/source-map.ts";
import { specPath } from "../load/spec-path.ts";
import type { InheritedName } from "../options/inherited.ts";
import { optionWords, parameterWords } from "../options/option-words.ts";
import { type Caller, type CheckedOptions, checkOptions, type RawOptions } from "../options/options.ts";
import { givenParameters } from "../options/options-for-spec.ts";
import { restoredFiles, type TlaFiles } from "../options/tla-files.ts";
import { declaredBy, runInfo } from "../prepare/model-info.ts";
import { hasAction, parametersForSteps } from "./former-model.ts";
import { scenarioError } from "./scenario-errors.ts";
import { fitsExactly, modelForScenario, shortcutsForScenario } from "./scenario-model.ts";

/** The subject of an error in a scenario: a parameter, a step number (0 is the initial state), or the `expect` line. */
export type ScenarioPart = { readonly parameter: string } | { readonly step: number } | "expect";

export interface ReplayRequest {
  /** The names that the overrides have lost on their way to this thread. */
  readonly inherited?: readonly InheritedName[];
  readonly spec: string | URL;
  /** TLA+ only. The paths are relative to the spec's directory. */
  readonly files?: TlaFiles;
  readonly parameters: Readonly<Record<string, ParameterValue>>;
  readonly scenario: Scenario;
  readonly claim: ScenarioClaim | null;
  /** Do not fail if the recorded state values differ from the spec's. Follow just the recorded steps instead. */
  readonly mayDiffer?: boolean;
  /** Whether another version of dscheck recorded the trace. */
  readonly isOfOtherVersion?: boolean;
  /** The release that wrote the steps, if they come from a generated test. */
  readonly writtenBy?: string;
  /** The scenario's path, formatted for display; null if the steps do not come from a file. */
  readonly source: string | null;
  /** Returns an error prefix such as `file:12: ` for a part of the scenario. Absent if there is no file. */
  readonly placeOf?: (part: ScenarioPart) => string;
  /** Returns how many of the steps to take. By default, the replay takes all. */
  readonly lengthWith?: (stepper: Stepper) => number;
  /** If set, the steps are repeated for a debugger that attaches to this port. */
  readonly inspectorPort?: number;
  /** Whether the report has the full state at every step. */
  readonly fullStates: boolean;
}

/** The fields of a request that are read from a scenario or a recorded trace. */
export type FileRequest = Omit<ReplayRequest, "fullStates">;

const nowhere = (): string => "";

export interface ReplayRun {
  readonly report: ReplayReport;
  /** The trace, with the violation at its end, if there is one. */
  readonly ending: Violation;
  /** The input for the report formats that print or draw the trace. */
  readonly input: ReportInput;
}

/** Runs a replay. `overrides` sets spec parameters. Throws a UserError for wrong inputs or impossible steps. */
export async function runReplay(
  request: ReplayRequest,
  overrides: RawOptions,
  caller: Caller,
): Promise<ReplayRun> {
  const options = checkOptions(overrides, caller);
  const files = filesOf(request, options);
  const { inspectorPort } = request;
  const isInspected = inspectorPort !== undefined;
  using loaded = await loadSpec(request.spec, files, isInspected ? inlineSourceMap : undefined);
  const { spec } = loaded;
  checkParameters(spec, request);
  const given = givenParameters(spec, { ...options, inherited: request.inherited ?? [] });
  const asked = loaded.resolve({ ...request.parameters, ...given });
  const current = loaded.instantiate(asked);
  const parameters = parametersForSteps(loaded, asked, current, request);
  const overridden = Object.entries(given)
    .filter(([name]) => parameters[name] !== scenarioValue(spec, request, name))
    .map(([parameter]) => ({
      parameter,
      scenario: Object.hasOwn(request.parameters, parameter) ? request.parameters[parameter] : null,
      used: parameters[parameter],
    }));
  const usual = parameters === asked ? current : loaded.instantiate(parameters);
  const shortcutsOn = shortcutsForScenario((on) => loaded.instantiate(parameters, [], on), usual, request);
  const instantiate = (): Model => loaded.instantiate(parameters, [], shortcutsOn);
  const exact = modelForScenario(shortcutsOn.length === 0 ? usual : instantiate(), instantiate, request);
  useNotation(declaredBy(exact));
  checkNames(spec, exact, request);
  // A new version of dscheck may change the variables of a packaged spec, and the user cannot undo that. So allow the
  // recorded values to differ.
  const isUpgraded = request.isOfOtherVersion === true && loaded.bundle.inputs.some(isPackaged);
  const stepsOnly = (request.mayDiffer === true || isUpgraded) && !fitsExactly(exact, request.scenario);
  const followed = { ...request, scenario: { ...request.scenario, stepsOnly } };
  const model = stepsOnly ? modelForScenario(instantiate(), instantiate, followed) : exact;
  noteDeclarations(model, loaded.bundle);
  const stepper = new Stepper(model);
  const steps = request.scenario.steps.slice(0, request.lengthWith?.(stepper));
  const calls = new RealCalls(stepper);
  const take = () =>
    takeSteps(stepper, { ...followed, scenario: { ...followed.scenario, steps } }, calls.add);
  const replayed = isInspected ? muted(take) : take();
  const applied = { ...options, files, given: { ...options.given, ...files } };
  // Omit `startAfter`, because its doubt in a trace is about a search.
  const { startAfter: _, ...info } = runInfo(loaded, model, parameters, applied);
  const declared = declaredInSource(info.declared, loaded.bundle);
  const run = { ...info, declared, command: commandFor(followed, options) };
  const finished = assembled(run, loaded, model, replayed, followed, overridden);
  if (isInspected) {
    const { inspectCalls } = await import("../debug/inspect.ts");
    const repeated = muted(() => calls.endingIn(finished.ending));
    await inspectCalls(repeated, stepper, inspectorPort);
  }
  return finished;
}

/** Returns the configuration, libraries and message fields of a TLA+ spec. The options take precedence over the scenario. */
export function filesOf({ spec, files = {} }: FileRequest, options: CheckedOptions): TlaFiles {
  return { ...files, ...restoredFiles(specPath(spec), files), ...options.files };
}

/** Takes the steps of a scenario. Throws a UserError if a step cannot be taken. */
export function takeSteps(
  stepper: Stepper,
  { scenario, placeOf = nowhere }: FileRequest,
  onState?: OnState,
): ScenarioRun {
  try {
    return runScenario(stepper, scenario, onState);
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw stepError(error);
    throw scenarioError(error, scenario, placeOf({ step: error.step }));
  }
}

/** Converts a spec error that belongs to no step into a UserError. Returns other errors unchanged. */
export function stepError(error: unknown): unknown {
  if (error instanceof EvaluationError) return new UserError(exitCodeOfError(error), error.message);
  const place = error instanceof RuleError ? placeInSpec(error) : null;
  return place === null ? error : new UserError(EXIT.rule, `${place}: ${(error as RuleError).message}`);
}

function scenarioValue(spec: Spec, { parameters }: ReplayRequest, name: string): ParameterValue {
  const parameter = spec.parameterNamed(name)!;
  return readParameter(name, parameter, parameters[name] ?? parameter.default);
}

/** Throws a UserError if the scenario sets an unknown parameter or an invalid value. */
export function checkParameters(spec: Spec, { parameters, placeOf = nowhere }: FileRequest): void {
  for (const [parameter, value] of Object.entries(parameters)) {
    const place = placeOf({ parameter });
    try {
      // Skip a parameter that the spec lists as removed. `withoutRemoved` throws if `value` has no equivalent now.
      if (!Object.hasOwn(spec.withoutRemoved({ [parameter]: value }), parameter)) continue;
      const declared = spec.parameterNamed(parameter);
      if (declared === null)
        throw wrongOption(
          `${place}${spec.name} has no parameter ${parameter}${didYouMean(parameter, Object.keys(spec.parameters))}`,
        );
      readParameter(parameter, declared, value);
    } catch (error) {
      if (error instanceof ParameterError) throw wrongOption(`${place}${error.message}`);
      throw error;
    }
  }
}

/** Throws a UserError if the scenario names an action or property that the spec does not declare. */
export function checkNames(
  spec: Spec,
  model: Model,
  { scenario, claim, placeOf = nowhere }: FileRequest,
): void {
  const actions = model.actions.map(({ name }) => name);
  for (const [at, { action }] of scenario.steps.entries()) {
    if (hasAction(model, action)) continue;
    const name = action.replace(/\(.*$/s, "");
    throw wrongOption(
      `${placeOf({ step: at + 1 })}step ${at + 1}: ${spec.name} has no action ${name}${didYouMean(name, actions)}`,
    );
  }
  if (claim === null || claim.name === null) return;
  const named = (...kinds: readonly string[]): string[] =>
    model.properties.filter(({ kind }) => kinds.includes(kind)).map(({ name }) => name);
  const known =
    claim.outcome === "reached"
      ? named("reachable")
      : claim.outcome === "violated"
        ? [...named("invariant", "step"), ...actions]
        : [...named("invariant", "step", "reachable"), ...actions];
  if (!known.includes(claim.name))
    throw wrongOption(
      `${placeOf("expect")}expect ${claim.text}: ${spec.name} has no property or action named ${claim.name} that can have this outcome${didYouMean(claim.name, known)}`,
    );
}

/** Parses a claim; returns null if the text is not one of `CLAIM_FORMS`. */
export function parseClaim(text: string): ScenarioClaim | null {
  const [word, ...rest] = text.split(":");
  const outcome = CLAIMS.find((known) => known === word);
  const name = rest.length === 0 ? null : rest.join(":").trim();
  if (outcome === undefined || name === "") return null;
  if (name !== null && (outcome === "holds" || outcome === "deadlock")) return null;
  if (name === null && outcome === "reached") return null;
  return { outcome, name, text };
}

export const CLAIM_FORMS = "holds, violated[:NAME], reached:NAME, deadlock or throws[:NAME]";

function assembled(
  run: RunInfo,
  loaded: LoadedFile,
  model: Model,
  replayed: ScenarioRun,
  request: ReplayRequest,
  overridden: ReplayReport["overridden"],
): ReplayRun {
  const { claim, fullStates } = request;
  const claimed = claim === null ? null : claimedFinding(replayed, claim);
  // Mark as relevant only the steps that affect the claimed failure, even if other properties fail too.
  const marked = claimed === null ? replayed.trace : withRelevance(replayed.trace, claimed.reads);
  const trace = stepsInSource(marked, loaded.bundle);
  const findings = replayed.findings.map(
    ({ step, kind, name, question, instance, message, explanation, location, reads }): ReplayFinding => ({
      step,
      kind,
      property: name,
      ...(question === undefined ? {} : { question }),
      instance,
      message: loaded.bundle.rewrite(message),
      ...(explanation && { explanation }),
      location: sourcePlace(location, loaded.bundle),
      reads,
    }),
  );
  const why = claim === null ? null : judge(replayed, claim);
  const met = why === null;
  const expected = claim === null ? null : { outcome: claim.text, met };
  const exitCode = met ? EXIT.ok : EXIT.different;
  const found = claimed ?? replayed.findings.find(({ step }) => step === trace.length - 1);
  const failed = found && findings[replayed.findings.indexOf(found)];
  const goal = claim?.outcome === "reached" && met ? claim.name! : null;
  const goalAt = model.properties.find(({ name }) => name === goal)?.location ?? null;
  const ending: Violation =
    failed === undefined
      ? { ...scenarioOf(trace), property: goal ?? "", location: sourcePlace(goalAt, loaded.bundle) }
      : {
          ...failed,
          trace,
          ...(found?.stack && { stack: stackInSource(found.stack, loaded.bundle) }),
          ...(found?.failedStep && { failedStep: found.failedStep }),
          ...(found?.cannotEnd && { cannotEnd: true }),
          ...(found?.explanation && { explanation: found.explanation }),
          ...(found?.falseConjunct && { falseConjunct: subformulaInSource(found.falseConjunct) }),
        };
  const result = resultOf(ending);
  const report: ReplayReport = {
    dscheck: run.version,
    schemaVersion: SCHEMA_VERSION,
    spec: run.spec,
    file: run.file,
    ...run.files,
    scenario: request.source,
    command: request.source === null ? null : run.command,
    parameters: run.parameters,
    overridden,
    trace: replayedSteps(trace, findings, run.networks, fullStates),
    findings,
    reached: replayed.reached,
    outside: replayed.outside,
    ...(request.scenario.stepsOnly === true && { differences: replayed.differences }),
    expected: expected === null ? null : { ...expected, why },
    error: null,
    exitCode,
  };
  const checked = checkReport(run, result, { exitCode, error: null, expected }, fullStates);
  return { report, ending, input: { run, result, expected, fullStates, report: checked, replay: report } };
}

/** Wraps the trace in a SearchResult, as if a search had found it. The result says nothing about other states. */
function resultOf(ending: Violation): SearchResult {
  const empty = emptyResult();
  const states = { ...empty.states, depth: ending.trace.length - 1 };
  return amended(empty, { workers: 1, states, violations: [ending] });
}

function commandFor(
  { source, scenario }: ReplayRequest,
  { parameters, files, notePolicy }: CheckedOptions,
): string {
  const stepsOnly = scenario.stepsOnly === true ? ["--steps-only"] : [];
  return shellCommand([
    "replay",
    source ?? "",
    ...stepsOnly,
    ...parameterWords(parameters),
    ...optionWords({ ...files, strict: notePolicy?.isStrict, allowNotes: notePolicy?.allowed }),
  ]);
}
