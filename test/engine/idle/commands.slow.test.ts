/** `--skip-idle` in the commands, the API and the reports. */
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { EXIT } from "../../../src/base/errors.ts";
import { dscheck, Scratch, specText } from "../../cli/binary.ts";
import { checked } from "../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

// The switch and the counter have 2 * 7 states. With all steps, any subset of the messages can be left: 2 * 127.
const spec = scratch.write(
  "pings.ts",
  specText({
    parameters: `reads: integer({ default: 0, min: 0, max: 1, meaning: "adds a goal" })`,
    model: `const nodes = m.scalarset("node", 1);
    const net = m.network("net", nodes, { kind: "bag" });
    const sent = m.cell("sent", 0);
    m.action("Send", { i: nodes }, (s, { i }) =>
      s.get(sent) < 6 && s.update(sent, (n) => n + 1).send(net, { from: i, to: i, n: s.get(sent) }));
    m.receive("Take", net, (s) => s);
    m.invariant("Few", { i: nodes }, (s, { i }) => s.mailbox(net, i).size <= s.get(sent));
    if (p.reads === 1)
      m.reachable("Drained", (s) => s.get(sent) === 4 && nodes.every((i) => s.mailbox(net, i).isEmpty()));`,
  }),
);
const UNCHECKED = "deadlocks unchecked";
const BECAUSE = "reachable Drained depends on whether a message has left the network";
const APPLIED = {
  verdict: "holds",
  states: { distinct: 14 },
  skipIdle: { applied: true, deadlockChecked: false },
};
const OFF = { verdict: "holds", states: { distinct: 254 }, skipIdle: { applied: false, because: BECAUSE } };

const check = (...words: string[]) => dscheck([spec, "--skip-idle", ...words]);
const inOneLine = (text: string): string => text.replaceAll(/\s+/g, " ");

test("the JSON report says that steps were skipped", () => {
  expect(JSON.parse(check("--format=json", "--workers", "2").stdout)).toMatchObject(APPLIED);
});

test("the verdict says why no steps were skipped", () => {
  const text = inOneLine(check("--set", "reads=1").stdout);
  expect(text).toContain(`No steps were skipped, because ${BECAUSE}.`);
  expect(text).toContain("254 distinct");
});

test.each(["markdown", "junit", "sarif", "github"])("%s says that deadlocks were not checked", (format) => {
  expect(check("--report", `${format}=-`).stdout).toContain(UNCHECKED);
});

test.each([
  { flag: "--checkpoint", reads: 0, limit: 3, restarts: false },
  { flag: "--disk", reads: 1, limit: 3, restarts: true },
  { flag: "--checkpoint", reads: 1, limit: 40, restarts: false },
])("$flag with reads=$reads resumes after $limit states", ({ flag, reads, limit, restarts }) => {
  const directory = join(scratch.directory, `saved-${reads}-${limit}`);
  const stopped = check("--set", `reads=${reads}`, flag, directory, "--max-states", `${limit}`);
  expect(stopped.stdout).toContain("STOPPED");
  const { stdout, stderr } = dscheck(["resume", directory, "--format=json"]);
  expect(JSON.parse(stdout)).toMatchObject(reads === 0 ? APPLIED : OFF);
  expect(stderr.includes("restarts")).toBe(restarts);
});

test("check() and the configuration take skipIdle", async () => {
  expect(await checked(spec, { skipIdle: true })).toMatchObject(APPLIED);
  scratch.write(
    "dscheck.config.ts",
    `import { defineConfig } from "dscheck";
    export default defineConfig({ checks: [{ spec: "pings.ts", skipIdle: true }] });`,
  );
  const { code, stdout } = dscheck(["ci"], scratch.directory);
  expect([code, inOneLine(stdout)]).toEqual([
    0,
    expect.stringMatching("14 states.*Deadlocks were NOT CHECKED"),
  ]);
});

test("TLA+, Spark and the options that need all steps are refused", () => {
  scratch.write("T.cfg", "INIT Init\nNEXT Next\n");
  const tla = scratch.write("T.tla", "---- MODULE T ----\nVARIABLE x\nInit == x = 0\nNext == x' = x\n====\n");
  for (const words of [
    [tla],
    ["spark", spec],
    [spec, "--simulate"],
    [spec, "--expect", "deadlock"],
    [spec, "--minimal-faults", "--faults", "loss=1"],
    [spec, "--dump-graph", join(scratch.directory, "graph.dot")],
  ]) {
    const { code, stderr } = dscheck([...words, "--skip-idle"]);
    expect([code, stderr]).toEqual([EXIT.option, expect.stringContaining("--skip-idle")]);
  }
});
