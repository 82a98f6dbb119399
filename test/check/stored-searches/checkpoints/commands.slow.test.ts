/**
 * `--checkpoint` and `dscheck resume`, as a user has them: a search that is killed again and again, at any moment, ends with
 * the report of one that was let alone. DSCHECK_KILLS=200 kills that often; DSCHECK_SEED takes other moments.
 */
import { spawn, spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeEach, describe, expect, test } from "vitest";
import { manifestText, readManifest } from "../../../../src/search/checkpoint/checkpoint-file.ts";
import { MANIFEST } from "../../../../src/search/checkpoint/file-names.ts";
import { BINARY, cleanEnvironment, dscheck, type Ran, Scratch } from "../../../cli/binary.ts";
import { COUNTER } from "../../../cli/counter-text.ts";
import { seedCount } from "../../../support/full.ts";
import { withoutProgress } from "../../../support/progress.ts";

const KILLS = Number(process.env.DSCHECK_KILLS ?? seedCount(6, 10));
const SEED = Number(process.env.DSCHECK_SEED ?? 20260714);
const ROOT_SPECS = join(BINARY, "../../specs");

/** Restarts forget what was committed. */
const FORGETFUL = ["--set", "maxElections=2", "--set", "maxRestarts=1"];

/** In a single term, no follower rejects entries. */
const ONE_TERM = ["--allow-note", "never-enabled:RejectAppendEntriesRequest"];

const scratch = new Scratch();
afterAll(() => scratch.remove());
const kept = join(scratch.directory, "kept");
beforeEach(() => rmSync(kept, { recursive: true, force: true }));

/** The same numbers from 0 to 1 for a seed. */
function numbers(seed: number): () => number {
  let state = seed;
  return () => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return state / 2 ** 32;
  };
}

interface Ended {
  /** Null if it was killed. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs the command in a group of its own, of which every process is killed after a time. */
function killedAfter(ms: number, words: readonly string[]): Promise<Ended> {
  const child = spawn(process.execPath, [BINARY, ...words], {
    cwd: scratch.directory,
    env: { ...cleanEnvironment(), TMPDIR: scratch.directory },
    detached: true,
  });
  const texts = { stdout: "", stderr: "" };
  for (const name of ["stdout", "stderr"] as const)
    child[name].setEncoding("utf8").on("data", (text: string) => {
      texts[name] += text;
    });
  const timer = setTimeout(() => process.kill(-child.pid!, "SIGKILL"), ms);
  return new Promise((resolve) => {
    child.once("close", (code) => {
      clearTimeout(timer);
      resolve({ code, ...texts });
    });
  });
}

/** What a run has told, but for time and memory, and for how many runs it has audited since it was resumed. */
function told(stdout: string, report: string): unknown {
  const {
    time: _,
    memory: __,
    workers: ___,
    attempts: ____,
    // It repeats lines of the text.
    summary: _____,
    audit,
    ...document
  } = JSON.parse(readFileSync(report, "utf8"));
  expect(audit).toMatchObject({ runs: expect.any(Number) });
  const text = stdout
    .replaceAll(/^(Time|Wrote) .*$/gm, "")
    .replace(/checked\s+for\s+[\d,]+\s+of\s+[\d,]+\s+cached\s+evaluations\s+of\s+actions/, "checked");
  return { document, text };
}

const PATHS = { whole: join(scratch.directory, "whole.json"), parts: join(scratch.directory, "parts.json") };

describe("a search that is killed at any moment", { tags: "costly" }, () => {
  test.each([
    ["holds", ["classic/raft-standard.ts", "--set", "maxElections=1", "--no-symmetry", ...ONE_TERM], 0],
    ["finds a violation", ["classic/raft-standard.ts", "--nodes", "2", ...FORGETFUL], 12],
    // Slow, and with ignored messages.
    ...(KILLS > 10
      ? [["finds it in Raft", ["raft.ts", "--set", "bug=log-not-checked-on-vote"], 12] as const]
      : []),
  ] as const)(
    "%s like an uninterrupted one",
    { timeout: 60_000 + KILLS * 20_000 },
    async (_, [file, ...options], code) => {
      const words = [join(ROOT_SPECS, file), ...options];
      const started = performance.now();
      const whole = await killedAfter(300_000, [...words, "--verbose", "--report", `json=${PATHS.whole}`]);
      const wholeMs = performance.now() - started;
      expect(whole.code).toBe(code);
      const next = numbers(SEED);
      let kills = 0;
      let resumed = 0;
      for (;;) {
        const isKept = existsSync(join(kept, "checkpoint.json"));
        const begun = isKept ? ["resume", "kept"] : [...words, "--checkpoint", "kept"];
        const more = ["--checkpoint-minutes", "0", "--workers", String(1 + Math.floor(next() * 3))];
        // On a busy machine the first kills may all come before the first checkpoint.
        const isEnough = kills >= KILLS / 2 && (isKept || resumed > 0);
        const ms = isEnough ? 600_000 : next() * wholeMs;
        const ended = await killedAfter(ms, [
          ...begun,
          ...more,
          "--verbose",
          "--report",
          `json=${PATHS.parts}`,
        ]);
        if (isKept) resumed++;
        if (ended.code === null) {
          kills++;
          continue;
        }
        expect(withoutProgress(ended.stderr)).toBe("");
        expect(ended.code).toBe(code);
        expect(told(ended.stdout, PATHS.parts)).toEqual(told(whole.stdout, PATHS.whole));
        expect(existsSync(kept)).toBe(false);
        if (isEnough) break;
      }
    },
  );
});

/** Opens one of three names, and counts. */
const NAMES = `import { defineSpec, integer } from "dscheck";
import { forbidden } from "./data.json";
import { END } from "./helper.ts";
const ALL = ["file:a", "file:b", "file:c"];
const FORBIDDEN = "file:none";
const LINES = \`
// none
\`;
export default defineSpec({
  name: "names",
  parameters: { first: integer({ default: 1, min: 1, meaning: "how far the first step counts" }) },
  model(m, p) {
    const open = m.cell("open", "");
    const n = m.cell("n", 0);
    m.action("Open", (s) => (s.get(n) === 0 ? ALL.map((name) => s.set(open, name).set(n, p.first)) : undefined));
    m.action("Count", (s) => (s.get(n) > 0 && s.get(n) < END ? s.set(n, s.get(n) + 1) : undefined));
    m.invariant("NeverOpen", (s) => ![FORBIDDEN, forbidden, LINES].includes(s.get(open)));
    m.final("End", (s) => s.get(n) === END);
  },
});
`;
const HELPER = "export const END = 50;\n";
const DATA = '{ "forbidden": "none" }';

describe("the command", () => {
  const run = (...words: string[]): Ran => dscheck(words, scratch.directory);
  const states = (): number => JSON.parse(readFileSync(join(kept, "checkpoint.json"), "utf8")).states;

  test.each(["--checkpoint", "--disk"])("with %s and --continue continues after a violation", (option) => {
    scratch.write(
      "counter.ts",
      COUNTER.replace("2_000);", '20); m.invariant("Late", (s) => s.get(count) < 150);'),
    );
    const first = run(
      "counter.ts",
      option,
      "kept",
      "--continue",
      "--max-states",
      "100",
      "--set",
      "limit=200",
    );
    expect([first.code, first.stderr]).toEqual([12, expect.stringContaining("npx dscheck resume kept")]);
    const { stdout } = run("resume", "kept");
    expect(stdout).toMatch(
      /Small is violated after 20 steps.*Late is violated after 150 steps.*201 distinct/s,
    );
    expect(existsSync(kept)).toBe(false);
  });

  test("refuses a checkpoint of another search, and says why", () => {
    scratch.write("counter.ts", COUNTER);
    run("counter.ts", "--checkpoint", "kept", "--max-states", "100", "--set", "limit=500");
    const again = run("counter.ts", "--checkpoint", "kept");
    expect(again.code).toBe(151);
    expect(again.stderr).toMatch(
      /^dscheck: kept already has a checkpoint with \d+ states, written by npx dscheck counter.ts --set limit=500; remove the checkpoint, or resume it with: npx dscheck resume kept\n$/,
    );
    scratch.write("counter.ts", COUNTER.replace("2_000", "3_000"));
    const changed = run("resume", "kept");
    expect(changed.code).toBe(151);
    expect(changed.stderr).toBe(
      "dscheck: the checkpoint in kept was written before counter.ts was changed; undo the change, or remove the checkpoint and start over\n",
    );
    scratch.write("counter.ts", `// A comment decides nothing.\n${COUNTER}`);
    const manifest = join(kept, "checkpoint.json");
    const [words] = readdirSync(kept).filter((name) => name.endsWith(".bin"));
    const bytes = readFileSync(join(kept, words!));
    bytes[bytes.length - 9]! ^= 1;
    writeFileSync(join(kept, words!), bytes);
    const damaged = run("resume", "kept");
    expect(damaged.code).toBe(153);
    expect(damaged.stdout).toMatch(/the checkpoint in kept is\s+damaged/);
    expect(existsSync(manifest)).toBe(true);
  });

  // Each of them decides what NeverOpen says, and looks like what a hash could leave out.
  test.each([
    ["a text that begins with file:", "spec.ts", '"file:none"', '"file:b"'],
    ["a line of a text that looks like a comment", "spec.ts", "\n// none\n", "\n// other\n"],
    ["a helper in another file", "helper.ts", "50", "51"],
    ["data", "data.json", '"none"', '"file:b"'],
    ["the default of a parameter", "spec.ts", "default: 1", "default: 2"],
  ])("refuses to continue when %s is different", (_, file, before, after) => {
    const files: Record<string, string> = { "spec.ts": NAMES, "helper.ts": HELPER, "data.json": DATA };
    for (const [name, text] of Object.entries(files)) scratch.write(name, text);
    const first = run("spec.ts", "--checkpoint", "kept", "--max-states", "10");
    expect(first.code).toBe(152);
    const changed = files[file]!.replace(before, after);
    expect(changed).not.toBe(files[file]);
    scratch.write(file, changed);
    expect(run("resume", "kept")).toEqual({
      code: 151,
      stdout: "",
      stderr: `dscheck: the checkpoint in kept was written before ${file} was changed; undo the change, or remove the checkpoint and start over\n`,
    });
    scratch.write(file, files[file]!);
    expect(run("resume", "kept", "--quiet").code).toBe(0);
  });

  test("continues if only comments, white space and the directory differ", () => {
    const files = { "spec.ts": NAMES, "helper.ts": HELPER, "data.json": DATA };
    for (const [name, text] of Object.entries(files)) scratch.write(name, text);
    run("spec.ts", "--checkpoint", "kept", "--max-states", "10");
    scratch.write("spec.ts", NAMES.replace('"none"', '/* inner */ "none"').replace("(m) {", "(m)\n {"));
    scratch.write("elsewhere/empty.txt", "");
    const resumed = dscheck(["resume", "../kept", "--quiet"], join(scratch.directory, "elsewhere"));
    expect(resumed.stderr).toBe("");
    expect(resumed.code).toBe(0);
  });

  test("refuses to continue if the spec reads an environment variable that has changed", {
    tags: "costly",
  }, () => {
    scratch.write(
      "spec.ts",
      COUNTER.replace(
        'import { defineSpec, integer } from "dscheck";',
        "$&\nconst { BUG } = process.env;",
      ).replace("< 2_000", '< (BUG === "low" ? 2_000 : 1_000_001)'),
    );
    const given = ["spec.ts", "--checkpoint", "kept", "--max-states", "100", "--set", "limit=2500"];
    expect(dscheck(given, scratch.directory, { OTHER: "1" }).code).toBe(152);
    const changed = dscheck(["resume", "kept"], scratch.directory, { BUG: "low" });
    expect(changed.code).toBe(151);
    expect(changed.stderr).toBe(
      "dscheck: the checkpoint in kept was written before the environment variable BUG changed; restore the old value, or remove the checkpoint and start over\n",
    );
    expect(dscheck(["resume", "kept"], scratch.directory, { OTHER: "2" }).code).toBe(0);
  });

  test("refuses to continue when a variable differs that an invariant read by a computed name", {
    tags: "costly",
  }, () => {
    scratch.write(
      "spec.ts",
      COUNTER.replace("< 2_000", '< Number(process.env["MY_" + "most".toUpperCase()] ?? 1_000_001)'),
    );
    const given = ["spec.ts", "--checkpoint", "kept", "--max-states", "100", "--set", "limit=2500"];
    expect(dscheck(given, scratch.directory).code).toBe(152);
    const changed = dscheck(["resume", "kept"], scratch.directory, { MY_MOST: "5" });
    expect(changed.code).toBe(151);
    expect(changed.stderr).toContain("before the environment variable MY_MOST changed");
    expect(dscheck(["resume", "kept"], scratch.directory, { OTHER: "2" }).code).toBe(0);
  });

  test("refuses to keep the search of a spec that may read files, which may change unseen", () => {
    scratch.write(
      "spec.ts",
      COUNTER.replace(
        'import { defineSpec, integer } from "dscheck";',
        '$&\nimport { readFileSync } from "node:fs";\nconst most = Number(readFileSync("most.txt", "utf8"));',
      ).replace("2_000", "most"),
    );
    scratch.write("most.txt", "3000");
    const more = ["--set", "limit=2500", "--max-states", "100"];
    const refused = run("spec.ts", "--checkpoint", "kept", ...more);
    expect(refused.code).toBe(151);
    expect(refused.stderr).toBe(
      'dscheck: --checkpoint is not supported for a spec that may read files, and dscheck cannot detect changes to such files. The spec may read files because spec.ts uses a module or global of Node.js for file or network access, or computes a path at run time; load the data with an import statement instead (import data from "./data.json")\n',
    );
    expect(existsSync(kept)).toBe(false);
    // A search that only needs the disk may begin, and cannot be gone on with.
    expect(run("spec.ts", "--disk", "kept", ...more).code).toBe(152);
    const resumed = run("resume", "kept");
    expect(resumed.code).toBe(151);
    expect(resumed.stderr).toContain("the checkpoint in kept belongs to a spec that may read files");
  });

  test("searches anew, and keeps the old files, if an earlier version did not see that the spec may read files", () => {
    const before = '$&\nconst most = require([process.cwd(), "most.json"].join("/"));';
    scratch.write("spec.ts", COUNTER.replace(/^import .* from "dscheck";/m, before).replace("2_000", "most"));
    scratch.write("most.json", "3000");
    run("spec.ts", "--disk", "kept", "--set", "limit=500", "--max-states", "100");
    const manifest = readManifest(kept)!;
    const about = { ...(manifest.about as object), version: "0.9.0", readers: [], isDisk: false };
    const old = manifestText({ ...manifest, about });
    writeFileSync(join(kept, MANIFEST), old);
    const names = readdirSync(kept);
    const { code, stderr } = run("resume", "kept");
    expect(stderr).toContain("the search restarts with the same options, and without a checkpoint");
    expect(code).toBe(0);
    expect([readdirSync(kept), readFileSync(join(kept, MANIFEST), "utf8")]).toEqual([names, old]);
  });

  test("refuses to continue twice at the same time, and continues when the first was killed", {
    tags: "costly",
  }, async () => {
    const large = [join(ROOT_SPECS, "classic/raft-standard.ts"), "--set", "maxElections=3", "--no-symmetry"];
    expect(run(...large, "--checkpoint", "kept", "--max-states", "1000").code).toBe(152);
    const first = spawn(process.execPath, [BINARY, "resume", "kept"], {
      cwd: scratch.directory,
      env: cleanEnvironment(),
      stdio: "ignore",
    });
    const killed = new Promise((resolve) => first.once("close", resolve));
    while (!existsSync(join(kept, "checkpoint.lock")))
      await new Promise((resolve) => setTimeout(resolve, 10));
    for (const words of [
      ["resume", "kept"],
      [...large, "--checkpoint", "kept"],
    ])
      expect(run(...words)).toEqual({
        code: 151,
        stdout: "",
        stderr: `dscheck: kept is in use by process ${first.pid}, which is running a search; wait until that process ends\n`,
      });
    first.kill("SIGKILL");
    await killed;
    expect(run("resume", "kept", "--max-states", "1500").code).toBe(152);
    expect(states()).toBeGreaterThanOrEqual(1500);
  });

  test.each([
    [["--checkpoint", "kept", "--simulate"], "--checkpoint has no effect with --simulate; remove one"],
    [["--checkpoint-minutes", "1"], "--checkpoint-minutes has no effect without --checkpoint"],
    [
      ["--checkpoint", "kept", "--checkpoint-minutes", "soon"],
      '--checkpoint-minutes: "soon" is not a number of minutes',
    ],
    [
      ["--checkpoint", "kept", "--faults", "crash=1", "--minimal-faults"],
      "--checkpoint saves a single search",
    ],
    [["--checkpoint", "kept", "--watch"], "--checkpoint cannot be combined with --watch"],
  ])("refuses %j", (words, message) => {
    scratch.write("counter.ts", COUNTER);
    const { code, stderr } = run("counter.ts", ...words);
    expect(code).toBe(151);
    expect(stderr).toContain(message);
  });

  test("leaves no files if there is nothing to save", () => {
    scratch.write("counter.ts", COUNTER);
    expect(run("counter.ts", "--checkpoint", "kept", "--set", "limits=1").code).toBe(151);
    expect(existsSync(kept)).toBe(false);
    scratch.write("broken.ts", "export default {");
    expect(run("broken.ts", "--checkpoint", "kept").code).toBe(150);
    expect(existsSync(kept)).toBe(false);
  });

  test("reports a directory without a checkpoint", () => {
    expect(run("resume", "kept").stderr).toContain("kept: there is no checkpoint");
    expect(run("resume").stderr).toContain(
      "no directory given; run dscheck resume DIR, where DIR is the --checkpoint directory",
    );
  });
});

test("a program saves a search, and resumes it with the same options", { tags: "costly" }, () => {
  scratch.write("counter.ts", COUNTER);
  const program = scratch.write(
    "program.mjs",
    `import { check } from ${JSON.stringify(pathToFileURL(join(BINARY, "../../dist/index.js")).href)};
const options = { set: { limit: 900 }, checkpoint: "kept" };
const first = await check("counter.ts", { ...options, maxStates: 100 });
const other = await check("counter.ts", { ...options, resume: true, deadlock: false }).catch(({ message }) => message);
const last = await check("counter.ts", { ...options, resume: true });
await check("counter.ts", { set: options.set, disk: "kept", maxStates: 100 });
await check("counter.ts", { set: options.set, disk: "kept", resume: true });
console.log(JSON.stringify([first.verdict, other, last.verdict, last.states.distinct]));`,
  );
  const { stdout } = spawnSync(process.execPath, [program], { cwd: scratch.directory, encoding: "utf8" });
  expect(JSON.parse(stdout)).toEqual([
    "stopped",
    "the checkpoint in kept was written by npx dscheck counter.ts --set limit=900; use the same options, or remove the checkpoint and start over",
    "holds",
    901,
  ]);
  expect(existsSync(kept)).toBe(false);
});

test("a search with --disk has a cross-check while its states are in memory, and one without says so", {
  tags: "costly",
}, () => {
  const words = [join(ROOT_SPECS, "classic/two-phase-commit.ts"), "--no-symmetry", "--nodes"];
  expect(dscheck([...words, "2", "--disk", kept, "--verbose"]).stdout).toContain(
    "cross-checked all 56 states (safety only); no difference",
  );
  expect(dscheck([...words, "7", "--simulate", "--max-states", "20000"]).stdout).toContain(
    "skipped its self-test",
  );
});
