/**
 * Runs one check, from options to report, with worker threads of this process. All of the spec's code, including its
 * top level, runs in the workers, so that this thread can terminate it.
 *
 * Start here to read `src/check`, which runs one check, from options to exit code. This folder may not know its caller, such as
 * a command, the gate or a test.
 */

import { EXIT } from "../../base/errors.ts";
import { displayPath } from "../../base/os/paths.ts";
import { checkReport } from "../../report/formats/json.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { freeAddressSpace } from "../../search/make-room.ts";
import type { SearchResult } from "../../search/result.ts";
import { collectsLate } from "../../search/threads/late-collection.ts";
import { hasIdleThreads } from "../../search/threads/pool.ts";
import { advisedRun } from "../advice/advised-run.ts";
import type { SearchOnce } from "../attempts/run-attempts.ts";
import { bundleSpec } from "../load/bundle-spec.ts";
import { type VariablesRead, variablesRead } from "../load/content-hash.ts";
import type { CheckedOptions } from "../options/options.ts";
import { withoutPass } from "../simulate/outcome.ts";
import type { SearchedRow } from "../sizes/row.ts";
import { type RowHooks, RowRunner } from "../sizes/row-runner.ts";
import { secondsSince, type TimedRun, withWholeTime } from "./whole-time.ts";

export interface FinishedRun
  extends TimedRun,
    Pick<
      ReportInput,
      "run" | "result" | "expected" | "fullStates" | "report" | "variablesRead" | "branches"
    > {
  /** The text for a bug report if the run ended with an internal error; else null. */
  readonly internalError: string | null;
}

export interface CheckHooks extends RowHooks {
  /** Called at the end, even after an error, with the environment variables and data files that the spec read. */
  readonly onRead?: (read: VariablesRead) => void;
  /**
   * Called just before the child process sends its result. Setting this hook also enables a timeout: after an
   * interrupt, the child is killed if it sends no message for a while (see process.ts).
   */
  readonly onEnding?: () => void;
}

/** Checks the spec at `path`. Throws a UserError only for wrong inputs; the search's findings are in the result. */
export async function checkHere(
  path: string,
  asked: CheckedOptions,
  hooks: CheckHooks,
  searchOnce?: SearchOnce,
): Promise<FinishedRun> {
  const began = performance.now();
  const recorder = asked.recordsBranches && new (await import("./branch-recorder.ts")).BranchRecorder();
  const bundling = bundleSpec(path, asked.files, recorder ? [recorder.rule] : [], asked.texts);
  const spec = { file: displayPath(path), bundling, options: asked };
  try {
    if (collectsLate() && hasIdleThreads() && (await bundling).mayStartProcess) await freeAddressSpace();
    await using runner = new RowRunner(spec, { path, hooks, searchOnce });
    const row = await decidingRow(runner);
    const { options, found, repeating } = row.last;
    // The time of a resumed search includes that of the earlier commands.
    const earlierSeconds = Math.max(0, found.seconds - secondsSince(began));
    const bundled = await bundling;
    const result = await runner.explain(row);
    const run = await advisedRun({ run: row.run, result, options, asked, repeating }, bundled, hooks.signal);
    const finished = {
      ...reported(run, asked.neverPasses ? withoutPass(result) : result, asked),
      internalError: found.failure?.kind === "internal" ? found.failure.message : null,
      variablesRead: variablesRead(bundled),
      ...(recorder && { branches: recorder.branchesOf(bundled) }),
      earlierSeconds,
    };
    return withWholeTime(finished, began);
  } finally {
    using bundled = await bundling.catch(() => null);
    if (bundled !== null) hooks.onRead?.(variablesRead(bundled));
  }
}

/** The main search begins at once. Only a check that may need further rows loads the scheduler. */
async function decidingRow(runner: RowRunner): Promise<SearchedRow> {
  const { asked } = runner;
  const main = runner.start({ role: "main", options: asked });
  const run = asked.sizes === undefined || asked.seed !== null ? null : await main.loaded;
  if (run === null || run.declared.notation !== undefined) return main.done;
  return (await import("../sizes/schedule.ts")).searchSizes(runner, main, run);
}

/** The caller concludes the report, because only it knows the types and the policy on doubts. Until then, the report is no pass. */
function reported(run: RunInfo, result: SearchResult, { expect, fullStates }: CheckedOptions): ReportInput {
  const expected = expect && { outcome: expect.text, met: false };
  const report = checkReport(run, result, { exitCode: EXIT.internal, error: null, expected }, fullStates);
  return { run, result, expected, fullStates, report };
}
