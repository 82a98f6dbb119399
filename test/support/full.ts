/**
 * The two forms of the tests. Both run the same tests with the same assertions. The full form, which `.ci/full` selects
 * with DSCHECK_FULL=1, tries more random seeds, larger models and larger sweeps, and starts a new process for every command
 * (test/cli/binary.ts).
 */

export const IS_FULL = process.env.DSCHECK_FULL === "1";

/** Returns the number of random cases that a test tries in this form. */
export function seedCount(usual: number, full: number): number {
  return IS_FULL ? full : usual;
}

/** Returns the instance that a test searches in this form. The same assertions must hold for both. */
export function smallOrLarge<Instance>(small: Instance, large: Instance): Instance {
  return IS_FULL ? large : small;
}

/**
 * Returns every `step`th case of a sweep, or all cases in the full form. Only for generated cases, not for written ones. In a
 * sweep over two lists, give the position in the outer list as `shift`, so that each member of both lists still occurs.
 */
export function sweepOf<Case>(step: number, cases: readonly Case[], shift = 0): readonly Case[] {
  return IS_FULL ? cases : cases.filter((_, at) => (at + shift) % Math.min(step, cases.length) === 0);
}
