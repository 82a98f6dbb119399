/** `dscheck diff`: compares the verdicts and behaviours of two versions of a spec. */

import { setImmediate } from "node:timers/promises";
import { disposedTogether } from "../../base/disposal.ts";
import { EXIT, UserError, wrongOption } from "../../base/errors.ts";
import { wholeNumber } from "../../base/numbers.ts";
import { interrupted, interruptible, stopHandlingInterrupts } from "../../base/os/interrupt.ts";
import { displayPath } from "../../base/os/paths.ts";
import { removeDirectory, temporaryDirectory } from "../../base/os/temporary-directory.ts";
import {
  type DiffInput,
  type DiffReport,
  type DirectionInput,
  diffReport,
} from "../../changes/diff/behaviour-diff.ts";
import { sizeOf, type TransitionSystem, withCommonLabels } from "../../changes/diff/behaviours.ts";
import { codeChanges } from "../../changes/diff/declared-texts.ts";
import { checkVersions } from "../../changes/diff/diff-checks.ts";
import { type VersionSource, type VersionThread, versionThread } from "../../changes/diff/diff-version.ts";
import { type Inclusion, inclusionInParts } from "../../changes/diff/inclusion.ts";
import type { ObservedItems } from "../../changes/diff/observation.ts";
import { specAtRevision } from "../../changes/revisions/old-spec.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { doubtPolicyIn, resources } from "../../check/command-line/raw-options.ts";
import { emptiedTargets, writeTexts } from "../../check/command-line/report-files.ts";
import { jsonText, paint, print, width } from "../../check/command-line/terminal.ts";
import { policyFor, withDoubts } from "../../check/doubts/conclude.ts";
import { specPath } from "../../check/load/spec-path.ts";
import { LIMITED_REPORTS } from "../../check/options/option-table.ts";
import { refuseTla } from "../../check/options/tla-files.ts";
import { paintFor } from "../../report/text/style.ts";
import { SHORTCUTS_OFF } from "../../spec/shortcuts/switch.ts";
import { behaviourDiffMarkdown, behaviourDiffText } from "./behaviour-diff-text.ts";
import { type DeclaringSide, givenTexts, parameterChanges, sidesParameters } from "./diff-parameters.ts";
import { checkObservation, checkSeen, parseObservation } from "./observe-option.ts";
import { expectOneSpec, reductionsCommand } from "./reductions/reductions-command.ts";
import { scenarioIn, traceOfScenario } from "./repair/given-scenario.ts";
import { checksRepair, repairCommand } from "./repair/repair-command.ts";

const STATES_MAX = 200_000;
const PAIRS_MAX = 1_000_000;

/** The largest value of --max-states and --max-pairs: the ids of states and pairs must fit into keys and tables. */
const LIMIT_MAX = 10_000_000;

export async function diffCommand(given: CommandArguments, json: boolean): Promise<number> {
  if (checksRepair(given)) return checkRepair(given, json);
  if (given.flags.has("reductions")) {
    expectOneSpec(given);
    return reductionsCommand(
      given,
      json,
      fileSource("new", given.spec!),
      limitOf(given, "max-states", STATES_MAX),
    );
  }
  const targets = await emptiedTargets(given, LIMITED_REPORTS.diff, "diff");
  const observation = parseObservation(given.values.get("observe") ?? []);
  const limits = {
    states: limitOf(given, "max-states", STATES_MAX),
    pairs: limitOf(given, "max-pairs", PAIRS_MAX),
  };
  const scratch = temporaryDirectory("dscheck-diff");
  const sources = await versionSources(given, scratch);
  interruptible();
  const input = await compare(given, observation, limits, sources);
  removeDirectory(scratch);
  await stopHandlingInterrupts();
  const report = withDoubts(diffReport(input), input.notes, policyFor(sources[1].path, input.notePolicy));
  const printed = writeTexts(targets, (kind) => reportText(kind, input, report));
  await print((json ? jsonText(report) : behaviourDiffText(input, report, paint(), width())) + printed);
  return report.exitCode;
}

/** The old version has the bug. One file may be both versions, with different parameters. */
async function checkRepair(given: CommandArguments, json: boolean): Promise<number> {
  const scratch = temporaryDirectory("dscheck-diff");
  const scenario = await scenarioIn(given);
  const files = scenario === null ? given.specs : given.specs.with(0, scenario.spec);
  const isOneFile = files.length === 1 && !given.values.has("base");
  const specs = isOneFile ? [files[0], files[0]] : files;
  const exitCode = await repairCommand(given, json, {
    sources: await versionSources({ ...given, specs }, scratch),
    ...(scenario && { traceOf: (bug) => traceOfScenario(scenario, bug) }),
    async load([older, newer], options) {
      const sides = [await declaringSide(older), await declaringSide(newer)] as const;
      const parameters = sidesParameters(given, ...sides, { recorded: scenario?.parameters ?? {} });
      return {
        bug: { thread: older, parameters: parameters.old, options },
        repair: { thread: newer, parameters: parameters.new, options },
      };
    },
  });
  removeDirectory(scratch);
  return exitCode;
}

async function versionSources(
  { specs, values }: CommandArguments,
  scratch: string,
): Promise<readonly [VersionSource, VersionSource]> {
  const base = values.get("base")?.[0];
  const [first = "", second] = specs;
  if (base === undefined) {
    if (second === undefined)
      throw wrongOption("diff needs two specs, or one spec and --base REVISION; see dscheck diff --help");
    return [fileSource("old", first), fileSource("new", second)];
  }
  if (second !== undefined)
    throw wrongOption(
      `--base ${base} takes the old version from git, so diff accepts only one spec file; remove ${first}`,
    );
  const newer = fileSource("new", first);
  const { path, root } = await specAtRevision(newer.path, base, scratch);
  const name = path.slice(root.length + 1).replaceAll("\\", "/");
  return [{ side: "old", path, name: `${base}:${name}`, root: { path: root, name: base } }, newer];
}

function fileSource(side: "old" | "new", given: string): VersionSource {
  refuseTla(given, "diff", "to compare behaviours, check one spec with the other as its PROPERTY");
  const path = specPath(given);
  return { side, path, name: displayPath(path), root: null };
}

function limitOf({ values }: CommandArguments, name: "max-states" | "max-pairs", otherwise: number): number {
  const text = values.get(name)?.[0];
  if (text === undefined) return otherwise;
  const count = wholeNumber(text);
  if (count === null) throw wrongOption(`--${name}: ${JSON.stringify(text)} is not a whole number`);
  if (count < 1 || count > LIMIT_MAX)
    throw wrongOption(`--${name}: ${count} is out of range; expected 1 to ${LIMIT_MAX}`);
  return count;
}

async function compare(
  given: CommandArguments,
  observation: ObservedItems,
  limits: DiffInput["limits"],
  sources: readonly [VersionSource, VersionSource],
): Promise<DiffInput> {
  const started = performance.now();
  const notePolicy = doubtPolicyIn(given);
  await using threads = disposedTogether(sources.map((source) => versionThread(source, { notePolicy })));
  const [older, newer] = threads;
  const [oldSide, newSide] = [await declaringSide(older), await declaringSide(newer)];
  const parameters = sidesParameters(given, oldSide, newSide);
  const options = {
    ...resources(given),
    maxStates: limits.states,
    deadlock: !given.flags.has("no-deadlock"),
  };
  const [oldCheck, newCheck] = await checkVersions(threads, [parameters.old, parameters.new], options);
  const off = newCheck.run.parameters[SHORTCUTS_OFF] ?? oldCheck.run.parameters[SHORTCUTS_OFF];
  const settings = new Set(givenTexts(given).map(({ text }) => text));
  if (off !== undefined) settings.add(`${SHORTCUTS_OFF}=${off}`);
  const sides = [
    { ...oldSide, ...oldCheck },
    { ...newSide, ...newCheck },
  ] as const;
  checkObservation(observation, sides);
  const namesNetworks = [oldCheck, newCheck].some(({ run }) => run.networks.length > 1);
  const explored = await Promise.all(
    threads.map((thread) => thread.call("explore", observation, namesNetworks, limits.states)),
  );
  checkSeen(explored, [older.label, newer.label]);
  const [oldSystem, newSystem] = withCommonLabels(explored[0].system, explored[1].system);
  return {
    old: { name: older.source.name, ...oldCheck, behaviours: sizeOf(oldSystem) },
    new: { name: newer.source.name, ...newCheck, behaviours: sizeOf(newSystem) },
    observe: observation.items,
    given: [...settings],
    limits,
    parameters: parameterChanges(sides),
    code: codeChanges(oldCheck.code, newCheck.code),
    gained: await direction(newer, newSystem, oldSystem, limits.pairs),
    lost: await direction(older, oldSystem, newSystem, limits.pairs),
    // A doubt that only the old version has must not fail the change that repairs it.
    notes: newer.notes.concat(newCheck.run.notes ?? []),
    notePolicy,
    seconds: (performance.now() - started) / 1000,
  };
}

async function declaringSide({ source, label, call }: VersionThread): Promise<DeclaringSide> {
  return { side: source.side, label, parameters: await call("load", source.path) };
}

/** Tests whether `b` has every behaviour of `a`. This may take minutes, so it yields regularly to handle interrupts. */
async function compared(a: TransitionSystem, b: TransitionSystem, pairsMax: number): Promise<Inclusion> {
  const comparing = inclusionInParts(a, b, pairsMax);
  for (;;) {
    const { done, value } = comparing.next();
    if (done === true) return value;
    await setImmediate();
    if (interrupted.aborted)
      throw new UserError(EXIT.interrupted, "interrupted while comparing behaviours; no verdict");
  }
}

/** Searches for a behaviour that `system` has and `other` lacks. `thread` has the spec of `system` loaded. */
async function direction(
  thread: VersionThread,
  system: TransitionSystem,
  other: TransitionSystem,
  pairsMax: number,
): Promise<DirectionInput> {
  const { pairs, undecided, difference } = await compared(system, other, pairsMax);
  if (difference === null) return { pairs, undecided, difference };
  const { word, path, instead, isShortest } = difference;
  const trace = await thread.call("trace", path);
  const textsOf = (labels: readonly number[]): string[] => labels.map((label) => system.labels[label]);
  return {
    pairs,
    undecided,
    difference: { word: textsOf(word), instead: textsOf(instead).sort(), isShortest, trace },
  };
}

function reportText(kind: string, input: DiffInput, report: DiffReport): string {
  if (kind === "json") return jsonText(report);
  return kind === "text"
    ? behaviourDiffText(input, report, paintFor(false), 80)
    : behaviourDiffMarkdown(input, report);
}
