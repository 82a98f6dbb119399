/**
 * A search that splits slow Sets and Maps. It starts with whole values, and restarts when the workers ask for a split.
 * If the split search fails (an unsupported operation, a spec error, a failed cross-check), a search with whole values
 * decides the verdict, and `whyWhole` in the result gives the reason.
 */
import type { Plans } from "../../engine/split/plan.ts";
import { SplitWanted } from "../../engine/split/split-wanted.ts";
import type { SearchHooks, SearchOptions, SearchResult, UnloadedSpec } from "../../search/result.ts";
import { search } from "../../search/search.ts";
import { restartOptions } from "./restarted-search.ts";

/**
 * A variable is split once it has this many values in one level (fewer under symmetry). A restart costs about as much
 * as searching that many values.
 */
const VALUES_MIN = 80;

export async function splitSearch(
  spec: UnloadedSpec,
  options: SearchOptions,
  given: SearchHooks,
): Promise<SearchResult> {
  // A simulation samples by the hashes of parts, so splitting would change the states that a seed selects.
  if (options.sample !== undefined) return search(spec, options, given);
  const hooks = { startedAt: performance.now(), ...given };
  const { checkpoint } = options;
  if (checkpoint?.resume === true) {
    const { readManifest } = await import("../../search/checkpoint/checkpoint-file.ts");
    const manifest = readManifest(checkpoint.directory);
    const plans = manifest?.search?.model.plans;
    if (plans !== undefined) return searchBy(plans, spec, options, hooks);
    if (manifest?.staysWhole === true) return search(spec, stayingWhole(options), hooks);
  }
  if (options.split === false) return search(spec, options, hooks);
  const found = await orPlans(search(spec, { ...options, splitFrom: VALUES_MIN }, hooks));
  return found instanceof SplitWanted
    ? searchBy(found.plans, spec, await restartOptions(options, hooks), hooks)
    : found;
}

async function searchBy(
  plans: Plans,
  spec: UnloadedSpec,
  options: SearchOptions,
  hooks: SearchHooks,
): Promise<SearchResult> {
  const found = await orPlans(search(spec, { ...options, plans, splitFrom: VALUES_MIN }, hooks));
  if (found instanceof SplitWanted)
    return searchBy(found.plans, spec, await restartOptions(options, hooks), hooks);
  // Splitting may have caused any other failure: the split model may be too large, or have steps that the spec lacks.
  if (found.failure === null || found.failure.kind === "system") return found;
  return {
    ...(await search(spec, stayingWhole(await restartOptions(options, hooks)), hooks)),
    whyWhole: found.failure,
  };
}

/** Marks the checkpoint as unsplit. Otherwise each resumed run would split, fail and restart, perhaps forever. */
function stayingWhole(options: SearchOptions): SearchOptions {
  const { checkpoint } = options;
  return checkpoint === undefined ? options : { ...options, checkpoint: { ...checkpoint, staysWhole: true } };
}

function orPlans(searching: Promise<SearchResult>): Promise<SearchResult | SplitWanted> {
  return searching.catch((error) => (error instanceof SplitWanted ? error : Promise.reject(error)));
}
