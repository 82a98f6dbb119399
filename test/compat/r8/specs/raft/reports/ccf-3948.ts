/** CCF: during a membership change, a candidate needs only one majority, of all old and new voters together. */
import { flag } from "dscheck";
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import { type Configurations, configurationAt } from "../modules/configurations.ts";

const parameters = {
  fixed: flag({ default: false, meaning: "a candidate needs a majority in each configuration" }),
};

export default defineRaft<Configurations, typeof parameters>({
  name: "ccf-3948",
  parameters,
  defaults: { joint: true, outsiders: 1, maxElections: 3 },
  change: ({ fixed }) => ({
    rules: (old) => ({
      isQuorum: (me, test) => {
        if (fixed || me.role !== "candidate") return old.isQuorum(me, test);
        const { voters, outgoing } = configurationAt(me);
        const all = voters.union(outgoing);
        return 2 * all.count((j) => test(j)) > all.size;
      },
    }),
    keeps: allReductions(),
  }),
});
