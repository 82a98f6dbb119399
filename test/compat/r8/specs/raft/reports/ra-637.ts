/** Ra: a truncation does not lower a follower's last written index, so it acknowledges entries that are not on disk. */
import { flag } from "dscheck";
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import { type FollowerWrites, followerWrites } from "../modules/follower-writes.ts";

const parameters = { fixed: flag({ default: false, meaning: "a truncation lowers the last written index" }) };

export default defineRaft<FollowerWrites, typeof parameters>({
  name: "ra-637",
  parameters,
  defaults: { requests: 2, restart: 1 },
  modules: [followerWrites],
  change: ({ fixed }) => ({
    rules: (old) => ({ writtenAfterTruncation: fixed ? old.writtenAfterTruncation : (me) => me.lastWritten }),
    keeps: allReductions(),
  }),
});
