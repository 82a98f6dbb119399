/** Source locations in advice. */
import type { SourceLocation } from "../../spec/call-site.ts";

/** Returns a text to append to a name. The main thread maps a location of this form from the bundle to the source. */
export function atPlace(place: SourceLocation | null): string {
  return place === null ? "" : ` at ${place.file}:${place.line}:${place.column}`;
}
