// @ts-check
/** The models in a checkout of https://github.com/tlaplus/Examples, with what its manifests record of TLC's runs. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { BenchError } from "./measured-run.js";

/**
 * @typedef {{ library?: string, depth?: number, skipsDeadlock?: boolean, environment?: string[] }} TlaOptions
 * @typedef {TlaOptions & { name: string, module: string, config: string }} TlaModel
 * @typedef {TlaModel & { seconds: number, result: string, distinct?: number, generated?: number }} Example
 */

/**
 * Returns the models that TLC has searched exhaustively.
 * @param {string} checkout
 * @returns {Example[]}
 */
export function examplesIn(checkout) {
  const directory = join(checkout, "specifications");
  if (!existsSync(directory)) throw new BenchError(`${checkout} is no checkout of tlaplus/Examples`);
  const examples = [];
  for (const name of readdirSync(directory).sort()) {
    const manifest = join(directory, name, "manifest.json");
    if (!existsSync(manifest)) continue;
    for (const { path, models } of JSON.parse(readFileSync(manifest, "utf8")).modules)
      for (const model of models) {
        if (model.mode !== "exhaustive search") continue;
        const [hours, minutes, seconds] = model.runtime.split(":").map(Number);
        examples.push({
          name: model.path.replace(/^specifications\/|\.cfg$/g, ""),
          module: resolve(checkout, path),
          config: resolve(checkout, model.path),
          seconds: 3600 * hours + 60 * minutes + seconds,
          result: model.result,
          distinct: model.distinctStates,
          generated: model.totalStates,
        });
      }
  }
  return examples;
}

/**
 * Returns the command that checks a model as TLC does, with one worker.
 * @param {TlaModel} model
 * @param {string} secondsMax
 */
export function commandFor({ module, config, library, depth, skipsDeadlock }, secondsMax) {
  const bin = fileURLToPath(new URL("../bin/dscheck.js", import.meta.url));
  const view = /^\s*VIEW\b/m.test(readFileSync(config, "utf8")) ? ["--trust-view"] : [];
  const options = ["--workers", "1", "--format", "json", "--max-seconds", secondsMax];
  if (library !== undefined) options.push("--library", library);
  if (depth !== undefined) options.push("--max-depth", String(depth));
  if (skipsDeadlock) options.push("--no-deadlock");
  return [process.execPath, bin, module, "--config", config, ...view, ...options];
}
