/** `dscheck ci` again: what it keeps from run to run and takes from its cache, in a workflow and against a base. */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { isCacheable } from "../../../src/changes/gate/result-cache.ts";
import { failedInput } from "../../../src/report/formats/failed-run.ts";
import { BINARY, cleanEnvironment, ROOT, Scratch } from "../../cli/binary.ts";
import { result } from "../../report/results.ts";
import { install } from "../../support/install.mjs";
import { type ActionRun, DEFAULT_COMMAND, runAction } from "./github-runner.ts";
import { BAD, type CheckDocument, config, GOOD, OUTSIDE, Repository, type SarifText } from "./repository.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

describe("the action, more than once in a workflow", () => {
  const repository = new Repository(scratch, "twice");
  const { directory } = repository;
  repository.write("specs/bad.ts", BAD);
  repository.write("specs/dscheck.config.ts", config("").replaceAll("specs/", "./"));
  const wordsOf = ({ used }: ActionRun): readonly unknown[] =>
    used.flatMap(({ with: { key, name } }) => key ?? name ?? []);
  const category = (report: string): string => {
    const { runs } = JSON.parse(repository.read(report)) as SarifText;
    return runs[0].automationDetails.id;
  };

  test("each job of a matrix has its own cache, reports and category, and the first has the default names", {
    tags: "costly",
  }, () => {
    const found = [0, 1, 2].map((index) => {
      const ran = runAction({ "upload-sarif": "true" }, { directory, index });
      return [...wordsOf(ran), category("dscheck-report/results.sarif")];
    });
    const key = (index: number): string => `dscheck-Linux-specs-matrix${index}-7-1-1`;
    expect(found).toEqual([
      [key(0), key(0), "dscheck-report", "dscheck/ci/"],
      [key(1), key(1), "dscheck-report-matrix1", "dscheck/ci/matrix1/"],
      [key(2), key(2), "dscheck-report-matrix2", "dscheck/ci/matrix2/"],
    ]);
  });

  test("two configurations in one job have separate ones too", { tags: "costly" }, () => {
    const environment = {};
    const found = ["", "specs/dscheck.config.ts"].map((file) => {
      const ran = runAction({ config: file }, { directory, environment });
      const { reports } = ran.outputs;
      return [...wordsOf(ran), category(`${reports}/results.sarif`)];
    });
    const key = (use: number): string => `dscheck-Linux-specs-matrix0-7-1-${use}`;
    expect(found).toEqual([
      [key(1), key(1), "dscheck-report", "dscheck/ci/"],
      [key(2), key(2), "dscheck-report-2", "dscheck/ci/specs/dscheck.config.ts/"],
    ]);
  });

  test("without a command it runs the dscheck that the project has installed", { tags: "costly" }, () => {
    const bin = join(directory, "node_modules/.bin");
    mkdirSync(bin, { recursive: true });
    symlinkSync(BINARY, join(bin, "dscheck"));
    expect(runAction({ command: DEFAULT_COMMAND }, { directory })).toMatchObject({
      code: 0,
      stdout: expect.stringContaining("2 of 2 checks as expected"),
    });
  });

  test("names that the user has given are taken as they are", () => {
    const inputs = { category: "consensus", artifact: "mine", "upload-sarif": "true" };
    const ran = runAction(inputs, { directory, index: 3 });
    expect(wordsOf(ran)).toContain("mine");
    expect(category("dscheck-report/results.sarif")).toBe("consensus/");
  });

  test("a directory that the user has given is the cache, and GitHub keeps none", { tags: "costly" }, () => {
    const ran = runAction({ cache: "false", arguments: "--cache kept" }, { directory });
    expect(ran).toMatchObject({ code: 0, stderr: "" });
    expect(readdirSync(join(directory, "kept"))).toHaveLength(2);
    expect(wordsOf(ran)).toEqual(["dscheck-report"]);
  });

  test("every line of the arguments and of the command is passed on", () => {
    const inputs = { cache: "false", command: "echo\nrun\n", arguments: "--fail-fast\r\n--cache\tkept\n*\n" };
    expect(runAction(inputs, { directory }).stdout).toBe("run ci --fail-fast --cache kept *\n");
  });

  test("findings are uploaded only if every check has finished, because missing ones would count as repaired", {
    tags: "costly",
  }, () => {
    const bad = '{ spec: "specs/bad.ts" },';
    repository.write("dscheck.config.ts", config("").replace("checks: [", `checks: [${bad}`));
    const uploads = (words: string): boolean => {
      const inputs = { arguments: words, cache: "false", "upload-sarif": "true" };
      const { used, printed, outputs } = runAction(inputs, { directory });
      const isSaid = printed.includes("::notice title=dscheck::Some checks did not finish");
      expect(isSaid).toBe(outputs.complete === "false");
      return used.some(({ action }) => action.endsWith("upload-sarif"));
    };
    expect(uploads("")).toBe(true);
    expect(uploads("--fail-fast")).toBe(false);
  });
});

test("the action uploads the reports of finished simulations that failed, also from outside its directory", {
  tags: "costly",
}, () => {
  const repository = new Repository(scratch, "outside");
  const { directory } = repository;
  repository.write("specs/bad.ts", BAD);
  repository.write("specs/typo.ts", `${GOOD}\nexport const typo = { term: 1 }.trem;\n`);
  repository.write(
    "specs/dscheck.config.ts",
    `import { defineConfig } from "dscheck";
export default defineConfig({
  reportDirectory: "../out",
  checks: [
    { spec: "typo.ts", simulate: true, maxStates: 100, types: "error" },
    { spec: "bad.ts", simulate: true, maxStates: 100 },
  ],
});`,
  );
  const ran = runAction({ "working-directory": "specs", "upload-sarif": "true" }, { directory });
  expect(ran.stdout).toContain("0 of 2 checks as expected");
  expect(ran.stdout).toContain("::error file=specs/bad.ts,");
  expect(ran.outputs.complete).toBe("true");
  expect(ran.used.slice(-2).map((step) => step.with)).toMatchObject([
    { path: join(directory, "out") },
    { sarif_file: join(directory, "out/results.sarif") },
  ]);
});

describe("the cache of results", () => {
  const repository = new Repository(scratch, "cache");
  const cached = (words: readonly string[] = []): boolean[] =>
    repository.checks(words).map((one) => one.cached);

  test("gives the same result for an unchanged check", () => {
    const first = repository.checks();
    expect(first.map((one) => one.cached)).toEqual([false, false]);
    const second = repository.checks();
    expect(second).toEqual(first.map((one) => ({ ...one, cached: true })));
  });

  test("is not used when an imported file, a parameter or an option has changed", () => {
    repository.write("specs/limits.ts", "export const LIMIT = 3;\n");
    expect(cached()).toEqual([true, false]);
    expect(cached()).toEqual([true, true]);
    repository.write("dscheck.config.ts", config(", parameters: { most: 1 }"));
    expect(cached()).toEqual([true, false]);
    repository.write("dscheck.config.ts", config(", properties: []"));
    expect(cached()).toEqual([true, false]);
    repository.write("dscheck.config.ts", config(""));
    expect(cached()).toEqual([true, true]);
  });

  test("is not used if the spec reads a changed environment variable, or may read files", {
    tags: "costly",
  }, () => {
    repository.write("specs/limits.ts", "export const LIMIT = Number(process.env.LIMIT ?? 2);\n");
    const verdicts = (environment: NodeJS.ProcessEnv): unknown[] => {
      const { stdout } = repository.ci(["--format", "json"], environment);
      const { checks } = JSON.parse(stdout) as { checks: CheckDocument[] };
      return checks.map(({ cached, verdict }) => [cached, verdict]);
    };
    expect(verdicts({})[1]).toEqual([false, "holds"]);
    expect(verdicts({ LIMIT: "1" })[1]).toEqual([false, "violated"]);
    expect(verdicts({ OTHER: "1" })[1]).toEqual([true, "holds"]);
    repository.write(
      "specs/limits.ts",
      'import { readFileSync } from "node:fs";\nexport const LIMIT = Number(readFileSync("limit.txt", "utf8"));\n',
    );
    repository.write("limit.txt", "2");
    expect(verdicts({})[1]).toEqual([false, "holds"]);
    repository.write("limit.txt", "1");
    expect(verdicts({})[1]).toEqual([false, "violated"]);
    repository.write("specs/limits.ts", "export const LIMIT = 3;\n");
    expect(cached()).toEqual([true, true]);
  });

  test.each([
    'process.loadEnvFile("limit.env");\nexport const LIMIT = Number(process.env.FILE_LIMIT);',
    'export const LIMIT = Number(process.getBuiltinModule("fs").readFileSync("limit.env", "utf8").at(-1));',
  ])("is not used for a spec that reads a file through process: %s", (code) => {
    repository.write("specs/limits.ts", code);
    const verdicts = [2, 1].map((limit) => {
      repository.write("limit.env", `FILE_LIMIT=${limit}`);
      return JSON.parse(repository.ci(["--format", "json"]).stdout).checks[1].verdict;
    });
    expect(verdicts).toEqual(["holds", "violated"]);
    repository.write("specs/limits.ts", "export const LIMIT = 3;\n");
  });

  const READS = [
    'export const LIMIT = Number(process.env["MY_" + NAME] ?? 2);',
    'const { ["MY_" + NAME]: limit = 2 } = globalThis.process.env;\nexport const LIMIT = Number(limit);',
    'import { env } from "node:process";\nexport const LIMIT = "MY_" + NAME in env ? 1 : 2;',
    'export const LIMIT = Object.keys(process.env).includes("MY_" + NAME) ? 1 : 2;',
  ];
  test.each(READS)("sees a variable with a computed name: %s", { tags: "costly" }, (code) => {
    repository.write("specs/limits.ts", `const NAME = "limit".toUpperCase();\n${code}\n`);
    const verdict = (environment: NodeJS.ProcessEnv): unknown[] => {
      const { checks } = JSON.parse(repository.ci(["--format", "json"], environment).stdout) as {
        checks: CheckDocument[];
      };
      return [checks[1]!.cached, checks[1]!.verdict];
    };
    expect(verdict({})).toEqual([false, "holds"]);
    expect(verdict({})).toEqual([true, "holds"]);
    expect(verdict({ MY_LIMIT: "1" })).toEqual([false, "violated"]);
    repository.write("specs/limits.ts", "export const LIMIT = 3;\n");
  });

  test("is not used by another version or build of dscheck", { tags: "costly" }, () => {
    const copy = join(scratch.directory, "copy");
    for (const name of ["bin", "dist", "package.json"])
      cpSync(join(ROOT, name), join(copy, name), { recursive: true });
    symlinkSync(join(ROOT, "node_modules"), join(copy, "node_modules"));
    const run = (): boolean[] => {
      const ran = spawnSync(process.execPath, [join(copy, "bin/dscheck.js"), "ci", "--format", "json"], {
        cwd: repository.directory,
        env: { ...cleanEnvironment(), ...OUTSIDE },
        encoding: "utf8",
      });
      return (JSON.parse(ran.stdout) as { checks: CheckDocument[] }).checks.map((one) => one.cached);
    };
    expect(run()).toEqual([true, true]);
    const manifest = join(copy, "package.json");
    writeFileSync(
      manifest,
      readFileSync(manifest, "utf8").replace(/"version": "[^"]+"/, '"version": "999.0.0"'),
    );
    expect(run()).toEqual([false, false]);
    expect(run()).toEqual([true, true]);
    const module = join(copy, "dist/search/search.js");
    writeFileSync(module, `${readFileSync(module, "utf8")}\n// Another build.\n`);
    expect(run()).toEqual([false, false]);
  });

  test("a damaged entry is not used, and is reported", () => {
    const [first] = repository.checks();
    const file = `node_modules/.cache/dscheck/${first!.key}.json`;
    repository.write(file, repository.read(file).replace('"distinct":2', '"distinct":3'));
    const ran = repository.ci();
    expect(ran.stderr).toMatch(/^dscheck: .* is damaged, so it is not used and the check runs again\n$/);
    expect(ran.stdout).toMatch(/specs\/light.ts +holds +2 states +[\d.]+ s\n/);
    expect(ran.code).toBe(0);
    expect(cached()).toEqual([true, true]);
  });

  test("--no-cache runs everything; --cache names another directory", () => {
    expect(cached(["--no-cache"])).toEqual([false, false]);
    expect(cached(["--cache", "elsewhere"])).toEqual([false, false]);
    expect(readdirSync(join(repository.directory, "elsewhere"))).toHaveLength(2);
    expect(repository.ci(["--no-cache", "--cache", "x"])).toMatchObject({ code: 151 });
  });

  test("a search that a limit, an interrupt or an error has ended is not cached", () => {
    const failed = failedInput({
      version: "1",
      file: "x.ts",
      command: "",
      exitCode: 150,
      message: "",
      kind: "spec",
      location: null,
    });
    const ended = (by: "seconds" | "memory" | "interrupt" | "states" | "capacity" | "depth"): boolean =>
      isCacheable({
        ...failed,
        result: result({ verdict: "stopped", stopped: { by, message: "", growing: "" } }),
      });
    expect(isCacheable(failed)).toBe(false);
    expect((["seconds", "memory", "interrupt", "states", "capacity"] as const).map(ended)).toEqual(
      Array(5).fill(false),
    );
    expect(ended("depth")).toBe(true);
    expect(isCacheable({ ...failed, result: result() })).toBe(true);
  });
});

test.each([
  ["in the project", (project: string) => install(ROOT, project)],
  ["elsewhere", () => BINARY],
])(
  "a spec that imports dscheck/specs runs, and is unchanged since the base, with dscheck %s",
  { tags: "costly" },
  (place, commandFor) => {
    const repository = new Repository(scratch, place);
    repository.write("specs/mutex.ts", 'export { default } from "dscheck/specs/classic/one-bit-mutex.ts";');
    repository.write(
      "dscheck.config.ts",
      'import { defineConfig } from "dscheck"; export default defineConfig({ checks: [{ spec: "specs/mutex.ts" }] });',
    );
    repository.commit("import a packaged spec");
    const words = [commandFor(repository.directory), "ci", "--base", "main", "--format", "json"];
    const env = { ...cleanEnvironment(), ...OUTSIDE };
    const { stdout } = spawnSync(process.execPath, words, {
      cwd: repository.directory,
      env,
      encoding: "utf8",
    });
    expect(JSON.parse(stdout).checks).toMatchObject([{ changed: false, verdict: "holds" }]);
  },
);

describe("with a base", () => {
  const repository = new Repository(scratch, "base");
  beforeAll(() => {
    repository.git("checkout", "-q", "-b", "change");
    repository.write("specs/limits.ts", "export const LIMIT = 5;\n");
  });

  test("an unchanged check runs if it has no cached result", () => {
    const found = repository.checks(["--base", "main", "--cache", "empty"]);
    expect(found.map(({ changed, cached, verdict }) => ({ changed, cached, verdict }))).toEqual([
      { changed: false, cached: false, verdict: "holds" },
      { changed: true, cached: false, verdict: "holds" },
    ]);
  });

  test("--changed-only skips an unchanged check, and reports it as not run", () => {
    const ran = repository.ci(["--base", "main", "--changed-only", "--no-cache"]);
    expect(ran.code).toBe(0);
    expect(ran.stdout).toContain("not run specs/light.ts    --changed-only: this check is unchanged");
    expect(ran.stdout).toContain("1 of 2 checks as expected, 1 not run; 2 changes may weaken the gate\n");
    expect(repository.read("dscheck-report/junit.xml")).toContain(
      '<skipped message="--changed-only: this check is unchanged',
    );
  });

  test("a configuration that differs from the base counts as a change of the check", () => {
    repository.write("dscheck.config.ts", config(", expect: 'holds', parameters: { most: 1 }"));
    repository.write("specs/limits.ts", "export const LIMIT = 2;\n");
    expect(repository.checks(["--base", "main"]).map(({ changed }) => changed)).toEqual([false, true]);
    repository.write("dscheck.config.ts", config(""));
  });

  test("changed counts, allowances or budgets make --changed-only run the check", { tags: "costly" }, () => {
    const words = ["--base", "main", "--changed-only", "--no-cache"];
    repository.write("dscheck.config.ts", config("").replace("distinct: 2", "distinct: 3"));
    expect(repository.ci(words)).toMatchObject({
      code: 1,
      stdout: expect.stringContaining("counts.distinct: expected 3, got 2"),
    });
    repository.write("dscheck.config.ts", config("").replace("} },", "}, maxSeconds: 9 },"));
    expect(repository.checks(words).map(({ changed }) => changed)).toEqual([true, false]);
    repository.write("dscheck.config.ts", config(", allow: { neverEnabled: [] }"));
    expect(repository.checks(words).map(({ changed }) => changed)).toEqual([false, true]);
    repository.write("dscheck.config.ts", config(""));
  });

  test("if git refuses another user's repository, the error gives the remedy, and does not blame the base", () => {
    // Git's own tests make it refuse so.
    const environment = { GIT_TEST_ASSUME_DIFFERENT_OWNER: "1" };
    const remedy = `git refuses to use the repository because another user owns it; run: git config --global --add safe.directory ${repository.directory}`;
    expect(repository.ci(["--base", "main"], environment)).toMatchObject({
      code: 151,
      stderr: `dscheck: --base main: ${remedy}\n`,
    });
    expect(repository.ci([], { ...environment, GITHUB_BASE_REF: "main" })).toMatchObject({
      code: 0,
      stderr: `dscheck: the base revision main cannot be read: ${remedy}; dscheck therefore treats every check as changed\n`,
    });
  });

  test("a base that does not exist is refused; one from the environment is reported, and every check counts as changed", () => {
    expect(repository.ci(["--base", "nowhere"])).toMatchObject({
      code: 151,
      stderr: expect.stringContaining("--base nowhere: there is no such revision"),
    });
    const ran = repository.ci(["--verbose"], { GITHUB_BASE_REF: "nowhere" });
    expect(ran.stderr).toContain(
      "the base revision nowhere is not in this clone (in GitHub Actions, set fetch-depth: 0 for actions/checkout)",
    );
    expect(ran.stdout.match(/ {10}changed since the base revision\n/g)).toHaveLength(2);
    expect(repository.ci(["--changed-only"])).toMatchObject({ code: 151 });
  });
});
