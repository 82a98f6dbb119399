// @ts-check
/** The parameters of the packaged specs, as their default exports declare them. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { build } from "esbuild";
import { code, prose, table } from "./markdown.js";
import { load, ROOT, specModules } from "./package.js";

/** @typedef {import("../../src/spec/parameters.ts").Parameter} Parameter */
/** @typedef {{ summary: string, parameters: Record<string, Parameter> }} Spec */

/** @type {Record<string, string>} */
const PACKAGES = { dscheck: "./dist/index.js", immutable: "immutable/dist/immutable.es.js" };

/**
 * @param {(file: string) => boolean} isListed
 * @returns {Promise<string[]>}
 */
export async function parameterBlocks(isListed) {
  const specs = await specsIn(specModules().filter(isListed));
  return [
    "Set a parameter with `--set NAME=VALUE`, and a fault with `--faults NAME=N`. `npx dscheck describe SPEC` also lists the " +
      "[built-in faults](../docs/language/FAULTS.md#built-in-faults) that a spec supports, and its actions and properties.",
    ...specs.flatMap(([file, { summary, parameters }]) => {
      const rows = Object.entries(parameters).map(([name, one]) => [
        code(name),
        defaultOf(one),
        valuesOf(one),
        prose(one.meaning ?? ""),
      ]);
      return [
        `## ${file.slice("specs/".length)}`,
        `${prose(summary)} ([source](../${file}))`,
        rows.length === 0
          ? "This spec has no parameters."
          : table(["parameter", "default", "values", "meaning"], rows),
      ];
    }),
  ];
}

/**
 * Returns the files that export a spec. One bundle has them all, because most share their imports.
 * @param {string[]} files
 * @returns {Promise<[string, Spec][]>}
 */
async function specsIn(files) {
  const contents = files.map((file, at) => `export * as module${at} from "./${file}";`).join("\n");
  /** @type {import("esbuild").Plugin} */
  const packages = {
    name: "packages",
    setup: ({ onResolve }) =>
      onResolve({ filter: /^(dscheck|immutable)$/ }, ({ path }) => ({
        path: pathToFileURL(load.resolve(PACKAGES[path])).href,
        external: true,
      })),
  };
  const folder = mkdtempSync(join(tmpdir(), "dscheck-site-"));
  const outfile = join(folder, "specs.mjs");
  try {
    await build({
      stdin: { contents, resolveDir: ROOT },
      outfile,
      bundle: true,
      format: "esm",
      platform: "node",
      plugins: [packages],
    });
    const modules = load(outfile);
    return files.flatMap((file, at) => {
      const exported = modules[`module${at}`].default;
      return exported?.instantiate === undefined ? [] : [[file, exported]];
    });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/**
 * @param {Parameter} parameter
 * @returns {string}
 */
function defaultOf(parameter) {
  const usual = code(parameter.default === Infinity ? "any" : parameter.default);
  const simulated = parameter.type === "integer" ? parameter.simulate : undefined;
  return simulated === undefined ? usual : `${usual}; ${code(simulated)} in a simulation`;
}

/**
 * @param {Parameter} parameter
 * @returns {string}
 */
function valuesOf(parameter) {
  switch (parameter.type) {
    case "integer": {
      const { fault, min, max, allowsAny } = parameter;
      return `${fault ? "fault: " : ""}${min} to ${max.toLocaleString("en-US")}${allowsAny ? ", `any`" : ""}`;
    }
    case "flag":
      return "`true`, `false`";
    case "choice":
      return parameter.choices.map(code).join(", ");
    default:
      return "text";
  }
}
