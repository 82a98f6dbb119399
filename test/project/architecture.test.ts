/** Who imports whom: the layers of the package, the places of its dependencies, and no paths of one machine. */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));

interface Import {
  /** The importing file, relative to the root. */
  readonly file: string;
  readonly specifier: string;
  /** The imported file relative to the root, or the name of the package or built-in module. */
  readonly target: string;
  /** Whether it is `import type` or `export type`, which leaves nothing at run time. */
  readonly typeOnly: boolean;
  /** Whether it is loaded when it is called for, which no file's own beginning waits for. */
  readonly lazy: boolean;
}

const STATIC = /^[ \t]*(?:import|export)\b(\s+type\b(?!\s+from\b))?(?:[\w$*\s{},]*\sfrom)?\s*"([^"\n]+)"/gm;
const DYNAMIC =
  /(?<!\btypeof )\bimport\(\s*"([^"\n]+)"\s*\)|\bcreateRequire\(import\.meta\.url\)\("([^"\n]+)"\)/g;

function importsOf(file: string, text: string): Import[] {
  const found: Import[] = [];
  const add = (specifier: string, typeOnly: boolean, lazy: boolean): void => {
    const target = specifier.startsWith(".") ? posix.join(file, "..", specifier) : specifier;
    found.push({ file, specifier, target, typeOnly, lazy });
  };
  for (const [, type, specifier] of text.matchAll(STATIC)) add(specifier!, type !== undefined, false);
  for (const [, imported, required] of text.matchAll(DYNAMIC)) add((imported ?? required)!, false, true);
  return found;
}

function filesUnder(path: string): string[] {
  const absolute = join(ROOT, path);
  if (!existsSync(absolute)) return [];
  if (!statSync(absolute).isDirectory()) return [path];
  return readdirSync(absolute)
    .sort()
    .flatMap((name) => filesUnder(posix.join(path, name)));
}

const read = (file: string): string => readFileSync(join(ROOT, file), "utf8");
/** Returns the first comment of a file, in one line. */
const headerOf = (file: string): string => read(file).split("*/", 1)[0].replaceAll("\n *", "");
const isTypeScript = (file: string): boolean => /\.tsx?$/.test(file);

const sources = filesUnder("src").filter(isTypeScript);
const specs = filesUnder("specs").filter(isTypeScript);
const imports = [...sources, ...specs].flatMap((file) => importsOf(file, read(file)));

const { dependencies, devDependencies } = JSON.parse(read("package.json"));
const PACKAGES = Object.keys({ ...dependencies, ...devDependencies });

/** The folders of `src`, from the lowest. A file imports only its own folder and lower ones. */
const LAYERS = [
  "base",
  "spec",
  "engine",
  "sanitizer",
  "tla",
  "search",
  "walks",
  "reduce",
  "report",
  "viewer",
  "check",
  "spark",
  "real-code",
  "changes",
  "cli",
];

/** What a report may know of a search: its result, as data. */
const RESULTS = [
  "src/search/result.ts",
  "src/search/methods/simulation-result.ts",
  "src/search/plan/plan.ts",
  "src/engine/objections/objection.ts",
  "src/engine/step/trace.ts",
  "src/engine/stop.ts",
];

/** Stricter rules. These folders import only themselves, `base`, and the files that begin like one in their list. */
const ONLY: Readonly<Record<string, readonly string[]>> = {
  "src/engine/store/": [],
  "src/tla/": ["src/spec/", "src/sanitizer/patches/index.ts"],
  "src/search/plan/": ["src/spec/", "src/engine/objections/", "src/engine/split/plan.ts"],
  "src/report/": RESULTS,
  "src/viewer/app/": ["src/report/", "src/viewer/explore/api.ts", ...RESULTS],
};

/** The folders that run in a browser, or that only compute. */
const WITHOUT_BUILT_INS = [
  "src/spec/",
  "src/engine/",
  "src/search/bfs/",
  "src/search/plan/",
  "src/viewer/app/",
];

const isIn = (file: string, prefixes: readonly string[]): boolean =>
  prefixes.some((prefix) => file.startsWith(prefix));

/** The files directly in `src` lie above all layers: the exports of the package, and a worker's entry. */
function heightOf(file: string): number {
  const height = LAYERS.indexOf(file.split("/")[1]);
  return height === -1 ? LAYERS.length : height;
}

function isAllowed({ file, target }: Import): boolean {
  if (file.startsWith("specs/"))
    return target.startsWith("specs/") || ["dscheck", "immutable"].includes(target);
  if (target.startsWith("node:")) return !isIn(file, WITHOUT_BUILT_INS);
  if (!target.startsWith("src/")) return PACKAGES.some((name) => `${target}/`.startsWith(`${name}/`));
  if (heightOf(target) > heightOf(file)) return false;
  return Object.entries(ONLY).every(
    ([folder, others]) => !file.startsWith(folder) || isIn(target, [folder, "src/base/", ...others]),
  );
}

function importersOf(isWanted: (target: string) => boolean): string[] {
  const found = imports
    .filter(({ target, typeOnly }) => !typeOnly && isWanted(target))
    .map(({ file }) => file);
  return [...new Set(found)];
}

/** Returns the edges that remain when all nodes without a predecessor or without a successor are removed. */
function onCycles<T>(all: readonly (readonly [T, T])[]): (readonly [T, T])[] {
  const edges = all.filter(([from, to]) => from !== to);
  const [sources, targets] = [0, 1].map((side) => new Set(edges.map((edge) => edge[side])));
  const rest = edges.filter(([from, to]) => targets.has(from) && sources.has(to));
  return rest.length === edges.length ? rest : onCycles(rest);
}

test("a cycle is found, without the edges that lead to it or from it", () => {
  expect(
    onCycles([
      [0, 1],
      [1, 2],
      [2, 1],
      [2, 3],
    ]),
  ).toEqual([
    [1, 2],
    [2, 1],
  ]);
});

test("no file of src has more than 500 lines", () => {
  expect(filesUnder("src").filter((file) => read(file).split("\n").length > 501)).toEqual([]);
});

test("every folder of src has more than one entry", () => {
  const folders = new Set(filesUnder("src").map((file) => posix.dirname(file)));
  expect([...folders].filter((folder) => readdirSync(join(ROOT, folder)).length < 2)).toEqual([]);
});

describe("reading imports", () => {
  test("every form of import is found, with its target file", () => {
    const text = [
      'import { a } from "./a.ts";',
      "import {",
      "  b,",
      "  type C,",
      '} from "../engine/store/b.ts";',
      'import type { D } from "immutable";',
      'import * as all from "node:fs";',
      'export * from "./e.ts";',
      'export type { F } from "./f.ts";',
      'import "./g.ts";',
      'const h = await import("../cli/h.ts");',
      'const i = createRequire(import.meta.url)("yaml");',
      'type J = typeof import("./j.ts");',
      "const text = 'import { no } from \"nowhere\";';",
    ].join("\n");
    expect(importsOf("src/spec/x.ts", text).map(({ target, typeOnly }) => [target, typeOnly])).toEqual([
      ["src/spec/a.ts", false],
      ["src/engine/store/b.ts", false],
      ["immutable", true],
      ["node:fs", false],
      ["src/spec/e.ts", false],
      ["src/spec/f.ts", true],
      ["src/spec/g.ts", false],
      ["src/cli/h.ts", false],
      ["yaml", false],
    ]);
  });

  test("every file is read, and every relative import leads to a file", () => {
    expect(sources.length).toBeGreaterThan(40);
    expect(specs.length).toBeGreaterThan(10);
    expect(imports.length).toBeGreaterThan(150);
    const missing = imports.filter(
      ({ specifier, target }) => specifier.startsWith(".") && !existsSync(join(ROOT, target)),
    );
    expect(missing).toEqual([]);
  });

  test.each([
    ["src/engine/parts/codec.ts", "../../spec/values/ids.ts", true],
    ["src/search/worker.ts", "../walks/batch.ts", false],
    ["src/cli/main.ts", "../index.ts", false],
    ["src/engine/store/memo.ts", "../layout.ts", false],
    ["src/report/text/text.ts", "../../search/search.ts", false],
    ["src/engine/parts/codec.ts", "node:fs", false],
    ["src/cli/main.ts", "node:fs", true],
    ["src/cli/main.ts", "fs", false],
    ["specs/raft.ts", "../src/spec/index.ts", false],
  ])("%s may import %s: %s", (file, specifier, allowed) => {
    expect(importsOf(file, `import { x } from "${specifier}";`).map(isAllowed)).toEqual([allowed]);
  });
});

describe("layers", () => {
  test("the layers are the folders of src, and there are at most 15", () => {
    const folders = readdirSync(join(ROOT, "src")).filter((name) => !isTypeScript(name));
    expect(folders.sort()).toEqual(LAYERS.toSorted());
    expect(LAYERS.length).toBeLessThanOrEqual(15);
  });

  test("ARCHITECTURE.md lists the layers in their order, each with its one entry file", () => {
    const listed = read("ARCHITECTURE.md").match(/(?<=\| `)src\/[^`]+(?=` \|$)/gm)!;
    const entries = LAYERS.flatMap((layer) => {
      const header = new RegExp(`Start here to read \`src/${layer}\`, which .+ This folder may not know `);
      return sources.filter((file) => file.startsWith(`src/${layer}/`) && header.test(headerOf(file)));
    });
    expect(entries.map(heightOf)).toEqual([...LAYERS.keys()]);
    expect(listed.toReversed()).toEqual(entries);
  });

  test("no file imports a higher layer, not even for types or through import()", () => {
    expect(imports.filter((one) => !isAllowed(one))).toEqual([]);
  });

  test("the stricter rules name only paths that exist", () => {
    const named = [...Object.entries(ONLY).flat(2), ...WITHOUT_BUILT_INS];
    expect(named.filter((path) => !existsSync(join(ROOT, path)))).toEqual([]);
  });

  test("no files of src or specs import each other in a cycle, not even for types or through import()", () => {
    const edges = imports.map(({ file, target }) => [file, target] as const);
    expect(edges.length).toBeGreaterThan(500);
    expect(onCycles(edges)).toEqual([]);
  });

  test.each(["src/check/", "src/report/"])(
    "the folders of %s do not import each other in a cycle",
    (layer) => {
      const edges = imports
        .filter(({ file, target }) => file.startsWith(layer) && target.startsWith(layer))
        .map(({ file, target }) => [posix.dirname(file), posix.dirname(target)] as const);
      expect(edges.length).toBeGreaterThan(20);
      expect(onCycles(edges)).toEqual([]);
    },
  );

  test("a TypeScript spec loads nothing of TLA+", () => {
    const loader = "src/check/load/tla-bundle.ts";
    const isTla = (file: string): boolean => file.startsWith("src/tla/");
    expect(importersOf(isTla).filter((file) => !isTla(file))).toEqual([loader]);
    expect(imports.filter(({ target, lazy }) => target === loader && !lazy)).toEqual([]);
  });

  test("the store and the search loop know nothing of Immutable", () => {
    const users = imports.filter(({ target }) => target === "immutable").map(({ file }) => file);
    expect(
      users.filter(
        (file) =>
          file.startsWith("src/engine/store/") ||
          ["state-space", "state-table"].some((name) => file === `src/engine/${name}.ts`),
      ),
    ).toEqual([]);
  });

  test("each dependency other than Immutable has one importer", () => {
    const packages = [
      "chalk",
      "cross-spawn",
      "log-update",
      "xmlbuilder2",
      "yargs",
      "worker-threads-pool",
      "esbuild",
      "yaml",
      "acorn",
      "eslint-scope",
      "jsonc-parser",
      "leven",
      "valibot",
      "@jridgewell/sourcemap-codec",
      "@sveltejs/acorn-typescript",
    ].map((name) => [name, importersOf((target) => target === name || target.startsWith(`${name}/`))]);
    expect(Object.fromEntries(packages)).toEqual({
      "cross-spawn": ["src/cli/run-program.ts"],
      chalk: ["src/report/text/style.ts"],
      "log-update": ["src/report/progress/progress.ts"],
      xmlbuilder2: ["src/report/formats/junit.ts"],
      yargs: ["src/check/command-line/arguments.ts"],
      "worker-threads-pool": ["src/search/threads/pool.ts"],
      esbuild: ["src/check/load/compile.ts"],
      yaml: ["src/check/trace-files/yaml.ts"],
      acorn: [
        "src/check/load/typescript-syntax.ts",
        "src/sanitizer/lint/syntax.ts",
        "src/spec/syntax-tree.ts",
      ],
      "jsonc-parser": ["src/report/json-mistake.ts"],
      "@jridgewell/sourcemap-codec": ["src/check/debug/inline-map.ts"],
      valibot: [
        "src/changes/gate/config-shape.ts",
        "src/check/options/declared-checks.ts",
        "src/check/options/option-reader.ts",
        "src/check/options/shapes.ts",
      ],
      leven: ["src/spec/did-you-mean.ts"],
      "eslint-scope": ["src/sanitizer/lint/parsed-module.ts"],
      "@sveltejs/acorn-typescript": ["src/check/load/typescript-syntax.ts"],
    });
  });
});

test("functions of a spec are called in one place", () => {
  // Each is given a state, an owner or a part; the spec layer has what a function of a spec calls itself.
  const makes = /\bnew (?:State|ObservedSource)\(|\b(?:kind|variable)\.(?:initial|apply)\(|\btakeSpecError\(/;
  const callers = sources.filter((file) => !file.startsWith("src/spec/") && makes.test(read(file)));
  expect(callers).toEqual(["src/engine/evaluation/call-frame.ts", "src/engine/evaluation/evaluate-spec.ts"]);
});

test("advice declares no model and starts no search, and asks a spec only through check/questions", () => {
  const advising = ["src/check/advice/", "src/changes/gate/smaller", "src/changes/gate/coverage/"];
  const files = sources.filter((file) => advising.some((start) => file.startsWith(start)));
  const tries =
    /\binstantiate\(|\bnew SpecThread\b|\b(?:reachVerdict|runAttempts|searchHere|checkApart|checkLeniently)\(/;
  expect(files.length).toBeGreaterThan(10);
  expect(files.filter((file) => tries.test(read(file)))).toEqual([]);
});

test("a message or a comment names a page of the manual by its whole path", () => {
  const outside = /\b(?:README|CHANGELOG|CONTRIBUTING|DSCHECK)\.md$/;
  const named = [...sources, ...specs].flatMap((file) =>
    [
      ...read(file)
        .replaceAll('documentPath("', "docs/")
        .matchAll(/docs\/internals\/[\w-]+\.md|(?:docs\/(?:[\w-]+\/)*)?\b[A-Z][A-Z-]+\.md/g),
    ].map(([page]) => ({ file, page })),
  );
  expect(named.length).toBeGreaterThan(40);
  expect(named.filter(({ page }) => !outside.test(page) && !existsSync(join(ROOT, page)))).toEqual([]);
});

test("no file names a directory of one machine", () => {
  const places = ["src", "specs", "bin", "docs", "README.md", ".ci", ".github"];
  const files = places.flatMap(filesUnder);
  expect(files.length).toBeGreaterThan(sources.length + specs.length);
  const path = /(?<![\w.])\/(?:work|tmp|home)\//;
  const named = files.flatMap((file) =>
    read(file)
      .split("\n")
      .flatMap((line, at) => (path.test(line) ? [`${file}:${at + 1}: ${line.trim()}`] : [])),
  );
  expect(named).toEqual([]);
  expect(path.test(["cd ", "home", "someone"].join("/"))).toBe(true);
});

test("no two types differ only in their last letter, unless one is the plural of the other", () => {
  const declared = /^(?:export )?(?:abstract )?(?:class|interface|type) (\w+)/gm;
  const names = new Set(
    sources.flatMap((file) => [...read(file).matchAll(declared)].map(([, name]) => name)),
  );
  expect(names.size).toBeGreaterThan(1000);
  const confusable = [...names]
    .filter((name) => name.length > 5 && !name.endsWith("s"))
    .flatMap((name) =>
      ["", ..."drs"]
        .map((letter) => name.slice(0, -1) + letter)
        .filter((other) => other !== name && names.has(other))
        .map((other) => [name, other]),
    );
  expect(confusable).toEqual([]);
});

test.each(["Doubts", "Effort", "Probe", "Suspect", "Trials"])(
  "at most one file exports a type %s",
  (name) => {
    const exported = new RegExp(`^export (?:class|interface|type) ${name}\\b`, "m");
    expect(sources.filter((file) => exported.test(read(file))).slice(1)).toEqual([]);
  },
);
