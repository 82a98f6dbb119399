/** The means to check a larger model of a Raft variant: rounds, learned messages, and the test of `keeps`. */
import { describe, expect, test } from "vitest";
import { defineRaft } from "../../specs/raft/define.ts";
import { allReductions } from "../../specs/raft/feature.ts";
import raft from "../../specs/raft.ts";
import raftModules from "../../specs/raft-modules.ts";
import zab from "../../specs/zab.ts";
import { defineSpec, type Spec } from "../../src/spec/define-spec.ts";
import { flag } from "../../src/spec/parameters.ts";
import { searched } from "../reduce/reduced.ts";
import { explore, modelOf } from "../support/engine.ts";
import { lossesOf, trialOf } from "../support/raft-variants/losses.ts";

type Values = Parameters<typeof trialOf>[1];

const GUARANTEES = {
  properties: { only: "guarantees", skipped: [] },
  audit: false,
  crossCheck: false,
} as const;

const declared = (spec: Pick<Spec, "resolve" | "instantiate">, values: Values = {}) =>
  spec.instantiate(spec.resolve({ nodes: 2, ...values }));

test("the guarantees are the five of figure 3", () => {
  const checked = declared(raftModules, { joint: true }).checkedProperties(GUARANTEES.properties);
  expect(checked.map(({ name }) => name)).toEqual([
    "ElectionSafety",
    "LeaderAppendOnly",
    "LogMatching",
    "LeaderCompleteness",
    "StateMachineSafety",
  ]);
});

test("m.guarantees refuses an unknown property", () => {
  expect(() => modelOf((m) => m.guarantees(["Safe"]))).toThrow("names Safe, which is not a property");
});

describe("rounds", () => {
  test.each<Values>([{ pipelining: true }, { joint: true }, { unreduced: "entries" }])(
    "apply with %j and any number of restarts",
    (values) => {
      const { roundsOff, hasRounds, violations } = searched(
        declared(raftModules, { ...values, restart: "any" }),
        GUARANTEES,
      );
      expect([roundsOff, hasRounds, violations]).toEqual([undefined, true, []]);
    },
  );

  test("do not hide the bug of a variant", { tags: "costly" }, () => {
    const spec = defineRaft({ name: "any log", change: { rules: () => ({ isUpToDate: () => true }) } });
    const { roundsOff, violations } = searched(declared(spec, { nodes: 3 }), GUARANTEES);
    expect([roundsOff, violations[0].property]).toEqual([undefined, "LeaderCompleteness"]);
  });

  test("of the variant take the place of the packaged ones", () => {
    const of = (): number => 0;
    const spec = defineRaft({
      name: "own",
      change: { declare: (m, { server, net }) => m.rounds(server, net, { of, ofMessage: of }) },
    });
    expect(declared(spec).roundsDefinition!.of).toBe(of);
  });
});

describe("learnIgnored", () => {
  test("saves states although a hook has switched all reductions off", () => {
    const spec = defineRaft({ name: "hook", change: { settles: (me) => me } });
    const [kept, learned] = [false, true].map((learnIgnored) =>
      explore(declared(spec, { learnIgnored }), GUARANTEES),
    );
    expect(kept.distinct).toBe(856);
    expect(learned.distinct).toBeLessThan(kept.distinct);
    expect(learned.properties).toEqual(kept.properties);
    expect(declared(spec, { learnIgnored: true }).assumed).toEqual([]);
  });

  test("may be the name of a variant's own parameter", () => {
    const parameters = { learnIgnored: flag({ default: true, meaning: "something else" }) };
    const spec = defineRaft({ name: "own", parameters, change: () => ({}) });
    expect(declared(spec).learnedNetworks.size).toBe(0);
  });
});

describe("a search without reductions", () => {
  test.each([
    ["raft.ts", raft, { requests: 1, restart: "any" }],
    ["pre-vote", raftModules, { preVote: true, restart: "any", lemmas: false }],
    ["zab.ts", zab, { requests: 1 }],
  ] as const)("finds nothing new in %s", (_, spec, values) => {
    const trial = trialOf(spec, { nodes: 2, ...values });
    expect([trial.isComplete, lossesOf(trial)]).toEqual([true, []]);
  });

  const hearing = defineRaft<{ fields: { hasHeard: boolean } }>({
    name: "hearing",
    defaults: { nodes: 2, maxElections: 1, requests: 0 },
    change: {
      fields: { hasHeard: false },
      settles: (me, { cause }) => (cause?.type === "Heartbeat" ? me.set("hasHeard", true) : me),
      keeps: allReductions(),
    },
  });

  test("finds a lost value of the variant's field, which no property reads", () => {
    const without = (name: string): string[] => lossesOf(trialOf(hearing, {}, { off: [name] }));
    expect(without("heartbeats")).toEqual([
      expect.stringMatching(/^the state of a server: .*hasHeard: true/),
    ]);
    expect(without("steps")).toEqual([]);
  });

  test("finds a violation beyond its limit in a sample", () => {
    // Without the reduction, each level has 100 states.
    const spec = defineSpec({
      name: "deep",
      parameters: {},
      model(m) {
        const [depth, noise] = [m.cell("depth", 0), m.cell("noise", 0)];
        const choices = Array.from({ length: m.reduces("quiet", true) ? 1 : 100 }, (_, at) => at);
        m.action("Step", { choice: choices }, (s, { choice }) =>
          s.set(depth, Math.min(20, s.get(depth) + 1)).set(noise, choice),
        );
        m.invariant("EndsQuietly", (s) => s.get(depth) < 20 || s.get(noise) === 0);
      },
    });
    const { isComplete, losses } = trialOf(spec, {}, { statesMax: 1500 });
    expect(isComplete).toBe(false);
    expect(losses).toMatchObject([{ isSampled: true, violation: { property: "EndsQuietly" } }]);
  });
});
