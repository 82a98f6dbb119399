/** The interface for features of Raft: a change takes effect, and no reduction hides what it breaks. */
import { assert, defineSpec } from "dscheck";
import { List } from "immutable";
import { describe, expect, test } from "vitest";
import { declareCluster } from "../../specs/raft/cluster.ts";
import { defineRaft, type Variant } from "../../specs/raft/define.ts";
import { allReductions, feature } from "../../specs/raft/feature.ts";
import type { Sessions } from "../../specs/raft/modules/sessions.ts";
import type { Snapshots } from "../../specs/raft/modules/snapshots.ts";
import { paperRules } from "../../specs/raft/protocol.ts";
import et7331 from "../../specs/raft/reports/et-7331.ts";
import hr308 from "../../specs/raft/reports/hr-308.ts";
import { asFollower, type Log, type ServerRecord } from "../../specs/raft/server.ts";
import raft from "../../specs/raft.ts";
import raftMembers from "../../specs/raft-members.ts";
import raftModules from "../../specs/raft-modules.ts";
import { firstFailure, type Values } from "../nightly/comparison.ts";
import { reachableTexts } from "../support/reachable.ts";

/** The property that fails first with a change; of two servers, unless `values` has more. */
const failureOf = <A = unknown>(
  change: NonNullable<Variant<NoInfer<A>>["change"]>,
  values: Values = {},
  property?: string,
): string | null =>
  firstFailure(
    defineRaft<A>({ name: "mine", change }),
    { nodes: 2, ...values },
    property === undefined ? null : [property],
  );

test("with all switches off, servers have the values that they have in raft.ts", () => {
  const values = { nodes: 2, requests: 1 };
  const textOf = (me: ServerRecord): string =>
    `${me.toSeq().keySeq().join()} ${me.role} ${me.currentTerm} ${me.log.join()} ${me.commitIndex}`;
  expect(reachableTexts(raftModules, values, textOf)).toEqual(reachableTexts(raft, values, textOf));
});

describe("a change is found", () => {
  test("that needs a commit to be announced again after a restart", () => {
    const failure = failureOf<Sessions>(
      {
        rules: ({ restarted }) => ({
          restarted: (me) =>
            restarted(me).setIn(
              ["machine", "executed"],
              me.role === "follower" ? me.machine.executed : List(),
            ),
        }),
      },
      { sessions: true, restart: 1, maxElections: 1, resends: 0 },
      "ExecutedOnce",
    );
    expect(failure).toBe("ExecutedOnce");
  });

  test("that acts on a vote which is refused in the same term", () => {
    const failure = failureOf(
      {
        settles: (me, { cause }) =>
          cause?.type === "RequestVoteResponse" && !cause.granted ? asFollower(me).set("votedFor", null) : me,
      },
      { requests: 0 },
    );
    expect(failure).toBe("VotePersistence");
  });

  test("that reads between the election and the commit of a sole voter", () => {
    expect(firstFailure(et7331, { nodes: 1, restart: 1 })).toBe("NoStaleRead");
  });

  test("that commits one entry at a time", () => {
    const failure = failureOf(
      {
        rules: ({ mayCommit }) => ({
          mayCommit: (me, index) => index === me.commitIndex + 1 && mayCommit(me, index),
        }),
      },
      { maxElections: 1, requests: 2 },
    );
    expect(failure).toBe("CommitKeepsUp");
  });

  test("that loads a snapshot wrongly at a follower which has restarted", () => {
    const failure = failureOf<Sessions>(
      { rules: () => ({ restored: (machine) => machine.delete("lastApplied").delete("sessions") }) },
      { sessions: true, snapshots: true, restart: 1, maxElections: 1, resends: 0 },
      "ExecutedOnce",
    );
    expect(failure).toBe("ExecutedOnce");
  });

  test("that trusts the whole commit index, which a wrapped rule still sends", () => {
    const failure = failureOf(
      {
        rules: ({ commitFor }) => ({
          newCommit: (told) => told,
          commitFor: (me, index) => commitFor(me, index),
        }),
      },
      { nodes: 3, maxElections: 1 },
    );
    expect(failure).toBe("CommitBounds");
  });

  test("that an idle leader has in its check of the quorum", () => {
    expect(firstFailure(hr308, { requests: 0 })).toBe("LoneLeaderStepsDown");
  });

  test("that counts an entry as stored when it is sent, whatever it claims to keep", () => {
    const failure = failureOf(
      {
        rules: ({ sent }) => ({
          sent: (me, message) => sent(me, message).setIn(["matchIndex", message.to], me.log.size),
        }),
        keeps: allReductions(),
      },
      { maxElections: 1 },
      "MatchSound",
    );
    expect(failure).toBe("MatchSound");
  });

  test("that replaces commitFor in the rules of a cluster, without a feature", () => {
    const spec = defineSpec({
      name: "mine",
      parameters: {},
      model(m) {
        const nodes = m.scalarset("node", 2);
        const rules = { ...paperRules(nodes), commitFor: (me: ServerRecord) => me.log.size };
        const { server } = declareCluster(m, nodes, {
          rules,
          faults: {},
          unreduced: "entries",
          maxElections: 1,
          requests: 1,
        });
        m.invariant(
          "LeaderKnowsFirst",
          { i: nodes, j: nodes },
          (s, { i, j }) =>
            s.get(server, i).role !== "leader" ||
            s.get(server, j).commitIndex <= s.get(server, i).commitIndex,
        );
      },
    });
    expect(firstFailure(spec, {})).toBe("LeaderKnowsFirst");
  });

  test("that marks the message of a module", () => {
    const failure = failureOf<Snapshots & { marks: { snapshot: Log } }>(
      {
        marks: (_, { type }) => (type === "InstallSnapshot" ? { snapshot: List([0]) } : {}),
        keeps: allReductions(),
      },
      { nodes: 3, snapshots: true, maxElections: 1 },
      "StateMachineSafety",
    );
    expect(failure).toBe("StateMachineSafety");
  });

  test("that stores an entry at another index, where terms alone look right", () => {
    const values = {
      nodes: 2,
      snapshots: true,
      maxElections: 1,
      requests: 2,
      retry: 1,
      bug: "first-entry-appended-blindly",
    };
    expect(firstFailure(raftModules, values, ["LogMatching"])).toBe("LogMatching");
  });
});

describe("Availability fails", () => {
  test("if candidates drop each other's requests", () => {
    expect(
      failureOf({
        rules: () => ({ takes: (me, { type }) => me.role !== "candidate" || type !== "RequestVote" }),
      }),
    ).toBe("Availability");
  });

  test("if a leader drops every message of a later term", () => {
    expect(
      failureOf(
        { rules: () => ({ takes: (me, { term }) => me.role !== "leader" || term <= me.currentTerm }) },
        { requests: 0 },
      ),
    ).toBe("Availability");
  });

  test("if a split vote is never tried again", () => {
    expect(failureOf({ rules: () => ({ mayStand: (me) => me.role === "follower" }) })).toBe("Availability");
  });

  test("if a leader that has demoted itself may not stand", () => {
    const values = { nodes: 2, founders: 2, does: "demote-itself", changes: 1, requests: 0, pending: "one" };
    expect(firstFailure(raftMembers, { ...values, stands: "voters" })).toBe("Availability");
    expect(firstFailure(raftMembers, values)).toBeNull();
  });
});

test.each([
  [["hasLed"], null],
  [[], "Kept"],
] as const)("a field survives a loss of power if it is persistent: %j", (persistent, expected) => {
  const failure = failureOf<{ fields: { hasLed: boolean } }>(
    {
      fields: { hasLed: false },
      persistent,
      settles: (me, { before }) =>
        before.role === "leader" && me.role === "follower" ? me.set("hasLed", true) : me,
      declare: (m, { nodes, server }) =>
        m.stepProperty(
          "Kept",
          { i: nodes },
          (before, after, { i }) => !before.get(server, i).hasLed || after.get(server, i).hasLed,
        ),
    },
    { nodes: 1, requests: 0, stepDown: 1, powerLoss: 1 },
  );
  expect(failure).toBe(expected);
});

test("marks gets the server after settles has run", () => {
  const failure = failureOf<{ fields: { stored: number } }>(
    {
      fields: { stored: 0 },
      settles: (me) => me.set("stored", me.log.size),
      marks: (me) => {
        assert(me.stored === me.log.size, "the field is up to date");
        return {};
      },
    },
    { maxElections: 1 },
  );
  expect(failure).toBeNull();
});

test("properties judge by the quorums of a variant's own module", () => {
  const commitByAll = feature({
    name: "flexible quorums",
    rules: ({ isQuorum, peers }) => ({
      isQuorum: (me, has) =>
        me.role === "leader" ? has(me.id) && peers(me.id).every(has) : isQuorum(me, has),
    }),
    waives: ["LeaderHasVotes", "VotesSound"],
  });
  expect(firstFailure(defineRaft({ name: "mine", modules: [commitByAll] }), { maxElections: 1 })).toBeNull();
});

test.each<readonly [object, RegExp]>([
  [{ settle: () => null }, /mine has the key settle, which is unknown/],
  [{ rules: () => undefined }, /feature's rules function must return an object, got undefined/],
  [{ rules: () => ({ syncsEntries: () => false }) }, /expected boolean, got function/],
  [{ persistent: ["x"] }, /has the persistent field x/],
  [{ keeps: { heartbeat: [] } }, /lists in `keeps` the shortcut heartbeat,/],
  [{ keeps: { steps: ["mayVote"] } }, /lists in `keeps` the rule mayVote,/],
  [{ waives: ["ElectionSafety"] }, /lists in `waives` the invariant ElectionSafety/],
  [{ fields: { log: 0 } }, /adds the field log, which already exists/],
  [
    { rules: () => ({ mayRead: () => true }) },
    /rule mayRead, which does not exist; check the name, or enable the module/,
  ],
])("a change with a wrong name or type is refused: %j", (change, message) => {
  expect(() => failureOf(change)).toThrow(message);
});

test("a bound or a seeded bug of a module that is off is refused", () => {
  expect(() => raftModules.resolve({ transfers: 2 })).toThrow("set transfer=true");
  expect(() => raftModules.resolve({ bug: "snapshot-boundary" })).toThrow("set snapshots=true");
});

test("pre-vote leaves room for every election", () => {
  const values = { nodes: 1, preVote: true, requests: 0, maxElections: 3, stepDown: 2 };
  expect(reachableTexts<ServerRecord>(raftModules, values, (me) => String(me.currentTerm))).toContain("3");
});
