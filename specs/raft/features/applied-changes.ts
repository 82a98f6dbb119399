/**
 * etcd's membership changes: a change takes effect when a server applies it, and a server applies entries in the background.
 *
 * The module `singleChanges` does not fit, because its properties expect a change to take effect when it is appended.
 * Terms start without an empty entry. A leader does not remove itself: the last voter might then never learn of that
 * commit, which is another problem.
 */
import { type Budget, type Model, type Value, value } from "dscheck";
import { Set } from "immutable";
import { allReductions, type ClusterWith, feature, type ServerWith } from "../feature.ts";
import { withEntry } from "../protocol.ts";
import { asFollower, type Entry, type Node, termAt } from "../server.ts";

export interface AppliedChanges {
  readonly fields: {
    /** The voters that the server uses: those of the last change that it has applied. They survive a restart. */
    readonly voters: Set<Node>;
    /** The index of that change, or 0. It survives a restart. */
    readonly appliedIndex: number;
  };
}
type Me = ServerWith<AppliedChanges>;

export const isChange = (entry: Entry): entry is Value<{ term: number; voters: Set<Node> }> =>
  typeof entry === "object" && "voters" in entry;

const isMajority = (voters: Set<Node>, test: (j: Node) => boolean): boolean =>
  2 * voters.count((j) => test(j)) > voters.size;

/** Returns the server after it has applied its next committed change, or null if it has applied them all. */
function withNextChange(me: Me): Me | null {
  for (let index = me.appliedIndex + 1; index <= me.commitIndex; index++) {
    const entry = me.log.get(index - 1)!;
    if (isChange(entry)) return me.merge({ voters: entry.voters, appliedIndex: index });
  }
  return null;
}

function withAllChanges(me: Me): Me {
  const next = withNextChange(me);
  return next === null ? me : withAllChanges(next);
}

function declareChanges(m: Model, cluster: ClusterWith<AppliedChanges>, additions: number, removals: number) {
  const { nodes, server, become } = cluster;
  if (additions >= nodes.size) throw new Error("all servers would start outside the cluster; raise nodes");
  m.initial((s) =>
    nodes.subsets(nodes.size - additions).map((founders) => {
      const join = (me: Me): Me => me.set("voters", founders.toSet());
      return nodes.reduce((next, i) => next.update(server, i, join).sync(server, i), s);
    }),
  );

  // Leader i appends a change, if it has applied the previous one.
  const declareChange = (name: string, budget: Budget, change: (voters: Set<Node>, j: Node) => Set<Node>) =>
    m.action(name, { i: nodes, j: nodes }, (s, { i, j }) => {
      const me = s.get(server, i);
      if (me.role !== "leader" || me.log.skip(me.appliedIndex).some(isChange)) return;
      const voters = change(me.voters, j);
      if (!voters.has(i) || voters.equals(me.voters)) return;
      return become(s.spend(budget), i, withEntry(me, value({ term: me.currentTerm, voters })));
    });
  if (additions > 0)
    declareChange("AddVoter", m.budget("additions", additions), (voters, j) => voters.add(j));
  if (removals > 0)
    declareChange("RemoveVoter", m.budget("removals", removals), (voters, j) => voters.delete(j));

  // Server i applies its next committed change. It steps down if the change removes it.
  m.action("ApplyChange", { i: nodes }, (s, { i }) => {
    const me = withNextChange(s.get(server, i));
    return me && become(s, i, me.voters.has(i) ? me : asFollower(me));
  });
}

function declareProperties(m: Model, { nodes, server }: ClusterWith<AppliedChanges>): void {
  m.stepProperty(
    "ElectedByCommittedVoters",
    { i: nodes },
    (before, after, { i }) => {
      const me = after.get(server, i);
      if (me.role !== "leader" || before.get(server, i).role === "leader") return true;
      // A server in a later term no longer shows its vote.
      const mayHaveVoted = ({ currentTerm, votedFor }: Me): boolean =>
        currentTerm > me.currentTerm || (currentTerm === me.currentTerm && votedFor === i);
      return isMajority(withAllChanges(me).voters, (j) => mayHaveVoted(after.get(server, j)));
    },
    { meaning: "a new leader has a majority of the latest configuration that it knows to be committed" },
  );

  m.reachable("ElectedAfterChange", { i: nodes }, (s, { i }) => {
    const { role, log, appliedIndex, currentTerm } = s.get(server, i);
    return role === "leader" && appliedIndex > 0 && termAt(log, appliedIndex)! < currentTerm;
  });
}

/** `additions` servers start outside the cluster, and may be added. */
export const appliedChanges = (additions: number, removals: number) =>
  feature<AppliedChanges>({
    name: "applied changes",
    fields: { voters: Set(), appliedIndex: 0 },
    persistent: ["voters", "appliedIndex"],
    rules: (old) => ({
      mayStand: (me, i) => me.voters.has(i),
      others: (me, i) => old.others(me, i).filter((j) => me.voters.has(j)),
      isQuorum: (me, test) => isMajority(me.voters, test),
      // etcd stores the commit index together with the entries.
      restarted: (me) => old.restarted(me).set("commitIndex", me.commitIndex),
      timedOut: withAllChanges,
    }),
    keeps: allReductions(),
    // These lemmas assume that all servers use the same quorums at all times.
    waives: [
      "QuorumHoldsCommitted",
      "QuorumHoldsCommittedEver",
      "CommittedOnMajority",
      "CandidateTermUnused",
      "LeaderHasVotes",
      "VotesSound",
      "ElectableIsComplete",
      "ElectableIsCompleteEver",
    ],
    declare(m, cluster) {
      declareChanges(m, cluster, additions, removals);
      declareProperties(m, cluster);
    },
  });

/** A server applies every change that it knows to be committed before it campaigns. */
export const waitForChanges = feature<AppliedChanges>({
  name: "wait for changes",
  rules: ({ mayStand }) => ({ mayStand: (me, i) => mayStand(me, i) && withNextChange(me) === null }),
  keeps: allReductions(),
});
