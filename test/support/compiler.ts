/** How tests start the TypeScript compiler. */
import { fileURLToPath } from "node:url";

/** Arguments of `node`. With several threads, the compiler needs about three times the CPU time. */
export const COMPILER: readonly string[] = [
  fileURLToPath(new URL("../../node_modules/typescript/bin/tsc", import.meta.url)),
  "--singleThreaded",
];
