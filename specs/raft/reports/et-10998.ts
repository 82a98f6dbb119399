/** etcd: a server that believes it is a learner does not vote. */
import { defineRaft } from "../define.ts";
import { type Configurations, configurationAt } from "../modules/configurations.ts";

export default defineRaft<Configurations>({
  name: "et-10998",
  defaults: { learners: true, outsiders: 1, maxElections: 1, crash: 1 },
  change: {
    rules: ({ mayVoteFor }) => ({
      mayVoteFor: (me, candidate) => mayVoteFor(me, candidate) && !configurationAt(me).learners.has(me.id),
    }),
  },
});
