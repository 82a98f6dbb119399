/** Converts file URLs to paths, as `fileURLToPath` does. This layer imports nothing from Node.js. */

// The viewer also compiles this file, and its types have no `process`.
const IS_WINDOWS = (globalThis as { process?: { platform: string } }).process?.platform === "win32";

/** Returns the system's path for a location in a stack trace, which is a URL for modules and a path otherwise. */
export function pathOf(place: string, isWindows = IS_WINDOWS): string {
  if (!place.startsWith("file://")) return place;
  const path = decodeURIComponent(place.slice("file://".length));
  if (!isWindows) return path;
  // A drive follows a third slash. Without that slash the URL names a server.
  return (path.startsWith("/") ? path.slice(1) : `//${path}`).replaceAll("/", "\\");
}
