/**
 * A written `m.ignore` test is often false because a handler is wrong: it acts on a stale message, for example. A trace
 * shows that better than the error does, so the check searches again with all messages. The error remains the result
 * unless that search finds a violation. So a spec with a false test never passes.
 */

import { plural } from "../../base/text/layout.ts";
import { stopTraits } from "../../engine/stop.ts";
import { amended } from "../../report/conclusion.ts";
import type { SearchFailure, SearchResult } from "../../search/result.ts";
import type { IgnoreOff } from "../../spec/state/ignoring.ts";

/**
 * Turns the result of a search without a false `m.ignore` into the error about that test, unless it has a finding. The
 * caller reports the tests of `offBefore` itself.
 */
export function withRefusal(result: SearchResult, offBefore: readonly IgnoreOff[] = []): SearchResult {
  const refused = result.ignoreOff?.find((one) => one.refusal !== undefined && !offBefore.includes(one));
  if (refused === undefined || outranksRefusal(result)) return result;
  // A simulation may end with the search of a key such as `x20`, whose result already is that error.
  if (result.failure?.message.startsWith(`${refused.refusal}. `) === true) return result;
  const message = `${refused.refusal}. ${outcomeInWords(result, refused)}`;
  const failure: SearchFailure = { kind: "rule", message, action: null, location: null };
  const { noEvidence, ...counted } = result;
  return amended(counted, { failure, stopped: null, properties: [], reached: [], bounds: [] });
}

function outranksRefusal({ violations, unconfirmed, stopped, failure }: SearchResult): boolean {
  if (violations.length > 0 || unconfirmed !== undefined) return true;
  // An interrupted search keeps its checkpoint, which stores the refusal.
  return (
    stopped?.by === "interrupt" || failure?.kind === "internal" || failure?.isCheckpointUnusable === true
  );
}

function outcomeInWords(
  { failure, stopped, states, simulation }: SearchResult,
  { network, reduction }: IgnoreOff,
): string {
  const call = reduction === undefined ? `m.ignore(${network})` : "the shortcut";
  if (failure !== null) return `A search without ${call} failed too: ${failure.message}`;
  if (simulation !== undefined) return `A simulation without ${call} found no violation`;
  const found = `A search without ${call} found no violation in ${plural(states.distinct, "state")}`;
  if (stopTraits(stopped).saw === "all") return found;
  return `${found}, but did not finish; to search further, ${reduction === undefined ? "remove the call" : "switch it off"}`;
}
