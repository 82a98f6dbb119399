/** `dscheck ci --base`: the list of changes, a weaker gate, and the changed code that no check ran. */
import { join } from "node:path";
import { expect, test } from "vitest";
import type { OutlineChange } from "../../../../src/changes/diff/outline/change.ts";
import type { Ran } from "../../../cli/binary.ts";
import { configOf, LARGE, OVERFLOWING, QUEUE, queueRepository, SMALL, unwrapped } from "../queue.ts";
import type { Repository } from "../repository.ts";

const BASE = ["--base", "main"];
const LOST = "! changed mistake queue.ts:10 no longer caught";
const GITHUB = { GITHUB_ACTIONS: "true" };

/** "!" marks a change that may weaken the gate. */
function changesIn(repository: Repository): string[] {
  const { changes } = JSON.parse(repository.ci([...BASE, "--format", "json"]).stdout) as {
    changes: OutlineChange[];
  };
  return changes.map(({ isWeaker, change, kind, name, detail }) =>
    `${isWeaker ? "! " : ""}${change} ${kind} ${name} ${detail}`.trim(),
  );
}

test.each([
  ["size <= 2", "size <= 9", ["! changed property Fits through fits", LOST]],
  ['"Fits"', '"Short"', ["changed property Short renamed from Fits"]],
  [
    '"Fits", (s) => fits',
    '"Short", (s) => true || fits',
    [LOST, "! removed property Fits", "added property Short"],
  ],
  ["s.set(size, 0)", "s.set(size, 1)", ["changed action TakeTwo"]],
  ["default: 3", "default: 2", [LOST, "! changed bound requests 3 -> 2"]],
  ["p.requests)", "p.requests - 1)", [LOST, "! changed bound arrivals 3 -> 2"]],
  ["m.invariant", 'm.constraint("Few", (s) => s.get(size) < 3); $&', ["! added constraint Few"]],
  ["const fits", "export const s = 1; $&", []],
  [/\n/g, " // a comment\r\n\r\n", []],
])("an edit of the spec from %s to %j is listed", (from, to, expected) => {
  const repository = queueRepository([LARGE]);
  repository.write("queue.ts", QUEUE.replace(from, to));
  expect(changesIn(repository)).toEqual(expected);
});

test.each([
  [{ name: "big" }, ['changed option name "large" -> "big"']],
  [
    { parameters: { requests: 4 }, maxSeconds: 50 },
    ["changed bound requests 3 -> 4", "added bound maxSeconds 50"],
  ],
  [{ skipProperties: ["Fits"] }, ["! removed property Fits no longer checked"]],
  [
    { deadlock: false, allow: { neverEnabled: ["Put"] } },
    ["! added option deadlock false", "! added allowance Put allow.neverEnabled"],
  ],
])("the new fields %j of a check are listed", (fields, expected) => {
  const repository = queueRepository([LARGE]);
  repository.write("dscheck.config.ts", configOf([{ ...LARGE, ...fields }]));
  expect(changesIn(repository)).toEqual(expected);
});

test("indirect ways to weaken a spec are listed", () => {
  const repository = queueRepository([LARGE]);
  const specWith = (isWeak: boolean): string => {
    const limit = isWeak ? 9 : 3;
    const added = `m.network("net", m.scalarset("node", 2), { kind: "${isWeak ? "fifo" : "bag"}" });
      const seen = m.history("seen", 0, (n) => n % ${limit});
      m.invariant("Seen", (s) => s.get(seen) < 3);
      const table = { Listed: (s) => s.get(size) < ${limit}, Same: (s) => s.get(size) < 4 };
      for (const [name, holds] of Object.entries(table)) m.invariant(name, holds);
      const always = (name, holds) => m.invariant(name, holds);
      always("Wrapped", (s) => s.get(size) < ${limit});
      m.action("Look", (s) => { ${isWeak ? "" : 'assert(s.get(size) < 3, "few");'} return s; });
      m.action("Wait", (s) => ${isWeak ? "s.spend(arrivals)" : "s"});
      m.fair("weak", "Put", { per: "${isWeak ? "instance" : "action"}" });`;
    return QUEUE.replace("{ defineSpec", "{ assert, defineSpec").replace("m.invariant", `${added} $&`);
  };
  repository.write("queue.ts", specWith(false));
  repository.commit("more checks");
  repository.write("queue.ts", specWith(true));
  expect(changesIn(repository).sort()).toEqual([
    "! changed action Look fewer assertions",
    "! changed action Wait a further budget or bound",
    "! changed fairness Put",
    "! changed network net bag -> fifo",
    "! changed property Listed",
    "! changed property Seen through seen",
    "! changed property Wrapped",
  ]);
});

test("a lower fault budget and a removed scenario weaken the gate", () => {
  const repository = queueRepository([LARGE]);
  repository.write("queue.ts", QUEUE.replaceAll("integer", "faultBudget").replace("min: 1, max: 9, ", ""));
  repository.write("a.yaml", "spec: queue.ts\nsteps: [Put]\nexpect: holds\n");
  repository.write("dscheck.config.ts", configOf([{}], { scenarios: ["a.yaml"] }));
  repository.commit("faults");
  repository.write("dscheck.config.ts", configOf([{ faults: { requests: 2 } }]));
  expect(changesIn(repository)).toEqual(["! changed fault requests 3 -> 2", "! removed scenario a.yaml"]);
});

test("an edited definition of TLA+ changes the property that uses it", () => {
  const repository = queueRepository([{ spec: "Bit.tla" }]);
  const bit = (limit: number): string =>
    `---- MODULE Bit ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == x' = 1 - x \\* ${limit}\nLimit == ${limit}\nLow == x < Limit\n====\n`;
  repository.write("Bit.tla", bit(2));
  repository.write("Bit.cfg", "INIT Init\nNEXT Next\nINVARIANT Low\n");
  repository.commit("bit");
  repository.write("Bit.tla", bit(3));
  expect(changesIn(repository)).toEqual(["! changed property Low through Limit"]);
});

test("a weaker gate comes first in the log and the summary, and fails only with --fail-on-weaker", {
  tags: "costly",
}, () => {
  const repository = queueRepository([LARGE, SMALL]);
  expect(repository.ci([...BASE, "--fail-on-weaker"]).code).toBe(0);
  repository.write("dscheck.config.ts", configOf([LARGE]));
  const warned = repository.ci(BASE, GITHUB);
  expect(warned.stdout).toMatch(/^Changes since main\nWEAKER {2}removed check small\n/);
  expect(warned.stdout).toMatch(/^::warning file=dscheck\.config\.ts,.*::removed check small$/m);
  expect(warned.code).toBe(0);
  expect(repository.read("dscheck-report/summary.md")).toMatch(
    /^# .*may weaken the gate\n\nChanges since main:\n\n- \*\*Weaker:\*\* removed check small\n/,
  );
  const refused = repository.ci([...BASE, "--fail-on-weaker", "--format", "json"], GITHUB);
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringMatching(/^::error .*removed check small/) });
  expect(JSON.parse(refused.stdout)).toMatchObject({ verdict: "weaker" });
  expect(repository.ci(["--fail-on-weaker"]).code).toBe(151);
  expect(repository.ci(["--fail-on-weaker"], { GITHUB_BASE_REF: "gone" }).code).toBe(151);
});

test("only the changed branches that no check ran are annotated, also from the cache", {
  tags: "costly",
}, () => {
  const repository = queueRepository([SMALL, LARGE]);
  const old = QUEUE.replace("      if", "      if (s.get(size) === 7) return;\n$&");
  repository.write("queue.ts", old);
  repository.commit("a branch that never runs");
  const added =
    "if (s.get(size) === 0) return s.set(size, 1).spend(arrivals);\nif (s.get(size) === 8)\n  return s.set(size, 0);\n";
  repository.write("queue.ts", old.replace("      if", `${added}$&`));
  for (const end of ["as expected\n", "2 from the cache\n"]) {
    const { code, stdout } = repository.ci(BASE, GITHUB);
    expect(stdout).toContain(end);
    expect(stdout.match(/^::\w+ file=.*?,line=\d+/gm)).toEqual(["::warning file=queue.ts,line=12"]);
    expect(stdout).toContain("No check ran the changed code at queue.ts:12.");
    expect(code).toBe(0);
  }
});

test("a result that was cached without a base is not taken for a measurement", () => {
  const repository = queueRepository([LARGE]);
  repository.write("queue.ts", QUEUE.replace(">= 2", "> 1"));
  repository.ci();
  expect(unwrapped(repository.ci(BASE).stdout)).toContain("The changed code that ran is unknown for large");
});

test("a step that differs from the base is blamed only if it is a cause, and its action is not new", {
  tags: "costly",
}, () => {
  const repository = queueRepository([LARGE]);
  const logOf = (spec: string): string => {
    repository.write("queue.ts", spec);
    const { code, stdout } = repository.ci(BASE);
    expect(code).toBe(1);
    return unwrapped(stdout);
  };
  expect(logOf(OVERFLOWING)).toContain("Step 3, Put, is the first that differs");
  expect(logOf(OVERFLOWING.replace('"Put"', '"Add"'))).not.toContain("differs");
  const endless = 'm.eventually("Never", () => false); m.fair("weak", "Put"); m.final("Any", () => true); $&';
  const stalled = logOf(QUEUE.replace("+ 1", "+ 2").replace("m.invariant", endless));
  expect(stalled).toContain("Never never becomes true");
  expect(stalled).not.toMatch(/declared fair|Declare an action fair/);
  expect(stalled).not.toContain("differs");
});

test("missing fairness is named with a caution", () => {
  const repository = queueRepository([LARGE]);
  const waiting = `const done = m.cell("done", false);
    m.action("Finish", (s) => s.set(done, true));
    m.fair("weak", "Put");
    m.final("Any", () => true);
    m.eventually("Finished", (s) => s.get(done)); $&`;
  repository.write("queue.ts", QUEUE.replace("m.invariant", waiting));
  const log = unwrapped(repository.ci(BASE).stdout);
  expect(log).toContain("Cause Finish is not declared fair.");
  expect(log).toContain("Declare an action fair only if the real system must take it");
});

test("a moved spec and its scenario are compared with their former versions, also in a hook", () => {
  const repository = queueRepository([{}]);
  const old = QUEUE.replace("      if", "      if (s.get(size) === 7) return s.set(size, 0);\n$&");
  const layOut = (spec: string, text: string, scenario: string, specFromScenario: string): void => {
    repository.write(spec, text);
    repository.write(scenario, `spec: ${specFromScenario}\nsteps: [Put]\nexpect: holds\n`);
    repository.write("dscheck.config.ts", configOf([{ spec }], { scenarios: [scenario] }));
  };
  layOut("queue.ts", old, "a.yaml", "queue.ts");
  repository.commit("a branch that never runs");
  repository.git("rm", "queue.ts", "a.yaml");
  layOut("models/line.ts", old.replace("<= 2", "<= 9"), "models/a.yaml", "line.ts");
  const { stdout } = repository.ci(BASE, { GIT_DIR: join(repository.directory, ".git") });
  expect(stdout.split("\n\n")[0].split("\n")).toEqual([
    "Changes since main",
    "        changed property Fits in models/line.ts: through fits",
    "        changed file models/a.yaml: moved from a.yaml",
    "        changed file models/line.ts: moved from queue.ts",
  ]);
  expect(stdout).toContain("WEAKER  changed property Fits in models/line.ts: through fits.");
  expect(stdout).toContain("2 of 2 checks as expected");
  expect(stdout).not.toContain("No check ran");
});

/** Runs the gate as the workflow of `init` does. */
function onEvent(repository: Repository, event: object): Ran {
  repository.write("event.json", JSON.stringify(event));
  const environment = { ...GITHUB, GITHUB_BASE_REF: "main", GITHUB_EVENT_PATH: "event.json" };
  return repository.ci(["--weaker-label", "weaker-gate"], environment);
}

const pullRequest = (...names: string[]) => ({ pull_request: { labels: names.map((name) => ({ name })) } });

test("a pull request that weakens the gate fails without the label, which the failure names", {
  tags: "costly",
}, () => {
  const repository = queueRepository([LARGE, SMALL]);
  repository.write("dscheck.config.ts", configOf([LARGE]));
  const { code, stdout } = onEvent(repository, pullRequest("no-weaker-gate"));
  expect(code).toBe(1);
  expect(stdout).toContain('FAILED\nTo accept a weaker gate, add the label "weaker-gate"');
  expect(stdout).toMatch(/^::error .*removed check small%0A.*"weaker-gate"/m);
  expect(repository.read("dscheck-report/summary.md")).toContain("add the label");
  expect(onEvent(repository, pullRequest("Weaker-Gate"))).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/^::warning .*removed check small/m),
  });
  expect(onEvent(repository, { ref: "refs/heads/main" }).code).toBe(0);
  expect(repository.ci(["--weaker-label", "a"], { GITHUB_EVENT_PATH: "" }).code).toBe(151);
});

test("a new gate needs no label, unless it takes the place of another configuration", () => {
  const repository = queueRepository([LARGE]);
  const afterMove = (from: string, to: string): Ran => {
    repository.git("clean", "--force");
    repository.git("mv", from, to);
    repository.commit("move");
    repository.write("dscheck.config.ts", configOf([LARGE]));
    return onEvent(repository, pullRequest());
  };
  expect(afterMove("dscheck.config.ts", "dscheck.config.js")).toMatchObject({
    code: 151,
    stderr: expect.stringContaining('add the label "weaker-gate"'),
  });
  expect(afterMove("dscheck.config.js", "notes.txt").code).toBe(0);
});
