/** `--minimal-faults` with reports, notes and `--strict`. */

import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { withChecksum } from "../../../src/base/files/authorship.ts";
import { dscheck, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** Only the search with a fault calls `fail`. No search calls `spare`. */
const NOTED = scratch.write(
  "noted.ts",
  `import { defineSpec, faultBudget } from "dscheck";
export default defineSpec({ name: "noted", parameters: { outage: faultBudget({ default: 0, meaning: "" }) }, model(m, p) {
  const nodes = m.scalarset("node", 2);
  const on = m.perNode("on", nodes, false);
  const fail = m.noteIfUnused("fail", "fail is unused", (s, i) => s.set(on, i, false));
  m.noteIfUnused("spare", "spare is unused", () => 0);
  m.note("slow", "this spec is slow");
  const outages = m.faultBudget("outage", p.outage);
  m.action("Fail", { i: nodes }, (s, { i }) => s.left(outages) > 0 && fail(s.spend(outages), i));
  m.action("Flip", { i: nodes }, (s, { i }) => s.set(on, i, !s.get(on, i)));
} });`,
);

const OLD = withChecksum('<?xml version="1.0"?><testsuites name="dscheck"/>\n', "markup");

function minimal(spec: string, faults: string, ...words: string[]) {
  return dscheck([spec, "--faults", faults, "--minimal-faults", "--workers", "1", ...words]);
}

test("replaces old reports, and writes the graph", () => {
  const [junit, json, graph] = ["j.xml", "r.json", "g.dot"].map((name) => scratch.write(name, OLD));
  const reports = ["--report", `junit=${junit}`, "--report", `json=${json}`, "--dump-graph", graph];
  const { code, stderr } = minimal("test/fixtures/faults/minimal-faults.ts", "loss=1", ...reports);
  expect(code, stderr).toBe(1);
  expect(readFileSync(junit, "utf8")).toMatch(/<failure [^>]*deadlock/i);
  expect(JSON.parse(readFileSync(json, "utf8"))).toMatchObject({
    exitCode: 1,
    properties: [{ property: "deadlock", breaking: [{ faults: { loss: 1 }, steps: 2 }] }],
  });
  expect(readFileSync(graph, "utf8")).toContain("digraph");
});

test("a wrong option replaces an old report too", () => {
  const junit = scratch.write("wrong.xml", OLD);
  expect(minimal(NOTED, "outage=0", "--report", `junit=${junit}`).code).toBe(151);
  expect(readFileSync(junit, "utf8")).toContain("--minimal-faults requires --faults");
});

test("shows each note once, and calls a function unused only if no search used it", () => {
  const { code, stdout, stderr } = minimal(NOTED, "outage=1");
  expect(code, stderr).toBe(150);
  expect(stdout.match(/\[\w+:\w+\]/g)).toEqual(["[spec:slow]", "[unused:spare]"]);
});

test("--strict fails on the notes that --allow-note does not accept", () => {
  const junit = scratch.write("strict.xml", OLD);
  const strict = ["--strict", "--types", "off", "--allow-note", "spec:slow"];
  const failed = minimal(NOTED, "outage=1", ...strict, "--format", "json", "--report", `junit=${junit}`);
  expect(failed.code).toBe(150);
  expect(JSON.parse(failed.stdout)).toMatchObject({ exitCode: 150, notes: [{ name: "spare" }] });
  expect(readFileSync(junit, "utf8")).toMatch(/<(failure|error) /);
  expect(minimal(NOTED, "outage=1", ...strict, "--allow-note", "unused").code).toBe(0);
});
