/**
 * ScyllaDB: in a joint configuration, a candidate may be a voter in C(old) but not in C(new). Such a candidate does not
 * count its own vote towards the quorum of C(old).
 */
import { defineRaft } from "../define.ts";
import { type Configurations, configurationAt } from "../modules/configurations.ts";

export default defineRaft<Configurations>({
  name: "sc-10618",
  defaults: { nodes: 2, outsiders: 1, joint: true, maxElections: 1, stepDown: 1 },
  change: {
    rules: ({ isQuorum }) => ({
      isQuorum: (me, test) => {
        const abstains = me.role === "candidate" && !configurationAt(me).voters.has(me.id);
        return isQuorum(me, (j) => test(j) && !(abstains && j === me.id));
      },
    }),
  },
});
