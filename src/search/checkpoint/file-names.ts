/** The names of the files in a checkpoint's directory. dscheck touches no other file there. */
import { randomUUID } from "node:crypto";
import { Store } from "../../base/files/store.ts";
import { STATE_FILE } from "../disk/state-files.ts";

export const MANIFEST = "checkpoint.json";
export const LOCK = "checkpoint.lock";

/** The file in which a search keeps the steps of a real library (src/real-code/driver/node-graph.ts). */
export const DRIVER_STEPS = "driver-steps.txt";

const FIXED = /^(?:checkpoint\.json|checkpoint\.lock|driver-steps\.txt)$/;

const UUID = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}";
const RANDOM = new RegExp(`^(?:states-${UUID}\\.bin|checkpoint\\.(?:json|lock)\\.${UUID})$`);

export function checkpointStore(directory: string): Store {
  return new Store(directory, FIXED, RANDOM, STATE_FILE);
}

export function newWordsName(): string {
  return `states-${randomUUID()}.bin`;
}

/** A killed process may leave a file of this name behind. */
export function newTemporaryName(of: typeof MANIFEST | typeof LOCK): string {
  return `${of}.${randomUUID()}`;
}

/** Whether the name is from `newWordsName` or `newTemporaryName`. */
export function isRandomName(name: string): boolean {
  return RANDOM.test(name);
}
