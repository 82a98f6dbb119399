/**
 * Cluster configurations as log entries (Ongaro's dissertation, chapter 4), for the modules that change them:
 * single-changes.ts, joint.ts and learners.ts.
 *
 * A server uses the latest configuration in its log or snapshot, committed or not, or the initial configuration if
 * there is none. It accepts messages from any server. A leader starts a change only after it has committed both the
 * previous change and an entry of its own term.
 */
import { type Environment, type Model, type State, type Value, value } from "dscheck";
import { Set } from "immutable";
import type { Cluster } from "../cluster-interface.ts";
import { revealed } from "../compacted.ts";
import {
  type AnyFeature,
  type AnyServer,
  allReductions,
  type ClusterWith,
  feature,
  type ServerWith,
} from "../feature.ts";
import { withEntry } from "../protocol.ts";
import { asFollower, type Entry, hasCommittedInTerm, isPrefix, type Node } from "../server.ts";

/** The members of the cluster. */
export type Configuration = Value<{
  /** The voters. In a joint configuration, these are the voters of C(new). */
  readonly voters: Set<Node>;
  /** The voters of C(old) in a joint configuration; empty in any other configuration. */
  readonly outgoing: Set<Node>;
  /** The members that get entries, but do not count towards a quorum of `voters`. */
  readonly learners: Set<Node>;
}>;

/** Switch this module on with `singleChanges=true`, `joint=true` or `learners=true`. */
export interface Configurations {
  readonly fields: {
    /** The configuration that applies while the log has none. It survives a restart. */
    readonly firstConfiguration: Configuration;
  };
  readonly rules: OwnRules<ServerWith<this>>;
}

interface OwnRules<Me> {
  /** Returns the configuration that a server uses. */
  readonly configuration: (me: Me) => Configuration;
  /**
   * Returns whether a leader may begin a change by appending the configuration `next`. The modules always pass `next`.
   * It is optional so that a rule may call the previous rule without it.
   */
  readonly mayChange: (me: Me, next?: Configuration) => boolean;
}

type Me = AnyServer & Configurations["fields"];

const hasConfiguration = (entry: Entry): entry is Value<{ term: number; configuration: Configuration }> =>
  typeof entry === "object" && "configuration" in entry;

// A snapshot includes its configuration and that configuration's index, so the next two functions may use `revealed`.

/** Returns the index of the latest configuration in the log, or 0 if the initial configuration still applies. */
export const configurationIndex = (me: Me): number => revealed(me.log).findLastIndex(hasConfiguration) + 1;

/** Returns the configuration in force at an index, or at the end of the log. */
export function configurationAt(me: Me, index = me.log.size): Configuration {
  const log = revealed(me.log);
  for (let at = Math.min(index, log.size) - 1; at >= 0; at--) {
    const entry = log.get(at)!;
    if (hasConfiguration(entry)) return entry.configuration;
  }
  return me.firstConfiguration;
}

/** Returns whether a server knows its latest configuration to be committed. */
export const isSettled = (me: Me): boolean => configurationIndex(me) <= me.commitIndex;

/** Returns whether server i is a voter. In a joint configuration, a vote in C(old) or C(new) suffices. */
export const hasVote = ({ voters, outgoing }: Configuration, i: Node): boolean =>
  voters.has(i) || outgoing.has(i);

/** Returns whether the servers that pass the test are a majority of `voters`, and of `outgoing` unless it is empty. */
export function isQuorumOf({ voters, outgoing }: Configuration, test: (j: Node) => boolean): boolean {
  const isMajority = (all: Set<Node>): boolean => 2 * all.count((j) => test(j)) > all.size;
  return isMajority(voters) && (outgoing.isEmpty() || isMajority(outgoing));
}

/**
 * Returns whether a server may campaign. A removed voter may be needed until its removal is committed (section 4.2.2).
 */
const isEligible = (me: Me, configuration: Configuration): boolean =>
  hasVote(configuration, me.id) ||
  (!isSettled(me) && hasVote(configurationAt(me, configurationIndex(me) - 1), me.id));

/** Returns the leader after it has appended a configuration to its log. */
export const withConfiguration = <Leader extends Me>(me: Leader, configuration: Configuration): Leader =>
  withEntry(me, value({ term: me.currentTerm, configuration }));

/** Makes leader i append the configuration that `make` derives from the current one. Null if that is not allowed. */
export type Propose = (
  s: State,
  cluster: ClusterWith<Configurations>,
  i: Node,
  make: (now: Configuration) => Configuration | false,
) => State | null;

export function declareChanges(m: Model, count: number): Propose {
  const changes = m.budget("changes", count);
  return (s, { server, rules, become }, i, make) => {
    const me = s.get(server, i);
    if (me.role !== "leader" || !rules.mayAppend(me)) return null;
    const now = configurationAt(me);
    const next = now.outgoing.isEmpty() && make(now);
    if (next === false || next.voters.isEmpty() || !rules.mayChange(me, next)) return null;
    return become(s.spend(changes), i, withConfiguration(me, next));
  };
}

/**
 * Returns the feature. `outsiders` servers start without a vote: as learners if `areLearners`, or else as non-members.
 */
export const configurations = (outsiders: number, areLearners: boolean): AnyFeature =>
  feature<Configurations>({
    name: "configurations",
    fields: { firstConfiguration: value({ voters: Set(), outgoing: Set(), learners: Set() }) },
    persistent: ["firstConfiguration"],
    ownRules: () => ({
      configuration: (me) => configurationAt(me),
      mayChange: (me) => isSettled(me) && hasCommittedInTerm(me),
    }),
    rules: ({ mayStand, others }, rules) => ({
      mayStand: (me, i) => mayStand(me, i) && isEligible(me, rules.configuration(me)),
      others: (me, i) => {
        const now = rules.configuration(me);
        return others(me, i).filter((j) => hasVote(now, j) || now.learners.has(j));
      },
      isQuorum: (me, test) => isQuorumOf(rules.configuration(me), test),
    }),
    // All reductions stay sound. They need every server to be able to learn every term, and a candidate sends
    // RequestVote to all servers, even to non-members.
    // A replacement of the rule `configuration` might read the commit index, and so make a reduction unsound. Every
    // reduction except the two below therefore depends on that rule, and is off if another feature replaces it.
    keeps: {
      ...allReductions("configuration"),
      ignored: [],
      refusals: [],
      entries: ["configuration", "mayChange"],
    },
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
      const { nodes, server, become } = cluster;
      m.initial((s) =>
        nodes.subsets(outsiders).map((outside) => {
          const voters = nodes.filter((i) => !outside.has(i)).toSet();
          const first = value({
            voters,
            outgoing: Set<Node>(),
            learners: areLearners ? outside.toSet() : Set<Node>(),
          });
          return nodes.reduce(
            (next, i) => next.update(server, i, (me) => me.set("firstConfiguration", first)).sync(server, i),
            s,
          );
        }),
      );

      // Leader i steps down, some time after it has committed a configuration in which it has no vote (section 4.2.2).
      m.action("Retire", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        return (
          me.role === "leader" &&
          isSettled(me) &&
          !hasVote(configurationAt(me), i) &&
          become(s, i, asFollower(me))
        );
      });

      declareProperties(m, cluster);
    },
  });

/** If only learners and non-members are up, no server may start an election. That is no deadlock of the protocol. */
export function declareVotersDown(m: Model, cluster: Cluster, environment: Environment): void {
  const { nodes, server } = cluster as unknown as ClusterWith<Configurations>;
  m.final("VotersAreDown", (s) => {
    const up = nodes.filter((i) => !environment.isDown(s, i));
    return up.size < nodes.size && up.every((i) => !hasVote(configurationAt(s.get(server, i)), i));
  });
}

function declareProperties(m: Model, { nodes, server }: ClusterWith<Configurations>): void {
  m.stepProperty(
    "OneChangeAtATime",
    { i: nodes },
    (before, after, { i }) => {
      const [old, now] = [before.get(server, i), after.get(server, i)];
      return now.role !== "leader" || configurationIndex(now) <= configurationIndex(old) || isSettled(old);
    },
    { meaning: "a leader appends a configuration only after the previous configuration is committed" },
  );

  m.stepProperty(
    "CommittedByVoters",
    { i: nodes },
    (before, after, { i }) => {
      const me = after.get(server, i);
      if (me.role !== "leader" || me.commitIndex <= before.get(server, i).commitIndex) return true;
      return isQuorumOf(configurationAt(me), (j) =>
        isPrefix(me.log.take(me.commitIndex), after.get(server, j).log),
      );
    },
    {
      meaning:
        "a leader commits an entry only if a majority of the voters has the entry; a joint configuration requires a majority of the old voters and a majority of the new voters",
    },
  );

  m.invariant(
    "OnlyVotersStand",
    { i: nodes },
    (s, { i }) => {
      const me = s.get(server, i);
      return me.role !== "candidate" || isEligible(me, configurationAt(me));
    },
    { meaning: "a candidate is a voter, or a former voter that has not yet seen that change committed" },
  );
}
