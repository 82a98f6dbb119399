/**
 * Chooses the neighbours of the user's parameters in which to look for a failure of `--vary`. A walk often fails in a
 * large model although one more election would do, and no single parameter of its trace can be lowered.
 */
import type { SizedModel } from "../../search/bounds/declare.ts";
import type { VariedModels } from "../varied-models.ts";

/**
 * Returns the neighbours that are smaller than `failing`. `origin` has the user's parameters.
 * The parameter that the failure exceeds most comes first.
 */
export function neighboursBelow(failing: SizedModel, origin: VariedModels): SizedModel[] {
  const excessOf = (name: string): number =>
    Number(failing.parameters[name]) - Number(origin.given.parameters[name]);
  const hasMoreNodes = origin.sizing.some((name) => excessOf(name) > 0);
  const open = [...origin.neighbours()]
    .filter(([name]) => hasMoreNodes || excessOf(name) > 0)
    .sort(([one], [other]) => excessOf(other) - excessOf(one))
    .map(([, neighbour]) => neighbour);
  // Other quorums may need a budget that the failure does not spend.
  if (hasMoreNodes) return open;
  return open
    .flatMap((neighbour) => cappedAt(failing, neighbour, origin) ?? [])
    .filter(({ parameters }) => origin.limiting.some((name) => parameters[name] < failing.parameters[name]));
}

/** Lowers the parameters of a neighbour to those of `failing`. Returns null if the spec refuses a value. */
function cappedAt(
  { parameters }: SizedModel,
  neighbour: SizedModel,
  origin: VariedModels,
): SizedModel | null {
  return [...origin.sizing, ...origin.limiting]
    .filter((name) => parameters[name] < neighbour.parameters[name])
    .reduce<SizedModel | null>(
      (lower, name) => lower && origin.with(lower, name, Number(parameters[name])),
      neighbour,
    );
}
