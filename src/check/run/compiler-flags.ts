/**
 * Sets V8's flags for a process that searches. By default, a third of a short search is optimization in background threads,
 * mostly of code that ends before it pays. All flags are heuristics, so they change no result. `bench/start.js` measures them.
 *
 * Node.js 22 gains nothing from them. A version that was not measured gets none, because V8 renames its flags.
 * After any flag has changed, Node.js compiles its built-in modules without its cache, which costs about 60 ms.
 */
import { setFlagsFromString } from "node:v8";

const CHEAPER_OPTIMIZATION = [
  "--max-inlined-bytecode-size-cumulative=450",
  "--no-turbo-loop-peeling",
  // The first values of a search are all cached, so V8 would allocate all later ones in the old generation too.
  "--no-allocation-site-pretenuring",
];

/** These versions try a faster compiler first, so the slow one can wait ten times as long. */
const WITH_MAGLEV = [...CHEAPER_OPTIMIZATION, "--invocation-count-for-turbofan=30000"];

/** By the major version of Node.js. */
const FLAGS: Readonly<Partial<Record<number, readonly string[]>>> = {
  20: [...CHEAPER_OPTIMIZATION, "--interrupt-budget=400000"],
  24: WITH_MAGLEV,
  26: WITH_MAGLEV,
};

export function tuneCompiler(): void {
  for (const flag of FLAGS[Number.parseInt(process.versions.node, 10)] ?? []) setFlagsFromString(flag);
}
