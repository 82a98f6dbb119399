import { writeFileSync } from "node:fs";
import type { Write } from "../../spec/model/ordered.ts";
import { StorageError } from "../disk/storage.ts";

const PENDING_LENGTH_MAX = 2 ** 16;

/** Returns a buffered writer that replaces the file of `option`. Calling it without text flushes the buffer. */
export function dumpFile(file: string, option = "-dump"): Write {
  let [pending, flag] = ["", "w"];
  return (text) => {
    pending += text ?? "";
    if (text !== undefined && pending.length < PENDING_LENGTH_MAX) return;
    try {
      writeFileSync(file, pending, { flag });
    } catch (error) {
      throw new StorageError(`cannot write ${file} (${option}): ${(error as Error).message}`);
    }
    [pending, flag] = ["", "a"];
  };
}
