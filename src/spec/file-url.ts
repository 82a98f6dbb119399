/** Converts file URLs to paths, as `fileURLToPath` does. This layer imports nothing from Node.js. */

// `process` is reached through a cast, because the viewer also compiles this file, without Node.js types.
const IS_WINDOWS = (globalThis as { process?: { platform: string } }).process?.platform === "win32";

/** Returns the system's path for a location in a stack trace, which is a URL for modules and a path otherwise. */
export function pathOf(place: string, isWindows = IS_WINDOWS): string {
  if (!place.startsWith("file://")) return place;
  const path = decodeURIComponent(place.slice("file://".length));
  if (!isWindows) return path;
  // `file:///C:/x` names a drive, and `file://server/x` names a network share.
  return (path.startsWith("/") ? path.slice(1) : `//${path}`).replaceAll("/", "\\");
}
