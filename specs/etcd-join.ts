/**
 * etcd 0.4: several servers join a cluster at once, and all but one of them exit.
 *
 * Source: etcd-io/etcd issue #716 (2014). The issue reports only the symptom; the cause below is inferred from the code
 * of that time. A server asks the leader to add it, and starts to take part only when it has the response. The leader
 * counts it as a member as soon as the entry that adds it is applied. The first joiner thus counts towards the quorum
 * before it can acknowledge anything. The entry for the second joiner cannot commit until the first joiner acknowledges
 * it. A joiner that waits too long for its response exits, even if it is already a member.
 *
 * `repair`: a joiner that times out asks again, and the leader confirms the request if the joiner is already a member.
 */
import { defineSpec, flag, integer } from "dscheck";
import { Record } from "immutable";

interface JoinerFields {
  /** "exited" means that the joiner got no response in time. */
  readonly stage: "idle" | "asking" | "running" | "exited";
  /** The state of the joiner's log entry at the leader. Once the entry is applied, the joiner is a member. */
  readonly entry: "none" | "waiting" | "applied";
  /** Whether the joiner's request (`request`) or the leader's response (`answer`) is in flight. */
  readonly request: boolean;
  readonly answer: boolean;
}
const Joiner = Record<JoinerFields>(
  { stage: "idle", entry: "none", request: false, answer: false },
  "Joiner",
);

const isRunningMember = ({ stage, entry }: JoinerFields): boolean =>
  stage === "running" && entry === "applied";

export default defineSpec({
  name: "etcd-join",
  summary: "etcd 0.4: several servers join at once, and the cluster loses its quorum",
  source: "etcd-io/etcd issue #716",
  parameters: {
    joiners: integer({ default: 2, min: 1, max: 4, meaning: "servers that join a one-server cluster" }),
    repair: flag({ default: false, meaning: "a server whose join times out retries instead of exiting" }),
  },
  model(m, p) {
    const joiners = m.scalarset("joiner", p.joiners);
    const joiner = m.perNode("joiner", joiners, Joiner());

    m.action("StartJoin", { j: joiners }, (s, { j }) => {
      const me = s.get(joiner, j);
      return me.stage === "idle" && s.set(joiner, j, me.merge({ stage: "asking", request: true }));
    });

    // The leader appends an entry for joiner j, and applies it at once if a majority of the members is running.
    m.action("HandleJoin", { j: joiners }, (s, { j }) => {
      const me = s.get(joiner, j);
      if (!me.request) return;
      if (me.entry === "applied") return s.set(joiner, j, me.merge({ request: false, answer: true }));
      const members = 1 + joiners.count((i) => s.get(joiner, i).entry === "applied");
      const running = 1 + joiners.count((i) => isRunningMember(s.get(joiner, i)));
      const isApplied = 2 * running > members;
      return s.set(
        joiner,
        j,
        me.merge({ request: false, entry: isApplied ? "applied" : "waiting", answer: isApplied }),
      );
    });

    // The leader applies an entry once a majority of the members has it. Only the leader and running members count.
    m.action("ApplyJoin", { j: joiners }, (s, { j }) => {
      const me = s.get(joiner, j);
      const members = 1 + joiners.count((i) => s.get(joiner, i).entry === "applied");
      const running = 1 + joiners.count((i) => isRunningMember(s.get(joiner, i)));
      if (me.entry !== "waiting" || 2 * running <= members) return;
      return s.set(joiner, j, me.merge({ entry: "applied", answer: true }));
    });

    m.action("HandleAnswer", { j: joiners }, (s, { j }) => {
      const me = s.get(joiner, j);
      if (!me.answer) return;
      const stage = me.stage === "asking" ? "running" : me.stage;
      return s.set(joiner, j, me.merge({ answer: false, stage }));
    });

    // A joiner times out before it gets a response.
    m.action("GiveUp", { j: joiners }, (s, { j }) => {
      const me = s.get(joiner, j);
      return me.stage === "asking" && s.set(joiner, j, me.set("stage", p.repair ? "idle" : "exited"));
    });

    m.final("Joined", (s) => joiners.every((j) => ["running", "exited"].includes(s.get(joiner, j).stage)));

    m.invariant(
      "LiveQuorum",
      (s) => {
        const members = joiners.filter((j) => s.get(joiner, j).entry === "applied");
        const live = 1 + members.count((j) => s.get(joiner, j).stage !== "exited");
        return 2 * live > 1 + members.size;
      },
      { meaning: "a majority of the cluster's members are still running" },
    );
    m.invariant("NobodyExits", { j: joiners }, (s, { j }) => s.get(joiner, j).stage !== "exited", {
      meaning: "no joining server exits",
    });
  },
});
