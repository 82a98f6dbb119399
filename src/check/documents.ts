/** The documents of this package, where it is installed. */
import { fileURLToPath } from "node:url";
import { pathInside, slashed } from "./paths.ts";

/** The path of a document in `docs`, as it can be opened from the working directory. */
export function documentPath(name: string): string {
  const path = fileURLToPath(new URL(`../../docs/${name}`, import.meta.url));
  return pathInside(process.cwd(), path) ?? slashed(path);
}
