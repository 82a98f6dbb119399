/** The flags of the processes that run many small searches: the warm process, and those that test files share. */

/** The tests keep all cores busy, so threads of the garbage collector only add work. */
const FLAGS = ["--expose-gc", "--single-threaded-gc", "--min-semi-space-size=16"];

/** Most searches end before much optimization would pay off. Later versions try a faster compiler first. */
const FLAGS_OF_NODE_20 = [
  "--interrupt-budget=1000000",
  "--max-inlined-bytecode-size-cumulative=450",
  "--no-turbo-loop-peeling",
  "--no-allocation-site-pretenuring",
];

export const V8_FLAGS = process.version.startsWith("v20.") ? [...FLAGS, ...FLAGS_OF_NODE_20] : FLAGS;
