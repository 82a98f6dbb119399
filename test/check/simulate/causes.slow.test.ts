/** `--simulate --continue` on a library reports each cause once, and `--known` accepts some of them. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { dscheck, ROOT, Scratch } from "../../cli/binary.ts";
import { type CheckOptions, type CheckReport, checked } from "../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const SPEC = "test/real-code/driver/fixtures/store.ts";
const STATES = 800;
const SIMULATE = [
  SPEC,
  "--simulate",
  "--continue",
  "--max-states",
  `${STATES}`,
  "--types",
  "off",
  "--no-audit",
];

const run = (bugs: string, ...words: string[]) =>
  dscheck([...SIMULATE, "--set", `bugs=${bugs}`, "--workers", "1", ...words]);

const WALKS = { simulate: true, continue: true, audit: false };

function reportOf(bugs: string, options: CheckOptions = {}): Promise<CheckReport> {
  return checked(SPEC, { ...WALKS, maxStates: STATES, ...options, set: { bugs, ...options.set } });
}

const rowsOf = ({ findings }: CheckReport): string[] =>
  findings!.map(({ status, name }) => `${status}: ${name}`).sort();
const known = (...names: string[]): string[] => names.flatMap((name) => ["--known", name]);

const TRUNC = "TotalOrder at TRUNC";
const SNAPSHOT = "TotalOrder at DIFF with Snapshot";
const GAP = "SmallGap at Write with Snapshot";

test.each([
  [1, 1],
  [2, 2],
])(
  "two bugs of one property get the same two names with seed %s and %s workers",
  { tags: "costly" },
  async (seed, workers) => {
    const report = await reportOf("trunc,snapshot", { seed, workers });
    expect(rowsOf(report)).toEqual([`new: ${SNAPSHOT}`, `new: ${TRUNC}`]);
    expect(report.violations.map(({ steps }) => steps)).toEqual([7, 8]);
    const confirmedAt = report.findings!.map(({ seconds }) => seconds);
    expect(confirmedAt).toEqual(confirmedAt.filter((seconds) => seconds > 0).sort((a, b) => a - b));
    expect(report.exitCode).toBe(12);
  },
);

test("two bugs that fail one assertion get two names", { tags: "costly" }, async () => {
  const report = await reportOf("trunc,snapshot", { set: { asserts: true } });
  expect(rowsOf(report)).toEqual([
    "new: Deliver (the store is damaged) at DIFF with Snapshot",
    "new: Deliver (the store is damaged) at TRUNC",
  ]);
});

/** Every Sync after five writes shows a known bug. The parameter `deep` adds a failure that needs twelve writes. */
const masked = scratch.write(
  "masked.ts",
  `import { assert, defineSpec, text } from "dscheck";
export default defineSpec({ name: "masked", parameters: { deep: text({ default: "", meaning: "a bug" }) }, model(m, p) {
  const driver = () => {
    const me = { writes: 0, isLost: false, isStale: false, isCompacted: false };
    const inputs = {
      write() { me.writes++; },
      sync() { me.isLost ||= me.writes >= 5; },
      read() { me.isStale = me.writes >= 5; },
      compact() { me.isCompacted = me.writes >= 12; me.isLost ||= me.isCompacted && p.deep === "loss"; },
    };
    return { inputs, deliver() {}, view: () => ({ ...me }) };
  };
  const nodes = m.orderedIds("node", 2);
  const cluster = m.implementation("server", nodes, {
    driver, network: m.network("net", nodes, { kind: "bag" }), routine: ["Write"],
    observe(s, { after }) {
      if (after.isStale && after.writes >= 8 && p.deep === "typo") after.log.size;
      assert(!after.isStale || after.writes < 8 || p.deep !== "assertion", "two leaders");
      assert(!after.isStale, \`write \${after.writes} is stale\`);
      return s;
    },
  });
  for (const [name, limit] of Object.entries({ Write: 30, Sync: 60, Read: 5, Compact: 10 })) {
    const budget = m.budget(name.toLowerCase(), limit);
    m.action(name, { i: nodes }, (s, { i }) => cluster.input(s.spend(budget), i, name.toLowerCase()));
  }
  m.final("Any", () => true);
  m.invariant("NoLoss", { i: nodes }, (s, { i }) => !cluster.view(s, i).isLost);
} });`,
);

test.each([
  ["", []],
  ["loss", ["new: NoLoss at Compact"]],
  ["assertion", ["new: Read (two leaders)"]],
  ["typo", [expect.stringMatching(/^new: Read \(Cannot read/)]],
])("frequent known findings do not hide the deeper bug '%s'", { tags: "costly" }, async (deep, fresh) => {
  const report = await checked(masked, {
    simulate: true,
    maxStates: 3000,
    audit: false,
    set: { deep },
    known: ["NoLoss at Sync", deep === "typo" ? "Read *" : "Read (write # is stale)"],
    expect: "nothing-found",
  });
  expect(rowsOf(report).filter((row) => !row.startsWith("known"))).toEqual(fresh);
  expect(report.exitCode === 0).toBe(fresh.length === 0);
  expect(report.command!.includes("--repeat")).toBe(fresh.length > 0);
});

/** The parameter `bugs` is a list. Each new bug needs eight writes, and each old one needs two. */
const layered = scratch.write(
  "layered.ts",
  `import { defineSpec, text } from "dscheck";
export default defineSpec({ name: "layered", parameters: { bugs: text({ default: "", meaning: "bugs" }) }, model(m, p) {
  const has = (bug) => p.bugs.split(",").includes(bug);
  const driver = () => {
    const me = { writes: 0, syncedAt: 0, isLost: false };
    const inputs = {
      write() { me.writes++; },
      sync() {
        me.syncedAt = me.writes;
        me.isLost ||= has("oldLoss") && me.writes >= 2;
        if (has("oldCrash") && me.writes === 2) throw new Error("assertion failed");
      },
      compact() {
        me.isLost ||= has("newLoss") && me.writes >= 8;
        if (has("newCrash") && me.writes >= 8) throw new Error("assertion failed");
      },
    };
    return { inputs, deliver() {}, view: () => ({ ...me }) };
  };
  const nodes = m.orderedIds("node", 2);
  const network = m.network("net", nodes, { kind: "bag" });
  const cluster = m.implementation("server", nodes, { driver, network, routine: ["Write"] });
  for (const [name, limit] of Object.entries({ Write: 30, Sync: 10, Compact: 10 })) {
    const budget = m.budget(name.toLowerCase(), limit);
    m.action(name, { i: nodes }, (s, { i }) => cluster.input(s.spend(budget), i, name.toLowerCase()));
  }
  m.final("Any", () => true);
  m.invariant("NoLoss", { i: nodes }, (s, { i }) => {
    const view = cluster.view(s, i);
    return has("typo") && view.syncedAt >= 8 ? view.log.size === 0 : !view.isLost;
  });
  if (has("warn"))
    cluster.watch({ rules: { Synced: "a write is synced" }, memory: null, step(_, { input, after }, warn) {
      if (input === "write" && after.writes === 1) warn("Synced", "lazy: only in memory");
      return null;
    } });
} });`,
);

const LAZY = "Synced (lazy)";
const CRASH = "NoCrash (assertion failed)";

function layeredReport(bugs: string, options: CheckOptions = {}): Promise<CheckReport> {
  return checked(layered, { ...WALKS, maxStates: 1500, set: { bugs }, ...options });
}

test.each([
  ["an error of a property", "oldLoss", "typo", ["NoLoss at Sync"], /^NoLoss \(Cannot read.* at Sync$/],
  ["an error after a warning", "warn,oldLoss", "typo", ["*"], /^NoLoss \(Cannot read.* after Synced/],
  [
    "another harm after a warning",
    "warn,oldLoss",
    "newLoss",
    [LAZY, "NoLoss at Sync"],
    /^NoLoss at Compact after/,
  ],
  ["the same crash at another step", "oldCrash", "newCrash", [`${CRASH} at Sync`], /^NoCrash .* at Compact$/],
])("known findings do not hide %s", { tags: "costly" }, async (_, old, fresh, names, name) => {
  const options = { known: names, expect: "nothing-found" };
  const accepted = await layeredReport(old, options);
  expect([accepted.exitCode, accepted.unmatchedKnown]).toEqual([0, undefined]);
  const report = await layeredReport(`${old},${fresh}`, options);
  expect(report.exitCode).not.toBe(0);
  expect(report.findings![0]).toMatchObject({
    status: "new",
    names: expect.arrayContaining([expect.stringMatching(name)]),
  });
});

test("the verdict names the harm of a known warning, and entries from a file lose their white space", {
  tags: "costly",
}, () => {
  const words = ["--set", "warns=true", ...known("\ufeffNoGap (after a snapshot)\r")];
  const text = run("skips", ...words).stdout.replace(/\s+/g, " ");
  expect(text).toMatch(/1 new finding: "SmallGap at Write with Snapshot after NoGap \(after a snapshot\)"/);
  expect(text).not.toContain("NOT MET");
});

test("the report and the command of a warning repeat it", { tags: "costly" }, async () => {
  const report = await layeredReport("warn");
  expect(rowsOf(report)).toEqual([`warning: ${LAZY}`]);
  const replayed = dscheck(["replay", scratch.write("warning.json", JSON.stringify(report))]);
  expect(replayed.stdout).toContain("Synced");
  expect(replayed.code, replayed.stdout + replayed.stderr).toBe(0);
  const again = dscheck([...report.findings![0].command.split(" ").slice(2), "--format", "json"]);
  expect(JSON.parse(again.stdout)).toMatchObject({ findings: [{ name: LAZY }], simulation: { walks: 0 } });
});

test("a failure that needs more than another of its step is listed under it, and keeps its name and trace", {
  tags: "costly",
}, async () => {
  const report = await reportOf("late,snapshot");
  const names = ["TotalOrder at DIFF", SNAPSHOT];
  expect(report.findings).toMatchObject([{ name: names[0], names }]);
  expect(report.violations).toHaveLength(2);
  const accepted = await reportOf("late,snapshot", { known: [names[0]] });
  expect([accepted.exitCode, accepted.violations.length]).toEqual([12, 1]);
});

test("the name of a direct property has no earlier actions", { tags: "costly" }, async () => {
  expect(rowsOf(await reportOf("snapshot", { set: { direct: "TotalOrder" } }))).toEqual([
    "new: TotalOrder at DIFF",
  ]);
});

test("a misspelt name in the option direct gets a note", { tags: "costly" }, async () => {
  const { notes } = await reportOf("", { set: { direct: "TotalOder" } });
  expect(notes).toMatchObject([{ kind: "misspelt", name: "TotalOder", location: { file: SPEC } }]);
});

test("the number of a walk repeats a known finding", { tags: "costly" }, async () => {
  const report = await layeredReport("oldLoss", {
    known: ["NoLoss at *"],
    repeat: "n0,n1,n2,n3",
    expect: "nothing-found",
  });
  expect([report.exitCode, rowsOf(report)]).toEqual([0, ["known: NoLoss at Sync"]]);
});

test("with a time limit and two workers, each bug still has one report", { tags: "costly" }, async () => {
  const report = await reportOf("trunc,snapshot", { maxSeconds: 600, workers: 2 });
  expect(rowsOf(report)).toEqual([`new: ${SNAPSHOT}`, `new: ${TRUNC}`]);
  expect([report.exitCode, report.violations.length]).toEqual([12, 2]);
});

test("a known warning does not cover the violations that follow it", { tags: "costly" }, async () => {
  const warning = "NoGap (after a snapshot)";
  const report = await reportOf("skips", {
    set: { warns: true },
    known: [warning, `SmallGap * after ${warning}`],
  });
  expect(report.findings).toMatchObject([{ name: warning, status: "new" }]);
  expect(report.violations.map(({ property }) => property)).toEqual(["NoLoss"]);
});

test("a known finding does not hide a bug of the same property and step that needs less", {
  tags: "costly",
}, async () => {
  const report = await reportOf("diff,snapshot", { known: [SNAPSHOT] });
  expect(rowsOf(report)).toEqual(["new: TotalOrder at DIFF"]);
  expect([report.exitCode, report.unmatchedKnown]).toEqual([12, [SNAPSHOT]]);
});

test("one bug that violates two properties is one finding, and a known violation does not cover the other", {
  tags: "costly",
}, async () => {
  const report = await reportOf("skips", { known: [GAP] });
  expect(report.findings).toMatchObject([
    {
      name: GAP,
      status: "new",
      names: [GAP, `NoLoss at Write with Snapshot after ${GAP}`],
      violates: ["NoLoss", "SmallGap"],
    },
  ]);
  expect(report.violations.map(({ property }) => property)).toEqual(["NoLoss"]);
});

test("a harm is named after the warning in its trace, and its command gives the same name", {
  tags: "costly",
}, async () => {
  const report = await reportOf("skips", { set: { warns: true } });
  const finding = { name: "NoGap (after a snapshot)", status: "new" };
  expect(report.findings).toMatchObject([{ ...finding, violates: ["SmallGap", "NoLoss"] }]);
  const again = dscheck([...report.findings![0].command.split(" ").slice(2), "--format", "json"]);
  expect(JSON.parse(again.stdout).findings).toMatchObject([finding]);
});

test("a run with only known findings passes, names them in other formats too, and writes their scenarios", {
  tags: "costly",
}, () => {
  const file = (name: string): string => join(scratch.directory, name);
  const kinds = ["scenario", "junit", "markdown", "sarif"];
  const reports = kinds.flatMap((kind) => ["--report", `${kind}=${file(`out.${kind}`)}`]);
  const listed = known("TotalOrder at T*", "Repaired at Write");
  const { code, stdout } = run("trunc", ...listed, "--expect", "nothing-found", ...reports);
  const text = stdout.replace(/\s+/g, " ");
  expect(code, stdout).toBe(0);
  expect(text).toContain(
    `NOTHING NEW was found by simulation: no verdict. The library still has 1 KNOWN finding: "${TRUNC}".`,
  );
  expect(text).toContain('Listed as known, but NOT MET: "Repaired at Write".');
  expect(text).toContain(`Findings status steps name 1 known 7 ${TRUNC}`);
  for (const kind of kinds.slice(1)) expect(readFileSync(file(`out.${kind}`), "utf8"), kind).toContain(TRUNC);
  expect(readFileSync(file("out.junit"), "utf8")).not.toContain("<failure");
  const scenario = scratch.write("trunc.yaml", readFileSync(file("out.scenario"), "utf8"));
  expect(dscheck(["replay", scenario]).code).toBe(0);
});

test("ci fails only the check with a new finding", { tags: "costly" }, () => {
  const check = {
    spec: join(ROOT, SPEC),
    simulate: true,
    maxStates: STATES,
    known: [TRUNC],
    types: "off",
    audit: false,
  };
  const checks = ["trunc", "trunc,snapshot"].map((bugs) => ({ ...check, parameters: { bugs } }));
  scratch.write(
    "dscheck.config.ts",
    `import { defineConfig } from "dscheck"; export default defineConfig(${JSON.stringify({ checks })});`,
  );
  const { code, stdout } = dscheck(["ci", "--workers", "1"], scratch.directory);
  expect(code).not.toBe(0);
  expect(stdout.replace(/\s+/g, " ")).toMatch(
    /ok .* nothing new.* 1 KNOWN finding.* FAILED .* new finding: "TotalOrder at DIFF with Snapshot"/,
  );
});

test("--known is refused without a library", () => {
  const { code, stderr } = dscheck(["specs/first/lock-service.ts", "--simulate", ...known("Any")]);
  expect([code, stderr]).toEqual([151, expect.stringContaining("has no m.implementation")]);
});
