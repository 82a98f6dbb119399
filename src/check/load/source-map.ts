/** Maps locations in a bundle to locations in the spec's source files. */
import { readFileSync } from "node:fs";
import { SourceMap, type SourceMapPayload } from "node:module";
import { fileURLToPath, pathToFileURL } from "node:url";
import { displayPath } from "../../base/os/paths.ts";
import type { Place, TraceStep } from "../../engine/step/trace.ts";
import type { DeclaredModel } from "../../report/run-info.ts";
import { beforeEdits, type Shifts } from "../../sanitizer/lint/edits.ts";
import { readPrinted } from "../../sanitizer/printed.ts";
import { withoutReloads } from "../../spec/call-site.ts";
import { DeclarationError, RuleError } from "../../spec/errors.ts";
import type { SourceLocation } from "../../spec/model/definitions.ts";
import type { Subformula } from "../../spec/model/front-end.ts";

export interface Locator {
  /** Maps a location in the bundle to its source. Returns other locations unchanged. */
  readonly locate: (location: SourceLocation) => SourceLocation;
  /** Returns the source location of the first stack frame in the bundle; null if there is none. */
  readonly locateError: (thrown: unknown) => SourceLocation | null;
  /** Replaces the bundle locations in a text by their source locations. */
  readonly rewrite: (text: string) => string;
}

/** Returns the Locator for a bundle file. The source map is read on first use. */
export function locator(file: string): Locator {
  let map: SourceMap | null = null;
  let shifts: Shifts = {};
  const names = [pathToFileURL(file).href, file].map(RegExp.escape);
  const places = new RegExp(`(?:${names.join("|")}):(\\d+):(\\d+)`, "g");
  const locate = (location: SourceLocation): SourceLocation => {
    if (location.file !== file) return location;
    if (map === null) {
      map = new SourceMap(JSON.parse(readFileSync(`${file}.map`, "utf8")) as SourceMapPayload);
      shifts = readPrinted(file).shifts;
    }
    const { line, column } = beforeEdits(shifts, location);
    const entry = map.findEntry(line - 1, column - 1);
    if (!("originalSource" in entry)) return location;
    // `originalSource` is a relative URL, and may be percent-encoded.
    const source = new URL(entry.originalSource, pathToFileURL(file));
    if (source.protocol !== "file:") return location;
    return { file: fileURLToPath(source), line: entry.originalLine + 1, column: entry.originalColumn + 1 };
  };
  const locateError = (thrown: unknown): SourceLocation | null => {
    const place = thrown instanceof RuleError || thrown instanceof DeclarationError ? thrown.place : null;
    if (place?.file === file) return locate(place);
    const stack = thrown instanceof Error && typeof thrown.stack === "string" ? thrown.stack : "";
    const [match] = withoutReloads(stack).matchAll(places);
    return match === undefined ? null : locate({ file, line: Number(match[1]), column: Number(match[2]) });
  };
  const rewrite = (text: string): string =>
    withoutReloads(text).replaceAll(places, (_, line: string, column: string) => {
      const at = locate({ file, line: Number(line), column: Number(column) });
      return `${displayPath(at.file)}:${at.line}:${at.column}`;
    });
  return { locate, locateError, rewrite };
}

/** Maps a location in the bundle to its source, with the path formatted for display. */
export function sourcePlace(
  location: SourceLocation | null,
  { locate }: Pick<Locator, "locate">,
): Place | null {
  if (location === null) return null;
  const at = locate(location);
  return { ...at, file: displayPath(at.file) };
}

/** Formats the path for display. A location in TLA+ never refers to the bundle. */
export function subformulaInSource({ text, location }: Subformula): Subformula {
  return { text, location: { ...location, file: displayPath(location.file) } };
}

/** Maps the locations of all declared actions and properties from the bundle to the source files. */
export function declaredInSource(declared: DeclaredModel, bundle: Pick<Locator, "locate">): DeclaredModel {
  const inSource = <T extends DeclaredModel["actions" | "properties"][number]>(one: T): T => ({
    ...one,
    location: sourcePlace(one.location, bundle),
  });
  return {
    ...declared,
    ...(declared.initial && { initial: subformulaInSource(declared.initial) }),
    actions: declared.actions.map(inSource),
    properties: declared.properties.map(inSource),
  };
}

/** Maps the locations of a trace's steps from the bundle to the source. */
export function stepsInSource(steps: readonly TraceStep[], bundle: Pick<Locator, "locate">): TraceStep[] {
  return steps.map((step) => ({
    ...step,
    location: sourcePlace(step.location, bundle),
    ...(step.innerAction && { innerAction: subformulaInSource(step.innerAction) }),
    ...(step.given && { given: stepsInSource(step.given, bundle) }),
  }));
}
