/**
 * If the workers find that `m.ignore` could change a verdict on some network (engine/ignore/ignore-off.ts), the search
 * restarts with `m.ignore` turned off on that network. It is never turned on again, so there are few restarts.
 * The search also restarts if a learned test dropped a message that matters (engine/ignore/learner.ts).
 */
import type { SearchHooks, SearchOptions, SearchResult } from "../../search/result.ts";
import { restartOptions, resumedManifest } from "./restarted-search.ts";

export async function ignoringSearch(
  options: SearchOptions,
  hooks: SearchHooks,
  search: (options: SearchOptions, hooks: SearchHooks) => Promise<SearchResult>,
): Promise<SearchResult> {
  const stored = (await resumedManifest(options))?.search?.model;
  let now = { ...options, ignoreOff: stored?.ignoreOff ?? options.ignoreOff ?? [], learned: stored?.learned };
  for (;;) {
    const found = await search(now, hooks);
    const { ignoreOff } = now;
    const { ignoreOff: wanted, learned } = found.failure ?? {};
    if (!wanted && !learned) return ignoreOff.length === 0 ? found : { ...found, ignoreOff };
    now = {
      ...(await restartOptions(now, hooks, "lacks messages that m.ignore dropped but the search needs")),
      ignoreOff: [...ignoreOff, ...(wanted ?? [])],
      learned: learned ?? now.learned,
    };
  }
}
