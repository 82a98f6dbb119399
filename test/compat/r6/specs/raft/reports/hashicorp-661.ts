/**
 * hashicorp/raft: a vote's term and candidate are two writes. A crash between them pairs the new term with the previous
 * candidate, which then gets the vote as a repetition, without a comparison of logs.
 */
import { flag } from "dscheck";
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import type { TornWrites } from "../modules/torn-writes.ts";
import type { Node } from "../server.ts";

const parameters = { fixed: flag({ default: false, meaning: "a vote's term and candidate are one write" }) };

export default defineRaft<TornWrites & { fields: { lastCandidate: Node | null } }, typeof parameters>({
  name: "hashicorp-661",
  parameters,
  defaults: { tornWrites: true, maxElections: 3 },
  // n3 votes for n1 in term 1. n2 wins term 2 without a vote from n3, and sends n3 an entry. n1 campaigns again.
  startAfter: [
    "Timeout(n1)",
    "HandleRequestVote(n1->n2)",
    "HandleRequestVote(n1->n3)",
    "Timeout(n2)",
    "HandleRequestVote(n2->n1)",
    "HandleRequestVoteResponse(n1->n2)",
    "ClientRequest(n2)",
    "HandleAppendEntries(n2->n3)",
    "Timeout(n1)",
  ],
  change: ({ fixed }) => ({
    fields: { lastCandidate: null },
    persistent: ["lastCandidate"],
    settles: (me) => me.set("lastCandidate", me.votedFor ?? me.lastCandidate),
    rules: () => ({
      tornVote: ({ lastCandidate }, after) => {
        const votes = fixed ? [null] : [null, lastCandidate];
        return after.votedFor === null
          ? []
          : votes.map((votedFor) => after.merge({ votedFor, lastCandidate }));
      },
    }),
    keeps: allReductions(),
    declare: (m, { server, net }) =>
      m.receive("RepeatVote", net, "RequestVote", (s, { from, to, term }) => {
        const me = s.get(server, to);
        if (me.currentTerm !== term || me.votedFor !== from) return;
        return s.send(net, { type: "RequestVoteResponse", from: to, to: from, term, granted: true });
      }),
  }),
});
