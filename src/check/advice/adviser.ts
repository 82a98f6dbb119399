/** Makes the list of advice for one check. Advice never changes the conclusion. */

import { conclusionOf } from "../../report/conclusion.ts";
import type { Advice, RunInfo } from "../../report/run-info.ts";
import { oneOfEachGroup } from "../../report/shortcuts.ts";
import type { SearchHooks } from "../../search/options.ts";
import { type Bundle, bundleData } from "../load/bundle.ts";
import type { CheckedOptions } from "../options/options.ts";
import { withAdvice, withPlacesInProgress } from "./advising.ts";
import { diagramAdvice, searchForRepair } from "./after-failure.ts";
import { RoundsAdvice } from "./any-rounds.ts";
import { networksToIgnore } from "./ignore.ts";
import { NeedsAdvice } from "./needs-advice.ts";
import { nextCommands } from "./next-commands.ts";
import { outlookOf } from "./outlook.ts";
import { withSizeInProgress } from "./size.ts";
import { namesShortcuts, shortcutAdvice, sizeAdvice, speedAdvice } from "./speed.ts";
import { strongestCheck } from "./strongest.ts";
import { withWalksAdvice } from "./walks.ts";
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
    // The advice of an outer hook takes precedence.
    const withCommands = rounds.watching(withWalksAdvice(hooks, options));
    const withSize = withSizeInProgress(withCommands, bundling);
    return withAdvice(withPlacesInProgress(withSize, bundling), options, explain);
  }

  async function advised(check: Obstructed): Promise<RunInfo> {
    const { run, result, options } = check;
    const next = nextCommands(run, result, options, (await bundling).readers.length > 0);
    const tried = await withoutObstacles(check);
    const { verdict, kind } = conclusionOf(run, result);
    const looksFurther = verdict === "holds-within" && options.printsText === true;
    const byRounds = await rounds.after(result);
    const toIgnore = await networksToIgnore({ ...check, bundle: bundleData(await bundling) }, signal);
    // The default report prints only the first two: the next step, and then the most specific remedy.
    const advice = [
      ...hiddenFailures(check),
      ...searchForRepair(result),
      ...diagramAdvice(run, result, options),
      ...(next === null ? [] : [outlookOf(next, result)]),
      ...(looksFurther && kind !== "counted" ? await beyond(check) : []),
      ...(await needs.ofGoals(run, result, options)),
      ...(kind === "nothing-found" && options.printsText === true ? await afterSimulation(check) : []),
      ...byRounds,
      ...obstacleAdvice(tried, result),
      ...(looksFurther ? strongestCheck(path, run, options) : []),
      ...(await shortcutsThatAreOff(check)),
      ...speedAdvice(result, run.declared.variables),
      ...sizeAdvice(run, result, options, {
        toIgnore,
        advised: byRounds.flatMap(({ commands }) => commands),
      }),
    ];
    const { obstacles } = tried;
    return { ...run, ...(next && { next }), ...(obstacles && { obstacles }), advice };
  }

  async function beyond(check: Obstructed): Promise<Advice[]> {
    return (await import("./beyond.ts")).beyondOf({ ...check, bundle: bundleData(await bundling) }, signal);
  }

  async function afterSimulation(check: Obstructed): Promise<Advice[]> {
    const { afterNothingFound } = await import("./nothing-found.ts");
    return afterNothingFound({ ...check, bundle: bundleData(await bundling) }, signal);
  }

  /** It has no command, because other parameters would check another protocol. */
  async function shortcutsThatAreOff({ run, result, options }: Obstructed): Promise<Advice[]> {
    if (!namesShortcuts(run, result)) return [];
    const causes = options.printsText ? await needs.ofShortcuts(run) : null;
    return shortcutAdvice(run, causes).map((reason) => ({ reason, commands: [] }));
  }
}

/** The failures that a shortcut has hidden in a small model, and that this check has not found. */
function hiddenFailures({ run, result }: Obstructed): Advice[] {
  return oneOfEachGroup(run.shortcuts?.switchedOff)
    .filter(({ readBy }) => readBy === undefined && result.violations.length === 0)
    .map((one) => ({
      reason: `A shortcut hides ${one.hides} in a small model. To see it:`,
      commands: [one.command],
    }));
}
