/** A snapshot lacks the executed commands. With one server, no property of 2254af55 shows that. */
import { defineRaft } from "dscheck/specs/raft/define.ts";
import type { Sessions } from "dscheck/specs/raft/modules/sessions.ts";

export default defineRaft<Sessions>({
  name: "lost-commands",
  defaults: { nodes: 1, sessions: true, snapshots: true, restart: 1 },
  change: { rules: () => ({ restored: (machine) => machine.delete("executed") }) },
});
