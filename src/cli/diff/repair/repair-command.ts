/** `--max-nodes` of `diff` and `reproduce`: shows that a repair holds in models in which its bug fails. */
import { isDeepStrictEqual } from "node:util";
import { withNotes } from "../../../check/notes/note-policy.ts";
import { type VersionSource, type VersionThread, versionThread } from "../../../diff/diff-version.ts";
import { Growth, type RowListener } from "../../../diff/repair/growth.ts";
import { type RepairReport, type RepairTable, repairOutcome } from "../../../diff/repair/repair-report.ts";
import type { Pair } from "../../../diff/repair/subject.ts";
import type { Arguments } from "../../../io/arguments.ts";
import { notePolicyIn, rawOptions } from "../../../io/raw-options.ts";
import { expectKinds, reportTargets, writeTexts } from "../../../io/report-files.ts";
import { jsonText, paint, print, width } from "../../../io/terminal.ts";
import { LIMITED_REPORTS } from "../../../options/option-table.ts";
import { checkOptions, type RawOptions } from "../../../options/options.ts";
import { paintFor } from "../../../report/text/style.ts";
import { wholeNumber } from "../../../spec/numbers.ts";
import { EXIT, wrongOption } from "../../../system/errors.ts";
import { interruptible, stopHandlingInterrupts } from "../../../system/interrupt.ts";
import { packageVersion } from "../../../system/version.ts";
import { bugText, repairText, restOfRow, verdictText } from "./repair-text.ts";

/** The limit of each search, unless the user gives one. */
const SECONDS_MAX = 120;

const NODES_MAX = 100;

export interface Versions {
  readonly sources: readonly [bug: VersionSource, repair: VersionSource];
  /** Loads the specs in their threads. `options` come from the command line. */
  readonly load: (threads: readonly VersionThread[], options: RawOptions) => Promise<Pair>;
}

/** Returns whether `--max-nodes` is given. Throws a UserError for an option that needs it, or that has no effect with it. */
export function checksRepair({ command, values, flags }: Arguments): boolean {
  const isGiven = (name: string): boolean => values.has(name) || flags.has(name);
  if (isGiven("max-nodes")) {
    const unfit = ["reductions", "observe", "max-pairs", "real", "all", "verbose", "full-states"].find(
      isGiven,
    );
    if (unfit !== undefined) throw wrongOption(`--${unfit} has no effect with --max-nodes; remove one`);
    return true;
  }
  const idle = ["max-seconds", "property", "only", "reduce", "simulate"].find(isGiven);
  if (idle !== undefined)
    throw wrongOption(`--${idle} has no effect on ${command} without --max-nodes; remove it`);
  return false;
}

export async function repairCommand(
  given: Arguments,
  json: boolean,
  { sources, load }: Versions,
): Promise<number> {
  const targets = await reportTargets(given);
  expectKinds(targets, LIMITED_REPORTS.diff, `${given.command} --max-nodes`);
  const sizeMax = sizeMaxIn(given);
  const options = searchOptionsIn(given);
  const notePolicy = notePolicyIn(given);
  const style = { paint: paint(), width: width(), notePolicy };
  const printing: RowListener = {
    onBug: async (row, sizeParameter) => (json ? undefined : print(bugText(row, sizeParameter, style))),
    onRow: async (row) => (json ? undefined : print(restOfRow(row, style))),
  };
  const simulates = given.flags.has("simulate");
  interruptible();
  const threads = sources.map((source) => versionThread(source, notePolicy));
  const { table, notes } = await load(threads, options)
    .then(({ bug, repair }) => grow({ bug: { ...bug, simulates }, repair }, sizeMax, printing))
    .finally(() => Promise.all(threads.map((thread) => thread.end())));
  await stopHandlingInterrupts();
  const report = withNotes(reportOf(table), notes, notePolicy);
  const printed = writeTexts(targets, (kind) => {
    if (kind === "json") return jsonText(report);
    const text = repairText(report, { paint: paintFor(false), width: 80, notePolicy });
    return kind === "text" ? text : `\`\`\`text\n${text}\`\`\`\n`;
  });
  await print((json ? jsonText(report) : verdictText(report, style)) + printed);
  return report.exitCode;
}

function sizeMaxIn({ values }: Arguments): number {
  const [text] = values.get("max-nodes")!;
  const count = wholeNumber(text);
  if (count === null || count < 1 || count > NODES_MAX)
    throw wrongOption(
      `--max-nodes: expected a whole number from 1 to ${NODES_MAX}, got ${JSON.stringify(text)}`,
    );
  return count;
}

function searchOptionsIn(given: Arguments): RawOptions {
  const { nodes, set, faults, strict, allowNotes, simulate, ...options } = rawOptions(given);
  // The checks would name a wrong option as a program does, not by its flag.
  checkOptions(options, "command");
  return options.maxStates === undefined ? { maxSeconds: SECONDS_MAX, ...options } : options;
}

async function grow(pair: Pair, sizeMax: number, listener: RowListener) {
  const { size, budgets } = await growableInBoth(pair);
  if (size.value > sizeMax)
    throw wrongOption(
      `--max-nodes ${sizeMax} is below the first model, which has ${size.name}=${size.value}; raise it`,
    );
  const growth = new Growth(pair, size, budgets, listener);
  return { table: await growth.table(sizeMax), notes: growth.notes };
}

/** Returns the size, and the budgets that have one value in both versions. A parameter that differs is part of the repair. */
async function growableInBoth({ bug, repair }: Pair) {
  const { values } = await bug.thread.call("declare", bug.parameters);
  const { values: repaired } = await repair.thread.call("declare", repair.parameters);
  const { name: file, path } = bug.thread.source;
  if (path === repair.thread.source.path && isDeepStrictEqual(values, repaired))
    throw wrongOption(
      `--max-nodes needs a repair of ${file}; give a second file, or a parameter as in --set new:fixed=true`,
    );
  const asked = bug.parameters.map(({ name }) => name);
  const { size, budgets } = await bug.thread.call("growable", asked);
  if (size === null)
    throw wrongOption(
      `--max-nodes has no effect: ${file} has no parameter for its number of nodes; remove the option`,
    );
  if (!size.isFixed && repaired[size.name] !== size.value)
    throw wrongOption(
      `--max-nodes needs ${size.name}=${size.value} in both versions; give the repair this parameter and value`,
    );
  return { size, budgets: budgets.filter(({ name, value }) => repaired[name] === value) };
}

function reportOf(table: RepairTable): RepairReport {
  const outcome = repairOutcome(table);
  const exitCode = outcome.repaired === null ? EXIT.stopped : outcome.repaired ? EXIT.ok : EXIT.different;
  const { sizeParameter, interruptedSize } = table;
  const message = `interrupted with ${sizeParameter}=${interruptedSize}; no verdict`;
  const error = interruptedSize === undefined ? null : { code: EXIT.interrupted, message, action: null };
  return {
    dscheck: packageVersion(),
    schemaVersion: 1,
    kind: "diff-repair",
    ...outcome,
    ...table,
    error,
    exitCode: error?.code ?? exitCode,
  };
}
