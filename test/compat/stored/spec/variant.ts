/** A user's spec on the packaged Raft modules. */
import { defineRaft } from "dscheck/specs/raft/define.ts";

export default defineRaft({ name: "variant", defaults: { nodes: 3, requests: 2 } });
