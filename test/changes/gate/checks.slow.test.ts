/** `dscheck ci`: how a run of several checks ends, what a check that holds must have covered, and wrong configurations. */
import { spawn } from "node:child_process";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { BINARY, cleanEnvironment, type Ran, Scratch } from "../../cli/binary.ts";
import { sarifErrors } from "../../readers/reports.ts";
import { BAD, config, GOOD, LIGHT, OUTSIDE, Repository, type SarifText } from "./repository.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

describe("a run", () => {
  const repository = new Repository(scratch, "runs");

  test("continues after a check that fails, unless --fail-fast is given", { tags: "costly" }, () => {
    repository.write("dscheck.config.ts", config("").replace("distinct: 2", "distinct: 3"));
    const all = repository.ci();
    expect(all.code).toBe(1);
    expect(all.stdout).toContain("counts.distinct: expected 3, got 2");
    expect(all.stdout).toContain("1 of 2 checks as expected, 1 failed");
    const fast = repository.ci(["--fail-fast", "--no-cache"]);
    expect(fast.stdout).toContain("not run specs/counter.ts  --fail-fast: an earlier check failed");
    expect(fast.code).toBe(1);
  });

  test("compares a count that is inherited", () => {
    repository.write("dscheck.config.ts", config("").replace("distinct: 2", "__proto__: { distinct: 3 }"));
    expect(repository.ci()).toMatchObject({
      code: 1,
      stdout: expect.stringContaining("counts.distinct: expected 3, got 2"),
    });
  });

  test("says what to do about another count", () => {
    repository.write("dscheck.config.ts", config("").replace("distinct: 2", "distinct: 3"));
    expect(repository.ci().stdout.replaceAll(/\s+/g, " ")).toContain(
      "got 2; if you intended the change, or have upgraded dscheck, record the new count",
    );
  });

  test("names the successor of a packaged spec that is gone", () => {
    const spec = "node_modules/dscheck/specs/plain/raft.ts";
    repository.write("dscheck.config.ts", config("").replace("specs/counter.ts", spec));
    expect(repository.ci()).toMatchObject({
      code: 151,
      stderr: expect.stringContaining("dscheck no longer has specs/plain/raft.ts, so check specs/raft.ts"),
    });
  });

  test("a damaged list of the files of an earlier run stops nothing", () => {
    repository.write("dscheck.config.ts", config(""));
    repository.write("dscheck-report/files.json", "[");
    expect(repository.ci()).toMatchObject({ code: 0, stderr: "" });
  });

  test("the trace of an expected violation is not mistaken for that of a failed check", () => {
    repository.write("specs/bad.ts", BAD);
    const first = `{ spec: "${join(repository.directory, "specs/bad.ts")}", expect: "violated:BelowLimit" },`;
    const text = config("").replace("checks: [", `checks: [${first}`);
    const outputs = (): string => {
      repository.write("outputs.txt", "");
      repository.ci([], { GITHUB_OUTPUT: join(repository.directory, "outputs.txt") });
      return repository.read("outputs.txt");
    };
    repository.write("dscheck.config.ts", text);
    expect(outputs()).toMatch(/^verdict=as-expected\n(.*\n)*trace=dscheck-report\/traces\/1-counter\.html\n/);
    repository.write("dscheck.config.ts", text.replace("distinct: 2", "distinct: 3"));
    expect(outputs()).toMatch(/^verdict=unexpected\n(.*\n)*trace=\n/);
  });

  test("a spec that does not compile fails its check alone, with its place", () => {
    repository.write("dscheck.config.ts", config(""));
    repository.write("specs/counter.ts", GOOD.replace("./limits.ts", "./missing.ts"));
    const ran = repository.ci([], { GITHUB_ACTIONS: "true" });
    expect(ran.code).toBe(1);
    expect(ran.stdout).toContain("error 150: specs/counter.ts:2:");
    expect(ran.stdout).toContain("1 of 2 checks as expected");
    repository.write("specs/counter.ts", GOOD);
  });

  test("a broken spec that several checks use has one annotation and one finding", { tags: "costly" }, () => {
    const checks = `{ spec: "specs/counter.ts", parameters: { most: 1 } }, { spec: "specs/counter.ts", audit: false },`;
    repository.write("dscheck.config.ts", config("").replace("],", `${checks}],`));
    for (const broken of [
      GOOD.replace("./limits.ts", "./missing.ts"),
      GOOD.replace("s.get(count) < p.most", "s.nothing()"),
    ]) {
      repository.write("specs/counter.ts", broken);
      const { stdout } = repository.ci([], { GITHUB_ACTIONS: "true" });
      expect(stdout).toMatch(/1 of 4 checks as expected, .*3 failed\n/);
      const annotations = stdout.split("\n").filter((line) => line.startsWith("::"));
      expect(annotations).toEqual([
        expect.stringMatching(/%0AAlso reported by 2 other checks\.%0ATo run this again: /),
      ]);
      const { runs } = JSON.parse(repository.read("dscheck-report/results.sarif")) as SarifText;
      expect(runs[0].results).toHaveLength(1);
    }
    repository.write("specs/counter.ts", GOOD);
  });

  test("the log begins with the number of checks", () => {
    repository.write("dscheck.config.ts", config(""));
    expect(repository.ci().stdout).toMatch(/^2 checks in dscheck\.config\.ts\nok {6}specs\/light\.ts +holds/);
  });

  test("an interrupt gives 130, and the log names the checks that did not run", {
    tags: "costly",
  }, async () => {
    repository.write(
      "specs/counter.ts",
      GOOD.replace("s.get(count) < p.most", "true").replace("<= LIMIT", ">= 0"),
    );
    const child = spawn(process.execPath, [BINARY, "ci", "--no-cache"], {
      cwd: repository.directory,
      env: { ...cleanEnvironment(), ...OUTSIDE },
    });
    let printed = "";
    child.stdout.on("data", (text: Buffer) => {
      const before = printed;
      printed += text.toString();
      // The first check is told when it is over; the second never ends.
      if (!before.includes("ok ") && printed.includes("ok ")) setTimeout(() => child.kill("SIGINT"), 1000);
    });
    const code = await new Promise((done) => child.on("close", done));
    expect(printed).toContain("not run specs/counter.ts  interrupted");
    expect(code).toBe(130);
    repository.write("specs/counter.ts", GOOD);
  });
});

describe("a check that holds must have covered its spec", () => {
  const repository = new Repository(scratch, "covered");
  const spec = LIGHT.replace(
    'm.reachable("On"',
    `m.action("Jump", {}, (s) => (s.get(on) === null ? s.set(on, true) : undefined));
    m.invariant("NothingLost", () => true, { premise: (s) => s.get(on) === null });
    m.invariant("Off", (s) => !s.get(on));
    m.reachable("On"`,
  );
  const lineOf = (text: string): number => spec.split("\n").findIndex((line) => line.includes(text)) + 1;
  const [jump, lost] = [lineOf('"Jump"'), lineOf('"NothingLost"')];
  const properties = 'properties: ["NothingLost", "On"], allowNotes: ["uncovered:Off"]';
  const ci = (fields: string, words: readonly string[] = []): Ran => {
    repository.write("specs/light.ts", spec);
    repository.write("dscheck.config.ts", config("").replace("counts: { distinct: 2 }", fields));
    return repository.ci(words, { GITHUB_ACTIONS: "true" });
  };

  test("an action that was never enabled and a vacuous invariant fail it, in all reports with their places", () => {
    const ran = ci(properties);
    expect(ran.code).toBe(1);
    expect(ran.stdout).toContain("1 of 2 checks as expected, 1 failed\n");
    const text = ran.stdout.replaceAll(/\s+/g, " ");
    expect(text).toContain(
      `specs/light.ts:${jump}: Action Jump is never enabled: its guard is false in every reachable state. No other check covers it; correct its guard. Add it to this check's allow.neverEnabled only`,
    );
    expect(text).toContain(
      `specs/light.ts:${lost}: Invariant NothingLost is vacuous: its premise is never true. No other check covers it; correct its premise. Add it to this check's allow.vacuous only`,
    );
    expect(ran.stdout.match(/^::error file=specs\/light.ts,line=\d+/gm)).toEqual([
      `::error file=specs/light.ts,line=${jump}`,
      `::error file=specs/light.ts,line=${lost}`,
    ]);
    expect(repository.read("dscheck-report/summary.md")).toContain(
      "Action Jump is never enabled: its guard is false in every reachable state. No other check",
    );
    const junit = repository.read("dscheck-report/junit.xml");
    expect(junit).toMatch(/<testsuites name="dscheck" tests="\d+" failures="2" errors="0" skipped="1"/);
    expect(junit).toMatch(new RegExp(`name="doubt never-enabled:Jump" [^>]*line="${jump}"`));
    const sarif = repository.read("dscheck-report/results.sarif");
    expect(sarifErrors(sarif)).toEqual([]);
    const { runs } = JSON.parse(sarif) as SarifText;
    expect(runs[0].results).toMatchObject([
      { ruleId: "dscheck/never-enabled", level: "error" },
      { ruleId: "light/NothingLost", level: "error" },
    ]);
  });

  test("they pass without a report if the configuration allows them by name", () => {
    const ran = ci(`${properties}, allow: { neverEnabled: ["Jump"], vacuous: ["NothingLost"] }`);
    expect(ran).toMatchObject({ code: 0, stderr: "" });
    expect(ran.stdout).not.toMatch(/::(error|notice)|never|vacuous/);
  });

  test("an unneeded allowance is reported, and fails nothing", () => {
    const ran = ci(
      `properties: ["On"], allowNotes: ["uncovered"], allow: { neverEnabled: ["Jump", "Switch"] }`,
    );
    expect(ran.code).toBe(0);
    expect(ran.stdout).toContain(
      "allow.neverEnabled: Switch no longer causes a doubt; remove it from this list",
    );
    expect(ran.stdout).toMatch(
      /^::warning file=dscheck\.config\.ts,line=5,[^\n]+Switch no longer causes a doubt/m,
    );
    expect(repository.read("dscheck-report/summary.md")).toContain("Switch no longer causes a doubt");
  });

  test("where a violation is expected, coverage is not judged, and nothing can be allowed", () => {
    expect(ci('expect: "violated:Off"').code).toBe(0);
    expect(ci('expect: "violated:Off", allow: { neverEnabled: ["Jump"] }')).toMatchObject({
      code: 151,
      stderr: expect.stringContaining('checks[0]: "allow" has no effect if "expect" is "violated:Off"'),
    });
  });

  test("names that the spec does not have are refused before anything runs", () => {
    const refused = (allow: string): string =>
      ci(`${properties}, allow: { ${allow} }`, ["--no-cache"]).stderr;
    expect(refused('neverEnabled: ["Jum"]')).toContain(
      "allow.neverEnabled: with these parameters, light has no action named Jum; did you mean Jump?",
    );
    expect(refused('vacuous: ["Off"]')).toContain("light has no property Off that can hold vacuously");
    expect(refused('vacuous: "Off"')).toContain('allow: vacuous: expected a list of names, got "Off"');
    expect(refused('never: ["Jump"]')).toContain("allow: unknown field never");
  });
});

describe("a wrong configuration is reported in one line with its location", () => {
  const repository = new Repository(scratch, "wrong");
  const said = (text: string, words: readonly string[] = []): string => {
    repository.write("dscheck.config.ts", text);
    const { code, stderr } = repository.ci(words);
    expect(stderr.trimEnd().split("\n")).toHaveLength(1);
    return `${code} ${stderr.trimEnd()}`;
  };

  test.each([
    [
      config("").replace("counter.ts", "missing.ts"),
      "151 dscheck: dscheck.config.ts:6: checks[1]: there is no file specs/missing.ts; give a path that is relative",
    ],
    [
      config("").replace("counter.ts", "raft.ts"),
      "checks[1]: there is no file specs/raft.ts; to check the packaged spec, write",
    ],
    [
      config(", expect: 'hold'"),
      '151 dscheck: dscheck.config.ts:6: checks[1]: expect: unknown outcome "hold"',
    ],
    [config(", colour: 1"), "151 dscheck: dscheck.config.ts:6: checks[1]: unknown field colour"],
    [config(", parameters: { least: 1 }"), "151 dscheck: dscheck.config.ts:6: specs/counter.ts least=1"],
    [config(", parameters: { most: 10 }"), "151 dscheck: dscheck.config.ts:6: specs/counter.ts most=10"],
    [
      config(", parameters: new Map([['most', 3]])"),
      "151 dscheck: dscheck.config.ts:6: checks[1]: parameters: expected a plain object, got a collection",
    ],
    [config(", __proto__: { deadlock: 1 }"), "checks[1]: deadlock: expected true or false, got 1"],
    [
      config(", parameters: Object.create({ crash: 1 })"),
      "parameters: crash is inherited or a getter; give the values in a plain object",
    ],
    [config(", allow: new Map()"), "checks[1]: allow: expected a plain object, got a collection"],
    ["export default 1;\n", "150 dscheck: dscheck.config.ts:1: the default export must be a configuration"],
    ["throw new Error('no');\n", "150 dscheck: dscheck.config.ts:1: cannot load this file: Error: no"],
  ])("%#", (text, expected) => {
    expect(said(text)).toContain(expected);
  });

  test("names and values that a spec does not have are reported before anything runs, for each check", () => {
    const more = `{ spec: "specs/light.ts", properties: ["Of"] }, { spec: "specs/light.ts", expect: "violated:Onn" },`;
    repository.write("dscheck.config.ts", config(", parameters: { mast: 1 }").replace("],", `${more}],`));
    repository.write("dscheck-report/junit.xml", '<?xml version="1.0"?><testsuites name="dscheck"/>');
    const ran = repository.ci([], { GITHUB_ACTIONS: "true" });
    expect(ran.code).toBe(151);
    expect(ran.stderr.trimEnd().split("\n")).toEqual([
      "dscheck: dscheck.config.ts:6: specs/counter.ts mast=1: counter has no parameter mast; did you mean most?",
      expect.stringContaining("specs/light.ts Of: properties: light has no property Of; did you mean On?"),
      expect.stringContaining(
        "specs/light.ts (violated:Onn): expect violated:Onn: light has no invariant, step property, temporal property or action named Onn",
      ),
    ]);
    // No row of the report, and an annotation of the last.
    expect(ran.stdout).toMatch(
      /^4 checks in dscheck\.config\.ts\n::error file=dscheck\.config\.ts,line=\d+,col=1,title=dscheck ci cannot run::[^\n]+\n$/,
    );
  });

  test("a spec that never finishes loading keeps no other check from running", () => {
    repository.write("specs/light.ts", `await new Promise(() => {});\n${LIGHT}`);
    repository.write("dscheck.config.ts", config(""));
    expect(repository.ci()).toMatchObject({
      code: 1,
      stdout: expect.stringContaining("1 of 2 checks as expected, 1 failed"),
    });
    repository.write("specs/light.ts", LIGHT);
  });

  test("a missing file", () => {
    expect(said(config(""), ["--config", "other.ts"])).toContain(
      "150 dscheck: --config other.ts: there is no such",
    );
  });
});
