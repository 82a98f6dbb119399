/** Resolves the paths of a spec and its imports. */
import { extname, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { EXIT, UserError } from "../../base/errors.ts";
import { displayPath } from "../../base/os/paths.ts";
import { shellWord } from "../../base/os/shell.ts";
import { statOfInput } from "../../base/os/stat.ts";
import { pathAfterUpgrade } from "../../base/os/versioned-paths.ts";
import { isTla } from "../options/tla-files.ts";

const EXTENSIONS = [".ts", ".mts", ".js", ".mjs"];

/** Whether a path has an extension of TypeScript or JavaScript. */
export function isScript(path: string): boolean {
  return EXTENSIONS.includes(extname(path).toLowerCase());
}

/** Returns the absolute path for a path or `file:` URL. Throws a UserError unless it names a spec file. */
export function specPath(spec: string | URL): string {
  const path = pathAfterUpgrade(absolutePath(String(spec)));
  const shown = displayPath(path);
  const stat = statOfInput(path);
  if (stat === undefined) {
    const remedy = remedyIfRemoved(path);
    throw new UserError(EXIT.spec, `${shown}: there is no such file${remedy === null ? "" : `; ${remedy}`}`);
  }
  if (stat.isDirectory()) throw new UserError(EXIT.spec, `${shown}: is a directory; expected a spec file`);
  if ([".cfg", ".launch"].includes(extname(path)))
    throw new UserError(
      EXIT.spec,
      `${shown}: is a configuration file, not a spec; run dscheck MODULE.tla --config ${shellWord(shown)}`,
    );
  if (!isScript(path) && !isTla(path))
    throw new UserError(
      EXIT.spec,
      `${shown}: a spec must be a TypeScript, JavaScript or TLA+ file (${EXTENSIONS.join(", ")}, .tla)`,
    );
  return path;
}

/** Stored searches and scenarios may name the two specs that 0.10.0 was the last release to have. */
export function remedyIfRemoved(path: string): string | null {
  const [, name] = /[\\/]plain[\\/](raft|zab)(?:\.ts)?$/.exec(path) ?? [];
  if (name === undefined) return null;
  return `dscheck no longer has specs/plain/${name}.ts, so check specs/${name}.ts. To continue a stored search or scenario, copy the file to this path from the version of dscheck that stored it`;
}

function absolutePath(given: string): string {
  if (given.startsWith("file:")) {
    try {
      return fileURLToPath(given);
    } catch {
      throw new UserError(EXIT.spec, `${given}: not a valid file URL`);
    }
  }
  if (/^[a-z][a-z0-9+.-]+:\/\//i.test(given))
    throw new UserError(EXIT.spec, `${given}: a spec must be a file path or a file: URL`);
  return resolve(given);
}

/** Returns the files that an import of `path` may resolve to. An import may omit the extension, or say .js for .ts. */
export function importCandidates(path: string): string[] {
  const extension = extname(path);
  if (extension === ".js" || extension === ".mjs") return [path, path.replace(/js$/, "ts")];
  return EXTENSIONS.includes(extension) ? [path] : [path, ...EXTENSIONS.map((added) => path + added)];
}
