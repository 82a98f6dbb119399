/** Real reports match docs/schemas, and have no field that the schemas lack. */
import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../cli/binary.ts";
import { Ajv, type ErrorObject, type SchemaObject } from "../readers/ajv.ts";
import { SCHEMAS, type SchemaName, schemaFile } from "./schemas.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const LOCK = "specs/first/lock-service.ts";

/** This spec has a lasso, a failing assertion and two doubts. */
const FLAWED = scratch.write(
  "flawed.ts",
  `import { assert, defineSpec } from "dscheck";
export default defineSpec({ name: "flawed", model(m) {
  const x = m.cell("x", 0);
  m.action("Flip", (s) => s.set(x, 1 - s.get(x)));
  m.action("Never", () => undefined);
  m.action("Check", (s) => { assert(s.get(x) === 0, "x is set"); });
  m.fair("weak", "Flip");
  m.eventually("Two", (s) => s.get(x) === 2);
  m.note("doubt", "This spec has flaws");
} });`,
);

const FLAWED_PASS = scratch.write(
  "idle.ts",
  readFileSync(FLAWED, "utf8").replace(/.*m\.(eventually|action\("Check").*\n/g, ""),
);

const ajv = new Ajv({ allowUnionTypes: true });
const closedSchemas = new Map<SchemaName, SchemaObject>();

/** Reads a schema, and forbids unknown fields in each of its objects. */
function closedSchema(name: SchemaName): SchemaObject {
  return JSON.parse(readFileSync(schemaFile(name), "utf8"), (_, part: SchemaObject | null) =>
    part?.type === "object" ? { additionalProperties: false, ...part } : part,
  );
}

function errorsIn(name: SchemaName, document: unknown): ErrorObject[] {
  const validate = ajv.compile(closedSchemas.getOrInsertComputed(name, () => closedSchema(name)));
  return validate(document) ? [] : validate.errors!;
}

function reportOf(words: readonly string[]): object {
  return JSON.parse(dscheck([...words, "--format", "json"]).stdout);
}

test.each<[subject: string, words: string[], fields: string[]]>([
  ["a pass", [LOCK, "--set", "fencing=true", "--types", "note"], ["types", "reached.0"]],
  ["a violation", [LOCK, "--faults", "loss=1", "--no-deadlock"], ["violations.0.causes", "faults.0"]],
  ["a stop", [LOCK, "--max-depth", "2", "--skip-idle"], ["stopped.by", "skipIdle"]],
  ["--reduce", [LOCK, "--reduce"], ["reduce.sets"]],
  [
    "a simulation",
    [LOCK, "--set", "fencing=true", "--simulate", "--vary", "--max-states", "2000"],
    ["simulation"],
  ],
  ["a flawed spec", [FLAWED, "--continue"], ["violations.1", "notes.0"]],
  ["a pass in doubt", [FLAWED_PASS], ["notes.0", "error.location"]],
  [
    "a library",
    [
      "test/real-code/driver/fixtures/store.ts",
      "--set",
      "bugs=trunc",
      "--simulate",
      "--continue",
      "--max-states",
      "800",
      "--no-audit",
    ],
    ["findings.0", "simulation.exhaustive", "implementation"],
  ],
  ["TLA+", ["examples/tla/Lock.tla"], ["model.notation"]],
  ["a wrong option", ["replay", "--wrong"], ["error.code"]],
])("the report of %s matches check.json", (_, words, fields) => {
  const report = reportOf([...words, "--workers", "1"]);
  for (const field of fields) expect(report).toHaveProperty(field);
  expect(errorsIn("check", report)).toEqual([]);
});

test.each<[SchemaName, string[]]>([
  ["replay", ["replay", "specs/first/stale-write.yaml", "--set", "grants=3"]],
  ["diff", ["diff", LOCK, LOCK, "--set", "new:fencing=true", "--set", "new:grants=3"]],
  ["diff-repair", ["diff", LOCK, "--set", "new:fencing=true", "--max-nodes", "2"]],
  ["diff-reductions", ["diff", "specs/raft-modules.ts", "--reductions", "--nodes", "2"]],
])("a report matches %s.json, but not with a field of the wrong type", { tags: "costly" }, (name, words) => {
  const report = reportOf(words);
  expect(errorsIn(name, report)).toEqual([]);
  expect(errorsIn(name, { ...report, exitCode: "0" })).toMatchObject([{ instancePath: "/exitCode" }]);
});

test("each line of a script matches script.json", () => {
  for (const spec of [LOCK, FLAWED]) {
    const file = scratch.write("script.jsonl", "");
    dscheck([spec, "--workers", "1", "--report", `script=${file}`]);
    const lines = readFileSync(file, "utf8").trimEnd().split("\n");
    expect(lines.length).toBeGreaterThan(1);
    expect(lines.flatMap((line) => errorsIn("script", JSON.parse(line)))).toEqual([]);
  }
});

test.each(Object.keys(SCHEMAS))("%s.json allows the fields that later releases add", (name) => {
  expect(readFileSync(schemaFile(name), "utf8")).not.toContain('"additionalProperties": false');
});
