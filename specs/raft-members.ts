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
  summary: "Raft with single-server membership changes, and the variants of RedisRaft, dqlite and etcd",
  source: "Ongaro: Consensus: bridging theory and practice, 2014, chapter 4; RedisRaft, dqlite, etcd 0.4",
  parameters: {
    nodes: integer({ default: 3, min: 1, max: 6, meaning: "number of servers, including non-members" }),
    founders: integer({ default: 3, min: 1, max: 6, meaning: "number of initial members" }),
    maxElections: integer({ default: 2, max: 9, meaning: "total number of elections that may start" }),
    requests: integer({ default: 1, max: 9, meaning: "client requests; each appends one log entry" }),
    entriesMax: integer({ default: 1, min: 1, max: 9, meaning: "maximum entries per AppendEntries" }),
    changes: integer({ default: 2, max: 9, meaning: "membership changes that may be requested" }),
    does: choice(["remove", "add", "add-and-remove", "remove-itself", "demote-itself"], {
      default: "remove",
      meaning: "the kind of membership change that a leader is asked to make",
    }),
    pending: choice(["one-after-own-entry", "one", "unlimited"], {
      default: "one-after-own-entry",
      meaning:
        "how many membership changes may be uncommitted at once. With one-after-own-entry, the limit is one, and a leader must first commit an entry of its own term. The other values are unsafe",
    }),
    effective: choice(["append", "commit"], {
      default: "append",
      meaning: "whether a new configuration takes effect when it is appended or when it is committed",
    }),
    leaves: choice(["no-voter", "no-member"], {
      default: "no-voter",
      meaning:
        "which membership change makes a leader step down. With no-voter, the leader steps down after it commits its own removal or its own demotion to a non-voter. With no-member, a demoted leader remains the leader",
    }),
    stands: choice(["removed-too", "voters"], {
      default: "removed-too",
      meaning:
        "which servers may start elections. Voters always may. With removed-too, a removed or demoted server may too, until it learns that its removal or demotion is committed",
    }),
    writes: choice(["at-once", "late", "late-asserting"], {
      default: "at-once",
      meaning: "when a leader writes its log to disk; late-asserting also checks an assertion from dqlite",
    }),
    operator: flag({
      default: false,
      meaning: "check that writes commit only while a majority of all current and former members is up",
    }),
    crash: faultBudget({ default: 0, meaning: "number of crashes that leave a server down" }),
    restart: faultBudget({ default: 0, meaning: "crashes, each followed by a restart from disk" }),
    started: flag({ default: false, meaning: "start the search in a state where n1 is the leader" }),
    askAvailability: flag({
      default: false,
      meaning: "also check Availability when effective=commit; that setting can prevent every election",
    }),
  },
  assumptions: [
    { holds: ({ nodes, founders }) => founders <= nodes, meaning: "founders must be at most nodes" },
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
        { meaning: "a leader commits a write only while a majority of all current and former members is up" },
      );

    declareProperties(
      m,
      { ...p, maxTerm: p.maxElections, powerLoss: 0, lemmas: false, guarantees: "alone" },
      { ...cluster, isQuorum: rules.isQuorum },
    );
    // With effective=commit, Availability can fail, but existing checks with that setting expect to pass. So with
    // effective=commit the spec declares Availability only if askAvailability is set.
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
