/** How tests start the TypeScript compiler. */
import { fileURLToPath } from "node:url";

/** Arguments of `node`. Each thread of the compiler would analyse Immutable's types again, which triples the CPU time. */
export const COMPILER: readonly string[] = [
  fileURLToPath(new URL("../../node_modules/typescript/bin/tsc", import.meta.url)),
  "--singleThreaded",
];
