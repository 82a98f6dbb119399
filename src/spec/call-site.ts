/** Reads source locations from stack traces. This is slow, so use it only for declarations and errors. */

import { pathOf } from "./file-url.ts";
import { Scoped } from "./scoped.ts";

/** `line` and `column` count from 1. */
export interface SourceLocation {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** The suffix of the URL under which a spec's module is loaded a second time. */
export const COPY = "?copy";

/** Comes before a number at the end of the URL under which a later job of a thread loads a module again. */
export const RELOAD = "#reload";

/** Removes that ending from a URL, or from the URLs in a stack trace. */
export function withoutReloads(text: string): string {
  return text.replaceAll(/(?<=\.mjs|\?copy)#reload\d+/g, "");
}

/** Returns the path of a bundle, from any URL under which it is loaded. */
export function bundlePath(url: string): string {
  const first = withoutReloads(url);
  return pathOf(first.endsWith(COPY) ? first.slice(0, -COPY.length) : first);
}

/** Frames in dscheck itself and in Immutable.js are skipped. */
const OWN_DIRECTORY = pathOf(new URL("..", import.meta.url).href);
const IMMUTABLE = /[\\/]node_modules[\\/]immutable[\\/]/;

/** Matches `at name (path)` or `at path`. The path may have brackets or be a Windows path, but not `<anonymous>`. */
const FRAME = /(?:\(|^at (?:async )?)((?:file:\/\/|\/|[A-Za-z]:[\\/]|\\\\)[^<>]*?):(\d+):(\d+)\)?$/;

const placed = new Scoped<SourceLocation | null>(null);

/** Calls `declare` and gives its declarations this location. A TLA+ spec has no stack frames to take one from. */
export function placing<T>({ file, line, column }: SourceLocation, declare: () => T): T {
  return placed.during({ file, line, column }, declare);
}

/** Returns the location in the field `at` of an error, or null. */
export function ownPlaceOf(thrown: unknown): SourceLocation | null {
  const at = thrown instanceof Error ? (thrown as { at?: SourceLocation | null }).at : null;
  return typeof at?.file === "string" ? { file: at.file, line: at.line, column: at.column } : null;
}

/** Returns the innermost location in a spec on the stack of `error` (default: the current stack), or null. */
export function callSite(error?: Error): SourceLocation | null {
  const known = error === undefined ? placed.value : ownPlaceOf(error);
  if (known !== null) return known;
  const [innermost = null] = specFrames(error ?? new Error());
  return innermost;
}

/** Yields the locations in a spec on the stack of `error`, the innermost first. */
export function* specFrames(error: Pick<Error, "stack">): Generator<SourceLocation> {
  for (const line of error.stack?.split("\n").slice(1) ?? []) {
    const match = FRAME.exec(line.trim());
    if (match === null) continue;
    const file = bundlePath(match[1]);
    if (file.startsWith(OWN_DIRECTORY) || IMMUTABLE.test(file)) continue;
    yield { file, line: Number(match[2]), column: Number(match[3]) };
  }
}
