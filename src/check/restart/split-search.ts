/**
 * A search that splits slow Sets and Maps. It begins on whole values, and anew when the workers want variables split. If
 * the split search meets what it cannot do, a broken rule or another second opinion, the search on whole values decides,
 * and the result says why.
 */
import type { Plans } from "../../engine/split/plan.ts";
import { SplitWanted } from "../../engine/split/split-wanted.ts";
import type { SearchHooks, SearchOptions, SearchResult, UnloadedSpec } from "../../search/result.ts";
import { search } from "../../search/search.ts";
import { anew } from "./restarted-search.ts";

/**
 * Variables are split when they have so many values in one level, or fewer under symmetry. To begin anew costs as much as to
 * search these.
 */
const VALUES_MIN = 80;

export async function splitSearch(
  spec: UnloadedSpec,
  options: SearchOptions,
  given: SearchHooks,
): Promise<SearchResult> {
  // A sample is chosen by the hashes of parts, so a seed would choose other states.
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
    ? searchBy(found.plans, spec, await anew(options, hooks), hooks)
    : found;
}

async function searchBy(
  plans: Plans,
  spec: UnloadedSpec,
  options: SearchOptions,
  hooks: SearchHooks,
): Promise<SearchResult> {
  const found = await orPlans(search(spec, { ...options, plans, splitFrom: VALUES_MIN }, hooks));
  if (found instanceof SplitWanted) return searchBy(found.plans, spec, await anew(options, hooks), hooks);
  // Any other failure may come of splitting: the model may be too large, or make steps that the spec does not have.
  if (found.failure === null || found.failure.kind === "system") return found;
  return {
    ...(await search(spec, stayingWhole(await anew(options, hooks)), hooks)),
    whyWhole: found.failure,
  };
}

/** Without this mark, each resumption would split, fail and begin anew, and a search in short runs might never end. */
function stayingWhole(options: SearchOptions): SearchOptions {
  const { checkpoint } = options;
  return checkpoint === undefined ? options : { ...options, checkpoint: { ...checkpoint, staysWhole: true } };
}

function orPlans(searching: Promise<SearchResult>): Promise<SearchResult | SplitWanted> {
  return searching.catch((error) => (error instanceof SplitWanted ? error : Promise.reject(error)));
}
