/** A command loses no result if a file cannot be written, and leaves no file that claims more than it found. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, symlinkSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { counterText, Project } from "../base/files/project.ts";
import { NO_SIGNALS } from "../support/platform.ts";
import { BINARY, cleanEnvironment, ROOT } from "./binary.ts";

const TLA = {
  "Up.tla":
    "---- MODULE Up ----\nEXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == x' = x + 1\nSmall == x < 3\n====\n",
  "Up.cfg": "INIT Init\nNEXT Next\nINVARIANT Small\n",
};

const config = (checks: string): Record<string, string> => ({
  "dscheck.config.ts": `import { defineConfig } from "dscheck";\nexport default defineConfig({ checks: [${checks}] });\n`,
});

describe.skipIf(!existsSync("/dev/full"))("if one file is on a full disk", () => {
  const FULL = /^dscheck: cannot write [^\n]*full[^\n]*: ENOSPC[^\n]*\n$/m;
  const BOTH = "--report text=full --report json=kept";
  const FAULTS = `${ROOT}test/fixtures/faults/minimal-faults.ts --faults loss=1 --minimal-faults`;

  test.each([
    [`counter.ts ${BOTH}`, /3 {2}Add.*Verdict {3}VIOLATED/s],
    ["counter.ts --dump-graph full --report json=kept", /Verdict {3}VIOLATED/],
    [`diff counter.ts counter.ts ${BOTH}`, /SAME/],
    ["replay bug.yaml --report html=full --report itf=kept", /Claim/],
    ["tlc -dumpTrace json full -dumpTrace json kept Up", /Small is violated.*Error: cannot write/s],
    ["tlc -dump full -dumpTrace json kept Up", /Small is violated.*Error: cannot write/s],
    [
      "counter.ts --set max=3 --simulate --max-states 9 --walks 1 --report itf=full --report json=kept",
      /Verdict/,
    ],
    [`${FAULTS} ${BOTH}`, /Checked \d+ combinations/],
  ])("%s prints its result, writes the other file, and then fails", (line, result) => {
    const project = new Project(TLA);
    if (line.startsWith("replay")) project.run("counter.ts --report scenario=bug.yaml");
    for (const name of ["full", "full.dump", "full-walk-1"]) symlinkSync("/dev/full", project.path(name));
    const { code, stdout, stderr } = project.run(line);
    expect(stdout).toMatch(result);
    expect([code, stderr]).toEqual([153, expect.stringMatching(FULL)]);
    expect(JSON.parse(project.read("kept"))).toBeTypeOf("object");
  });

  test("standard output is still one JSON document, and an error of the spec is still shown", () => {
    const project = new Project();
    const checked = project.run("counter.ts --format json --report html=/dev/full");
    expect([checked.code, JSON.parse(checked.stdout).verdict]).toEqual([153, "violated"]);
    expect(project.run("missing.ts --report html=/dev/full").stderr).toMatch(/missing\.ts.*\n.*ENOSPC/);
  });

  test("ci prints its totals, and writes its other reports and outputs", () => {
    const project = new Project(config('{ spec: "counter.ts" }'));
    mkdirSync(project.path("dscheck-report"));
    symlinkSync("/dev/full", project.path("dscheck-report/junit.xml"));
    const github = { GITHUB_STEP_SUMMARY: "/dev/full", GITHUB_OUTPUT: project.path("outputs") };
    const { code, stdout, stderr } = project.run("ci --no-cache", github);
    expect([code, stderr.match(/ENOSPC/g)?.length]).toEqual([153, 2]);
    expect(stdout).toContain("0 of 1 checks as expected, 1 failed");
    expect(project.read("outputs")).toContain("verdict=violated\n");
    expect(project.names("dscheck-report/traces")).toHaveLength(3);
  });
});

describe("a command that fails leaves no earlier result", () => {
  test("replay writes a page with its error, and removes the trace", () => {
    const project = new Project();
    project.run("counter.ts --report scenario=bug.yaml");
    const replay = () => project.run("replay bug.yaml --report html=page.html --report itf=trace.json").code;
    const title = () => /<title>(.*)<\/title>/.exec(project.read("page.html"))![1];
    expect([replay(), title()]).toEqual([0, expect.stringMatching(/claim met/i)]);
    project.write("bug.yaml", project.read("bug.yaml").replace("- Add", "- Add\n  - Add"));
    expect([replay(), title()]).toEqual([1, expect.stringMatching(/failed/i)]);
    expect(project.names()).not.toContain("trace.json");
  });

  test("diff empties its report", () => {
    const project = new Project({ "new.ts": counterText() });
    const diff = () => project.run("diff counter.ts new.ts --report markdown=out.md").code;
    expect([diff(), project.read("out.md")]).toEqual([0, expect.stringContaining("SAME")]);
    project.write("new.ts", "export default (");
    expect([diff(), project.read("out.md")]).toEqual([150, ""]);
  });
});

describe.skipIf(NO_SIGNALS)("a signal during ci", () => {
  /** Counts slowly and forever, and prints the id of its search process. */
  const ENDLESS = counterText({
    model: `m.action("More", (s) => {
      if (s.get(count) > 5) console.error("process " + process.pid);
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
      return s.set(count, s.get(count) + 1);
    });`,
  });
  const CHECKS =
    '{ spec: "counter.ts", parameters: { max: 3 } }, { spec: "endless.ts", parameters: { max: 1e6 } }';
  const newProject = () => new Project({ ...config(CHECKS), "endless.ts": ENDLESS });
  const terminate = (command: number) => process.kill(command, "SIGTERM");

  async function signalled(project: Project, signal: (command: number, search: number) => void) {
    const child = spawn(
      process.execPath,
      [BINARY, "ci", "--workers", "1", "--format", "json", "--cache", "c"],
      {
        cwd: project.directory,
        env: { ...cleanEnvironment(), GITHUB_OUTPUT: "outputs" },
      },
    );
    const stdout = child.stdout.setEncoding("utf8").toArray();
    child.stderr.on("data", (chunk) => {
      const search = /process (\d+)/.exec(String(chunk))?.[1];
      if (search === undefined) return;
      child.stderr.removeAllListeners("data");
      signal(child.pid!, Number(search));
    });
    const [code] = await once(child, "close");
    return { code, report: JSON.parse((await stdout).join("")) };
  }

  test("gives the verdict stopped, although no check has failed", async () => {
    const project = newProject();
    const { code, report } = await signalled(project, terminate);
    expect([code, report.verdict, report.totals.good]).toEqual([130, "stopped", 1]);
    expect(project.read("outputs")).toContain("verdict=stopped\n");
    expect(project.read("dscheck-report/summary.md")).toMatch(/^# dscheck: interrupted, with 1 of 2/);
  });

  test("that kills the search is the only cause that the check names", async () => {
    const project = newProject();
    await signalled(project, terminate);
    const { report } = await signalled(project, (_, search) => process.kill(search, "SIGKILL"));
    expect(report.checks[1].statesKept).toBeGreaterThan(0);
    expect(report.checks[1].differences).toEqual([expect.stringMatching(/^the search process was killed/)]);
  });
});

test.skipIf(NO_SIGNALS).each(["counter.ts", "Up.tla"])(
  "%s ends with a failure of the system if no temporary file can be written",
  (spec) => {
    const script = 'ulimit -f 0; exec "$0" "$1" "$2"';
    const options = { cwd: new Project(TLA).directory, env: cleanEnvironment(), encoding: "utf8" } as const;
    const { status, stderr } = spawnSync("sh", ["-c", script, process.execPath, BINARY, spec], options);
    expect([status, stderr]).toEqual([
      153,
      expect.stringMatching(/^dscheck: [^\n]*; set TMPDIR to [^\n]*\n$/),
    ]);
  },
);
