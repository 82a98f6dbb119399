/**
 * Raft: servers and their network. Every action is what one server does with an event, as protocol.ts has it, and what it
 * says then, as reductions.ts has that.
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
  /** Rules that are left out are the paper's. */
  readonly rules: StatedRules & Partial<Rules>;
  /** Each feature changes the rules that those before it have left. */
  readonly features?: readonly AnyFeature[];
  /** Rules that a feature breaks without replacing them; no reduction may rest on them. */
  readonly broken?: readonly (keyof Rules)[];
  /** Budgets of faults by name, such as the parameters of the spec. Those that `m.hasFault` finds need not be given. */
  readonly faults?: object;
  /** Whether servers lose what is not persistent in an action of the spec's own, whose fault has no standard name. */
  readonly restarts?: boolean;
  /** Elections that may be started, by any servers. */
  readonly maxElections: number;
  /** Client requests, each a new entry. */
  readonly requests: number;
  /** Whether there are client requests; else a feature has entries of its own. */
  readonly clients?: boolean;
  /** Whether servers start elections by themselves; else a feature has them `stand`. */
  readonly timeouts?: boolean;
  /** Whether elections by budget are over: who stands then is declared elsewhere. */
  readonly isCalm?: (s: State) => boolean;
  /** The highest term in which `Timeout` starts an election. A feature that calls `stand` is bounded by `maxElections` alone. */
  readonly maxTerm?: number;
  /**
   * Whether a leader tells commit indexes without entries, too. Without that, followers learn them late, and there are far
   * fewer states.
   */
  readonly heartbeats?: boolean;
  /** How many entries an AppendEntries has at most; 1 unless given. */
  readonly entriesMax?: number;
  readonly loss?: number;
  readonly duplication?: number;
  /** Whether there are histories of elections and commits. */
  readonly ghosts?: boolean;
  readonly unreduced?: Unreduced;
  /** The entry that a leader appends for a client request, with any reductions. `request` tells one request from another. */
  readonly entryFor?: (me: ServerRecord, request: number) => Entry;
  /** What becomes of a leader after each of its steps. */
  readonly led?: (me: ServerRecord, i: Node) => ServerRecord;
  /** What comes of a leader that has appended an entry, besides: it is written to disk. */
  readonly appended?: (s: State, i: Node, me: ServerRecord) => State;
  /** What comes of a follower that was sent entries, where that is not simply `me`, and the answer. */
  readonly store?: (s: State, i: Node, me: ServerRecord, answer: Stored) => Outcome;
}

/** An answer to an AppendEntries that is not out of date. */
export type Stored = AppendEntriesResponse & { readonly matchIndex: number };

/** Whether a spec has one of these faults: `faults` are its parameters, and what the command line adds to them. */
export function hasFault(faults: object, ...names: readonly string[]): boolean {
  // By name: what the command line adds is not listed with the parameters.
  return names.some((name) => name in faults && Reflect.get(faults, name) !== 0);
}

/** Specs pass all their parameters as options, so a parameter may have the name of an option that takes an object. */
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
  // A server with an empty or corrupt disk is none that has restarted as the paper has it.
  const broken: (keyof Rules)[] = has("amnesia", "corruption") ? ["restarted"] : [];
  const changed = (Object.keys(options.rules) as (keyof Rules)[]).filter(
    (name) => !isOfPaper(options.rules, name),
  );
  const { replaced, undone } = combined(options.rules, features, [...changed, ...broken, ...options.broken]);
  // A field of a feature may follow the commit index. If a restart keeps it, it matters that a server hears of a commit again.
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
  // Once more, so that features build on the rule of figure 2 where the reduction is off.
  const { rules, blank, settled, marked, ...added } = combined(
    { ...options.rules, ...wholeCommit },
    features,
  );
  // Whatever makes a server crash, this is what it comes back with.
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
    // A spec may compare entries with terms if it lacks only the properties, or if it uses neither `faults` nor features.
    const mayReadTerms =
      groundsWithout([]).reduces("entries") || (faults === undefined && features.length === 0);
    if (unreduced === "entries" || !mayReadTerms) return requestsAsEntries;
    if (!grounds.isPapers("hasPrevious", "appended", "compared"))
      m.assume(
        "no entry is stored at the index of another entry of its term (unreduced=entries checks this)",
      );
    return declareTermsUntilReused(m);
  })();
  const restarts = options.restarts === true || has("restart", "powerLoss", "amnesia", "corruption");
  declareIgnored(m, { server, net, rules, grounds, restarts, ofFeatures: added.ignores });
  declareGrounds(m, grounds);
  // A refusal in the candidate's own term is left out even without `refusals`, on the word of the features that could see it.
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
    const told = sendsAtOnce ? tellAll(next, i) : next;
    const { led } = options;
    return led === undefined ? told : told.update(server, i, (after) => led(after, i));
  };

  const commit = (s: State, i: Node, me: ServerRecord, commitIndex: number): State => {
    let next = s.set(server, i, settled(me, me.set("commitIndex", commitIndex))).sync(server, i);
    for (let index = me.commitIndex + 1; index <= commitIndex; index++) {
      const entry = me.log.get(index - 1)!;
      next = added.committed(next, index, entry);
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

  /** Answers a leader whose term is over. Heartbeats may come without end, and one refusal under way tells as much as many. */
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

  const tell = (s: State, i: Node, j: Node): State | null => {
    const next = nextMessage(s.get(server, i), i, j, entriesMax, rules);
    if (next === null || (next.message.type === "Heartbeat" && !heartbeats)) return null;
    return s.set(server, i, next.me).sync(server, i).send(net, marked(next.me, next.message));
  };

  /** The same to every server that lacks something: what one is told depends on no other. */
  const tellAll = (s: State, i: Node): State => {
    const me = s.get(server, i);
    if (me.role !== "leader") return s;
    const others = rules.others(me, i);
    const all = others.toMap((j) => {
      const message = nextMessage(me, i, j, entriesMax, rules)?.message;
      return message?.type === "Heartbeat" && !heartbeats ? undefined : message;
    });
    const told = others.filter((j) => all.get(j) !== undefined);
    if (told.size === 0) return s;
    const asked = told.filter((j) => all.get(j)!.type === "AppendEntries").toSet();
    const after = me.merge({
      awaiting: me.awaiting.union(asked),
      commitSent: me.commitSent.map((before, j) => all.get(j)?.leaderCommit ?? before),
    });
    return s.set(server, i, after).send(
      net,
      told.map((j) => marked(after, all.get(j)!)),
    );
  };

  // --- leader election ---------------------------------------------------------------------------------

  // Server i starts an election: next term, a vote for itself, a RequestVote to every other server.
  if (options.timeouts !== false && rules.standsAtTimeout)
    m.action("Timeout", { i: nodes }, (s, { i }) => {
      const me = s.get(server, i);
      if (me.role === "leader" || !rules.mayStand(me, i) || options.isCalm?.(s) === true) return;
      if (maxTerm !== null && !s.within(maxTerm, me.currentTerm + 1)) return;
      return stand(s, i);
    });

  // A server votes for the first candidate of a term that asks with a log at least as good as its own.
  m.receive("HandleRequestVote", net, "RequestVote", (s, request) => {
    const { to: i } = request;
    const before = s.get(server, i);
    if (!rules.takes(before, request)) return s;
    const { me, answer } = onRequestVote(before, request, rules);
    const isIdle = !answer.granted && request.term <= before.currentTerm;
    const next = isIdle ? s : s.set(server, i, settled(before, me, request)).sync(server, i);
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

  // A leader learns how far a follower agrees, or steps back.
  m.receive("HandleAppendEntriesResponse", net, "AppendEntriesResponse", (s, response) => {
    const before = s.get(server, response.to);
    if (!rules.takes(before, response) || !concerns(before, response, rules)) return s;
    const me = onAppendEntriesResponse(before, response, rules);
    return become(s, response.to, me, response);
  });

  // A follower stores the entries if its log has the one before them, and answers.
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
    // Term and vote are on disk in any case.
    const onDisk = rules.syncsEntries ? me : me.set("log", before.log);
    return s.set(server, i, onDisk).sync(server, i).set(server, i, me).send(net, answer);
  });

  // A follower learns a commit index, as from an AppendEntries without entries.
  if (heartbeats)
    m.receive("HandleHeartbeat", net, "Heartbeat", (s, message) => {
      const { to: i, term } = message;
      const before = s.get(server, i);
      if (!rules.takes(before, message)) return s;
      const me = withTerm(before, term);
      if (rules.isOutdated(me, term)) return refuse(s, me, message);
      const after = followed(me, message, List(), rules) ?? rules.recognizing(me);
      const next = s.set(server, i, settled(before, after, message));
      // A feature may have changed a persistent field of its own.
      const isOnDisk = me === before && (features.length === 0 || !rules.syncsEntries);
      return isOnDisk ? next : next.sync(server, i);
    });

  // --- what is part of the steps above unless a reduction is left out -------------------------------------

  if (!sendsAtOnce)
    m.action("SendAppendEntries", { i: nodes, j: nodes }, (s, { i, j }) =>
      leads(s.get(server, i), i, j) ? tell(s, i, j) : null,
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
    return !sendsAtOnce && rules.others(me, i).some((j) => tell(s, i, j) !== null);
  };

  const steps = { laterActions, hasWork, become, say, stand, campaign, settled, marked, fromLeader };
  const waived = features.flatMap(({ waives = [] }) => waives);
  const isPapers = [changed, broken, options.broken, features, hooks].every(({ length }) => length === 0);
  const cluster = { nodes, server, net, requests, rules, histories, waived, isPapers, ...steps };
  for (const { name, declare } of features)
    if (declare !== undefined) m.feature(name, () => declare(m, cluster));
  return cluster;
}
