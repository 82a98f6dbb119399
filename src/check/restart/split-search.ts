/**
 * A search that can split a Set or Map by key, if storing it as one value is slow. The search starts unsplit, and
 * restarts when the workers ask for a split. The split search may fail with an unsupported operation, a spec error or a
 * failed cross-check. An unsplit search then decides the verdict, and `whyWhole` in the result holds the failure.
 */

import type { Plans } from "../../engine/split/plan.ts";
import { SplitWanted } from "../../engine/split/split-wanted.ts";
import { traitsOf } from "../../search/kind/search-kind.ts";
import type { SearchHooks, SearchOptions, SearchResult, UnloadedSpec } from "../../search/result.ts";
import { search } from "../../search/search.ts";
import { writeInternalError } from "../errors.ts";
import { restartOptions, resumedManifest } from "./restarted-search.ts";

/**
 * A variable is split once it has this many values in one level (fewer under symmetry). A restart costs about as much
 * as searching that many values.
 */
const VALUES_MIN = 80;

export async function splitSearch(
  spec: UnloadedSpec,
  options: SearchOptions,
  hooks: SearchHooks,
): Promise<SearchResult> {
  if (!traitsOf(options.kind).maySplit) return search(spec, options, hooks);
  const manifest = await resumedManifest(options);
  const plans = manifest?.search?.model.plans;
  if (plans !== undefined) return searchBy(plans, options);
  if (manifest?.staysWhole === true) return search(spec, stayingWhole(options), hooks);
  return options.split === false ? search(spec, options, hooks) : searchBy(null, options);

  async function searchBy(plans: Plans | null, now: SearchOptions): Promise<SearchResult> {
    const found = await search(spec, { ...now, ...(plans && { plans }), splitFrom: VALUES_MIN }, hooks).catch(
      (error) => (error instanceof SplitWanted ? error : Promise.reject(error)),
    );
    if (found instanceof SplitWanted) return searchBy(found.plans, await restartOptions(now, hooks));
    if (found.failure?.idleOff !== undefined) return found;
    // The failure may be due to the split: a split model is larger, and may take steps that the unsplit one does not.
    // So search again without splitting, except after a failure of the kind "system".
    if (plans === null || found.failure === null || found.failure.kind === "system") return found;
    // Report a bug here, so that every command shows it, however the next search ends.
    if (found.failure.kind === "internal") writeInternalError(found.failure.message);
    const whole = await search(spec, stayingWhole(await restartOptions(now, hooks)), hooks);
    return { ...whole, whyWhole: found.failure };
  }
}

/** Records in checkpoints that the search must not split. Otherwise every resume would split, fail and restart. */
function stayingWhole(options: SearchOptions): SearchOptions {
  const { checkpoint } = options;
  return checkpoint === undefined ? options : { ...options, checkpoint: { ...checkpoint, staysWhole: true } };
}
