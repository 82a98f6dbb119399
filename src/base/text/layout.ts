/** Formats numbers and wraps text. Wrapping also escapes control characters in text from users. */
import { inLine, unlikeCommand } from "./printable.ts";

/** Groups digits: 1,234,567. Avoids Intl, which takes longer to load than a small check takes to run. */
export function grouped(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+(?!\d))/g, ",");
}

/** Rounds to three significant digits: 999, 12.3k, 1.23M, 4.56G. */
export function short(count: number): string {
  return inUnits(count, { G: 1e9, M: 1e6, k: 1e3 }) ?? String(Math.round(count));
}

export function bytes(count: number): string {
  return inUnits(count, { " GiB": 2 ** 30, " MiB": 2 ** 20, " KiB": 2 ** 10 }) ?? `${count} B`;
}

/** Formats a count in the first unit that it reaches; null if it reaches none. */
function inUnits(count: number, sizes: Readonly<Record<string, number>>): string | null {
  const unit = Object.keys(sizes).find((name) => count >= sizes[name]);
  return unit === undefined ? null : threeDigits(count / sizes[unit]) + unit;
}

function threeDigits(number: number): string {
  return number >= 100 ? number.toFixed(0) : number >= 10 ? number.toFixed(1) : number.toFixed(2);
}

/** Formats seconds as 0.31 s, 12.3 s, 4:05 min or 1:02:03 h. */
export function duration(seconds: number): string {
  if (seconds < 60) return `${seconds < 10 ? seconds.toFixed(2) : seconds.toFixed(1)} s`;
  return `${clock(seconds)} ${seconds < 3600 ? "min" : "h"}`;
}

/** Formats seconds as 0:05, 4:05 or 1:02:03. */
export function clock(seconds: number): string {
  const whole = Math.floor(seconds);
  const two = (number: number): string => String(number).padStart(2, "0");
  const [hours, minutes, rest] = [Math.floor(whole / 3600), Math.floor(whole / 60) % 60, whole % 60];
  return hours === 0 ? `${minutes}:${two(rest)}` : `${hours}:${two(minutes)}:${two(rest)}`;
}

export function plural(count: number, noun: string): string {
  return `${grouped(count)} ${noun}${count === 1 ? "" : "s"}`;
}

/** A non-breaking space. It keeps `field:`, `->` and `=>` on the same line as the value that follows. */
const GLUE = "\u00a0";

/** Stands for a space at which a line is never broken. Texts cannot contain it, because `inLine` escapes it. */
const BOND = "\0";

/** Matches a command of dscheck with its arguments, or an option with its placeholder, as in `--disk DIRECTORY`. */
const COMMAND =
  /(?:npx dscheck|dscheck(?= (?:bugs|ci|conform|diff|explore|init|mutate|repl|replay|reproduce|resume|spark|suite|tlc)\b))(?: (?:reproduce|resume|replay) (?:'[^']*'|"[^"]*"|\S+)| [a-z]+(?=[.,;:]?(?: |$)))?(?: (?:'[^']*'|"[^"]*"|--\S+ (?:[^\s-]\S*(?= --)|\S*[=\d]\S*)|\S*[-/=\d]\S*|\S+\.\w\S*|[A-Z]{2,}\S*))*|--[a-z][a-z-]* (?:[A-Z]{2,}|\S+=)\S*/g;

let wholePaths: readonly string[] = [];

/** Calls `print`, during which no line is broken at a space inside one of `paths`. */
export function keepingWhole<T>(paths: readonly string[], print: () => T): T {
  const outer = wholePaths;
  wholePaths = [...new Set([...outer, ...paths.filter((path) => path.includes(" "))])];
  try {
    return print();
  } finally {
    wholePaths = outer;
  }
}

/** Wraps `text` after the prefix `start`, with a hanging indent. A command or a path is never broken. */
export function hang(start: string, text: string, width: number): string[] {
  const room = Math.max(width - start.length, 24);
  const bonded = (phrase: string): string => phrase.replaceAll(" ", BOND);
  const glued = wholePaths
    .reduce((whole, path) => whole.replaceAll(path, bonded), inLine(text))
    .replaceAll(COMMAND, bonded)
    .replaceAll(/(:|=>|->) (?=\S)/g, `$1${GLUE}`)
    .replaceAll(" =>", `${GLUE}=>`);
  const lines: string[] = [];
  let line = "";
  for (const word of glued.split(" ").flatMap((word) => (word.length > room ? word.split(GLUE) : [word]))) {
    if (line !== "" && line.length + 1 + word.length > room) {
      lines.push(line);
      line = word;
    } else line = line === "" ? word : `${line} ${word}`;
  }
  lines.push(line);
  const indent = " ".repeat(start.length);
  return lines.map((one, at) =>
    unlikeCommand(`${at === 0 ? start : indent}${one.replaceAll(GLUE, " ").replaceAll(BOND, " ")}`.trimEnd()),
  );
}

/** Joins lines: replaces each line break, and the whitespace around it, by one space. */
export function unbroken(text: string): string {
  return text.trim().replaceAll(/\s*[\r\n]\s*/g, " ");
}

/** Like `hang`, but keeps the line breaks of the text. */
export function hangProse(start: string, text: string, width: number): string[] {
  const [first = "", ...rest] = text.trimEnd().split(/\r?\n/);
  const indent = " ".repeat(start.length);
  return [...hang(start, first, width), ...rest.flatMap((line) => hang(indent, line, width))];
}

/**
 * Lays out a table. A column is as wide as its widest entry, ignoring entries over `limit`. The last column wraps. If the
 * other columns already fill a row, a last entry that needs several lines starts on the next line.
 */
export function columns(
  given: readonly (readonly string[])[],
  indent: string,
  width: number,
  limit = 40,
): string[] {
  const rows = given.map((row) => row.map(inLine));
  const widths: number[] = [];
  for (const row of rows)
    row.slice(0, -1).forEach((entry, at) => {
      if (entry.length <= limit) widths[at] = Math.max(widths[at] ?? 0, entry.length);
    });
  return rows.flatMap((row) => {
    const start = row.slice(0, -1).map((entry, at) => `${entry.padEnd(widths[at] ?? 0)}  `);
    const [prefix, last] = [indent + start.join(""), row.at(-1) ?? ""];
    const lines = hang(prefix, last, width);
    if (prefix.length <= width || lines.length === 1) return lines;
    const usual = start.map((_, at) => " ".repeat((widths[at] ?? 0) + 2)).join("");
    return [...hang(prefix, "", width), ...hang(indent + usual, last, width)];
  });
}

/** Shortens a text to `length` characters, of which the last is an ellipsis. */
export function truncated(text: string, length: number): string {
  return text.length <= length ? text : `${text.slice(0, Math.max(0, length - 1))}…`;
}

export function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Joins texts as `a, b and c`, or with another conjunction. */
export function listed(texts: readonly string[], conjunction = "and"): string {
  return texts.length < 2
    ? texts.join("")
    : `${texts.slice(0, -1).join(", ")} ${conjunction} ${texts.at(-1)}`;
}
