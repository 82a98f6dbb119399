/** ZOOKEEPER-1277: the counter of a zxid overflows into its epoch, so a leader uses the zxids of the next leader. */
import { flag, integer, value } from "dscheck";
import { defineZab } from "../define.ts";
import { epochOf, firstZxid, lastZxid } from "../server.ts";

const parameters = {
  fixed: flag({ default: false, meaning: "a leader resigns before the counter overflows" }),
  submits: integer({ default: 2, max: 9, meaning: "client requests, one transaction each" }),
};

export default defineZab({
  name: "zk-1277",
  parameters,
  // No rule chooses the zxid, so Submit replaces Request. The counter has room for one transaction.
  defaults: { requests: 0, disconnect: 0 },
  change: ({ fixed, submits: submitsMax }) => ({
    declare(m, { nodes, server, net, rules, resign }) {
      const submits = m.budget("submits", submitsMax);
      m.action("Submit", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        if (me.role !== "leading" || me.phase !== "broadcast") return;
        const epoch = Math.max(me.currentEpoch, epochOf(lastZxid(me.history)) + 1);
        if (fixed && epoch > me.currentEpoch) return resign(s.spend(submits), i);
        const txn = value({ zxid: firstZxid(epoch), by: i });
        const followers = [...me.followers.filter((stage) => rules.getsProposals(stage)).keys()];
        return s
          .spend(submits)
          .set(server, i, me.merge({ history: me.history.push(txn), proposed: me.proposed + 1 }))
          .send(
            net,
            followers.map((to) => ({ type: "PROPOSE" as const, from: i, to, txn })),
          );
      });
    },
  }),
});
