/**
 * NATS: a follower that truncates its log also goes back to the term of its last remaining entry. It keeps its vote, but
 * clears that vote when it next hears of the term that it has left.
 */
import { flag } from "dscheck";
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import { type AppendEntries, lastTerm, type ServerRecord, termAt, termOf, withTerm } from "../server.ts";
import { ELECTION } from "../starts.ts";

const parameters = {
  fixed: flag({ default: false, meaning: "a truncation does not change the term" }),
  started: flag({ default: true, meaning: "start the search after two of the elections" }),
};

/** n1 leads term 1, and n2 wins term 2 with the vote of n3. Each leader has an entry that no other server has. */
const TWO_LEADERS = [
  ...ELECTION,
  "Timeout(n2)",
  "HandleRequestVote(n2->n3)",
  "HandleRequestVoteResponse(n3->n2)",
];

/** Returns the first index at which a current leader's message conflicts with the server's log, or null. */
function conflictWith(
  me: ServerRecord,
  { term, prevIndex, prevTerm, entries }: AppendEntries,
): number | null {
  if (term < me.currentTerm) return null;
  const offset = [prevTerm, ...entries.map(termOf)].findIndex(
    (sent, at) => (termAt(me.log, prevIndex + at) ?? sent) !== sent,
  );
  return offset < 0 ? null : prevIndex + offset;
}

export default defineRaft<unknown, typeof parameters>({
  name: "nats-5975",
  parameters,
  defaults: { noOp: true, requests: 0, maxElections: 4, stepDown: 1 },
  change: ({ fixed, started }) => ({
    // TruncateLog handles a conflict instead.
    rules: () => ({
      takes: (me, message) => message.type !== "AppendEntries" || conflictWith(me, message) === null,
    }),
    // A server that goes back to an earlier term can act on the messages that it has ignored.
    keeps: { ...allReductions(), ignored: fixed && [] },
    // A truncation stores no entry.
    waives: ["PermittedLogChange"],
    declare(m, { nodes, server, net, rules, say }) {
      // A follower deletes a conflicting entry and all that follow it, and rejects the message.
      m.receive("TruncateLog", net, "AppendEntries", (s, message) => {
        const { from, to, term } = message;
        const conflict = conflictWith(s.get(server, to), message);
        if (conflict === null) return;
        const me = rules.recognizing(withTerm(s.get(server, to), term));
        const log = me.log.take(conflict - 1);
        const next = me.merge({ log, currentTerm: fixed ? me.currentTerm : lastTerm(log) });
        const header = { from: to, to: from, term };
        return say(s, to, next, { type: "AppendEntriesResponse", ...header, success: false, matchIndex: 0 });
      });

      // After the given steps, this takes a truncation.
      m.reachable("AllServersCommit", (s) => nodes.every((i) => s.get(server, i).commitIndex > 0));

      if (started) m.startAfter(TWO_LEADERS);
    },
  }),
});
