/** The packed and linked modules: they behave like ES modules, and keep what only speed depends on. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, expect, test } from "vitest";
import { link } from "../../../scripts/build/link.js";
import { cleanEnvironment, ROOT, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** An import of a chunk at the top level of a packed module, static or awaited. It names the chunk's file first. */
const IMPORT = /(?:\$loader\.load|^await \$loader\.loadLazily)\("([^"]+)"/gm;

/** Returns the text of a packed module and of all files that load with it. */
function loadedWith(name: string): string {
  const urls = new Set([new URL(`../../../dist/${name}`, import.meta.url).href]);
  let all = "";
  for (const url of urls) {
    const text = readFileSync(new URL(url), "utf8");
    for (const [, chunk] of text.matchAll(IMPORT))
      urls.add(new URL(`../../../dist/chunks/${chunk}`, import.meta.url).href);
    all += text;
  }
  return all;
}

test("the packed loop keeps its constants as constants", () => {
  expect(loadedWith("worker-thread.js").match(/^\w+(?= EFFECT_COUNTS =)/gm)).toEqual(["const"]);
});

test("the loop can be compiled again, with its stages", () => {
  expect(loadedWith("worker-thread.js")).toMatch(/\$loader\.recompile\(\[createLoop,.*createStored/);
});

test("the thread that watches a search does not load Immutable.js", () => {
  expect(loadedWith("check/run/process-main.js")).toContain("function checkHere(");
  const loads = (name: string) => loadedWith(name).includes('packages.get("immutable/');
  expect([loads("check/run/process-main.js"), loads("worker-thread.js")]).toEqual([false, true]);
});

/** Runs a module in a new process, and returns the JSON value that it prints. */
function printedBy(program: string, cwd: string, flags: readonly string[] = []): unknown {
  const options = { cwd, input: program, env: cleanEnvironment(), encoding: "utf8" } as const;
  const { stdout, stderr } = spawnSync(process.execPath, [...flags, "--input-type=module"], options);
  expect(stderr).toBe("");
  return JSON.parse(stdout);
}

test("the entry for test runners gives a context the exports that Node.js has loaded", () => {
  const program = `
    import { readFileSync } from "node:fs";
    import { resolve } from "node:path";
    import { runInNewContext } from "node:vm";
    const context = { exports: {}, require: process.getBuiltinModule, __filename: resolve("dist/native.cjs") };
    runInNewContext(readFileSync(context.__filename, "utf8"), context);
    const own = await import("./dist/index.js");
    console.log(JSON.stringify(Object.keys(own).filter((name) => context.exports[name] !== own[name])));`;
  expect(printedBy(program, ROOT)).toEqual([]);
});

test.each([
  ["dscheck", ["--no-experimental-require-module"]],
  ["./dist/native.mjs", []],
])("an import of %s gives all exports, with the flags %j", (entry, flags) => {
  const program = `
    import * as entry from "${entry}";
    const own = await import("./dist/index.js");
    console.log(JSON.stringify(Object.keys(own).filter((name) => entry[name] !== own[name])));`;
  expect(printedBy(program, ROOT, ["--no-warnings", ...flags])).toEqual([]);
});

test("a program shares the installed Immutable.js with dscheck, and can pass values of its CommonJS build", () => {
  const program = `
    import common from "immutable";
    import { List, Set } from "immutable/dist/immutable.es.js";
    import { defineSpec, same } from "dscheck";
    const { first } = Set.prototype;
    function model(m) {
      const on = m.cell("on", false);
      m.action("Switch", {}, (s) => s.set(on, true));
    }
    defineSpec({ name: "small", parameters: {}, model }).instantiate({});
    const isPatched = Set.prototype.first !== first;
    console.log(JSON.stringify([isPatched, [1, 2].map((item) => same(common.List([1]), List([item])))]));`;
  expect(printedBy(program, ROOT)).toEqual([true, [true, false]]);
});

test("a chunk can resolve a package after the loader was converted to CommonJS, as tsx does", () => {
  const loaderUrl = JSON.stringify(pathToFileURL(join(ROOT, "dist/chunks/load-chunk.js")).href);
  const chunk = scratch.write(
    "resolving.js",
    '({ chunk: ($loader, $meta) => $meta.resolve("immutable/dist/immutable.es.js") })',
  );
  const program = `
    import { readFileSync } from "node:fs";
    import { relative } from "node:path";
import { pathToFileURL } from "node:url";
    import { transformSync } from "esbuild";
    const define = { "import.meta": JSON.stringify({ url: ${loaderUrl} }) };
    const { code } = transformSync(readFileSync(new URL(${loaderUrl})), { format: "cjs", define });
    const module = {};
    new Function("module", code)(module);
    const found = module.exports.load(relative("dist/chunks", ${JSON.stringify(chunk)}), "chunk");
    console.log(found === import.meta.resolve("immutable/dist/immutable.es.js"));`;
  expect(printedBy(program, ROOT)).toBe(true);
});

const COUNTER = "var total = 0; var add = () => total++; var count = () => total; export { add, count };";

const MODULES = {
  "chunks/counter.js": COUNTER,
  "chunks/lazy.js": `
    import { add, count as now } from "./counter.js";
    add();
    import path, { basename } from "node:path";
    import word from "word";
    var seen = async () => ({
      now: now(),
      shadowed: ((now) => now)(7),
      word,
      file: basename(import.meta.url),
      resolved: path.basename(import.meta.resolve("word")),
      isInStack: new Error().stack.split("\\n")[1].includes(import.meta.url),
      isStrict: (function () { return this === undefined; })(),
      isOneInstance: (await import("../deep/other.js")).add === add,
    });
    export { seen as default };`,
  "deep/other.js": 'import { add } from "../chunks/counter.js"; export { add };',
  "main.js": `
    import { add, count } from "./chunks/counter.js";
    const before = count();
    const [lazy] = await Promise.all([import("./chunks/lazy.js"), import("./chunks/lazy.js")]);
    add();
    console.log(JSON.stringify({ before, ...(await lazy.default()) }));`,
};

test.each([
  ["plain", (modules: Map<string, string>) => modules],
  ["linked", (modules: Map<string, string>) => link(modules)],
  ["shared", (modules: Map<string, string>) => link(modules, [["chunks/lazy.js", "deep/other.js"]])],
])("%s modules run once, share their state, and find packages", (form, convert) => {
  scratch.write("package.json", '{ "type": "module" }');
  scratch.write("node_modules/word/index.js", 'module.exports = "found";');
  for (const [name, text] of convert(new Map(Object.entries(MODULES))))
    scratch.write(`${form} é/${name}`, text);
  expect(printedBy(`import "./${form} é/main.js";`, scratch.directory)).toEqual({
    before: 0,
    now: 2,
    shadowed: 7,
    word: "found",
    file: form === "shared" ? "shared-0.js" : "lazy.js",
    resolved: "index.js",
    isInStack: true,
    isStrict: true,
    isOneInstance: true,
  });
});

test("an entry point that has become a script keeps its exports, and can import another entry point", () => {
  scratch.write("package.json", '{ "type": "module" }');
  const modules = {
    "a/b/root.js":
      'var one = 1; var two = async () => (await import("./two.js")).two; export { one as default, two };',
    "a/b/two.js": "var two = 2; export { two };",
  };
  for (const [name, text] of link(new Map(Object.entries(modules)), [["a/b/root.js"]]))
    scratch.write(`entries/${name}`, text);
  const program = 'import one, { two } from "./entries/a/b/root.js"; console.log([one, await two()]);';
  expect(printedBy(program, scratch.directory)).toEqual([1, 2]);
});

test("a slow built-in module is loaded at its first call, unless a class or a constant is imported", () => {
  scratch.write("package.json", '{ "type": "module" }');
  const main = `
    import { crc32 as checksum } from "node:zlib";
    import { ChildProcess } from "node:child_process";
    const isLoaded = () => process.moduleLoadList.includes("NativeModule zlib");
    console.log(JSON.stringify([isLoaded(), checksum("a"), isLoaded(), new ChildProcess().killed]));`;
  for (const [name, text] of link(new Map([["main.js", main]]))) scratch.write(`slow/${name}`, text);
  expect(printedBy('import "./slow/main.js";', scratch.directory)).toEqual([false, 0xe8b7be43, true, false]);
});

test("a worker reads few files, and not the lint", () => {
  const text = loadedWith("worker-thread.js");
  expect(new Set(text.matchAll(IMPORT).map(([, file]) => file)).size).toBeLessThan(40);
  expect([text.includes("// src/engine/engine.ts"), text.includes("// src/sanitizer/lint/lint.ts")]).toEqual([
    true,
    false,
  ]);
});

test("the hash of the build changes with any module", () => {
  const hashWith = (changed: Record<string, string>): string | undefined => {
    const linked = link(new Map(Object.entries({ ...MODULES, ...changed })));
    return /build = "([0-9a-f]{64})"/.exec(linked.get("chunks/load-chunk.js")!)?.[1];
  };
  const changes = [{}, {}, { "chunks/counter.js": COUNTER.replace("0", "1") }, { "main.js": "" }];
  const hashes = changes.map(hashWith);
  expect(hashes.map((hash) => hashes.indexOf(hash))).toEqual([0, 0, 2, 3]);
});

test.each([
  ["let n = 0; function createLoop() { n++; } recompiled(createLoop);", "cannot share the variable n"],
  ["await 1;", "await is only valid"],
  ['export * from "word";', "export each name singly"],
  ['export { word } from "word";', "export each name singly"],
  ["export const one = 1;", "export each name singly"],
  ["recompiled(loops[0]);", "pass the name of a function"],
])("the build refuses a chunk that a script cannot express: %s", (text, message) => {
  const modules = { "chunks/counter.js": COUNTER, "chunks/other.js": text };
  expect(() => link(new Map(Object.entries(modules)))).toThrow(message);
});
