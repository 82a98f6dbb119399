/** hashicorp/raft: a leader counts non-voters when it checks its quorum. */
import { defineRaft } from "../define.ts";
import type { CheckQuorum } from "../modules/check-quorum.ts";
import { type Configurations, configurationAt } from "../modules/configurations.ts";

export default defineRaft<CheckQuorum & Configurations>({
  name: "hr-308",
  defaults: { checkQuorum: true, learners: true, outsiders: 1, changes: 0, maxElections: 1 },
  change: {
    rules: () => ({ passesCheck: (me) => 2 * (me.active.size + 1) > configurationAt(me).voters.size }),
  },
});
