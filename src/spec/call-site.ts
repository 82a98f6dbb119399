/** Places in a spec's source, read from stacks. That is slow: for declarations, and for what is wrong. */
import { pathOf } from "./file-url.ts";

/** Where something stands in a source: the file, and the line and column counted from 1. */
export interface SourceLocation {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** What the URL of a module ends with that is loaded a second time. */
export const COPY = "?copy";

/** The package's own code, and the library that runs functions of a spec. */
const OWN_DIRECTORY = pathOf(new URL("..", import.meta.url).href);
const IMMUTABLE = /[\\/]node_modules[\\/]immutable[\\/]/;

/** `at name (place)` or `at place`. A path may have brackets, a drive or a server; `<anonymous>` is no path. */
const FRAME = /(?:\(|^at (?:async )?)((?:file:\/\/|\/|[A-Za-z]:[\\/]|\\\\)[^<>]*?):(\d+):(\d+)\)?$/;

let placed: SourceLocation | null = null;

/** Gives a place to all that `declare` declares. A spec in another language than JavaScript is in no stack. */
export function placing<T>({ file, line, column }: SourceLocation, declare: () => T): T {
  const outer = placed;
  placed = { file, line, column };
  try {
    return declare();
  } finally {
    placed = outer;
  }
}

/** Returns the place that an error has as its field `at`, or null. */
export function ownPlaceOf(thrown: unknown): SourceLocation | null {
  const at = thrown instanceof Error ? (thrown as { at?: SourceLocation | null }).at : null;
  return typeof at?.file === "string" ? { file: at.file, line: at.line, column: at.column } : null;
}

/** The first place in a spec that a stack names, or null: by default the place from which the caller was called. */
export function callSite(error?: Error): SourceLocation | null {
  const known = error === undefined ? placed : ownPlaceOf(error);
  if (known !== null) return known;
  for (const line of (error ?? new Error()).stack?.split("\n").slice(1) ?? []) {
    const match = FRAME.exec(line.trim());
    if (match === null) continue;
    const url = match[1];
    const file = pathOf(url.endsWith(COPY) ? url.slice(0, -COPY.length) : url);
    if (file.startsWith(OWN_DIRECTORY) || IMMUTABLE.test(file)) continue;
    return { file, line: Number(match[2]), column: Number(match[3]) };
  }
  return null;
}
