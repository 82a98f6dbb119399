/** NATS: a follower that catches up stores and acknowledges entries from the leader of an earlier term. */
import { defineRaft } from "../define.ts";

export default defineRaft<{ marks: { term: number } }>({
  name: "nats-6951",
  change: {
    // Any message to a follower may belong to a catch-up.
    rules: ({ isOutdated }) => ({ isOutdated: (me, term) => me.role !== "follower" && isOutdated(me, term) }),
    // The acknowledgement has the term of the request, so the old leader counts it.
    marks: (_, message, cause) =>
      message.type === "AppendEntriesResponse" && message.success ? { term: cause!.term } : {},
    // The other shortcuts omit messages that the change gives an effect.
    keeps: { sending: [], steps: [], entries: [] },
  },
});
