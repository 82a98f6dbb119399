/** Who imports whom: the layers of the package, the places of its dependencies, and no paths of one machine. */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { builtinModules } from "node:module";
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
const isTypeScript = (file: string): boolean => /\.tsx?$/.test(file);

const sources = filesUnder("src").filter(isTypeScript);
const specs = filesUnder("specs").filter(isTypeScript);
const imports = [...sources, ...specs].flatMap((file) => importsOf(file, read(file)));

/** A folder of `src`, or one of the exceptions of `layerOf`. */
type Layer = keyof typeof MAY_IMPORT;

function layerOf(file: string): Layer | null {
  if (FRONT.includes(file)) return "front";
  if (file === FORMATS) return "formats";
  if (file.startsWith("src/engine/store/")) return "store";
  if (file.startsWith("specs/")) return "specs";
  const folder = /^src\/([\w-]+)\//.exec(file)?.[1];
  return folder !== undefined && Object.hasOwn(MAY_IMPORT, folder) ? (folder as Layer) : null;
}

/** The exports of the package. */
const FRONT = ["src/index.ts", "src/check.ts", "src/replay.ts", "src/passing-traces.ts"];

/** Numbers alone, for all that reads and writes what is stored. */
const FORMATS = "src/formats.ts";

/** Installs the patches of Immutable.js; the entry points that can make a model import it. */
const PATCHES = "src/sanitizer/patches/index.ts";

/** The only file of `search` that may import `reduce` and `walks`. */
const WORKER_ENTRY = "src/search/worker-thread.ts";

const SEARCH_AND_BELOW = [
  FORMATS,
  ...["search", "sanitizer", "files", "step", "engine", "plan", "spec"].map((name) => `src/${name}/`),
  "immutable",
];

/** What a report may know of a search. */
const RESULTS = ["src/search/result.ts", "src/search/methods/simulation-result.ts"];

/** The layers of the main thread up to `check`, from the lowest. */
const MAIN_THREAD = ["system", "options", "load", "stored", "simulate", "check"];

/** A layer of `MAIN_THREAD`, and the layers on which it builds. */
function upTo(layer: string): string[] {
  const own = MAIN_THREAD.slice(0, MAIN_THREAD.indexOf(layer) + 1);
  return [
    ...[...own, "report", "reduce", "walks", "bounds"].map((name) => `src/${name}/`),
    ...SEARCH_AND_BELOW,
  ];
}

const CHECK_AND_BELOW = upTo("check");

/** What each layer may import: prefixes of files, or packages. Built-in modules have a list of their own. */
const MAY_IMPORT = {
  util: [],
  formats: [],
  files: ["src/files/"],
  spec: ["src/spec/", "immutable", "acorn", "leven"],
  tla: ["src/tla/", "src/spec/", PATCHES, "immutable"],
  // A plan holds the splits of variables, as data.
  plan: ["src/plan/", "src/spec/", "src/engine/split/plan.ts"],
  store: ["src/engine/store/"],
  engine: ["src/plan/", "src/engine/", "src/spec/", "immutable"],
  sanitizer: [
    "src/sanitizer/",
    "src/files/",
    "src/engine/",
    "src/step/",
    "src/spec/",
    "immutable",
    "acorn",
    "eslint-scope",
  ],
  step: ["src/step/", "src/engine/", "src/spec/", "immutable"],
  conform: ["src/conform/", ...CHECK_AND_BELOW],
  diff: ["src/diff/", "src/mutate/", ...CHECK_AND_BELOW],
  mutate: ["src/mutate/", ...CHECK_AND_BELOW],
  driver: [
    FORMATS,
    "src/driver/",
    // The process for a driver's module compiles that module.
    "src/load/bundle.ts",
    "src/system/",
    "src/files/",
    "src/walks/",
    "src/search/",
    "src/report/",
    "src/sanitizer/",
    "src/step/",
    "src/engine/",
    "src/spec/",
    "immutable",
  ],
  search: [...SEARCH_AND_BELOW, "worker-threads-pool"],
  bounds: ["src/bounds/", ...SEARCH_AND_BELOW],
  walks: ["src/walks/", "src/bounds/", ...SEARCH_AND_BELOW],
  // A reduced search confirms and shrinks its traces with the code of the walks.
  reduce: ["src/reduce/", "src/walks/", "src/bounds/", ...SEARCH_AND_BELOW],
  report: [
    FORMATS,
    "src/report/",
    ...RESULTS,
    "src/engine/stop.ts",
    "src/plan/objection.ts",
    "src/plan/plan.ts",
    "src/step/trace.ts",
    // What the trace viewer shows, as data.
    "src/viewer/source.ts",
    "src/viewer/pack.ts",
    "chalk",
    "jsonc-parser",
    "log-update",
    "xmlbuilder2",
  ],
  // Runs in a browser: no part of the checker but how values are written and messages are followed.
  viewer: [
    "src/viewer/",
    // What the live page and its server tell each other, as data.
    "src/explore/api.ts",
    ...RESULTS,
    "src/step/trace.ts",
    "src/report/run-info.ts",
    // A report of another run, which the page opens.
    "src/report/formats/json.ts",
    "src/report/outcome.ts",
    "src/report/counts.ts",
    "src/report/itf.ts",
    "src/report/notation.ts",
    "src/report/changes.ts",
    "src/report/broadcasts.ts",
    "src/report/node-table.ts",
    "src/report/library.ts",
    "src/report/decoded.ts",
    "src/report/json-mistake.ts",
    "src/report/lasso.ts",
    "src/report/messages.ts",
    "src/report/layout.ts",
    "src/report/printable.ts",
    "src/report/timeline.ts",
    "preact",
    "preact/hooks",
    "@preact/signals",
  ],
  explore: ["src/plan/", "src/explore/", "src/search/", "src/step/", "src/report/", "src/spec/"],
  system: upTo("system"),
  options: [...upTo("options"), "valibot"],
  load: [...upTo("load"), "src/tla/", "esbuild", "acorn", "@sveltejs/acorn-typescript"],
  stored: upTo("stored"),
  simulate: upTo("simulate"),
  check: [...CHECK_AND_BELOW, "src/tla/", "@jridgewell/sourcemap-codec"],
  drive: ["src/drive/", "src/driver/", "src/io/", ...CHECK_AND_BELOW],
  graph: ["src/graph/", "src/io/files.ts", ...CHECK_AND_BELOW],
  "trace-tests": ["src/trace-tests/", "src/io/files.ts", "src/io/output-files.ts", ...CHECK_AND_BELOW],
  "minimal-faults": ["src/minimal-faults/", ...CHECK_AND_BELOW],
  spark: ["src/spark/", ...CHECK_AND_BELOW],
  io: ["src/io/", ...CHECK_AND_BELOW, "yargs", "yargs/helpers", "yaml"],
  "ci-gate": ["src/ci-gate/", "src/io/", "src/diff/", "src/mutate/", ...CHECK_AND_BELOW, "valibot"],
  cli: ["src/", "cross-spawn", "esbuild", "immutable", "acorn", "@sveltejs/acorn-typescript"],
  front: [
    PATCHES,
    ...MAIN_THREAD.map((name) => `src/${name}/`),
    "src/report/",
    ...RESULTS,
    "src/spec/",
    "src/step/trace.ts",
    ...FRONT,
    "src/trace-tests/",
    "src/ci-gate/config.ts",
    "src/cli/bugs/patterns.ts",
    "src/cli/bugs/registry.ts",
    "src/drive/map.ts",
    "src/conform/map.ts",
    "src/driver/implementation.ts",
    "src/driver/serve/",
    "src/diff/refinement/map.ts",
    "src/engine/identity/same.ts",
  ],
  specs: ["specs/", "dscheck", "immutable"],
} satisfies Record<string, readonly string[]>;

/**
 * The command and `check()` read and write files; besides them only what starts threads, checkpoints, states on disk, and the
 * server of `explore`.
 */
const MAY_IMPORT_BUILT_INS: readonly string[] = [
  "src/cli/",
  "src/ci-gate/",
  "src/io/",
  "src/files/",
  "src/spark/",
  ...MAIN_THREAD.map((name) => `src/${name}/`),
  "src/conform/logs/",
  "src/diff/",
  "src/driver/",
  "src/explore/server.ts",
  "src/trace-tests/follow/",
  "src/mutate/read-mutants.ts",
  "src/sanitizer/printed.ts",
  "src/sanitizer/runtime/",
  "src/report/formats/html.ts",
  "src/report/source-root.ts",
  "src/search/checkpoint/checkpoint-file.ts",
  "src/search/checkpoint/checkpoint-writer.ts",
  "src/search/checkpoint/file-names.ts",
  "src/search/disk/directory-storage.ts",
  "src/search/disk/directory-watch.ts",
  "src/search/ordered/walk-team.ts",
  "src/walks/causes/cause-channel.ts",
  "src/walks/lowering/along-trace.ts",
  "src/walks/lowering/similar-paths.ts",
  "src/search/system/",
  "src/sanitizer/patches/",
  "src/search/search.ts",
  "src/tla/pluscal.ts",
  "src/search/threads/",
  "src/reduce/rounds/apart/second-worker.ts",
];

const mayImportBuiltIns = (file: string): boolean =>
  MAY_IMPORT_BUILT_INS.some((entry) => (entry.endsWith("/") ? file.startsWith(entry) : file === entry));

/** What is wrong with an import, or null. */
function wrong({ file, specifier, target }: Import): string | null {
  const says = `${file} imports ${specifier}`;
  if (target.startsWith("node:")) return mayImportBuiltIns(file) ? null : says;
  if (builtinModules.includes(target)) return `${says} without "node:"`;
  const layer = layerOf(file);
  if (layer === null) return `${file} is in no layer`;
  // General helpers lie below all layers.
  if (target.startsWith("src/util/") && layer !== "specs") return null;
  if (file === WORKER_ENTRY && ["reduce", "walks"].includes(layerOf(target)!)) return null;
  const allowed = MAY_IMPORT[layer].some((entry: string) =>
    entry.endsWith("/") ? target.startsWith(entry) : target === entry,
  );
  return allowed ? null : says;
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

  test("an import of a higher layer is reported", () => {
    const told = (file: string, specifier: string) =>
      importsOf(file, `import { x } from "${specifier}";`).map(wrong);
    expect(told("src/engine/store/memo.ts", "../codec.ts")).toEqual([
      "src/engine/store/memo.ts imports ../codec.ts",
    ]);
    expect(told("src/engine/store/memo.ts", "immutable")).toEqual([
      "src/engine/store/memo.ts imports immutable",
    ]);
    expect(told("src/engine/parts/codec.ts", "node:fs")).toEqual([
      "src/engine/parts/codec.ts imports node:fs",
    ]);
    expect(told("src/report/text/text.ts", "../../search/search.ts")).toEqual([
      "src/report/text/text.ts imports ../../search/search.ts",
    ]);
    expect(told("src/search/worker.ts", "../walks/batch.ts")).toEqual([
      "src/search/worker.ts imports ../walks/batch.ts",
    ]);
    expect(told("src/cli/main.ts", "fs")).toEqual(['src/cli/main.ts imports fs without "node:"']);
    expect(told("src/engine/parts/codec.ts", "../spec/ids.ts")).toEqual([null]);
  });
});

describe("layers", () => {
  test("no file imports a higher layer", () => {
    expect(imports.flatMap((one) => wrong(one) ?? [])).toEqual([]);
  });

  test("each path that may import built-in modules imports one", () => {
    const users = imports.filter(({ target }) => target.startsWith("node:")).map(({ file }) => file);
    const unused = MAY_IMPORT_BUILT_INS.filter((entry) => !users.some((file) => file.startsWith(entry)));
    expect(unused).toEqual([]);
  });

  test("the layers below the commands do not import each other in a cycle", () => {
    const inner: readonly (Layer | null)[] = ["spec", "store", "engine", "step", "sanitizer", "search"];
    const edges = imports
      .map(({ file, target }) => [layerOf(file), layerOf(target)] as const)
      .filter(([from, to]) => inner.includes(from) && inner.includes(to));
    expect(onCycles(edges)).toEqual([]);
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
    const loader = "src/load/tla-bundle.ts";
    expect(
      importersOf((target) => layerOf(target) === "tla").filter((file) => layerOf(file) !== "tla"),
    ).toEqual([loader]);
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
      yargs: ["src/io/arguments.ts"],
      "worker-threads-pool": ["src/search/threads/pool.ts"],
      esbuild: ["src/load/compile.ts"],
      yaml: ["src/io/yaml.ts"],
      acorn: ["src/load/typescript-syntax.ts", "src/sanitizer/lint/syntax.ts", "src/spec/syntax-tree.ts"],
      "jsonc-parser": ["src/report/json-mistake.ts"],
      "@jridgewell/sourcemap-codec": ["src/check/debug/inline-map.ts"],
      valibot: [
        "src/ci-gate/config-shape.ts",
        "src/options/declared-checks.ts",
        "src/options/option-reader.ts",
        "src/options/shapes.ts",
      ],
      leven: ["src/spec/did-you-mean.ts"],
      "eslint-scope": ["src/sanitizer/lint/parsed-module.ts"],
      "@sveltejs/acorn-typescript": ["src/load/typescript-syntax.ts"],
    });
  });
});

test("functions of a spec are called in one place", () => {
  // Each is given a state, an owner or a part; the spec layer has what a function of a spec calls itself.
  const makes = /\bnew (?:State|ObservedSource)\(|\b(?:kind|variable)\.(?:initial|apply)\(|\btakeSpecError\(/;
  const callers = sources.filter((file) => !file.startsWith("src/spec/") && makes.test(read(file)));
  expect(callers).toEqual(["src/engine/evaluation/call-frame.ts", "src/engine/evaluation/evaluate-spec.ts"]);
});

test("advice declares no model and starts no search, except through check/trials", () => {
  const advising = ["src/check/advice/", "src/ci-gate/smaller", "src/ci-gate/coverage/"];
  const files = sources.filter((file) => advising.some((start) => file.startsWith(start)));
  const tries = /\binstantiate\(|\bnew SpecThread\b|\b(?:reachVerdict|runAttempts|searchHere|checkApart)\(/;
  expect(files.length).toBeGreaterThan(20);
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
