/** The module IOUtils. Operators on text files return errors in their result, with TLC's wording. */
import { BeyondLimits } from "../errors.ts";
import { apply, fromEntries, itemsOf } from "../values/functions.ts";
import { integer, type LazyValue } from "../values/lazy.ts";
import type { TlaValue } from "../values/value.ts";
import { MISSING, stringOf, tryToWrite, write } from "./files.ts";
import { jsonLines, writingJson } from "./json.ts";
import { type Host, having, type LibraryModule, type PlacedOrigin } from "./native.ts";
import { atoi } from "./numbers.ts";

const OPEN_OPTIONS = ["WRITE", "CREATE", "CREATE_NEW", "APPEND", "TRUNCATE_EXISTING", "SYNC", "DSYNC"];

function option(host: Host, options: LazyValue, name: string, known: readonly string[]): string {
  return among(known, name, stringOf(apply(options, host.names.string(name))));
}

function among(known: readonly string[], name: string, text: string): string {
  if (known.includes(name === "charset" ? text.toUpperCase() : text)) return text;
  throw new BeyondLimits(`the ${name} "${text}" is not supported; use "${known.join('" or "')}"`);
}

function outcome({ names }: Host, stdout: string, stderr = ""): TlaValue {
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

function deserialize(this: Host, name: LazyValue, options: LazyValue): LazyValue {
  option(this, options, "format", ["TXT"]);
  option(this, options, "charset", ["UTF-8"]);
  const content = this.files.read(stringOf(name), false);
  const failure = (cause: string): TlaValue =>
    outcome(this, "", `Deserialize error reading from the file: ${cause}`);
  if (typeof content === "string") return failure(javaError(stringOf(name), content));
  const text = new TextDecoder("utf-8", { ignoreBOM: true }).decode(content.bytes);
  return new TextEncoder().encode(text).length === content.bytes.length
    ? outcome(this, text)
    : failure("java.nio.charset.MalformedInputException: Input length = 1");
}

function serialize(
  this: Host,
  value: LazyValue,
  name: LazyValue,
  options: LazyValue,
  origin: PlacedOrigin,
): LazyValue {
  const format = option(this, options, "format", ["TXT", "NDJSON"]);
  option(this, options, "charset", ["UTF-8"]);
  const given = itemsOf(apply(options, this.names.string("openOptions"))).map(stringOf);
  const opening =
    given.length === 0
      ? ["CREATE", "TRUNCATE_EXISTING"]
      : given.map((one) => among(OPEN_OPTIONS, "option", one));
  if (format === "NDJSON") return write(this, name, jsonLines(this, value, origin), opening);
  const code = tryToWrite(this, name, stringOf(value), opening);
  return code === null
    ? outcome(this, "Finish writing to the file with success!")
    : outcome(this, "", `Serialize error writing to the file: ${javaError(stringOf(name), code)}`);
}

export const IOUtils: LibraryModule = {
  hastened:
    "atoi Serialize Deserialize IOSerialize IODeserialize IOEnv IOExec IOEnvExec IOExecTemplate IOEnvExecTemplate",
  refused: {
    "use JsonSerialize and JsonDeserialize instead of TLC's binary format":
      "IOSerialize/000 IODeserialize/00",
    "a specification cannot run a program, so run the program before the check and read its output from a file":
      "IOExec/0 IOEnvExec/00 IOExecTemplate/00 IOEnvExecTemplate/000",
    "read one environment variable at a time, as IOEnv.NAME": "IOEnv/",
  },
  operators: {
    atoi,
    Serialize: writingJson(0, serialize),
    Deserialize: having(["read"], deserialize),
    zeroPadN(number, width) {
      return this.names.string(String(integer(number)).padStart(integer(width), "0"));
    },
  },
};
