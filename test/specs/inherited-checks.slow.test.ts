/** The entries of `checks` of Raft and Zab, and those that their variants inherit. */
import { afterAll, expect, test } from "vitest";
import { defineRaft } from "../../specs/raft/define.ts";
import { defineZab } from "../../specs/zab/define.ts";
import { type CheckReport, flag, type Spec } from "../../src/index.ts";
import { dscheck, ROOT, Scratch } from "../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function plainReport(words: readonly string[], directory: string): CheckReport {
  const all = [...words, "--workers", "1", "--format", "json"];
  return JSON.parse(dscheck(all, directory, { DSCHECK_ONE_MODEL: undefined }).stdout);
}

function reportOfVariant(fields: string): CheckReport {
  const file = scratch.write(
    "variant.ts",
    `import { ParameterError } from "dscheck";
import { defineRaft } from "dscheck/specs/raft/define.ts";
export default defineRaft({ name: "mine", ${fields} });`,
  );
  return plainReport(
    [file, "--nodes", "2", "--set", "requests=2", "--set", "maxElections=1"],
    scratch.directory,
  );
}

const MATCH_GOES_BACK = "rules: () => ({ laterMatch: (_known, received) => received })";

const name = "mine";
const valuesOf = ({ checks }: Pick<Spec, "checks">) =>
  checks.map(({ parameters, faults }) => ({ ...parameters, ...faults }));

test("a variant of Raft fails in an inherited size with a duplicate, at the command's number of nodes", () => {
  const { exitCode, sizes } = reportOfVariant(`change: { ${MATCH_GOES_BACK} }`);
  expect(exitCode).toBe(13);
  expect(sizes!.at(-1)).toMatchObject({ name: "duplicates", outcome: "violated", parameters: { nodes: 2 } });
});

test("an inherited size that the variant refuses is skipped", () => {
  const { exitCode, sizes } = reportOfVariant(`change: (p) => {
    if (p.powerLoss > 0) throw new ParameterError("mine has no disk");
    return { ${MATCH_GOES_BACK} };
  }`);
  expect(exitCode).toBe(13);
  expect(sizes!.find(({ name }) => name === "power loss")).toMatchObject({
    outcome: "skipped",
    because: expect.stringContaining("mine has no disk"),
  });
});

test("an inherited entry leaves the variant's defaults and own parameters alone", () => {
  const parameters = { requests: flag({ default: false, meaning: "another meaning" }) };
  const variant = defineRaft({ name, defaults: { maxElections: 3 }, parameters, modules: () => [] });
  expect(valuesOf(variant)).toEqual([{ powerLoss: 1 }, { duplication: 1 }]);
});

test("a variant inherits no entry with a fault that it does not tolerate", () => {
  const variant = defineZab({ name, notTolerated: ["disconnect"] });
  expect([valuesOf(variant), variant.notTolerated]).toEqual([
    [{ requests: 1, restart: 1 }],
    ["crash", "disconnect"],
  ]);
});

test("after a prefix, an inherited entry only adds faults", () => {
  expect(valuesOf(defineZab({ name, startAfter: ["Elect(n1)"] }))).toEqual([{ restart: 1 }]);
});

test.for(["specs/raft.ts", "specs/zab.ts"])(
  "the plain command on %s needs no row besides its entries",
  { tags: "costly" },
  (spec) => {
    const { exitCode, sizes } = plainReport([spec], ROOT);
    expect([exitCode, [...new Set(sizes!.map(({ role }) => role))]]).toEqual([0, ["main", "declared"]]);
  },
);
