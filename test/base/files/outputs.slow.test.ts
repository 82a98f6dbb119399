/** The rules for replacing and removing the files that the user names. */
import { spawnSync } from "node:child_process";
import { existsSync, linkSync, lstatSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { provenSyntax } from "../../../src/base/files/authorship.ts";
import { REPORT_KINDS } from "../../../src/report/formats/kinds.ts";
import { SHIVIZ_EXPRESSION } from "../../../src/report/formats/shiviz.ts";
import { BINARY, ROOT } from "../../cli/binary.ts";
import { IS_WINDOWS } from "../../support/platform.ts";
import { counterText, MINE, Project } from "./project.ts";

const reports = (kinds: readonly string[]): string =>
  kinds.map((kind) => `--report ${kind}=out.${kind}`).join(" ");
const ALL_REPORTS = `${reports(Object.keys(REPORT_KINDS))} --dump-graph out.dot`;
const REPORTS_OF_DIFF = reports(["text", "json", "markdown"]);
const SOURCES = "--report scenario=bug.yaml --report vitest=bug.test.ts";

const tla = (definitions = "", modules = ""): Record<string, string> => ({
  "Up.tla": `---- MODULE Up ----\nEXTENDS Naturals${modules}\nVARIABLE x\n${definitions}\nInit == x = 0\nNext == x' = (x + 1) % 4\nSmall == x < 3\n====\n`,
  "Up.cfg": "INIT Init\nNEXT Next\nINVARIANT Small\n",
});

const TEXT_REPORT = "counter  counter.ts\n\nVerdict   HOLDS\n";
const UNPROVEN = "a file that is yours, was edited, or is from an older dscheck";

function expectRefusal(project: Project, line: string, file: string, obstacle: string): void {
  const before = project.read(file);
  const { code, stderr } = project.run(line);
  expect(stderr).toMatch(/^dscheck: [^\n]+\n$/);
  expect(stderr).toContain(`dscheck would overwrite ${obstacle}`);
  expect([code, project.read(file)]).toEqual([line.startsWith("tlc") ? 1 : 151, before]);
}

describe("a file of the user stays, and the command is refused", () => {
  test.each([
    ["counter.ts --report json=package.json", "package.json", '{ "dependencies": { "dscheck": "1.0.0" } }\n'],
    ["counter.ts --report markdown=README.md", "README.md", readFileSync(join(ROOT, "README.md"), "utf8")],
    ["counter.ts --report html=index.html", "index.html", "<!doctype html>\n<p>Mine</p>\n"],
    ["counter.ts --report mermaid=flow.mmd", "flow.mmd", "sequenceDiagram\n  participant leader\n"],
    ["counter.ts --set max=3 --report itf=quint.json", "quint.json", '{ "#meta": { "format": "ITF" } }\n'],
    ["counter.ts --set max=3 --report itf=notes", "notes", `My notes\n${TEXT_REPORT}`],
    ["counter.ts --set max=3 --report itf=notes", "notes", `To do:\n  - ask\n${TEXT_REPORT}`],
    ["counter.ts --report text=notes", "notes", `${TEXT_REPORT}My notes\n${TEXT_REPORT}`],
    ["counter.ts --report html=FAQ.md", "FAQ.md", "```sh\nnpx dscheck\n```\n\n```\nVerdict   HOLDS\n```\n"],
    ["counter.ts --report text=notes", "notes", TEXT_REPORT],
    ["counter.ts --report json=old.json", "old.json", '{ "dscheck": "1.0.0", "schemaVersion": 1 }\n'],
    [
      "counter.ts --set max=3 --report shiviz=real.log",
      "real.log",
      `${SHIVIZ_EXPRESSION}\n\nstart\na {"a":1}\n`,
    ],
    [
      "counter.ts --set max=3 --report mermaid=a.mmd",
      "a.mmd",
      "sequenceDiagram\n  participant p0 as Leader\n",
    ],
    ["counter.ts --simulate --walks 2 --report script=t.jsonl", "t-walk-20.jsonl", MINE],
    ["tlc -dump states Up", "states.dump", "State 1:\nx = 0\n\n"],
    ["tlc -simulate num=9,file=walk Up", "walk_0_7", MINE],
    ["--dump-graph other.ts counter.ts", "other.ts", counterText()],
    ["diff counter.ts counter.ts --report text=notes", "notes", MINE],
    ["tlc -dump dot mine Up", "mine.dot", "digraph mine {}\n"],
    ["tlc -dumpTrace json mine.json Up", "mine.json", "{}\n"],
    ["tlc -simulate num=1,file=walk Up", "walk_0_0", MINE],
  ])("%s", (line, file, text) => {
    expectRefusal(new Project({ ...tla(), [file]: text }), line, file, UNPROVEN);
  });

  test.each([
    ["counter.ts --set max=3 --report vitest=mine.ts", "mine.ts"],
    ["countr.ts --report vitest=mine.ts", "mine.ts"],
    ["counter.ts --report scenario=mine.yaml", "mine.yaml"],
    ["tlc -dumpTrace tla Mine.tla Up", "Mine.tla"],
  ])("%s", (line, file) => {
    expectRefusal(new Project({ ...tla(), [file]: MINE }), line, file, UNPROVEN);
  });

  test("the repl refuses to save over it, and may save twice to its own file", () => {
    const project = new Project({ "mine.yaml": MINE });
    const input = "Add\nsave own.yaml\nAdd\nsave own.yaml\nsave mine.yaml\n";
    const { stderr } = spawnSync(process.execPath, [BINARY, "repl", "counter.ts"], {
      cwd: project.directory,
      input,
      encoding: "utf8",
    });
    expect(stderr).toContain(`save mine.yaml: dscheck would overwrite ${UNPROVEN}`);
    expect([project.read("mine.yaml"), project.read("own.yaml").match(/- Add/g)?.length]).toEqual([MINE, 2]);
  });
});

describe("an edited report stays", () => {
  test("whatever its kind, also if the check then passes", { tags: "costly" }, () => {
    const project = new Project();
    project.run(`counter.ts ${ALL_REPORTS}`);
    for (const kind of [...Object.keys(REPORT_KINDS), "dot"]) {
      const file = `out.${kind}`;
      project.write(file, `X${project.read(file).slice(1)}`);
      const option = kind === "dot" ? `--dump-graph ${file}` : reports([kind]);
      expectRefusal(project, `counter.ts --set max=3 ${option}`, file, UNPROVEN);
    }
  });

  test.each([
    ["json", 2, ["out", "out-new"]],
    ["itf", 3, ["out"]],
  ])("%s, if the edit comes during the search", (kind, max, names) => {
    const project = new Project();
    project.run(`counter.ts ${reports([kind]).replace(`.${kind}`, "")}`);
    const edit = 'import { appendFileSync } from "node:fs";\nappendFileSync("ou" + "t", "mine");';
    project.write("counter.ts", counterText({ before: edit }));
    expect(project.run(`counter.ts --set max=${max} --report ${kind}=out`).stderr).toContain("stays");
    expect([project.names().slice(1), project.read("out").endsWith("mine")]).toEqual([names, true]);
  });
});

describe("an input stays, although dscheck wrote it", () => {
  const reading = 'import { readFileSync } from "node:fs";\nconst data = readFileSync("old.json", "utf8");';

  test.each([
    [
      "an import",
      { "user.ts": counterText({ before: 'import "./old.json";' }) },
      "user.ts --report json=./old.json",
    ],
    [
      "a file that the spec reads",
      { "user.ts": counterText({ before: reading }) },
      "user.ts --dump-graph old.json",
    ],
    ["data of TLA+", tla('Old == JsonDeserialize("old.json")', ", Json"), "Up.tla --report json=old.json"],
    ["a replayed report", {}, "replay old.json --report itf=old.json"],
  ])("%s", (_, files, line) => {
    const project = new Project(files);
    project.run("counter.ts --report json=old.json");
    expectRefusal(project, line, "old.json", "an input file");
  });

  test("an extended module", () => {
    const project = new Project(tla());
    project.run("tlc -dumpTrace tla Trace.tla Up");
    project.write("Up.tla", tla("", ", Trace")["Up.tla"]);
    expectRefusal(project, "tlc -dumpTrace tla Trace.tla Up", "Trace.tla", "an input file");
  });

  test("data whose name the spec computes", () => {
    const project = new Project(
      tla(
        'ASSUME JsonDeserialize("old" \\o ".json") = JsonDeserialize("old" \\o ".json")',
        ", Json, Sequences",
      ),
    );
    project.run("counter.ts --report tlc=old.json");
    const before = project.read("old.json");
    const { code, stderr } = project.run("Up.tla --report json=old.json");
    expect(stderr).toBe(
      "dscheck: old.json is an input file, so it stays, and dscheck writes old-new.json instead\n",
    );
    expect([code, project.read("old.json"), JSON.parse(project.read("old-new.json")).exitCode]).toEqual([
      12,
      before,
      12,
    ]);
  });

  test.skipIf(IS_WINDOWS).each([symlinkSync, linkSync])(
    "an empty default configuration behind a link",
    (link) => {
      const project = new Project({ ...tla(), "Up.cfg": "" });
      link(project.path("Up.cfg"), project.path("link.json"));
      expectRefusal(project, "Up.tla --report json=link.json", "Up.cfg", "an input file");
    },
  );
});

describe("a scenario or a test", () => {
  test("stays after a pass and after an error, and the command says so", () => {
    const project = new Project();
    project.run(`counter.ts ${SOURCES}`);
    const contents = (): string[] => ["bug.yaml", "bug.test.ts"].map((name) => project.read(name));
    const before = contents();
    const { code, stderr } = project.run(`counter.ts --set max=3 ${SOURCES}`);
    expect(stderr).toContain(
      "so bug.yaml (scenario) was not written; the existing file is not from this run, and stays unchanged\n",
    );
    expect([code, project.run(`countr.ts ${SOURCES}`).code, contents()]).toEqual([0, 150, before]);
    expect(project.run("replay bug.yaml").stdout).toContain("Small");
  });

  test("is replaced by a later one, but not by another format", () => {
    const project = new Project();
    project.run(`counter.ts ${SOURCES}`);
    expect(project.run(`counter.ts --set max=1 ${SOURCES}`).code).toBe(12);
    expect(project.read("bug.yaml")).toContain("max: 1");
    expectRefusal(project, "counter.ts --report json=bug.yaml", "bug.yaml", "a scenario, a test");
    expectRefusal(project, "counter.ts --report vitest=bug.yaml", "bug.yaml", "a scenario, a test");
  });

  test.each([
    ["above", (text: string) => text.replace("max: 2", "max: 1")],
    ["below", (text: string) => `${text}// More tests follow.\n`],
  ])("stays after an edit %s its checksum", (_, edit) => {
    const project = new Project();
    project.run("counter.ts --report vitest=bug.test.ts");
    project.write("bug.test.ts", edit(project.read("bug.test.ts")));
    expectRefusal(project, "counter.ts --report vitest=bug.test.ts", "bug.test.ts", UNPROVEN);
  });

  test("gets another name if the user's file has its number", () => {
    const spec = counterText({ model: 'm.invariant("Low", (s) => s.get(count) < 2);' });
    const project = new Project({ "counter.ts": spec, "bug-2.yaml": MINE });
    for (const _ of [1, 2]) {
      const { code, stderr } = project.run("counter.ts --continue --report scenario=bug.yaml");
      expect([code, stderr]).toEqual([12, expect.stringContaining("dscheck writes bug-2-new.yaml instead")]);
    }
    expect(project.names()).toEqual(["bug-2-new.yaml", "bug-2.yaml", "bug.yaml", "counter.ts"]);
    expect(project.read("bug-2.yaml")).toBe(MINE);
  });
});

describe("a command replaces its own files", () => {
  test.each([
    [`counter.ts ${ALL_REPORTS}`, 12],
    [`counter.ts --set max=3 --coverage ${ALL_REPORTS}`, 0],
    [`counter.ts --set max=3 --max-states 2 ${ALL_REPORTS}`, 152],
    [`counter.ts --simulate --expect violated ${ALL_REPORTS}`, 0],
    [`countr.ts ${ALL_REPORTS}`, 150],
    [`Up.tla ${ALL_REPORTS}`, 12],
    [`diff counter.ts counter.ts ${REPORTS_OF_DIFF}`, 0],
    ["tlc -dump out -dumpTrace json out.json -dumpTrace tla outTrace.tla Up", 12],
    ["tlc -dump dot out Up", 12],
    ["tlc -simulate num=1,file=out -depth 2 Up", 0],
  ])("%s, also after git has changed the line endings", { tags: "costly" }, (line, code) => {
    const project = new Project(tla());
    const first = project.run(line);
    const written = project.names().filter((name) => name.startsWith("out"));
    for (const name of written) project.write(name, project.read(name).replaceAll("\n", "\r\n"));
    const second = project.run(line);
    expect([first.code, second.code, second.stderr]).toEqual([code, code, first.stderr]);
    expect(written.length).toBeGreaterThan(0);
    expect(written.filter((name) => project.read(name).includes("\r"))).toEqual([]);
  });

  test.each([
    "diff specs/first/lock-service.ts --set new:fencing=true --set grants=1 --max-nodes 2",
    "diff specs/first/lock-service.ts specs/first/lock-service.ts --set new:fencing=true",
    "diff specs/raft-modules.ts --reductions --nodes 2",
    "test/fixtures/faults/minimal-faults.ts --faults loss=1 --minimal-faults",
    "test/fixtures/faults/minimal-faults.ts --faults loss=1 --minimal-faults --coverage",
  ])("the reports of %s are recognized", { tags: "costly" }, (line) => {
    const project = new Project();
    project.run(`${line.replaceAll(/(?=specs\/|test\/)/g, ROOT)} ${REPORTS_OF_DIFF}`);
    expect(project.read("out.text")).not.toContain("FAILED");
    expect(["text", "json", "markdown"].filter((kind) => !provenSyntax(project.path(`out.${kind}`)))).toEqual(
      [],
    );
  });

  test("an empty file gets a report, and any unedited report replaces another", () => {
    const project = new Project({ out: "" });
    for (const kind of ["json", "html", "mermaid", "scenario"])
      expect(project.run(`counter.ts --report ${kind}=out`)).toMatchObject({ code: 12, stderr: "" });
  });

  test.skipIf(IS_WINDOWS)("a pipe gets no checksum", () => {
    const script = '"$0" "$1" counter.ts --workers 1 --report junit=/dev/fd/3 3>&1 >/dev/null | cat';
    const options = { cwd: new Project().directory, encoding: "utf8" } as const;
    expect(spawnSync("sh", ["-c", script, process.execPath, BINARY], options).stdout).toMatch(
      /<\/testsuites>\n$/,
    );
  });

  test.skipIf(IS_WINDOWS)("a pass removes an earlier trace, but no link or device", () => {
    const project = new Project();
    symlinkSync("trace.json", project.path("link.json"));
    symlinkSync("/dev/null", project.path("null"));
    const options = "--report itf=link.json --report script=null";
    project.run(`counter.ts ${options}`);
    expect(existsSync(project.path("trace.json"))).toBe(true);
    expect(project.run(`counter.ts --set max=3 ${options}`).code).toBe(0);
    expect(project.names()).toEqual(["counter.ts", "link.json", "null"]);
    expect(lstatSync(project.path("link.json")).isSymbolicLink()).toBe(true);
  });

  test.skipIf(IS_WINDOWS)("a report to redirected output keeps the earlier lines", () => {
    const project = new Project({ log: MINE });
    const script = '"$0" "$1" counter.ts --workers 1 --report github=/dev/stdout >> log';
    spawnSync("sh", ["-c", script, process.execPath, BINARY], { cwd: project.directory });
    expect(project.read("log")).toMatch(/^written by hand\n::error /);
  });

  test("all earlier walks are removed, also after a gap, but no other file", () => {
    const project = new Project({ "t-walk-notes.jsonl": MINE });
    const walks = (count: number) =>
      project.run(
        `counter.ts --set max=3 --simulate --max-states 9 --walks ${count} --report script=t.jsonl`,
      );
    walks(8);
    rmSync(project.path("t-walk-4.jsonl"));
    walks(2);
    const left = ["1", "2", "notes"].map((number) => `t-walk-${number}.jsonl`);
    expect(project.names()).toEqual(["counter.ts", ...left]);
  });
});
