/** Decides whether a check includes a type check, and of which files. */

import { resolve } from "node:path";
import { wrongOption } from "../../base/errors.ts";
import { displayPath } from "../../base/os/paths.ts";
import { TYPES_MODES, type TypeCheck, type TypesMode } from "../../report/type-check.ts";
import { labelOf } from "../options/option-table.ts";
import type { CheckedOptions } from "../options/options.ts";
import { foundFiles } from "../options/tla-files.ts";

export interface TypeRequest {
  readonly mode: TypeCheck["mode"];
  /** The absolute paths of the spec and the files of `--refines`, as far as they are TypeScript. Never empty. */
  readonly roots: readonly string[];
}

/**
 * Returns null if no types are to be checked. `fallback` is the mode if the options have none. Unlike the option, it
 * may be given for a spec in any language.
 */
export function typeRequest(
  path: string,
  { types, files, caller, notePolicy }: Pick<CheckedOptions, "types" | "files" | "caller" | "notePolicy">,
  fallback: TypesMode | null = null,
): TypeRequest | null {
  const mode =
    types ?? fallback ?? modeOfEnvironment() ?? (notePolicy?.isStrict === false ? "note" : "error");
  if (mode === "off") return null;
  const { refines, map } = foundFiles(path, files);
  const roots = [path, refines, map].filter(isTypeScript).map((file) => resolve(file));
  if (roots.length > 0) return { mode, roots };
  if (types === null) return null;
  throw wrongOption(
    `${labelOf("types", caller)} has no effect: ${displayPath(path)} is not a TypeScript spec`,
  );
}

function isTypeScript(file: string | undefined): file is string {
  return file !== undefined && /\.m?ts$/i.test(file);
}

function modeOfEnvironment(): TypesMode | null {
  const given = process.env.DSCHECK_TYPES;
  if (given === undefined || given === "") return null;
  const mode = TYPES_MODES.find((known) => known === given);
  if (mode === undefined)
    throw wrongOption(
      `DSCHECK_TYPES: unknown value ${JSON.stringify(given)}; choose from ${TYPES_MODES.join(", ")}`,
    );
  return mode;
}
