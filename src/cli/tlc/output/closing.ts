/** TLC's messages for the result of a search: the errors or the line of success, the coverage and the counts. */

import { EXIT } from "../../../base/errors.ts";
import type { FinishedRun } from "../../../check/run/in-this-process.ts";
import { judgementOf } from "../../../report/conclusion.ts";
import { inNotation } from "../../../report/notation.ts";
import type { DeclaredModel } from "../../../report/run-info.ts";
import type { SearchResult } from "../../../search/result.ts";
import { failureMessages, ownWording, violationHeadings, violationMessages } from "./errors.ts";
import { CODE, error, info, type OutputStyle, type TlcMessage, timestamp } from "./message.ts";
import { progressMessage } from "./progress.ts";
import { actionLabel } from "./trace.ts";

export function closingMessages(checked: FinishedRun, exitCode: number, style: OutputStyle): TlcMessage[] {
  return [
    ...outcomeMessages(checked, exitCode, style),
    ...(style.hasCoverage ? coverageMessages(checked) : []),
    // Editors read the final counts from a progress message.
    ...(style.isTool || style.isSimulation ? [progressMessage(checked.result.states, style)] : []),
    ...countMessages(checked.result),
  ];
}

function outcomeMessages({ run, result }: FinishedRun, exitCode: number, style: OutputStyle): TlcMessage[] {
  const errors = [
    ...inNotation(run, () => result.violations.flatMap((one) => violationMessages(one, run, style))),
    ...(result.untraced ?? []).flatMap((one) => violationHeadings(one, style)),
    // An editor or a script for TLC would take a repeated error for two errors.
    ...(style.isTool || style.isLaunched ? [] : result.violations.flatMap((one) => ownWording(one, run))),
    ...failureMessages(result),
  ];
  if (errors.length > 0) return errors;
  // Scripts end a simulation with `timeout`. TLC prints no error then.
  if (exitCode === EXIT.interrupted) return [];
  // A script may ignore the exit code, and accept any output that has no error line.
  if (exitCode !== EXIT.ok)
    return [
      error(CODE.general, `The check did not pass: ${result.stopped?.message ?? "see the verdict above"}`),
    ];
  return judgementOf(result).isComplete
    ? [info(CODE.success, "Model checking completed. No error has been found.")]
    : [];
}

/** TLC's first number counts the new states that an action found. dscheck does not record it, as the heading says. */
function coverageMessages({ run, result }: FinishedRun): TlcMessage[] {
  const actions = run.declared.actions.flatMap(({ name, location }) => {
    const counts = result.coverage.actions[name];
    if (counts === undefined) return [];
    const label = actionLabel(name.replace(/ #\d+$/, ""), location);
    return info(CODE.actionCoverage, `${label}: ${counts.enabled}:${counts.generated}`);
  });
  return [
    info(
      CODE.coverageStart,
      `The coverage statistics at ${timestamp()} (states that enable the action:steps)`,
    ),
    ...initialCoverage(run.declared, result),
    ...actions,
    info(CODE.coverageEnd, "End of statistics."),
  ];
}

/** As in TLC, both numbers count the generated initial states, including duplicates. */
function initialCoverage({ initial }: DeclaredModel, { states, coverage }: SearchResult): TlcMessage[] {
  if (initial === undefined) return [];
  const stepCount = Object.values(coverage.actions).reduce((sum, { generated }) => sum + generated, 0);
  const count = states.generated - stepCount;
  return [info(CODE.initialCoverage, `${actionLabel(initial.text, initial.location)}: ${count}:${count}`)];
}

function countMessages({ states, sampled, stopped, failure }: SearchResult): TlcMessage[] {
  const { generated, distinct, queued, depth } = states;
  if (sampled !== undefined)
    return [info(CODE.simulationCounts, `The number of states generated: ${generated}`)];
  const counts = info(
    CODE.counts,
    `${generated} states generated, ${distinct} distinct states found, ${queued} states left on queue.`,
  );
  if (stopped !== null || (failure !== null && failure.kind !== "condition")) return [counts];
  const levelCount = generated === 0 ? 0 : depth + 1;
  return [counts, info(CODE.depth, `The depth of the complete state graph search is ${levelCount}.`)];
}
