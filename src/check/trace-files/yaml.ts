/** The only importer of the YAML library. Scenarios need its syntax tree; `init` needs only values. */
import { parse, stringify } from "yaml";
import { orElse } from "../../base/errors.ts";

export { isAlias, isMap, isSeq, LineCounter, type Node, parseDocument, visit } from "yaml";

/** Returns the value of a YAML text; null if the text is not valid. */
export function yamlValue(text: string): unknown {
  return orElse(() => parse(text, { logLevel: "error" }), null);
}

/** Formats a string on one line, with quotes if YAML would read it as something else. */
export function yamlString(text: string): string {
  return text.includes("\n") ? JSON.stringify(text) : stringify(text, { lineWidth: 0 }).trimEnd();
}
