/** Opens the ends of named pipes, for dscheck and for a driver. */
import { closeSync } from "node:fs";
import { openScratch } from "../../../base/files/scratch.ts";

/**
 * Opens one end of a named pipe. A plain `open` would wait until another process had the other end. The result must not
 * be open in both directions: a reader would never see the end of its input, and asyncio refuses such an output.
 */
export function openEnd(path: string, flags: "r" | "w"): number {
  const both = openScratch(path, "r+");
  const end = openScratch(path, flags);
  closeSync(both);
  return end;
}
