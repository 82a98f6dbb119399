/** `--max-nodes` of `diff` and `reproduce`, and `diff` with a known trace: shows that a repair holds in models in which its bug fails. */

import { isDeepStrictEqual } from "node:util";
import { disposedTogether } from "../../../base/disposal.ts";
import { EXIT, wrongOption } from "../../../base/errors.ts";
import { FORMATS } from "../../../base/formats.ts";
import { wholeNumber } from "../../../base/numbers.ts";
import { interruptible, stopHandlingInterrupts } from "../../../base/os/interrupt.ts";
import { packageVersion } from "../../../base/os/version.ts";
import { type VersionSource, type VersionThread, versionThread } from "../../../changes/diff/diff-version.ts";
import { RepairGrowth, type RowListener } from "../../../changes/diff/repair/growth.ts";
import type { KnownTrace } from "../../../changes/diff/repair/known-trace.ts";
import {
  type RepairReport,
  type RepairTable,
  repairOutcome,
} from "../../../changes/diff/repair/repair-report.ts";
import type { BugAndRepair, VersionUnderTest } from "../../../changes/diff/repair/subject.ts";
import type { CommandArguments } from "../../../check/command-line/arguments.ts";
import { doubtPolicyIn, rawOptions } from "../../../check/command-line/raw-options.ts";
import { emptiedTargets, writeTexts } from "../../../check/command-line/report-files.ts";
import { jsonText, paint, print, width } from "../../../check/command-line/terminal.ts";
import { policyFor, withDoubts } from "../../../check/doubts/conclude.ts";
import { OptionReader } from "../../../check/options/option-reader.ts";
import { LIMITED_REPORTS } from "../../../check/options/option-table.ts";
import { checkOptions, type RawOptions } from "../../../check/options/options.ts";
import { paintFor } from "../../../report/text/style.ts";
import { hasScenario } from "./given-scenario.ts";
import { bugText, repairText, restOfRow, verdictText, withSizes } from "./repair-text.ts";

/** The limit of each search, unless the user gives one. */
const SECONDS_MAX = 120;

const NODES_MAX = 100;

export interface VersionLoader {
  readonly sources: readonly [bug: VersionSource, repair: VersionSource];
  /** Loads the specs in their threads. `options` come from the command line. */
  readonly load: (threads: readonly VersionThread[], options: RawOptions) => Promise<BugAndRepair>;
  /** Set if a scenario shows the bug. */
  readonly traceOf?: (bug: VersionUnderTest) => Promise<KnownTrace>;
}

/** The request on the command line. It has a highest size, a trace, or both. */
interface Request {
  /** The argument that asks for the check of a repair. */
  readonly label: string;
  readonly sizeMax: number | null;
  readonly trace: KnownTrace | null;
}

/** Returns whether the command checks a repair. Throws a UserError for an option that needs that, or that has no effect then. */
export function checksRepair(given: CommandArguments): boolean {
  const { command, values, flags } = given;
  const isGiven = (name: string): boolean => values.has(name) || flags.has(name);
  if (isGiven("seed") && !isGiven("repeat"))
    throw wrongOption(`--seed has no effect on ${command} without --repeat; remove it`);
  if (isGiven("repeat") && hasScenario(given))
    throw wrongOption("--repeat has no effect with a scenario; remove one");
  const label = labelOf(given);
  if (label === null) {
    const idle = ["max-seconds", "property", "only", "reduce", "simulate"].find(isGiven);
    if (idle !== undefined)
      throw wrongOption(`--${idle} has no effect on ${command} without --max-nodes; remove it`);
    return false;
  }
  if (isGiven("simulate") && !isGiven("max-nodes"))
    throw wrongOption(
      `--simulate has no effect on ${command} with ${label}, which has the trace; remove --simulate`,
    );
  const unfit = ["reductions", "observe", "max-pairs", "real", "all", "verbose", "full-states"].find(isGiven);
  if (unfit !== undefined) throw wrongOption(`--${unfit} has no effect with ${label}; remove one`);
  return true;
}

function labelOf(given: CommandArguments): string | null {
  if (given.values.has("max-nodes")) return "--max-nodes";
  if (given.values.has("repeat")) return "--repeat";
  return hasScenario(given) ? "a scenario" : null;
}

export async function repairCommand(
  given: CommandArguments,
  json: boolean,
  { sources, load, traceOf }: VersionLoader,
): Promise<number> {
  const label = labelOf(given)!;
  const targets = await emptiedTargets(
    given,
    LIMITED_REPORTS.diff,
    hasScenario(given) ? "diff" : `${given.command} ${label}`,
  );
  const sizeMax = sizeMaxIn(given);
  const key = keyIn(given);
  const options = searchOptionsIn(given);
  const notePolicy = doubtPolicyIn(given);
  const style = { paint: paint(), width: width() };
  const printing: RowListener = {
    onBug: async (row, table) => (json ? undefined : print(bugText(row, table, style))),
    onRow: async (row) => (json ? undefined : print(restOfRow(row, style))),
  };
  const simulates = given.flags.has("simulate");
  interruptible();
  const secondsMax = new OptionReader(options, "command").seconds("maxSeconds");
  const threads = disposedTogether(
    sources.map((source) => versionThread(source, { notePolicy, secondsMax })),
  );
  const { table, notes } = await load(threads, options)
    .then(async ({ bug, repair }) => {
      const trace = key ?? (await traceOf?.(bug)) ?? null;
      const pair = { bug: { ...bug, simulates, isBug: true as const }, repair };
      return grow(pair, { label, sizeMax, trace }, printing);
    })
    .finally(threads[Symbol.asyncDispose]);
  await stopHandlingInterrupts();
  const report = withDoubts(reportOf(table), notes, policyFor(sources[1].path, notePolicy));
  const printed = writeTexts(targets, (kind) => {
    if (kind === "json") return jsonText(report);
    const text = repairText(report, { paint: paintFor(false), width: 80 });
    return kind === "text" ? text : `\`\`\`text\n${text}\`\`\`\n`;
  });
  await print((json ? jsonText(report) : verdictText(report, style)) + printed);
  return report.exitCode;
}

function sizeMaxIn({ values }: CommandArguments): number | null {
  const text = values.get("max-nodes")?.[0];
  if (text === undefined) return null;
  const count = wholeNumber(text);
  if (count === null || count < 1 || count > NODES_MAX)
    throw wrongOption(
      `--max-nodes: expected a whole number from 1 to ${NODES_MAX}, got ${JSON.stringify(text)}`,
    );
  return count;
}

function keyIn({ values }: CommandArguments): KnownTrace | null {
  const [key, seed] = [values.get("repeat")?.[0], values.get("seed")?.[0]];
  if (key === undefined) return null;
  checkOptions({ simulate: true, repeat: key, seed }, "command");
  return { key, seed };
}

function searchOptionsIn(given: CommandArguments): RawOptions {
  const { nodes, set, faults, strict, allowNotes, simulate, repeat, seed, ...options } = rawOptions(given);
  // The checks would name a wrong option as a program does, not by its flag.
  checkOptions(options, "command");
  return options.maxStates === undefined ? { maxSeconds: SECONDS_MAX, ...options } : options;
}

async function grow(pair: BugAndRepair, { label, sizeMax, trace }: Request, listener: RowListener) {
  const growable = await growableInBoth(pair, label);
  const { size } = growable;
  if (trace === null && size.value > sizeMax!)
    throw wrongOption(
      `--max-nodes ${sizeMax} is below the first model, which has ${size.name}=${size.value}; raise it`,
    );
  const growth = new RepairGrowth(pair, growable, listener);
  const table = await (trace === null ? growth.table(sizeMax!) : growth.tableOfTrace(trace, sizeMax));
  return { table, notes: growth.notes };
}

/** Returns the size, and the budgets that have one value in both versions. A parameter that differs is part of the repair. */
async function growableInBoth({ bug, repair }: BugAndRepair, label: string) {
  const { values } = await bug.thread.call("declare", bug.parameters);
  const { values: repaired } = await repair.thread.call("declare", repair.parameters);
  const { name: file, path } = bug.thread.source;
  if (path === repair.thread.source.path && isDeepStrictEqual(values, repaired))
    throw wrongOption(
      `${label} needs a repair of ${file}; give a second file, or a parameter as in --set new:fixed=true`,
    );
  const asked = bug.parameters.map(({ name }) => name);
  const { size, budgets, ids } = await bug.thread.call("growable", asked);
  if (!size.isFixed && repaired[size.name] !== size.value)
    throw wrongOption(
      `${label} needs ${size.name}=${size.value} in both versions; give the repair this parameter and value`,
    );
  const isShared = ({ name, value }: { name: string; value: number }): boolean => repaired[name] === value;
  return { size, budgets: budgets.filter(isShared), ids: ids.filter(isShared) };
}

function reportOf(table: RepairTable): RepairReport {
  const outcome = repairOutcome(table);
  const exitCode = outcome.repaired === null ? EXIT.stopped : outcome.repaired ? EXIT.ok : EXIT.different;
  const { interruptedSize } = table;
  const message = `interrupted ${withSizes(table, [interruptedSize!])}; no verdict`;
  const error =
    interruptedSize === undefined ? null : { code: EXIT.interrupted, message, action: null, location: null };
  return {
    dscheck: packageVersion(),
    schemaVersion: FORMATS.report,
    kind: "diff-repair",
    ...outcome,
    ...table,
    error,
    exitCode: error?.code ?? exitCode,
  };
}
