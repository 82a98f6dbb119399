/** 1.0.0 named the ids of both "broker" and "bookie" b1 and b2. It wrote the files in `same-initial`. */
import { cpSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { dscheck, ROOT, Scratch } from "../../cli/binary.ts";

let scratch: Scratch;
beforeEach(() => {
  scratch = new Scratch();
  cpSync(join(ROOT, "test/compat/stored/same-initial"), scratch.directory, { recursive: true });
});
afterEach(() => scratch.remove());

function run(line: string) {
  const { stdout, stderr } = dscheck([...line.split(" "), "--format", "json"], scratch.directory);
  return { report: JSON.parse(stdout), stderr };
}

test.each(["scenario.yaml", "after.yaml", "report.json", "trace.itf.json"])("%s is replayed", (file) => {
  expect(run(`replay ${file}`).report).toMatchObject({
    parameters: { "model-of": "1.0.0" },
    expected: { outcome: "violated:FewWrites", met: true },
    exitCode: 0,
  });
});

test.each(["kept", "disk"])("the search in %s continues with the names that its states contain", (directory) => {
  const { report, stderr } = run(`resume ${directory} --max-states 1000 --workers 1`);
  expect(stderr).toContain("the search continues");
  expect(report.violations[0].trace.at(-1).state.written).toBe("b1;b1;b1;b1;");
});

test("a new search has distinct names, and its scenario is replayed with them", () => {
  const { report } = run("two.ts --one-model --types off --workers 1 --report scenario=new.yaml");
  expect(report.violations[0].trace[1].action).toBe("Write(b1, bo1)");
  const { parameters, exitCode } = run("replay new.yaml").report;
  expect({ parameters, exitCode }).toEqual({ parameters: {}, exitCode: 0 });
});
