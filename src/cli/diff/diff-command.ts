/** `dscheck diff`: what changed between two versions of a spec, in verdicts and in behaviours. */

import { writeFileSync } from "node:fs";
import { EXIT, UserError } from "../../check/errors.ts";
import { specPath } from "../../check/load/spec-path.ts";
import { refuseTla } from "../../check/load/tla-files.ts";
import { wrongOption } from "../../check/options/options.ts";
import { displayPath } from "../../check/paths.ts";
import { interrupted, interruptible, stopHandlingInterrupts } from "../../check/system/interrupt.ts";
import { removeDirectory, temporaryDirectory } from "../../check/system/temporary-directory.ts";
import { type Paint, paintFor } from "../../report/text/style.ts";
import { TEMPORAL_KINDS } from "../../spec/model/definitions.ts";
import { wholeNumber } from "../../spec/numbers.ts";
import type { Arguments } from "../arguments.ts";
import { reportTargets, type Target } from "../check/report-files.ts";
import { fileAtRevision } from "../git-revision.ts";
import { resources } from "../raw-options.ts";
import { jsonText, paint, print, width } from "../terminal.ts";
import { type DiffInput, type DiffReport, type DirectionInput, diffReport } from "./behaviour-diff.ts";
import { type TransitionSystem, withCommonLabels } from "./behaviours.ts";
import { textChanges } from "./declared-texts.ts";
import { type DeclaringSide, parameterChanges, sidesParameters } from "./diff-parameters.ts";
import { type CheckedVersion, type VersionSource, VersionThread } from "./diff-version.ts";
import type { ExploredVersion, SpecCode } from "./diff-worker.ts";
import { type Inclusion, inclusionInParts } from "./inclusion.ts";
import { checkObservation, type Observation, parseObservation } from "./observation.ts";

const STATES_MAX = 200_000;
const PAIRS_MAX = 1_000_000;

const PROPERTY_KINDS = ["invariant", "step", "reachable", ...TEMPORAL_KINDS];

/** Ids of states and pairs must fit into numbers and tables. */
const LIMIT_MAX = 10_000_000;

export async function diffCommand(given: Arguments, json: boolean): Promise<number> {
  const targets = await diffTargets(given);
  const observation = parseObservation(given.values.get("observe") ?? []);
  const limits = {
    states: limitOf(given, "max-states", STATES_MAX),
    pairs: limitOf(given, "max-pairs", PAIRS_MAX),
  };
  const scratch = temporaryDirectory("dscheck-diff");
  const sources = versionSources(given, scratch);
  interruptible();
  const input = await compare(given, observation, limits, sources);
  removeDirectory(scratch);
  await stopHandlingInterrupts();
  const report = diffReport(input);
  let printed = json ? jsonText(report) : await textOf(input, report, paint(), width());
  for (const { kind, file } of targets) {
    const text = await reportText(kind, input, report);
    if (file === "-") printed += text;
    else writeReport(file, text);
  }
  await print(printed);
  return report.exitCode;
}

// --- what is compared ----------------------------------------------------------------------------------

function versionSources(
  { specs, values }: Arguments,
  scratch: string,
): readonly [VersionSource, VersionSource] {
  const base = values.get("base")?.[0];
  const [first = "", second] = specs;
  if (base === undefined) {
    if (second === undefined)
      throw wrongOption("diff needs two spec files, or one and --base REVISION; see dscheck diff --help");
    return [fileSource("old", first), fileSource("new", second)];
  }
  if (second !== undefined)
    throw wrongOption(
      `--base ${base} takes the old version from git, so only one file can be named; remove ${first}`,
    );
  const newer = fileSource("new", first);
  const { path, root } = fileAtRevision(newer.path, base, scratch);
  const name = path.slice(root.length + 1).replaceAll("\\", "/");
  return [{ side: "old", path, name: `${base}:${name}`, root: { path: root, name: base } }, newer];
}

function fileSource(side: "old" | "new", given: string): VersionSource {
  refuseTla(given, "diff", "to compare behaviours, check one spec as a PROPERTY of the other");
  const path = specPath(given);
  return { side, path, name: displayPath(path), root: null };
}

function limitOf({ values }: Arguments, name: "max-states" | "max-pairs", otherwise: number): number {
  const text = values.get(name)?.[0];
  if (text === undefined) return otherwise;
  const count = wholeNumber(text);
  if (count === null) throw wrongOption(`--${name}: ${JSON.stringify(text)} is not a whole number`);
  if (count < 1 || count > LIMIT_MAX)
    throw wrongOption(`--${name}: ${count} is out of range; choose 1 to ${LIMIT_MAX}`);
  return count;
}

// --- comparing -----------------------------------------------------------------------------------------

async function compare(
  given: Arguments,
  observation: Observation,
  limits: DiffInput["limits"],
  sources: readonly [VersionSource, VersionSource],
): Promise<DiffInput> {
  const started = performance.now();
  const threads = sources.map((source) => new VersionThread(source)) as [VersionThread, VersionThread];
  const [older, newer] = threads;
  try {
    const sides: DeclaringSide[] = [];
    for (const thread of threads) {
      const { parameters } = await thread.load();
      sides.push({ side: thread.source.side, label: thread.label, parameters });
    }
    const [oldSide, newSide] = sides as [DeclaringSide, DeclaringSide];
    const parameters = sidesParameters(given, oldSide, newSide);
    const options = {
      ...resources(given),
      maxStates: limits.states,
      deadlock: !given.flags.has("no-deadlock"),
    };
    // The checks run one after the other, as each uses all workers and may use all memory.
    const oldCheck = await older.check({ given: parameters.old, options });
    const newCheck = await newer.check({ given: parameters.new, options });
    checkObservation(observation, [
      { label: older.label, declared: namesIn(oldCheck) },
      { label: newer.label, declared: namesIn(newCheck) },
    ]);
    const namesNetworks = [oldCheck, newCheck].some(({ run }) => run.networks.length > 1);
    const request = { observation, namesNetworks, statesMax: limits.states };
    const explored = await Promise.all([older.explore(request), newer.explore(request)]);
    checkSeen(explored, [older.label, newer.label]);
    const [oldSystem, newSystem] = withCommonLabels(explored[0].system, explored[1].system);
    return {
      old: { name: older.source.name, ...oldCheck, behaviours: sizeOf(oldSystem) },
      new: { name: newer.source.name, ...newCheck, behaviours: sizeOf(newSystem) },
      observe: observation.items,
      given: givenTexts(given),
      limits,
      parameters: parameterChanges(
        { ...oldSide, values: oldCheck.run.parameters },
        { ...newSide, values: newCheck.run.parameters },
      ),
      code: codeChanges(oldCheck.code, newCheck.code),
      gained: await direction(newer, newSystem, oldSystem, limits.pairs),
      lost: await direction(older, oldSystem, newSystem, limits.pairs),
      seconds: (performance.now() - started) / 1000,
    };
  } finally {
    await Promise.all(threads.map((thread) => thread.end()));
  }
}

/**
 * Returns what differs in the code. Actions and properties that only one version has are left out: they are listed with
 * the others of their kind.
 */
function codeChanges(before: SpecCode, after: SpecCode): DiffInput["code"] {
  const declared = new Set<string>(["action", ...PROPERTY_KINDS]);
  const functions = textChanges(before.texts, after.texts).filter(
    ({ kind, change }) => change === "text" || !declared.has(kind),
  );
  return { differs: before.hash !== after.hash, functions };
}

function namesIn({ run }: CheckedVersion): { actions: string[]; variables: string[] } {
  const { actions, variables } = run.declared;
  return { actions: actions.map(({ name }) => name), variables: variables.map(({ name }) => name) };
}

/** Rejects `--observe` items that never occur. A field must occur in both versions, a message type in at least one. */
function checkSeen(explored: readonly ExploredVersion[], labels: readonly [string, string]): void {
  if (explored.some(({ system }) => !isComplete(system))) return;
  const [inOld, inNew] = explored.map(({ unseen }) => unseen) as [readonly string[], readonly string[]];
  for (const [unseen, label] of [[inOld, labels[0]] as const, [inNew, labels[1]] as const])
    for (const item of unseen)
      if (item.startsWith("variable:"))
        throw wrongOption(`--observe ${item}: in ${label} this field is in no reachable state`);
      else if (inOld.includes(item) && inNew.includes(item))
        throw wrongOption(`--observe ${item}: in neither version is a message of this type sent or received`);
}

function isComplete({ expandedCount, stateCount }: TransitionSystem): boolean {
  return expandedCount === stateCount;
}

function sizeOf(system: TransitionSystem): { states: number; steps: number; isComplete: boolean } {
  // Without the states 0 and 1, and without the steps to the initial states.
  const steps = system.label.length - system.firstStep[1];
  return { states: system.stateCount - 2, steps, isComplete: isComplete(system) };
}

function givenTexts({ values }: Arguments): string[] {
  const nodes = (values.get("nodes") ?? []).map((value) => `nodes=${value}`);
  const faults = (values.get("faults") ?? []).flatMap((text) => text.split(","));
  return [...nodes, ...(values.get("set") ?? []), ...faults];
}

/**
 * Compares two systems in pieces. It runs in this thread and may take minutes, and an interrupt must be able to end it.
 */
async function compared(a: TransitionSystem, b: TransitionSystem, pairsMax: number): Promise<Inclusion> {
  const comparing = inclusionInParts(a, b, pairsMax);
  for (;;) {
    const { done, value } = comparing.next();
    if (done === true) return value;
    await new Promise((resume) => setImmediate(resume));
    if (interrupted.aborted)
      throw new UserError(EXIT.interrupted, "interrupted while behaviours were compared; no verdict");
  }
}

/** Finds behaviours that the version of `thread` has and the other has not. */
async function direction(
  thread: VersionThread,
  system: TransitionSystem,
  other: TransitionSystem,
  pairsMax: number,
): Promise<DirectionInput> {
  const { pairs, undecided, difference } = await compared(system, other, pairsMax);
  if (difference === null) return { pairs, undecided, difference };
  const { word, path, instead, isShortest } = difference;
  const trace = await thread.trace(path);
  const textsOf = (labels: readonly number[]): string[] => labels.map((label) => system.labels[label]);
  return {
    pairs,
    undecided,
    difference: { word: textsOf(word), instead: textsOf(instead).sort(), isShortest, trace },
  };
}

// --- reports -------------------------------------------------------------------------------------------

const KINDS = ["text", "json", "markdown"];

async function diffTargets(given: Arguments): Promise<Target[]> {
  const targets = await reportTargets(given);
  for (const { kind, file } of targets)
    if (!KINDS.includes(kind))
      throw wrongOption(
        `--report ${kind}=${file}: ${kind} tells one check; of a comparison there are ${KINDS.join(", ")}`,
      );
  return targets;
}

async function textOf(input: DiffInput, report: DiffReport, paint: Paint, width: number): Promise<string> {
  const { behaviourDiffText } = await import("./behaviour-diff-text.ts");
  return behaviourDiffText(input, report, { paint, width, fullStates: false, quiet: false });
}

async function reportText(kind: string, input: DiffInput, report: DiffReport): Promise<string> {
  if (kind === "json") return jsonText(report);
  if (kind === "text") return textOf(input, report, paintFor(false), 80);
  const { behaviourDiffMarkdown } = await import("./behaviour-diff-markdown.ts");
  return behaviourDiffMarkdown(input, report);
}

function writeReport(file: string, text: string): void {
  try {
    writeFileSync(file, text);
  } catch (error) {
    throw new UserError(EXIT.system, `cannot write the report ${file}: ${(error as Error).message}`);
  }
}
