/** Input as people, editors and shells write it. */
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { EXIT } from "../../src/base/errors.ts";
import { dscheck, Scratch } from "./binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());
const run = (...words: string[]) => dscheck(words, scratch.directory);

const SPEC = `import { defineSpec, faultBudget, integer } from "dscheck";
export default defineSpec({
  name: "é",
  parameters: {
    limit: integer({ default: 2, meaning: "steps" }),
    crash: faultBudget({ default: 0, meaning: "crashes" }),
    reset: faultBudget({ default: 0, meaning: "resets" }),
  },
  model(m, p) {
    const x = m.cell("x", 0);
    const crashes = m.budget("crashes", p.crash);
    m.action("Go", (s) => (s.get(x) < p.limit ? s.update(x, (n) => n + 1) : undefined));
    if (p.crash > 0) m.action("Crash", (s) => (s.get(x) > 0 ? s.spend(crashes).set(x, 0) : undefined));
    m.final("end", () => true);
    m.invariant("Low", (s) => s.get(x) <= p.limit);
  },
});
`;
scratch.write("spec.ts", SPEC);

test("options with blanks, and numbers with an exponent or groups", () => {
  const faults = run(
    "spec.ts",
    "--faults",
    "crash = 1, reset=2",
    "--set",
    "limit = 1_0",
    "--max-states",
    "1e6",
  );
  expect(faults.stderr).toBe("");
  expect(faults.stdout).toContain("limit=10  crash=1  reset=2");
  expect(run("spec.ts", "--faults", "crash=1,", "reset=2").stderr).toBe(
    'dscheck: unexpected argument reset=2; a value with spaces needs quotes, as in --faults "crash=1, loss=1"\n',
  );
});

test("faults of a check in a configuration", () => {
  scratch.write(
    "dscheck.config.ts",
    `import { defineConfig } from "dscheck";
export default defineConfig({ checks: [{ spec: "spec.ts", faults: { crash: 1 } }, { spec: "spec.ts" }] });
`,
  );
  const { code, stdout } = run("ci", "--format", "json");
  const { checks } = JSON.parse(stdout);
  expect(checks.map(({ name }: { name: string }) => name)).toEqual(["spec.ts crash=1", "spec.ts"]);
  expect(checks[0].parameters.crash).toBe(1);
  expect(checks[0].command).toContain("--faults crash=1");
  // Faults decide the result, so they are in the key under which it is kept.
  expect(checks[0].key).not.toBe(checks[1].key);
  expect(code).toBe(0);
});

test("a configuration that is no ES module", () => {
  scratch.write("old/dscheck.config.cjs", "module.exports = {};\n");
  expect(dscheck(["ci"], join(scratch.directory, "old")).stderr).toBe(
    'dscheck: dscheck.config.cjs: the configuration must be an ES module; rename the file to dscheck.config.js, and write "export default defineConfig({ ... })" in it\n',
  );
});

test("sources that are not UTF-8", () => {
  scratch.write("utf16.ts", Buffer.from(`\ufeff${SPEC}`, "utf16le"));
  expect(run("utf16.ts").stderr).toBe("dscheck: utf16.ts: is saved as UTF-16; save it as UTF-8\n");
  scratch.write("latin1.ts", Buffer.from(SPEC, "latin1"));
  expect(run("latin1.ts").stderr).toMatch(
    /^dscheck: latin1\.ts: line \d+ is not valid UTF-8, at ".*\ufffd"; save the file as UTF-8\n$/,
  );
  scratch.write("comment.ts", Buffer.from(`// é\n${SPEC.replace("é", "e")}`, "latin1"));
  expect(run("comment.ts").code).toBe(0);
});

test.each<[string, BufferEncoding, string]>([
  ["UTF-16, as PowerShell writes it", "utf16le", "\r\n"],
  ["UTF-8 with a byte order mark", "utf8", "\n"],
  ["lines that end with a carriage return", "utf8", "\r"],
])("a scenario in %s", (_, encoding, end) => {
  const scenario = "\ufeffspec: spec.ts\nsteps:\n  - Go\n  - Go\nexpect: holds\n";
  scratch.write("s.yaml", Buffer.from(scenario.replaceAll("\n", end), encoding));
  const { code, stdout, stderr } = run("replay", "s.yaml");
  expect(stderr).toBe("");
  expect(stdout).toContain("Replayed  2 steps of s.yaml\n");
  expect(code).toBe(0);
});

test("a scenario that cannot be decoded", () => {
  scratch.write("bare.yaml", Buffer.from("spec: spec.ts\nsteps: []\n", "utf16le"));
  expect(run("replay", "bare.yaml").stderr).toBe(
    'dscheck: bare.yaml: line 1 has a zero byte, as in UTF-16 without a byte order mark, at "s\\u0000"; save the file as UTF-8\n',
  );
});

function writeLatin1(definitions: string, config: string): void {
  const module = `Jürgen\n---- MODULE M ----\nVARIABLE x \\* é\n(* é*)\nInit == x = 0\nNext == UNCHANGED x\n${definitions}\n====\nJürgen\n`;
  scratch.write("M.tla", Buffer.from(module, "latin1"));
  scratch.write("M.cfg", Buffer.from(`\\* Jürgen\nINIT Init (* é*)\nNEXT Next\n${config}\n`, "latin1"));
}

test("Latin-1 in the comments of a TLA+ module and its configuration, and around the module", () => {
  writeLatin1("", "");
  expect(run("M.tla")).toMatchObject({ code: 0, stderr: "" });
  expect(run("tlc", "M.tla").code).toBe(0);
});

test.each([
  // With a replacement character for both strings, the assumption would hold.
  ['ASSUME "é" = "è"', "", 'M.tla:7:8: "\ufffd"'],
  ["Grün == 1", "", "M.tla:7:3: \ufffd"],
  ["CONSTANT C", 'CONSTANT C = "é"', 'M.cfg:4:14: "\ufffd"'],
])("Latin-1 in a token of TLA+: %s", (definitions, config, where) => {
  writeLatin1(definitions, config);
  expect(run("M.tla")).toMatchObject({
    code: EXIT.spec,
    stderr: `dscheck: ${where} has a byte that is not valid UTF-8; save the file as UTF-8\n`,
  });
});

test("a trace that is not valid JSON", () => {
  scratch.write("t.json", '{ "violations": [], }');
  expect(run("replay", "t.json").stderr).toBe(
    'dscheck: t.json: invalid JSON: unexpected } at column 21: { "violations": [], }\n',
  );
});

test("a spec of the package by its name, where there is no such file", () => {
  const named = run("describe", "die-hard");
  expect(named.stderr).toBe("");
  expect(named.stdout).toMatch(/^die-hard: /);
  const path = run("describe", "specs/raft.ts");
  expect(path.stderr).toMatch(
    /^dscheck: specs\/raft\.ts does not exist; using the packaged spec \S+specs\/raft\.ts\n$/,
  );
  expect(path.stdout).toMatch(/^raft: /);
  scratch.write("specs/raft.ts", SPEC);
  expect(run("describe", "specs/raft.ts").stdout).toMatch(/^é/);
});

test("the README's TLA+ example also runs outside a clone", () => {
  const { stdout, stderr } = run("examples/tla/Lock.tla");
  expect(stderr).toContain("examples/tla/Lock.tla does not exist; using the packaged spec");
  expect(stdout).toMatch(/^Verdict +VIOLATED/m);
});
