/** Restarts a search with all steps if skipping idle steps could change a verdict (engine/idle/idle-steps.ts). */
import type { SearchFailure, SearchHooks, SearchOptions, SearchResult } from "../../search/result.ts";
import { restartOptions, resumedManifest } from "./restarted-search.ts";

export async function skippingSearch(
  options: SearchOptions,
  hooks: SearchHooks,
  search: (options: SearchOptions) => Promise<SearchResult>,
): Promise<SearchResult> {
  if (options.skipsIdle !== true) return search(options);
  const withAllSteps = async (now: SearchOptions, because: string): Promise<SearchResult> => {
    // Store the reason in the checkpoint, or a resumed search would skip steps again.
    const checkpoint = now.checkpoint && { checkpoint: { ...now.checkpoint, idleOff: because } };
    const found = await search({ ...now, ...checkpoint, skipsIdle: false });
    return { ...found, skipIdle: { applied: false, because, deadlockChecked: false } };
  };
  const known = (await resumedManifest(options))?.idleOff;
  if (known !== undefined) return withAllSteps(options, known);
  const found = await search(options);
  const because = found.failure && reasonIn(found.failure);
  if (because === null) return { ...found, skipIdle: { applied: true, deadlockChecked: false } };
  const again = await restartOptions(
    options,
    hooks,
    "lacks states that --skip-idle omitted but the search needs",
  );
  return withAllSteps(again, because);
}

function reasonIn({ kind, idleOff }: SearchFailure): string | null {
  // Properties are also evaluated with fewer messages. Such a state may be unreachable, so an error there proves nothing.
  return idleOff ?? (kind === "rule" ? "the spec broke a rule of dscheck while steps were skipped" : null);
}
