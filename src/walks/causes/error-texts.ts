/**
 * Names the text of a crash, an assertion or an error. Two texts are one failure if they have the same name.
 *
 * A text of one line is named by that line. In a longer text, the first line often says nothing, as in a traceback of
 * Python. Its name adds a suffix with a hash of all messages, and of the innermost frames of each stack. The hash omits what
 * differs between machines and builds: numbers, directories, and the frames of the language's runtime. A line of unknown
 * form counts as a message, so in doubt two texts get two names.
 *
 * Only the line number tells two null pointers in one function apart. It follows the hash, because edits change it.
 */
import { hashOfText } from "../../engine/parts/words.ts";

/** One frame is too few, because it is often a shared helper. All frames would name a bug once for each path to it. */
const FRAMES_PER_STACK = 3;

const HINT_LENGTH_MAX = 70;

interface StackFormat {
  /** Matches one frame with all its lines. The group `name` is the function; `file` and `code` are optional. */
  readonly frame: RegExp;
  /** Matches the frames of the runtime. */
  readonly runtime: RegExp;
  readonly isInnermostLast?: true;
}

const FORMATS: Readonly<Record<string, StackFormat>> = {
  python: {
    frame: /^( *)File "(?<file>.*)", line \d+, in (?<name>.*)\n(?:\1 {2}(?<code>.*)\n(?:\1 {2}.*\n)*)?/,
    runtime: /File "<frozen |[\\/]lib[\\/]python[\d.]+[\\/](?!(?:site|dist)-packages)/,
    isInnermostLast: true,
  },
  go: {
    frame: /^(?:created by .*|(?<name>\S+)\(.*\))\n\t(?<file>.*\.(?:go|s)):\d+.*\n/,
    runtime: /^(?:runtime[./]|panic\(|log\.|created by )/,
  },
  rust: {
    frame: /^ +\d+: +(?:0x[\da-f]+ - )?(?<name>.*?)(?:::h[\da-f]{16})?\n(?: +at .*\n)?/,
    runtime: /^ +\d+: +(?:\S+ - )?<?(?:(?:std|core|alloc)::|rust_begin_unwind|__rust)|\/rustc\//,
  },
  javaAndNode: {
    frame: /^[ \t]+at (?<name>[^(\n]*?)(?: ?\((?<file>.*)\).*)?\n/,
    runtime: /^\s+at (?:(?:java|jdk|sun)\.|(?:.*\()?node:)/,
  },
};

/** Matches lines that depend only on the depth of the stack, or on the settings of the runtime. */
const NOISE =
  /^\s*(?:$|\.\.\. \d+ (?:more|common frames)|\[Previous line repeated|stack backtrace:|note: .*RUST_BACKTRACE|goroutine \d+ .*:$|Node\.js v)/;

interface Frame {
  readonly name: string;
  /** The function, file and code of the frame. */
  readonly key: string;
  readonly line: string | undefined;
}

/** A line of a message, and the stack that follows it, innermost frame first. */
interface Section {
  readonly message: string;
  readonly frames: Frame[];
}

/** Matches the suffix of a name. No other part of a text's name has a digit. */
const SUFFIX = / \{[^{}]*~[\d:]+\}/g;

/** Matches the line number in a frame, or in the first line of a panic of Rust. */
const LINE_NUMBER = /(?<=\.[a-z]+:|", line )\d+/;

export function nameOfText(text: string): string {
  const firstLine = withoutNumbers(text.split("\n")[0]);
  if (!text.trimEnd().includes("\n")) return firstLine;
  const sections = sectionsOf(text);
  const keys = sections.flatMap(({ message, frames }) => [message, ...innermost(frames)]);
  const hash = hashOfText([...new Set(keys)].join("\n")) >>> 0;
  const ofPanic = LINE_NUMBER.exec(/panicked at .*/.exec(text)?.[0] ?? "")?.[0];
  const lines = new Set([ofPanic, ...sections.map(({ frames }) => frames.at(0)?.line)]);
  lines.delete(undefined);
  return `${firstLine} {${hintOf(sections)}~${[hash, ...lines].join(":")}}`;
}

/** Reduces each text within the name of a finding to its first line. */
export function shortName(name: string): string {
  return name.replaceAll(SUFFIX, "");
}

export function withoutLineNumbers(name: string): string {
  return name.replaceAll(/(?<=~\d+)(?::\d+)+(?=\})/g, "");
}

function sectionsOf(text: string): Section[] {
  // Go may also print the goroutines that did not crash.
  const [, other] = text.matchAll(/^goroutine \d+ \[.*\]:$/gm);
  const [first, ...lines] = text.slice(0, other?.index).split(/\r?\n/);
  const sections: Section[] = [{ message: portable(first), frames: [] }];
  let rest = `${lines.filter((line) => !NOISE.test(line)).join("\n")}\n`;
  while (rest.trim() !== "") rest = rest.slice(readNext(rest, sections));
  return sections;
}

/** Adds the frame or the message at the start of `rest` to the sections. Returns its length. */
function readNext(rest: string, sections: Section[]): number {
  for (const { frame, runtime, isInnermostLast } of Object.values(FORMATS)) {
    const match = frame.exec(rest);
    if (match === null) continue;
    const { name = "", file = "", code = "" } = match.groups!;
    const key = [name, file.split(/[\\/]/).at(-1)!, code].map(portable).join(" ");
    const { frames } = sections.at(-1)!;
    // In Go, the frames above the panic belong to the function that has recovered from it.
    if (match[0].startsWith("panic(")) frames.length = 0;
    const line = LINE_NUMBER.exec(match[0])?.[0];
    if (!runtime.test(match[0]))
      frames.splice(isInnermostLast ? 0 : frames.length, 0, { name: portable(name), key, line });
    return match[0].length;
  }
  const end = rest.indexOf("\n");
  sections.push({ message: portable(rest.slice(0, end)), frames: [] });
  return end + 1;
}

/** A recursive call counts once. */
function innermost(frames: readonly Frame[]): string[] {
  return [...new Set(frames.map(({ key }) => key))].slice(0, FRAMES_PER_STACK);
}

/** Returns the words by which a reader recognizes the failure: its second message, and its innermost function. */
function hintOf(sections: readonly Section[]): string {
  const frame = sections.flatMap(({ frames }) => frames).at(0);
  const words = [sections.at(1)?.message, frame && `in ${frame.name}`].filter((word) => word !== undefined);
  // Braces delimit the suffix, and `--known` would take a star for a wildcard.
  return words.map((word) => `${word.replace(/[{}*]/g, "").slice(0, HINT_LENGTH_MAX)} `).join("");
}

/** Removes the numbers of a line, and the directories of its absolute paths. */
function portable(line: string): string {
  return withoutNumbers(line.trim().replace(/(?<![^\s"'(=])(?:file:|[a-z]:)?[\\/][^\s"']*[\\/]/gi, ""));
}

/** Replaces numbers, such as indexes and addresses. */
function withoutNumbers(line: string): string {
  return line.replace(/\b(?:0x)?[a-f]*\d[\da-f]*\b|\d+/gi, "#").replace(/#(?:[\s,]+#)+/g, "#");
}
