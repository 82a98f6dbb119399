/** `defineZab`, and the own parameters of variants of Zab and Raft. */
import { describe, expect, test } from "vitest";
import { defineRaft } from "../../specs/raft/define.ts";
import { defineZab } from "../../specs/zab/define.ts";
import zab from "../../specs/zab.ts";
import { choice, flag, type Model, type Spec } from "../../src/index.ts";
import { explore } from "../support/engine.ts";

type Values = Readonly<Record<string, number | boolean | string>>;
type AnySpec = Pick<Spec, "resolve" | "instantiate">;

const modelOf = (spec: AnySpec, values: Values = {}) =>
  spec.instantiate(spec.resolve({ nodes: 2, ...values }));
const search = (spec: AnySpec, values: Values = {}) =>
  explore(modelOf(spec, values), { audit: false, crossCheck: false });
const failures = (spec: AnySpec, values: Values = {}): string[] =>
  search(spec, values).violations.map(({ property, trace }) => `${property} ${trace.at(-1)!.actionName}`);

const name = "mine";
const parameters = { fixed: flag({ default: false, meaning: "apply the repair" }) };

describe.each([
  ["defineRaft", (variant: object): AnySpec => defineRaft({ name, ...variant })],
  ["defineZab", (variant: object): AnySpec => defineZab({ name, ...variant })],
])("%s", (_, define) => {
  test("passes own and packaged parameters to the change", () => {
    const change = (p: Values) => ({ declare: (m: Model) => m.assume(`mine ${p.fixed} ${p.nodes}`) });
    const assumed = (values: Values) =>
      JSON.stringify(modelOf(define({ parameters, change }), values).assumed);
    expect(assumed({})).toContain("mine false 2");
    expect(assumed({ fixed: true, nodes: 3 })).toContain("mine true 3");
    expect(assumed({ changed: false })).not.toContain("mine");
  });

  test.each([
    [{ parameters: { nodes: parameters.fixed }, change: () => ({}) }, "nodes, which is already a parameter"],
    [{ parameters, change: {} }, "nothing can read the parameter fixed"],
    [{ parameters, change: () => undefined }, "gives undefined"],
    [{ parameters, change: (p: Values) => (p.fixd ? {} : {}) }, "reads the parameter fixd"],
    [{ parameters, change: () => ({ rule: {} }) }, "has the key rule"],
    [{ defaults: { node: 2 } }, "unknown parameter node"],
    [{ chnage: {} }, "has the key chnage"],
  ])("refuses a mistake (%#)", (variant, message) => {
    expect(() => modelOf(define(variant))).toThrow(message);
  });
});

test("an own parameter does not set Raft's option of the same name", () => {
  const own = {
    network: choice(["wide", "local"], { default: "wide", meaning: "the kind of network" }),
    store: parameters.fixed,
  };
  const variant = defineRaft({ name, parameters: own, modules: () => [] });
  const bounds = { maxElections: 1 };
  expect(search(variant, bounds).levels).toEqual(search(defineRaft({ name }), bounds).levels);
});

describe("a variant of Zab", () => {
  test("with the rule of a seeded bug fails like that bug, and is Zab without its change", () => {
    const variant = defineZab({
      name,
      change: { rules: () => ({ writes: [["answer"], ["history", "epoch"]] }) },
    });
    const expected = failures(zab, { bug: "answer-before-write" });
    expect(expected).toHaveLength(1);
    expect(failures(variant)).toEqual(expected);
    expect(search(variant, { changed: false }).levels).toEqual(search(zab).levels);
  });

  test.each([
    [[], ["Kept Restart"]],
    [["hasSynced"], []],
  ] as const)("keeps the fields %j in a restart", (persistent, expected) => {
    const variant = defineZab({
      name,
      defaults: { requests: 0, disconnect: 0, restart: 1 },
      change: {
        fields: { hasSynced: false },
        persistent,
        afterMessage: (me, _, { type }) => (type === "NEWLEADER" ? me.set("hasSynced", true) : me),
        declare(m, { nodes, server }) {
          m.stepProperty(
            "Kept",
            { i: nodes },
            (before, after, { i }) => !before.get(server, i).hasSynced || after.get(server, i).hasSynced,
          );
        },
      },
    });
    expect(failures(variant)).toEqual(expected);
  });

  test("can restart an idle server that has only an extra field to lose", () => {
    const variant = defineZab({
      name,
      defaults: { restart: 1 },
      startAfter: ["Warm(n1)", "Restart(n1)"],
      change: {
        fields: { isWarm: false },
        declare(m, { nodes, server }) {
          m.action("Warm", { i: nodes }, (s, { i }) => s.update(server, i, (me) => me.set("isWarm", true)));
          m.invariant("Cold", (s) => !nodes.every((i) => s.get(server, i).isWarm));
        },
      },
    });
    expect(search(variant).violations[0].trace.map(({ action }) => action)).toEqual([
      null,
      "Warm(n1)",
      "Warm(n2)",
    ]);
  });

  test("that writes in two correct steps violates no lemma", () => {
    const variant = defineZab({
      name,
      change: { rules: () => ({ writes: [["history"], ["epoch", "answer"]] }) },
    });
    expect(modelOf(variant).properties.map((one) => one.name)).not.toContain("HistoryConsistency");
    expect(failures(variant)).toEqual([]);
  });

  test.each<[object, string]>([
    [{ rules: () => ({ commitAll: false }) }, "replaces the rule commitAll, which is unknown"],
    [{ rules: { commitsAll: false } }, "`rules` must be a function"],
    [{ rules: () => ({ commitsAll: () => false }) }, "commitsAll must have the type boolean"],
    [{ rules: () => ({ equalEpoch: "count" }) }, "sets equalEpoch to count"],
    [{ rules: () => ({ writes: [["log"]] }) }, "lists the write log"],
    [{ rules: () => ({ isQuorum: () => true }) }, "would ignore the changed rule isQuorum"],
    [{ fields: { role: 0 } }, "adds the field role, which every server already has"],
    [{ fields: { file: 0 }, persistent: ["fiel"] }, "has the persistent field fiel"],
  ])("is refused for a mistake (%#)", (change, message) => {
    expect(() => modelOf(defineZab({ name, change }), { election: "coarse" })).toThrow(message);
  });
});
