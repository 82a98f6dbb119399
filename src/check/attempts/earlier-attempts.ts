/** Adds to the progress the attempts that a search has given up. Its counts would otherwise fall to 0 without a reason. */

import type { SearchHooks } from "../../search/options.ts";
import type { EarlierAttempt, Progress } from "../../search/result.ts";
import type { Locator } from "../load/source-map.ts";

/** `bundling` maps the locations in a reason to the source. */
export function withEarlierAttempts<Hooks extends SearchHooks>(
  hooks: Hooks,
  bundling: Promise<Pick<Locator, "rewrite">>,
): Hooks {
  let earlier: EarlierAttempt[] = [];
  let last: Progress | null = null;
  return {
    ...hooks,
    onProgress(progress) {
      last = progress;
      hooks.onProgress?.(earlier.length === 0 ? progress : { ...progress, earlier });
    },
    // A worker has loaded the bundle, so `bundling` cannot fail here.
    async onNextAttempt(because) {
      const ended = last;
      last = null;
      if (ended === null) return;
      const { rewrite } = await bundling;
      earlier = [...earlier, { ...sizeOf(ended), seconds: ended.seconds, because: rewrite(because) }];
    },
  };
}

function sizeOf({
  countsCases,
  countsSets,
  distinct,
  queued,
}: Progress): Pick<EarlierAttempt, "count" | "unit"> {
  if (countsCases) return { count: distinct - queued, unit: "case" };
  return { count: distinct, unit: countsSets ? "set" : "state" };
}
