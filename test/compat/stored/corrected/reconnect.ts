/** A library that wrongly resets its term when a connection opens. Its driver has the input `connect`, but not `disconnect`. */
import { defineSpec } from "dscheck";
import { fullRaftParameters, raftLibrary } from "dscheck/specs/raft/library.ts";

const driver = ({ node }) => {
  const me = { term: 0, role: "follower" };
  return {
    links: "ordered",
    inputs: {
      timeout() {
        me.term++;
        me.role = node === 1 ? "leader" : "candidate";
      },
      connect() {
        me.term = 0;
        me.role = "follower";
      },
    },
    deliver() {},
    view: () => ({ ...me, commit: 0, log: [] }),
    digest: () => JSON.stringify(me),
  };
};

export default defineSpec({
  name: "reconnect",
  parameters: fullRaftParameters,
  model: (m, p) => raftLibrary(m, p, { driver, full: true }),
});
