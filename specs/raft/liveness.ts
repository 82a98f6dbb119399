/**
 * Raft: what happens in the end, once nothing goes wrong any more.
 *
 * Raft promises nothing while elections may collide for ever: it needs "broadcastTime << electionTimeout << MTBF" (Ongaro,
 * Ousterhout 2014, section 5.6). So at some point, when no message is under way and no leader of an earlier term is left, the
 * cluster calms down. From then on there are no faults but lost and doubled messages; one server alone is fast enough to stand,
 * and it is one that can win; a timeout comes only when no message is under way. These timeouts have no budget: the protocol
 * itself ends them.
 */
import type { Cell, Model, State, StateView } from "dscheck";
import type { Cluster } from "./cluster.ts";
import { isPrefix, isUpToDate, lastTerm, type Node, withTerm } from "./server.ts";

const DELIVERIES = [
  "HandleRequestVote",
  "HandleRequestVoteResponse",
  "HandleAppendEntries",
  "HandleAppendEntriesResponse",
  "HandleHeartbeat",
];

/** Who alone stands for election once it is calm; null until then. */
export type Calm = Cell<Node | null>;

/** `losesMessages`: whether a leader may have missed the RequestVote of a later term. */
export function declareLiveness(
  m: Model,
  cluster: Cluster,
  calm: Calm,
  losesMessages = m.hasFault("loss"),
): void {
  const { nodes, server, net, rules, become, campaign, laterActions = [], hasWork } = cluster;
  // Where a leader sends heartbeats at any time, some may always be under way.
  const beats = laterActions.includes("SendHeartbeat");
  const isQuiet = (s: State): boolean =>
    nodes.every((i) => {
      const mailbox = s.mailbox(net, i);
      const isIdle = beats ? mailbox.every((_, { type }) => type === "Heartbeat") : mailbox.isEmpty();
      return isIdle && hasWork?.(s, i) !== true;
    });
  /** Whether server i leads, in the latest term. */
  const isInCharge = (s: StateView, i: Node): boolean => {
    const { role, currentTerm } = s.get(server, i);
    return role === "leader" && nodes.every((j) => s.get(server, j).currentTerm <= currentTerm);
  };
  /** Whether a quorum would vote for server i. */
  const canWin = (s: StateView, i: Node): boolean => {
    const { log } = s.get(server, i);
    return rules.isQuorum(s.get(server, i), (j) => isUpToDate(lastTerm(log), log.size, s.get(server, j).log));
  };

  // What these actions ask of the whole cluster is asked once for each state, not for each server.
  const whoIsCalm = (s: State): Iterable<Node> => [s.get(calm)].filter((i) => i !== null);

  // "Repeat during idle periods" (figure 2): a heartbeat of leader i comes to server j, which refuses it with a later term.
  // Without loss, the leader learns of every term from a RequestVote.
  if (losesMessages)
    m.action("RefuseHeartbeat", { i: nodes, j: nodes }, (s, { i, j }) => {
      const me = s.get(server, i);
      const { currentTerm } = s.get(server, j);
      if (me.role !== "leader" || currentTerm <= me.currentTerm || !isQuiet(s)) return;
      return become(s, i, withTerm(me, currentTerm));
    });

  // From here on server i alone stands: the leader of the latest term, or if there is none, a server that can win.
  m.action(
    "CalmDown",
    {},
    {
      i: (s) => {
        if (s.get(calm) !== null || !isQuiet(s)) return [];
        if (nodes.some((j) => s.get(server, j).role === "leader" && !isInCharge(s, j))) return [];
        const isLed = nodes.some((j) => isInCharge(s, j));
        return nodes.filter((i) => (isLed ? isInCharge(s, i) : canWin(s, i)));
      },
    },
    (s, { i }) => s.set(calm, i),
  );

  // It has heard of no leader for longer than messages take.
  m.action("CalmTimeout", {}, { i: whoIsCalm }, (s, { i }) =>
    s.get(server, i).role !== "leader" && isQuiet(s) ? campaign(s, i) : undefined,
  );

  // "The leader retries AppendEntries RPCs indefinitely" (section 5.3), and sends heartbeats: here those that a server has not
  // had, or has forgotten.
  m.action("CalmRetry", {}, { i: whoIsCalm, j: (s) => (isQuiet(s) ? nodes : []) }, (s, { i, j }) => {
    const me = s.get(server, i);
    const isBehind = !beats && s.get(server, j).commitIndex < me.commitIndex;
    if (me.role !== "leader" || i === j || !(me.awaiting.has(j) || isBehind)) return;
    const again = me.update("awaiting", (all) => all.delete(j)).setIn(["commitSent", j], 0);
    return become(s, i, again);
  });

  m.fair("weak", [
    ...DELIVERIES,
    ...laterActions,
    "CalmTimeout",
    "CalmRetry",
    ...(losesMessages ? ["RefuseHeartbeat"] : []),
  ]);
  m.fair("strong", "CalmDown", { per: "group" });

  m.eventuallyAlways("LeaderStays", (s) => nodes.some((i) => isInCharge(s, i)), {
    meaning: "in the end there is a leader, and it stays",
  });
  m.eventuallyAlways(
    "LogsAgree",
    { i: nodes },
    (s, { i }) => nodes.some((j) => isInCharge(s, j) && isPrefix(s.get(server, j).log, s.get(server, i).log)),
    { meaning: "in the end every server has all that the leader has" },
  );
  m.leadsTo(
    "Committed",
    { i: nodes },
    (s, { i }) => {
      const { log, currentTerm } = s.get(server, i);
      return s.get(calm) === i && isInCharge(s, i) && lastTerm(log) === currentTerm;
    },
    (s, { i }) => nodes.every((j) => s.get(server, j).commitIndex >= s.get(server, i).log.size),
    { meaning: "what a leader appends in its term is committed in the end, and every server learns it" },
  );
}
