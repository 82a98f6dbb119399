/**
 * Sets V8's flags for a process that searches. By default, a third of a short search is optimization in background threads,
 * mostly of code that ends before it pays. All flags are heuristics, so they change no result. `bench/start.js` measures them.
 *
 * A version that was not measured gets none, because V8 renames its flags.
 * After any flag has changed, Node.js compiles its built-in modules without its cache, which costs about 60 ms.
 */
import { setFlagsFromString } from "node:v8";

const MEASURED_VERSION = 26;

const FLAGS = [
  "--max-inlined-bytecode-size-cumulative=450",
  "--no-turbo-loop-peeling",
  // The first values of a search are all cached, so V8 would allocate all later ones in the old generation too.
  "--no-allocation-site-pretenuring",
  // V8 tries a faster compiler first, so the slow one can wait twenty times as long.
  "--invocation-count-for-turbofan=60000",
  // By default, even a tiny check would pay for a full collection.
  "--initial-old-space-size=64",
];

export function tuneCompiler(): void {
  if (Number.parseInt(process.versions.node, 10) !== MEASURED_VERSION) return;
  for (const flag of FLAGS) setFlagsFromString(flag);
}
