/** `dscheck diff SPEC --reductions`: tests on a small model whether the reductions of `m.reduces` lose a behaviour. */

import { EXIT, UserError, wrongOption } from "../../../base/errors.ts";
import { interruptible, stopHandlingInterrupts } from "../../../base/os/interrupt.ts";
import { type VersionSource, type VersionThread, versionThread } from "../../../changes/diff/diff-version.ts";
import {
  type ComparedSearch,
  differs,
  type ReductionsInput,
  reductionsReport,
} from "../../../changes/diff/reductions/reductions-report.ts";
import type { CommandArguments } from "../../../check/command-line/arguments.ts";
import { doubtPolicyIn, resources } from "../../../check/command-line/raw-options.ts";
import { emptiedTargets, writeTexts } from "../../../check/command-line/report-files.ts";
import { jsonText, paint, print, width } from "../../../check/command-line/terminal.ts";
import { policyFor, withDoubts } from "../../../check/doubts/conclude.ts";
import { LIMITED_REPORTS } from "../../../check/options/option-table.ts";
import { checkOptions } from "../../../check/options/options.ts";
import { stopTraits } from "../../../engine/stop.ts";
import { paintFor } from "../../../report/text/style.ts";
import { givenTexts, parametersOfOne } from "../diff-parameters.ts";
import { reductionsText } from "./reductions-text.ts";

/** Refuses the arguments that only a comparison of two versions can use. */
export function expectOneSpec({ specs, values }: CommandArguments): void {
  const unfit = ["base", "observe", "max-pairs"].find((name) => values.has(name));
  if (unfit !== undefined) throw wrongOption(`--${unfit} has no effect with --reductions; remove one`);
  if (specs.length > 1) throw wrongOption(`--reductions compares one spec with itself; remove ${specs[1]}`);
}

export async function reductionsCommand(
  given: CommandArguments,
  json: boolean,
  source: VersionSource,
  statesMax: number,
): Promise<number> {
  const targets = await emptiedTargets(given, LIMITED_REPORTS.diff, "diff");
  const notePolicy = doubtPolicyIn(given);
  interruptible();
  const thread = versionThread(source, { notePolicy }, source.name);
  const input = await compare(given, thread, statesMax).finally(thread[Symbol.asyncDispose]);
  await stopHandlingInterrupts();
  const report = withDoubts(
    reductionsReport(input),
    input.run.notes ?? [],
    policyFor(source.path, notePolicy),
  );
  const printed = writeTexts(targets, (kind) => {
    if (kind === "json") return jsonText(report);
    const text = reductionsText(input, report, { paint: paintFor(false), width: 80 });
    return kind === "text" ? text : `\`\`\`text\n${text}\`\`\`\n`;
  });
  const style = { paint: paint(), width: width() };
  await print((json ? jsonText(report) : reductionsText(input, report, style)) + printed);
  return report.exitCode;
}

async function compare(
  given: CommandArguments,
  thread: VersionThread,
  statesMax: number,
): Promise<ReductionsInput> {
  const started = performance.now();
  const { name: file, path } = thread.source;
  const parameters = parametersOfOne(given);
  await thread.call("load", path);
  await thread.call("declare", parameters);
  const reductions = await thread.call("reductions");
  if (reductions.on.length === 0)
    throw wrongOption(
      `--reductions has nothing to compare: with these parameters, no shortcut of m.reduces() is on in ${file}; check the spec without diff`,
    );

  const deadlock = !given.flags.has("no-deadlock");
  const { run, result } = await thread.check(
    parameters,
    {
      ...resources(given),
      maxStates: statesMax,
      deadlock,
    },
    { adjust: (options) => ({ ...options, keepsShortcuts: true }) },
  );
  if (result.stopped !== null && stopTraits(result.stopped).saw !== "all")
    throw new UserError(
      EXIT.stopped,
      `${file} is too large even with its shortcuts (${result.stopped.message.split(":", 1)[0]}); lower its bounds, or raise that limit`,
    );
  const { memoryBytesMax } = checkOptions(resources(given), "command").search;
  const known = result.violations.map(({ kind, property }) => ({ kind, property }));
  await thread.call("prepareSearches", {
    statesMax,
    memoryBytesMax,
    deadlock,
    known,
    verdicts: result.properties,
  });
  const searches = await searchesOf(
    thread,
    reductions.on.map(({ name }) => name),
  );
  return {
    ...reductions,
    file,
    given: givenTexts(given).map(({ text }) => text),
    run,
    result,
    searches,
    statesMax,
    seconds: (performance.now() - started) / 1000,
  };
}

/** A search without one reduction names the cause of a loss, and may be complete if the search without all is not. */
async function searchesOf(thread: VersionThread, names: readonly string[]): Promise<ComparedSearch[]> {
  const searches = [await thread.call("searchWithout", names)];
  const isSettled = searches[0].isComplete && !differs(searches[0]);
  if (isSettled || names.length === 1) return searches;
  for (const name of names) searches.push(await thread.call("searchWithout", [name]));
  return searches;
}
