/** Zeebe: a follower that installs a snapshot of a prefix of its log deletes the entries after that prefix. */
import { defineRaft } from "../define.ts";
import type { Snapshots } from "../modules/snapshots.ts";

export default defineRaft<Snapshots>({
  name: "camunda-6092",
  // The snapshot must arrive after a later entry. Only a retry puts two requests to one follower in flight.
  defaults: { snapshots: true, requests: 2, entriesMax: 2, maxElections: 1, retry: 1 },
  change: {
    rules: ({ installed }) => ({
      installed: (me, snapshot) => {
        const next = installed(me, snapshot);
        return next.set("log", next.log.take(snapshot.size));
      },
    }),
  },
});
