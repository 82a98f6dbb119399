/** Uses of the signatures that differ between 0.5.0 and 0.6.0, as the programs of each release write them. */
import type { Model } from "dscheck";
import { Set } from "immutable";
import type { Change, RulesWith } from "../../../../specs/zab/change.ts";
import type { QuorumTest, Rules } from "../../../../specs/zab/protocol.ts";
import type { Node } from "../../../../specs/zab/server.ts";

const fair = (m: Model, ...given: Parameters<Model["fair"]>) => m.fair(...given);

export function declareFairness(m: Model): void {
  fair(m, "weak", ["Timeout"]);
  fair(m, m.network("net", m.scalarset("node", 2), { kind: "bag" }));
}

export const smallestQuorum = (rules: Rules) => [1, 2, 3].find(rules.isQuorum);

const isTwoThirds = (count: number, size = 3) => 3 * count >= 2 * size;
const hasFirst: QuorumTest = (_, servers) => servers!.some((id) => Number(id) === 1);

export const changes: Change[] = [
  { rules: () => ({ isQuorum: hasFirst, mayCommit: isTwoThirds }) },
  { rules: () => ({ isQuorum: (count) => count > 1 }) },
  { rules: (old) => ({ isQuorum: (count, servers) => old.isQuorum(count, servers) && servers!.some((id) => Number(id) === 1) }) },
];

export const inline: Partial<Rules>[] = [
  { isQuorum: (count, servers) => hasFirst(count, servers) && servers!.map((id) => Number(id)).has(1) },
  { isQuorum: (_, servers = Set()) => servers.filter((id) => Number(id) > 1).reduce((sum, id) => sum + Number(id), 0) > 1 },
  { isQuorum: (_: number, servers: Set<Node> | undefined) => servers?.size === 2 },
  { isQuorum: (...given) => hasFirst(...given) },
];

export function accepts(change: Change, rules: RulesWith<object>, servers: Set<Node>) {
  const replaced = change.rules!(rules);
  const all: Rules = { ...rules, ...replaced };
  return replaced.isQuorum!(servers.size, servers) && all.mayCommit(servers.size);
}
