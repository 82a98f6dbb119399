/** Reads the XML of a Toolbox `.launch` file. Refuses unknown syntax, because it might hide a property to check. */

import type { SourceLocation } from "../../spec/call-site.ts";
import { TlaError } from "../errors.ts";
import type { SourceText } from "../syntax/lexer.ts";

export interface LaunchEntry {
  readonly text: string;
  readonly place: SourceLocation;
}

const ENTITIES: Readonly<Record<string, string>> = { lt: "<", gt: ">", amp: "&", quot: '"', apos: "'" };
const MODEL_TYPE = "org.lamport.tla.toolbox.tool.tlc.modelCheck";

/** Returns the values of each attribute, by key. An attribute that is not a list has one value. */
export function attributesOf({ file, text }: SourceText): Map<string, LaunchEntry[]> {
  const attributes = new Map<string, LaunchEntry[]>();
  const piece = /\s+|<\?.*?\?>|<!--.*?-->|<(\/?\w+)((?:\s+\w+="[^"]*")*)\s*\/?>/sy;
  let list: LaunchEntry[] = [];
  for (let line = 1; ;) {
    const place = { file, line, column: 1 };
    const [whole, tag, inner = ""] = piece.exec(text) ?? [];
    const fields = new Map(
      [...inner.matchAll(/(\w+)="([^"]*)"/g)].map(([, name, value]) => [name, decoded(value)]),
    );
    if (whole === undefined || (tag === "launchConfiguration" && fields.get("type") !== MODEL_TYPE))
      throw new TlaError(
        "syntax",
        place,
        "this is not a valid TLA+ Toolbox model file; save the model again in the Toolbox, or use a .cfg file",
      );
    if (tag === "/launchConfiguration") return attributes;
    line += whole.split("\n").length - 1;
    if (tag?.endsWith("Attribute")) list = [];
    if (tag?.endsWith("Attribute") && fields.has("key")) attributes.set(fields.get("key")!, list);
    if (fields.has("value")) list.push({ text: fields.get("value")!, place });
  }
}

function decoded(value: string): string {
  return value
    .replace(/\r\n|[\r\n\t]/g, " ")
    .replace(/&(?:#(\d{1,6})|#x([\da-fA-F]{1,5})|(lt|gt|amp|quot|apos));/g, (_, decimal, hex, name) =>
      name ? ENTITIES[name] : String.fromCodePoint(Number(decimal ?? `0x${hex}`)),
    )
    .replace(/\r\n?/g, "\n");
}
