/** openraft: a server never campaigns once its log has an entry that removes it, even an uncommitted one. */
import { defineRaft } from "../define.ts";
import { type Configurations, configurationAt, hasVote } from "../modules/configurations.ts";

export default defineRaft<Configurations>({
  name: "or-2091",
  defaults: { nodes: 2, joint: true, maxElections: 1, restart: 1 },
  change: {
    rules: ({ mayStand }) => ({ mayStand: (me, i) => mayStand(me, i) && hasVote(configurationAt(me), i) }),
  },
});
