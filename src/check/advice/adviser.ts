/** Makes the list of advice for one check. Advice never changes the conclusion. */

import { switchedOffInWords } from "../../report/assumptions.ts";
import { conclusionOf } from "../../report/conclusion.ts";
import type { Advice, RunInfo } from "../../report/run-info.ts";
import { oneOfEachGroup } from "../../report/shortcuts/shortcuts.ts";
import { spentInWords } from "../../report/text/simulation-text.ts";
import { namesShortcuts } from "../../report/text/speed-advice.ts";
import type { SearchHooks } from "../../search/result.ts";
import { type Bundle, bundleData } from "../load/bundle.ts";
import type { CheckedOptions } from "../options/options.ts";
import { withAdvice, withPlacesInProgress } from "./advising.ts";
import { RoundsAdvice } from "./any-rounds.ts";
import { NeedsAdvice } from "./needs-advice.ts";
import { nextCommands } from "./next-commands.ts";
import { outlookOf } from "./outlook.ts";
import { strongestCheck } from "./strongest.ts";
import { type Obstructed, obstacleAdvice, withoutObstacles } from "./without-obstacles.ts";

export function adviserFor(
  path: string,
  bundling: Promise<Bundle>,
  asked: CheckedOptions,
  signal?: AbortSignal,
) {
  const rounds = new RoundsAdvice(bundling, asked);
  const needs = new NeedsAdvice(bundling, signal);
  return { advising, advised, end: () => Promise.all([rounds.end(), needs.end()]) };

  /** Adds advice to the progress of an exhaustive search. */
  function advising(hooks: SearchHooks, options: CheckedOptions): SearchHooks {
    const explain = options.printsText ? needs.ofShortcuts : undefined;
    return withAdvice(withPlacesInProgress(rounds.watching(hooks), bundling), options, explain);
  }

  async function advised(check: Obstructed): Promise<RunInfo> {
    const { run, result, options } = check;
    const next = nextCommands(run, result, options, (await bundling).readers.length > 0);
    const tried = await withoutObstacles(check);
    const whyOff = options.printsText && namesShortcuts(run, result) && (await needs.ofShortcuts(run));
    const advice = [
      ...(next === null ? [] : [outlookOf(next, result)]),
      ...(await rounds.after(result)),
      ...hiddenFailures(check),
      ...(await needs.ofGoals(run, result, options)),
      ...searchForRepair(check),
      ...obstacleAdvice(tried, result),
      ...(await afterPass(check)),
    ];
    const { obstacles } = tried;
    return { ...run, ...whyOff, ...(next && { next }), ...(obstacles && { obstacles }), advice };
  }

  async function afterPass({ run, result, options }: Obstructed): Promise<Advice[]> {
    const { verdict, kind } = conclusionOf(run, result);
    if (verdict !== "holds-within" || options.printsText !== true) return [];
    const pass = { run, result, options, bundle: bundleData(await bundling) };
    const beyond = kind === "counted" ? [] : await (await import("./beyond.ts")).beyondOf(pass, signal);
    return [...beyond, ...strongestCheck(path, run, options)];
  }
}

/** The failures that a shortcut has hidden in a small model, and that this check has not found. */
function hiddenFailures({ run, result }: Obstructed): Advice[] {
  return oneOfEachGroup(run.shortcuts?.switchedOff)
    .filter(({ readBy }) => readBy === undefined && result.violations.length === 0)
    .map((one) => ({ topic: "Hidden", reason: switchedOffInWords(one), commands: [one.command] }));
}

function searchForRepair({ result }: Obstructed): Advice[] {
  const command = result.simulation?.exhaustive?.command;
  return command ? [{ topic: "Spent", reason: spentInWords(result).join(" "), commands: [command] }] : [];
}
