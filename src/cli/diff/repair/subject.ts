/** Checks one of the two versions, the bug or the repair, in one model. */
import { optionWords, parameterWords } from "../../../check/options/option-table.ts";
import { checkOptions, type RawOptions } from "../../../check/options/options.ts";
import { withValues } from "../../../check/shortcuts/switch-off.ts";
import { shellCommand } from "../../../check/system/shell.ts";
import type { RepairCheck } from "../../../diff/repair/repair-report.ts";
import { assumptionsOf } from "../../../report/assumptions.ts";
import { judgementOf } from "../../../report/conclusion.ts";
import type { CheckedVersion, VersionThread } from "../diff-version.ts";
import type { GivenParameters } from "../diff-worker.ts";

export interface Subject {
  /** The spec is already loaded. */
  readonly thread: VersionThread;
  readonly parameters: GivenParameters;
  readonly options: RawOptions;
}

export interface Pair {
  readonly bug: Subject;
  readonly repair: Subject;
}

/** Values that replace the given parameters in both versions. */
export type Changes = Readonly<Record<string, number>>;

export interface CheckedSubject extends CheckedVersion {
  readonly parameters: GivenParameters;
  readonly summary: RepairCheck;
}

function fitOf({ thread, parameters, options }: Subject, changes: Changes) {
  return thread.call(
    "fit",
    withValues(parameters, changes),
    checkOptions(options, "command").search.properties,
  );
}

export async function bothAccept({ bug, repair }: Pair, changes: Changes): Promise<boolean> {
  return (await fitOf(bug, changes)) !== "refused" && (await fitOf(repair, changes)) !== "refused";
}

export async function checkSubject(
  subject: Subject,
  changes: Changes,
  mayReduce: boolean,
): Promise<CheckedSubject> {
  const { source, check } = subject.thread;
  const parameters = withValues(subject.parameters, changes);
  const reduces = mayReduce && (await fitOf(subject, changes)) === "reduced";
  // The reduced search has one worker, and checks no deadlock.
  const { workers, deadlock, ...common } = subject.options;
  const options = reduces ? { ...common, reduce: true } : subject.options;
  const words = [
    ...parameterWords(parameters),
    ...optionWords(options, ({ decides }) => decides === "search"),
  ];
  const command = shellCommand([source.name, ...words]);
  if (process.stderr.isTTY) process.stderr.write(`Checking  ${command}\n`);
  // The table shows no trace, so the check need not compare one with a repair.
  const checked = await check(
    parameters,
    { ...options, continue: false },
    { adjust: (all) => ({ ...all, holding: null }) },
  );
  return { ...checked, parameters, summary: summaryOf(checked, source.root === null ? command : null) };
}

function summaryOf({ run, result }: CheckedVersion, command: string | null): RepairCheck {
  const [first] = result.violations;
  return {
    verdict: judgementOf(result).verdict,
    failure: first === undefined ? null : { name: first.property, steps: first.trace.length - 1 },
    isReduced: result.reduce?.applied === true,
    ...(result.waitingForFaults && { waitingForFaults: result.waitingForFaults }),
    assumed: assumptionsOf(run, result),
    command,
  };
}
