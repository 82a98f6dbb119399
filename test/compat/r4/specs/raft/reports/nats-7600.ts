/** NATS: a leader that removes itself still counts its own acknowledgement. */
import { defineRaft } from "../define.ts";
import { type Configurations, configurationAt } from "../modules/configurations.ts";

export default defineRaft<Configurations>({
  name: "nats-7600",
  defaults: { nodes: 2, singleChanges: true },
  change: {
    rules: ({ isQuorum }) => ({
      isQuorum: (me, test) => {
        const { voters } = configurationAt(me);
        return me.role === "leader" ? 2 * voters.add(me.id).count(test) > voters.size : isQuorum(me, test);
      },
    }),
  },
});
