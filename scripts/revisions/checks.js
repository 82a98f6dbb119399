// @ts-check
/** The checks whose results show whether an edit of `specs` is harmless to stored searches. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { commandsOf } from "../../bench/recorded-reports.js";

/** The path is absolute, so that the release runs this clone's driver too. */
const RAFT_DRIVER = fileURLToPath(
  new URL("../../test/real-code/driver/fixtures/full-raft-driver.mjs", import.meta.url),
);
const RAFT_LIBRARY = ["specs/raft-library.ts", "--set", `driver=node "${RAFT_DRIVER}" none`];

/** This driver needs Maven and a JDK. So set ZOOKEEPER_DRIVER to the output of `node examples/drivers/build.js zookeeper 3.9.6`. */
const { ZOOKEEPER_DRIVER } = process.env;
const ZOOKEEPER_LIBRARY = ["specs/zookeeper-library.ts", "--set", `driver=${ZOOKEEPER_DRIVER}`];

/** Checks of the specs that have no small recorded model. */
const FURTHER = [
  ...["first/lock-service.ts", "raft-leases.ts", "raft/reports/or-1749.ts", "replicated-log.ts"].map(
    (spec) => [`specs/${spec}`, "--max-depth", "12"],
  ),
  ...["raft", "raft-thesis", "zab", "vr", "paxos"].map((name) => [
    `specs/../examples/paper/${name}.ts`,
    "--max-depth",
    "9",
  ]),
  [...RAFT_LIBRARY, "--nodes", "2", "--faults", "restart=1", "--max-depth", "10"],
  [...RAFT_LIBRARY, "--set", "shapes=1", "--set", "additions=1", "--set", "removals=1", "--max-depth", "5"],
  ...(ZOOKEEPER_DRIVER === undefined ? [] : [[...ZOOKEEPER_LIBRARY, "--max-depth", "2"]]),
].map((words) => [...words, "--workers", "1"]);

/** These modes store no search. */
const UNSTORED = ["--simulate", "--reduce"];

/**
 * Returns the checks that the release can run, each with the files of `specs` that it imports now.
 * @param {import("./compare.js").Trees} trees
 * @returns {Promise<import("./decide.js").Check[]>}
 */
export async function checksOf({ released, present }) {
  const commands = [...(await commandsOf(released, "")), ...FURTHER]
    .filter(([spec]) => spec.endsWith(".ts") && existsSync(join(present, spec)))
    .filter((words) => !words.some((word) => UNSTORED.includes(word)));
  const specs = commands.map(([spec]) => spec.slice("specs/".length));
  const importsOfSpec = await importsOfSpecs(present, specs);
  return commands.map((words, at) => ({ words, imports: importsOfSpec(specs[at]) }));
}

/**
 * Returns a function that lists the files of one of these specs. All paths are relative to `specs`.
 * @param {string} tree
 * @param {readonly string[]} specs
 */
export async function importsOfSpecs(tree, specs) {
  const { metafile } = await build({
    entryPoints: [...new Set(specs.map((spec) => join(tree, "specs", spec)))],
    absWorkingDir: join(tree, "specs"),
    bundle: true,
    external: ["dscheck", "immutable"],
    platform: "node",
    format: "esm",
    metafile: true,
    outdir: "unwritten",
    write: false,
  });
  return (/** @type {string} */ spec) => importsOf(spec, metafile);
}

/**
 * @param {string} spec
 * @param {import("esbuild").Metafile} metafile
 */
function importsOf(spec, { inputs }) {
  const files = new Set([spec]);
  for (const file of files)
    for (const { path, external } of inputs[file].imports) if (!external) files.add(path);
  return [...files];
}
