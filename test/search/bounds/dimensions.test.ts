import { expect, test } from "vitest";
import { defineSpec, faultBudget, integer } from "../../../src/index.ts";
import { declaredWith } from "../../../src/search/bounds/declare.ts";
import { dimensionsOf } from "../../../src/search/bounds/dimensions.ts";
import { ModelSpace } from "../../../src/search/bounds/space.ts";
import type { Spec } from "../../../src/spec/define-spec.ts";

const spec = defineSpec({
  name: "sized",
  parameters: {
    nodes: integer({ default: 5, min: 1, meaning: "servers" }),
    maxTerm: integer({ default: 4, meaning: "the highest term" }),
    requests: integer({ default: 3, meaning: "client commands" }),
    steps: integer({ default: 100, min: 20, meaning: "steps of all nodes" }),
    crashes: faultBudget({ default: 2, meaning: "servers that stop" }),
  },
  model(m, p) {
    if (p.nodes === 4) throw new Error("an even cluster");
    m.scalarset("node", p.nodes);
    m.bound("maxTerm", p.maxTerm);
    for (const name of ["requests", "steps", "crashes"] as const) {
      const budget = m.budget(name, p[name]);
      m.action(`Spend_${name}`, {}, (s) => s.spend(budget));
    }
  },
}) as unknown as Spec;

function dimensionsWith(values: Record<string, number | string>, of = spec) {
  const dimensions = dimensionsOf(new ModelSpace(of, declaredWith(of, values)!, null));
  return dimensions.map(({ name, role, value, lowest }) => `${role} ${name} ${lowest}..${value}`);
}

test("no parameter falls to 0, below its min, to one round or to one node", () => {
  expect(dimensionsWith({})).toEqual([
    "rounds maxTerm 2..4",
    "budget requests 1..3",
    "budget steps 20..100",
    "fault crashes 1..2",
    "size nodes 2..5",
  ]);
});

test("a parameter that is at its lowest value, off or unlimited is no dimension", () => {
  const values = { nodes: 2, maxTerm: "any", requests: 0, steps: 20, crashes: 1 };
  expect(dimensionsWith(values)).toEqual([]);
});

test("without a budget, bound or size, every integer is a dimension", () => {
  const plain = defineSpec({
    name: "plain",
    parameters: { top: integer({ default: 9, meaning: "the highest count" }) },
    model(m, p) {
      const count = m.cell("count", 0);
      m.action("Count", {}, (s) => s.get(count) < p.top && s.update(count, (n) => n + 1));
    },
  });
  expect(dimensionsWith({}, plain as unknown as Spec)).toEqual(["budget top 1..9"]);
});

test.each([{ steps: 19 }, { nodes: 4 }, { other: 1 }])(
  "a spec that refuses %o declares no model",
  (values) => {
    expect(declaredWith(spec, values as Record<string, number>)).toBeNull();
  },
);
