/** hashicorp/raft: a non-voter starts an election while it does not know that its latest configuration is committed. */
import { defineRaft } from "../define.ts";
import { type Configurations, isSettled } from "../modules/configurations.ts";

export default defineRaft<Configurations>({
  name: "hr-483",
  defaults: { learners: true, outsiders: 1 },
  change: { rules: ({ mayStand }) => ({ mayStand: (me, i) => mayStand(me, i) || !isSettled(me) }) },
});
