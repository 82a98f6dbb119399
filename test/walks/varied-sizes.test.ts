/** The values that `--vary` gives to the sizes of a spec without a parameter `nodes`. */
import { expect, test } from "vitest";
import { defineSpec, flag, integer } from "../../src/index.ts";
import { fixedSizes } from "../../src/search/bounds/fixed-sizes.ts";
import type { VariedChoice } from "../../src/search/bounds/space.ts";
import type { Spec } from "../../src/spec/define-spec.ts";
import { VariedModels } from "../../src/walks/varied-models.ts";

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

function spaceOf(choice: VariedChoice): VariedModels {
  const parameters = spec.resolve({});
  return new VariedModels(
    spec as unknown as Spec,
    { parameters, model: spec.instantiate(parameters) },
    null,
    {
      choice,
    },
  );
}

const valuesOf = (space: VariedModels, ...names: string[]) =>
  space.generous().map(({ parameters }) => names.map((name) => parameters[name]).join("x"));

test("a parameter that sets both a size and a budget still gets its generous value and its neighbour", () => {
  const space = spaceOf("cluster");
  expect(valuesOf(space, "requests")).toContain("8");
  expect([...space.neighbours().keys()]).toEqual(["requests"]);
});

test("two sizes are large together only if the user names them", () => {
  expect(valuesOf(spaceOf("cluster"), "servers", "requests")).not.toContain("7x7");
  expect(valuesOf(spaceOf(["servers", "requests"]), "servers", "requests")).toContain("7x7");
});

test("a named parameter above the usual numbers of nodes gets larger values", () => {
  expect(valuesOf(spaceOf(["maxLog"]), "maxLog")).toEqual(["8", "3", "4", "5", "7", "9", "16"]);
});

test("the fixed sizes omit the bound of a module that is off, but no size that another size pins", () => {
  const off = flag({ default: false, meaning: "a module" });
  const modular = defineSpec({
    name: "modular",
    parameters: { servers: count(3), quorum: count(2), ticks: count(1), leases: off, reads: off },
    assumptions: [
      { holds: (p) => p.reads || !p.leases, meaning: "leases need reads" },
      { holds: (p) => p.leases || p.ticks === 1, meaning: "ticks need leases" },
      { holds: (p) => p.servers === 2 * p.quorum - 1, meaning: "the quorum is a majority" },
    ],
    model: (m) => void m.action("Idle", (s) => s),
  }) as unknown as Spec;
  const fixedWith = (given: Record<string, boolean>) => {
    const parameters = modular.resolve(given);
    const model = modular.instantiate(parameters);
    return fixedSizes({ spec: modular, given: { parameters, model } }, [], []).parameters;
  };
  expect(fixedWith({})).toEqual({ servers: 3, quorum: 2 });
  expect(fixedWith({ leases: true, reads: true })).toEqual({ servers: 3, quorum: 2, ticks: 1 });
});

test("the fixed sizes include a budget of 0 and a constant limit, but no fault, and no limit twice", () => {
  const none = integer({ default: 0, meaning: "a count" });
  const limited = defineSpec({
    name: "limited",
    parameters: { snapshots: none, slips: none, maxTerm: count(2) },
    model(m, p) {
      m.budget("compactions", p.snapshots);
      m.faultBudget("slips", p.slips);
      m.bound("terms", p.maxTerm);
      m.budget("reads", 0);
      m.bound("entries", 4);
      m.action("Idle", (s) => s);
    },
  }) as unknown as Spec;
  const parameters = limited.resolve({});
  const model = limited.instantiate(parameters);
  expect(fixedSizes({ spec: limited, given: { parameters, model } }, [model], [])).toEqual({
    parameters: { snapshots: 0, maxTerm: 2 },
    idSets: {},
    limits: { reads: 0, entries: 4 },
  });
});
