/** Restarts the search of a TLA+ spec without symmetry reduction if the spec turns out not to be symmetric. */
import type { SearchHooks, SearchOptions, SearchResult } from "../../search/result.ts";
import type { Remark } from "../../spec/model/front-end.ts";
import { restartOptions, resumedManifest } from "./restarted-search.ts";

export async function unreducedIfAsymmetric(
  options: SearchOptions,
  hooks: SearchHooks,
  search: (options: SearchOptions, hooks: SearchHooks) => Promise<SearchResult>,
): Promise<SearchResult> {
  const unreduced = async (now: SearchOptions, symmetryOff: Remark): Promise<SearchResult> => {
    // Store the reason in the checkpoint, or a resumed search would try symmetry again.
    const checkpoint = now.checkpoint && { checkpoint: { ...now.checkpoint, symmetryOff } };
    return { ...(await search({ ...now, ...checkpoint, symmetry: false }, hooks)), symmetryOff };
  };
  const known = (await resumedManifest(options))?.symmetryOff;
  if (known !== undefined) return unreduced(options, known);
  const found = await search(options, hooks);
  const why = found.failure?.symmetryOff;
  if (why === undefined) return found;
  // Do not suggest --trust-symmetry if the user already gave it. Even with that flag, symmetry is turned off if it
  // cannot be applied, for example if a trace fails to replay.
  const message = options.trustsSymmetry ? why.message : `${why.message}; --trust-symmetry forces SYMMETRY`;
  const again = await restartOptions(options, hooks, "relies on SYMMETRY, but the spec is not symmetric");
  return unreduced(again, { ...why, message });
}
