/**
 * Pre-vote (Ongaro's dissertation, section 9.6): after a timeout a server first asks the others whether it could win,
 * and increments its term only if a quorum agrees.
 *
 * Requesting or granting a pre-vote changes no term and no vote. A refusal carries the term of the refusing server;
 * otherwise the server with the most up-to-date log might never learn which term to ask for. A refusal is sent only if
 * it carries a later term, and the deciding pre-vote starts the election in the same step. `unreduced=all` switches
 * these two reductions off. All refusals are also sent if a step property sees pre-votes or their responses.
 */
import type { Unordered } from "dscheck";
import { Set } from "immutable";
import { decide } from "../../variant/with-server.ts";
import {
  type AnyFeature,
  feature,
  type MessageWith,
  type RulesWith,
  restingOn,
  type ServerWith,
} from "../feature.ts";
import type { Vote } from "../lost-election.ts";
import type { Marked } from "../protocol.ts";
import { type Header, isUpToDate, lastTerm, type Node, type RequestVote, withTerm } from "../server.ts";

/** A pre-vote request. Its `term` is the sender's current term, one less than the term it would campaign in. */
type Request = Omit<RequestVote, "type"> & { readonly type: "PreVote" };

/** The response to a PreVote. */
interface Response extends Header {
  readonly type: "PreVoteResponse";
  /** The term of the granted request; null in a refusal. */
  readonly grantedFor: number | null;
}

/** Switch this module on with `preVote=true`. */
export interface PreVote {
  readonly fields: {
    /** The servers that granted this server a pre-vote, itself included; empty while no pre-vote is in progress. */
    readonly preVotes: Set<Node>;
  };
  readonly messages: { readonly PreVote: Request; readonly PreVoteResponse: Response };
  readonly rules: OwnRules<ServerWith<this>>;
}

interface OwnRules<Me> {
  /** Returns the state of a server that starts a round of pre-votes. */
  readonly polling: (me: Me) => Me;
  /** Returns whether a server grants this request for a pre-vote. */
  readonly grantsPreVote: (me: Me, request: Request) => boolean;
  /** Whether a server adopts the later term that it finds in a refusal of its pre-vote request. */
  readonly learnsFromRefusal: boolean;
}

type Me = ServerWith<PreVote>;

function requestOf({ id: from, currentTerm: term, log }: Me, to: Node): Request {
  return { type: "PreVote", from, to, term, lastLogIndex: log.size, lastLogTerm: lastTerm(log) };
}

function answerTo(me: Me, request: Request, rules: RulesWith<PreVote>): Response | null {
  if (!rules.takes(me, request)) return null;
  const grantedFor = rules.grantsPreVote(me, request) ? request.term : null;
  return { type: "PreVoteResponse", from: request.to, to: request.from, term: me.currentTerm, grantedFor };
}

/** Returns whether an answer is a refusal without a later term, which tells the asking server nothing. */
const isUseless = (answer: Response, request: Request): boolean =>
  answer.grantedFor === null && answer.term <= request.term;

function onAnswer(me: Me, answer: Response, rules: RulesWith<PreVote>): Me {
  if (!rules.takes(me, answer)) return me;
  if (answer.grantedFor === null) return rules.learnsFromRefusal ? withTerm(me, answer.term) : me;
  const counts =
    answer.grantedFor === me.currentTerm && !me.preVotes.isEmpty() && !me.preVotes.has(answer.from);
  return counts ? me.set("preVotes", me.preVotes.add(answer.from)) : me;
}

/** Returns whether the server takes a refusal while it asks for pre-votes. */
const isRefusalInRound = (me: Me, answer: Response, rules: RulesWith<PreVote>): boolean =>
  answer.grantedFor === null && !me.preVotes.isEmpty() && rules.takes(me, answer);

const hasPreVotes = (me: Me, rules: RulesWith<PreVote>): boolean =>
  rules.isQuorum(me, (j) => me.preVotes.has(j));

/** Returns whether the server has won a round of pre-votes, and has not yet started its election. */
const isAboutToStand = (me: Me, rules: RulesWith<PreVote>): boolean =>
  !me.preVotes.isEmpty() && hasPreVotes(me, rules);

type Marking = Marked<Me, MessageWith<PreVote>>;

/** Returns the asking server after it has handled the response of `other`. */
function answered(asking: Me, other: Me, marked: Marking, rules: RulesWith<PreVote>): Me {
  const request = marked(asking, requestOf(asking, other.id));
  const answer = answerTo(other, request, rules);
  if (answer === null || isUseless(answer, request)) return asking;
  return onAnswer(asking, marked(other, answer, request), rules);
}

/** Returns a server that asks for pre-votes, once no refusal gives it a later term. */
function inLastRound(me: Me, others: Unordered<Me>, marked: Marking, rules: RulesWith<PreVote>): Me {
  const asking = rules.polling(me);
  const latest = others
    .map((other) => answered(asking, other, marked, rules))
    .reduce((best, one) => (one.currentTerm > best.currentTerm ? one : best), asking);
  return latest === asking ? asking : inLastRound(latest, others, marked, rules);
}

function voteOf(asking: Me, voter: Me, marked: Marking, rules: RulesWith<PreVote>): Vote {
  const answer = answerTo(voter, marked(asking, requestOf(asking, voter.id)), rules);
  if (answer === null) return { by: "voter", rule: "takes" };
  if (answer.grantedFor === null) return { by: "voter", rule: "grantsPreVote" };
  const isCounted = answered(asking, voter, marked, rules).preVotes.has(voter.id);
  return isCounted ? "granted" : { by: "candidate", rule: "takes" };
}

/** `count` bounds the rounds of pre-votes. The verdict prints `howToSwitchOff` beside the assumption of `isReduced`. */
export const preVote = (
  count: number,
  isReduced = true,
  howToSwitchOff = "pass false as the second argument of preVote",
): AnyFeature =>
  feature<PreVote>({
    name: "pre-vote",
    fields: { preVotes: Set() },
    termFields: ["grantedFor"],
    ownRules: (rules) => ({
      polling: (me) => me.set("preVotes", Set([me.id])),
      grantsPreVote: (me, { term, lastLogTerm, lastLogIndex }) =>
        me.role !== "leader" &&
        term >= me.currentTerm &&
        decide(rules, "isUpToDate", me, lastLogTerm, lastLogIndex, me.log),
      learnsFromRefusal: true,
      simulatedPreVote: (me: Me, voter: Me, others: Unordered<Me>, marked: Marking) =>
        voteOf(inLastRound(me, others, marked, rules), voter, marked, rules),
    }),
    rules: ({ recognizing }, rules) => ({
      standsAtTimeout: false,
      recognizing: (me) => recognizing(me).set("preVotes", Set()),
      wouldStand: (me, others, marked) => {
        const passes = (before: Me): boolean => {
          const asking = rules.polling(before);
          const results = others.map((other) => answered(asking, other, marked, rules));
          if (
            rules.isQuorum(
              asking,
              (j) => asking.preVotes.has(j) || results.some((one) => one.preVotes.has(j)),
            )
          )
            return true;
          // A refusal may have given the server a later term. The server then asks again in that term.
          return results.some((one) => one.currentTerm > before.currentTerm && passes(one));
        };
        // A server that can take the step StartElection need not ask again.
        return (!isReduced && isAboutToStand(me, rules)) || passes(me);
      },
    }),
    settles: (me, { before }) =>
      me.role === "leader" || me.currentTerm !== before.currentTerm ? me.set("preVotes", Set()) : me,
    ignores: ({ currentTerm }, message) =>
      message.type === "PreVoteResponse" &&
      (message.grantedFor === null ? message.term <= currentTerm : message.grantedFor < currentTerm),
    // The reductions stay sound, because every term still begins with a RequestVote to all servers.
    // A heartbeat makes its receiver abandon a round of pre-votes, and the reduction `heartbeats` omits some
    // heartbeats. That hides nothing: the round also fails if its responses never arrive.
    keeps: restingOn("polling"),
    declare(m, { nodes, server, net, rules, become, marked, stand }) {
      const polls = m.budget("polls", count);
      const isSeen = m.isSeen("HandlePreVote") || m.isSeen("HandlePreVoteResponse");
      const omitsRefusals = m.reduces("pre-vote refusals", isReduced && !isSeen);
      // No `keeps` controls this module's own reductions, so they stay on with any other feature.
      if (isReduced)
        m.assume(
          `no rule or property depends on a refused pre-vote, or on the moment between the deciding pre-vote and the election (${howToSwitchOff} to drop this assumption)`,
        );

      // Server i has not heard from a leader, and asks whether the others would vote for it in the next term.
      m.action("AskPreVotes", { i: nodes }, (s, { i }) => {
        const before = s.get(server, i);
        if (before.role === "leader" || !rules.mayStand(before, i)) return;
        const me = rules.polling(before);
        const next = become(s.spend(polls), i, me);
        return isReduced && hasPreVotes(me, rules)
          ? stand(next, i)
          : next.send(
              net,
              decide(rules, "peers", me, i).map((to) => marked(me, requestOf(me, to))),
            );
      });

      m.receive("HandlePreVote", net, "PreVote", (s, request) => {
        const answer = answerTo(s.get(server, request.to), request, rules);
        if (answer === null || (omitsRefusals && isUseless(answer, request))) return s;
        return s.send(net, marked(s.get(server, request.to), answer, request));
      });

      // A server counts a pre-vote, and starts an election once it has a quorum.
      m.receive("HandlePreVoteResponse", net, "PreVoteResponse", (s, answer) => {
        const before = s.get(server, answer.to);
        const me = onAnswer(before, answer, rules);
        // A refusal may change nothing here, but the hook `settles` of another feature can react to it.
        const isHeard = !isReduced && isRefusalInRound(before, answer, rules);
        if (me === before && !isHeard) return s;
        const stands = isReduced && answer.grantedFor !== null && hasPreVotes(me, rules);
        return stands ? stand(s, answer.to, answer) : become(s, answer.to, me, answer);
      });

      if (!isReduced)
        m.action(
          "StartElection",
          { i: nodes },
          (s, { i }) => isAboutToStand(s.get(server, i), rules) && stand(s, i),
        );

      m.invariant(
        "PreVoteIsEarned",
        { i: nodes, j: nodes },
        (s, { i, j }) => {
          const [me, other] = [s.get(server, i), s.get(server, j)];
          if (i === j || me.role === "leader") return true;
          const request = marked(me, requestOf(me, j));
          const isEarned =
            other.role !== "leader" && isUpToDate(request.lastLogTerm, request.lastLogIndex, other.log);
          return isEarned || (answerTo(other, request, rules)?.grantedFor ?? null) === null;
        },
        { meaning: "no leader grants a pre-vote, and no server grants one to a less up-to-date server" },
      );
    },
  });
