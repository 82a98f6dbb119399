/** A message between Spark processes: two little-endian lengths, JSON, and bytes. Must match expanding.py. */

export interface SparkFrame<Head = unknown> {
  readonly head: Head;
  readonly data: Uint8Array;
}

export const LENGTHS_BYTES = 8;

const NO_DATA = new Uint8Array(0);

/** Encodes a frame as buffers to be written in order. */
export function frameOf(head: unknown, data: Uint8Array = NO_DATA): readonly Uint8Array[] {
  const text = Buffer.from(JSON.stringify(head));
  const lengths = Buffer.alloc(LENGTHS_BYTES);
  lengths.writeUInt32LE(text.length, 0);
  lengths.writeUInt32LE(data.length, 4);
  return [lengths, text, data];
}

export function lengthsIn(bytes: Buffer): { readonly text: number; readonly data: number } {
  return { text: bytes.readUInt32LE(0), data: bytes.readUInt32LE(4) };
}
