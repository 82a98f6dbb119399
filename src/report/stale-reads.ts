/**
 * A property may fail because a node lacks something, such as an entry in its log. No write explains that, so the causes
 * (engine/step/causes.ts) cannot lead there. The steps of interest are the deliveries to that node that left the value unchanged.
 */
import type { ReadValue, Violation } from "../engine/step/trace.ts";

/** Returns the values that the failure read after its guard, and of which no write mattered to it. */
export function staleReads({ reads, causes = [] }: Violation): ReadValue[] {
  const direct = causes.filter(({ by, uncertain }) => by === null && !uncertain);
  if (direct.length === 0) return [];
  const causeOf = ({ what }: ReadValue) => direct.find((cause) => cause.what === what);
  const guardEnd = reads.findLastIndex((read) => causeOf(read)?.guard);
  return reads.slice(guardEnd + 1).filter((read) => causeOf(read) === undefined);
}

/** Returns the steps that delivered a message to the owner of a stale value, after the value's last change. */
export function deliveriesToStale(violation: Violation): number[] {
  const stale = staleReads(violation).map(({ what, writtenAt }) => ({
    owner: /\[(.*?)\]/.exec(what)?.[1],
    writtenAt,
  }));
  return violation.trace
    .filter(({ step, received }) =>
      stale.some(({ owner, writtenAt }) => step > writtenAt && received.some(({ to }) => to === owner)),
    )
    .map(({ step }) => step);
}
