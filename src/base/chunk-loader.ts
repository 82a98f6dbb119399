/** The source's view of load-chunk.js, which the build puts in scope of all packed code as `$loader`. */
import type { Script } from "node:vm";

export interface ChunkLoader {
  /** A hash of all packed code. */
  readonly build: string;
  /** Replaces the function that compiles a file of chunks. */
  compileWith(compile: (text: string, url: string) => Script): void;
}

declare const $loader: ChunkLoader | undefined;

/** Null in code that is not packed, as when a test imports the source. */
export const chunkLoader: ChunkLoader | null = typeof $loader === "undefined" ? null : $loader;
