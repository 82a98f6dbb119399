// @ts-check
/**
 * Variants of the Rafts in examples/paper. Each is a list of edits, as a mistake of bench/find/paper is. Four have a published
 * bug, and its repair with `--set fixed=true`.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { sourceOf } from "../find/paper/mistakes.js";

/** @typedef {Pick<import("../find/paper/mistakes.js").Mistake, "name" | "spec" | "says" | "edits">} Variant */

/** @type {(text: string, added: string) => string[]} */
const after = (text, added) => [text, text + added];

/** @type {(text: string, added: string) => string[]} */
const before = (text, added) => [text, added + text];

const PARAMETER_FIXED = before(
  "  },\n  checks: [",
  '    fixed: flag({ default: false, meaning: "the repair" }),\n',
);

/** @type {Variant} */
export const TARANTOOL = {
  name: "tarantool-7253",
  spec: "raft",
  says:
    "A follower takes the old leader's entries until it hears from a new leader, even after it has voted in a later term. " +
    "The bug: its acknowledgement does not tell the later term (tarantool/tarantool#7253).",
  edits: [
    ['"paper-raft"', '"tarantool-7253"'],
    PARAMETER_FIXED,
    after("votedFor: null as Node | null,", " leaderTerm: 0,"),
    after('["currentTerm", "votedFor",', ' "leaderTerm",'),
    after('me.merge({ role: "leader",', " leaderTerm: term,"),
    before(
      "const reply = (next: Server, success",
      `const isRefused = term < (me.role === "follower" ? me.leaderTerm : me.currentTerm);
      const told = p.fixed || isRefused ? me.currentTerm : term;
      `,
    ),
    ["term: me.currentTerm, success, match }", "term: told, success, match }"],
    ["if (term < me.currentTerm) return reply(", "if (isRefused) return reply("],
    [
      'me.role === "candidate" ? me.set("role", "follower") : me;',
      'me.merge({ role: "follower", leaderTerm: term });',
    ],
  ],
};

/** @type {Variant} */
export const NATS = {
  name: "nats-5975",
  spec: "raft",
  says:
    "A follower deletes a conflicting entry in a step of its own, and asks again. " +
    "The bug: it also takes the term of its last remaining entry as its current term (nats-io/nats-server#5975).",
  edits: [
    ['"paper-raft"', '"nats-5975"'],
    PARAMETER_FIXED,
    before(
      "const log = withEntries(",
      `const conflict = entries.findIndex((e, at) => ![0, e.term].includes(termAt(me.log, prevLogIndex + at + 1)));
      if (conflict >= 0) {
        const kept = me.log.take(prevLogIndex + conflict);
        const currentTerm = p.fixed ? me.currentTerm : termAt(kept, kept.size);
        return reply(follower.merge({ log: kept, currentTerm }), false, 0);
      }
      `,
    ),
  ],
};

/** @type {Variant} */
export const ETCD = {
  name: "etcd-7280",
  spec: "raft-thesis",
  says:
    "A configuration takes effect when a server applies it, and applying lags behind committing. " +
    "The bug: a server may stand for election while a committed configuration still waits to be applied (etcd-io/etcd#7280).",
  edits: [
    ['"thesis-raft"', '"etcd-7280"'],
    after("import { choice, defineSpec,", " flag,"),
    PARAMETER_FIXED,
    after("commitIndex: 0,", " lastApplied: 0,"),
    [
      `/** A server uses the latest configuration in its log, committed or not. */
const membersOf = (me: Server) => membersAt(me, lastIndex(me));`,
      `const appliedBy = (me: Server) => Math.max(me.lastApplied, me.snapshot.index);
/** A server uses the latest configuration that it has applied. */
const membersOf = (me: Server) => membersAt(me, appliedBy(me));
const hasWaitingChange = (me: Server, upTo: number) =>
  wholeLog(me).slice(appliedBy(me), upTo).some((e) => e.members !== null);`,
    ],
    ["|| membersAt(me, committed(me)).has(i);", "&& !(p.fixed && hasWaitingChange(me, committed(me)));"],
    ['const role = members.has(i) || membersAt(me, index).has(i) ? "leader" : "follower";', ""],
    ["me.merge({ commitIndex: index, role })", 'me.set("commitIndex", index)'],
    before(
      "// --- membership (section 4.1) ---",
      `m.action("Apply", { i: nodes }, (s, { i }) => {
      const old = s.get(server, i);
      if (appliedBy(old) >= committed(old)) return;
      const me = old.set("lastApplied", committed(old));
      return s.set(server, i, membersOf(me).has(i) ? me : me.set("role", "follower"));
    });

    `,
    ),
    [
      "me.log.skip(committed(me) - me.snapshot.index).some((e) => e.members !== null)",
      "hasWaitingChange(me, lastIndex(me))",
    ],
    ["const index = me.commitIndex;", "const index = me.lastApplied;"],
    ['m.limit("spares", p.spares);', ""],
    ['if (p.snapshots > 0) m.assume("no violation needs a snapshot that travels in several messages");', ""],
  ],
};

/** @type {Variant} */
export const WITNESS = {
  name: "witness",
  spec: "raft",
  says:
    "One server is a witness. It votes and counts towards the commit quorum, but never leads and stores no entries. " +
    "It stores only a mark: the term and index of the last entry that it has acknowledged.",
  edits: [
    ['"paper-raft"', '"witness-raft"'],
    ['"Raft as its paper states it, without shortcuts"', '"Raft with a witness that stores no log"'],
    ['source: "Ongaro, Ousterhout 2014, figures 2 and 3",', ""],
    ['meaning: "servers"', 'meaning: "servers, including the witness"'],
    [
      "a leader commits an entry of an earlier term by counting (figure 8)",
      "the witness moves its mark only to a higher index",
    ],
    ["(p.bug || termAt(me.log, index) === me.currentTerm)", "termAt(me.log, index) === me.currentTerm"],
    ["type ModelValue,", "type OrderedId,"],
    ['ModelValue<"node">', 'OrderedId<"node">'],
    [
      'm.scalarset("node", p.nodes);',
      `m.orderedIds("node", p.nodes);
    const witness = nodes.members[p.nodes - 1];`,
    ],
    after("log: List<Entry>(),", " markTerm: 0, markIndex: 0,"),
    after('["currentTerm", "votedFor", "log"', ', "markTerm", "markIndex"'),
    before('me.role === "leader" || !s.within(maxTerm', "i === witness || "),
    [
      "const lastTerm = termAt(me.log, me.log.size);",
      `const lastTerm = i === witness ? me.markTerm : termAt(me.log, me.log.size);
      const lastIndex = i === witness ? me.markIndex : me.log.size;`,
    ],
    ["lastLogIndex >= me.log.size", "lastLogIndex >= lastIndex"],
    before(
      'const follower = me.role === "candidate"',
      `if (i === witness) {
        const markIndex = prevLogIndex + entries.size;
        const markTerm = entries.last()?.term ?? prevLogTerm;
        const isNewer = p.bug
          ? markIndex > me.markIndex
          : markTerm > me.markTerm || (markTerm === me.markTerm && markIndex > me.markIndex);
        return reply(isNewer ? me.merge({ markTerm, markIndex }) : me, true, markIndex);
      }
      `,
    ),
    before("match === 0 || b.currentTerm > a.currentTerm", "j === witness || "),
    after("agreeUpTo(other.log.size, other, me)", " && termAt(me.log, other.markIndex) === other.markTerm"),
    before('!isLatest(s, me, "leader") || hasAll', "j === witness || "),
  ],
};

/** The text with which two handlers of the thesis's Raft begin. */
const REPLY = `
      const me = withTerm(s.get(server, i), term);
      const reply = (next: Server, success: boolean, match: number) =>
        s
          .set(server, i, next)
          .send(net, { type: "AppendReply", from: i, to: from, term: me.currentTerm, success, match`;

/** Its bug is a livelock, which the search by paths does not check. So it is not among `VARIANTS`. @type {Variant} */
export const RAFT_RS = {
  name: "raft-rs-571",
  spec: "raft-thesis",
  says:
    "A server that is added starts with an empty log, and the leader starts a new record of its progress. The bug: a late reply " +
    "from the server's earlier membership raises the new match index, and the leader never goes back below that (tikv/raft-rs#571).",
  edits: [
    ['"thesis-raft"', '"raft-rs-571"'],
    after("defineSpec, ", "flag, "),
    PARAMETER_FIXED,
    after("type Message = { from: Node; to: Node; term: number", "; session?: number"),
    after("matchIndex: Map<Node, number>(),", " sessions: Map<Node, number>(),"),
    after("const head = { from: i, to: j, term: me.currentTerm", ", session: me.sessions.get(j, 0)"),
    ...[
      ["entries, leaderCommit } = message;", "entries, leaderCommit, session } = message;", REPLY],
      [
        "{ from, to: i, term, snapshot }) => {",
        "{ from, to: i, term, snapshot, session }) => {",
        REPLY.replaceAll("\n", "\n  "),
      ],
    ].map(([head, withSession, reply]) => [head + reply, `${withSession}${reply}, session`]),
    ["{ from, to: i, term, success, match }) => {", "{ from, to: i, term, success, match, session }) => {"],
    [
      "Math.max(1, me.nextIndex.get(from, 1) - 1)",
      "Math.max(me.matchIndex.get(from, 0) + 1, me.nextIndex.get(from, 1) - 1)",
    ],
    before("if (!success) {", "if (p.fixed && session !== me.sessions.get(from, 0)) return s;\n      "),
    [
      'return s.spend(changes).set(server, i, me.set("log", me.log.push(entry)));',
      `const next = me.set("log", me.log.push(entry));
      if (old.has(j)) return s.spend(changes).set(server, i, next);
      const { currentTerm, votedFor } = s.get(server, j);
      const fresh = next.merge({
        matchIndex: me.matchIndex.set(j, 0),
        nextIndex: me.nextIndex.set(j, lastIndex(next)),
        sessions: me.sessions.set(j, lastIndex(next)),
      });
      return s.spend(changes).set(server, i, fresh).set(server, j, Server({ currentTerm, votedFor }));`,
    ],
    before(
      'm.reachable(\n      "Committed",',
      `m.fair("weak", net);
    m.fair("weak", ["SendAppend", "AdvanceCommit"]);
    m.infinitelyOften("FollowerCatchesUp", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [me, other] = [s.get(server, i), s.get(server, j)];
      const leads = me.role === "leader" && nodes.every((k) => s.get(server, k).currentTerm <= me.currentTerm);
      return !leads || !membersOf(me).has(j) || agreeUpTo(lastIndex(me), me, other);
    });
    `,
    ),
  ],
};

export const VARIANTS = [TARANTOOL, NATS, ETCD, WITNESS];

/** Writes the spec of a variant into a directory, and returns its path. @type {(variant: Variant, directory: string) => string} */
export function writeVariant(variant, directory) {
  const file = join(directory, `${variant.name}.ts`);
  writeFileSync(file, sourceOf(variant));
  return file;
}
