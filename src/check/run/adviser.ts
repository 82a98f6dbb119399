/** Makes the list of advice for one check. Advice never changes the conclusion. */

import { TIMER_MS_MAX } from "../../base/os/timers.ts";
import { conclusionOf, judgementOf } from "../../report/conclusion.ts";
import type { Advice, NextCommands, RunInfo } from "../../report/run-info.ts";
import { oneOfEachGroup } from "../../report/shortcuts.ts";
import type { SearchHooks } from "../../search/options.ts";
import type { SearchResult } from "../../search/result.ts";
import { withAdvice, withPlacesInProgress } from "../advice/advising.ts";
import { diagramAdvice } from "../advice/after-failure.ts";
import { beyondOf } from "../advice/beyond.ts";
import { bugFinderCommand } from "../advice/bug-finder.ts";
import { IgnoreAdvice } from "../advice/ignore-advice.ts";
import { NeedsAdvice } from "../advice/needs-advice.ts";
import { nextCommands } from "../advice/next-commands.ts";
import { afterNothingFound } from "../advice/nothing-found.ts";
import { outlookAdvice } from "../advice/outlook.ts";
import { checkOfRepair } from "../advice/repair-check.ts";
import { largestSizeAdvice, regressionAdvice, severalSizesAdvice } from "../advice/sizes-advice.ts";
import { namesShortcuts, shortcutAdvice, sizeAdvice, speedAdvice } from "../advice/speed.ts";
import { strongestCheck } from "../advice/strongest.ts";
import { obstacleAdvice, withoutObstacles } from "../advice/without-obstacles.ts";
import { isMet } from "../errors/exit-code.ts";
import type { Bundle } from "../load/bundle.ts";
import type { CheckedOptions } from "../options/options.ts";
import { type AdvisedCheck, Trials } from "../trials/trials.ts";

/** A question to the spec takes about this long. */
const GRACE_SECONDS = 2;

interface Checked extends Pick<AdvisedCheck, "run" | "options"> {
  readonly result: SearchResult;
  /** The options of the command that repeats the result. */
  readonly repeating: CheckedOptions;
}

export function adviserFor(
  path: string,
  bundling: Promise<Bundle>,
  asked: CheckedOptions,
  interrupt?: AbortSignal,
) {
  const spec = { path, bundling, options: asked };
  const timeUp = new AbortController();
  const timer = timerOfTrials(asked, timeUp);
  const signal = interrupt === undefined ? timeUp.signal : AbortSignal.any([interrupt, timeUp.signal]);
  const ignore = new IgnoreAdvice(spec, signal);
  const needs = new NeedsAdvice(spec, signal);
  return { advising, advised, [Symbol.asyncDispose]: end };

  async function end(): Promise<void> {
    clearTimeout(timer);
    await Promise.all([ignore.end(), needs.end()]);
  }

  /** Adds advice to the progress of an exhaustive search. */
  function advising(hooks: SearchHooks, options: CheckedOptions): SearchHooks {
    const explain = options.printsText ? needs.ofShortcuts : undefined;
    // The advice of an outer hook takes precedence.
    return withAdvice(withPlacesInProgress(ignore.watching(hooks), bundling), options, explain);
  }

  async function advised(check: Checked): Promise<RunInfo> {
    const { run, result, options } = check;
    const largest = largestSizeAdvice(run, result);
    if (largest.length > 0) return { ...run, advice: largest };
    const trials = new Trials({ ...spec, run, options }, signal);
    const next = await commandsAfter(trials, result);
    const tried = await withoutObstacles(trials, result);
    const { verdict, kind } = conclusionOf(run, result);
    const looksFurther = verdict === "holds-within" && options.printsText === true;
    const measured = [...(await ignore.after(run, result)), ...severalSizesAdvice(run, result, options)];
    const [best, others] = verdict === "stopped" ? [measured, []] : [[], measured];
    // The default report prints only the first entries.
    const advice = [
      ...hiddenFailures(check),
      ...regressionAdvice(run, result, options),
      ...(await ofRepair(check)),
      ...diagramAdvice(run, result, options),
      ...best,
      ...outlookAdvice(next, result),
      ...(looksFurther && kind !== "counted" ? await beyondOf(trials, result) : []),
      ...(await needs.ofGoals(run, result, options)),
      ...(kind === "nothing-found" && options.printsText === true
        ? await afterNothingFound(trials, result)
        : []),
      ...others,
      ...obstacleAdvice(tried, result),
      ...(looksFurther ? strongestCheck(path, run, options) : []),
      ...(await shortcutsThatAreOff(check)),
      ...speedAdvice(result, run.declared.variables),
      ...(measured.length > 0 ? [] : sizeAdvice(run, result)),
    ];
    const { obstacles } = tried;
    return { ...run, ...(next && { next }), ...(obstacles && { obstacles }), advice };
  }

  async function commandsAfter(trials: Trials, result: SearchResult): Promise<NextCommands | null> {
    const { run, options } = trials.check;
    const bundled = await bundling;
    const next = nextCommands(run, result, options, bundled.readers.length > 0);
    if (next?.simulate == null) return next;
    return { ...next, simulate: await bugFinderCommand(trials) };
  }

  /** A check that expects the violation is no request to repair it, and a search on a library is too slow for a trial. */
  function ofRepair({ run, result, options, repeating }: Checked): Promise<Advice[]> {
    const isExpected = options.expect !== null && isMet(options.expect, judgementOf(result));
    const isTried = options.printsText === true && !isExpected && run.implementation === undefined;
    return checkOfRepair(run, result, { ...spec, asked, repeating, isTried, signal });
  }

  /** It has no command, because other parameters would check another protocol. */
  async function shortcutsThatAreOff({ run, result, options }: Checked): Promise<Advice[]> {
    if (!namesShortcuts(run, result)) return [];
    const causes = options.printsText ? await needs.ofShortcuts(run) : null;
    return shortcutAdvice(run, causes).map((reason) => ({ reason, commands: [] }));
  }
}

/** `--max-seconds` covers the advice too. A simulation uses all its time, and its advice has limits of its own. */
function timerOfTrials({ search: { secondsMax }, seed }: CheckedOptions, end: AbortController) {
  if (secondsMax === null || seed !== null) return undefined;
  return setTimeout(() => end.abort(), Math.min(TIMER_MS_MAX, 1000 * (secondsMax + GRACE_SECONDS))).unref();
}

/** The failures that a shortcut has hidden in a small model, and that this check has not found. */
function hiddenFailures({ run, result }: Checked): Advice[] {
  return oneOfEachGroup(run.shortcuts?.switchedOff)
    .filter(({ readBy }) => readBy === undefined && result.violations.length === 0)
    .map((one) => ({
      reason: `A shortcut hides ${one.hides} in a small model. To see it:`,
      commands: [one.command],
    }));
}
