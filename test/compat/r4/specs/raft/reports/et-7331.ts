/** etcd: a new leader serves reads before it has committed an entry of its term. */
import { defineRaft } from "../define.ts";
import type { Reads } from "../modules/reads.ts";

export default defineRaft<Reads>({
  name: "et-7331",
  defaults: { nodes: 2, readIndex: true, noOp: true },
  change: { rules: () => ({ mayRead: () => true }) },
});
