/**
 * Decides from a file's content whether dscheck wrote it. No list of written files is kept, because files move between
 * directories and machines. A report is known by its format. A source file, which users edit, has a checksum.
 */
import { createHash } from "node:crypto";
import { closeSync, openSync, readFileSync, readSync, statSync } from "node:fs";

/** Each report of every release matches a pattern. test/base/files/outputs.slow.test.ts tries the reports of all commands. */
const REPORTS: Readonly<Record<string, RegExp>> = {
  // The first line names the spec and its file, unless it is wrapped. There is one verdict, near the end.
  text: /^(?=\S.*\n? {2}.*\.(?:[cm]?[jt]sx?|tla)\b)(?:(?!Verdict {3}).*\n)*Verdict {3}\S.*\n(?:(?:[A-Z][a-z]+)? {2}.*\n)*$/,
  textOfDiff: /^.{1,500} {2}.{1,500} -> .+\n(?: {2}.*\n)*? {2}.*observed:/,
  textOfRepair: /^\w+=\d+.*\n(?:.+\n)?? {2}bug {5}\S[\s\S]*\nVerdict {3}\S.*\n(?:(?:[A-Z][a-z]+)? {2}.*\n)*$/,
  textOfMinimalFaults:
    /(?:^|\nVerdict {3}.*\n(?: {2}.*\n)*\n)Checked [\d,]+ combinations? of faults, smallest first/,
  textInMarkdown: /^`{3,}\w*\n[\s\S]*(?:\nVerdict {3}\S|combinations? of faults, smallest first)/,
  json: /^\{\s*"dscheck": ?"\d[^"]*",\s*"schemaVersion"/,
  html: /^<!doctype html>\n.*<noscript>This page requires JavaScript to show the trace\./s,
  junit: /^<\?xml .*\?>\s*<testsuites name="dscheck"/,
  sarif: /^\{.{0,400}"driver": ?\{\s*"name": ?"dscheck"/s,
  github: /^(?:::(?:error|warning|notice) .*\n)+$/,
  markdown: /^## .+\n[\s\S]*\n\| Spec \| <code>/,
  markdownOfDiff: /^### .+ -\\> .+\n\n\*\*[A-Z]{2}/,
  markdownOfCi: /^# dscheck: .+\n[\s\S]*\| \| Check \| Verdict \|/,
  listOfCi: /^\[\s*(?:"(?:junit.*\.xml|results.*\.sarif|summary.*\.md|traces\/[^"]*)",?\s*)*\]?\s*$/,
  itf: /^\{\s*"#meta": ?\{.*"description": ?"Created by dscheck /s,
  script: /^\{"format":"dscheck-script"/,
  mermaid: /^sequenceDiagram\n {2}participant p0 as /,
  shiviz: /^\(\?<event>\.\*\)\\n\(\?<host>/,
  graph: /^\/\/ .*\n\/\/ .*, by dscheck \d/,
  // TLC writes these four formats too, so `dscheck tlc` may follow it in a script.
  tlcTrace: /^\{\s*(?:"vars": ?\[[^\]]*\],\s*)?"counterexample": ?\{\s*"(?:action|state)"/,
  tlcStates: /^State 1:\n/,
  tlcGraph: /^strict digraph DiskGraph \{\n/,
  tlcWalk: /^-{16} MODULE .* -{17}\n(?:\\\* <.*\n)?STATE_1 ==/,
};

/** A report may have gigabytes, so only this much of each end is read. */
const END_BYTES = 2 ** 20;

export function isReport(file: string): boolean {
  const text = normalized(endsOf(file));
  return Object.values(REPORTS).some((pattern) => pattern.test(text));
}

/** How a line comment begins in YAML, TypeScript and TLA+. */
export type CommentMark = "#" | "//" | "\\*";

const CHECKSUM_WORDS = "dscheck may replace this file until you edit it. Checksum:";
const CHECKSUM_DIGITS = 16;

/** Adds a last line with the checksum of `text`, which must end with a newline. */
export function withChecksum(text: string, mark: CommentMark): string {
  const checksum = createHash("sha256").update(normalized(text)).digest("hex").slice(0, CHECKSUM_DIGITS);
  return `${text}${mark} ${CHECKSUM_WORDS} ${checksum}\n`;
}

/** Compares a source file with its checksum. Returns "none" if it has no checksum in a comment with this mark. */
export function checksumOf(file: string, mark: CommentMark): "same" | "edited" | "none" {
  const text = normalized(readFileSync(file, "utf8"));
  const at = text.lastIndexOf(`${mark} ${CHECKSUM_WORDS}`);
  if (at < 0) return "none";
  return withChecksum(text.slice(0, at), mark) === text ? "same" : "edited";
}

/** Git may change the line endings, which is no edit. */
function normalized(text: string): string {
  return text.replaceAll("\r\n", "\n");
}

function endsOf(file: string): string {
  const { size } = statSync(file);
  if (size <= 2 * END_BYTES) return readFileSync(file, "utf8");
  const ends = Buffer.alloc(2 * END_BYTES);
  const descriptor = openSync(file, "r");
  try {
    readSync(descriptor, ends, 0, END_BYTES, 0);
    readSync(descriptor, ends, END_BYTES, END_BYTES, size - END_BYTES);
  } finally {
    closeSync(descriptor);
  }
  return ends.toString();
}
