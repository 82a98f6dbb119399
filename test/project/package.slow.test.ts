/**
 * The package as others get it: what the tarball holds, and that it works where nothing else is installed. The
 * tarball is made of the built tree without running its scripts, which would build while other tests run.
 */
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { deadLinksOf } from "../../.vitepress/links.js";
import { ROOT, Scratch, usersEnvironment } from "../cli/binary.ts";
import { COMPILER } from "../support/compiler.ts";

const INSTALL_MS = 180_000;
/** Made by scripts/build, not by the compiler. */
const BUNDLED = [
  "dist/specs/raft/define.d.ts",
  "dist/native.cjs",
  "dist/native.mjs",
  ...["explore.js", "viewer.css", "viewer.js"].map((name) => `dist/viewer/${name}`),
  "dist/check/types/immutable.d.cts",
  ...["driver", "expanding", "storage_claim", "storage_files"].map((name) => `dist/spark/${name}.py`),
];

const scratch = new Scratch();
const project = join(scratch.directory, "project");
let packed: readonly string[] = [];

const SPEC = `
import { defineSpec, integer } from "dscheck";
import { Record } from "immutable";
import { limitOf } from "./limit.ts";

const Counter = Record({ count: 0 }, "Counter");

export default defineSpec({
  name: "installed",
  parameters: { nodes: integer({ default: 2, min: 1, max: 4, meaning: "counting nodes" }) },
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const counter = m.perNode("counter", nodes, Counter());
    m.action("CountUp", { i: nodes }, (s, { i }) => {
      const { count } = s.get(counter, i);
      return count < limitOf(p.nodes) ? s.update(counter, i, (it) => it.set("count", count + 1)) : undefined;
    });
    m.final("AllDone", (s) => nodes.every((i) => s.get(counter, i).count === limitOf(p.nodes)));
    m.invariant("Bounded", { i: nodes }, (s, { i }) => s.get(counter, i).count <= p.nodes);
  },
});
`;

// Fails to compile if the types of the package came out as "any".
const MISUSE = `
import { defineSpec, integer } from "dscheck";

export default defineSpec({
  name: "misused",
  parameters: { nodes: integer({ default: 2, meaning: "nodes" }) },
  model(m, p) {
    // @ts-expect-error: there is no such parameter
    const nodes = m.scalarset("node", p.noodles);
    const count = m.perNode("count", nodes, 0);
    // @ts-expect-error: a count is no text
    m.action("Wrong", { i: nodes }, (s, { i }) => s.set(count, i, "one"));
  },
});
`;

const PROGRAM = `
import { check } from "dscheck";

const report = await check("counters.ts", { nodes: 3 });
console.log(JSON.stringify({ verdict: report.verdict, states: report.states }));
`;

const TSCONFIG = {
  compilerOptions: {
    target: "esnext",
    lib: ["esnext", "dom"],
    module: "nodenext",
    strict: true,
    noEmit: true,
    skipLibCheck: false,
    allowImportingTsExtensions: true,
    types: [],
  },
  include: ["*.ts", "*.mts"],
};

beforeAll(() => {
  const pack = ran(
    "npm",
    ["pack", "--ignore-scripts", "--json", "--pack-destination", scratch.directory],
    ROOT,
  );
  expect(pack.status, pack.stderr).toBe(0);
  const [tarball] = readdirSync(scratch.directory);
  packed = filesOf(JSON.parse(pack.stdout));
  const files = {
    "package.json": JSON.stringify({ name: "project", private: true, type: "module" }),
    "tsconfig.json": JSON.stringify(TSCONFIG),
    "counters.ts": SPEC,
    "limit.ts": "export const limitOf = (nodes: number): number => nodes;\n",
    "misuse.ts": MISUSE,
    "program.mts": PROGRAM,
    "program.mjs": PROGRAM,
  };
  for (const [name, text] of Object.entries(files)) scratch.write(join("project", name), text);
  const install = ran("npm", [
    "install",
    "--prefer-offline",
    "--no-audit",
    "--no-fund",
    join("..", tarball!),
  ]);
  expect(install.status, install.stderr).toBe(0);
}, INSTALL_MS);

afterAll(() => scratch.remove());

test("the tarball holds the command, the specs, the documents and package.json, and nothing else", () => {
  const documents = ["ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md", "LICENSE", "README.md", "docs"];
  expect([...new Set(packed.map((file) => file.split("/")[0]))].sort()).toEqual(
    [...documents, "SKILL.md", "bench", "bin", "dist", "examples", "package.json", "specs"].sort(),
  );
  expect(packed.filter((file) => file.startsWith("bin/")).sort()).toEqual(["bin/dscheck.js", "bin/java"]);
  expect(packed.filter((file) => file.startsWith("specs/") && !file.endsWith(".ts")).sort()).toEqual([
    "specs/GUARDS.md",
    "specs/LIST.md",
    "specs/README.md",
    "specs/first/stale-write.yaml",
    "specs/manifest/originals.json",
    "specs/raft/README.md",
    "specs/tested-sources.json",
    "specs/zab/README.md",
  ]);
});

test("the variant of Raft that docs/protocols/RAFT.md shows imports the packaged modules, and fails", {
  tags: "costly",
}, () => {
  const [, variant] = /```ts file=\S+\n(.*?)```/s.exec(
    readFileSync(join(ROOT, "docs/protocols/RAFT.md"), "utf8"),
  )!;
  const file = scratch.write(join("project", "specs", "variant.ts"), variant!);
  const { stdout, stderr } = ran(join(project, "node_modules/.bin/dscheck"), [file, "--quiet"]);
  expect(stdout + stderr).toMatch(/VIOLATED: .*NoStaleRead/);
});

test("it checks a spec in TLA+", { tags: "costly" }, () => {
  const { stdout, stderr } = ran(join(project, "node_modules/.bin/dscheck"), [
    "node_modules/dscheck/examples/tla/Lock.tla",
    "--quiet",
  ]);
  expect(stdout + stderr).toContain("VIOLATED: invariant InOrder after 5 steps");
});

test("the links in its documents lead to packed files, and --help gives the path of the tutorial", () => {
  const installed = join(project, "node_modules/dscheck");
  const documents = packed.filter((file) => file.endsWith(".md"));
  expect(documents.length).toBeGreaterThan(10);
  const broken = documents.flatMap((file) => deadLinksOf(installed, file).map((to) => `${file}: ${to}`));
  expect(broken).toEqual([]);
  const { stdout } = ran(join(project, "node_modules/.bin/dscheck"), ["--help"]);
  const named = stdout.trimEnd().split("\n").at(-1)!.trim();
  expect(named).toBe("node_modules/dscheck/docs/tutorial/INVARIANT.md");
  expect(existsSync(join(project, named))).toBe(true);
});

test("its dist matches the compiled src; otherwise run npm run clean && npm run build", () => {
  const strays = packed
    .filter(
      (file) => file.startsWith("dist/") && !BUNDLED.includes(file) && !/^dist\/(chunks|specs)\//.test(file),
    )
    .filter(
      (file) => !existsSync(join(ROOT, file.replace(/^dist/, "src").replace(/(\.d\.ts|\.js)$/, ".ts"))),
    );
  expect(strays).toEqual([]);
});

test("it omits the modules and declarations that only the tests use", () => {
  for (const file of ["dist/search/search.js", "dist/cli/main.d.ts"]) {
    expect(existsSync(join(ROOT, file))).toBe(true);
    expect(packed).not.toContain(file);
  }
});

/** Matches a path of a module or declaration file, either below dist or relative to the module that names it. */
const FILE_BY_PATH =
  /(?<=["/])(?<!immutable\/)dist\/[\w/-]+\.(?:js|d\.c?ts)(?=")|(?<=new URL\(\s*")\.[\w./-]+\.js(?=")/g;

test("it holds every file of dist that the source or an example names by its path", () => {
  const sources = readdirSync(join(ROOT, "src"), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".ts"))
    .map((name) => `src/${name.replaceAll("\\", "/")}`);
  const examples = packed.filter((file) => /^examples\/.*\.m?[jt]s$/.test(file));
  const named = [...sources, ...examples]
    .flatMap((file) => {
      const paths = readFileSync(join(ROOT, file), "utf8").match(FILE_BY_PATH) ?? [];
      return paths.map((path) =>
        path.startsWith(".") ? posix.join(file.replace(/^src/, "dist"), "..", path) : path,
      );
    })
    .filter((file) => file.startsWith("dist/"));
  expect(named).toEqual(
    expect.arrayContaining(["dist/worker-thread.js", "dist/tla/spec.js", "dist/index.d.ts"]),
  );
  expect(named.filter((file) => !packed.includes(file))).toEqual([]);
});

test("the example that builds drivers finds its modules", () => {
  const { status, stderr } = ran(process.execPath, ["node_modules/dscheck/examples/drivers/build.js"]);
  expect([status, stderr]).toEqual([151, expect.stringMatching(/^usage: /)]);
});

test("it holds the trace viewer, which a report of the installed command embeds", { tags: "costly" }, () => {
  expect(packed).toEqual(expect.arrayContaining(BUNDLED));
  const command = join(project, "node_modules/.bin/dscheck");
  const { status } = ran(command, [
    "node_modules/dscheck/specs/classic/die-hard.ts",
    "--report",
    "html=trace.html",
  ]);
  expect(status).toBe(12);
  expect(readFileSync(join(project, "trace.html"), "utf8")).toContain("<title>die-hard: violated</title>");
});

test("installing it installs nothing that only its development needs", () => {
  const { devDependencies } = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")) as {
    devDependencies: Readonly<Record<string, string>>;
  };
  const installed = Object.keys(devDependencies).filter((name) =>
    existsSync(join(project, "node_modules", name)),
  );
  expect(installed).toEqual([]);
});

test("its types compile without skipLibCheck, and reject wrong code", { tags: "costly" }, () => {
  const { status, stdout } = ran(process.execPath, [...COMPILER, "-p", "."]);
  expect(stdout).toBe("");
  expect(status).toBe(0);
});

test("the installed command checks a spec that imports dscheck, immutable and a file beside it", () => {
  const command = join(project, "node_modules/.bin/dscheck");
  const { status, stdout, stderr } = ran(command, ["counters.ts", "--nodes", "3", "--format", "json"]);
  expect(stderr).toBe("");
  expect(status).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject({ verdict: "holds", states: { distinct: 20, depth: 9 } });
  expect(JSON.parse(stdout).types).toEqual({ mode: "error", mistakes: [], unresolved: [], notChecked: null });
});

test("check() gives the same result in a program", () => {
  const { status, stdout, stderr } = ran(process.execPath, ["program.mjs"]);
  expect(stderr).toBe("");
  expect(status).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject({ verdict: "holds", states: { distinct: 20, depth: 9 } });
});

test("the specs of the installed package can be checked", () => {
  const command = join(project, "node_modules/.bin/dscheck");
  const { status, stdout } = ran(command, ["node_modules/dscheck/specs/classic/die-hard.ts"]);
  expect(stdout).toContain("VIOLATED: invariant BigIsNot4 after 6 steps");
  expect(status).toBe(12);
});

interface Packed {
  readonly files: readonly { readonly path: string }[];
}

/** The paths in the tarball, from what `npm pack --json` says: a list of packages, or a record by name. */
function filesOf(packages: readonly Packed[] | Readonly<Record<string, Packed>>): string[] {
  return Object.values(packages).flatMap((one) => one.files.map((file) => file.path));
}

/** Runs a program as a user does. */
function ran(
  program: string,
  words: readonly string[],
  cwd = project,
): ReturnType<typeof spawnSync> & { stdout: string; stderr: string } {
  return spawnSync(program, words, { cwd, env: usersEnvironment(), encoding: "utf8" });
}
