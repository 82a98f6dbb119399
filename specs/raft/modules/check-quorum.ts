/**
 * Check-quorum with leader stickiness (Ongaro's dissertation, sections 6.2 and 4.2.3).
 *
 * A leader steps down if no quorum has responded since its last check. Leaders, and servers that have recently heard
 * from a leader, drop vote and pre-vote requests unless a leadership transfer caused them. Both timers may expire at
 * any time; leases.ts models clocks.
 */
import { Set } from "immutable";
import { allReductions, feature, type ServerWith } from "../feature.ts";
import { refusal } from "../protocol.ts";
import { heartbeat } from "../sending.ts";
import { asFollower, type Node, type ServerRecord, withTerm } from "../server.ts";

/** Switch this module on with `checkQuorum=true`. */
export interface CheckQuorum {
  readonly fields: {
    /** The current term if the server has recently heard from its leader, or else null. */
    readonly heardIn: number | null;
    /** The servers that have responded to this leader since it last checked its quorum. */
    readonly active: Set<Node>;
  };
  readonly rules: OwnRules<ServerWith<this>>;
}

interface OwnRules<Me> {
  /** Returns whether a leader stays in office at its check: by default, if it forms a quorum with `active`. */
  readonly passesCheck: (me: Me) => boolean;
}

/** Returns whether a message is a vote or pre-vote request that could depose the leader. Transfers are exempt. */
export const isDisruptive = (
  me: ServerRecord,
  message: { readonly type: string; readonly term: number; readonly isTransfer?: boolean },
): boolean =>
  (message.type === "PreVote" || (message.type === "RequestVote" && message.isTransfer !== true)) &&
  message.term >= me.currentTerm;

const ANSWERS: readonly string[] = [
  "AppendEntriesResponse",
  "ConfirmResponse",
  "RenewResponse",
  "ChunkResponse",
];

export const checkQuorum = feature<CheckQuorum>({
  name: "check-quorum",
  fields: { heardIn: null, active: Set() },
  ownRules: (rules) => ({ passesCheck: (me) => rules.isQuorum(me, (j) => j === me.id || me.active.has(j)) }),
  rules: ({ takes, mayStand, recognizing, timedOut }) => ({
    takes: (me, message) =>
      takes(me, message) && !(isDisruptive(me, message) && (me.role === "leader" || me.heardIn !== null)),
    mayStand: (me, i) => me.heardIn === null && mayStand(me, i),
    recognizing: (me) => recognizing(me).set("heardIn", me.currentTerm),
    timedOut: (me) => timedOut(me.role === "leader" ? asFollower(me) : me).set("heardIn", null),
  }),
  settles: (changed, { cause }) => {
    const me = changed.heardIn === changed.currentTerm ? changed : changed.set("heardIn", null);
    if (me.role !== "leader") return me.set("active", Set());
    return cause !== undefined && ANSWERS.includes(cause.type)
      ? me.set("active", me.active.add(cause.from))
      : me;
  },
  // The reductions `refusals` and `heartbeats` assume that every server can learn a new term from the RequestVote of
  // that term. Leader stickiness drops such requests, but both reductions stay sound:
  // - A follower can handle the request after the action MissLeader.
  // - A leader learns the term in the action RefuseHeartbeat instead.
  // - The reduction `heartbeats` omits some heartbeats. Receiving one would only make a follower drop vote requests.
  //   The model gets the same effect by leaving those requests in flight.
  keeps: { ...allReductions(), refusals: ["mayStand"], heartbeats: ["mayStand"] },
  declare(m, { nodes, server, rules, become, marked }) {
    // Server i has not heard from its leader for the minimum election timeout.
    m.action("MissLeader", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      return me.heardIn !== null && become(s, i, me.set("heardIn", null));
    });

    // Server j has a later term, and rejects leader i's heartbeat. The leader steps down despite leader stickiness.
    m.action(
      "RefuseHeartbeat",
      { i: nodes, j: nodes },
      (s, { i, j }) => {
        const me = s.get(server, i);
        if (me.role !== "leader" || !rules.others(me, i).has(j)) return;
        const other = s.get(server, j);
        if (other.currentTerm <= me.currentTerm) return;
        const beat = marked(me, heartbeat(me, i, j, rules));
        if (!rules.takes(other, beat) || !rules.isOutdated(other, beat.term)) return;
        const answer = marked(other, refusal(other, beat), beat);
        return rules.takes(me, answer) && become(s, i, withTerm(me, answer.term), answer);
      },
      { by: ["i", "j"] },
    );

    // Server j responds to an empty heartbeat. The core model omits such responses, but an idle leader needs them to
    // pass its quorum check.
    m.action(
      "AnswerHeartbeat",
      { i: nodes, j: nodes },
      (s, { i, j }) => {
        const me = s.get(server, i);
        if (me.role !== "leader" || !rules.others(me, i).has(j) || me.active.has(j)) return;
        const other = s.get(server, j);
        const beat = marked(me, heartbeat(me, i, j, rules));
        if (other.currentTerm > me.currentTerm || !rules.takes(other, beat)) return;
        return become(
          become(s, j, rules.recognizing(withTerm(other, beat.term)), beat),
          i,
          me.set("active", me.active.add(j)),
        );
      },
      { by: ["i", "j"] },
    );

    // Leader i checks its quorum after an election timeout.
    m.action("CheckQuorum", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      if (me.role !== "leader") return;
      if (!rules.passesCheck(me)) return become(s, i, asFollower(me));
      return !me.active.isEmpty() && become(s, i, me.set("active", Set()));
    });

    m.invariant(
      "LoneLeaderStepsDown",
      { i: nodes },
      (s, { i }) => {
        const me = s.get(server, i);
        return (
          me.role !== "leader" ||
          !rules.passesCheck(me) ||
          rules.isQuorum(me, (j) => j === i || me.active.has(j))
        );
      },
      { meaning: "a leader passes its quorum check only if a quorum has responded since the last check" },
    );
  },
});
