/** ReplaceAllSubSeqs of SequencesExt. TLC computes it in Java for strings, and by the module's CHOOSE for sequences. */
import { fail } from "../errors.ts";
import { itemsOf } from "../values/functions.ts";
import { equals, type LazyValue } from "../values/lazy.ts";
import { expectListable } from "../values/sets.ts";
import { isString, type TlaValue, tupleOf } from "../values/value.ts";
import type { Host } from "./native.ts";

export function replaceAll(this: Host, by: LazyValue, old: LazyValue, within: LazyValue): LazyValue {
  if (isString(by) && isString(old) && isString(within)) {
    const joined = within.text.split(old.text).join(by.text);
    return this.names.string(old.text === "" ? by.text + joined : joined);
  }
  if (equals(old, within)) return by;
  if (equals(by, old)) return within;
  const [added, sought, all] = [itemsOf(by), itemsOf(old), itemsOf(within)];
  if (sought.length === 0) return tupleOf(all.flatMap((item) => [...added, item]));
  const starts = [...all.keys()].filter(
    (at) => at + sought.length <= all.length && sought.every((item, n) => equals(item, all[at + n])),
  );
  return tupleOf(
    chosenAmong(starts, sought.length, all.length).reduceRight<readonly TlaValue[]>(
      (items, at) => items.toSpliced(at, sought.length, ...added),
      all,
    ),
  );
}

/**
 * Returns the start positions of the occurrences to replace. The TLA+ definition partitions the sequence into pieces,
 * which are occurrences or gaps. It requires as many occurrences as possible, and as few pieces as possible before each
 * occurrence. Of these partitions, CHOOSE takes the one with the fewest pieces. On a tie, it takes the leftmost.
 */
function chosenAmong(starts: readonly number[], length: number, total: number): readonly number[] {
  const cuts = longestSelections(starts, length).map((chosen) => {
    let gaps = 0;
    // Treat the end of the sequence as a last occurrence, so that a trailing gap is counted too.
    const gapsBefore = [...chosen, total].map((at, n) =>
      at > (n === 0 ? 0 : chosen[n - 1] + length) ? ++gaps : gaps,
    );
    return { chosen, gapsBefore, gaps };
  });
  const fewest = cuts[0].chosen.map((_, n) =>
    cuts.reduce((least, cut) => Math.min(least, cut.gapsBefore[n]), total),
  );
  const fitting = cuts.filter(({ gapsBefore }) => fewest.every((count, n) => gapsBefore[n] === count));
  return (
    fitting.sort((a, b) => a.gaps - b.gaps)[0]?.chosen ??
    fail("ReplaceAllSubSeqs is undefined here, because the occurrences to replace overlap each other")
  );
}

/** Returns the longest lists of non-overlapping occurrences, leftmost first. */
function longestSelections(starts: readonly number[], length: number): number[][] {
  /** `from[n]` holds the longest lists that use only the occurrences from `starts[n]` on. */
  const from: number[][][] = [...starts.map(() => []), [[]]];
  for (let n = starts.length - 1; n >= 0; n--) {
    const next = starts.findIndex((at) => at >= starts[n] + length);
    const [after, without] = [from.at(next)!, from[n + 1]];
    expectListable((after.length + without.length) * starts.length);
    const taken = after.map((rest) => [starts[n], ...rest]);
    from[n] = taken[0].length > without[0].length ? taken : [...taken, ...without];
  }
  return from[0];
}
