/** Adds to the progress of a long search what makes its model large. */

import type { RunInfo } from "../../report/run-info.ts";
import { sizeInWords } from "../../report/text/size-text.ts";
import type { SearchHooks } from "../../search/options.ts";
import type { Bundle } from "../load/bundle.ts";
import { sourcePlace } from "../load/source-map.ts";

export function withSizeInProgress(hooks: SearchHooks, bundling: Promise<Bundle>): SearchHooks {
  let actions: RunInfo["declared"]["actions"] = [];
  let size: string | null = null;
  return {
    ...hooks,
    onLoaded(loaded) {
      actions = (loaded as RunInfo).declared.actions;
      hooks.onLoaded?.(loaded);
    },
    // The workers have loaded the bundle, so `bundling` cannot fail here.
    async onCensus(census) {
      const bundled = await bundling;
      size = sizeInWords(census, (action) =>
        sourcePlace(actions.find(({ name }) => name === action)?.location ?? null, bundled),
      );
    },
    onProgress: (progress) => hooks.onProgress?.(size === null ? progress : { ...progress, size }),
  };
}
