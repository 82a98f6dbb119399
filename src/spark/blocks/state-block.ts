/**
 * A block encodes states for other processes. A part is the value in one slot of a state, and part ids are local to a
 * process. So a block carries the content of its parts. It has three sections of numbers:
 *
 * - the distinct pieces (pieces.ts), each as its length and its words;
 * - the distinct parts, each as its length, its state variable, and the indices of its pieces;
 * - the states, each as its difference from the state before. For every 16 slots there is a mask of the changed slots,
 *   and then the indices of their parts.
 *
 * The header has the state count, a marker and the slot count, and then each section's length and bytes per number.
 * Each section is padded to a word. Numbers are little-endian, so a big-endian machine fails on the marker.
 */

/** A block of format 1 (src/base/formats.ts) has its part count here, which is positive. */
const MARKER = -2;

const SECTIONS_AT = 3;
const HEADER_WORDS = 9;

export const MASK_SLOTS = 16;

export interface StateBlock<Numbers = Uint16Array | Int32Array> {
  readonly stateCount: number;
  readonly slotCount: number;
  readonly pieces: Numbers;
  readonly parts: Numbers;
  readonly states: Numbers;
}

export function encodeBlock({
  stateCount,
  slotCount,
  pieces,
  parts,
  states,
}: StateBlock<Int32Array>): Uint8Array {
  const sections = [pieces, parts, states].map((numbers) => ({ numbers, width: widthFor(numbers) }));
  const size = sections.reduce((sum, { numbers, width }) => sum + padded(numbers.length * width), 0);
  const bytes = new Uint8Array(4 * HEADER_WORDS + size);
  const shapes = sections.flatMap(({ numbers, width }) => [numbers.length, width]);
  new Int32Array(bytes.buffer).set([stateCount, MARKER, slotCount, ...shapes]);
  for (const [n, section] of sectionsOf(bytes).entries()) section.set(sections[n].numbers);
  return bytes;
}

/** The result may share its memory with `given`. */
export function decodeBlock(given: Uint8Array): StateBlock {
  const bytes = given.byteOffset % 4 === 0 ? given : new Uint8Array(given);
  const [stateCount, marker, slotCount] = new Int32Array(bytes.buffer, bytes.byteOffset, SECTIONS_AT);
  if (marker !== MARKER) throw new Error("Spark delivered state data of an unknown format");
  const [pieces, parts, states] = sectionsOf(bytes);
  return { stateCount, slotCount, pieces, parts, states };
}

function sectionsOf({ buffer, byteOffset, length }: Uint8Array): (Uint16Array | Int32Array)[] {
  const header = new Int32Array(buffer, byteOffset, HEADER_WORDS);
  const sections = [];
  let end = header.byteLength;
  for (let at = SECTIONS_AT; at < HEADER_WORDS; at += 2) {
    const [count, width] = header.subarray(at);
    const start = byteOffset + end;
    end += padded(count * width);
    if (end > length) throw new Error("Spark delivered truncated state data");
    sections.push(width === 2 ? new Uint16Array(buffer, start, count) : new Int32Array(buffer, start, count));
  }
  return sections;
}

function widthFor(numbers: Int32Array): number {
  let bits = 0;
  for (let n = 0; n < numbers.length; n++) bits |= numbers[n];
  return bits >>> 16 === 0 ? 2 : 4;
}

function padded(byteCount: number): number {
  return 4 * Math.ceil(byteCount / 4);
}
