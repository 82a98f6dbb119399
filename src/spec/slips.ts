/**
 * Likely mistakes that an action of a spec in TLA+ meets while it is evaluated, as bits. The engine adds them to a table that all
 * workers share, and `Dialect.slipsOf` turns them into warnings. Whether an evaluation meets one depends only on what it reads, so a
 * memoized evaluation has no others than the first.
 */

/** The number of bits that an action can use. */
export const SLIP_BITS = 27;

let noted = 0;

export function noteSlip(bit: number): void {
  noted |= 1 << bit;
}

/** Returns the bits that were noted in this thread since the last call. */
export function takeSlips(): number {
  const bits = noted;
  noted = 0;
  return bits;
}
