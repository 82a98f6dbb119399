// @ts-check
/** The other checkers: how each is found, given a model and run with one thread, and where it prints its count. */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";

/**
 * @typedef {import("./models.js").PeerModel} PeerModel
 * @typedef {{ files: Record<string, string>, build: string[][], run: string[] }} Job `build` is not timed
 * @typedef {object} Checker
 * @property {string} name
 * @property {string} needs
 * @property {() => boolean} isInstalled
 * @property {boolean} hasSymmetry whether it stores exactly one state of each orbit, without code written for the model
 * @property {boolean} [isFast] whether it gets the large size of a model
 * @property {(model: PeerModel) => Job} jobFor
 * @property {RegExp} distinct finds the count in the output of a search that ended without a violation
 */

/** @param {string} path */
const read = (path) => readFileSync(new URL(path, import.meta.url), "utf8");

/** @param {string[]} programs */
const has = (...programs) =>
  programs.every((name) => spawnSync("sh", ["-c", 'command -v "$0"', name]).status === 0);

/** @type {(model: PeerModel, line: (name: string, value: number) => string) => string} */
const declared = ({ constants }, line) =>
  Object.entries(constants)
    .map(([name, value]) => `${line(name, value)}\n`)
    .join("");

/** @type {(name: string, value: number) => string} */
function tlcConstant(name, value) {
  const set = { N: "Nodes", V: "Values" }[name];
  if (set === undefined) return `CONSTANT ${name} = ${value}`;
  return `CONSTANT ${set} = {${Array.from({ length: value }, (_, n) => `${name}${n}`).join(", ")}}`;
}

/**
 * Repeats each line `@each(i<N, p<N-1) text` for all numbers: Promela has no rule with parameters, and to choose them in steps
 * would make Spin slower.
 * @type {(text: string, constants: PeerModel["constants"]) => string}
 */
export function repeated(text, constants) {
  return text.replace(
    /^ *@each\(([^)]*)\) (.*)$/gm,
    (_, /** @type {string} */ ranges, /** @type {string} */ line) => {
      let lines = [line];
      for (const [, name, limit = "", less = "0"] of ranges.matchAll(/(\w+)<(\w+)(?:-(\d+))?/g)) {
        const length = (constants[limit] ?? Number(limit)) - Number(less);
        const word = new RegExp(`\\b${name}\\b`, "g");
        lines = lines.flatMap((one) => Array.from({ length }, (_, n) => one.replace(word, `${n}`)));
      }
      return lines.join("\n");
    },
  );
}

/** @type {readonly Checker[]} */
export const CHECKERS = [
  {
    name: "TLC",
    needs: "java, and the path of tla2tools.jar in TLA2TOOLS",
    isInstalled: () => has("java") && existsSync(process.env.TLA2TOOLS ?? ""),
    hasSymmetry: true,
    jobFor(model) {
      const name = model.file.replace(/^./, (first) => first.toUpperCase());
      const lines = ["INIT Init", "NEXT Next", "INVARIANT Safe"];
      if (model.file !== "commit") lines.push("CONSTANT None = None");
      if (model.symmetry) lines.push("SYMMETRY Names");
      const jar = resolve(process.env.TLA2TOOLS ?? "");
      return {
        files: {
          [`${name}.tla`]: read(`tlc/${name}.tla`),
          [`${name}.cfg`]: declared(model, tlcConstant) + lines.join("\n"),
        },
        build: [],
        run: [
          "java",
          "-XX:+UseParallelGC",
          "-cp",
          jar,
          "tlc2.TLC",
          "-workers",
          "1",
          "-deadlock",
          "-cleanup",
          name,
        ],
      };
    },
    distinct: /No error has been found.*?^\d+ states generated, (\d+) distinct/ms,
  },
  {
    name: "Spin",
    needs: "spin and cc",
    isInstalled: () => has("spin", "cc"),
    isFast: true,
    hasSymmetry: false,
    jobFor: (model) => ({
      files: {
        "model.pml":
          declared(model, (name, value) => `#define ${name} ${value}`) +
          repeated(read(`spin/${model.file}.pml`), model.constants),
      },
      build: [
        ["spin", "-a", "model.pml"],
        ["cc", "-w", "-O2", "-DSAFETY", "-DNOREDUCE", "-DNOBOUNDCHECK", "-DNOFAIR", "-o", "pan", "pan.c"],
      ],
      // The default hash table has 2^24 slots. Growing it to a large size would cost Spin much of its time.
      run: ["./pan", "-n", ...(model.constants === model.large ? ["-w27"] : [])],
    }),
    distinct: /errors: 0\s+(\d+) states, stored/,
  },
  {
    name: "Rumur",
    needs: "rumur and cc",
    isInstalled: () => has("rumur", "cc"),
    hasSymmetry: true,
    jobFor: (model) => ({
      files: {
        "model.m":
          declared(model, (name, value) => `const ${name}: ${value};`) + read(`rumur/${model.file}.m`),
      },
      build: [
        // Its default, a heuristic, may store several states of an orbit.
        [
          "rumur",
          "--threads=1",
          "--deadlock-detection=off",
          `--symmetry-reduction=${model.symmetry ? "exhaustive" : "off"}`,
          "--output=model.c",
          "model.m",
        ],
        ["cc", "-w", "-std=c11", "-O3", "-march=native", "-o", "model", "model.c", "-lpthread"],
      ],
      run: ["./model"],
    }),
    distinct: /No error found.*?(\d+) states, \d+ rules fired/s,
  },
  {
    name: "Stateright",
    needs: "cargo",
    isInstalled: () => has("cargo"),
    isFast: true,
    hasSymmetry: false,
    jobFor: (model) => ({
      files: {
        "Cargo.toml": read("stateright/Cargo.toml"),
        "Cargo.lock": read("stateright/Cargo.lock"),
        "src/main.rs": read("stateright/src/main.rs"),
        "src/model.rs":
          declared(model, (name, value) => `const ${name}: usize = ${value};`) +
          read(`stateright/src/${model.file}.rs`),
      },
      build: [["cargo", "build", "--quiet", "--release", "--locked"]],
      run: [`${process.env.CARGO_TARGET_DIR ?? "target"}/release/peer`],
    }),
    distinct: /^(\d+) distinct states/m,
  },
];
