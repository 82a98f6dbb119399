/**
 * A search in threads that may ask to split a Set or Map by key, if storing it as one value is slow. The split search may
 * fail with an unsupported operation, a spec error or a failed cross-check. An unsplit search then decides the verdict
 * (plan/next-plan.ts), and `whyWhole` in the result holds the failure.
 */

import { splitsOf } from "../../plan/plan.ts";
import { planOf } from "../../search/attempt/options.ts";
import type { SearchOutcome } from "../../search/attempt/outcome.ts";
import { traitsOf } from "../../search/methods/search-kind.ts";
import type { SearchHooks, SearchOptions, UnloadedSpec } from "../../search/options.ts";
import { search } from "../../search/search.ts";

/**
 * A variable is split once it has this many values in one level (fewer under symmetry). A restart costs about as much
 * as searching that many values.
 */
const VALUES_MIN = 80;

export function splittingSearch(
  spec: UnloadedSpec,
  options: SearchOptions,
  hooks: SearchHooks,
): Promise<SearchOutcome> {
  // A resumed search keeps the split of its checkpoint, even with --no-split.
  const maySplit =
    traitsOf(options.kind).maySplit && (options.split !== false || splitsOf(planOf(options)) !== undefined);
  return search(spec, maySplit ? { ...options, splitFrom: VALUES_MIN } : options, hooks);
}
