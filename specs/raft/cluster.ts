/**
 * Raft: the servers and their network. In each action one server handles one event as protocol.ts defines, and then
 * sends the messages that reductions.ts selects.
 */
import { type IdSet, type Model, type Outcome, type State, value } from "dscheck";
import { List } from "immutable";
import type { Cluster } from "./cluster-interface.ts";
import { declareTermsUntilReused, type NewEntry, requestsAsEntries, termsAsEntries } from "./entries.ts";
import { type AnyFeature, combined } from "./feature.ts";
import { declareHistories } from "./histories.ts";
import {
  candidate,
  committable,
  concerns,
  followed,
  isElected,
  isOfPaper,
  leader,
  onAppendEntries,
  onAppendEntriesResponse,
  onRequestVote,
  onRequestVoteResponse,
  PAPER,
  type Rules,
  refusal,
  requestVotes,
  type StatedRules,
  withEntry,
} from "./protocol.ts";
import {
  declareAssumed,
  declareGrounds,
  declareIgnored,
  type Grounds,
  groundsOf,
  heartbeat,
  isWorthSending,
  nextMessage,
  REDUCTIONS,
  type Reduction,
  type Unreduced,
  unsupportedIn,
} from "./reductions.ts";
import {
  type AppendEntriesResponse,
  type Entry,
  isOfCore,
  type Message,
  type Node,
  type ServerRecord,
  withTerm,
} from "./server.ts";

export type { Cluster } from "./cluster-interface.ts";
export type { Histories } from "./histories.ts";

export interface ClusterOptions {
  /** Rules that are not given default to those of the paper. */
  readonly rules: StatedRules & Partial<Rules>;
  /** Features apply in order: each one changes the rules that result from the features before it. */
  readonly features?: readonly AnyFeature[];
  /** Rules that a feature violates without replacing them. Any reduction that needs such a rule is switched off. */
  readonly broken?: readonly (keyof Rules)[];
  /** Fault budgets by name; usually the spec's parameters. A fault known to `m.hasFault` may be left out. */
  readonly faults?: object;
  /** Set this if servers can restart, but not through the faults restart, powerLoss, amnesia or corruption. */
  readonly restarts?: boolean;
  /** The number of elections that all servers together may start. */
  readonly maxElections: number;
  /** The number of client requests. Each request appends one entry. */
  readonly requests: number;
  /** Whether to declare the action `ClientRequest`. If false, a feature appends its own entries. */
  readonly clients?: boolean;
  /** Whether to declare the action `Timeout`. If false, a feature starts elections by calling `stand`. */
  readonly timeouts?: boolean;
  /**
   * Returns true once faults have stopped. `Timeout` is then disabled, and liveness.ts starts the elections.
   */
  readonly isCalm?: (s: State) => boolean;
  /**
   * The highest term in which `Timeout` starts an election. Elections started through `stand` ignore this bound.
   */
  readonly maxTerm?: number;
  /**
   * Whether a leader also sends its commit index in messages without entries. If false, followers learn of commits
   * later, and the model has far fewer states.
   */
  readonly heartbeats?: boolean;
  /** The maximum number of entries in one AppendEntries; 1 by default. */
  readonly entriesMax?: number;
  readonly loss?: number;
  readonly duplication?: number;
  /** Whether history variables record elections and commits. */
  readonly ghosts?: boolean;
  readonly unreduced?: Unreduced;
  /**
   * Returns the entry that a leader appends for a client request. If given, it overrides the reduction `entries`.
   * `request` is the number of the request, from 1.
   */
  readonly entryFor?: (me: ServerRecord, request: number) => Entry;
  /** Transforms leader i's state after each of its steps. A spec can use this hook to make a leader step down. */
  readonly led?: (me: ServerRecord, i: Node) => ServerRecord;
  /** Hook that adds an effect to a leader's append, such as a write to a modelled disk. Returns the next state. */
  readonly appended?: (s: State, i: Node, me: ServerRecord) => State;
  /** Hook that ends the AppendEntries handler. By default the handler sets follower i to `me` and sends `answer`. */
  readonly store?: (s: State, i: Node, me: ServerRecord, answer: Stored) => Outcome;
}

/** The response to an AppendEntries whose term is not stale. */
export type Stored = AppendEntriesResponse & { readonly matchIndex: number };

/** Returns whether any of the named faults has a nonzero budget. `faults` is usually the spec's parameters. */
export function hasFault(faults: object, ...names: readonly string[]): boolean {
  // Look up each name: faults added on the command line do not appear when the parameters are enumerated.
  return names.some((name) => name in faults && Reflect.get(faults, name) !== 0);
}

/** Returns an option only if it is an object. Any other value is a spec's parameter that has the option's name. */
const unlessParameter = <T extends object>(option: T | undefined): T | undefined =>
  typeof option === "object" ? option : undefined;

export function declareCluster(m: Model, nodes: IdSet<Node>, given: ClusterOptions): Cluster {
  const options = {
    ...given,
    rules: { ...PAPER, ...given.rules },
    broken: unlessParameter(given.broken) ?? [],
  };
  const features = unlessParameter(given.features) ?? [];
  const faults = unlessParameter(given.faults);
  const has = (...names: readonly string[]): boolean =>
    hasFault(faults ?? {}, ...names) || names.some((name) => m.hasFault(name));
  const { unreduced = "nothing", ghosts = true, heartbeats = true, entriesMax = 1 } = options;
  const losesData =
    has("amnesia", "corruption") || m.hasFaultAction("amnesia") || m.hasFaultAction("corruption");
  // A server that comes back with an empty or corrupt disk violates the paper's rule for restarts.
  const broken: (keyof Rules)[] = losesData ? ["restarted"] : [];
  const changed = (Object.keys(options.rules) as (keyof Rules)[]).filter(
    (name) => !isOfPaper(options.rules, name),
  );
  const { replaced, undone } = combined(options.rules, features, [...changed, ...broken, ...options.broken]);
  // The reduction `heartbeats` never repeats a commit index to a restarted server. It is off if there are features and
  // the restart rule is changed: the rule might keep a feature's field, and a repeat might then change that field.
  const restartsOddly =
    !isOfPaper(options.rules, "restarted") || [...broken, ...replaced].includes("restarted");
  const groundsWithout = (unsupported: readonly Reduction[]): Grounds =>
    groundsOf(options.rules, [...broken, ...options.broken, ...replaced], unreduced, [
      ...undone,
      ...unsupported,
      ...(features.length > 0 && restartsOddly ? ["heartbeats" as const] : []),
    ]);
  const grounds = groundsWithout(unsupportedIn(m));
  const { reduces } = grounds;
  const sendsHeartbeats = heartbeats && !reduces("heartbeats");
  const wholeCommit: Partial<Rules> =
    sendsHeartbeats && isOfPaper(options.rules, "commitFor") ? { commitFor: (me) => me.commitIndex } : {};
  // Combine the rules a second time, so that features build on the `commitFor` that `wholeCommit` has chosen.
  const { rules, blank, settled, marked, ...added } = combined(
    { ...options.rules, ...wholeCommit },
    features,
  );
  // `rules.restarted` defines the state that survives every kind of crash.
  const server = m.perNode("server", nodes, blank, { persistent: rules.restarted, synced: true });
  const { loss, duplication } = options;
  const net = m.network<Message>("network", nodes, {
    kind: "bag",
    ...(loss === undefined ? {} : { loss: m.faultBudget("loss", loss) }),
    ...(duplication === undefined ? {} : { duplication: m.faultBudget("duplication", duplication) }),
  });
  const elections = m.budget("elections", options.maxElections);
  const maxTerm = options.maxTerm === undefined ? null : m.bound("maxTerm", options.maxTerm);
  const requests = m.budget("requests", options.requests);
  const histories = ghosts ? declareHistories(m) : null;
  const isStepwise = !reduces("steps");
  const sendsAtOnce = reduces("sending");
  const newEntry = ((): NewEntry => {
    const { entryFor } = options;
    if (entryFor !== undefined) return (s, me, request) => [s, entryFor(me, request)];
    if (reduces("entries") || options.clients === false) return termsAsEntries;
    // `mayReadTerms`: the spec may compare entries with numbers, so keep entries as plain terms if possible. It is true
    // if `entries` is off only because a property is missing, or if the spec passes neither `faults` nor features.
    const mayReadTerms =
      groundsWithout([]).reduces("entries") || (faults === undefined && features.length === 0);
    if (unreduced === "entries" || !mayReadTerms) return requestsAsEntries;
    if (!grounds.isPapers("hasPrevious", "appended", "compared"))
      m.assume(
        "two different entries never have the same index and term (set unreduced=entries to drop this assumption)",
      );
    return declareTermsUntilReused(m);
  })();
  const restarts =
    options.restarts === true || losesData || has("restart", "powerLoss") || m.hasFaultAction("restart");
  declareIgnored(m, { server, net, rules, grounds, restarts, ofFeatures: added.ignores });
  declareGrounds(m, grounds);
  // A voter never sends a refusal in the candidate's own term, even with the reduction `refusals` off. A feature's
  // `settles` hook might have reacted to such a refusal. The verdict then lists `refusals` as assumed to be sound.
  const hidesRefusals = !added.seesRefusals && features.some(({ settles }) => settles !== undefined);
  const hooks = (["led", "appended", "store"] as const).filter((name) => options[name] !== undefined);
  declareAssumed(
    m,
    REDUCTIONS.filter((reduction) => reduces(reduction) || (reduction === "refusals" && hidesRefusals)),
    {
      features: features.filter(({ keeps }) => keeps !== undefined).map(({ name }) => name),
      options: hooks,
    },
  );

  const become = (s: State, i: Node, changed: ServerRecord, cause?: Message): State => {
    const me = features.length === 0 ? changed : settled(s.get(server, i), changed, cause);
    if (me.role === "candidate" && !isStepwise && isElected(me, rules)) return elect(s, i, me);
    return me.role === "leader" ? lead(s, i, me) : s.set(server, i, me).sync(server, i);
  };

  const elect = (s: State, i: Node, me: ServerRecord): State =>
    lead(
      histories === null ? s : s.record(histories.wins, me.currentTerm),
      i,
      settled(me, rules.elected(leader(me, i, rules))),
    );

  const lead = (s: State, i: Node, me: ServerRecord): State => {
    const next = isStepwise
      ? s.set(server, i, me).sync(server, i)
      : commit(s, i, me, committable(me, i, rules));
    const sent = sendsAtOnce ? sendToAll(next, i) : next;
    const { led } = options;
    return led === undefined ? sent : sent.update(server, i, (after) => led(after, i));
  };

  const commit = (s: State, i: Node, me: ServerRecord, commitIndex: number): State => {
    let next = s.set(server, i, settled(me, me.set("commitIndex", commitIndex))).sync(server, i);
    for (let index = me.commitIndex + 1; index <= commitIndex; index++) {
      const entry = me.log.get(index - 1)!;
      next = added.committed(next, index, entry, next.get(server, i));
      if (histories !== null)
        next = next.record(histories.committed, value({ index, entry, by: me.currentTerm }));
    }
    return next;
  };

  const campaign = (s: State, i: Node, cause?: Message): State => {
    const next = candidate(s.get(server, i), i);
    const sender = settled(s.get(server, i), next, cause);
    const asks = requestVotes(next, i, rules).map((request) => marked(sender, request, cause));
    return become(s.send(net, asks), i, next, cause);
  };

  const stand = (s: State, i: Node, cause?: Message): State => campaign(s.spend(elections), i, cause);

  /**
   * Rejects a message from a leader of an earlier term. Heartbeats are unbounded, so the rejection is not sent again
   * while an identical one is in flight.
   */
  const refuse = (s: State, me: ServerRecord, message: Message): State => {
    if (reduces("refusals")) return s;
    const answer = marked(me, refusal(me, message), message);
    return sendsHeartbeats ? s.sendIfNew(net, answer) : s.send(net, answer);
  };

  const say: Cluster["say"] = (s, i, me, messages, cause) => {
    const next = become(s, i, me, cause);
    const mark = (message: Message): Message => marked(next.get(server, i), message, cause);
    return next.send(net, "type" in messages ? mark(messages) : messages.map(mark));
  };

  const fromLeader: Cluster["fromLeader"] = (s, message, handle) => {
    const before = s.get(server, message.to);
    if (!rules.takes(before, message)) return s;
    const me = withTerm(before, message.term);
    return rules.isOutdated(me, message.term) ? refuse(s, me, message) : handle(rules.recognizing(me));
  };

  const leads = (me: ServerRecord, i: Node, j: Node): boolean =>
    me.role === "leader" && rules.others(me, i).has(j);

  const sendNext = (s: State, i: Node, j: Node): State | null => {
    const next = nextMessage(s.get(server, i), i, j, entriesMax, rules);
    if (next === null || (next.message.type === "Heartbeat" && !heartbeats)) return null;
    return s.set(server, i, next.me).sync(server, i).send(net, marked(next.me, next.message));
  };

  /** Sends each follower its next message. One step suffices, since the messages do not depend on each other. */
  const sendToAll = (s: State, i: Node): State => {
    const me = s.get(server, i);
    if (me.role !== "leader") return s;
    const others = rules.others(me, i);
    const all = others.toMap((j) => {
      const message = nextMessage(me, i, j, entriesMax, rules)?.message;
      return message?.type === "Heartbeat" && !heartbeats ? undefined : message;
    });
    const receivers = others.filter((j) => all.get(j) !== undefined);
    if (receivers.size === 0) return s;
    const asked = receivers.filter((j) => all.get(j)!.type === "AppendEntries").toSet();
    const after = me.merge({
      awaiting: me.awaiting.union(asked),
      commitSent: me.commitSent.map((before, j) => all.get(j)?.leaderCommit ?? before),
    });
    return s.set(server, i, after).send(
      net,
      receivers.map((j) => marked(after, all.get(j)!)),
    );
  };

  // --- leader election ---------------------------------------------------------------------------------

  // Server i starts an election: it increments its term, votes for itself and sends RequestVote to all other servers.
  if (options.timeouts !== false && rules.standsAtTimeout)
    m.action("Timeout", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      if (me.role === "leader" || !rules.mayStand(me, i) || options.isCalm?.(s) === true) return;
      if (maxTerm !== null && !s.within(maxTerm, me.currentTerm + 1)) return;
      return stand(s, i);
    });

  // In each term, a server votes for the first candidate whose log is at least as up to date as its own.
  m.receive("HandleRequestVote", net, "RequestVote", (s, request) => {
    const { to: i } = request;
    const before = s.get(server, i);
    if (!rules.takes(before, request)) return s;
    const { me, answer } = onRequestVote(before, request, rules);
    const isUnchanged = !answer.granted && request.term <= before.currentTerm;
    const next = isUnchanged ? s : s.set(server, i, settled(before, me, request)).sync(server, i);
    return added.seesRefusals || isWorthSending(answer, request, grounds)
      ? next.send(net, marked(next.get(server, i), answer, request))
      : next;
  });

  // A candidate counts a vote.
  m.receive("HandleRequestVoteResponse", net, "RequestVoteResponse", (s, response) => {
    const before = s.get(server, response.to);
    if (!rules.takes(before, response) || !concerns(before, response, rules)) return s;
    const me = onRequestVoteResponse(before, response, rules);
    return become(s, response.to, me, response);
  });

  // --- log replication ---------------------------------------------------------------------------------

  // Leader i appends a new entry to its own log.
  if (options.clients !== false)
    m.action("ClientRequest", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      if (me.role !== "leader" || !rules.mayAppend(me)) return;
      const [recorded, entry] = newEntry(s, me, requests.limit - s.left(requests) + 1);
      const next = withEntry(me, entry);
      const spent = recorded.spend(requests);
      return become(options.appended?.(spent, i, next) ?? spent, i, next);
    });

  // A leader advances a follower's matchIndex after a success, or decrements its nextIndex after a rejection.
  m.receive("HandleAppendEntriesResponse", net, "AppendEntriesResponse", (s, response) => {
    const before = s.get(server, response.to);
    if (!rules.takes(before, response) || !concerns(before, response, rules)) return s;
    const me = onAppendEntriesResponse(before, response, rules);
    return become(s, response.to, me, response);
  });

  // A follower stores the entries if its log contains the preceding entry, and responds.
  m.receive("HandleAppendEntries", net, "AppendEntries", (s, request) => {
    const { to: i } = request;
    const before = s.get(server, i);
    if (!rules.takes(before, request)) return s;
    const handled = onAppendEntries(before, request, rules);
    const me = handled.answer.matchIndex === null ? before : settled(before, handled.me, request);
    const answer = marked(me, handled.answer, request);
    if (!isWorthSending(answer, request, grounds)) return s;
    const { matchIndex } = answer;
    if (matchIndex === null) return s.send(net, answer);
    if (options.store !== undefined) return options.store(s, i, me, { ...answer, matchIndex });
    // The term and the vote are synced even if the entries are not.
    const onDisk = rules.syncsEntries ? me : me.set("log", before.log);
    return s.set(server, i, onDisk).sync(server, i).set(server, i, me).send(net, answer);
  });

  // A follower learns the leader's commit index, as it would from an AppendEntries without entries.
  if (heartbeats)
    m.receive("HandleHeartbeat", net, "Heartbeat", (s, message) => {
      const { to: i, term } = message;
      const before = s.get(server, i);
      if (!rules.takes(before, message)) return s;
      const me = withTerm(before, term);
      if (rules.isOutdated(me, term)) return refuse(s, me, message);
      const after = followed(me, message, List(), rules) ?? rules.recognizing(me);
      const next = s.set(server, i, settled(before, after, message));
      // Sync if the term changed. If the rule `syncsEntries` is true, also sync for the features' persistent fields.
      const isOnDisk = me === before && (features.length === 0 || !rules.syncsEntries);
      return isOnDisk ? next : next.sync(server, i);
    });

  // --- actions that exist only if a reduction is off ------------------------------------------------------

  if (!sendsAtOnce)
    m.action("SendAppendEntries", { i: nodes, j: nodes }, (s, { i, j }) =>
      leads(s.get(server, i), i, j) ? sendNext(s, i, j) : null,
    );

  if (sendsHeartbeats)
    m.action("SendHeartbeat", { i: nodes, j: nodes }, (s, { i, j }) => {
      const me = s.get(server, i);
      return leads(me, i, j) ? s.sendOnce(net, marked(me, heartbeat(me, i, j, rules))) : null;
    });

  if (isStepwise) {
    m.receive(
      "AdoptTerm",
      net,
      (s, message) => {
        const { to, term } = message;
        const me = s.get(server, to);
        const adopts = term > me.currentTerm && isOfCore(message) && rules.takes(me, message);
        return adopts ? become(s, to, withTerm(me, term), message) : null;
      },
      { keep: true },
    );
    m.action("BecomeLeader", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      return me.role === "candidate" && isElected(me, rules) ? elect(s, i, me) : null;
    });
    m.action("AdvanceCommit", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      if (me.role !== "leader") return;
      const commitIndex = committable(me, i, rules);
      if (commitIndex === me.commitIndex) return;
      const next = commit(s, i, me, commitIndex);
      return lead(next, i, next.get(server, i));
    });
  }

  const laterActions = [
    ...(sendsAtOnce ? [] : ["SendAppendEntries"]),
    ...(sendsHeartbeats ? ["SendHeartbeat"] : []),
    ...(isStepwise ? ["BecomeLeader", "AdvanceCommit"] : []),
  ];
  const hasWork = (s: State, i: Node): boolean => {
    if (sendsAtOnce && !isStepwise) return false;
    const me = s.get(server, i);
    if (me.role !== "leader") return isStepwise && me.role === "candidate" && isElected(me, rules);
    if (isStepwise && committable(me, i, rules) !== me.commitIndex) return true;
    return !sendsAtOnce && rules.others(me, i).some((j) => sendNext(s, i, j) !== null);
  };

  const steps = { laterActions, hasWork, become, say, stand, campaign, settled, marked, fromLeader };
  const waived = features.flatMap(({ waives = [] }) => waives);
  const isPapers = [changed, broken, options.broken, features, hooks].every(({ length }) => length === 0);
  const cluster = { nodes, server, net, requests, rules, histories, waived, isPapers, ...steps };
  for (const { name, declare } of features)
    if (declare !== undefined) m.feature(name, () => declare(m, cluster));
  return cluster;
}
