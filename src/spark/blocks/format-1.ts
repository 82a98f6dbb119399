/**
 * Converts the blocks of format 1 (src/base/formats.ts). Their layout, in little-endian words: the state count, part count
 * and slot count; the state variable of each part; the end offset of each part; the bytes of all parts, padded to a
 * word. The states follow, as rows of indices into the parts, with 1, 2 or 4 bytes per index.
 */
import { BlockWriter } from "./block-writer.ts";
import { PartIndex } from "./part-index.ts";

const HEADER_WORDS = 3;

/** Returns a block of a later format unchanged. */
export function inPresentFormat(block: Uint8Array): Uint8Array {
  const bytes = Buffer.from(block.buffer, block.byteOffset, block.length);
  const word = (at: number): number => bytes.readInt32LE(4 * at);
  const [stateCount, partCount, slotCount] = [word(0), word(1), word(2)];
  if (partCount < 0) return block;
  const startOf = (part: number): number =>
    4 * (HEADER_WORDS + 2 * partCount) + (part === 0 ? 0 : word(HEADER_WORDS + partCount + part - 1));
  const width = partCount <= 2 ** 8 ? 1 : partCount <= 2 ** 16 ? 2 : 4;
  let at = 4 * Math.ceil(startOf(partCount) / 4);
  if (at + stateCount * slotCount * width !== block.length)
    throw new Error("Spark delivered truncated state data");
  const index = new PartIndex();
  const numbers = Array.from({ length: partCount }, (_, part) =>
    index.intern(word(HEADER_WORDS + part), block.subarray(startOf(part), startOf(part + 1))),
  );
  const writer = new BlockWriter(index, slotCount);
  const state = new Int32Array(slotCount);
  while (writer.stateCount < stateCount) {
    for (let slot = 0; slot < slotCount; slot++, at += width)
      state[slot] = numbers[bytes.readUIntLE(at, width)];
    writer.add(state);
  }
  return writer.finish();
}
