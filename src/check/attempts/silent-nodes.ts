/** The faulty nodes of `byzantineQuorum` always vote in the search, but progress must not depend on their votes. */
import { isTemporal } from "../../report/lasso.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { PropertyResult, SearchResult } from "../../search/result.ts";

const WHY =
  "the faulty nodes of byzantineQuorum() never stay silent in the search. Check liveness in a model whose quorums count only honest votes, and this model with --only safety";

/** Withdraws the temporal properties that hold. A violation stands, because the faulty nodes may also vote. */
export function withoutByzantineLiveness(result: SearchResult, run: RunInfo | null): SearchResult {
  if (run?.hasByzantineQuorum !== true) return result;
  const withdrawn = (one: PropertyResult): PropertyResult =>
    isTemporal(one.kind) && one.verdict === "holds" ? { ...one, verdict: "not-checked", why: WHY } : one;
  return { ...result, properties: result.properties.map(withdrawn) };
}
