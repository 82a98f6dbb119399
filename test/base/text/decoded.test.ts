import { expect, test } from "vitest";
import { decoded, EncodingError } from "../../../src/base/text/decoded.ts";

const TEXT = "café \ufffd\n\nend\n";

test.each([
  ["UTF-8", Buffer.from(TEXT)],
  ["UTF-8 with a byte order mark", Buffer.from(`\ufeff${TEXT}`)],
  ["UTF-16LE with a byte order mark", Buffer.from(`\ufeff${TEXT}`, "utf16le")],
  ["UTF-16BE with a byte order mark", Buffer.from(`\ufeff${TEXT}`, "utf16le").swap16()],
  ["CRLF", Buffer.from(TEXT.replaceAll("\n", "\r\n"))],
  ["CR", Buffer.from(TEXT.replaceAll("\n", "\r"))],
])("%s gives the same text", (_, bytes) => {
  expect(decoded(bytes)).toBe(TEXT);
});

test("an empty file has an empty text", () => {
  expect(decoded(Buffer.of())).toBe("");
});

test.each([
  ["Latin-1", Buffer.from("one\r\n  café noir", "latin1"), 'line 2 is not valid UTF-8, at "caf\ufffd"'],
  [
    "UTF-16 without a byte order mark",
    Buffer.from("one", "utf16le"),
    'line 1 has a zero byte, as in UTF-16 without a byte order mark, at "o\\u0000"',
  ],
  [
    "UTF-16 that is cut off",
    Buffer.from("\ufeffone", "utf16le").subarray(0, -1),
    'line 1 is not valid UTF-16LE, at "on\ufffd"',
  ],
])("%s is refused with its cause", (_, bytes, cause) => {
  expect(() => decoded(bytes)).toThrow(new EncodingError(`${cause}; save the file as UTF-8`));
});
