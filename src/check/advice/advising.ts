/** Adds advice to the progress of a large search, so that the user need not stop it to get the advice. */

import { switchedOffInWords } from "../../report/assumptions.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SearchHooks } from "../../search/options.ts";
import type { Progress } from "../../search/result.ts";
import type { Bundle } from "../load/bundle.ts";
import type { Locator } from "../load/source-map.ts";
import type { CheckedOptions } from "../options/options.ts";
import { ignoreInWords } from "./after-stop.ts";
import { shortcutsOffInWords } from "./speed.ts";

/** A search is large once it reaches one of these. Either count takes about five seconds for a variant of Raft. */
const LARGE = { states: 300_000, sets: 5000, seconds: 30 };

function isLarge({ distinct, countsSets, seconds }: Progress): boolean {
  return distinct >= (countsSets ? LARGE.sets : LARGE.states) || seconds >= LARGE.seconds;
}

export function advising(
  hooks: SearchHooks,
  options: CheckedOptions,
  bundling: Promise<Bundle>,
): SearchHooks {
  return withAdvice(withPlacesInProgress(hooks, bundling), options);
}

export function withAdvice(
  hooks: SearchHooks,
  { switchedOff }: Pick<CheckedOptions, "switchedOff"> = {},
): SearchHooks {
  const last = switchedOff?.shortcuts.at(-1);
  let advice = last && `${switchedOffInWords(last)} To see that now, run: ${last.command}`;
  return {
    ...hooks,
    onLoaded(loaded) {
      const run = loaded as RunInfo;
      advice ??= (run.shortcutRemedies === undefined ? ignoreInWords(run) : shortcutsOffInWords(run)).at(0);
      hooks.onLoaded?.(loaded);
    },
    onProgress(progress) {
      hooks.onProgress?.(advice !== undefined && isLarge(progress) ? { ...progress, advice } : progress);
    },
  };
}

/** Maps the locations in a worker's advice from the bundle to the source. A worker has no advice before it has the bundle. */
function withPlacesInProgress(hooks: SearchHooks, bundling: Promise<Pick<Locator, "rewrite">>): SearchHooks {
  let rewrite = (text: string): string => text;
  bundling.then(
    (bundled) => {
      rewrite = bundled.rewrite;
    },
    // The search reports this error.
    () => {},
  );
  return {
    ...hooks,
    onProgress: (progress) => hooks.onProgress?.({ ...progress, growing: rewrite(progress.growing) }),
  };
}
