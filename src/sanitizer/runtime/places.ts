/** The place of a source file, as its code sees it when it runs in a bundle. See sanitizer/lint/places.ts. */
import { createRequire, isBuiltin } from "node:module";
import { dirname } from "node:path";
import { pathToFileURL } from "node:url";
import { specScope } from "../../base/spec-scope.ts";

interface Place {
  readonly filename: string;
  readonly dirname: string;
  readonly require: NodeJS.Require;
  readonly meta: Pick<ImportMeta, "url" | "dirname" | "filename" | "resolve">;
  /** Converts the argument of an `import()`. */
  readonly imported: (name: unknown) => string;
}

const places = specScope.collection(new Map<string, Place>());

export function placeOf(path: string): Place {
  return places.getOrInsertComputed(path, () => newPlace(path));
}

function newPlace(filename: string): Place {
  const url = pathToFileURL(filename).href;
  const require = createRequire(url);
  const resolve = (given: unknown): string => {
    const name = String(given);
    if (/^\.{0,2}\//.test(name) || URL.canParse(name)) return new URL(name, url).href;
    // Node.js cannot resolve an import for another module, so a package gets the entry that `require` would take.
    return isBuiltin(name) ? `node:${name}` : pathToFileURL(require.resolve(name)).href;
  };
  const imported = (name: unknown): string => {
    try {
      return resolve(name);
    } catch {
      // The import then rejects its promise, as the caller expects.
      return String(name);
    }
  };
  const paths = { filename, dirname: dirname(filename) };
  return { ...paths, require, meta: { ...paths, url, resolve }, imported };
}
