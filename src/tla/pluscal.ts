/**
 * Detects a PlusCal algorithm whose translation is missing or out of date. The translator records two checksums. The
 * checksum of the translation is verified here. The checksum of the algorithm needs the translator's syntax tree, so
 * pluscal-phrases.ts looks for the algorithm's expressions in the translation instead.
 */
import { crc32 } from "node:zlib";
import type { FrontEndRemark } from "../spec/model/front-end.ts";
import { missingPhrase } from "./pluscal-phrases.ts";
import type { SourceText } from "./sources.ts";

const ALGORITHM = /--(?:fair\s+)?algorithm\s+\w+/;
const TRANSLATION = /^.*\bBEGIN +TRANSLATION\b(.*)\n((?:.*\n)*?).*\bEND +TRANSLATION\b/m;

/** A thread declares its model more than once. */
const remarks = new WeakMap<SourceText, FrontEndRemark | null>();

/** Returns a warning about a module's algorithm. Returns null if there is no algorithm or no problem. */
export function pluscalRemark(source: SourceText): FrontEndRemark | null {
  return remarks.getOrInsertComputed(source, () => remarkAbout(source));
}

function remarkAbout({ file, text: given }: SourceText): FrontEndRemark | null {
  const whole = given.replaceAll("\r\n", "\n");
  const start = Math.max(0, whole.search(/-{4,}\s*MODULE\b/));
  const end = whole.slice(start).search(/^={4,}/m);
  const text = end < 0 ? whole : whole.slice(0, start + end);
  const header = ALGORITHM.exec(text);
  if (header === null || !isInBlockComment(text.slice(0, header.index))) return null;
  const location = { file, line: text.slice(0, header.index).split("\n").length, column: 1 };
  const remark = (problem: string): FrontEndRemark => ({
    name: "PlusCal",
    location,
    message: `${problem}; dscheck checks only the TLA+ translation, so run the PlusCal translator`,
  });
  const [, marker = "", translation = ""] = TRANSLATION.exec(whole) ?? [];
  if (translation.trim() === "") return remark("The PlusCal algorithm has no translation");
  const recorded = /sum\(tla\+?\)\s*=\s*"([0-9a-f]+)"/i.exec(marker)?.[1];
  if (recorded !== undefined && Number.parseInt(recorded, 16) !== crc32(translation.replaceAll("\n", "")))
    return remark("The translation of the PlusCal algorithm was edited after it was generated");
  const code = codeOf(text.slice(header.index + header[0].length));
  const added = missingPhrase(code, codeOf(translation));
  if (added === null) return null;
  return remark(`The translation of the PlusCal algorithm is out of date: it lacks \`${added}\``);
}

/** Returns whether the module has no translation of an algorithm, or an empty one. */
export function lacksTranslation({ text }: SourceText): boolean {
  const [, , translation = ""] = TRANSLATION.exec(text.replaceAll("\r\n", "\n")) ?? [];
  return translation.trim() === "";
}

function isInBlockComment(before: string): boolean {
  return before.split("(*").length > before.split("*)").length && !/\\\*.*$/.test(before);
}

/** Returns the PlusCal code at the start of `text`, without comments, up to the end of the algorithm. */
function codeOf(text: string): string {
  const isBraced = /^\s*\{/.test(text);
  let [code, comments, braces] = ["", 0, 0];
  for (const [token] of text.matchAll(
    /\(\*|\*\)|\\\*(?:(?!\*\)).)*|"(?:\\.|[^"\n*])*"|end\s+algorithm| +|[\s\S]/g,
  )) {
    if (token === "(*") comments++;
    else if (token === "*)") comments--;
    else if (comments > 0) continue;
    else if (token.startsWith("end")) break;
    else if (token === "{") braces++;
    else if (token === "}") braces--;
    code += token.length === 1 || token.startsWith('"') ? token : " ";
    if (comments < 0 || (isBraced && token === "}" && braces === 0)) break;
  }
  return code;
}
