/** Paths, names and values of users are printed as they are, and do nothing: to a terminal, a CI system, a reader of files. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, describe, expect, test } from "vitest";
import { Graphviz } from "../readers/graphviz.ts";
import { dscheck, Scratch, specText } from "./binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const VIOLATED = specText({ model: 'm.invariant("Off", (s) => !s.get(on));' });

describe("the path of a spec", () => {
  test.each(["é 日本", "a#b?c%20d", `[id] (*) {a} "b" it's`])("in a folder called %s", (folder) => {
    scratch.write(`${folder}/s.ts`, VIOLATED);
    const words = ["sarif=s.sarif", "junit=j.xml", "vitest=t.test.ts", "markdown=m.md", "github=-"];
    const reports = words.flatMap((word) => ["--report", word]);
    const { code, stdout, stderr } = dscheck([`${folder}/s.ts`, ...reports], scratch.directory);
    expect(stderr).toBe("");
    expect(code).toBe(12);
    const read = (file: string): string => readFileSync(join(scratch.directory, file), "utf8");
    expect(stdout).toContain(`Off (${folder}/s.ts:9) read`);
    expect(stdout).toContain(`::error file=${folder.replaceAll("%", "%25")}/s.ts,line=9,`);
    const [run] = JSON.parse(read("s.sarif")).runs;
    const { uri } = run.results[0].locations[0].physicalLocation.artifactLocation;
    expect(new URL(uri, pathToFileURL(`${scratch.directory}/`)).href).toBe(
      new URL(`${encodeURIComponent(folder)}/s.ts`, pathToFileURL(`${scratch.directory}/`)).href,
    );
    const [, url] = /new URL\("([^"]+)", import\.meta\.url\)/.exec(read("t.test.ts"))!;
    expect(decodeURIComponent(new URL(url!, "file:///x/t.test.ts").pathname)).toBe(`/x/${folder}/s.ts`);
    expect(read("j.xml")).toContain(`${folder.replaceAll('"', "&quot;")}/s.ts`);
  });

  test("below a working directory that has such a name", () => {
    scratch.write("josé 100%/specs/s.ts", VIOLATED);
    const { stdout } = dscheck(["specs/s.ts", "--report", "github=-"], join(scratch.directory, "josé 100%"));
    expect(stdout).toContain("(specs/s.ts:9) read");
    expect(stdout).toContain("::error file=specs/s.ts,line=9,");
  });

  test("with a backslash, which the compiler cannot read", () => {
    scratch.write("a\\b/s.ts", VIOLATED);
    const { code, stderr } = dscheck(["a\\b/s.ts"], scratch.directory);
    expect(code).toBe(150);
    expect(stderr).toBe(
      "dscheck: a\\b/s.ts: the path contains a backslash, which the compiler treats as /; rename the file or directory\n",
    );
  });
});

const HOSTILE = `import { defineSpec } from "dscheck";
export default defineSpec({ name: "hostile", parameters: {}, model(m) {
  const x = m.cell("x", "start");
  const texts = ["\\u001b[31mred", "one\\n::error::two", "a\\u0000b", "\\u202ea ##[error]b", "end"];
  m.action("Put (with care)", { v: texts }, (s, { v }) => {
    if (texts.indexOf(v) !== texts.indexOf(s.get(x)) + 1) return;
    return s.set(x, v);
  });
  m.action("::error::never", () => undefined);
  m.invariant("Small (so far)", (s) => {
    if (s.get(x) === "end") throw new Error("thrown \\u001b[31m\\n::error::three");
    return true;
  }, { meaning: "first line\\n::error::second line" });
}});
`;

/** What a terminal obeys, what GitHub's runner takes for a command, and what no text file has. */
const OBEYED = /[^\P{Cc}\n\t]|[\u202a-\u202e]|^\s*::|##\[/mu;

describe("names, values and thrown texts", () => {
  const spec = scratch.write("hostile.ts", HOSTILE);
  const run = (...words: string[]) => dscheck([spec, ...words], scratch.directory);

  test("reach the terminal without control sequences", () => {
    const { code, stdout, stderr } = run("--coverage");
    expect(code).toBe(76);
    expect(stdout + stderr).not.toMatch(OBEYED);
    expect(stdout).toContain("1  Put (with care)(\\u001b[31mred)\n");
    expect(stdout).toContain("2  Put (with care)(one\\n::error::two)\n");
    expect(stdout).toContain("\n  first line\n  \\u003a:error::second line\n");
    expect(stdout).toContain("\\u003a:error::never");
  });

  test("reach standard error the same way", () => {
    const throwing = scratch.write("throws.ts", 'throw new Error("\\u001b[31mred\\n::error::x");\n');
    const { code, stderr } = dscheck([throwing]);
    expect(code).toBe(150);
    expect(stderr).not.toMatch(OBEYED);
    expect(stderr).toContain("Error: \\u001b[31mred ::error::x");
  });

  test("are written to valid files", async () => {
    run("--report", "vitest=h.test.ts", "--report", "shiviz=h.log", "--dump-graph", "h.dot");
    for (const file of ["h.test.ts", "h.log", "h.dot"])
      expect(readFileSync(join(scratch.directory, file), "utf8")).not.toMatch(/[^\P{Cc}\n\t]/u);
    const svg = (await Graphviz.load()).dot(readFileSync(join(scratch.directory, "h.dot"), "utf8"));
    expect(svg).toContain("a\\u0000b");
  });

  test("replay from every file of their counterexample", () => {
    run("--report", "scenario=h.yaml", "--report", "json=h.json", "--report", "itf=h.itf.json");
    for (const file of ["h.yaml", "h.json", "h.itf.json"]) {
      const { code, stdout } = dscheck(["replay", file], scratch.directory);
      expect(stdout).toContain("throws:Small (so far): met");
      expect(code).toBe(0);
    }
  });
});
