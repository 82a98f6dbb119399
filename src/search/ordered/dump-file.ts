import { appendOutput, writeOutput } from "../../base/files/outputs.ts";
import type { WriteText } from "../../spec/model/ordered.ts";
import { StorageError } from "../disk/storage.ts";

const PENDING_LENGTH_MAX = 2 ** 16;

/** Returns a buffered writer that replaces the file of `option`. Calling it without text flushes the buffer. */
export function dumpFile(file: string, option = "-dump"): WriteText {
  let [pending, isBegun] = ["", false];
  return (text) => {
    pending += text ?? "";
    if (text !== undefined && pending.length < PENDING_LENGTH_MAX) return;
    try {
      if (isBegun) appendOutput(file, pending);
      else writeOutput({ file }, pending);
    } catch (error) {
      throw new StorageError(`cannot write ${file} (${option}): ${(error as Error).message}`);
    }
    [pending, isBegun] = ["", true];
  };
}
