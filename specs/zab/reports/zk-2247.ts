/**
 * ZOOKEEPER-2247: a leader fails to write its log and stops serving clients, but remains the leader.
 *
 * The leader's main loop pings the followers, and checks only that a quorum answers. Zab's model needs no action for
 * these pings: a follower stays with its leader until their connection closes. The repair makes the main loop also check
 * that the server is running.
 *
 * A client makes `writes` writes, one after the other, and repeats a write that is lost with its leader.
 */
import { faultBudget, flag, integer, ParameterError, type State, value } from "dscheck";
import { defineZab } from "../define.ts";
import { firstZxid, lastZxid, type Node, type ServerFields } from "../server.ts";

const parameters = {
  writes: integer({ default: 2, min: 1, max: 9, meaning: "writes that the client needs to make" }),
  writeError: faultBudget({ default: 1, meaning: "failed writes of a leader's transaction log" }),
  fixed: flag({ default: false, meaning: "a leader resigns once its server has stopped running" }),
};

interface Health {
  /** Whether the thread that writes the log has exited. The server then handles no request. */
  readonly hasLogFailed: boolean;
}

const isBroadcasting = (me: ServerFields & Health): boolean =>
  me.role === "leading" && me.phase === "broadcast";
const isServing = (me: ServerFields & Health): boolean => isBroadcasting(me) && !me.hasLogFailed;

export default defineZab<Health, typeof parameters>({
  name: "zk-2247",
  parameters,
  // No rule lets a leader refuse a request, so Write replaces Request. Write does not know of connections that are lost unnoticed.
  defaults: { requests: 0, election: "coarse", calm: true, lazy: false },
  change: (p) => ({
    fields: { hasLogFailed: false },
    // A server starts new threads for each leader, so an error ends with the epoch.
    afterMessage: (me, before) => (me.phase === before.phase ? me : me.set("hasLogFailed", false)),
    declare(m, { nodes, server, net, rules, resign }) {
      if (p.requests > 0)
        throw new ParameterError("zk-2247 has its own client; set writes instead of requests");
      const errors = m.faultBudget("writeError", p.writeError);
      m.limit("writes", p.writes);
      m.simplifies({
        "failed write": "The transaction whose write fails stays in the leader's log, and can be committed.",
        "late followers": "A leader whose log has failed can still synchronize a follower.",
      });
      // ../../zookeeper-disk-error.ts shows that the repair is not enough for a disk that stays broken.
      m.assume("a failed disk works again in the next epoch");

      /** Leader i appends the client's next write, and proposes it. Returns null if there is none to take. */
      const write = (s: State, i: Node): State | null => {
        const me = s.get(server, i);
        const { history, currentEpoch } = me;
        if (!isServing(me) || me.delivered < history.size || history.size >= p.writes) return null;
        const txn = value({ zxid: Math.max(lastZxid(history) + 1, firstZxid(currentEpoch)), by: i });
        const followers = [...me.followers.filter((stage) => rules.getsProposals(stage)).keys()];
        const proposals = followers.map((to) => ({ type: "PROPOSE" as const, from: i, to, txn }));
        const proposer = me.merge({ history: history.push(txn), proposed: me.proposed + 1 });
        return s.set(server, i, proposer).send(net, proposals);
      };

      m.action("Write", { i: nodes }, (s, { i }) => write(s, i));
      m.fair("weak", "Write");

      // Leader i proposes the write, but gets an I/O error when it flushes its own log.
      m.action(
        "WriteFails",
        { i: nodes },
        (s, { i }) =>
          write(s, i)
            ?.spend(errors)
            .update(server, i, (me) => me.set("hasLogFailed", true)),
        { fault: "write-error" },
      );

      // The main loop of leader i checks its server before it pings the followers. Without the repair, it never resigns.
      m.action(
        "NoticeError",
        { i: nodes },
        (s, { i }) => {
          const me = s.get(server, i);
          return p.fixed && isBroadcasting(me) && me.hasLogFailed && resign(s, i);
        },
        { expected: p.fixed },
      );
      m.fair("weak", "NoticeError");

      m.eventually(
        "WritesServed",
        (s) => nodes.some((i) => isServing(s.get(server, i)) && s.get(server, i).delivered === p.writes),
        { meaning: "eventually a leader that serves clients has committed all of the client's writes" },
      );
    },
  }),
});
