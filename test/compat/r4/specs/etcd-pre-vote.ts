/**
 * etcd: two servers that ask each other for a pre-vote, for ever.
 *
 * Source: etcd-io/etcd issue #8243 (2017), repaired in pull request #8288. Of three servers C was cut off and is still
 * at term 1. A and B went on to term 5. Now C is back, and B, the leader, is down. A and C need each other to elect one
 * of them. Servers of etcd ignored whatever had an earlier term than their own. A ignored what C asked, and also what C
 * answered: an answer had the term of who answers, and a pre-vote changes nobody's term.
 *
 * `answers`: with the term that was asked for, an answer counts. `refuses`: with its own term, a server that would have
 * ignored a request tells who asks where the others are. Either is enough here; etcd has both by now.
 *
 * Abstracted away: logs, which are equal, and the vote that follows a pre-vote, which is granted by the same server.
 * Timeouts are longer than messages take: nobody asks again while something of its last request is under way.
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
  summary: "etcd: servers of different terms whose pre-votes do not count",
  source: "etcd-io/etcd issue #8243 and pull request #8288",
  parameters: {
    answers: choice(["own-term", "asked-term"], {
      default: "asked-term",
      meaning: "which term an answer has: that of who answers, or the one that it was asked for (the repair)",
    }),
    refuses: flag({
      default: true,
      meaning:
        "who is asked for an earlier term than its own refuses, and does not ignore it (a later repair)",
    }),
  },
  model(m, p) {
    const servers = m.orderedIds("server", 2);
    const [A, C] = [servers.members[0], servers.members[1]];
    const currentTerm = m.perNode("currentTerm", servers, 1);
    const leader = m.cell<Server | null>("leader", null);
    const requests = m.network<PreVote>("requests", servers, { kind: "bag" });
    const responses = m.network<PreVoteResponse>("responses", servers, { kind: "bag" });
    m.initial((s) => s.set(currentTerm, A, 5));

    const isUnderWay = (s: State, i: Server, j: Server): boolean =>
      !s.mailbox(requests, j).isEmpty() || !s.mailbox(responses, i).isEmpty();

    // Server i has heard of no leader, and asks the other whether it would vote for it.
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
      meaning: "in the end one of the two is elected",
    });
  },
});
