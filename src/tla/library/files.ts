/** The modules CSV and IOUtils, and what they and Json need of the file system. As in TLC, names are relative to the working directory. */
import { BeyondLimits, fail } from "../errors.ts";
import { apply, fromEntries, itemsOf } from "../values/functions.ts";
import { expected, integer, type Result } from "../values/lazy.ts";
import { brief } from "../values/text.ts";
import { isString, tupleOf, type Value } from "../values/value.ts";
import type { Content, Host, LibraryModule } from "./native.ts";
import { atoi } from "./numbers.ts";

export const MISSING = "ENOENT";

export function stringOf(value: Result): string {
  return isString(value) ? value.text : expected("a string", value);
}

export function unreadable(file: string, code: string): never {
  const cause =
    code === "EISDIR" ? "is a directory; name a file" : `cannot be read (${code}); check its permissions`;
  return fail(`${file} ${cause}`);
}

/** Keeps the value of a file, which a formula may ask for in every state. */
export function parsed<T extends Value>(content: Content, form: string, parse: () => T): T {
  if (!content.values.has(form)) content.values.set(form, parse());
  return content.values.get(form) as T;
}

/** A missing file has no lines. */
function csvOf<T extends Value>(
  host: Host,
  file: string,
  form: string,
  parse: (lines: string[]) => T,
): T | null {
  const content = host.files.read(file, false);
  if (typeof content === "string") return content === MISSING ? null : unreadable(file, content);
  return parsed(content, form, () =>
    parse(content.text.match(/[^\n]*\n|[^\n]+/g)?.map((line) => line.replace("\n", "")) ?? []),
  );
}

/** As in TLC, the delimiter is a regular expression, quotes mean nothing, and further fields are dropped. */
function readCsv(this: Host, columns: Result, delimiter: Result, name: Result): Result {
  const [keys, file] = [itemsOf(columns), stringOf(name)];
  const separator = patternOf(stringOf(delimiter));
  const recordOf = (line: string, at: number): Value => {
    if (line === "") fail(`${file}:${at + 1}: the line is empty; remove it`);
    const fields = line.split(separator);
    if (fields.length < keys.length)
      fail(
        `${file}:${at + 1}: ${brief(this.names.string(line))} has ${fields.length} of ${keys.length} fields; check the line and the delimiter`,
      );
    return fromEntries(keys.map((key, n) => [key, this.names.string(fields[n]!)]));
  };
  const form = JSON.stringify([keys.map(stringOf), separator.source]);
  const records = csvOf(this, file, form, (lines) => tupleOf(lines.map(recordOf)));
  if (records === null) this.files.warn(`${file} is not in the working directory, so CSVRead gives <<>>`);
  return records ?? tupleOf([]);
}

function patternOf(delimiter: string): RegExp {
  try {
    // `split` would return what a group matches.
    if (new RegExp(`${delimiter}|`).exec("")!.length === 1) return new RegExp(delimiter);
  } catch {
    // The message is the same.
  }
  return fail(
    `the delimiter ${delimiter} is no regular expression without groups; put \\\\ before a special character`,
  );
}

export const CSV: LibraryModule = {
  hastened: "CSVRead CSVRecords CSVWrite CSVWriteRecord",
  refused: { "a specification cannot write files": "CSVWrite/000 CSVWriteRecord/0000" },
  operators: {
    CSVRead: readCsv,
    CSVRecords(name) {
      const file = stringOf(name);
      const count = (lines: string[]): number => {
        const at = lines.indexOf("");
        if (at >= 0) this.files.warn(`${file}:${at + 1}: CSVRecords counts this empty line, as in TLC`);
        return lines.length;
      };
      return csvOf(this, file, "count", count) ?? 0;
    },
  },
};

function option(host: Host, options: Result, name: string, known: readonly string[]): string {
  const text = stringOf(apply(options, host.names.string(name)));
  if (known.includes(name === "charset" ? text.toUpperCase() : text)) return text;
  throw new BeyondLimits(`the ${name} "${text}" is not supported; use "${known.join('" or "')}"`);
}

function outcome({ names }: Host, stdout: string, stderr = ""): Value {
  return fromEntries([
    [names.string("exitValue"), stderr === "" ? 0 : 1],
    [names.string("stdout"), names.string(stdout)],
    [names.string("stderr"), names.string(stderr)],
  ]);
}

function javaError(file: string, code: string): string {
  const name = { [MISSING]: "NoSuchFile", EEXIST: "FileAlreadyExists", EACCES: "AccessDenied" }[code];
  return `java.nio.file.${name ?? "FileSystem"}Exception: ${file}`;
}

function deserialize(this: Host, name: Result, options: Result): Result {
  option(this, options, "format", ["TXT"]);
  option(this, options, "charset", ["UTF-8"]);
  const content = this.files.read(stringOf(name), false);
  const failure = (cause: string): Value =>
    outcome(this, "", `Deserialize error reading from the file: ${cause}`);
  if (typeof content === "string") return failure(javaError(stringOf(name), content));
  const text = new TextDecoder("utf-8", { ignoreBOM: true }).decode(content.bytes);
  return new TextEncoder().encode(text).length === content.bytes.length
    ? outcome(this, text)
    : failure("java.nio.charset.MalformedInputException: Input length = 1");
}

export const IOUtils: LibraryModule = {
  hastened:
    "atoi Serialize Deserialize IOSerialize IODeserialize IOEnv IOExec IOEnvExec IOExecTemplate IOEnvExecTemplate",
  refused: {
    "a specification cannot write files": "Serialize/000",
    "its format is TLC's own: use JsonSerialize and JsonDeserialize": "IOSerialize/000 IODeserialize/00",
    "a specification cannot run a program: run it before, and read its output from a file":
      "IOExec/0 IOEnvExec/00 IOExecTemplate/00 IOEnvExecTemplate/000",
    "of the environment a specification can use only IOEnv.NAME": "IOEnv/",
  },
  operators: {
    atoi,
    Deserialize: deserialize,
    zeroPadN(number, width) {
      return this.names.string(String(integer(number)).padStart(integer(width), "0"));
    },
  },
};
