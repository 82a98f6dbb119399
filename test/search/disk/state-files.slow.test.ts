/** What states on disk are made of: strings of bytes that are sorted, written, merged and looked for. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { ByteStrings } from "../../../src/search/disk/byte-strings.ts";
import { MergedStates } from "../../../src/search/disk/merged-states.ts";
import { decodeState, encodeState, stateBytesMax } from "../../../src/search/disk/state-bytes.ts";
import { SegmentReader } from "../../../src/search/disk/state-reader.ts";
import { StateWriter } from "../../../src/search/disk/state-writer.ts";
import { MemoryStorage } from "../../support/storage.ts";

const LENGTH = 5;
const BYTES_MAX = stateBytesMax(LENGTH);
const ORDER = Int32Array.from([3, 0, 4, 1, 2]);

/** Ids around the sizes at which they take another byte, and many that are alike. */
const id = fc.oneof(
  fc.nat(3),
  fc.constantFrom(127, 128, 129, 16_511, 16_512, 2_113_663, 2_113_664, 270_549_119, 270_549_120, 2 ** 31 - 1),
  fc.nat(2 ** 31 - 1),
);
const state = fc.array(id, { minLength: LENGTH, maxLength: LENGTH });
const states = fc.uniqueArray(state, { selector: String, maxLength: 200 });

function encoded(ids: readonly number[]): Buffer {
  const bytes = new Uint8Array(BYTES_MAX);
  return Buffer.from(bytes.subarray(0, encodeState(Int32Array.from(ids), ORDER, bytes, 0)));
}

/** Sorted by the strings, as they are. */
function sorted(given: readonly (readonly number[])[]): Buffer[] {
  return given.map(encoded).sort(Buffer.compare);
}

/** A segment of a file behind another one. */
function written(storage: MemoryStorage, file: string, given: readonly (readonly number[])[]): SegmentReader {
  const writer = new StateWriter(storage, file, BYTES_MAX);
  writer.beginSegment();
  writer.add(Uint8Array.of(1, 2, 3), 0, 3);
  const { position } = writer;
  writer.beginSegment();
  for (const string of sorted(given)) writer.add(string, 0, string.length);
  writer.flush();
  return new SegmentReader(storage, { file, position, byteCount: writer.position - position }, BYTES_MAX);
}

test("a state is read as it was written, and sorted as its ids are", async () => {
  await fc.assert(
    fc.property(state, state, (one, other) => {
      const ids = new Int32Array(LENGTH);
      expect(decodeState(encoded(one), ORDER, 0, ids)).toBe(encoded(one).length);
      expect([...ids]).toEqual(one);
      const at = [...ORDER].find((location) => one[location] !== other[location]);
      const difference = at === undefined ? 0 : one[at]! - other[at]!;
      expect(Math.sign(Buffer.compare(encoded(one), encoded(other)))).toBe(Math.sign(difference));
    }),
    { numRuns: 2000 },
  );
});

test("strings are sorted, also if many share a prefix", async () => {
  const small = fc.array(fc.oneof(fc.nat(2), fc.constantFrom(127, 200, 255)), {
    minLength: 12,
    maxLength: 12,
  });
  await fc.assert(
    fc.property(fc.array(small, { maxLength: 2000, size: "max" }), (given) => {
      const strings = new ByteStrings();
      for (const bytes of given) {
        const start = strings.room(bytes.length);
        strings.bytes.set(bytes, start);
        strings.add(start + bytes.length);
      }
      strings.sort();
      const found = Array.from({ length: strings.count }, (_, n) => {
        const string = strings.order[n]!;
        return Buffer.from(strings.bytes.slice(strings.starts[string], strings.starts[string + 1]));
      });
      expect(found.map(String)).toEqual(
        given
          .map((bytes) => Buffer.from(bytes))
          .sort(Buffer.compare)
          .map(String),
      );
    }),
    { numRuns: 100 },
  );
});

test("a reader finds what was written, and nothing else", { tags: "costly" }, async () => {
  await fc.assert(
    fc.property(states, states, (stored, others) => {
      const reader = written(new MemoryStorage(), "a", stored);
      const known = new Set(stored.map(String));
      const asked = [...new Map([...stored.slice(5), ...others].map((one) => [String(one), one])).values()];
      asked.sort((a, b) => Buffer.compare(encoded(a), encoded(b)));
      let before: Buffer = Buffer.alloc(0);
      for (const one of asked) {
        const bytes = encoded(one);
        let shared = 0;
        while (shared < before.length && before[shared] === bytes[shared]) shared++;
        expect(reader.has(bytes, bytes.length, shared)).toBe(known.has(String(one)));
        before = bytes;
      }
    }),
    { numRuns: 2000 },
  );
});

test("merged segments have each state once", async () => {
  await fc.assert(
    fc.property(fc.array(states, { maxLength: 5 }), (given) => {
      const storage = new MemoryStorage();
      const merged = new MergedStates(
        given.map((one, n) => written(storage, String(n), one)),
        BYTES_MAX,
      );
      const all = [...new Map(given.flat().map((one) => [String(one), one])).values()];
      let before: Buffer = Buffer.alloc(0);
      for (const expected of sorted(all)) {
        expect(merged.next()).toBe(true);
        const bytes = Buffer.from(merged.bytes.slice(0, merged.length));
        expect(bytes.equals(expected)).toBe(true);
        expect(bytes.subarray(0, merged.shared).equals(before.subarray(0, merged.shared))).toBe(true);
        expect(bytes[merged.shared]).not.toBe(before[merged.shared]);
        before = bytes;
      }
      expect(merged.next()).toBe(false);
    }),
    { numRuns: 500 },
  );
});
