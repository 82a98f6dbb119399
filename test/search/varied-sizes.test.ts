/** The values that `--vary` gives to the sizes of a spec without a parameter `nodes`. */
import { expect, test } from "vitest";
import { defineSpec, integer } from "../../src/index.ts";
import type { VariedChoice } from "../../src/search/walks/round.ts";
import { Variants } from "../../src/search/walks/variants.ts";
import type { Spec } from "../../src/spec/define-spec.ts";

const count = (value: number) => integer({ default: value, min: 1, meaning: "a count" });

const spec = defineSpec({
  name: "sized",
  parameters: { servers: count(3), requests: count(2), maxLog: count(8) },
  model(m, p) {
    const ranges = { i: m.scalarset("server", p.servers), request: m.scalarset("request", p.requests) };
    const requests = m.budget("requests", p.requests);
    m.action("Submit", ranges, (s) => s.spend(requests));
  },
});

function variantsOf(choice: VariedChoice): Variants {
  const parameters = spec.resolve({});
  return new Variants(spec as unknown as Spec, { parameters, model: spec.instantiate(parameters) }, null, {
    choice,
  });
}

const valuesOf = (variants: Variants, ...names: string[]) =>
  variants.generous().map(({ parameters }) => names.map((name) => parameters[name]).join("x"));

test("a parameter that sets both a size and a budget still gets its generous value and its neighbour", () => {
  const variants = variantsOf("cluster");
  expect(valuesOf(variants, "requests")).toContain("8");
  expect([...variants.neighbours().keys()]).toEqual(["requests"]);
});

test("two sizes are large together only if the user names them", () => {
  expect(valuesOf(variantsOf("cluster"), "servers", "requests")).not.toContain("7x7");
  expect(valuesOf(variantsOf(["servers", "requests"]), "servers", "requests")).toContain("7x7");
});

test("a named parameter above the usual numbers of nodes gets larger values", () => {
  expect(valuesOf(variantsOf(["maxLog"]), "maxLog")).toEqual(["8", "3", "4", "5", "7", "9", "16"]);
});
