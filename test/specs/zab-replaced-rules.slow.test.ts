/** What a check of the packaged Zab says about changed rules: violations, goals, assumptions and notes. */
import { afterAll, describe, expect, test } from "vitest";
import { type Change, defineZab } from "../../specs/zab/define.ts";
import { declareEnsemble } from "../../specs/zab/ensemble.ts";
import { PAPER } from "../../specs/zab/protocol.ts";
import type { Model } from "../../src/spec/model/model.ts";
import { Scratch } from "../cli/binary.ts";
import { type CheckOptions, checked } from "../support/check.ts";
import { explore, modelOf } from "../support/engine.ts";
import type { Values } from "../support/zab-variants/search.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function modelWith(change: Change, values: Values = {}): Model {
  const spec = defineZab({ name: "mine", change });
  return spec.instantiate(spec.resolve({ nodes: 2, ...values }));
}

function violatedIn(model: Model): string[] {
  const { properties } = explore(model, { audit: false, deadlock: false, keepGoing: true });
  return properties.filter(({ verdict }) => verdict === "violated").map(({ name }) => name);
}

const variantFile = (name: string, rules: string): string =>
  scratch.write(
    `${name}.ts`,
    `import { defineZab } from "dscheck/specs/zab/define.ts";
    export default defineZab({ name: "${name}", change: { rules: (old) => (${rules}) } });`,
  );

describe("a leader that needs no follower", () => {
  test("commits before any acknowledgement", () => {
    const model = modelWith({ rules: () => ({ mayCommit: (count) => count >= 1 }) });
    expect(violatedIn(model)).toContain("CommittedOnQuorum");
  });

  test("establishes an epoch before any reply", () => {
    const model = modelWith({ rules: () => ({ isQuorum: (count) => count >= 1 }) }, { disconnect: 0 });
    expect(violatedIn(model)).toContain("Leadership");
  });
});

describe("two requests with one zxid", () => {
  const withdrawing: Change = {
    declare(m, { nodes, server }) {
      const withdrawals = m.budget("withdrawals", 1);
      m.action("Withdraw", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        if (me.role !== "leading" || me.phase !== "broadcast" || me.delivered === me.history.size) return;
        const shortened = me.merge({ history: me.history.pop(), proposed: me.proposed - 1 });
        return s.spend(withdrawals).set(server, i, shortened);
      });
    },
  };

  test.each(["nothing", "all"])("are different transactions with unreduced=%s", (unreduced) => {
    const model = modelWith(withdrawing, { requests: 2, disconnect: 0, unreduced });
    expect(violatedIn(model)).toEqual(expect.arrayContaining(["PrefixConsistency", "CommittedStable"]));
  });
});

describe("a leader that takes over the epoch of another leader", () => {
  test("violates LeadershipEver", () => {
    const change: Change = {
      declare(m, { nodes, server }) {
        m.action("Usurp", { i: nodes }, (s, { i }) => {
          const me = s.get(server, i);
          if (me.role !== "leading" || me.phase !== "discovery") return;
          return s.set(server, i, me.merge({ phase: "synchronization", acceptedEpoch: 1, currentEpoch: 1 }));
        });
      },
    };
    expect(violatedIn(modelWith(change, { requests: 0, disconnect: 0 }))).toContain("LeadershipEver");
  });
});

describe("the reductions", () => {
  const oracle = "the election has an oracle (try election=free)";
  const remedy = " (set unreduced=all to drop this assumption)";
  const restarting: Change = { rules: (old) => ({ restarted: (me) => old.restarted(me) }) };

  test("are named in the verdict if the change can observe them", () => {
    expect(modelWith({ declare: () => {} }).assumed).toEqual([
      `the shortcuts "forgetting" and "joining" stay sound with the spec's own actions and properties${remedy}`,
      oracle,
    ]);
    expect(modelWith(restarting, { requests: 2 }).assumed).toEqual([
      `the shortcuts "forgetting", "joining" and "payload" stay sound with the replaced rule "restarted"${remedy}`,
      oracle,
    ]);
    expect(modelWith({ rules: () => ({ commitsAll: false }) }, { election: "fast" }).assumed).toEqual([
      `the shortcut "notifications" stays sound with the replaced rule "commitsAll"`,
    ]);
  });

  test("are not named if they are off, or if no replaced rule gets a server", () => {
    expect(modelWith(restarting, { requests: 2, unreduced: "all" }).assumed).toEqual([oracle]);
    expect(modelWith(restarting, { changed: false }).assumed).toEqual([oracle]);
    expect(modelWith({ rules: () => ({ commitsAll: false }), fields: {} }).assumed).toEqual([oracle]);
  });

  test("are named for a spec that calls declareEnsemble", () => {
    const isQuorum = (count: number): boolean => count >= 2;
    const rules = { ...PAPER, isQuorum, mayCommit: isQuorum };
    const bounds = { requests: 1, maxEpoch: 1, disconnect: 0, restart: 0 };
    const flags = { lateJoin: true, giveUp: true, lazy: false, split: false, ghosts: true };
    const model = modelOf((m) => {
      declareEnsemble(m, m.scalarset("node", 2), { ...bounds, ...flags, rules, election: "oracle" });
    });
    expect(model.assumed).toEqual([
      `the shortcuts "forgetting", "joining" and "payload" stay sound with the spec's own actions and properties`,
      oracle,
    ]);
  });
});

test("a replaced rule that is never used gets a note that names the fault", { tags: "costly" }, async () => {
  const rules =
    "{ ...old, restarted: (me) => old.restarted(me), knowsRepetitions: false, commitsAll: false }";
  const file = variantFile("unused", rules);
  const report = await checked(file, { nodes: 2 });
  expect(report.exitCode).toBe(150);
  expect(report.notes).toMatchObject([
    { name: "knowsRepetitions" },
    { name: "restarted", message: expect.stringContaining("--faults restart=1") },
  ]);
  expect((await checked(file, { nodes: 2, faults: { restart: 1 } })).notes).toMatchObject([
    { name: "knowsRepetitions" },
  ]);
});

test("a seeded bug without its fault gets a note", { tags: "costly" }, async () => {
  const report = await checked("specs/zab.ts", { nodes: 2, set: { bug: "current-epoch-not-persisted" } });
  expect(report.notes).toMatchObject([{ message: expect.stringContaining("--faults restart=1") }]);
});

test.each<CheckOptions>([{}, { set: { calm: true, requests: 0 } }])(
  "a variant whose quorum is all servers holds with %j",
  { tags: "costly" },
  async (options) => {
    const file = variantFile("all", "{ isQuorum: (count) => count >= 3, mayCommit: (count) => count >= 3 }");
    // Without requests, the unused mayCommit is a doubt.
    expect(await checked(file, { ...options, strict: false })).toMatchObject({
      verdict: "holds-within",
      violations: [],
    });
  },
);
