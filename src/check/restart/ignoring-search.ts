/**
 * If the workers find that `m.ignore` could change a verdict on some network (engine/ignore/ignore-off.ts), the search
 * restarts with `m.ignore` turned off on that network. It is never turned on again, so there are few restarts.
 */
import type { SearchHooks, SearchOptions, SearchResult } from "../../search/result.ts";
import { restartOptions } from "./restarted-search.ts";

export async function ignoringSearch(
  options: SearchOptions,
  given: SearchHooks,
  search: (options: SearchOptions, hooks: SearchHooks) => Promise<SearchResult>,
): Promise<SearchResult> {
  const hooks = { startedAt: performance.now(), ...given };
  for (let now = await resumed(options); ; ) {
    const found = await search(now, hooks);
    const { ignoreOff = [] } = now;
    const wanted = found.failure?.ignoreOff;
    if (wanted === undefined) return ignoreOff.length === 0 ? found : { ...found, ignoreOff };
    now = {
      ...(await restartOptions(now, hooks, "lacks messages that m.ignore dropped but the search needs")),
      ignoreOff: [...ignoreOff, ...wanted],
    };
  }
}

/** When resuming, copies `ignoreOff` (the networks on which `m.ignore` is off) from the checkpoint to the options. */
async function resumed(options: SearchOptions): Promise<SearchOptions> {
  const { checkpoint } = options;
  if (checkpoint?.resume !== true) return options;
  const { readManifest } = await import("../../search/checkpoint/checkpoint-file.ts");
  const ignoreOff = readManifest(checkpoint.directory)?.search?.model.ignoreOff;
  return ignoreOff === undefined ? options : { ...options, ignoreOff };
}
