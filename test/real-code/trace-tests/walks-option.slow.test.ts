/** `--simulate --walks`: passing walks as files. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { BINARY, cleanEnvironment, dscheck, Scratch } from "../../cli/binary.ts";
import { NO_SIGNALS } from "../../support/platform.ts";
import { BACKUP, COUNTER, passingTraces, specWith } from "./specs.ts";

const REPORTS = ["--report", "itf=t.itf.json", "--report", "script=t.jsonl"];

function newDirectory(): string {
  const scratch = new Scratch();
  onTestFinished(() => scratch.remove());
  return scratch.directory;
}

function withWalks(spec: string, count: string, directory: string, ...words: string[]) {
  return dscheck([spec, "--simulate", "--workers", "1", "--walks", count, ...words], directory);
}

test("each walk is written in both formats, has the steps of passingTraces, and can be replayed", async () => {
  const directory = newDirectory();
  const { code, stderr } = withWalks(BACKUP, "2", directory, ...REPORTS, "--seed", "5");
  expect(stderr).toContain(
    "wrote t-walk-N.itf.json and t-walk-N.jsonl for N from 1 to 2; they cover every action and goal",
  );
  expect([code, stderr.includes("counterexample")]).toEqual([0, false]);
  const { steps } = (await passingTraces(BACKUP, { walks: 2, seed: 5 })).traces[1];
  const read = (name: string) => readFileSync(join(directory, name), "utf8");
  const [header, ...lines] = read("t-walk-2.jsonl")
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
  expect(header).toMatchObject({ steps: steps.length, expect: null, failure: null });
  expect(lines.map(({ text }) => text)).toEqual(steps.map(({ text }) => text));
  const itf = JSON.parse(read("t-walk-2.itf.json"));
  expect(itf["#meta"].status).toBe("ok");
  expect(itf.states.map((state: Record<string, unknown>) => state["mbt::actionTaken"])).toEqual([
    "init",
    ...steps.map(({ action }) => action),
  ]);
  expect(dscheck(["replay", "t-walk-2.itf.json"], directory)).toMatchObject({ code: 0 });
});

test("the walks of an earlier run are removed, and missed actions are named", () => {
  const directory = newDirectory();
  const spec = specWith(`${COUNTER} m.action("Never", () => undefined);`);
  withWalks(spec, "9", directory, "--report", "script=t.jsonl", "--max-depth", "5");
  const { stderr } = withWalks(spec, "4", directory, "--report", "script=t.jsonl", "--max-depth", "5");
  expect(stderr).toContain("from 1 to 4; they miss the action Never");
  expect(readdirSync(directory).filter((name) => name.includes("walk"))).toHaveLength(4);
});

test("a spec that fails gets its counterexample, and no walk", () => {
  const directory = newDirectory();
  const spec = specWith(`${COUNTER} m.invariant("Low", (s) => s.get(count) < 3);`);
  const { code, stderr } = withWalks(spec, "50", directory, "--report", "script=t.jsonl");
  expect([code, stderr]).toEqual([12, "dscheck: the spec fails, so no walk was written\n"]);
  expect(readdirSync(directory).filter((name) => name.endsWith(".jsonl"))).toEqual(["t.jsonl"]);
});

test("a failure that only a written walk meets fails the command", () => {
  const spec = specWith(`
    const picks = m.cell("picks", List());
    m.action("Pick", { n: [...Array(30).keys()] }, (s, { n }) => s.get(picks).size < 9 && s.set(picks, s.get(picks).push(n)));
    m.final("Full", () => true);
    m.invariant("Low", (s) => s.get(picks).size < 9 || s.get(picks).last() !== 29);`);
  const { code, stderr } = withWalks(spec, "300", newDirectory(), ...REPORTS, "--max-states", "1");
  expect(stderr).toContain("Low fails in the spec itself");
  expect(code).toBe(12);
});

test.each([
  [["--walks", "2", ...REPORTS], "--walks has no effect without --simulate"],
  [["--simulate", "--walks", "2"], "--walks has no effect without a format"],
  [
    ["--simulate", "--walks", "many", ...REPORTS],
    '--walks: expected a whole number from 1 to 1000000, got "many"',
  ],
])("%j is refused", (words, message) => {
  const { code, stderr } = dscheck([BACKUP, ...words], newDirectory());
  expect(stderr).toContain(message);
  expect(code).toBe(151);
});

describe("limits", () => {
  const HANGS = `const count = m.cell("count", 0);
    m.action("Up", (s) => { while (s.get(count) === 3); return s.set(count, s.get(count) + 1); });`;

  test("--max-seconds names an action that does not return", { tags: "costly" }, () => {
    const { code, stderr } = withWalks(
      specWith(HANGS),
      "2",
      newDirectory(),
      ...REPORTS,
      "--max-seconds",
      "5",
    );
    expect(stderr).toContain("stopped at --max-seconds 5, because action Up did not return");
    expect(code).toBe(152);
  });

  test("--max-seconds ends the writing, and is no pass", () => {
    const limit = ["--max-seconds", "0.5", "--expect", "nothing-found"];
    const { code, stderr } = withWalks(BACKUP, "1000000", newDirectory(), ...REPORTS, ...limit);
    expect(stderr).toMatch(
      /stopped at --max-seconds 0.5; raise the limit, or lower --walks. The command wrote/,
    );
    expect(code).toBe(152);
  });

  test.skipIf(NO_SIGNALS)("Ctrl-C gives a report, and leaves only whole walks", async () => {
    const cwd = newDirectory();
    const words = [BACKUP, "--simulate", "--walks", "1000000", ...REPORTS, "--format", "json"];
    const child = spawn(process.execPath, [BINARY, ...words], { cwd, env: cleanEnvironment() });
    onTestFinished(() => void child.kill());
    const ended = Promise.all([text(child.stdout), once(child, "exit")]);
    await vi.waitUntil(() => existsSync(join(cwd, "t-walk-2.jsonl")), 60_000);
    child.kill("SIGINT");
    const [stdout, [code]] = await ended;
    const count = Number(
      /^interrupted. The command wrote (\d+) walks/.exec(JSON.parse(stdout).error.message)![1],
    );
    expect([code, readdirSync(cwd).filter((name) => name.includes("walk")).length]).toEqual([130, 2 * count]);
  });
});
