/** Converts file URLs to paths, as `fileURLToPath` does. This layer imports nothing from Node.js. */

// The types of the viewer, which also reach this file, have no `process`.
const IS_WINDOWS = (globalThis as { process?: { platform: string } }).process?.platform === "win32";

/** Stacks name modules by URL, and other files by path. Returns the path in the system's own form. */
export function pathOf(place: string, isWindows = IS_WINDOWS): string {
  if (!place.startsWith("file://")) return place;
  const path = decodeURIComponent(place.slice("file://".length));
  if (!isWindows) return path;
  // A drive follows a third slash. Without that slash the URL names a server.
  return (path.startsWith("/") ? path.slice(1) : `//${path}`).replaceAll("/", "\\");
}
