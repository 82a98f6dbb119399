/**
 * `dscheck ci` with a budget that is too small for a check: the next run goes on with it, from the cache, and ends with what
 * one run would have found. What has changed in between is never answered by the search from before.
 */
// @module-tag costly
import { spawn, spawnSync } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { afterAll, beforeEach, describe, expect, test } from "vitest";
import { BINARY, cleanEnvironment, dscheck, type Ran, Scratch } from "../../cli/binary.ts";
import { ofOtherBuild } from "../../support/other-build.ts";

/** Each step waits for 5 ms. So this many take more than one run on any machine, and the default more than three. */
const LIMIT = 400;

/** A search with more states than this is deep enough to see that count grows. It has a limit, so no report may name it. */
const FEW_STATES = 20;

const FIRST_BUDGET_SECONDS = 1.5;
let budgetSeconds = FIRST_BUDGET_SECONDS;

/** Counts to a limit, slowly: a run of a second does not come to the end. */
const slow = (invariant = "true", limit = 1500): string => `import { defineSpec, integer } from "dscheck";
const work = () => {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5);
  return 1;
};
export default defineSpec({
  name: "slow",
  parameters: { limit: integer({ default: ${limit}, min: 1, meaning: "where it ends" }) },
  model(m, p) {
    const count = m.cell("count", 0);
    m.action("Up", {}, (s) => {
      const now = s.get(count);
      return now < p.limit ? s.set(count, now + work()) : undefined;
    });
    m.final("Done", (s) => s.get(count) === p.limit);
    m.invariant("Holds", (s) => ${invariant} || s.get(count) < 0);
  },
});
`;

const config = (fields = `maxSeconds: ${budgetSeconds}`): string => `import { defineConfig } from "dscheck";
export default defineConfig({
  checks: [{ spec: "slow.ts", audit: false, ${fields} }],
});
`;

interface CheckDocument {
  readonly asExpected: boolean | null;
  readonly verdict: string | null;
  readonly cached: boolean;
  readonly seconds: number;
  readonly statesBefore: number;
  readonly statesKept: number;
  readonly differences: readonly string[];
  readonly notRun: string | null;
  readonly states: { readonly distinct: number; readonly depth: number };
}

interface CiRun extends Ran {
  readonly check: CheckDocument;
  readonly totals: object;
  readonly budgetSeconds: number;
}

const scratch = new Scratch();
afterAll(() => scratch.remove());
let directory = "";
let projects = 0;
beforeEach(() => {
  directory = join(scratch.directory, String(projects++));
  budgetSeconds = FIRST_BUDGET_SECONDS;
  write("slow.ts", slow());
  write("dscheck.config.ts", config());
});

const OUTSIDE = { GITHUB_ACTIONS: "", GITHUB_STEP_SUMMARY: "", GITHUB_OUTPUT: "", GITHUB_BASE_REF: "" };
const CACHE = ["--cache", "cache"];

function write(name: string, text: string): void {
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, name), text);
}

function ci(...words: string[]): CiRun {
  const given = words.includes("--no-cache") ? words : [...CACHE, ...words];
  const ran = dscheck(["ci", "--format", "json", ...given], directory, OUTSIDE);
  const { checks, totals } = JSON.parse(ran.stdout) as { checks: [CheckDocument]; totals: object };
  return { ...ran, check: checks[0], totals, budgetSeconds };
}

/** The directories of searches that are kept. */
function kept(): string[] {
  const checkpoints = join(directory, "cache", "checkpoints");
  return existsSync(checkpoints) ? readdirSync(checkpoints).map((name) => join(checkpoints, name)) : [];
}

/**
 * Runs the check, and raises its budget if the search stopped after a few more states. The start of a search counts
 * towards the budget, and can take all of it on a busy machine.
 */
function advance(): CiRun {
  const run = ci();
  const { verdict, statesBefore, statesKept } = run.check;
  if (verdict === "stopped" && statesKept <= statesBefore + FEW_STATES) {
    budgetSeconds += 0.5;
    write("dscheck.config.ts", config());
  }
  return run;
}

/** Runs until some of the search is kept; a busy machine may need more than one run. Returns how many states. */
function begin(): number {
  for (;;) {
    const { check } = advance();
    expect(check.verdict).toBe("stopped");
    if (check.statesKept > FEW_STATES) return check.statesKept;
  }
}

describe("a check that reaches its time limit", { timeout: 300_000 }, () => {
  test("is no pass, and later runs continue it to the result of an uninterrupted search", () => {
    write("slow.ts", slow("true", LIMIT));
    const runs = [advance()];
    while (runs.at(-1)!.check.verdict === "stopped") runs.push(advance());
    expect(runs.length).toBeGreaterThan(1);
    expect(runs.map(({ code }) => code)).toEqual([...runs.slice(1).map(() => 1), 0]);
    // On a busy machine, the first run may end too early to see what is growing.
    const begun = runs.find(({ check }) => check.statesKept > FEW_STATES)!;
    expect(begun.totals).toMatchObject({ good: 0, failed: 0, unfinished: 1 });
    expect(begun.check.differences).toEqual([
      `unfinished: the time limit (maxSeconds ${begun.budgetSeconds}) was reached; the next run resumes the search`,
      expect.stringContaining("to make this check smaller, lower its bounds"),
      expect.stringContaining("to find the largest size that holds"),
    ]);
    const last = runs.at(-1)!;
    expect(last).toMatchObject({ code: 0, check: { asExpected: true, cached: false } });
    runs.slice(1).forEach(({ check }, at) => {
      const before = runs[at]!.check;
      expect(check.statesBefore).toBe(before.statesKept);
      // A run that stopped during its start has not stored its time.
      if (before.statesKept > before.statesBefore) expect(check.seconds).toBeGreaterThan(before.seconds);
    });
    expect(kept()).toEqual([]);
    expect(ci().check).toMatchObject({ cached: true, seconds: last.check.seconds });
    write("dscheck.config.ts", config(""));
    const whole = ci("--no-cache").check;
    expect(last.check.states).toEqual(whole.states);
    expect(whole.states).toMatchObject({ distinct: LIMIT + 1, depth: LIMIT });
  });

  test("restarts after the spec has changed, and finds a violation in the states that it had passed", () => {
    const states = begin();
    write("slow.ts", slow("s.get(count) < 5"));
    write("dscheck.config.ts", config(""));
    const changed = ci();
    expect(changed.stderr).toBe(
      `dscheck: slow.ts no-audit: the search starts over, because its checkpoint (${states.toLocaleString("en-US")} states) was written before slow.ts was changed\n`,
    );
    expect(changed.check).toMatchObject({ verdict: "violated", statesBefore: 0, states: { depth: 5 } });
    expect(kept()).toEqual([]);
  });

  test("restarts if its checkpoint is damaged, or a later correction affects it", () => {
    begin();
    const [words] = readdirSync(kept()[0]!).filter((name) => name.endsWith(".bin"));
    truncateSync(join(kept()[0]!, words!), 100);
    expect(ci()).toMatchObject({
      stderr: expect.stringMatching(/^dscheck: slow\.ts no-audit: the search starts over, .* is damaged\n$/),
      check: { statesBefore: 0 },
    });
    begin();
    const manifest = join(kept()[0]!, "checkpoint.json");
    // A correction of engine 10 affects every TypeScript search.
    writeFileSync(manifest, ofOtherBuild(readFileSync(manifest, "utf8"), { engine: 9 }));
    expect(ci()).toMatchObject({
      stderr: expect.stringMatching(
        /^dscheck: .*: the search starts over, .* was written by dscheck .*, and may be affected by later corrections to: .*; the checkpoint remains in .*\n$/,
      ),
      check: { statesBefore: 0 },
    });
  });

  test("continues the search of another version with the same engine, and leaves its files", () => {
    const states = begin();
    const manifest = join(kept()[0]!, "checkpoint.json");
    const text = ofOtherBuild(readFileSync(manifest, "utf8"), { about: { version: "0.0.1" } });
    writeFileSync(manifest, text);
    expect(ci()).toMatchObject({ stderr: "", check: { statesBefore: states } });
    expect(readFileSync(manifest, "utf8")).toBe(text);
  });

  test("never splits a Set in the search of another version, also with pinned counts", () => {
    const subsets = `const sent = m.cell("sent", Set());
    m.action("Send", { n: Range(0, 11) }, (s, { n }) => s.get(count) === p.limit && s.update(sent, (all) => all.add(value({ n }))));
    m.final(`;
    const imports = `import { value } from "dscheck";\nimport { Range, Set } from "immutable";\n`;
    const pinned = `counts: { distinct: ${LIMIT + 2 ** 11} }`;
    write("slow.ts", imports + slow("true", LIMIT).replace("m.final(", subsets));
    const states = begin();
    const manifest = join(kept()[0]!, "checkpoint.json");
    writeFileSync(manifest, ofOtherBuild(readFileSync(manifest, "utf8"), { about: { version: "0.0.1" } }));
    write("dscheck.config.ts", config(pinned));
    expect(ci()).toMatchObject({ stderr: "", check: { statesBefore: states, differences: [] } });
  });

  test("continues when another build without corrections, and another esbuild, has begun it", () => {
    const states = begin();
    const [before] = kept();
    const manifest = join(before!, "checkpoint.json");
    writeFileSync(
      manifest,
      ofOtherBuild(readFileSync(manifest, "utf8"), { about: { tool: "other", code: "other" } }),
    );
    renameSync(before!, before!.replace(/\w+$/, "0123456789abcdef"));
    expect(ci()).toMatchObject({ stderr: "", check: { statesBefore: states } });
  });

  test("is discarded, with a message, when the configuration has other parameters", () => {
    begin();
    write("dscheck.config.ts", config("parameters: { limit: 3 }"));
    const other = ci();
    expect(other.stderr).toMatch(
      /^dscheck: removing a checkpoint \([\d,]+ states\), because dscheck\.config\.ts no longer lists its check: slow\.ts --no-audit --expect holds\n$/,
    );
    expect(other.check).toMatchObject({ verdict: "holds", states: { distinct: 4 } });
    expect(kept()).toEqual([]);
  });

  test("has separate checkpoints for a change and its base", () => {
    const git = (...words: string[]): void => {
      const named = ["-c", "user.name=Test", "-c", "user.email=test@example.org", ...words];
      expect(spawnSync("git", named, { cwd: directory }).status).toBe(0);
    };
    write("slow.ts", slow("true", LIMIT));
    write(".gitignore", "cache/\ndscheck-report/\n");
    git("init", "-q", "-b", "main");
    const states = begin();
    git("add", "-A");
    git("commit", "-q", "-m", "base");
    write("slow.ts", slow("s.get(count) >= 0", LIMIT));
    const change = ci("--base", "main");
    expect(change).toMatchObject({ stderr: "", check: { verdict: "stopped", statesBefore: 0 } });
    expect(ci("--base", "main").check.statesBefore).toBe(change.check.statesKept);
    git("checkout", "-q", "slow.ts");
    expect(ci("--base", "main").check.statesBefore).toBe(states);
  });

  test("restarts and saves nothing while another process uses its checkpoint", async () => {
    begin();
    write("dscheck.config.ts", config("maxSeconds: 60"));
    const lock = join(kept()[0]!, "checkpoint.lock");
    const other = spawn(process.execPath, [BINARY, "ci", ...CACHE], {
      cwd: directory,
      env: { ...cleanEnvironment(), ...OUTSIDE },
    });
    const ended = new Promise((resolve) => other.once("close", resolve));
    while (!existsSync(lock)) await new Promise((resolve) => setTimeout(resolve, 10));
    write("dscheck.config.ts", config());
    const ran = ci();
    expect(ran.stderr).toContain(`is in use by process ${other.pid}, which is running a search`);
    expect(ran.check).toMatchObject({ statesBefore: 0, statesKept: 0 });
    other.kill("SIGKILL");
    await ended;
  });
});

test("--max-seconds covers all checks together, and a check that gets no time is no pass", () => {
  write("dscheck.config.ts", config("").replace("],", ", { spec: 'slow.ts', parameters: { limit: 1 } }],"));
  const ran = dscheck(["ci", "--max-seconds", "2", ...CACHE], directory, OUTSIDE);
  expect(ran.code).toBe(1);
  expect(ran.stdout).toMatch(/unfinished: the time limit \(--max-seconds\) was reached/);
  expect(ran.stdout).toMatch(/STOPPED slow\.ts limit=1\n {10}--max-seconds 2 was reached\n/);
  expect(ran.stdout).toContain("0 of 2 checks as expected, 2 unfinished\n");
});
