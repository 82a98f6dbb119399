/** The commands with a spec in TLA+, as a user runs them. Counts are those of TLC. */

import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { tlaStart } from "../../src/cli/init/tla-start.ts";
import type { CheckReport } from "../../src/report/formats/json.ts";
import { REPORT_KINDS } from "../../src/report/formats/kinds.ts";
import { BINARY, dscheck, type Ran, ROOT, Scratch } from "../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const example = (name: string): string => readFileSync(join(ROOT, "examples/tla", name), "utf8");
const read = (name: string): string => readFileSync(join(scratch.directory, name), "utf8");
const run = (words: string, directory = "."): Ran =>
  dscheck(words.split(" "), join(scratch.directory, directory));

scratch.write("lib/Lock.tla", `\ufeff${example("Lock.tla").replaceAll("\n", "\r\n")}`);
scratch.write("specs/MC.tla", "---- MODULE MC ----\nEXTENDS Lock\nOdd == Finishes -+-> Finishes\n====\n");
scratch.write("specs/MC.cfg", `${example("Lock.cfg")}PROPERTY Odd\n`);
scratch.write("models/Two.cfg", example("Lock.cfg"));

const MODEL = "specs/MC.tla --config models/Two.cfg --library lib";
const FENCED = { generated: 169, distinct: 117 };

describe("a counterexample", () => {
  beforeAll(() => {
    const reports = Object.keys(REPORT_KINDS).map((kind) => `--report ${kind}=models/r.${kind}`);
    expect(run(`${MODEL} ${reports.join(" ")}`)).toMatchObject({ code: 12, stderr: "" });
  });

  test("has the spec's variables in TLA+, and the place of each action", () => {
    expect(read("models/r.text")).toContain("/\\ token   = (c1 :> 0 @@ c2 :> 0)");
    expect(read("models/r.text")).toContain("5  Write(c1)  (lib/Lock.tla:25:1)");
    for (const kind of ["text", "json", "junit", "sarif", "github", "shiviz", "mermaid", "vitest"])
      expect(read(`models/r.${kind}`), kind).toMatch(/writes\[2\].*\[token \|-/);
  });

  test.each(["json", "itf", "scenario"])(
    "is replayed from %s, which knows configuration and library",
    (kind) => {
      expect(run(`replay models/r.${kind}`)).toMatchObject({
        code: 0,
        stdout: expect.stringContaining("violated:InOrder: met"),
      });
    },
  );

  test("can be queried in TLA+ with repl", () => {
    const options = {
      cwd: scratch.directory,
      encoding: "utf8",
      input: '<<InOrder, writes[2].by, "c1", "c">>\n',
    } as const;
    expect(spawnSync(process.execPath, [BINARY, "repl", "models/r.json"], options).stdout).toContain(
      '\n<<FALSE, c1, "c1", "c">>\n',
    );
  });
});

test("reports say that a state predicate under PROPERTY was checked in the initial states only", () => {
  scratch.write(
    "first/First.tla",
    "---- MODULE First ----\nVARIABLE on\nOff == on = FALSE\nNext == on' = ~on\n====\n",
  );
  scratch.write("models/First.cfg", "INIT Off NEXT Next PROPERTY Off");
  const reports = ["junit", "sarif", "markdown"].map((kind) => `--report ${kind}=first/r.${kind}`);
  expect(run(`first/First.tla --config models/First.cfg --workers 1 ${reports.join(" ")}`).code).toBe(0);
  expect(read("first/r.junit")).toContain('<testcase name="Off (initial states only)"');
  expect(read("first/r.sarif")).toContain('"text": "property Off (initial states only)"');
  expect(read("first/r.markdown")).toContain("| initial states only | holds initially |");
});

test("a formula that cannot be decided is refused, and the others can be selected", () => {
  expect(run("specs/MC.tla --library lib")).toMatchObject({
    code: 150,
    stderr: expect.stringMatching(/^dscheck: specs\/MC.tla:3:\d+: -\+-> .* To skip Odd, .* --property\n$/),
  });
  expect(run("specs/MC.tla --library lib --property Finishes").code).toBe(0);
});

test("a checkpoint continues from another directory, but not after a module has changed", () => {
  const stopped = run(`${MODEL} --set Fencing=TRUE --max-states 20 --checkpoint kept`);
  expect(stopped).toMatchObject({ code: 152, stdout: expect.stringContaining("add a CONSTRAINT") });
  const text = read("lib/Lock.tla");
  scratch.write("lib/Lock.tla", text.replace("grants < Max", "grants <= Max"));
  expect(run("resume kept").stderr).toContain("before lib/Lock.tla was changed");
  scratch.write("lib/Lock.tla", text);
  const report: CheckReport = JSON.parse(run("resume ../kept --format json", "lib").stdout);
  expect(report).toMatchObject({ verdict: "holds", states: FENCED });
});

test("ci does not take a result from its cache after the configuration has changed", () => {
  const check = {
    spec: "../specs/MC.tla",
    config: "Own.cfg",
    library: ["../lib"],
    parameters: { Fencing: true },
    counts: FENCED,
  };
  scratch.write("ci/Own.cfg", example("Lock.cfg"));
  scratch.write(
    "ci/c.ts",
    `import { defineConfig } from "dscheck";\nexport default defineConfig(${JSON.stringify({ checks: [check], reports: [] })});`,
  );
  expect(run("ci --config ci/c.ts --cache cache").code).toBe(0);
  scratch.write("ci/Own.cfg", example("Lock.cfg").replace("= 3", "= 2"));
  expect(run("ci --config ci/c.ts --cache cache").code).toBe(1);
});

test("init finds the modules that have a configuration", () => {
  expect(tlaStart(scratch.directory)!.config.match(/\{ spec: .*/g)).toEqual(['{ spec: "specs/MC.tla" },']);
  expect(tlaStart(join(scratch.directory, "lib"))).toBeNull();
});

test.each([
  ["describe lib/Lock.tla", 150, "there is no Lock.cfg in the same directory"],
  ["describe specs/MC.tla", 150, "specs/MC.tla:2:9: the module Lock is not found"],
  [`describe ${MODEL} --set Client={a,`, 151, "constant Client: {a, is not a valid value"],
  [`describe ${MODEL} --faults crash=1`, 151, "not supported for TLA+ specs; write the fault as an action"],
  ["describe raft --library lib", 151, "is not a TLA+ spec"],
  ["mutate specs/MC.tla", 151, "mutate does not support TLA+ specs"],
])("%s ends with %i and one line", (words, code, text) => {
  const ran = run(words);
  expect([ran.code, ran.stderr.split("\n")]).toEqual([code, [expect.stringContaining(text), ""]]);
});
