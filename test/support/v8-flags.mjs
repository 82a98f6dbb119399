/** The flags of the processes that run many small searches. */

/**
 * Most searches end before much optimization would pay off. Versions after Node.js 20 try a faster compiler first.
 * @param {number} interruptBudget the higher it is, the later V8 optimizes a function
 */
function compilerFlags(interruptBudget) {
  if (!process.version.startsWith("v20.")) return [];
  return [
    `--interrupt-budget=${interruptBudget}`,
    "--max-inlined-bytecode-size-cumulative=450",
    "--no-turbo-loop-peeling",
    "--no-allocation-site-pretenuring",
  ];
}

/** The tests keep all cores busy, so threads of the garbage collector only add work. */
const ONE_COLLECTOR = "--single-threaded-gc";

/** For the warm process, and the processes that quick test files share. */
export const V8_FLAGS = [
  "--expose-gc",
  ONE_COLLECTOR,
  "--min-semi-space-size=16",
  ...compilerFlags(1_000_000),
];

/** For the process of a slow test file. Its own thread searches for longer, and some of its tests measure memory. */
export const SLOW_FILE_FLAGS = [ONE_COLLECTOR, ...compilerFlags(250_000)];
