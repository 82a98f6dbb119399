import { gzipSync } from "node:zlib";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { jsonLines, LogError } from "../../../../src/real-code/conform/logs/json-lines.ts";

function read(bytes: Buffer, size = 7) {
  const chunks = Array.from({ length: Math.ceil(bytes.length / size) }, (_, at) =>
    bytes.subarray(at * size, (at + 1) * size),
  );
  const cuts: number[] = [];
  const texts = [...jsonLines("log", chunks, ({ line }) => cuts.push(line))].map(({ event }) =>
    JSON.stringify(event),
  );
  return { texts, cuts };
}

const event = fc.record({ a: fc.jsonValue({ maxDepth: 2 }), b: fc.string({ unit: "grapheme" }) });
const lines = fc.array(
  event.map((one) => JSON.stringify(one)),
  { minLength: 1, maxLength: 5 },
);
const SEEDED = { seed: 1, numRuns: 200 };

test("line ends, empty lines, a byte order mark, gzip and the sizes of reads change nothing", async () => {
  const ends = fc.constantFrom("\n", "\r\n", "\n \n");
  await fc.assert(
    fc.property(
      lines,
      ends,
      fc.boolean(),
      fc.boolean(),
      fc.integer({ min: 1, max: 50 }),
      (texts, end, hasMark, isPacked, size) => {
        const bytes = Buffer.from((hasMark ? "\ufeff" : "") + texts.join(end));
        expect(read(isPacked ? gzipSync(bytes) : bytes, size)).toEqual({ texts, cuts: [] });
      },
    ),
    SEEDED,
  );
});

test("a last line that is cut at any byte is left out, and reported", async () => {
  await fc.assert(
    fc.property(lines, fc.nat(), (texts, n) => {
      const missing = 1 + (n % (Buffer.byteLength(texts.at(-1)!) - 1));
      expect(read(Buffer.from(texts.join("\n")).subarray(0, -missing))).toEqual({
        texts: texts.slice(0, -1),
        cuts: [texts.length],
      });
    }),
    SEEDED,
  );
});

test.each([
  ["a cut line in the middle", Buffer.from('{"a\n{}'), "invalid JSON"],
  ["events without a line break", Buffer.from('{}\n{"a":1}{"a":2}'), "invalid JSON"],
  ["text at the end", Buffer.from("{}\npanic"), "invalid JSON"],
  [
    "NaN after a mark and blanks",
    Buffer.from('\ufeff  {"a":NaN}\r\n'),
    'unexpected NaN at column 8: {"a":NaN};',
  ],
  ["Latin-1", Buffer.from('{"a":"é"}\n', "latin1"), "not valid UTF-8"],
  ["UTF-16", Buffer.from("\ufeff{}", "utf16le"), "UTF-16"],
  ["cut gzip", gzipSync("{}\n").subarray(0, -9), "gzip file is damaged"],
])("%s is an error that names the cause", (_, bytes, message) => {
  expect(() => read(bytes)).toThrow(LogError);
  expect(() => read(bytes)).toThrow(message);
});
