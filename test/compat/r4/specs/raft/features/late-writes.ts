/**
 * A leader that writes its log in the background: entries are stored one by one, some time after they were appended.
 *
 * With it an assertion of canonical/raft, removed by pull request #233: when a write ends on a leader that is no member of
 * its own configuration, the entry is the change that removed it.
 *
 * Abstraction: only the assertion reads what is stored. A leader counts itself for an entry as soon as it has appended it, where
 * canonical/raft waits for the write; and a crash costs it no entry.
 */
import { assert, type IdSet, type Model } from "dscheck";
import type { Cluster } from "../cluster.ts";
import type { Node } from "../server.ts";
import { type Membership, membersIn } from "./members.ts";

export function declareLateWrites(
  m: Model,
  nodes: IdSet<Node>,
  { server }: Cluster,
  { membersOf }: Membership,
  asserts: boolean,
): void {
  const stored = m.perNode("stored", nodes, 0);
  m.action("WriteDone", { i: nodes }, (s, { i }) => {
    const me = s.get(server, i);
    const entry = me.log.get(s.get(stored, i));
    if (entry === undefined || me.role !== "leader") return;
    if (asserts && !membersOf(me).has(i))
      assert(
        membersIn(entry) !== null,
        "the last entry that a removed leader stored is the change that removed it",
      );
    return s.update(stored, i, (count) => count + 1);
  });
}
