/** Ratis: a new peer starts without a configuration and gives no vote, but a change can make its vote necessary. */
import { flag } from "dscheck";
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import {
  type Configurations,
  configurationAt,
  configurationIndex,
  isQuorumOf,
} from "../modules/configurations.ts";

const parameters = {
  fixed: flag({ default: false, meaning: "a leader refuses a change whose majority needs a new peer" }),
};

export default defineRaft<Configurations, typeof parameters>({
  name: "ratis-1912",
  parameters,
  defaults: { joint: true, outsiders: 1 },
  change: ({ fixed }) => ({
    rules: (old) => ({
      mayVoteFor: (me, candidate) => {
        const hasConfiguration = me.firstConfiguration.voters.has(me.id) || configurationIndex(me) > 0;
        return hasConfiguration && old.mayVoteFor(me, candidate);
      },
      mayChange: (me, next) =>
        old.mayChange(me, next) && (!fixed || isQuorumOf(next!, (j) => configurationAt(me).voters.has(j))),
    }),
    // `ignored` would drop a vote request that a new peer grants later, once it has a configuration.
    keeps: { ...allReductions(), ignored: false },
  }),
});
