/** The file to which the ordered search writes its states. */
import { writeFileSync } from "node:fs";
import type { Write } from "../../spec/model/ordered.ts";
import { StorageError } from "../disk/storage.ts";

const PENDING_LENGTH_MAX = 2 ** 16;

/** Empties the file. The function writes what is pending when it is called without a text. */
export function dumpFile(file: string): Write {
  let [pending, flag] = ["", "w"];
  return (text) => {
    pending += text ?? "";
    if (text !== undefined && pending.length < PENDING_LENGTH_MAX) return;
    try {
      writeFileSync(file, pending, { flag });
    } catch (error) {
      throw new StorageError(`cannot write ${file} (-dump): ${(error as Error).message}`);
    }
    [pending, flag] = ["", "a"];
  };
}
