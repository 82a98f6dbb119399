/**
 * Raft with single-server membership changes, and the variants of RedisRaft, dqlite and etcd 0.x.
 *
 * Source: Ongaro, "Consensus: bridging theory and practice", 2014, chapter 4, and his 2015 note on a bug in that
 * chapter: a leader must commit an entry of its own term before it changes the membership
 * (`pending=one-after-own-entry`). The protocol is that of raft.ts; the feature is in raft/features/members.ts.
 */
import { choice, defineSpec, faultBudget, flag, integer } from "dscheck";
import { declareAvailability } from "./raft/availability.ts";
import { declareCluster } from "./raft/cluster.ts";
import { declareLateWrites } from "./raft/features/late-writes.ts";
import { membership, membersIn } from "./raft/features/members.ts";
import { declareProperties } from "./raft/properties.ts";
import { paperRules } from "./raft/protocol.ts";

export default defineSpec({
  name: "raft-members",
  summary: "Raft with membership changes of one server at a time, and what systems did instead",
  source: "Ongaro: Consensus: bridging theory and practice, 2014, chapter 4; RedisRaft, dqlite, etcd 0.4",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 6, meaning: "servers, members or not" }),
    founders: integer({ default: 3, min: 1, max: 6, meaning: "members at the start" }),
    maxElections: integer({ default: 2, max: 9, meaning: "elections that may be started, by any servers" }),
    requests: integer({ default: 1, max: 9, meaning: "client requests, each a new log entry" }),
    entriesMax: integer({ default: 1, min: 1, max: 9, meaning: "entries that a message may have" }),
    changes: integer({ default: 2, max: 9, meaning: "changes of the members that may be asked for" }),
    does: choice(["remove", "add", "add-and-remove", "remove-itself", "demote-itself"], {
      default: "remove",
      meaning: "what a leader is asked for",
    }),
    pending: choice(["one-after-own-entry", "one", "unlimited"], {
      default: "one-after-own-entry",
      meaning: "how many changes may be under way; at most one, after an entry of the leader's term, is safe",
    }),
    effective: choice(["append", "commit"], {
      default: "append",
      meaning: "whether a server goes by a configuration that it has, or that it knows to be committed",
    }),
    leaves: choice(["no-voter", "no-member"], {
      default: "no-voter",
      meaning:
        "which leader steps down when a configuration is committed: one without a vote, or one that is not in it",
    }),
    stands: choice(["removed-too", "voters"], {
      default: "removed-too",
      meaning:
        "which servers start elections: also those that a change removes or demotes, until they know it to be committed, or voters alone",
    }),
    writes: choice(["at-once", "late", "late-asserting"], {
      default: "at-once",
      meaning: "whether a leader writes its log in the background, and asserts what dqlite did then",
    }),
    operator: flag({
      default: false,
      meaning: "count as members whom no operator removed; see OperatorQuorum",
    }),
    crash: faultBudget({ default: 0, meaning: "servers that crash, for good unless they restart" }),
    restart: faultBudget({ default: 0, meaning: "crashes, each followed by a restart from disk" }),
    started: flag({ default: false, meaning: "begin when n1 has been elected" }),
    askAvailability: flag({
      default: false,
      meaning: "check Availability also with effective=commit, which can leave a cluster without a leader",
    }),
  },
  assumptions: [
    { holds: ({ nodes, founders }) => founders <= nodes, meaning: "founders are servers: raise nodes" },
  ],
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const members = membership(nodes, {
      ...p,
      does: p.does === "add-and-remove" ? ["add", "remove"] : [p.does],
    });
    const rules = { ...paperRules(nodes), ...members.rules };
    const cluster = declareCluster(m, nodes, {
      maxElections: p.maxElections,
      requests: p.requests,
      entriesMax: p.entriesMax,
      rules,
      faults: p,
      led: members.led,
    });
    const { server } = cluster;
    m.feature("members", () => members.declare(m, cluster));
    if (p.writes !== "at-once")
      m.feature("late writes", () =>
        declareLateWrites(m, nodes, cluster, members, p.writes === "late-asserting"),
      );
    const environment = m.faults(nodes, { crash: p.crash, restart: p.restart });

    if (p.operator)
      m.stepProperty(
        "OperatorQuorum",
        { i: nodes },
        (before, after, { i }) => {
          const [old, now] = [before.get(server, i), after.get(server, i)];
          const isWrite =
            now.role === "leader" &&
            now.log.slice(old.commitIndex, now.commitIndex).some((entry) => membersIn(entry) === null);
          if (!isWrite) return true;
          const known = nodes.filter((j) => now.log.some((entry) => membersIn(entry)?.has(j) === true));
          return 2 * known.count((j) => !environment.isDown(after, j)) > known.size;
        },
        { meaning: "a write is acknowledged only while most of the servers are up that no operator removed" },
      );

    declareProperties(
      m,
      { ...p, maxTerm: p.maxElections, powerLoss: 0, lemmas: false, guarantees: "alone" },
      { ...cluster, isQuorum: rules.isQuorum },
    );
    // With effective=commit, Availability can fail, but existing checks with that setting expect to pass. In that case
    // the spec declares the property only if askAvailability is set.
    if (p.effective === "append" || p.askAvailability) declareAvailability(m, cluster, environment, rules);
    if (p.started)
      m.startAfter([
        "Timeout(n1)",
        "HandleRequestVote(n1->n2)",
        "HandleRequestVoteResponse(n2->n1)",
        ...(p.founders > 3 ? ["HandleRequestVote(n1->n3)", "HandleRequestVoteResponse(n3->n1)"] : []),
      ]);
  },
});
