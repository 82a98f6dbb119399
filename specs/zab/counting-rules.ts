/**
 * Zab: refuses a quorum rule with a second parameter of its own, as in `(count, size = 3) => 3 * count >= 2 * size`.
 * The protocol passes the servers there, so the rule would silently accept other quorums.
 */
import { Range, Set } from "immutable";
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

/** A correct rule uses its second argument as a set, or its answers do not depend on that argument. */
function misreadsServers(test: QuorumTest): boolean {
  try {
    return Range(1, SERVERS_MAX + 1).some((count) => Boolean(test(count, NO_SET)) !== Boolean(test(count)));
  } catch {
    // The rule needs real servers. If it throws for these too, the search reports the error.
    return false;
  }
}

/**
 * Throws if it is used as a set, and is NaN in arithmetic. For arithmetic on a real set, dscheck would give a remedy that
 * does not fit. The keys with "@@" are those by which Immutable.js recognizes its collections.
 */
const NO_SET = new Proxy({} as Set<Node>, {
  get(_, member) {
    if (member === Symbol.toPrimitive) return () => Number.NaN;
    if (member in Set() && !String(member).startsWith("@@")) throw new Error("the rule reads the servers");
    return undefined;
  },
});
