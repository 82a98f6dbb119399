/**
 * Makes a path to a failure shorter by leaving steps out: first half of them, in the end one at a time, until none can be
 * left out any more (Zeller, Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", TSE 2002). What is left is
 * perhaps not a shortest path, but every step of it is needed.
 */

/** `follow`: the path that such steps make, if it fails as wanted, perhaps before its end; else null. */
export function shortened<Step>(
  steps: readonly Step[],
  follow: (steps: readonly Step[]) => readonly Step[] | null,
): readonly Step[] {
  let best = steps;
  for (let size = Math.ceil(best.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let isShorter = true; isShorter; ) {
      isShorter = false;
      // From the end: what comes late is needed by fewer others.
      for (let end = best.length; end > 0; end -= size) {
        const found = follow([...best.slice(0, Math.max(0, end - size)), ...best.slice(end)]);
        if (found === null) continue;
        best = found;
        end = Math.min(end, best.length + size);
        isShorter = true;
      }
    }
  }
  return best;
}
