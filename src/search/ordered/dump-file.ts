import { writeInParts } from "../../base/files/outputs.ts";
import type { WriteText } from "../../spec/model/ordered.ts";

const PENDING_LENGTH_MAX = 2 ** 16;

/** Returns a buffered writer that replaces the file. Calling it without text flushes the buffer. It writes nothing after an error. */
export function dumpFile(file: string, onError: (message: string) => void): WriteText {
  let write: ((lines: string) => void) | null = writeInParts(file);
  let pending = "";
  return (text) => {
    pending += text ?? "";
    if (text !== undefined && pending.length < PENDING_LENGTH_MAX) return;
    try {
      write?.(pending);
    } catch (error) {
      write = null;
      onError(`cannot write ${file}: ${(error as Error).message}`);
    }
    pending = "";
  };
}
