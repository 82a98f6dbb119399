/** Adds advice to the progress of a large search, so that the user need not stop it to get the advice. */

import { switchedOffInWords } from "../../report/assumptions.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SearchHooks } from "../../search/options.ts";
import type { Progress } from "../../search/result.ts";
import type { Locator } from "../load/source-map.ts";
import type { CheckedOptions } from "../options/options.ts";
import { shortcutsOffInWords } from "./speed.ts";

/** A search is large once it reaches one of these. Either count takes about five seconds for a variant of Raft. */
const LARGE = { states: 300_000, sets: 5000, seconds: 30 };

function isLarge({ distinct, countsSets, seconds }: Progress): boolean {
  return distinct >= (countsSets ? LARGE.sets : LARGE.states) || seconds >= LARGE.seconds;
}

/** Also maps the locations in a worker's hint from the bundle to the source. A worker has none before it has the bundle. */
export function withAdvice(
  hooks: SearchHooks,
  { switchedOff }: Pick<CheckedOptions, "switchedOff">,
  bundling: Promise<Pick<Locator, "rewrite">>,
): SearchHooks {
  const last = switchedOff?.shortcuts.at(-1);
  let advice = last && `${switchedOffInWords(last)} To see that now, run: ${last.command}`;
  let rewrite = (text: string): string => text;
  return {
    ...hooks,
    async onLoaded(loaded) {
      const run = loaded as RunInfo;
      if (run.shortcutRemedies !== undefined) advice ??= shortcutsOffInWords(run).at(0);
      hooks.onLoaded?.(loaded);
      ({ rewrite } = await bundling);
    },
    onProgress(progress) {
      const placed = { ...progress, growing: rewrite(progress.growing) };
      hooks.onProgress?.(advice !== undefined && isLarge(progress) ? { ...placed, advice } : placed);
    },
  };
}
