/** Notes: where they come from, where they are shown, and how they change an exit code. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { type CheckOptions, type CheckReport, check } from "../../../dist/index.js";
import { dscheck, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** `early` is called only in the initial state, `late` only from 50 on, and `never` in no state. */
const SPEC = scratch.write(
  "counter.ts",
  `import { defineSpec, integer } from "dscheck";
export default defineSpec({
  name: "counter",
  parameters: { top: integer({ default: 60, min: 1, max: 99 }), limit: integer({ default: 99, min: 0, max: 99 }) },
  model(m, p) {
    const x = m.cell("x", 0);
    const early = m.noteIfUnused("early", "The rule early is never used", (n: number) => n + 1);
    const late = m.noteIfUnused("late", "The rule late is never used; raise top", (n: number) => n + 1);
    if (p.top === 2) m.note("small", "The counter stops at <2>.");
    m.action("Count", (s) => {
      const n = s.get(x);
      return s.set(x, n === p.top ? 1 : n === 0 ? early(n) : n >= 50 ? late(n) : n + 1);
    });
    m.invariant("Low", (s) => s.get(x) <= p.limit);
  },
});
`,
);

const run = (...words: string[]) => dscheck(words, scratch.directory);
const idsOf = ({ notes = [] }: Pick<CheckReport, "notes">) =>
  notes.map(({ kind, name }) => `${kind}:${name}`);
const checked = (options: CheckOptions) => check(SPEC, { workers: 1, ...options });

describe("m.noteIfUnused", () => {
  test("gives a note only for a function that a whole search never calls", async () => {
    expect(await checked({})).not.toHaveProperty("notes");
    const { notes, verdict, exitCode } = await checked({ set: { top: 10 } });
    expect([verdict, exitCode]).toEqual(["in-doubt", 150]);
    expect(notes).toMatchObject([
      {
        kind: "unused",
        name: "late",
        message: "The rule late is never used; raise top",
        location: { line: 8 },
      },
    ]);
  });

  test("gives no note if the search ended early", async () => {
    expect(idsOf(await checked({ maxDepth: 5 }))).toEqual([]);
    expect(idsOf(await checked({ set: { limit: 3 } }))).toEqual([]);
  });

  test("a resumed search knows the calls that were made before its checkpoint", async () => {
    const checkpoint = join(scratch.directory, "saved");
    const options = { checkpoint, set: { top: 40 } };
    expect((await checked({ ...options, maxStates: 20 })).verdict).toBe("stopped");
    expect(idsOf(await checked({ ...options, resume: true }))).toEqual(["unused:late"]);
  });
});

describe("exit codes", () => {
  const set = { top: 2 };

  test("without strict, a note meets holds-without-warnings", async () => {
    const report = await checked({ set, strict: false, expect: "holds-without-warnings" });
    expect([report.exitCode, idsOf(report)]).toEqual([0, ["spec:small", "unused:late"]]);
  });

  test("a check fails on a note that is not allowed by its id or its kind", async () => {
    const report = await checked({ set, allowNotes: ["spec:small"] });
    expect([report.verdict, report.exitCode, report.error?.code]).toEqual(["in-doubt", 150, 150]);
    expect(idsOf(report)).toEqual(["unused:late"]);
    const allowed = await checked({ set, allowNotes: ["spec:small", "unused"] });
    expect([allowed.exitCode, allowed.error, idsOf(allowed)]).toEqual([0, null, []]);
  });

  test("a violation keeps its exit code", async () => {
    const report = await checked({ set: { top: 2, limit: 1 } });
    expect([report.exitCode, idsOf(report)]).toEqual([12, ["spec:small"]]);
  });

  test("resume keeps --allow-note", { tags: "costly" }, () => {
    const words = [
      "counter.ts",
      "--set",
      "top=40",
      "--allow-note",
      "unused:late",
      "--checkpoint",
      "strict",
      "--max-states",
      "20",
    ];
    expect(run(...words).code).toBe(152);
    expect(run("resume", "strict").code).toBe(0);
  });
});

test("every report of a check shows the notes", () => {
  const kinds = ["junit", "sarif", "markdown"];
  const reports = kinds.flatMap((kind) => ["--report", `${kind}=notes.${kind}`]);
  const { code, stdout } = run("counter.ts", "--set", "top=2", ...reports);
  const [junit, sarif, markdown] = kinds.map((kind) =>
    readFileSync(join(scratch.directory, `notes.${kind}`), "utf8"),
  );
  expect(code).toBe(150);
  expect(stdout).toContain("\nDoubt     counter.ts:9: The counter stops at <2>. [spec:small]\n");
  expect(stdout).toContain("Verdict   IN DOUBT: no violation was found, but 2 doubts fail the check.");
  expect(junit).toMatch(/name="doubt spec:small"[^>]*>\s*<failure/);
  expect(markdown).toMatch(/Doubt: counter\.ts:9: The counter stops at (?!<2>)/);
  const [{ results, invocations }] = JSON.parse(sarif).runs;
  expect(results.map(({ ruleId, level }: Record<string, string>) => [ruleId, level])).toEqual(
    Array(2).fill(["dscheck/note", "error"]),
  );
  expect(invocations[0].executionSuccessful).toBe(true);
});

test("dscheck ci applies strict and allowNotes also to cached results", () => {
  const ci = (top: string, own: string, ...flags: string[]) => {
    scratch.write(
      "dscheck.config.ts",
      `import { defineConfig } from "dscheck";
export default defineConfig({ ${top} checks: [{ spec: "counter.ts", parameters: { top: 10 }, ${own} }] });`,
    );
    const { exitCode, checks } = JSON.parse(run("ci", "--format", "json", ...flags).stdout);
    return [exitCode, checks[0].cached, idsOf(checks[0])];
  };
  expect(ci("strict: true,", 'allowNotes: ["unused:late"]')).toEqual([0, false, []]);
  expect(ci("", "")).toEqual([1, true, ["unused:late"]]);
  expect(ci("strict: true,", "")).toEqual([1, true, ["unused:late"]]);
  expect(ci("strict: true,", "strict: false")).toEqual([0, true, ["unused:late"]]);
  expect(ci("strict: false,", "", "--strict")).toEqual([1, true, ["unused:late"]]);
  expect(ci("", "", "--strict", "--allow-note", "unused")).toEqual([0, true, []]);
});

test("a resumed search still notes a sender that the spec asked for only before the checkpoint", async () => {
  const file = scratch.write(
    "sender.ts",
    `import { defineSpec } from "dscheck";
export default defineSpec({ name: "sender", model(m) {
  const nodes = m.scalarset("node", 2);
  const net = m.network("net", nodes, { kind: "bag" });
  const time = m.cell("time", 0);
  m.action("Send", { i: nodes }, (s, { i }) => s.get(time) === 0 && s.set(time, 1).send(net, { to: i }));
  m.action("Tick", (s) => s.get(time) > 0 && s.update(time, (now) => Math.min(now + 1, 500)));
  m.invariant("NoSelfSend", { i: nodes }, (s, { i }) => s.get(time) > 3 || s.mailbox(net, i, i).isEmpty());
} });`,
  );
  const options = { workers: 1, deadlock: false, checkpoint: join(scratch.directory, "asked") };
  expect((await check(file, { ...options, maxStates: 100 })).verdict).toBe("stopped");
  expect(idsOf(await check(file, { ...options, resume: true }))).toEqual(["sender:net", "slip:net"]);
});
