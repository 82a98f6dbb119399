/** `dscheck drive`: the counterexample of a model, on a library with and without the bug. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { dscheck, inNewProcess, ROOT, Scratch } from "../../cli/binary.ts";
import { IS_WINDOWS } from "../../support/platform.ts";
import { stillRunning } from "../driver/processes.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const FIXTURES = join(ROOT, "test/real-code/driver/fixtures");
const [SCRIPT, REPORT, CRASH] = ["trace.jsonl", "report.json", "crash.jsonl"].map((name) =>
  join(scratch.directory, name),
);
const linesOf = (file: string): string[] => readFileSync(file, "utf8").trim().split("\n");

beforeAll(() => {
  const reports = ["--report", `script=${SCRIPT}`, "--report", `json=${REPORT}`];
  dscheck(
    ["election.ts", "--set", "as=model", "--set", "flaw=forgets", "--faults", "restart=1", ...reports],
    FIXTURES,
  );
  dscheck(
    ["election.ts", "--set", "as=model", "--set", "flaw=panics", "--report", `script=${CRASH}`],
    FIXTURES,
  );
});

function drive(trace: string, flaw: string, { map = "map.ts", environment = {}, run = dscheck } = {}) {
  const { code, stdout, stderr } = run(
    ["drive", trace, "--driver", `node driver.mjs ${flaw}`, "--map", map],
    FIXTURES,
    environment,
  );
  return [code, (stdout.split("Verdict")[1] ?? stderr).replace(/\s+/g, " ").trim()];
}

test("a script has the kind of each fault, and the step whose assertion fails", () => {
  expect(linesOf(SCRIPT).flatMap((line) => JSON.parse(line).faultKind ?? [])).toEqual(["restart"]);
  expect(JSON.parse(linesOf(CRASH)[0]).failure.step).toMatchObject({
    step: 3,
    action: "Deliver",
    node: "n1",
    received: [{ from: "n2", to: "n1", message: { type: "Grant" } }],
  });
});

test("the faulty library reproduces the failure, from a script or a JSON report", { tags: "costly" }, () => {
  const saved = scratch.write("saved.jsonl", `\ufeff${linesOf(SCRIPT).join("\r\n\r\n")}`);
  for (const trace of [saved, REPORT])
    expect(drive(trace, "forgets")).toEqual([12, "REPRODUCED at step 7 of 7: two nodes lead."]);
});

test("the correct library cannot follow, or takes all steps", { tags: "costly" }, () => {
  expect(drive(SCRIPT, "none")).toEqual([
    16,
    expect.stringMatching(/^CANNOT FOLLOW at step \d of 7: n\d has sent no Grant/),
  ]);
  expect(drive(CRASH, "none")).toEqual([0, "NOT REPRODUCED: the library took all steps, and did not fail."]);
});

test("a crash reproduces the failure only if the map expects its text", { tags: "costly" }, () => {
  expect(drive(CRASH, "panics")).toEqual([
    12,
    expect.stringContaining("step 3 of 3: the library aborted at n1"),
  ]);
  expect(drive(SCRIPT, "aborts")).toEqual([12, expect.stringContaining("Assertion `term > 0' failed")]);
  expect(drive(SCRIPT, "panics")).toEqual([
    78,
    expect.stringContaining("the map does not expect this crash"),
  ]);
  expect(drive(CRASH, "aborts")).toEqual([
    78,
    expect.stringContaining("Its standard error ends with: delivering | voter.c"),
  ]);
});

test.skipIf(IS_WINDOWS)(
  "a driver that hangs is an error, and is killed with its children",
  { tags: "costly" },
  async () => {
    const environment = { PIDS: scratch.write("pids", ""), SECONDS_MAX: "5" };
    expect(drive(SCRIPT, "hangs", { environment, run: inNewProcess })).toEqual([
      78,
      expect.stringContaining("gave no answer for 5 s"),
    ]);
    await expect.poll(() => stillRunning(environment.PIDS), { timeout: 30_000 }).toEqual([]);
  },
);

test("each driver process gets an empty scratch directory of its own, which is removed", () => {
  const environment = { SCRATCHES: scratch.write("scratches", "") };
  expect(drive(SCRIPT, "forgets", { environment, run: inNewProcess })[0]).toBe(12);
  const seen = new Map<string, string[]>(linesOf(environment.SCRATCHES).map((line) => JSON.parse(line)));
  expect([...seen.values()]).toEqual([[], [], []]);
  expect([...seen.keys()].filter(existsSync)).toEqual([]);
});

test("a map can drop a message, and can read what a step of the trace sends and changes", () => {
  const map = scratch.write(
    "dropping.ts",
    `export default { properties: { OneLeader: () => null }, actions: { Restart: null, Deliver: null,
      Timeout(cluster, { node, sent, changed }) {
        cluster.input(node, "timeout");
        cluster.drop(cluster.inFlight[0]);
        const counts = [sent.length, cluster.inFlight.length, cluster.steps.length];
        cluster.cannotFollow(counts + " " + Object.keys(changed).some((path) => path.endsWith(".term")));
      } } };`,
  );
  expect(drive(SCRIPT, "none", { map })).toEqual([16, "CANNOT FOLLOW at step 1 of 7: 2,1,1 true."]);
});

test("an incomplete map or a truncated script is refused", { tags: "costly" }, () => {
  const map = (name: string, text: string) => ({ map: scratch.write(name, `export default ${text};`) });
  const actions = "actions: { Timeout: null, Deliver: null, Restart: null }";
  expect(drive(SCRIPT, "none", map("a.ts", "{ actions: { Timeout: null } }"))).toEqual([
    150,
    expect.stringContaining('"actions" has no entry for Deliver'),
  ]);
  expect(drive(SCRIPT, "none", map("b.ts", `{ ${actions} }`))).toEqual([
    150,
    expect.stringContaining("how to recognize a failure of OneLeader"),
  ]);
  expect(
    drive(SCRIPT, "none", map("c.ts", `{ ${actions}, properties: { OneLeader: () => false } }`)),
  ).toEqual([150, expect.stringContaining("must return a description or null")]);
  const truncated = scratch.write("truncated.jsonl", linesOf(SCRIPT).slice(0, -1).join("\n"));
  expect(drive(truncated, "none")).toEqual([151, expect.stringContaining("the script is damaged")]);
});

test("reproduce --real names a missing toolchain, and the bugs that have drivers", () => {
  const { code, stderr } = dscheck(["reproduce", "et-7331", "--real"], ROOT, {
    PATH: scratch.directory,
  });
  expect([code, stderr.split("\n").at(-2)]).toEqual([
    153,
    "dscheck: et-7331 --real needs Go 1.27 or later; go was not found",
  ]);
  expect(dscheck(["reproduce", "zk-1419", "--real"]).stderr).toMatch(
    /no driver for zk-1419; it has drivers for .*et-7331/,
  );
});

test("a driver that answers too early is refused, and a try in the map cannot hide a driver's end", {
  tags: "costly",
}, () => {
  expect(drive(SCRIPT, "early")).toEqual([78, expect.stringContaining("answered too early")]);
  const map = scratch.write(
    "catching.ts",
    `export default { properties: { OneLeader: () => null }, actions: { Timeout: "timeout", Restart: null,
      Deliver(cluster) { try { cluster.deliver(cluster.inFlight[0]); } catch {} } } };`,
  );
  expect(drive(SCRIPT, "ends", { map })[0]).toBe(78);
});

test("a trace that does not start from fresh nodes, or has other parties, needs more of the map", () => {
  const [header, ...steps] = linesOf(SCRIPT);
  const changed = (fields: object) =>
    scratch.write(
      "changed.jsonl",
      [JSON.stringify({ ...JSON.parse(header!), ...fields }), ...steps].join("\n"),
    );
  expect(drive(changed({ prepared: true }), "forgets")).toEqual([
    150,
    expect.stringContaining('add "start"'),
  ]);
  const idSets = { node: ["n1", "n2", "n3"], client: ["c1"] };
  expect(drive(changed({ idSets }), "forgets")).toEqual([150, expect.stringContaining('"nodes" must name')]);
});

test.each([
  ["an async start", "async start() {}, properties: { OneLeader: () => null }", "must not be async"],
  ["a check that throws inside a try", "properties: { OneLeader: () => JSON.parse('') }", "SyntaxError"],
])("%s is an error, and no pass", (_, fields, message) => {
  const actions =
    'Timeout(cluster) { try { cluster.input("n1", "timeout"); } catch {} }, Restart: null, Deliver: null';
  const map = scratch.write("wrong.ts", `export default { ${fields}, actions: { ${actions} } };`);
  expect(drive(SCRIPT, "none", { map })).toEqual([150, expect.stringContaining(message)]);
});

test("the JSON report of a spec with m.startAfter needs a start too", () => {
  const text = readFileSync(join(FIXTURES, "election.ts"), "utf8")
    .replace('"./voter.mjs"', JSON.stringify(join(FIXTURES, "voter.mjs")))
    .replace('m.final("Quiet"', 'm.startAfter(["Timeout(n1)"]); m.final("Quiet"');
  const words = ["--set", "as=model", "--set", "flaw=forgets", "--faults", "restart=1", "--format", "json"];
  const { stdout } = dscheck([scratch.write("later.ts", text), ...words], FIXTURES);
  expect(drive(scratch.write("later.json", stdout), "forgets")).toEqual([
    150,
    expect.stringContaining('add "start"'),
  ]);
});
