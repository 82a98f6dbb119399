/**
 * Zab: ZooKeeper's atomic broadcast, from the choice of a leader to the delivery of transactions.
 *
 * To read the protocol as its paper states it, or to edit a copy, open ../examples/paper/zab.ts.
 * This file assembles the full model, with elections, versions of the protocol, lemmas, liveness and seeded bugs.
 * zab/ensemble.ts declares most actions. An action in capitals receives the message of that name.
 *
 *   action      what happens                                            transition function
 *   Lead        a server becomes a prospective leader                   zab/ensemble.ts
 *   Join        a follower connects, and sends its accepted epoch       zab/ensemble.ts
 *   CEPOCH      the leader collects epochs, and proposes a higher one   onCEPOCH in zab/protocol.ts
 *   NEWEPOCH    a follower accepts that epoch, and sends its history    onNEWEPOCH in zab/protocol.ts
 *   ACKEPOCH    the leader selects the most recent history of a quorum  onACKEPOCH in zab/protocol.ts
 *   NEWLEADER   a follower stores that history                          onNEWLEADER in zab/protocol.ts
 *   ACKLD       the leader commits the history once a quorum has it     onACKLD in zab/protocol.ts
 *   COMMITLD    a follower delivers the history                         onCOMMITLD in zab/protocol.ts
 *   Request     the leader appends a transaction, and proposes it       propose in zab/protocol.ts
 *   PROPOSE     a follower stores the transaction                       onPROPOSE in zab/protocol.ts
 *   ACK         the leader commits it once a quorum has it              onACK in zab/protocol.ts
 *   COMMIT      a follower delivers it                                  onCOMMIT in zab/protocol.ts
 *   Disconnect  a connection breaks                                     zab/connections.ts
 *
 * Other actions depend on the parameters:
 *
 *   Restart, GiveUp, Elect, Propose, Follow, StopFollowing  zab/ensemble.ts
 *   FollowerNotices, LeaderNotices                          zab/connections.ts
 *   Hear                                                    zab/votes.ts
 *   ProceedAlone, CommitAlone                               zab/lone-leader.ts
 *   CalmDown, StopWaiting                                   zab/liveness.ts
 *
 * Source: Junqueira, Reed, Serafini, "Zab: high-performance broadcast for primary-backup systems", DSN 2011.
 *
 * zab/server.ts defines the server state and the messages, and zab/properties.ts the invariants and reachability goals.
 * The model omits how ZooKeeper synchronizes followers (DIFF, TRUNC, SNAP). To check a variant of your own, see
 * docs/protocols/ZAB.md.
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
 * zab/reductions.ts lists the shortcuts, each with the argument that it hides no violation, and with the rules and
 * properties that the argument depends on. A shortcut is off if such a rule is changed or such a property is missing,
 * or if `unreduced` names it or is "all". apache/zookeeper's protocol specification, ported in classic/zab-protocol.ts,
 * reaches the same epochs, histories and deliveries.
 *
 * Where versions of the protocol differ, a parameter selects the version: `equalEpoch`, `lateJoin`, `giveUp`, `split`
 * and `write`. The defaults match ZooKeeper, except for `write`: ZooKeeper 3.9.2 and later write the history first. The
 * settings `lazy` and `election: "free"` add behaviours in which two servers lead at the same time.
 *
 * With `split`, a leader appends a transaction in one step and proposes it in another. A server that joins between
 * these steps acknowledges a transaction that the leader has not proposed yet. NoSurprise then fails.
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
 * manifest/zab.ts has the numbers of states. manifest/zab-bugs.ts has the bounds that show each seeded bug, the
 * properties that it violates, and the lengths of the traces.
 */
import {
  choice,
  defineSpec,
  faultBudget,
  flag,
  type IdSet,
  integer,
  type Model,
  type ParameterValues,
  type SpecCheck,
} from "dscheck";
import { withNodes } from "./variant/checks.ts";
import { seesServer } from "./variant/with-server.ts";
import { BUG_NAMES, type Bug, NEEDS, withBug } from "./zab/bugs.ts";
import { ELECTIONS, type ElectionName } from "./zab/elections.ts";
import {
  type DeclaredEnsemble,
  declareEnsemble,
  type EnsembleOptions,
  type Extension,
} from "./zab/ensemble.ts";
import { declareLiveness } from "./zab/liveness.ts";
import { declareOmissions } from "./zab/omissions.ts";
import { declareProperties } from "./zab/properties.ts";
import { accepts, PAPER, type Rules } from "./zab/protocol.ts";
import {
  numberedInVariant,
  type Part,
  REDUCTIONS,
  reductionsFor,
  reductionsOfVariant,
} from "./zab/reductions.ts";
import { notingUnused, replacedIn } from "./zab/replaced-rules.ts";
import { COUNTER_MAX, type Node } from "./zab/server.ts";

const WRITES = {
  "one-step": [["history", "epoch", "answer"]],
  "history-first": [["history"], ["epoch", "answer"]],
} as const;

/** Returns whether the servers elect the leader themselves, by comparing their histories. */
const isElected = (election: ElectionName): boolean => election === "coarse" || election === "fast";

export const PARAMETERS = {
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
  unreduced: choice(["nothing", ...REDUCTIONS, "all"], {
    default: "nothing",
    meaning: "which shortcut to switch off, to compare results; see zab/reductions.ts",
  }),
  ghosts: flag({
    default: true,
    meaning: "also check invariants about past epochs and past commits",
  }),
  calm: flag({
    default: false,
    meaning: "assume that faults eventually stop, and check liveness; see zab/liveness.ts",
  }),
  bug: choice(BUG_NAMES, { default: "none", meaning: "a seeded bug; see manifest/zab-bugs.ts" }),
};
export type Values = ParameterValues<typeof PARAMETERS>;

export const ASSUMPTIONS: readonly { readonly holds: (p: Values) => boolean; readonly meaning: string }[] = [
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
  {
    holds: ({ election, calm, unreduced }) => unreduced !== "all" || !(calm || isElected(election)),
    meaning:
      "unreduced=all cannot be combined with calm=true, election=coarse or election=fast, because these need the shortcut joining; set election=oracle and calm=false, or name one shortcut",
  },
  ...NEEDS.map(({ bugs, isMet, meaning }) => ({
    holds: (p: { bug: Bug; election: ElectionName; split: boolean }) =>
      !bugs.includes(p.bug) || isMet({ ...p, isElected: isElected(p.election) }),
    meaning,
  })),
];

/**
 * A leader that resigns changes its followers in the same step, which the fault `crash` forbids for a server that is down.
 * A restart after which the server takes no step stands for a crash.
 */
export const NOT_MODELLED = ["crash"];

/** With rival leaders or more faults, liveness may need `yields`, so the entries for liveness fix these values. */
const LIVE = { calm: true, election: "oracle", lazy: false, disconnect: 1, restart: 0 };

/** The entries of `checks` that every variant inherits. */
export const FAULT_CHECKS: readonly SpecCheck[] = [
  { name: "restart", parameters: { requests: 1 }, faults: { restart: 1, disconnect: 0 } },
  // The deepest known bug of this size needs 55,160 states.
  {
    name: "long histories",
    parameters: { requests: 2 },
    faults: { disconnect: 2 },
    only: "safety",
    maxStates: 83_000,
  },
  // The deepest known bug needs 5,888 states. A leader may wait for a timeout, which this model counts as a fault.
  {
    name: "rival leaders",
    parameters: { requests: 0, election: "free", lazy: true },
    faults: { disconnect: 2 },
    only: "safety",
    deadlock: false,
    maxStates: 9_000,
  },
];

/** The differences of a variant from Zab. `defineZab` (zab/define.ts) builds them from the variant's `change`. */
export interface Variation extends Extension {
  readonly orderedIds?: boolean;
  /** Adapts the rules to the extra fields of the variant's servers. */
  readonly extended: (rules: Rules) => Rules;
  readonly rules: (rules: Rules) => Partial<Rules>;
  readonly declare?: (m: Model, zab: DeclaredEnsemble & { readonly rules: Rules }) => void;
}

/** Returns the least size at which the rules accept every majority as a quorum, or that of any majority if there is none. */
function quorumSizeOf(nodes: IdSet<Node>, { isQuorum }: Rules): number {
  for (let count = nodes.majority; count <= nodes.size; count++)
    if (nodes.subsets(count).every((some) => accepts(isQuorum, some.toSet()))) return count;
  return nodes.majority;
}

function reducingVariant(
  m: Model,
  p: Values,
  variation: Variation,
  replaced: readonly Part[],
): Pick<EnsembleOptions, "reductions" | "numberedRequests"> {
  const added = (["afterMessage", "declare"] as const).filter((key) => variation[key] !== undefined);
  const parts = [...replaced, ...added];
  return { reductions: reductionsOfVariant(m, p, parts), numberedRequests: numberedInVariant(p, parts) };
}

const MAJORITIES_EXPECTED =
  "the properties and goals have no deciding server, so they count majorities in spite of isQuorumWithServer; replace isQuorum too, with the quorums that they should expect";

export function declareZab(m: Model, p: Values, variation: Variation | null): void {
  const isOrdered = variation?.orderedIds === true;
  // In the fast election the greater server id breaks ties, so the ids must be ordered.
  const nodes: IdSet<Node> =
    isOrdered || p.election === "fast" ? m.orderedIds("node", p.nodes) : m.scalarset("node", p.nodes);
  const isQuorum = (count: number): boolean => count >= nodes.majority;
  const paper: Rules = { ...PAPER, isQuorum, mayCommit: isQuorum };
  const version: Rules = { ...paper, writes: WRITES[p.write], equalEpoch: p.equalEpoch };
  const seeded = withBug(version, p.bug);
  const extended = variation?.extended(seeded) ?? seeded;
  const changed = variation?.rules(extended) ?? {};
  const replaced = [...new Set([...replacedIn(seeded, version), ...replacedIn(changed, extended)])];
  const rules = { ...extended, ...changed };
  if (p.election === "coarse" && (rules.isQuorum !== isQuorum || seesServer(rules, "isQuorum")))
    throw new Error(
      "election=coarse always elects by a majority, so it would ignore the changed rule isQuorum; choose another election",
    );
  const reducing =
    variation === null
      ? // No seeded bug makes one leader use a zxid twice.
        { reductions: reductionsFor(rules, paper, p), numberedRequests: "none" as const }
      : reducingVariant(m, p, variation, replaced);
  const isForProperties = (name: string): boolean => name === "isQuorum" && seesServer(rules, name);
  const watched = notingUnused(
    m,
    rules,
    replaced.filter((name) => !isForProperties(name)),
  );
  if (seesServer(rules, "isQuorum") && !replaced.includes("isQuorum"))
    m.note("isQuorum", MAJORITIES_EXPECTED);
  const calm = p.calm && !isElected(p.election) ? m.cell<Node | null>("calm", null) : null;
  const ensemble = declareEnsemble(m, nodes, { ...p, ...reducing, calm, rules: watched }, variation);

  // Some lemmas and goals depend on the version of the protocol, which a variant may change. The guarantees count
  // majorities whatever the rules say, but progress is expected only once a leader has the quorum that it waits for.
  const intended = { ...version, ...changed };
  const quorumSize = quorumSizeOf(nodes, intended);
  const settings = { ...p, atomicWrites: intended.writes.length === 1, equalEpoch: intended.equalEpoch };
  // If the servers differ, a majority means nothing, so the properties use the variant's quorums.
  const own = isOrdered && { isQuorum: intended.isQuorum };
  declareProperties(m, { ...settings, quorumSize, hasOwnQuorums: isOrdered }, ensemble, {
    ...version,
    ...own,
  });
  const awaited = own || { isQuorum: (count: number) => count >= quorumSize };
  if (p.calm) declareLiveness(m, p, ensemble, { ...version, ...awaited }, calm);
  declareOmissions(m, p);
  variation?.declare?.(m, { ...ensemble, rules: watched });

  // A search that grows too large prints this advice. That spec checks no liveness.
  if (p.nodes >= 5 && !p.calm)
    m.reduces("ordering by leader", false, "check or adapt dscheck/specs/plain/zab-star.ts with --reduce");
}

export default defineSpec({
  name: "zab",
  summary: "Zab, ZooKeeper's atomic broadcast, with faults and seeded bugs",
  source: "Junqueira, Reed, Serafini: Zab: high-performance broadcast for primary-backup systems, DSN 2011",
  parameters: PARAMETERS,
  assumptions: ASSUMPTIONS,
  checks: [
    { name: "three servers", parameters: { nodes: 3 } },
    ...withNodes(3, FAULT_CHECKS),
    // The deepest known bug of this size needs 9,036 states.
    { name: "four servers", parameters: { nodes: 4, requests: 1 }, maxStates: 13_500 },
    { name: "liveness", parameters: { nodes: 2, requests: 1, ...LIVE } },
    { name: "rejoining", parameters: { nodes: 3, requests: 0, ...LIVE } },
  ],
  notTolerated: NOT_MODELLED,
  model: (m, p) => declareZab(m, p, null),
});
