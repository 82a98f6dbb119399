import { fileURLToPath } from "node:url";
import { pathInside, slashed } from "./paths.ts";

/** Returns the path of a file in this package's `docs`, in a form that works from the working directory. */
export function documentPath(name: string): string {
  const path = fileURLToPath(new URL(`../../../docs/${name}`, import.meta.url));
  return pathInside(process.cwd(), path) ?? slashed(path);
}
