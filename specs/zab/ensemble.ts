/**
 * Zab: the servers and their network. In each action one server handles one event as protocol.ts defines.
 *
 * elections.ts decides which server may lead.
 */
import { type IdSet, type Model, type State, type StateView, value } from "dscheck";
import { Set } from "immutable";
import { decide, seesServer } from "../variant/with-server.ts";
import { atomicConnections, lazyConnections } from "./connections.ts";
import { declareElection, type ElectionName } from "./elections.ts";
import { type Calm, calmed } from "./liveness.ts";
import { declareLoneLeader } from "./lone-leader.ts";
import {
  accepts,
  following,
  isSupported,
  leading,
  nextZxid,
  onACK,
  onACKEPOCH,
  onACKLD,
  onCEPOCH,
  onCOMMIT,
  onCOMMITLD,
  onNEWEPOCH,
  onNEWLEADER,
  onPROPOSE,
  PAPER,
  propose,
  type QuorumTest,
  type Rules,
  type Surprise,
  type Turn,
} from "./protocol.ts";
import {
  declareGrounds,
  declareUncovered,
  isOn,
  lookingAgain,
  REDUCTIONS,
  type Reductions,
  reductionsFor,
  supportedIn,
  type Unreduced,
} from "./reductions.ts";
import {
  type Message,
  type MessageOf,
  type Node,
  Server,
  type ServerRecord,
  type Summary,
  type Zxid,
} from "./server.ts";
import { type Numbered, transactionMaker } from "./transactions.ts";
import { declareHistories, type Histories, type Variables } from "./variables.ts";
import type { QuorumOfServer } from "./votes.ts";

export interface EnsembleOptions {
  readonly rules: Rules;
  readonly election: ElectionName;
  /** For liveness checks: the variable that names the only permitted leader once elections stop; see liveness.ts. */
  readonly calm?: Calm | null;
  /** Whether a server may join a leader that has already chosen its initial history. */
  readonly lateJoin: boolean;
  /** Whether a leader without a quorum resigns and looks for a leader again. */
  readonly giveUp: boolean;
  /** Whether a leader resigns when a joining server has promised a later epoch. */
  readonly yields?: boolean;
  /** Whether each end notices a lost connection in a step of its own. */
  readonly lazy: boolean;
  /** Whether a leader appends a transaction in one step and proposes it in another. */
  readonly split: boolean;
  /** The number of client requests. Each request creates one transaction. */
  readonly requests: number;
  /** The highest epoch that a leader may propose. */
  readonly maxEpoch: number;
  readonly disconnect: number;
  readonly restart: number;
  /** Whether history variables record epochs and commits. */
  readonly ghosts: boolean;
  /** A reduction to switch off. */
  readonly unreduced?: Unreduced;
  /**
   * The reductions to use; by default all that the rules allow. A reduction is always off if the spec lacks a property
   * that it depends on. The verdict names the default ones as an assumption.
   */
  readonly reductions?: Reductions;
  /** The transactions that carry the number of their request; "clashing" by default. */
  readonly numberedRequests?: Numbered;
}

/** The additions of a variant to each server; see change.ts. */
export interface Extension {
  readonly initial: ServerRecord;
  readonly afterMessage?: (me: ServerRecord, before: ServerRecord, message: Message) => ServerRecord;
}

export interface DeclaredEnsemble extends Variables {
  /** Makes follower j leave its leader. If the leader notices and has no quorum left, the leader resigns. */
  readonly leave: (s: State, j: Node) => State;
}

/** Returns whether a restart that turns `me` into `next` changes nothing. */
function isUnchanged(me: ServerRecord, next: ServerRecord, reductions: Reductions): boolean {
  if (!reductions.has("forgetting")) return next.equals(me);
  // With `forgetting`, a looking server can have values only in the fields below. Comparing whole records would read
  // all fields, and the checker could reuse the result less often.
  return (
    me.role === "looking" &&
    me.delivered === next.delivered &&
    me.acceptedEpoch === next.acceptedEpoch &&
    me.currentEpoch === next.currentEpoch &&
    me.history.equals(next.history)
  );
}

/** Returns the reductions that a spec asks for, and the subset that its rules and properties allow. */
function reductionsOf(
  m: Model,
  nodes: IdSet<Node>,
  options: EnsembleOptions,
): Record<"asked" | "allowed", Reductions> {
  const { rules, ghosts, unreduced = "nothing", reductions } = options;
  // Check the type: specs pass all their parameters as options, and a parameter might be named `reductions`.
  if (typeof reductions === "object") {
    // Elections and `calm` need the reduction `joining`, so dscheck must not switch it off.
    const needsJoining = options.calm != null || ["coarse", "fast"].includes(options.election);
    if (needsJoining && reductions.has("joining")) m.simplifies(["joining"]);
    const isAsked = (name: (typeof REDUCTIONS)[number]): boolean => {
      const isFixed =
        name === "joining" ? needsJoining : name === "notifications" && options.election !== "fast";
      return isFixed
        ? reductions.has(name)
        : m.reduces(name, reductions.has(name), undefined, `set unreduced=${name}`);
    };
    const asked = new globalThis.Set(REDUCTIONS.filter(isAsked));
    return { asked, allowed: supportedIn(m, asked) };
  }
  const majority = (count: number): boolean => count >= nodes.majority;
  const isMajority = nodes
    .subsets()
    .every((some) => accepts(rules.isQuorum, some.toSet()) === majority(some.size));
  const isQuorum = isMajority ? rules.isQuorum : majority;
  const paper = { ...PAPER, isQuorum, mayCommit: isQuorum };
  const asked = REDUCTIONS.filter((name) => isOn(unreduced, name));
  // The caller has not chosen the reductions, and may add actions and properties that the arguments do not cover.
  const inEffect = asked.filter((name) => name !== "notifications" || options.election === "fast");
  declareUncovered(m, inEffect, ["declare"], false);
  return {
    asked: new globalThis.Set(asked),
    allowed: supportedIn(m, reductionsFor(rules, paper, { unreduced, ghosts })),
  };
}

/** An election reads a server's record only if the rule needs it, because each read makes the search slower. */
function quorumInElection(rules: Rules): QuorumTest | QuorumOfServer {
  if (!seesServer(rules, "isQuorum")) return rules.isQuorum;
  return { testOf: (me) => (count, servers) => decide(rules, "isQuorum", me, count, servers) };
}

export function declareEnsemble(
  m: Model,
  nodes: IdSet<Node>,
  options: EnsembleOptions,
  extension: Extension | null = null,
): DeclaredEnsemble {
  const { rules } = options;
  // A spec may ask for a reduction that its rules or properties do not allow. The spec's properties still expect states
  // in the form that the reduction gives them. So the model keeps that form, and drops only the unsound part:
  // - `forgetting`: servers still clear their unused fields, but the model omits no restart.
  // - `payload`: a transaction is still just its zxid. But if the zxid was used before, it also names its leader.
  const { asked, allowed: reductions } = reductionsOf(m, nodes, options);
  declareGrounds(m, reductions);
  const usedZxids =
    asked.has("payload") && !reductions.has("payload") ? m.cell("usedZxids", Set<Zxid>()) : null;
  const server = m.perNode("server", nodes, extension?.initial ?? Server());
  const net = m.network<Message>("network", nodes, { kind: "fifo" });
  const found = declareElection(m, options.election, nodes, server, quorumInElection(rules), reductions);
  const election = options.calm ? calmed(found, options.calm) : found;
  const requests = m.budget("requests", options.requests);
  const maxEpoch = m.bound("maxEpoch", options.maxEpoch);
  const disconnects = m.faultBudget("disconnect", options.disconnect);
  const restarts = m.faultBudget("restart", options.restart);
  const surprises = m.history("surprises", Set<Surprise>(), (all, one: Surprise) => all.add(one));
  const histories = options.ghosts ? declareHistories(m) : null;
  const ensemble = {
    nodes,
    server,
    net,
    rules,
    lookAgain: (s: State, j: Node) =>
      election.begin(
        s.update(server, j, (me) => lookingAgain(me, asked)),
        j,
      ),
  };
  const { isFree, connect, carries, leave, resign } = options.lazy
    ? lazyConnections(m, ensemble, disconnects)
    : atomicConnections(m, ensemble, disconnects);

  /** Applies the result of a handler to server i, whose previous state was `before`, and sends its messages. */
  const take = (s: State, i: Node, before: ServerRecord, { me, says = [], surprise }: Turn): State => {
    if (surprise !== undefined) return s.record(surprises, surprise);
    const next = s.set(server, i, me).send(net, ...says.filter((message) => carries(s, message)));
    return histories === null || me.role !== "leading" ? next : witness(next, before, me, histories);
  };

  const witness = (
    s: State,
    before: ServerRecord,
    { phase, currentEpoch: epoch, history, delivered }: ServerRecord,
    { leaders, established, committed }: Histories,
  ): State => {
    let next = s;
    if (phase === "synchronization" && before.phase === "discovery") next = next.record(leaders, epoch);
    if (phase === "broadcast" && before.phase === "synchronization")
      next = next.record(established, { epoch, history });
    for (let position = before.delivered + 1; position <= delivered; position++)
      next = next.record(committed, value({ position, txn: history.get(position - 1)!, by: epoch }));
    return next;
  };

  // --- election ------------------------------------------------------------------------------------------

  const isJoinable = (s: State, i: Node): boolean => {
    const { role, phase } = s.get(server, i);
    return role === "leading" && (options.lateJoin || phase === "discovery");
  };

  /** Connects server j to leader i. */
  const join = (s: State, i: Node, j: Node): State => {
    const connected = connect(s, i, j).update(server, i, (leader) =>
      leader.update("followers", (followers) => followers.set(j, "connected")),
    );
    const me = s.get(server, j);
    return election.end(take(connected, j, me, following(me, j, i)), i, j);
  };

  const summary = (s: State, i: Node): Summary => {
    const { currentEpoch: epoch, history } = s.get(server, i);
    return value({ epoch, history });
  };
  const isBehind = (s: State, i: Node, j: Node): boolean => PAPER.isMoreRecent(summary(s, j), summary(s, i));

  if (options.election === "coarse")
    // A quorum of looking servers follows its member with the most recent history.
    m.action(
      "Elect",
      { i: nodes, others: nodes.subsets(nodes.majority - 1) },
      (s, { i, others }) => {
        const isElected =
          !others.has(i) &&
          s.get(server, i).role === "looking" &&
          others.every((j) => s.get(server, j).role === "looking" && !isBehind(s, i, j));
        return isElected && others.reduce((next, j) => join(next, i, j), s.update(server, i, leading));
      },
      { by: ["i", "others"] },
    );
  // Server i concludes that it is the leader.
  else
    m.action("Lead", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      if (me.role !== "looking" || !election.mayLead(s, i)) return;
      return election.end(s.set(server, i, leading(me)), i, i);
    });

  m.action(
    "Join",
    { i: nodes, j: nodes },
    (s, { i, j }) => {
      if (i === j || !isJoinable(s, i)) return;
      const me = s.get(server, j);
      const isReady = reductions.has("joining")
        ? me.role === "looking"
        : me.role === "following" && me.leader === null;
      return isReady && isFree(s, i, j) && election.mayFollow(s, i, j) && join(s, i, j);
    },
    { by: ["i", "j"] },
  );

  if (!reductions.has("joining")) {
    m.action("Follow", { j: nodes }, (s, { j }) => {
      const me = s.get(server, j);
      if (me.role !== "looking" || !nodes.others(j).some((i) => election.mayFollow(s, i, j))) return;
      return s.set(server, j, me.merge({ role: "following", phase: "discovery" }));
    });
    m.action("StopFollowing", { j: nodes }, (s, { j }) => {
      const { role, leader } = s.get(server, j);
      return role === "following" && leader === null && leave(s, j);
    });
  }

  // A leader without a quorum times out (ZooKeeper's initLimit or syncLimit), unless `isAwaited` makes it wait.
  if (options.giveUp && options.election !== "coarse")
    m.action(
      "GiveUp",
      { i: nodes },
      (s, { i }) => {
        const me = s.get(server, i);
        return (
          me.role === "leading" && !isSupported(me, rules, i) && !election.isAwaited(s, i) && resign(s, i)
        );
      },
      { by: "i" },
    );

  // --- messages --------------------------------------------------------------------------------------------

  // A server may close a connection while its peer is down or cut off. That also changes the peer's end of it.
  const byReceiver = { by: "to" };

  /** Applies the result of a handler to the receiver of `message`. */
  const handled = (s: State, message: Message, before: ServerRecord, turn: Turn): State => {
    const after = turn.surprise === undefined ? extension?.afterMessage : undefined;
    return take(s, message.to, before, after ? { ...turn, me: after(turn.me, before, message) } : turn);
  };

  const receive = <Type extends Message["type"]>(
    type: Type,
    from: "leader" | "follower",
    handle: (me: ServerRecord, message: MessageOf<Type>) => Turn | null,
  ): void => {
    m.receive(
      type,
      net,
      type,
      (s, message) => {
        const me = s.get(server, message.to);
        const isKnown = from === "leader" ? me.leader === message.from : me.followers.has(message.from);
        if (!isKnown) return s.record(surprises, "sender");
        const turn = handle(me, message as MessageOf<Type>);
        return turn === null ? leave(s, message.to) : handled(s, message, me, turn);
      },
      byReceiver,
    );
  };

  // Discovery. A CEPOCH stays in the channel if handling it would make the leader propose an epoch beyond maxEpoch.
  m.receive(
    "CEPOCH",
    net,
    "CEPOCH",
    (s, message) => {
      const me = s.get(server, message.to);
      if (!me.followers.has(message.from)) return s.record(surprises, "sender");
      const isDecided = me.best !== null || me.phase !== "discovery";
      if (options.yields && isDecided && message.epoch > me.acceptedEpoch) return resign(s, message.to);
      const turn = onCEPOCH(me, message as MessageOf<"CEPOCH">, rules);
      const { acceptedEpoch } = turn.me;
      if (acceptedEpoch > me.acceptedEpoch && !s.within(maxEpoch, acceptedEpoch)) return;
      return handled(s, message, me, turn);
    },
    byReceiver,
  );
  receive("NEWEPOCH", "leader", (me, message) => onNEWEPOCH(me, message, rules));
  receive("ACKEPOCH", "follower", (me, message) => onACKEPOCH(me, message, rules));

  // Synchronization. If the follower writes in several steps, NEWLEADER stays in the channel until the last step.
  m.receive(
    "NEWLEADER",
    net,
    "NEWLEADER",
    (s, message) => {
      const me = s.get(server, message.to);
      if (me.leader !== message.from) return s.discard(net, message).record(surprises, "sender");
      const turn = onNEWLEADER(me, message as MessageOf<"NEWLEADER">, rules);
      if (turn === null) return leave(s, message.to);
      return handled(turn.isDone ? s.discard(net, message) : s, message, me, turn);
    },
    { ...byReceiver, keep: true },
  );
  receive("ACKLD", "follower", (me, message) => onACKLD(me, message, rules));
  receive("COMMITLD", "leader", onCOMMITLD);

  // Broadcast.
  const proposeNext = (s: State, i: Node): State => {
    const me = s.get(server, i);
    return take(s, i, me, propose(me, i, rules));
  };
  const { numberedRequests: numbered = "clashing" } = options;
  const txnOf = transactionMaker({ nodes, server, requests, numbered });
  m.action("Request", { i: nodes }, (s, { i }) => {
    const me = s.get(server, i);
    if (me.role !== "leading" || me.phase !== "broadcast") return;
    const zxid: Zxid = nextZxid(me);
    const isZxidEnough = usedZxids === null ? reductions.has("payload") : !s.get(usedZxids).has(zxid);
    const txn = txnOf(s, i, isZxidEnough ? zxid : value({ zxid, by: i }));
    const noted = usedZxids === null ? s : s.update(usedZxids, (all) => all.add(zxid));
    const next = noted.spend(requests).set(
      server,
      i,
      me.update("history", (history) => history.push(txn)),
    );
    return options.split ? next : proposeNext(next, i);
  });
  if (options.split)
    m.action("Propose", { i: nodes }, (s, { i }) => {
      const { role, phase, proposed, history } = s.get(server, i);
      return role === "leading" && phase === "broadcast" && proposed < history.size && proposeNext(s, i);
    });
  receive("PROPOSE", "leader", (me, message) => onPROPOSE(me, message, rules));
  receive("ACK", "follower", (me, message) => onACK(me, message, rules));
  receive("COMMIT", "leader", onCOMMIT);

  const loneActions = declareLoneLeader(m, { nodes, server, rules, requests, maxEpoch, take });

  // --- restarts ----------------------------------------------------------------------------------------------

  // Server i crashes and restarts from stable storage. If it takes no more steps, this models a permanent crash.
  if (options.restart > 0) {
    const environment = m.faults(nodes);
    const omitsIdle =
      election.forget === null &&
      m.reduces("idle restarts", extension === null && options.unreduced !== "all");
    m.action(
      "Restart",
      { i: nodes },
      (s, { i }) => {
        const me = s.get(server, i);
        const next = rules.restarted(me);
        const isStopped = environment.isDown(s, i) || environment.isPaused(s, i);
        if (omitsIdle && !isStopped && isUnchanged(me, next, reductions)) return;
        const alone = me.role === "leading" ? resign(s, i) : me.leader === null ? s : leave(s, i);
        const back = alone.spend(restarts).set(server, i, next);
        return election.forget === null ? back : election.forget(back, i);
      },
      { fault: "restart" },
    );
  }

  // A follower that reconnects during discovery does not count towards the quorum, so its leader may wait in vain.
  // ZooKeeper's "initLimit" ends that wait. Only a check of liveness has that timeout, as the action StopWaiting.
  function awaitsTimeout(s: StateView, i: Node): boolean {
    const { phase, followers, counted } = s.get(server, i);
    return phase === "discovery" && followers.some((stage, j) => stage === "promised" && !counted.has(j));
  }

  // A rival without a quorum also waits for that timeout, with its followers, if the election has named it last.
  function hasDeliveredToAll(s: StateView, i: Node): boolean {
    const { role, phase, history, delivered } = s.get(server, i);
    if (role !== "leading" || phase !== "broadcast" || delivered !== history.size) return false;
    return nodes.others(i).every((j) => {
      const other = s.get(server, j);
      if (other.role === "leading") return other.followers.isEmpty() || !isSupported(other, rules, j);
      if (other.leader !== null && other.leader !== i) return s.get(server, other.leader).followers.has(j);
      return other.leader === i && other.phase === "broadcast" && other.delivered === delivered;
    });
  }

  m.final("Settled", (s) => nodes.some((i) => awaitsTimeout(s, i) || hasDeliveredToAll(s, i)));

  return {
    nodes,
    server,
    net,
    requests,
    surprises,
    histories,
    leave,
    resign,
    loneActions,
    forgets: asked.has("forgetting"),
  };
}
