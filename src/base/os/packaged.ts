/** The specs that ship with this package. */
import { existsSync, realpathSync } from "node:fs";
import { sep } from "node:path";
import { fileURLToPath } from "node:url";
import { pathInside } from "./paths.ts";

export const SPECS = new URL("../../../specs/", import.meta.url);

/** Returns the absolute path of a file, given its path relative to specs/. */
export function inSpecs(file: string): string {
  return fileURLToPath(new URL(file, SPECS));
}

/** Whether a file is one of the packaged specs or their modules. */
export function isPackaged(file: string): boolean {
  const specs = fileURLToPath(SPECS);
  return existsSync(file) && existsSync(specs) && realpathSync(file).startsWith(realpathSync(specs) + sep);
}

/** Returns the path in the running package of a file of its specs or examples, such as `specs/raft.ts`. Follows no link. */
export function nameInPackage(file: string): string | null {
  return pathInside(inSpecs(".."), file)?.match(/^(?:specs|examples)\/.*/)?.[0] ?? null;
}
