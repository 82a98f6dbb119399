/**
 * Shortens a path to a failure by leaving out blocks of steps. The blocks start at half of the path and shrink to one
 * step (Zeller, Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", TSE 2002). The result may not be a
 * shortest path, but none of its steps can be left out.
 */

/** `follow` replays steps and returns them up to the failure, or null if the failure does not occur. */
export function shortened<Step>(
  steps: readonly Step[],
  follow: (steps: readonly Step[]) => readonly Step[] | null,
): readonly Step[] {
  let best = steps;
  for (let size = Math.ceil(best.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    for (let isShorter = true; isShorter;) {
      isShorter = false;
      // Start at the end, since fewer steps depend on a late step.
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
