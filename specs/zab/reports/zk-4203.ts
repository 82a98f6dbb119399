/**
 * ZOOKEEPER-4203: a starting leader overwrites the error of the thread that accepts followers.
 *
 * Two threads of a leader write `serverState`. The acceptor sets it to ERROR when it fails, and exits. The main thread
 * sets it to RUNNING once a quorum has acknowledged NEWLEADER, and from then on resigns if it finds another value. If the
 * error comes first, the leader keeps its quorum, and no further follower can connect. The repair keeps the value ERROR.
 *
 * The packaged property AllTakePart shows the symptom.
 */
import { faultBudget, flag, ParameterError, type State } from "dscheck";
import { defineZab } from "../define.ts";
import type { Node } from "../server.ts";

const parameters = {
  acceptError: faultBudget({ default: 1, meaning: "how often a leader may fail to accept a connection" }),
  fixed: flag({ default: false, meaning: "a server's state does not change from ERROR to RUNNING" }),
};

/** Only a leader that has finished its discovery uses these fields. */
interface Threads {
  readonly serverState: "INITIAL" | "RUNNING" | "ERROR";
  readonly acceptor: "alive" | "dead";
  readonly mainThread: "starting" | "watching";
}

const NEW_THREADS: Threads = { serverState: "INITIAL", acceptor: "alive", mainThread: "starting" };

export default defineZab<Threads, typeof parameters>({
  name: "zk-4203",
  parameters,
  // No rule lets a leader refuse a connection. So Join ends with the discovery, and JoinLate replaces it afterwards.
  defaults: { lateJoin: false, requests: 0, calm: true },
  change: (p) => ({
    fields: NEW_THREADS,
    // A server starts new threads for each leader, so an error ends with the epoch.
    afterMessage: (me, before) =>
      before.phase === "discovery" && me.phase === "synchronization" ? me.merge(NEW_THREADS) : me,
    declare(m, { nodes, server, net, resign }) {
      if (p.lateJoin || p.lazy)
        throw new ParameterError("zk-4203 connects late followers itself; set lateJoin=false and lazy=false");
      const errors = m.faultBudget("acceptError", p.acceptError);
      m.simplifies({
        "late error": "A leader's acceptor fails only after the discovery phase.",
        "early broadcast": "A leader broadcasts once it has a quorum, even if its server is not running.",
      });
      const pair = { i: nodes, j: nodes };

      /** Returns whether server j looks for a leader, and the acceptor of leader i gets its connection. */
      const isConnecting = (s: State, i: Node, j: Node): boolean => {
        const { role, phase, acceptor } = s.get(server, i);
        const accepts = role === "leading" && phase !== "discovery" && acceptor === "alive";
        return accepts && s.get(server, j).role === "looking";
      };

      // Leader i accepts the connection of server j, which sends CEPOCH.
      m.action(
        "JoinLate",
        pair,
        (s, { i, j }) => {
          if (!isConnecting(s, i, j)) return;
          return s
            .update(server, i, (me) => me.setIn(["followers", j], "connected"))
            .update(server, j, (me) => me.merge({ role: "following", phase: "discovery", leader: i }))
            .send(net, { type: "CEPOCH", from: j, to: i, epoch: s.get(server, j).acceptedEpoch });
        },
        { by: ["i", "j"] },
      );

      // Leader i gets an exception when it accepts the connection of server j. The acceptor reports the error, and exits.
      m.action(
        "AcceptFails",
        pair,
        (s, { i, j }) =>
          isConnecting(s, i, j) &&
          s.spend(errors).update(server, i, (me) => me.merge({ serverState: "ERROR", acceptor: "dead" })),
        { fault: "other", by: ["i", "j"] },
      );

      // The main thread of leader i has a quorum of acknowledgements, and starts the server. This step has the bug.
      m.action("StartServer", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        if (me.role !== "leading" || me.phase !== "broadcast" || me.mainThread !== "starting") return;
        const serverState = p.fixed && me.serverState === "ERROR" ? "ERROR" : "RUNNING";
        return s.set(server, i, me.merge({ serverState, mainThread: "watching" }));
      });

      // The main thread of leader i finds that the server is not running.
      m.action("NoticeError", { i: nodes }, (s, { i }) => {
        const { role, phase, mainThread, serverState } = s.get(server, i);
        const isWatching = role === "leading" && phase === "broadcast" && mainThread === "watching";
        return isWatching && serverState !== "RUNNING" && resign(s, i);
      });

      m.fair("weak", ["JoinLate", "StartServer", "NoticeError"]);
    },
  }),
});
