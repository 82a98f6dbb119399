/**
 * etcd: two servers ask each other for a pre-vote forever.
 *
 * Source: etcd-io/etcd issue #8243 (2017), fixed in pull request #8288. One of three servers, C, was cut off and is
 * still in term 1, while A and B advanced to term 5. Now C is back and the leader B is down, so A and C need each
 * other's votes. etcd's servers ignored every message with an earlier term than their own. A therefore ignored C's
 * requests. It also ignored C's responses, because a response carried the responder's term, and a pre-vote changes no
 * term.
 *
 * `answers=asked-term`: a response carries the term of the request, so A counts it.
 * `refuses`: a server rejects a stale request with its own term, so C learns the current term.
 * Either fix is enough here; etcd now has both.
 *
 * Abstracted away: the logs, which are equal, and the real vote. A server that grants the pre-vote would also vote.
 * Timeouts are longer than message delays: a server does not ask again while its request or the response is in flight.
 */
import { choice, defineSpec, flag, type OrderedId, type State } from "dscheck";

type Server = OrderedId<"server">;

interface PreVote {
  readonly from: Server;
  readonly to: Server;
  readonly term: number;
}
interface PreVoteResponse extends PreVote {
  readonly isGranted: boolean;
}

export default defineSpec({
  name: "etcd-pre-vote",
  summary: "etcd: two servers in different terms ignore each other's pre-votes, so neither is elected",
  source: "etcd-io/etcd issue #8243 and pull request #8288",
  parameters: {
    answers: choice(["own-term", "asked-term"], {
      default: "asked-term",
      meaning: "which term a pre-vote response carries: the responder's (bug) or the request's (repair)",
    }),
    refuses: flag({
      default: true,
      meaning:
        "if a pre-vote request has a stale term, the receiver replies with a rejection; with false, the receiver sends no reply",
    }),
  },
  model(m, p) {
    const servers = m.orderedIds("server", 2);
    const [A, C] = [servers.members[0]!, servers.members[1]!];
    const currentTerm = m.perNode("currentTerm", servers, 1);
    const leader = m.cell<Server | null>("leader", null);
    const requests = m.network<PreVote>("requests", servers, { kind: "bag" });
    const responses = m.network<PreVoteResponse>("responses", servers, { kind: "bag" });
    m.initial((s) => s.set(currentTerm, A, 5));

    const isUnderWay = (s: State, i: Server, j: Server): boolean =>
      !s.mailbox(requests, j).isEmpty() || !s.mailbox(responses, i).isEmpty();

    // Server i has not heard from a leader, and asks the other server for a pre-vote.
    m.action("Timeout", { i: servers }, (s, { i }) => {
      const to = i === A ? C : A;
      if (s.get(leader) !== null || isUnderWay(s, i, to)) return;
      return s.send(requests, { from: i, to, term: s.get(currentTerm, i) + 1 });
    });

    m.receive("HandlePreVote", requests, (s, { from: to, to: from, term }) => {
      const mine = s.get(currentTerm, from);
      if (term >= mine)
        return s.send(responses, {
          from,
          to,
          term: p.answers === "asked-term" ? term : mine,
          isGranted: true,
        });
      return p.refuses ? s.send(responses, { from, to, term: mine, isGranted: false }) : s;
    });

    m.receive("HandlePreVoteResponse", responses, (s, { to: i, term, isGranted }) => {
      if (term < s.get(currentTerm, i) || s.get(leader) !== null) return s;
      return isGranted ? s.set(leader, i) : s.set(currentTerm, i, term);
    });

    m.fair("weak", ["Timeout", "HandlePreVote", "HandlePreVoteResponse"]);
    m.final("Elected", (s) => s.get(leader) !== null);
    m.eventually("LeaderElected", (s) => s.get(leader) !== null, {
      meaning: "eventually one of the two servers is elected",
    });

    m.simplifies({
      "equal logs": "All logs are equal.",
      "no real vote": "A server that grants the pre-vote would also vote.",
      "long timeouts": "A server does not ask again while its request or the response is in flight.",
    });
  },
});
