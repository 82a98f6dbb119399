import type { TlaModel } from "../model/tla-model.ts";
import type { Variable } from "../terms/term.ts";

/** Returns the slots that hold `variables`, or null if those slots also hold other variables. */
export function slotsOf(tla: TlaModel, variables: readonly Variable[]): number[] | null {
  const kinds = new Set(variables.flatMap((variable) => tla.kindsOf(variable)));
  const others = tla.program.variables.filter((variable) => !variables.includes(variable));
  if (others.some((variable) => tla.kindsOf(variable).some((kind) => kinds.has(kind)))) return null;
  return [...kinds].flatMap(({ firstSlot, slotCount }) =>
    Array.from({ length: slotCount }, (_, at) => firstSlot + at),
  );
}
