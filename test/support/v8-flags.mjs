/** The flags of the processes that run many small searches. */

/** The tests keep all cores busy, so threads of the garbage collector only add work. */
const ONE_COLLECTOR = "--single-threaded-gc";

/** For the warm process, and the processes that quick test files share. */
export const V8_FLAGS = ["--expose-gc", ONE_COLLECTOR, "--min-semi-space-size=16"];

/** For the process of a slow test file. */
export const SLOW_FILE_FLAGS = [ONE_COLLECTOR];
