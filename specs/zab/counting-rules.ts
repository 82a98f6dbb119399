/**
 * Zab: refuses a quorum rule with a second parameter of its own, as in `(count, size = 3) => 3 * count >= 2 * size`.
 * The protocol passes the servers there, so the rule would silently accept other quorums.
 */
import { Range, type Set } from "immutable";
import type { QuorumTest, Rules } from "./protocol.ts";
import type { Node } from "./server.ts";

/** The largest ensemble of zab.ts. */
const SERVERS_MAX = 9;

/** Throws if a replaced quorum rule takes the servers for another value. `name` is the variant's name. */
export function checkCountingRules(name: string, replaced: Partial<Rules>): void {
  for (const rule of ["isQuorum", "mayCommit"] as const) {
    const test = replaced[rule];
    if (test !== undefined && misreadsServers(test))
      throw new Error(
        `${name}: the second parameter of ${rule} gets the set of servers, but the rule uses it for another value; make that value a constant, as in (count) => count >= SIZE`,
      );
  }
}

/** Without the servers, a correct rule answers as for no servers or as for `count` servers, or it throws. */
function misreadsServers(test: QuorumTest): boolean {
  try {
    return Range(1, SERVERS_MAX + 1).some((count) =>
      [0, count].every((size) => Boolean(test(count, sampleOf(size))) !== Boolean(test(count))),
    );
  } catch {
    // The rule needs real servers. If it throws for these too, the search reports the error.
    return false;
  }
}

/** Arithmetic on this set gives NaN. On a plain set, dscheck would report it with a remedy that does not fit. */
function sampleOf(size: number): Set<Node> {
  return Object.create(Range(0, size).toSet(), { [Symbol.toPrimitive]: { value: () => Number.NaN } });
}
