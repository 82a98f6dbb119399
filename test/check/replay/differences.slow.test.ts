import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { dscheck, type Ran, ROOT, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const run = (...words: string[]): Ran => dscheck(words, scratch.directory);

/** A sender numbers its messages, and the receiver keeps the last number. */
function writeSpec({ number = "count + 1", kept = "{ last: number, twice: 2 * number }" } = {}): void {
  scratch.write(
    "spec.ts",
    `import { defineSpec, value } from "dscheck";
    export default defineSpec({ name: "numbers", parameters: {}, model(m) {
      const nodes = m.orderedIds("node", 2);
      const sent = m.cell("sent", 0);
      const seen = m.cell("seen", value({ last: 0, twice: 0 }));
      const net = m.network("net", nodes, { kind: "bag" });
      m.action("Send", (s) => {
        const count = s.get(sent);
        if (count === 2) return;
        return s.set(sent, count + 1).send(net, { type: "Number", from: nodes[0], to: nodes[1], number: ${number} });
      });
      m.receive("Keep", net, "Number", (s, { number }) => s.set(seen, value(${kept})));
      m.final("Any", () => true);
      m.invariant("Small", (s) => s.get(seen).last < 2);
    } });`,
  );
}

beforeAll(() => {
  writeSpec();
  expect(run("spec.ts", "--report", "json=trace.json", "--report", "itf=trace.itf.json").code).toBe(12);
});

describe.each(["trace.json", "trace.itf.json"])("%s on a changed spec", (file) => {
  test("names the value that differs, and follows the steps when asked to", () => {
    writeSpec({ kept: "{ last: number, twice: 3 * number }" });
    const { code, stderr } = run("replay", file);
    expect(code).toBe(1);
    expect(stderr).toMatch(
      /: step 3, Keep.*: seen\.twice: the trace has 4, but the spec gives 6; replay with --steps-only to follow the steps and ignore the recorded values\n$/,
    );
    const followed = run("replay", file, "--steps-only");
    expect(followed.code).toBe(0);
    expect(followed.stdout.replaceAll(/\s+/g, " ")).toMatch(
      /with --steps-only\. .* Differs step 3, seen\.twice: the trace has 4, but the spec gives 6 Claim violated:Small: met/,
    );
  });

  test("delivers the nearest message, and does not meet a claim that the change has made false", () => {
    writeSpec({ number: "count === 0 ? 1 : 0" });
    const { code, stdout } = run("replay", file, "--steps-only", "--format", "json");
    const { differences, expected, command } = JSON.parse(stdout);
    expect([code, expected.met, command]).toEqual([1, false, `npx dscheck replay ${file} --steps-only`]);
    expect(differences).toContainEqual({
      step: 3,
      path: "message.number",
      recorded: "2",
      now: expect.stringMatching(/^[01]$/),
    });
  });
});

test("a report of an earlier release must still fit a spec that is not packaged", () => {
  const report = JSON.parse(readFileSync(`${scratch.directory}/trace.json`, "utf8"));
  scratch.write("old.json", JSON.stringify({ ...report, dscheck: "0.1.0" }));
  writeSpec({ kept: "{ last: number + 1, twice: 2 * number }" });
  expect(run("replay", "old.json")).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("seen.last: the trace has 2, but the spec gives 3;"),
  });
});

test("a report of an earlier release is followed by its steps if the spec imports a packaged module", () => {
  const module = JSON.stringify(join(ROOT, "specs/raft/server.ts"));
  scratch.write("spec.ts", `import ${module};\n${readFileSync(join(scratch.directory, "spec.ts"), "utf8")}`);
  expect(run("replay", "old.json")).toMatchObject({
    code: 0,
    stdout: expect.stringContaining("with --steps-only."),
  });
});

test("the traces of a check with an added fault replay", () => {
  writeSpec();
  const reports = ["json=added.json", "itf=added.itf.json", "scenario=added.yaml"];
  expect(
    run("spec.ts", "--faults", "duplication=1", ...reports.flatMap((one) => ["--report", one])).code,
  ).toBe(12);
  for (const file of ["added.json", "added.itf.json", "added.yaml"])
    expect(run("replay", file)).toMatchObject({ code: 0, stderr: "" });
  expect(run("replay", "added.json", "--faults", "duplication=2").stderr).toContain("duplication");
});

test("--steps-only is refused for a scenario", () => {
  scratch.write("steps.yaml", "spec: spec.ts\nsteps: [Send]\n");
  expect(run("replay", "steps.yaml", "--steps-only")).toEqual({
    code: 151,
    stdout: "",
    stderr:
      "dscheck: --steps-only has no effect on the scenario steps.yaml, which has no recorded values to ignore; remove the option\n",
  });
});
