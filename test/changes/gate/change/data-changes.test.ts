/** The data files of a spec: the files that its strings name, apart from the programs of a driver. */
import { mkdirSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { dataChanges } from "../../../../src/changes/gate/change/data-changes.ts";
import type { BaseConfig } from "../../../../src/changes/gate/change/moves.ts";
import type { CiCheck } from "../../../../src/changes/gate/recorded-check.ts";
import { Scratch } from "../../../cli/binary.ts";

/** Null stands for a removed file. */
type Files = Readonly<Record<string, string | Uint8Array | null>>;

/** Returns the changes after `edits`. The first of `files` is the spec. */
async function changesAfter(files: Files, edits: Files): Promise<string[]> {
  const scratch = new Scratch();
  onTestFinished(() => scratch.remove());
  const [before, after] = ["old", "new"].map((name) => join(scratch.directory, name));
  write(before, files);
  write(after, { ...files, ...edits });
  const [old, now] = [before, after].map((folder) => ({ path: join(folder, Object.keys(files)[0]) }));
  const base = { workingDirectory: process.cwd(), pathInBase: (path: string) => path.replace(after, before) };
  const changes = await dataChanges(old as CiCheck, now as CiCheck, base as BaseConfig);
  return changes.map(({ change, name }) => `${change} ${basename(name)}`);
}

function write(folder: string, files: Files): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    if (content !== null) writeFileSync(join(folder, name), content);
  }
}

/** The spec is only parsed. */
function specWith(model: string): string {
  return `import { execSync } from "node:child_process";
    import { existsSync, readFileSync } from "node:fs";
    import { createRequire } from "node:module";
    import { defineSpec } from "dscheck";
    import { raftLibrary } from "dscheck/specs/raft/library.ts";
    export default defineSpec({ name: "spec", model(m, p) { ${model} } });`;
}

/** Whether an edit of the file `limit` is a change of the spec's data. */
async function isData(model: string): Promise<boolean> {
  const changes = await changesAfter({ "spec.ts": specWith(model), limit: "3" }, { limit: "9" });
  return changes.includes("changed limit");
}

const OPEN = 'm.invariant("Low", () => readFileSync(path).length > 0);';
const declaring = (driver: string): string => `m.implementation("server", p.nodes, { driver: ${driver} });`;

test.each([
  ["a string", `const path = "limit"; ${OPEN}`],
  ["a string in a property", OPEN.replace("path", '"limit"')],
  ["the end of a template", `const path = \`\${import.meta.dirname}/limit\`; ${OPEN}`],
  ["a key", `for (const path in { "./limit": 1 }) ${OPEN}`],
  ["a quoted word of a command", `m.cell("most", String(execSync("cat 'limit'")));`],
  ["a computed import", 'm.cell("most", createRequire(import.meta.url)("./limit"));'],
])("a file without an ending is a data file if %s names it", async (_, model) => {
  expect(await isData(model)).toBe(true);
});

test("a comment names no data file", async () => {
  const model = `const path = "other"; /*! See "limit". */ // See \`limit\`.\n${OPEN}`;
  expect(await isData(model)).toBe(false);
});

test("a spec that cannot open files has no data file", async () => {
  expect(await changesAfter({ "spec.ts": 'export default "limit";', limit: "3" }, { limit: "9" })).toEqual(
    [],
  );
});

test("a path may start at another module that uses its own place", async () => {
  const files = {
    "spec.ts": 'import { read } from "./lib/read.ts"; export default read("limit.cfg");',
    "lib/read.ts": `import { readFileSync } from "node:fs";
      export const read = (name: string) => readFileSync(new URL(name, import.meta.url));`,
    "lib/limit.cfg": "3",
  };
  expect(await changesAfter(files, { "lib/limit.cfg": null })).toEqual(["removed limit.cfg"]);
});

test("a module that is imported by a pattern is no data file", async () => {
  const files = {
    "spec.ts": specWith(`readFileSync("other"); import(\`./rules/\${p.rule}.ts\`);`),
    "rules/a.ts": "export const a = 1;",
  };
  expect(await changesAfter(files, { "rules/a.ts": "export const a = 2;" })).toEqual([]);
});

test("other line endings are no change, but another byte of a binary file is one", async () => {
  const spec = specWith('readFileSync("text"); readFileSync("binary");');
  const files = { "spec.ts": spec, text: "3\n", binary: Uint8Array.of(1, 200) };
  expect(await changesAfter(files, { text: "3\r\n", binary: Uint8Array.of(1, 201) })).toEqual([
    "changed binary",
  ]);
});

test.each([
  ["the command", declaring('"./limit"')],
  ["the command of a packaged spec", 'raftLibrary(m, p, { driver: "./limit" });'],
  [
    "a part of the command",
    `const url = new URL("limit", import.meta.url); ${declaring('"node " + url.pathname')}`,
  ],
  ["in an object", 'const options = { driver: "./limit" }; m.implementation("server", p.nodes, options);'],
  [
    "tested to exist",
    `const path = "./limit"; if (!existsSync(path)) throw new Error(path); ${declaring("path")}`,
  ],
  [
    "loaded by a driver function",
    `function run() { const library = createRequire(import.meta.url)("./limit"); return library.start(); }
    ${declaring("run")}`,
  ],
])("a driver's program is no data file if it is %s", async (_, model) => {
  expect(await isData(`m.cell("other", String(readFileSync("other"))); ${model}`)).toBe(false);
});

test.each([
  ["only a property opens it", `const path = "limit"; ${OPEN} ${declaring('"./driver"')}`],
  ["the command names it too", `const path = "limit"; ${OPEN} ${declaring('"./driver " + path')}`],
  [
    "the spec opens it for the command",
    `const most = readFileSync("limit"); ${declaring('"./driver " + most')}`,
  ],
  [
    "another field has the name driver",
    `const files = { driver: "limit" }; const path = files.driver; ${OPEN} ${declaring('"./driver"')}`,
  ],
])("a spec with a driver has a data file if %s", async (_, model) => {
  expect(await isData(model)).toBe(true);
});

function tlaFiles(limit: string): Files {
  const body = `CONSTANT File\nVARIABLE x\nLimit == ${limit} \\* JsonDeserialize("notes.json")`;
  return {
    "Bit.tla": `---- MODULE Bit ----\nEXTENDS Json\n${body}\n====\n`,
    "Bit.cfg": 'CONSTANT File = "given.dat"\n',
    "given.dat": "3",
    "limit.dat": "3",
    "notes.json": "3",
  };
}

test("the strings of a TLA+ module and of its configuration name data files, if it reads files", async () => {
  const edits = { "given.dat": "9", "limit.dat": "9", "notes.json": "9" };
  expect(await changesAfter(tlaFiles('JsonDeserialize("limit.dat")'), edits)).toEqual([
    "changed given.dat",
    "changed limit.dat",
  ]);
  expect(await changesAfter(tlaFiles('"limit.dat"'), edits)).toEqual([]);
});
