// A correct variant: a follower remembers that it has heard from a leader.
import { defineRaft } from "dscheck/specs/raft/define.ts";

export default defineRaft({
  name: "hearing",
  defaults: { nodes: 2 },
  change: {
    fields: { heard: false },
    rules: (old) => ({ following: (me) => old.following(me).set("heard", true) }),
  },
});
