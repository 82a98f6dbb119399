/** Reads JSON lines lazily from a file or standard input, plain or gzip. Blocks, so it must run in a worker thread. */
import { isUtf8 } from "node:buffer";
import { closeSync, constants, fstatSync, openSync, readSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { jsonMistake } from "../../../report/json-mistake.ts";
import { messageOf } from "../../../spec/errors.ts";
import type { LogPlace } from "../result.ts";

export const STANDARD_INPUT = "-";

/** An error in reading or parsing a log, with its position. */
export class LogError extends Error {
  override readonly name = "LogError";
  readonly at: LogPlace;
  constructor({ file, line }: LogPlace, message: string, options?: ErrorOptions) {
    super(message, options);
    this.at = { file, line };
  }
}

export interface JsonLine extends LogPlace {
  readonly text: string;
  readonly event: unknown;
}

const CHUNK_BYTES = 1 << 16;
const WAIT_MS = 20;
const NEWLINE = 0x0a;

/** Yields the bytes of a file as they arrive. Calls `onWait` while no bytes are available; `onWait` may throw. */
export function* chunksOf(file: string, onWait: () => void): Generator<Buffer> {
  let descriptor = 0;
  const buffer = Buffer.alloc(CHUNK_BYTES);
  // No thread notifies this array, so waiting on it is just a sleep.
  const sleeper = new Int32Array(new SharedArrayBuffer(4));
  try {
    for (;;) {
      try {
        if (file !== STANDARD_INPUT) descriptor ||= opened(file);
        const count = readSync(descriptor, buffer);
        if (count === 0) return;
        yield Buffer.from(buffer.subarray(0, count));
      } catch (error) {
        const { code } = error as NodeJS.ErrnoException;
        if (code === "EOF") return;
        if (code !== "EAGAIN") throw new LogError({ file, line: 1 }, `cannot be read: ${messageOf(error)}`);
        onWait();
        Atomics.wait(sleeper, 0, 0, WAIT_MS);
      }
    }
  } finally {
    if (descriptor !== 0) closeSync(descriptor);
  }
}

/**
 * Opens a file. A FIFO is opened twice: first blocking, to wait for its writer, then non-blocking, because a thread in
 * a blocking read cannot be ended.
 */
function opened(file: string): number {
  const descriptor = openSync(file, "r");
  if (!fstatSync(descriptor).isFIFO()) return descriptor;
  try {
    return openSync(file, constants.O_RDONLY | constants.O_NONBLOCK);
  } finally {
    closeSync(descriptor);
  }
}

/** Yields the non-empty lines, parsed. If the last line is incomplete, skips it and calls `onCut`. */
export function* jsonLines(
  file: string,
  chunks: Iterable<Buffer>,
  onCut: (at: LogPlace) => void,
): Generator<JsonLine> {
  let line = 0;
  for (const bytes of split(unpacked(file, chunks))) {
    const at = { file, line: ++line };
    // `trim` also removes a byte order mark.
    const decoded = bytes.toString();
    const text = decoded.trim();
    if (text === "") continue;
    let event: unknown;
    try {
      event = JSON.parse(text);
    } catch {
      if (bytes.at(-1) !== NEWLINE && isUnfinished(text)) return onCut(at);
      // Restore the leading blanks, so that the column in the message is right.
      const mistake = jsonMistake(text.padStart(decoded.replace(/^\ufeff/, "").trimEnd().length));
      throw new LogError(at, `invalid JSON: ${mistake}; a log must have one JSON value on each line`);
    }
    if (!isUtf8(bytes)) throw new LogError(at, "the line is not valid UTF-8; convert the log to UTF-8");
    yield { ...at, text, event };
  }
}

/** Whether `text` opens an object or array and never closes it, which means that the line was cut off. */
function isUnfinished(text: string): boolean {
  let depth = 0;
  for (const char of text.replaceAll(/\\./g, "").replaceAll(/"[^"]*"?/g, "")) {
    if (char === "{" || char === "[") depth++;
    if (char === "}" || char === "]") depth--;
    if (depth <= 0) return false;
  }
  return depth > 0;
}

/** Yields each line with its line break, and finally the bytes after the last line break. */
function* split(chunks: Iterable<Buffer>): Generator<Buffer> {
  let pieces: Buffer[] = [];
  for (const chunk of chunks) {
    let from = 0;
    for (let end = chunk.indexOf(NEWLINE); end >= 0; end = chunk.indexOf(NEWLINE, from)) {
      yield Buffer.concat([...pieces, chunk.subarray(from, end + 1)]);
      pieces = [];
      from = end + 1;
    }
    pieces.push(chunk.subarray(from));
  }
  yield Buffer.concat(pieces);
}

/** Decompresses gzip and rejects UTF-16. The first byte identifies both, as JSON in UTF-8 never starts with it. */
function* unpacked(file: string, chunks: Iterable<Buffer>): Generator<Buffer> {
  const packed: Buffer[] = [];
  let first: number | undefined;
  for (const chunk of chunks) {
    first ??= chunk[0];
    if (first === 0xff || first === 0xfe)
      throw new LogError({ file, line: 1 }, "the log is UTF-16; convert it to UTF-8");
    if (first === 0x1f) packed.push(chunk);
    else yield chunk;
  }
  if (packed.length === 0) return;
  try {
    yield gunzipSync(Buffer.concat(packed));
  } catch (error) {
    throw new LogError(
      { file, line: 1 },
      `the gzip file is damaged: ${messageOf(error)}; use zcat to recover the readable part`,
    );
  }
}
