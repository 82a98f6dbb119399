/**
 * Zab: ZooKeeper's atomic broadcast, from the choice of a leader to the delivery of transactions.
 *
 * Source: Junqueira, Reed, Serafini, "Zab: high-performance broadcast for primary-backup systems", DSN 2011. What servers hold
 * and say is in zab/server.ts, what they do in zab/protocol.ts, how they meet in zab/ensemble.ts and connections.ts, what must
 * hold and what must be reachable in zab/properties.ts. Not here: how ZooKeeper repairs followers (DIFF, TRUNC, SNAP).
 *
 * How a leader is elected, the paper leaves open. `election` has four answers (zab/elections.ts): an oracle names it; anybody
 * leads ("free"); in one step, that server of a quorum does which has the most recent history ("coarse"); ZooKeeper's fast leader
 * election decides by votes ("fast"), and between equal ones by server ids, so that servers are not interchangeable. The last
 * two bring servers to the same epochs, histories and deliveries, an oracle to those and more.
 *
 * Network: connections between leaders and followers. Messages arrive in order while one lasts.
 *
 * What is merged is in zab/reductions.ts: for each reduction the argument that it hides no violation, and the rules and properties
 * on which that rests. A reduction is off where one of them is gone, and `unreduced` does without it. apache/zookeeper's
 * specification of the protocol, rendered in classic/zab-protocol.ts, reaches the same epochs, histories and deliveries, in ten
 * times as many states and more.
 *
 * Where versions of the protocol differ, a parameter has the choice, and the default is what ZooKeeper does: `equalEpoch`,
 * `lateJoin`, `giveUp`, `split`, `write`. `lazy` and `election: "free"` are harder circumstances: two leaders at a time.
 *
 * With `split`, a server that joins between the two steps acknowledges what was not proposed to the others: NoSurprise fails
 * after 16 steps.
 *
 * In the end (`calm`, zab/liveness.ts) a leader stays, and all servers have delivered all; where a server can come to promise a
 * later epoch than the others have, only if leaders make way for it (`yields`), and the paper's do not.
 *
 * Faults, each within a budget: disconnect (1 by default), restart (keeps the epochs and the history). Bounds: requests in all,
 * and if wanted the epoch; without faults there is no second epoch.
 *
 * Histories (`ghosts`, on by default): how many leaders each epoch had, the initial history of each that a quorum came to, and
 * each committed transaction with the first epoch whose leader committed it.
 *
 * States with symmetry (generated, distinct, depth in steps):
 *   nodes=3 (default)             5,532     2,558  27    nodes=3 requests=2                 27,500    11,305  32
 *   nodes=3 restart=1           108,371    45,953  38    nodes=3 requests=2 restart=1      564,219   234,252  42
 *   nodes=2                         180       143  20    nodes=3 lazy disconnect=2         153,094    62,903  39
 *   election=coarse               3,794     1,739  25
 * and without, as server ids decide:
 *   election=fast                87,879    31,356  33    election=fast disconnect=2      1,833,582   608,374  43
 *
 * Bugs, each where it does harm (NEEDS in zab/bugs.ts), with bounds that show them (the defaults unless named), the first property to fail, and one that tells the harm, with
 * the steps of a shortest trace:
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

/** Whether servers find out who leads. */
const isElected = (election: ElectionName): boolean => election === "coarse" || election === "fast";

export default defineSpec({
  name: "zab",
  summary: "Zab, ZooKeeper's atomic broadcast, with faults and seeded bugs",
  source: "Junqueira, Reed, Serafini: Zab: high-performance broadcast for primary-backup systems, DSN 2011",
  parameters: {
    nodes: integer({ default: 3, min: 2, max: 9, meaning: "servers of the ensemble" }),
    requests: integer({ default: 1, max: COUNTER_MAX, meaning: "client requests, each a new transaction" }),
    maxEpoch: integer({ default: 20, min: 1, max: 20, meaning: "the latest epoch that is proposed" }),
    disconnect: faultBudget({ default: 1, meaning: "connections of a leader and a follower that are lost" }),
    restart: faultBudget({ default: 0, meaning: "crashes, each followed by a restart from disk" }),
    lazy: flag({ default: false, meaning: "each end learns for itself that a connection is lost" }),
    election: choice(ELECTIONS, {
      default: "oracle",
      meaning: "who leads: whom an oracle names, anybody, the best of a quorum, or who wins by votes",
    }),
    lateJoin: flag({ default: true, meaning: "servers may join a leader that has chosen its history" }),
    giveUp: flag({ default: true, meaning: "a leader without a quorum looks for another" }),
    yields: flag({
      default: false,
      meaning: "a leader gives up for a server that has promised a later epoch, or that one never takes part",
    }),
    split: flag({ default: false, meaning: "append a transaction in one step, and propose it in another" }),
    write: choice(["one-step", "history-first"], {
      default: "one-step",
      meaning: "how a follower writes the history and the epoch of a new leader",
    }),
    equalEpoch: choice(["uncounted", "strict", "counted"], {
      default: "uncounted",
      meaning: "what a follower does with an epoch that it has promised already",
    }),
    unreduced: choice(["nothing", ...REDUCTIONS], {
      default: "nothing",
      meaning: "a reduction to do without, to compare; see zab/reductions.ts",
    }),
    ghosts: flag({
      default: true,
      meaning: "keep, and check, histories of epochs and committed transactions",
    }),
    calm: flag({
      default: false,
      meaning: "nothing goes wrong any more in the end; checks what happens then, see zab/liveness.ts",
    }),
    bug: choice(BUG_NAMES, { default: "none", meaning: "a seeded bug; see the table in the header" }),
  },
  assumptions: [
    {
      holds: ({ election, lateJoin }) => lateJoin || !isElected(election),
      meaning:
        "who finds its leader by an election joins it, late or not: leave lateJoin, or let an oracle decide",
    },
    {
      holds: ({ election, giveUp }) => giveUp || election !== "coarse",
      meaning:
        "a coarse election gives a leader its quorum at once: leave giveUp, or choose another election",
    },
    {
      holds: ({ election, unreduced }) => unreduced !== "notifications" || election === "fast",
      meaning:
        "there are notifications in a fast election alone: choose that, or another reduction to do without",
    },
    {
      holds: ({ election, unreduced }) => unreduced !== "joining" || !isElected(election),
      meaning:
        "who is elected is followed at once: choose another reduction to do without, or let an oracle decide",
    },
    {
      holds: ({ calm, unreduced }) => !calm || unreduced !== "joining",
      meaning: "who waits for a leader in a step of its own may do so for ever; leave calm, or joining",
    },
    ...NEEDS.map(({ bugs, isMet, meaning }) => ({
      holds: (p: { bug: Bug; election: ElectionName; split: boolean }) =>
        !bugs.includes(p.bug) || isMet({ ...p, isElected: isElected(p.election) }),
      meaning,
    })),
  ],
  model(m, p) {
    // By votes, the greater server id wins if nothing else decides.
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
