/** Json, CSV and IOUtils. The expected values are TLC's, except where a file is damaged. */
import { readFileSync } from "node:fs";
import { afterAll, describe, expect, test } from "vitest";
import { allowWrites, FilesOfBundle, filesRead, fileWarnings } from "../../src/check/load/data-files.ts";
import { Program } from "../../src/tla/program.ts";
import { LIVE } from "../../src/tla/run/run.ts";
import { textOf } from "../../src/tla/values/text.ts";
import { Scratch } from "../cli/binary.ts";

const { raw } = String;
const scratch = new Scratch();
afterAll(() => scratch.remove());

let bundles = 0;
const newBundle = (): string => `${scratch.directory}/bundle${bundles++}`;
const DATA = `${scratch.directory}/data`.replaceAll("\\", "/");

/** Returns the value or the error of an expression in which `F` names a file, and the warnings. */
function evaluated(expression: string, content?: string | Uint8Array): string {
  if (content !== undefined) scratch.write("data", content);
  const bundle = newBundle();
  const program = new Program({
    modules: [
      {
        file: "M.tla",
        text: `---- MODULE M ----\nEXTENDS Integers, TLC, Json, CSV, IOUtils\nF == "${DATA}"\n====`,
      },
    ],
    config: { file: "M.cfg", text: "" },
    files: new FilesOfBundle(bundle, `${scratch.directory}/M.tla`),
  });
  const lines: string[] = [];
  try {
    const term = program.expression({ file: "e", text: expression });
    lines.push(textOf(program.run.during(LIVE, () => program.constant(term))));
  } catch (error) {
    lines.push((error as Error).message);
  }
  return [...lines, ...fileWarnings(bundle).map(({ message }) => message)].join(" | ").replaceAll(DATA, "F");
}

describe("reading JSON", () => {
  test("arrays are sequences, objects are records, and the last of two equal keys counts", () => {
    const json = raw`{"b": [1, -2, true, "null \" 1.5"], "a": 0, "a": {}, "c": 1e2, "__proto__": -0}`;
    expect(evaluated("JsonDeserialize(F)", json)).toBe(
      raw`[a |-> <<>>, b |-> <<1, -2, TRUE, "null \" 1.5">>, c |-> 100, __proto__ |-> 0]`,
    );
  });

  test.each([
    ["clean", '{"a":1}\n[2]\n'],
    ["no end of line", '{"a":1}\n[2]'],
    ["a byte order mark and CRLF", '\ufeff{"a":1}\r\n[2]\r\n'],
    ["empty lines", '\n{"a":1}\n \n[2]\n\n'],
    ["UTF-16", Buffer.from('\ufeff{"a":1}\r\n[2]', "utf16le")],
  ])("lines: %s", (_, content) => {
    expect(evaluated("ndJsonDeserialize(F)", content)).toBe("<<[a |-> 1], <<2>>>>");
  });

  test("numbers are cut to 32 bits, and a warning names the first", () => {
    expect(evaluated("JsonDeserialize(F)", "[2.0,\n-2.9, 2147483648, 18446744073709551621, 1e400]")).toBe(
      "<<2, -2, -2147483648, 5, 0>> | F:2: -2.9 is read as -2; as in TLC, all numbers are truncated to 32-bit integers",
    );
  });

  test.each([
    [
      "ndJsonDeserialize(F)",
      '1\n\n{"a":NaN}',
      'F:3: unexpected NaN at column 6: {"a":NaN}; write one JSON value on each line',
    ],
    [
      "JsonDeserialize(F)",
      "1\n2",
      "F: unexpected 2 at line 2, column 1: 2; correct the JSON, or use ndJsonDeserialize if the file has one value per line",
    ],
    [
      "JsonDeserialize(F)",
      "[1,\nnull]",
      "F:2: TLA+ has no value for null; remove the null, or replace it with a string",
    ],
    [
      'JsonDeserialize("absent")',
      "",
      "there is no file absent in the working directory or beside the spec; check the name",
    ],
    ['JsonDeserialize(".")', "", ". is a directory; name a file"],
    [
      "JsonDeserialize(F)",
      Buffer.from('[1,\n"é"]', "latin1"),
      'F: line 2 is not valid UTF-8, at ""\ufffd"; save the file as UTF-8',
    ],
  ])("%s of %j names the cause", (expression, content, message) => {
    expect(evaluated(expression, content)).toBe(message);
  });

  test("a file is also found beside the spec", () => {
    expect(evaluated('JsonDeserialize("data")', "7")).toBe("7");
  });
});

describe("reading CSV and text", () => {
  const READ = 'CSVRead(<<"b", "a">>, ";", F)';
  const TEXT = 'Deserialize(F, [format |-> "TXT", charset |-> "UTF-8"])';

  test.each([
    [READ, "1;x\n2;y;z\n", '<<[a |-> "x", b |-> "1"], [a |-> "y", b |-> "2"]>>'],
    [READ, "\ufeff1;x\r\n2;", '<<[a |-> "x", b |-> "1"], [a |-> "", b |-> "2"]>>'],
    [READ, "1;x\n\n", "F:2: the line is empty; remove it"],
    [READ, "1,x\n", 'F:1: "1,x" has 1 of the 2 expected fields; check the line and the delimiter'],
    [
      'CSVRead(<<"a">>, ";", "absent")',
      "",
      "<<>> | absent is not in the working directory, so CSVRead returns <<>>",
    ],
    ['<<CSVRecords(F), CSVRecords("absent")>>', "a\r\nb", "<<2, 0>>"],
    ["CSVRecords(F)", "a\n\n", "2 | F:2: CSVRecords counts this empty line, as in TLC"],
    [TEXT, "a\r\n", raw`[exitValue |-> 0, stdout |-> "a\r\n", stderr |-> ""]`],
    [`${TEXT}.exitValue`, new Uint8Array([0xff]), "1"],
    [`${TEXT.replace("F", '"absent"')}.exitValue`, "", "1"],
    ["<<zeroPadN(42, 5), zeroPadN(123, 2)>>", "", '<<"00042", "123">>'],
  ])("%s of %j", (expression, content, value) => {
    expect(evaluated(expression, content)).toBe(value);
  });
});

describe("writing", () => {
  const text = (options: string): string =>
    `[format |-> "TXT", charset |-> "UTF-8", openOptions |-> <<${options}>>]`;
  const VALUE = raw`<<1, "a\"", {3, 1}, [k |-> TRUE], 2 :> <<>>>>`;
  const JSON_TEXT = raw`[1,"a\"",[1,3],{"k":true},{"2":[]}]`;

  test.each([
    [`JsonSerialize(F, ${VALUE})`, JSON_TEXT],
    ['ndJsonSerialize(F, <<[a |-> 1, b |-> 2], "c">>)', '{"a":1,"b":2}\n"c"\n'],
    ['CSVWrite("%2$s#%1$5s#%s%%", <<"s", {2, 4}>>, F)', 'old\n{2, 4}#  "s"#"s"%\n'],
    ['CSVWriteRecord([b |-> 1, a |-> "s"], ";", TRUE, F) /\\ CSVRecords(F) = 3', 'old\na;b\n"s";1\n'],
    [`Serialize(ToJson([b |-> 1, a |-> 2]), F, ${text("")}).exitValue = 0`, '{"b":1,"a":2}'],
    [`Serialize(ToString(1..3), F, ${text('"APPEND"')}).exitValue = 0`, "old\n1..3"],
    [`Serialize("n", F, ${text('"WRITE"')}).exitValue = 0`, "nld\n"],
    [`Serialize("n", F, ${text('"CREATE_NEW"')}).exitValue = 1`, "old\n"],
    [`Serialize(<<1, 2>>, F, ${text('"APPEND"').replace("TXT", "NDJSON")})`, "old\n1\n2\n"],
  ])("%s", (expression, content) => {
    allowWrites();
    expect(evaluated(expression, "old\n")).toBe("TRUE");
    expect(readFileSync(DATA, "utf8")).toBe(content);
  });

  test.each([
    [
      `<<ToJson(${VALUE}), ToJsonArray({1}), ToJsonObject(<<5>>)>>`,
      raw`<<${JSON.stringify(JSON_TEXT)}, "[1]", "{\"0\":5}">>`,
    ],
    ["ToJson([b |-> 1, a |-> 2])", /^ToJson of .* is not supported; TLC can print this value/],
    ['CSVWrite("%d", <<1>>, F)', /^the placeholder %d is not supported/],
    ['CSVWrite("%2$s", <<1>>, F)', "no value is given for the placeholder %2$s"],
    [
      'CSVWrite("", <<>>, "absent/a")',
      "absent/a cannot be written (ENOENT); check its directory and permissions",
    ],
    ["JsonSerialize(F, {1})", "expected a function, found {1}"],
  ])("%s", (expression, result) => {
    allowWrites();
    expect(evaluated(expression)).toMatch(result);
  });
});

test("all threads see the content that the first one has read", () => {
  const bundle = newBundle();
  const [first, second] = [0, 1].map(() => new FilesOfBundle(bundle, "M.tla"));
  scratch.write("data", "old");
  first!.read(DATA, false);
  scratch.write("data", "new");
  expect(second!.read(DATA, false)).toMatchObject({ bytes: Buffer.from("old") });
  expect(filesRead(bundle)).toHaveLength(1);
});

test("a spec cannot run a program", () => {
  expect(evaluated('IOExec(<<"true">>)')).toMatch(
    /^IOExec is not supported; a specification cannot run a program/,
  );
});
