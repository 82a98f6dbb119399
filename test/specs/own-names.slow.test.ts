/** A variant may use the names of packaged declarations. The sweeps read those names from the models, so they cover new ones. */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { defineRaft } from "../../specs/raft/define.ts";
import { followerWrites } from "../../specs/raft/modules/follower-writes.ts";
import { SWITCHES } from "../../specs/raft/modules/index.ts";
import { isElected } from "../../specs/raft/protocol.ts";
import { defineZab } from "../../specs/zab/define.ts";
import { defineSpec, flag, type Model, type Spec } from "../../src/index.ts";
import { explore } from "../support/engine.ts";

type Values = Readonly<Record<string, number | boolean | string>>;
type AnySpec = Pick<Spec, "resolve" | "instantiate" | "parameters">;

const name = "mine";
const modelOf = (spec: AnySpec, values: Values = {}) =>
  spec.instantiate(spec.resolve({ nodes: 2, ...values }));
const search = (model: Model) => explore(model, { audit: false, crossCheck: false });
const namesOf = (all: readonly { readonly name: string }[]): string[] => all.map((one) => one.name);
const qualified = (one: string): string => `packaged.${one}`;
const each = <T>(names: readonly string[], value: T) => Object.fromEntries(names.map((one) => [one, value]));

const ALL_MODULES = {
  ...each([...Object.keys(SWITCHES), "compaction", "tornWrites", "catchUp", "linearizable"], true),
  chunks: 2,
};
const raft = (variant: object): AnySpec =>
  defineRaft({ name, defaults: ALL_MODULES, modules: [followerWrites], ...variant });
const zab = (variant: object): AnySpec =>
  defineZab({ name, defaults: { calm: true, restart: 1 }, ...variant });
const smallRaft = (change: object): AnySpec => defineRaft({ name, defaults: { maxElections: 1 }, change });

/** Returns the declarations that `rename` keeps, with all their references to other names. */
function outlineOf(model: Model, rename: (name: string) => string | []) {
  return {
    names: [model.actions, model.variables, model.bounds].map((all) => namesOf(all).flatMap(rename)),
    properties: model.properties
      .filter((one) => rename(one.name).length > 0)
      .map((one) => [
        one.isGuarantee,
        ...[[one.name], one.except, Object.keys(one.sees ?? {})].map((all) => all.flatMap(rename)),
      ]),
    fair: model.fairness.map(({ actions }) => actions.flatMap(rename)),
    grounds: model.shortcutPremises.map(({ restsOn }) => restsOn.flatMap(rename)),
    shortcuts: [...model.shortcutsOn.keys()],
  };
}

describe.each([
  ["Raft", raft],
  ["Zab", zab],
])("a variant of %s", (_, define) => {
  const plain = () => modelOf(define({ change: { declare: (m: Model) => m.assume("nothing") } }));

  test("may take the name of every property, action, variable and bound", () => {
    const before = plain();
    const declare = (m: Model): void => {
      for (const one of namesOf(before.properties)) m.invariant(one, () => true);
      for (const one of namesOf(before.actions)) m.action(one, () => null);
      for (const one of namesOf(before.variables)) m.cell(one, 0);
      for (const one of namesOf(before.bounds)) m.bound(one, 1);
    };
    const after = modelOf(define({ change: { declare } }));
    expect(outlineOf(after, (one) => (one.startsWith("packaged.") ? one : []))).toEqual(
      outlineOf(before, qualified),
    );
    expect(namesOf(after.properties)).toEqual(expect.arrayContaining(namesOf(before.properties)));
  });

  test("may take the name of every parameter but nodes", () => {
    const names = Object.keys(define({}).parameters).filter((one) => one !== "nodes");
    const parameters = each(names, flag({ default: true, meaning: "mine" }));
    const change = (p: Values) => ({ declare: (m: Model) => m.assume(`mine is ${p.requests}`) });
    const model = modelOf(define({ parameters, change }), { "packaged.requests": 3 });
    expect(outlineOf(model, String).properties).toEqual(outlineOf(plain(), String).properties);
    expect(model.variables.find((one) => one.name === "requests")?.limit).toBe(3);
    expect(model.assumed).toContain("mine is true");
  });

  test("may not use a name twice", () => {
    const declare = (m: Model) => [1, 2].map(() => m.invariant("CommittedStable", () => true));
    expect(() => modelOf(define({ change: { declare } }))).toThrow(
      "two properties are named CommittedStable",
    );
  });
});

describe("an own property with a packaged name", () => {
  const taking = (property: string, others: object = {}) =>
    smallRaft({ declare: (m: Model) => m.invariant(property, () => true), ...others });

  test("hides no violation of the packaged one", () => {
    const model = modelOf(taking("ElectionSafety"), { bug: "quorum-off-by-one", maxElections: 2 });
    const { violations } = explore(model, { audit: false, properties: ["packaged.ElectionSafety"] });
    expect(violations).toMatchObject([{ property: "packaged.ElectionSafety" }]);
  });

  test("is no guarantee, supports no shortcut, and is the subject of m.hides", () => {
    const model = modelOf(taking("ElectionSafety"));
    const guarantees = namesOf(model.checkedProperties({ only: "guarantees", skipped: [] }));
    expect(guarantees).toContain("packaged.ElectionSafety");
    expect(guarantees).not.toContain("ElectionSafety");
    expect(namesOf(model.checkedProperties(["ElectionSafety"]))).toEqual([
      "ElectionSafety",
      "packaged.ElectionSafety",
      "LeaderAppendOnly",
    ]);
    expect(namesOf(model.properties.filter(({ hidden }) => hidden))).toEqual(["ElectionSafety"]);
  });

  test("supports no shortcut if the packaged property is off", () => {
    const spec = defineSpec({
      name,
      parameters: {},
      model(m) {
        const on = m.cell<boolean>("on", false);
        m.action("Switch", (s) => s.set(on, !s.get(on)));
        if (m.hasProperty("Lemma")) m.restsOn("merged", ["Lemma"]);
        m.ownNames(() => m.invariant("Lemma", () => true));
      },
    });
    expect(spec.instantiate({}).shortcutPremises).toEqual([]);
  });

  test("stays if the lemma is waived", () => {
    const { properties } = modelOf(taking("LeaderCommitsOwnTerm", { waives: ["LeaderCommitsOwnTerm"] }));
    expect(namesOf(properties).filter((one) => one.endsWith("CommitsOwnTerm"))).toEqual([
      "LeaderCommitsOwnTerm",
    ]);
  });
});

describe("an own rule with a packaged name", () => {
  type Rules = Record<string, unknown>;
  function rulesOf(define: (change: object) => AnySpec, change: object = {}): Rules {
    const found: Rules = {};
    modelOf(
      define({ ...change, declare: (_: Model, { rules }: { rules: Rules }) => Object.assign(found, rules) }),
    );
    return found;
  }

  test("is the variant's, for every rule", () => {
    const define = (change: object) => raft({ change });
    const names = Object.keys(rulesOf(define));
    const rules = rulesOf(define, { ownRules: () => each(names, "mine") });
    expect(rules).toMatchObject(each(names, "mine"));
    expect(names.filter((one) => (rules[qualified(one)] ?? "mine") === "mine")).toEqual([]);
  });

  test("changes no step, and the verdict says so", () => {
    const names = Object.keys(rulesOf(smallRaft));
    const model = modelOf(smallRaft({ ownRules: () => each(names, "mine") }));
    expect(search(model).levels).toEqual(search(modelOf(smallRaft({}))).levels);
    expect(model.assumed.join()).toContain('own rule "mayCommit" is not meant to replace');
  });

  test("can be replaced, and so can the packaged one", () => {
    const rules = (old: Rules) => ({
      ...old,
      syncsEntries: `not ${old.syncsEntries}`,
      "packaged.syncsEntries": false,
    });
    const found = rulesOf(smallRaft, { ownRules: () => ({ syncsEntries: "mine" }), rules });
    expect(found).toMatchObject({ syncsEntries: "not mine", "packaged.syncsEntries": false });
  });

  test("has its own type, and does not reach a packaged helper", () => {
    const parameters = {
      lemmas: flag({ default: true, meaning: "" }),
    };
    const spec = defineRaft<{ rules: { isQuorum: (word: string) => boolean } }, typeof parameters>({
      name,
      parameters,
      change: (p) => ({
        ownRules: () => ({ isQuorum: () => p.lemmas }),
        declare: (m, { nodes, server, rules }) =>
          m.invariant("Apart", { i: nodes }, (s, { i }) => {
            const me = s.get(server, i);
            return rules.isQuorum("mine") && (me.role === "candidate" || !isElected(me, rules as never));
          }),
      }),
    });
    expect(search(modelOf(spec, { maxElections: 1 }))).toMatchObject({ violations: [] });
  });

  test.each(["protocol", "sending"])("reaches no helper of %s.ts", (file) => {
    const functions = readFileSync(new URL(`../../specs/raft/${file}.ts`, import.meta.url), "utf8").split(
      /^export /m,
    );
    const direct = functions.filter((text) => /\brules\.\w|decide\(rules/.test(text));
    expect(direct.filter((text) => !text.includes("const rules = packaged("))).toEqual([]);
  });
});

test.each(["Restart", "Corrupt"])(
  "an own action named %s is exempt from CommitMonotonic only if it is a fault",
  (action) => {
    const isExempt = (fault: boolean): boolean => {
      const spec = smallRaft({ declare: (m: Model) => m.action(action, () => null, { fault }) });
      const { properties } = modelOf(spec, { restart: 1 });
      return properties.find((one) => one.name === "CommitMonotonic")!.except.includes(action);
    };
    expect([isExempt(false), isExempt(true)]).toEqual([false, true]);
  },
);
