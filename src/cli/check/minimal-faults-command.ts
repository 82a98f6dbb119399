/** `dscheck <spec> --faults ... --minimal-faults`: runs and prints the analysis of minimal-faults.ts. */

import { EXIT, UserError, wrongOption } from "../../base/errors.ts";
import { interrupted, interruptible, stopHandlingInterrupts } from "../../base/os/interrupt.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { commandFeatures, rawOptions } from "../../check/command-line/raw-options.ts";
import { reportTargets } from "../../check/command-line/report-files.ts";
import { documentText, paint, print, width } from "../../check/command-line/terminal.ts";
import { doubtError, judgedDoubts, policyFor, withJudgedDoubts } from "../../check/doubts/conclude.ts";
import { specPath } from "../../check/load/spec-path.ts";
import { SpecThread } from "../../check/load/spec-thread.ts";
import { preparingLimits } from "../../check/load/thread-limits.ts";
import type { ModelProperties } from "../../check/minimal-faults/declared-thread.ts";
import { FaultSearches, optionsWith, wordsOf } from "../../check/minimal-faults/fault-searches.ts";
import {
  combinationsOf,
  DEADLOCK,
  type DeclaredProperty,
  type FaultCounts,
  type MinimalFaults,
  minimalFaults,
} from "../../check/minimal-faults/minimal-faults.ts";
import { commandFor } from "../../check/options/check-words.ts";
import { refuseInMode } from "../../check/options/combinations/refuse.ts";
import {
  type CheckedOptions,
  checkOptions,
  type RawOptions,
  withSelection,
} from "../../check/options/options.ts";
import { isTla } from "../../check/options/tla-files.ts";
import { checkTypes } from "../../check/types/check-types.ts";
import { typeRequest } from "../../check/types/type-request.ts";
import type { DoubtFields } from "../../report/doubts.ts";
import { textOfRun } from "../../report/formats/kinds.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import { paintFor } from "../../report/text/style.ts";
import type { TextOptions } from "../../report/text/trace-text.ts";
import { typeDoubts } from "../../report/type-check.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import { isAny } from "../../spec/faults/amounts.ts";
import { isNameList, namesIn } from "../../spec/selection.ts";
import { failedRun, reportingFailure } from "./failed-reports.ts";
import { writeAnalysis } from "./minimal-faults-reports.ts";
import { type MinimalFaultsReport, minimalFaultsText } from "./minimal-faults-text.ts";

/** The number of combinations is limited because each needs its own search. */
const COMBINATIONS_MAX = 1_000;

interface Outcome {
  readonly report: MinimalFaultsReport;
  /** The searches that the report files describe. Never empty. */
  readonly searches: readonly ReportInput[];
}

export async function minimalFaultsCommand(given: CommandArguments, json: boolean): Promise<number> {
  const targets = await reportTargets(given);
  const outcome = await reportingFailure(given, targets, () => analyse(given, json));
  await stopHandlingInterrupts();
  const { report, searches } = outcome;
  const exitCode = exitCodeOf(report);
  // These options are about a single search, so they add the report of the first decisive one.
  const [shown] = given.flags.has("coverage") || given.flags.has("full-states") ? searches : [];
  const textIn = async (style: Pick<TextOptions, "paint" | "width">): Promise<string> =>
    (shown === undefined ? "" : `${await textOfRun(shown, style)}\n`) + minimalFaultsText(report, style);
  const document = documentText({ ...report, ...(shown && { search: shown.report }), exitCode });
  const text = await textIn({ paint: paintFor(false), width: 80 });
  const printed = await writeAnalysis(targets, { text, json: document, searches });
  if (exitCode === EXIT.interrupted) await print(printed);
  else await print((json ? document : await textIn({ paint: paint(), width: width() })) + printed);
  return exitCode;
}

function exitCodeOf(report: MinimalFaultsReport): number {
  if (interrupted.aborted) return EXIT.interrupted;
  if (report.undecided !== null) return EXIT.stopped;
  if (report.properties.some(({ breaking }) => breaking.length > 0)) return EXIT.different;
  return doubtError(report)?.code ?? EXIT.ok;
}

async function analyse(given: CommandArguments, json: boolean): Promise<Outcome> {
  const raw = rawOptions(given);
  const options = checkOptions(raw, "command");
  const limits = limitsIn(options);
  const tla = isTla(given.spec!) ? { label: given.spec! } : undefined;
  refuseInMode("minimalFaults", { ...commandFeatures(given), tla });
  interruptible();
  const path = specPath(given.spec!);
  const runner = new FaultSearches(path, raw, !json && !given.flags.has("quiet"));
  const [graphFile] = given.values.get("dump-graph") ?? [];
  if (graphFile !== undefined) await (await import("./dump-graph.ts")).dumpGraph(given, graphFile);
  const request = typeRequest(path, options);
  const [compiled, propertiesOf] = await Promise.all([
    request && checkTypes(request, interrupted),
    declaredProperties(path, raw, limits),
  ]);
  const namesProperties = given.values.has("property") || raw.only === "guarantees";
  const others = raw.deadlock !== false && !namesProperties ? [DEADLOCK] : [];
  const analysis = await minimalFaults(limits, { propertiesOf, check: runner.check }, others);
  const types = compiled?.types;
  const coverage = given.flags.has("coverage");
  const decisive = runner.decisive(analysis).map((search) => ({ ...search, coverage }));
  const notes = judgedDoubts(
    [...typeDoubts(types), ...runner.doubts()],
    types,
    policyFor(path, options.notePolicy),
  );
  const searches = inEachSearch(decisive, notes);
  if (runner.unsearched !== null) searches.push(await unsearchedRun(given, runner.unsearched));
  const { breaking, declared, ...found } = analysis;
  const properties = [...breaking].map(([property, combinations]) => ({ property, breaking: combinations }));
  const command = firstCommand(given.spec!, raw, analysis);
  const report = {
    limits,
    fixed: runner.fixed,
    ...(runner.unlimited && { unlimitedFaults: runner.unlimited }),
    ...found,
    properties,
    types,
    ...notes,
    command,
  };
  return { report, searches };
}

/** Gives the doubts of the whole analysis to the last search, so that a report has each of them once. */
function inEachSearch(searches: readonly ReportInput[], doubts: DoubtFields): ReportInput[] {
  return searches.map((search, at) => withJudgedDoubts(search, at === searches.length - 1 ? doubts : {}));
}

/** Stands for the combinations that were not searched. Without it, a report could show only passed searches. */
function unsearchedRun(given: CommandArguments, budgets: FaultCounts): Promise<ReportInput> {
  const [code, why] = interrupted.aborted
    ? [EXIT.interrupted, "was interrupted"]
    : [EXIT.stopped, "reached --max-seconds"];
  const message = `--minimal-faults ${why} before the search with ${wordsOf(budgets).join(" ")}`;
  return failedRun(given, new UserError(code, message));
}

/** Returns the command that prints the first trace; null if no property is violated. */
function firstCommand(spec: string, raw: RawOptions, { breaking, declared }: MinimalFaults): string | null {
  const first = [...breaking].find(([, combinations]) => combinations.length > 0);
  if (first === undefined) return null;
  const [property, [{ faults }]] = first;
  // A deadlock or a failed assertion cannot be selected with --property.
  const properties = declared.includes(property) ? [property] : [];
  return commandFor(spec, optionsWith(faults, withSelection(raw, properties)), false);
}

/**
 * Builds the model for each combination of faults, and returns a function from a combination to its properties. Throws
 * a UserError if a model cannot be built, or if an option names a property that no combination has.
 */
async function declaredProperties(
  path: string,
  raw: RawOptions,
  limits: FaultCounts,
): Promise<(budgets: FaultCounts) => readonly DeclaredProperty[]> {
  const { secondsMax, properties } = checkOptions(raw, "command").search;
  await using thread = new SpecThread<typeof import("../../check/minimal-faults/declared-thread.ts")>(
    new URL("../../check/minimal-faults/declared-thread.js", import.meta.url),
    { limits: preparingLimits(secondsMax) },
  );
  const declaredWith = (budgets: FaultCounts): Promise<ModelProperties> =>
    thread.call("propertiesOf", path, optionsWith(budgets, raw)).catch((error) => {
      if (!(error instanceof UserError)) throw error;
      throw new UserError(error.code, `with ${wordsOf(budgets).join(" ")}: ${error.message}`, error.place);
    });
  const all = new Map<string, ModelProperties>();
  for (const budgets of combinationsOf(limits)) all.set(wordsOf(budgets).join(), await declaredWith(budgets));
  const known = [...all.values()].flatMap(({ names }) => names);
  const unknown = namesIn(properties).find((name) => !known.includes(name));
  if (unknown !== undefined) {
    const flag = isNameList(properties) ? "--property" : "--skip-property";
    throw wrongOption(
      `${flag}: for every combination of the faults in --faults, the spec has no property named ${unknown}${didYouMean(unknown, [...new Set(known)])}`,
    );
  }
  return (budgets) => all.get(wordsOf(budgets).join())!.checked;
}

function limitsIn({ parameters }: CheckedOptions): FaultCounts {
  const unlimited = parameters.find(({ by, value }) => by === "faults" && isAny(value))?.name;
  if (unlimited !== undefined)
    throw wrongOption(
      `--minimal-faults cannot count up to ${unlimited}=any; give a maximum, such as ${unlimited}=2, or use --set ${unlimited}=any to have the fault in every combination`,
    );
  const limits = Object.fromEntries(
    parameters.filter(({ by }) => by === "faults").map(({ name, value }) => [name, Number(value)]),
  );
  const count = Object.values(limits).reduce((product, limit) => product * (limit + 1), 1);
  if (!(count > 1))
    throw wrongOption(
      "--minimal-faults requires --faults with the maximum number of each fault, such as --faults restart=1,loss=1",
    );
  if (count > COMBINATIONS_MAX)
    throw wrongOption(
      `--minimal-faults: there are ${count} combinations of faults, but the limit is ${COMBINATIONS_MAX}; lower the budgets in --faults`,
    );
  return limits;
}
