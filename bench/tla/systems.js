// @ts-check
/** The specs of real systems in systems.tsv. They are too large to finish, so both checkers stop at the same depth. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { basename, delimiter, dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { BenchError } from "../measured-run.js";

const HERE = fileURLToPath(new URL(".", import.meta.url));

/**
 * @param {string} checkouts a directory that holds each repository as OWNER/NAME
 * @returns {import("../tla-models.js").TlaModel[]}
 */
export function systemsIn(checkouts) {
  const lines = readFileSync(join(HERE, "systems.tsv"), "utf8").split(/\r?\n/);
  const [, ...rows] = lines.filter((line) => /^[^#]/.test(line)).map((line) => line.split("\t"));
  return rows.map(([name, , depth, repository, commit, directory, module, config, flags, environment]) => {
    const library = resolve(checkouts, repository, directory);
    if (!existsSync(library))
      throw new BenchError(`check out commit ${commit} in ${join(checkouts, repository)}`);
    /** @param {string} file */
    const path = (file) => (file.startsWith("@") ? join(HERE, file.slice(1)) : join(library, file));
    return {
      ...{ name, module: path(module), config: path(config), library, depth: Number(depth) },
      skipsDeadlock: flags === "-deadlock",
      environment: environment?.split(" ") ?? [],
    };
  });
}

/**
 * TLC has no depth limit. So this function writes a model with one more invariant, which fails in the first state
 * beyond the depth. Returns that model.
 * @param {import("../tla-models.js").TlaModel} model
 * @param {string} directory
 */
export function cutForTlc(model, directory) {
  if (model.depth === undefined) return model;
  const [module, config] = [join(directory, "Cut.tla"), join(directory, "Cut.cfg")];
  const extended = `EXTENDS ${basename(model.module, ".tla")}, TLC, Naturals`;
  writeFileSync(
    module,
    `---- MODULE Cut ----\n${extended}\nWithinCut == TLCGet("level") <= ${model.depth + 1}\n====\n`,
  );
  writeFileSync(config, `${readFileSync(model.config, "utf8")}\nINVARIANT WithinCut\n`);
  return { ...model, module, config, library: [dirname(model.module), model.library].join(delimiter) };
}
