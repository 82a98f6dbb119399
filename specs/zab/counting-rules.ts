/**
 * Zab: the quorum rules of a variant that only count. Such a rule may have a second parameter of its own, as in
 * `(count, size = 3) => 3 * count >= 2 * size`. The protocol passes the servers there, which must not replace the default.
 */
import { Range, Set } from "immutable";
import type { QuorumTest, Rules } from "./protocol.ts";
import type { Node } from "./server.ts";

/** The largest ensemble of zab.ts. */
const SERVERS_MAX = 9;

/** Returns the replaced rules, of which a quorum rule that only counts gets no servers. */
export function withCountingRules(replaced: Partial<Rules>, old: Rules): Partial<Rules> {
  const rules = { ...replaced };
  for (const name of ["isQuorum", "mayCommit"] as const) {
    const test = replaced[name];
    if (test !== undefined && test !== old[name] && !mayReadServers(test))
      rules[name] = (count: number) => test(count);
  }
  return rules;
}

/** Whether a test uses its second argument as a set, for any count. The function's `length` cannot show that. */
function mayReadServers(test: QuorumTest): boolean {
  let isRead = false;
  const watched = new Proxy(Set<Node>(), {
    get(servers, member) {
      // Arithmetic would otherwise read `toString`.
      if (member === Symbol.toPrimitive) return () => 0;
      isRead ||= member in servers;
      return Reflect.get(servers, member);
    },
  });
  try {
    for (const count of Range(0, SERVERS_MAX + 1)) test(count, watched);
  } catch {
    // The test may need real servers. If it throws for these too, the search reports the error.
    return true;
  }
  return isRead;
}
