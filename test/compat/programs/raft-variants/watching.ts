// The added invariant is false once a follower has an entry.
import { defineRaft } from "dscheck/specs/raft/define.ts";

export default defineRaft({
  name: "watching",
  defaults: { nodes: 2, maxElections: 1 },
  change: {
    declare: (m, { nodes, server }) =>
      m.invariant("OnlyLeadersHaveEntries", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        return me.role === "leader" || me.log.isEmpty();
      }),
  },
});
