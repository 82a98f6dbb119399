/**
 * Chooses the neighbours of the user's parameters in which to look for a failure of `--vary`. A walk often fails in a
 * large variant although one more election would do, and no single parameter of its trace can be lowered.
 */
import type { Variant, Variants } from "../variants.ts";

/**
 * Returns the neighbours that are smaller than `failing`. `origin` has the user's parameters, and `cleared` names the
 * parameters whose neighbour is known to hold. The parameter that the failure exceeds most comes first.
 */
export function neighboursBelow(failing: Variant, origin: Variants, cleared: readonly string[]): Variant[] {
  const excessOf = (name: string): number =>
    Number(failing.parameters[name]) - Number(origin.given.parameters[name]);
  const hasMoreNodes = origin.sizing.some((name) => excessOf(name) > 0);
  const open = [...origin.neighbours()]
    .filter(([name]) => !cleared.includes(name) && (hasMoreNodes || excessOf(name) > 0))
    .sort(([one], [other]) => excessOf(other) - excessOf(one))
    .map(([, neighbour]) => neighbour);
  // Other quorums may need a budget that the failure does not spend.
  if (hasMoreNodes) return open;
  return open
    .flatMap((neighbour) => cappedAt(failing, neighbour, origin) ?? [])
    .filter(({ parameters }) => origin.limiting.some((name) => parameters[name] < failing.parameters[name]));
}

/** Lowers the parameters of a neighbour to those of `failing`. Returns null if the spec refuses a value. */
function cappedAt({ parameters }: Variant, neighbour: Variant, origin: Variants): Variant | null {
  return [...origin.sizing, ...origin.limiting]
    .filter((name) => parameters[name] < neighbour.parameters[name])
    .reduce<Variant | null>(
      (lower, name) => lower && origin.with(lower, name, Number(parameters[name])),
      neighbour,
    );
}
