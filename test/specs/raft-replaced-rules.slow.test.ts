/** Checks of the packaged Raft with replaced rules: reductions, assumptions, notes and lemmas. */
import { assert } from "dscheck";
import { afterAll, describe, expect, test } from "vitest";
import { declareCluster } from "../../specs/raft/cluster.ts";
import { defineRaft, type Variant } from "../../specs/raft/define.ts";
import { paperRules } from "../../specs/raft/protocol.ts";
import type { Node, ServerRecord } from "../../specs/raft/server.ts";
import { ELECTION, ROUND } from "../../specs/raft/starts.ts";
import type { Model } from "../../src/spec/model/model.ts";
import { Scratch } from "../cli/binary.ts";
import { checked } from "../support/check.ts";
import { explore, modelOf } from "../support/engine.ts";
import type { Values } from "../support/raft-variants/settings.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

type Change = NonNullable<Variant<unknown>["change"]>;

function modelWith(variant: Omit<Variant<unknown>, "name">, values: Values = {}): Model {
  const spec = defineRaft({ name: "mine", ...variant });
  return spec.instantiate(spec.resolve({ nodes: 2, ...values }));
}

const violatedIn = (model: Model) =>
  explore(model, { audit: false, deadlock: false }).violations.map(({ property }) => property);

const isIdle = (me: ServerRecord, j: Node): boolean => !me.set("commitIndex", 0).awaiting.has(j);
const readsInHelper: Change = {
  rules: (old) => ({ isQuorum: (me, test) => old.isQuorum(me, (j) => test(j) || isIdle(me, j)) }),
};

describe("the reductions", () => {
  const offWith = (change: Change): string[] => [...modelWith({ change }).shortcutsOff].sort();

  test("are off if a replaced rule reads a field that they change", () => {
    expect(offWith({ rules: () => ({ mayAppend: (me) => me.log.isEmpty() }) })).toEqual(["steps"]);
    expect(offWith(readsInHelper)).toEqual(["entries", "sending", "steps"]);
    expect(
      offWith({ rules: () => ({ mayAppend: (me) => me.currentTerm < 5 || me.commitSent.isEmpty() }) }),
    ).toEqual(["heartbeats", "sending", "steps"]);
  });

  test("are named in the verdict if they stay on with a replaced rule", () => {
    const change: Change = { rules: () => ({ mayAppend: () => true }) };
    expect(modelWith({ change }).assumed).toEqual([
      `the shortcuts "refusals", "sending", "heartbeats" and "entries" stay sound with the replaced rule "mayAppend" (set unreduced=all to drop this assumption)`,
    ]);
    expect(modelWith({ change }, { unreduced: "all" }).assumed).toEqual([]);
    expect(modelWith({ change }, { changed: false }).assumed).toEqual([]);
  });

  test("are off or named for a spec that calls declareCluster", () => {
    const model = modelOf((m) => {
      const nodes = m.scalarset("node", 2);
      const mayAppend = (me: ServerRecord): boolean => nodes.every((j) => isIdle(me, j));
      declareCluster(m, nodes, { rules: { ...paperRules(nodes), mayAppend }, maxElections: 1, requests: 1 });
    });
    expect(model.shortcutsOff).toContain("sending");
    expect(model.assumed).toEqual([
      `the shortcuts "refusals" and "heartbeats" stay sound with the replaced rule "mayAppend" and the spec's own actions and properties`,
    ]);
  });

  test("of pre-vote are named for a variant with its own properties", () => {
    const change: Change = { declare: (m) => m.invariant("Mine", () => true) };
    expect(modelWith({ change }, { preVote: true }).assumed.join()).toContain("the deciding pre-vote");
  });

  test.each([[ROUND], [["Retry(n1, n2)"]]])("stay on with a note if the prefix needs them: %j", (steps) => {
    const startAfter = [...ELECTION, "BecomeLeader(n1)", "ClientRequest(n1)", ...steps];
    const model = modelWith({ change: readsInHelper, startAfter }, { retry: 1 });
    expect(model.shortcutsOff).not.toContain("sending");
    expect(model.notes).toMatchObject([{ name: "sending" }]);
  });

  test("are off if a helper reads a field only between two commits", () => {
    const isLate = (me: ServerRecord, j: Node): boolean =>
      me.commitIndex > 0 && me.log.size > me.commitIndex && isIdle(me, j);
    const change: Change = {
      rules: (old) => ({ isQuorum: (me, test) => old.isQuorum(me, (j) => test(j) || isLate(me, j)) }),
    };
    expect(offWith(change)).toContain("sending");
  });
});

test("a replaced rule that is never used gets a note that names the fault", { tags: "costly" }, async () => {
  const file = scratch.write(
    "unused.ts",
    `import { defineRaft } from "dscheck/specs/raft/define.ts";
    export default defineRaft({
      name: "unused",
      defaults: { nodes: 2, maxElections: 1 },
      change: { rules: (old) => ({ restarted: (me) => old.restarted(me), mayAppend: () => true }) },
    });`,
  );
  const report = await checked(file);
  expect(report.exitCode).toBe(150);
  expect(report.notes).toMatchObject([
    { name: "restarted", location: null, message: expect.stringContaining("--faults restart=1") },
  ]);
  expect((await checked(file, { faults: { restart: 1 } })).notes ?? []).toEqual([]);
});

test("a seeded bug without its fault gets a note", { tags: "costly" }, async () => {
  const report = await checked("specs/raft.ts", { nodes: 2, set: { bug: "entries-not-synced" } });
  expect(report.notes).toMatchObject([{ message: expect.stringContaining("--faults powerLoss=1") }]);
});

test("a variant that commits an old entry on all servers can waive LeaderCommitsOwnTerm", () => {
  const change: Change = {
    rules: (old) => ({
      mayCommit: (me, index) => old.mayCommit(me, index) || me.matchIndex.every((match) => match >= index),
    }),
  };
  expect(violatedIn(modelWith({ change }, { lemmas: false }))).toEqual(["LeaderCommitsOwnTerm"]);
  expect(violatedIn(modelWith({ change: { ...change, waives: ["LeaderCommitsOwnTerm"] } }))).toEqual([]);
});

test("hasPrevious gets the follower", () => {
  const change: Change = {
    rules: (old) => ({
      hasPrevious: (log, index, term, me) => {
        assert(me === undefined || me.role !== "follower", "the rule got a follower");
        return old.hasPrevious(log, index, term);
      },
    }),
  };
  const { violations } = explore(modelWith({ change }, { maxElections: 1 }), { audit: false });
  expect(JSON.stringify(violations)).toContain("the rule got a follower");
});

test("Availability states its assumption about timers where a timer can block an election", () => {
  const mentionsTimers = (values: Values): boolean =>
    modelWith({}, values).assumed.some((claim) => claim.includes("every election timer expires"));
  const settings: Values[] = [{}, { checkQuorum: true }, { preVote: true }, { leases: true }];
  expect(settings.map(mentionsTimers)).toEqual([false, true, true, true]);
});
