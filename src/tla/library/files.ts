/** The module CSV, and file access for Json and IOUtils. As in TLC, paths are relative to the working directory. */
import { messageOf } from "../../spec/errors.ts";
import { BeyondLimits, fail } from "../errors.ts";
import { asMapping, entriesOf, fromEntries, itemsOf } from "../values/functions.ts";
import { expected, type LazyValue, truth } from "../values/lazy.ts";
import { brief, textOf } from "../values/text.ts";
import { isString, type TlaValue, tupleOf } from "../values/value.ts";
import {
  type Content,
  type Host,
  having,
  type LibraryModule,
  type NativeDefinition,
  type Plain,
  printing,
} from "./native.ts";

export const MISSING = "ENOENT";

export function stringOf(value: LazyValue): string {
  return isString(value) ? value.text : expected("a string", value);
}

export function unreadable(file: string, code: string): never {
  const cause =
    code === "EISDIR" ? "is a directory; name a file" : `cannot be read (${code}); check its permissions`;
  return fail(`${file} ${cause}`);
}

/** Declares an operator that writes a file. `dataAt` is the position of the argument that it writes. */
export function writing(dataAt: number, run: Plain): NativeDefinition {
  return printing(dataAt, ["write", "ordered"], run);
}

/** Writes a file, and returns the error code or null. Writes nothing while effects are off, as in a replay. */
export function tryToWrite(
  { run, files }: Host,
  name: LazyValue,
  text: string,
  options: readonly string[],
): string | null {
  const file = stringOf(name);
  return run.isLive && !run.skipsWrites ? files.write(file, text, options) : null;
}

export function write(host: Host, name: LazyValue, text: string, options: readonly string[]): true {
  const code = tryToWrite(host, name, text, options);
  return (
    code === null ||
    fail(`${stringOf(name)} cannot be written (${code}); check its directory and permissions`)
  );
}

/** Parses a file's text, memoized per file and format, because a formula may read the file in every state. */
export function parsed<T extends TlaValue>(
  file: string,
  content: Content,
  form: string,
  parse: (text: string) => T,
): T {
  return content.values.getOrInsertComputed(form, () => parse(textIn(file, content))) as T;
}

function textIn(file: string, content: Content): string {
  try {
    return content.text();
  } catch (error) {
    return fail(`${file}: ${messageOf(error)}`);
  }
}

/** Parses the lines of a file with `parse`. Returns null if the file does not exist. */
function csvOf<T extends TlaValue>(
  host: Host,
  file: string,
  form: string,
  parse: (lines: string[]) => T,
): T | null {
  const content = host.files.read(file, false);
  if (typeof content === "string") return content === MISSING ? null : unreadable(file, content);
  return parsed(file, content, form, (text) =>
    parse(text.match(/[^\n]*\n|[^\n]+/g)?.map((line) => line.replace("\n", "")) ?? []),
  );
}

/** As in TLC, the delimiter is a regular expression, quotes have no special meaning, and extra fields are dropped. */
function readCsv(this: Host, columns: LazyValue, delimiter: LazyValue, name: LazyValue): LazyValue {
  const [keys, file] = [itemsOf(columns), stringOf(name)];
  const separator = patternOf(stringOf(delimiter));
  const recordOf = (line: string, at: number): TlaValue => {
    if (line === "" && keys.length > 1) fail(`${file}:${at + 1}: the line is empty; remove it`);
    const fields = line.split(separator);
    if (fields.length < keys.length)
      fail(
        `${file}:${at + 1}: ${brief(this.names.string(line))} has ${fields.length} of the ${keys.length} expected fields; check the line and the delimiter`,
      );
    return fromEntries(keys.map((key, n) => [key, this.names.string(fields[n])]));
  };
  const form = JSON.stringify([keys.map(stringOf), separator.source]);
  const records = csvOf(this, file, form, (lines) => tupleOf(lines.map(recordOf)));
  if (records === null) this.files.warn(`${file} is not in the working directory, so CSVRead returns <<>>`);
  return records ?? tupleOf([]);
}

function patternOf(delimiter: string): RegExp {
  try {
    // Refuse capture groups, because `split` would return their matches as fields.
    if (new RegExp(`${delimiter}|`).exec("")!.length === 1) return new RegExp(delimiter);
  } catch {
    // An invalid pattern gets the same error, below.
  }
  return fail(
    `the delimiter ${delimiter} must be a valid regular expression without capture groups; escape special characters with \\\\`,
  );
}

function countLines(this: Host, name: LazyValue): LazyValue {
  const file = stringOf(name);
  const count = (lines: string[]): number => {
    const at = lines.indexOf("");
    if (at >= 0) this.files.warn(`${file}:${at + 1}: CSVRecords counts this empty line, as in TLC`);
    return lines.length;
  };
  return csvOf(this, file, "count", count) ?? 0;
}

/** Implements Java's `String.format` for string arguments. */
function formatted(template: string, texts: readonly string[]): string {
  let next = 0;
  return template.replace(/%(?:(\d+)\$)?(-?)(\d*)(.?)/g, (written, position, left, width, kind) => {
    if (kind === "%" || kind === "n") return kind === "%" ? "%" : "\n";
    if (kind !== "s") throw new BeyondLimits(`the placeholder ${written} is not supported; use %s or %1$s`);
    const text =
      texts[position ? position - 1 : next++] ?? fail(`no value is given for the placeholder ${written}`);
    return left ? text.padEnd(Number(width)) : text.padStart(Number(width));
  });
}

const APPENDING = ["CREATE", "APPEND"];

export const CSV: LibraryModule = {
  hastened: "CSVRead CSVRecords CSVWrite CSVWriteRecord",
  operators: {
    CSVRead: having(["read"], readCsv),
    CSVRecords: having(["read"], countLines),
    CSVWrite: writing(1, function (template, values, name) {
      return write(this, name, `${formatted(stringOf(template), itemsOf(values).map(textOf))}\n`, APPENDING);
    }),
    CSVWriteRecord: writing(0, function (record, delimiter, hasHeader, name) {
      const entries = entriesOf(asMapping(record));
      const rows = [entries.map(([key]) => stringOf(key)), entries.map(([, value]) => textOf(value))];
      const lines = rows.slice(truth(hasHeader) ? 0 : 1).map((row) => `${row.join(stringOf(delimiter))}\n`);
      return write(this, name, lines.join(""), APPENDING);
    }),
  },
};
