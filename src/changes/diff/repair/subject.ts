/** Checks one of the two versions, the bug or the repair, in one model. */

import { shellCommand } from "../../../base/os/shell.ts";
import { withValues } from "../../../check/options/changes.ts";
import { allowingReduce } from "../../../check/options/implied-reduce.ts";
import { optionWords, parameterWords } from "../../../check/options/option-words.ts";
import { type CheckedOptions, checkOptions, type RawOptions } from "../../../check/options/options.ts";
import { isOneModelByDefault } from "../../../check/options/several-sizes.ts";
import type { CommandHooks } from "../../../check/run/check.ts";
import type { Violation } from "../../../engine/step/trace.ts";
import { assumptionsOf } from "../../../report/assumptions.ts";
import { judgementOf } from "../../../report/conclusion.ts";
import { progressLine } from "../../../report/progress/progress.ts";
import type { SizeRow } from "../../../report/sizes.ts";
import type { ParameterAssignment } from "../../../search/bounds/declare.ts";
import type { SearchResult } from "../../../search/result.ts";
import type { CheckedVersion, VersionThread } from "../diff-version.ts";
import type { GivenParameters } from "../diff-worker.ts";
import type { RepairCheck, RepairSearch } from "./repair-report.ts";

export interface VersionUnderTest {
  /** The spec is already loaded. */
  readonly thread: VersionThread;
  readonly parameters: GivenParameters;
  /** The options of an exhaustive search. */
  readonly options: RawOptions;
  /** Whether walks replace that search. Only the bug has this field. */
  readonly simulates?: boolean;
  /** Set for the bug. A stall in a walk is its failure. */
  readonly isBug?: true;
}

export interface BugAndRepair {
  readonly bug: VersionUnderTest;
  readonly repair: VersionUnderTest;
}

/** Values that replace the given parameters in both versions. */
export type ParameterOverrides = Readonly<Record<string, number>>;

export interface CheckedSubject extends CheckedVersion {
  readonly parameters: GivenParameters;
  /** The first violation. A stall is no proof, so the repair has that failure only if its ordinary search is undecided. */
  readonly failure: Violation | null;
  /** The values of the size that has failed, if the scheduler has chosen another one. `parameters` include them. */
  readonly resized: ParameterOverrides;
  readonly summary: RepairCheck & { readonly search: RepairSearch };
}

/** The checks of both versions in one model, in which the bug fails. */
export interface BothChecked {
  readonly bug: CheckedSubject;
  readonly repair: CheckedSubject;
}

/** The report shows no trace, so a check need not compare one with a repair, or lower its parameters. */
export const HOOKS: CommandHooks = {
  adjust: (all) => allowingReduce({ ...all, holding: null, skipsLowering: true }),
};

export function fitOf({ thread, parameters, options }: VersionUnderTest, changes: ParameterOverrides) {
  return thread.call(
    "fit",
    withValues(parameters, changes),
    checkOptions(options, "command").search.properties,
  );
}

export async function bothAccept(
  { bug, repair }: BugAndRepair,
  changes: ParameterOverrides,
): Promise<boolean> {
  return (await fitOf(bug, changes)) !== "refused" && (await fitOf(repair, changes)) !== "refused";
}

/** Returns the subject with the options of a plain check, which also covers deadlocks and temporal properties. */
export function withoutReduce(subject: VersionUnderTest): VersionUnderTest {
  const { reduce, ...options } = subject.options;
  return { ...subject, options };
}

/** Runs an exhaustive search. `reduces` adds `--reduce` to the options. */
export function searchSubject(
  subject: VersionUnderTest,
  changes: ParameterOverrides,
  reduces: boolean,
): Promise<CheckedSubject> {
  const searched = reduces ? withReduce(subject) : subject;
  return check({ ...searched, parameters: withValues(subject.parameters, changes) });
}

/** The reduced search checks no deadlock, and replaces --skip-idle. */
export function withReduce(subject: VersionUnderTest): VersionUnderTest {
  const { deadlock, skipIdle, ...common } = subject.options;
  return { ...subject, options: { ...common, reduce: true } };
}

/**
 * Runs the check that the printed command runs: with its other sizes, its types and its doubts. If an entry of the spec's
 * `checks` is out of reach, the report names it, and the printed command has only the main size.
 */
export function checkAsCommand(
  subject: VersionUnderTest,
  changes: ParameterOverrides,
): Promise<CheckedSubject> {
  const { notePolicy = { allowed: [] } } = subject.thread;
  const sizes = isOneModelByDefault() ? "main" : "several";
  // A check in a thread names every parameter, and only the others may rise.
  const parameters = withValues(subject.parameters, changes);
  return scheduleSubject(subject, changes, {
    sizes,
    parameters,
    caller: "command",
    types: null,
    notePolicy,
    fallsBack: "entries",
  });
}

/** Searches with the scheduler of the plain command. */
export function scheduleSubject(
  subject: VersionUnderTest,
  changes: ParameterOverrides,
  settings: Partial<CheckedOptions>,
): Promise<CheckedSubject> {
  const adjust: CommandHooks["adjust"] = (all) => ({ ...HOOKS.adjust!(all), ...settings });
  return check({ ...subject, parameters: withValues(subject.parameters, changes) }, { adjust });
}

/** Simulates the same model. `added` has further options of the simulation. */
export async function walkSubject(
  subject: VersionUnderTest,
  changes: ParameterOverrides,
  added: RawOptions = {},
): Promise<CheckedSubject> {
  const { thread } = subject;
  const { reduce, skipIdle, ...common } = subject.options;
  const given = withValues(subject.parameters, changes);
  const skipsDeadlocks = reduce || skipIdle || (await fitOf(subject, changes)) === "unlimited";
  return check({
    ...subject,
    parameters: withValues(given, (await thread.call("profile", given)).searchValues),
    options: { ...common, ...(skipsDeadlocks ? { deadlock: false } : {}), simulate: true, ...added },
  });
}

async function check(subject: VersionUnderTest, hooks = HOOKS): Promise<CheckedSubject> {
  const { thread, parameters, options } = subject;
  const progress = progressLine(process.stderr, { name: commandOf(subject) });
  const all = { ...options, continue: false, onProgress: progress.show };
  return summarized(subject, await thread.check(parameters, all, hooks).finally(progress.clear));
}

export function summarized(asked: VersionUnderTest, checked: CheckedVersion): CheckedSubject {
  const { run, result } = checked;
  const rows = run.sizes?.rows ?? [];
  const role = rows.find(({ isReported }) => isReported)?.role ?? "main";
  const resized = changedValues(checked.values, run.parameters);
  const subject = {
    ...asked,
    parameters: withValues(asked.parameters, resized),
    options: optionsOfRow(role, asked),
  };
  const [first = null] = result.violations;
  const failure = first?.kind === "no-progress" && !asked.isBug && role !== "progress" ? null : first;
  const repeat = failure === null ? undefined : result.simulation?.repeat;
  const unreached = unreachedIn(result);
  const lost =
    failure === null ? rows.flatMap(({ isLost, name, label }) => (isLost ? (name ?? label) : [])) : [];
  const command = commandOf(
    role === "declared" ? asked : { ...subject, options: { ...subject.options, repeat } },
  );
  const summary = {
    verdict: judgementOf(result).verdict,
    ...(failure === null && result.stopped?.by === "bounds" && { isUndecided: true as const }),
    failure: failure && failureSummary(failure),
    ...(unreached.length > 0 && { unreached }),
    search: searchOf(checked, asked.options),
    ...(role === "reduced" && { earlierSearch: "ordinary" as const }),
    isReduced: result.reduce?.applied === true,
    assumed: assumptionsOf(run, result),
    ...(lost.length > 0 && { lost }),
    command: asked.thread.source.root === null ? command + (lost.length > 0 ? " --one-model" : "") : null,
  };
  return { ...checked, parameters: subject.parameters, resized, failure, summary };
}

function changedValues(asked: ParameterAssignment, searched: ParameterAssignment): ParameterOverrides {
  return Object.fromEntries(
    Object.entries(searched).flatMap(([name, value]) =>
      typeof value === "number" && value !== (asked[name] ?? 0) ? [[name, value]] : [],
    ),
  );
}

/** Returns the options that repeat the deciding row of a check. */
function optionsOfRow(role: SizeRow["role"], subject: VersionUnderTest): RawOptions {
  const { reduce, skipIdle, ...ordinary } = subject.options;
  if (role === "main") return subject.options;
  if (role === "reduced") return { ...ordinary, deadlock: undefined, reduce: true };
  if (role === "progress") return { ...ordinary, simulate: true, requireProgress: true };
  return role === "bug-finder" ? { ...ordinary, simulate: true } : ordinary;
}

export function failureSummary({ property, trace }: Violation): RepairCheck["failure"] {
  return { name: property, steps: trace.length - 1 };
}

/** Returns the goals that a full search has not reached. */
export function unreachedIn({ verdict, properties }: SearchResult): string[] {
  return verdict === "unreached"
    ? properties.flatMap((one) => (one.verdict === "unreached" ? one.name : []))
    : [];
}

function commandOf({ thread, parameters, options }: VersionUnderTest): string {
  const words = optionWords(options, ({ decides }) => decides === "search");
  return shellCommand([thread.source.name, ...parameterWords(parameters), ...words]);
}

/** A simulation starts with an ordinary search, which decides a small model alone. */
function searchOf({ run, result }: CheckedVersion, { repeat }: RawOptions): RepairSearch {
  if (repeat !== undefined) return "trace";
  if (result.simulation !== undefined) return "walks";
  if (result.reduce?.applied !== true) return "ordinary";
  return run.unlimitedRounds === undefined ? "reduced" : "any-rounds";
}
