/** The lemmas on the modules' derived state, the progress of reads, and the shortcuts of an added invariant. */
import { changed, type Model } from "dscheck";
import { Set } from "immutable";
import { afterAll, describe, expect, test } from "vitest";
import { declareCluster } from "../../specs/raft/cluster.ts";
import { defineRaft, type Variant } from "../../specs/raft/define.ts";
import { allReductions, type ClusterWith, feature } from "../../specs/raft/feature.ts";
import type { Compaction } from "../../specs/raft/modules/compaction.ts";
import { type Configurations, configurationAt } from "../../specs/raft/modules/configurations.ts";
import type { ReadIndex } from "../../specs/raft/modules/read-index.ts";
import type { Sessions } from "../../specs/raft/modules/sessions.ts";
import { paperRules } from "../../specs/raft/protocol.ts";
import { hasCommittedInTerm, type ServerRecord } from "../../specs/raft/server.ts";
import { Scratch } from "../cli/binary.ts";
import { checkedWithoutShortcutTest } from "../support/check.ts";
import { explore, modelOf } from "../support/engine.ts";
import type { Values } from "../support/raft-variants/settings.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

type Change<A = unknown> = NonNullable<Variant<A>["change"]>;

function modelWith<A>(change: Change<A>, values: Values = {}, startAfter?: string[]) {
  const spec = defineRaft<A>({ name: "mine", change, ...(startAfter && { startAfter }) });
  return spec.instantiate(spec.resolve({ nodes: 2, maxElections: 1, ...values }));
}

function violated<A>(change: Change<A>, values: Values, properties?: string[]): string[] {
  const model = modelWith({ keeps: allReductions(), ...change }, values);
  const found = explore(model, { audit: false, deadlock: false, ...(properties && { properties }) });
  return found.violations.map(({ property }) => property);
}

describe("VotersAreFromLog", () => {
  const values = { joint: true, snapshots: true };
  const using = (configuration: ClusterWith<Configurations>["rules"]["configuration"]) =>
    violated<Configurations>({ rules: () => ({ configuration }) }, values, ["VotersAreFromLog"]);

  test("fails if a server uses a configuration from before its snapshot", () => {
    expect(using((me) => configurationAt(me, 0))).toEqual(["VotersAreFromLog"]);
  });

  test("allows a configuration that takes effect at its commit, or that is joined with the committed one", () => {
    expect(using((me) => configurationAt(me, me.commitIndex))).toEqual([]);
    expect(
      using((me) => changed(configurationAt(me), { outgoing: configurationAt(me, me.commitIndex).voters })),
    ).toEqual([]);
  });
});

describe("a variant that applies entries in its own action", () => {
  type Applying = Configurations & ReadIndex & { fields: { applied: number } };
  const applying: Change<Applying> = {
    fields: { applied: 0 },
    declare: (m, { nodes, server, become }) =>
      m.action("Apply", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        return me.applied < me.commitIndex && become(s, i, me.set("applied", me.applied + 1));
      }),
  };

  test("may use a configuration from before its snapshot", () => {
    const change: Change<Applying> = {
      ...applying,
      rules: () => ({ configuration: (me) => configurationAt(me, me.applied) }),
    };
    expect(violated(change, { singleChanges: true, snapshots: true }, ["VotersAreFromLog"])).toEqual([]);
  });

  test("may hold reads back, and the verdict assumes that they finish", () => {
    const change: Change<Applying> = {
      ...applying,
      rules: (old) => ({
        isConfirmed: (me, acks) => old.isConfirmed(me, acks) && me.applied >= me.commitIndex,
      }),
    };
    const values = { readIndex: true, catchUp: true };
    expect(violated(change, values)).toEqual([]);
    expect(modelWith(change, values).assumed).toContain(
      "a read that waits for the variant's own fields finishes",
    );
  });
});

test("MachineIsFromLog allows a rule that consults the server's state machine", () => {
  const change: Change<Sessions> = {
    rules: () => ({
      executesWithServer: (me, _, serial) => !me.machine.executed.some((one) => one.serial === serial),
    }),
  };
  expect(violated(change, { sessions: true })).toEqual([]);
});

test("MachineIsFromLog fails with one server if a restart loses the executed commands", () => {
  const change: Change<Sessions> = { rules: () => ({ restored: (machine) => machine.delete("executed") }) };
  const values = { nodes: 1, maxElections: 2, sessions: true, snapshots: true, restart: 1 };
  expect(violated(change, values)).toEqual(["MachineIsFromLog"]);
  expect(violated(change, { ...values, lemmas: false })).toEqual([]);
  expect(violated({}, values)).toEqual([]);
});

test("DiscardedIsInSnapshot fails if a restart discards the whole log", () => {
  const change: Change<Compaction> = {
    rules: () => ({ recovered: (me) => me.set("discarded", me.log.size) }),
  };
  const values = { nodes: 1, snapshots: true, compaction: true, restart: 1 };
  expect(violated(change, values)).toEqual(["DiscardedIsInSnapshot"]);
});

test("DiscardedIsInSnapshot has a trace although the next snapshot would take a discarded entry", () => {
  const change: Change<Compaction> = {
    settles: (me) => (me.snapshotIndex > 0 ? me.set("discarded", me.commitIndex) : me),
  };
  const values = { nodes: 1, requests: 2, snapshots: true, compaction: true };
  expect(violated(change, values)).toEqual(["DiscardedIsInSnapshot"]);
});

describe("reads", () => {
  type Reading = Change<Configurations & ReadIndex>;
  const values = { joint: true, readIndex: true };

  test("ReadIndexIsInLog fails for an index after the log", () => {
    const change: Reading = {
      settles: (me) =>
        me.update("pendingReads", (all) => all.map((one) => changed(one, { index: me.log.size + 1 }))),
    };
    expect(violated(change, { readIndex: true })).toEqual(["ReadIndexIsInLog"]);
  });

  test("ReadAsksEnoughServers fails if a leader does not ask the outgoing voters", () => {
    const change: Reading = {
      rules: (old) => ({
        askedToConfirm: (me) => old.askedToConfirm!(me).filter((j) => configurationAt(me).voters.has(j)),
      }),
    };
    expect(violated(change, values)).toEqual(["ReadAsksEnoughServers"]);
  });

  test("ReadAsksEnoughServers judges only the step that asks", () => {
    const change: Reading = {
      rules: (old) => ({
        mayRead: (me) => old.mayRead(me) && me.commitIndex === me.log.size,
        askedToConfirm: (me) => old.askedToConfirm!(me).filter((j) => me.matchIndex.get(j) === me.log.size),
      }),
    };
    expect(violated(change, { readIndex: true, requests: 2 })).toEqual([]);
  });

  test("PendingReadFinishes fails if a leader disregards their responses, and needs catchUp", () => {
    const change: Reading = {
      rules: (old) => ({
        isConfirmed: (me, acks) => old.isConfirmed(me, acks.intersect(configurationAt(me).voters).add(me.id)),
      }),
    };
    expect(violated(change, { ...values, catchUp: true })).toEqual(["PendingReadFinishes"]);
    expect(violated(change, values)).toEqual([]);
  });

  test.each<[string, Reading]>([
    ["the packaged leader", {}],
    ["a leader that waits for all servers", { rules: () => ({ isConfirmed: (_, acks) => acks.size === 2 }) }],
    [
      "a leader that queues reads until its first commit",
      {
        rules: (old) => ({
          mayRead: () => true,
          isConfirmed: (me, acks) => hasCommittedInTerm(me) && old.isConfirmed(me, acks),
        }),
      },
    ],
  ])("PendingReadFinishes holds for %s, also with a crash", (_, change) => {
    expect(violated(change, { readIndex: true, catchUp: true, crash: 1 })).toEqual([]);
  });
});

describe("an added invariant", () => {
  const ALL = ["entries", "heartbeats", "ignored", "refusals", "sending", "steps"];
  const offWith = (declare: NonNullable<Change["declare"]>, startAfter?: string[]): string[] =>
    [...modelWith({ declare }, {}, startAfter).shortcutsOff].sort();
  // The text of this `declare` names no field, so only the samples show the reads.
  const ofEach =
    (holds: (me: ServerRecord) => boolean) =>
    (m: Model, { nodes, server }: ClusterWith<unknown>) =>
      m.invariant("Mine", { i: nodes }, (s, { i }) => holds(s.get(server, i)));

  test.each<[string, (me: ServerRecord) => boolean, string[]]>([
    ["the term", (me) => me.currentTerm < 9, ["steps"]],
    ["a log", (me) => me.log.size < 9, ["entries", "steps"]],
    [
      "a follower's commit",
      (me) => me.role !== "follower" || me.commitIndex < 9,
      ["heartbeats", "sending", "steps"],
    ],
    [
      "a candidate's votes",
      (me) => me.role !== "candidate" || me.votesGranted.size < 9,
      ["heartbeats", "refusals", "steps"],
    ],
    [
      "a leader's sends",
      (me) => me.role !== "leader" || me.awaiting.size < 9,
      ["heartbeats", "sending", "steps"],
    ],
    ["the whole server", (me) => Set(me.toSeq().values()).size > 0, ALL.filter((one) => one !== "ignored")],
  ])("that reads %s switches off only the shortcuts that it can observe", (_, holds, off) => {
    expect(offWith(ofEach(holds))).toEqual(off);
  });

  test("switches all off if it reads the network, or comes with an action or a prefix", () => {
    const invariant = ofEach(() => true);
    expect(
      offWith((m, { nodes, net }) =>
        m.invariant("Mine", { i: nodes }, (s, { i }) => s.mailbox(net, i).size < 9),
      ),
    ).toEqual(ALL);
    expect(
      offWith((m, cluster) => {
        invariant(m, cluster);
        m.action("Idle", (s) => s);
      }),
    ).toEqual(ALL);
    expect(offWith(invariant, ["Timeout(n1)"])).toEqual(ALL);
  });

  test("of a spec that calls declareCluster switches all off, and may use that spec's model", () => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const mine = feature({ name: "mine", declare: () => m.invariant("Mine", () => true) });
      declareCluster(m, nodes, { rules: paperRules(nodes), features: [mine], maxElections: 1, requests: 1 });
    });
    expect([...model.shortcutsOff].sort()).toEqual(ALL);
  });

  test("whose read no sample shows makes the check start again without the shortcut", {
    tags: "costly",
  }, async () => {
    // No sample has term 1. With the shortcut, a leader with an entry always waits for a response or has it.
    const file = scratch.write(
      "late-read.ts",
      `import { defineRaft } from "dscheck/specs/raft/define.ts";
const isBusy = (me) => me.currentTerm !== 1 || me.role !== "leader" || me.log.isEmpty() || me.awaiting.size > 0 || me.commitIndex > 0 || me.matchIndex.includes(1);
export default defineRaft({
  name: "late-read",
  defaults: { nodes: 2, maxElections: 1 },
  change: { declare: (m, { nodes, server }) => m.invariant("Mine", { i: nodes }, (s, { i }) => isBusy(s.get(server, i))) },
});`,
    );
    for (const options of [{}, { reduce: true }, { simulate: true, maxStates: 2000 }]) {
      const { violations, shortcuts } = await checkedWithoutShortcutTest(file, options);
      expect(violations).toMatchObject([{ property: "Mine" }]);
      expect(shortcuts!.switchedOff).toContainEqual(
        expect.objectContaining({ shortcut: "sending", readBy: "Mine" }),
      );
    }
  });

  test("makes the shortcuts that stay on an assumption", () => {
    expect(modelWith({ declare: ofEach(() => true) }).assumed).toEqual([
      `the shortcuts "refusals", "sending", "heartbeats" and "entries" stay sound with the spec's own actions and properties (set unreduced=all to drop this assumption)`,
    ]);
  });
});

test("compaction adds no assumption on timers, and only its own name", () => {
  const spec = defineRaft({ name: "mine" });
  expect(spec.instantiate(spec.resolve({ snapshots: true, compaction: true })).assumed).toEqual([
    `the features "snapshots" and "compaction" keep the shortcuts "refusals", "heartbeats" and "steps" sound`,
  ]);
});
