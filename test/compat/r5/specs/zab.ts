/**
 * Zab: ZooKeeper's atomic broadcast, from the choice of a leader to the delivery of transactions.
 *
 * Source: Junqueira, Reed, Serafini, "Zab: high-performance broadcast for primary-backup systems", DSN 2011.
 *
 * zab/server.ts defines the server state and the messages, zab/protocol.ts the handlers, zab/ensemble.ts and
 * zab/connections.ts the actions and connections, and zab/properties.ts the invariants and reachability goals. The
 * model omits how ZooKeeper synchronizes followers (DIFF, TRUNC, SNAP).
 *
 * The paper leaves leader election open. The parameter `election` offers four variants (zab/elections.ts):
 * - "oracle": an oracle names the leader.
 * - "free": any server may lead.
 * - "coarse": in one step, a quorum elects its member with the most recent history.
 * - "fast": ZooKeeper's fast leader election. Server ids break ties, so the servers are not interchangeable.
 * "coarse" and "fast" reach the same epochs, histories and deliveries; "oracle" reaches those and more.
 *
 * Network: connections between leaders and followers. Messages arrive in order while a connection lasts.
 *
 * zab/reductions.ts lists the reductions, each with the argument that it hides no violation, and with the rules and
 * properties that the argument depends on. A reduction is off if such a rule is changed or such a property is missing,
 * or if `unreduced` names it. apache/zookeeper's protocol specification, ported in classic/zab-protocol.ts, reaches the
 * same epochs, histories and deliveries with at least ten times as many states.
 *
 * Where versions of the protocol differ, a parameter selects the version, and the default matches ZooKeeper. These
 * parameters are `equalEpoch`, `lateJoin`, `giveUp`, `split` and `write`. The settings `lazy` and `election: "free"`
 * add behaviours in which two servers lead at the same time.
 *
 * With `split`, a leader appends a transaction in one step and proposes it in another. A server that joins between
 * these steps acknowledges a transaction that the leader has not proposed yet. NoSurprise then fails after 16 steps.
 *
 * Liveness (`calm`, zab/liveness.ts): eventually a leader stays in office, and every server delivers every transaction.
 * A server that has promised a later epoch than the leader's cannot join that leader. If this can happen, liveness
 * holds only if the leader then steps down (`yields`). In the paper, the leader does not step down.
 *
 * Faults, each with a budget: disconnect (1 by default) and restart (keeps the epochs and the history). Bounds: the
 * total number of requests and, optionally, the epoch. Without faults there is no second epoch.
 *
 * History variables (`ghosts`, on by default) record the number of leaders of each epoch, the initial history of each
 * epoch that a quorum acknowledged, and each committed transaction with the first epoch whose leader committed it.
 *
 * States with symmetry (generated, distinct, depth in steps):
 *   nodes=3 (default)             5,532     2,558  27    nodes=3 requests=2                 27,500    11,305  32
 *   nodes=3 restart=1           108,371    45,953  38    nodes=3 requests=2 restart=1      564,219   234,252  42
 *   nodes=2                         180       143  20    nodes=3 lazy disconnect=2         153,094    62,903  39
 *   election=coarse               3,794     1,739  25
 * and without symmetry, because server ids break ties:
 *   election=fast                87,879    31,356  33    election=fast disconnect=2      1,833,582   608,374  43
 *
 * Seeded bugs. Each is available only in configurations where it does harm (NEEDS in zab/bugs.ts). Each row gives the
 * bounds that show the bug (the defaults unless named), the first property to fail, and a property that shows the harm.
 * Each number is the length of a shortest trace.
 *   own-history                                               LeaderCompleteness 17, NoDeliveredTruncation 18
 *   history-by-epoch-alone          disconnect=2              LeaderCompleteness 21, NoDeliveredTruncation 22
 *   history-by-zxid-alone           requests=2 disconnect=2   PrimaryIntegrity 24
 *   longest-history                 requests=2 disconnect=2   PrimaryIntegrity 24, LeaderCompleteness 26
 *   proposals-to-synced             requests=2                NoSurprise 17
 *   commit-as-acknowledged                                    NoSurprise 16
 *   repetition-refused              split                     NoSurprise 15
 *   answer-before-write             restart=1 disconnect=0    CommittedOnQuorum 14, LeaderCompleteness 20
 *   epoch-before-history            restart=1 disconnect=0    ProcessConsistency 20
 *   accepted-epoch-not-persisted    restart=1 disconnect=0    EpochsMonotonic 4, LeadershipEver 11
 *   current-epoch-not-persisted     restart=1 disconnect=0    EpochsMonotonic 6, CommittedOnQuorum 20
 *   last-transaction-not-persisted  restart=1 disconnect=0    CommittedOnQuorum 12
 *   epoch-not-later                                           LeadershipEver 11
 *   promise-not-kept                                          LeadershipEver 11
 *   commit-without-quorum                                     CommittedOnQuorum 14
 *   commit-by-one-acknowledgement                             NothingStuck 16
 */
import { choice, defineSpec, faultBudget, flag, type IdSet, integer } from "dscheck";
import { BUG_NAMES, type Bug, NEEDS, withBug } from "./zab/bugs.ts";
import { ELECTIONS, type ElectionName } from "./zab/elections.ts";
import { declareEnsemble } from "./zab/ensemble.ts";
import { declareLiveness } from "./zab/liveness.ts";
import { declareProperties } from "./zab/properties.ts";
import { PAPER, type Rules } from "./zab/protocol.ts";
import { REDUCTIONS, reductionsFor } from "./zab/reductions.ts";
import { COUNTER_MAX, type Node } from "./zab/server.ts";

const WRITES = {
  "one-step": [["history", "epoch", "answer"]],
  "history-first": [["history"], ["epoch", "answer"]],
} as const;

/** Returns whether the servers elect the leader themselves, by comparing their histories. */
const isElected = (election: ElectionName): boolean => election === "coarse" || election === "fast";

export default defineSpec({
  name: "zab",
  summary: "Zab, ZooKeeper's atomic broadcast, with faults and seeded bugs",
  source: "Junqueira, Reed, Serafini: Zab: high-performance broadcast for primary-backup systems, DSN 2011",
  parameters: {
    nodes: integer({ default: 3, min: 2, max: 9, meaning: "number of servers" }),
    requests: integer({ default: 1, max: COUNTER_MAX, meaning: "client requests, one transaction each" }),
    maxEpoch: integer({ default: 20, min: 1, max: 20, meaning: "the highest epoch that may be proposed" }),
    disconnect: faultBudget({ default: 1, meaning: "lost connections between a leader and a follower" }),
    restart: faultBudget({ default: 0, meaning: "crashes, each followed by a restart from disk" }),
    lazy: flag({ default: false, meaning: "leader and follower notice a disconnect separately" }),
    election: choice(ELECTIONS, {
      default: "oracle",
      meaning:
        "how the leader is chosen. With oracle, any server may be named as leader, and the others can join only the one named last. With free, any server may lead at any time. With coarse, a quorum elects the leader in one step. With fast, the servers run ZooKeeper's fast leader election",
    }),
    lateJoin: flag({ default: true, meaning: "servers may join a leader after its discovery phase" }),
    giveUp: flag({ default: true, meaning: "a leader without a quorum resigns" }),
    yields: flag({
      default: false,
      meaning: "a leader resigns when a server that tries to join has already accepted a later epoch",
    }),
    split: flag({ default: false, meaning: "a leader appends a transaction, then sends it in a later step" }),
    write: choice(["one-step", "history-first"], {
      default: "one-step",
      meaning: "whether a follower saves a new leader's log and epoch in one step, or saves the log first",
    }),
    equalEpoch: choice(["uncounted", "strict", "counted"], {
      default: "uncounted",
      meaning:
        "what a follower does when a leader proposes an epoch (Zab's term) that the follower has already accepted. With counted, it joins the leader and counts towards the quorum. With uncounted, it joins but does not count. With strict, it does not join",
    }),
    unreduced: choice(["nothing", ...REDUCTIONS], {
      default: "nothing",
      meaning: "which state-space reduction to switch off, to compare results; see zab/reductions.ts",
    }),
    ghosts: flag({
      default: true,
      meaning: "also check invariants about past epochs and past commits",
    }),
    calm: flag({
      default: false,
      meaning: "assume that faults eventually stop, and check liveness; see zab/liveness.ts",
    }),
    bug: choice(BUG_NAMES, { default: "none", meaning: "a seeded bug; see the header of specs/zab.ts" }),
  },
  assumptions: [
    {
      holds: ({ election, lateJoin }) => lateJoin || !isElected(election),
      meaning:
        "lateJoin=false cannot be combined with election=coarse or election=fast; set lateJoin=true or election=oracle",
    },
    {
      holds: ({ election, giveUp }) => giveUp || election !== "coarse",
      meaning:
        "giveUp=false has no effect with election=coarse, because that election gives every new leader a quorum; set giveUp=true, or choose another value for election",
    },
    {
      holds: ({ election, unreduced }) => unreduced !== "notifications" || election === "fast",
      meaning:
        "unreduced=notifications requires election=fast, because only that election algorithm sends notifications; set election=fast, or do not set unreduced",
    },
    {
      holds: ({ election, unreduced }) => unreduced !== "joining" || !isElected(election),
      meaning:
        "unreduced=joining cannot be combined with election=coarse or election=fast; set election=oracle, or do not set unreduced",
    },
    {
      holds: ({ calm, unreduced }) => !calm || unreduced !== "joining",
      meaning:
        "calm=true (the liveness check) cannot be combined with unreduced=joining, because that setting lets a server wait for a leader forever; remove one of the two settings",
    },
    ...NEEDS.map(({ bugs, isMet, meaning }) => ({
      holds: (p: { bug: Bug; election: ElectionName; split: boolean }) =>
        !bugs.includes(p.bug) || isMet({ ...p, isElected: isElected(p.election) }),
      meaning,
    })),
  ],
  model(m, p) {
    // In the fast election the greater server id breaks ties, so the ids must be ordered.
    const nodes: IdSet<Node> =
      p.election === "fast" ? m.orderedIds("node", p.nodes) : m.scalarset("node", p.nodes);
    const isQuorum = (count: number): boolean => count >= nodes.majority;
    const paper: Rules = { ...PAPER, isQuorum, mayCommit: isQuorum };
    const version: Rules = {
      ...paper,
      writes: WRITES[p.write],
      equalEpoch: p.equalEpoch,
    };
    const rules = withBug(version, p.bug);
    const calm = p.calm && !isElected(p.election) ? m.cell<Node | null>("calm", null) : null;
    const variables = declareEnsemble(m, nodes, {
      ...p,
      calm,
      rules,
      reductions: reductionsFor(rules, paper, p),
    });
    declareProperties(m, { ...p, atomicWrites: p.write === "one-step" }, variables, version);
    if (p.calm) declareLiveness(m, p, variables, version, calm);
  },
});
