/** Finds the parameter values that switch the bug of a spec off. */
import type { Spec } from "../../spec/define-spec.ts";
import type { ParameterValue } from "../../spec/parameters.ts";

export type Values = Readonly<Record<string, ParameterValue>>;

/** The parameters that select a seeded bug or a variant's change, each with the value that selects the correct spec. */
const SWITCHES: Values = { bug: "none", defect: "none", version: "repaired", changed: false };

/** Returns the switches that seem to be on, with their correct values. This test does not need the loaded spec. */
export function switchesOn(values: Values): [string, ParameterValue][] {
  return Object.entries(SWITCHES).filter(
    ([name, off]) => typeof values[name] === typeof off && values[name] !== off,
  );
}

/**
 * Returns the parameters to change; null if no repair is known. If no switch is on, the repair comes from the nearest
 * of the `holding` runs. Only its flags and choices count, because numbers are bounds.
 */
export function repairOf(spec: Spec, values: Values, holding: readonly Values[]): Values | null {
  const switches = switchesOn(values).filter(([name, off]) => {
    const parameter = spec.parameters[name];
    return parameter.type !== "choice" || parameter.choices.includes(String(off));
  });
  if (switches.length > 0) return Object.fromEntries(switches);
  const [nearest] = holding
    .map((run) => Object.entries(spec.resolve(run)))
    .map((all) => all.filter(([name, value]) => typeof value !== "number" && value !== values[name]))
    .filter((changes) => changes.length > 0)
    .sort((a, b) => a.length - b.length);
  return nearest === undefined ? null : Object.fromEntries(nearest);
}
