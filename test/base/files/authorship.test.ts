/** The checksum that proves that a file is dscheck's, and unedited. */
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { provenSyntax, type Syntax, withChecksum } from "../../../src/base/files/authorship.ts";
import { writeInParts } from "../../../src/base/files/outputs.ts";
import { Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const syntaxOf = (text: string): Syntax | null => provenSyntax(scratch.write("file", text));

const SYNTAXES = ["blanks", "yaml", "typescript", "tla", "markup", "mermaid", "dot"] as const;

test.each(SYNTAXES)("a checksum in %s survives CRLF, but no edit", (syntax) => {
  for (const text of ["a\n", "é →\n\n", "é → ü\n".repeat(120_000)]) {
    const proven = withChecksum(text, syntax);
    expect([proven, proven.replaceAll("\n", "\r\n")].map(syntaxOf)).toEqual([syntax, syntax]);
    const edits = [text, `x${proven}`, `${proven}x\n`, proven.slice(1), proven + proven];
    expect(edits.map(syntaxOf)).toEqual(edits.map(() => null));
  }
});

test("blanks add no line and no data to JSON", () => {
  const lines = withChecksum('{"a":1}\n[2]\n', "blanks").split("\n");
  expect(lines.map((line) => line && JSON.parse(line))).toEqual([{ a: 1 }, [2], ""]);
});

test("a scenario of 1.0.0 has a valid checksum", () => {
  const ending = "# dscheck may replace this file until you edit it. Checksum: 87428fc522803d31\n";
  expect(syntaxOf(`a\n${ending}`)).toBe("yaml");
});

test("a report in parts has a valid checksum after each part", () => {
  const file = scratch.write("parts", "");
  const write = writeInParts(file);
  let text = "";
  for (const part of ["é\n", "b\n\n", "", "c\n"]) {
    write(part);
    text += part;
    expect(readFileSync(file, "utf8")).toBe(withChecksum(text, "blanks"));
  }
});

test.each([appendFileSync, writeFileSync])("an edit between two parts stays", (edit) => {
  const file = scratch.write("edited", "");
  const write = writeInParts(file);
  write("a\n");
  edit(file, "mine\n");
  const before = readFileSync(file, "utf8");
  expect(() => write("b\n")).toThrow("edited meanwhile");
  expect(readFileSync(file, "utf8")).toBe(before);
});
