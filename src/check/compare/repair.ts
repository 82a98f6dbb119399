/** Finds the parameter values that switch the bug of a spec off. */

import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import type { Spec } from "../../spec/define-spec.ts";
import type { ParameterValue } from "../../spec/parameters.ts";

type Setting = [name: string, value: ParameterValue];

/** The choices and flags that select a bug or a variant's change, each with the value that switches it off. */
const SWITCHES: readonly Setting[] = [
  ["bug", "none"],
  ["bug", false],
  ["defect", "none"],
  ["defect", false],
  ["version", "repaired"],
  ["changed", false],
];

/** The flag that applies a repair. If a variant has it, both `fixed=true` and `changed=false` are correct versions. */
const FIXED: readonly Setting[] = [["fixed", true]];

/** Whether a switch seems to select a wrong version. This test does not need the loaded spec. */
export function mayHaveRepair(values: ParameterAssignment): boolean {
  return switchesOn([...SWITCHES, ...FIXED], values).length > 0;
}

/** Returns the switches that differ in `values`, with their correct values. */
function switchesOn(switches: readonly Setting[], values: ParameterAssignment): Setting[] {
  return switches.filter(([name, off]) => typeof values[name] === typeof off && values[name] !== off);
}

/** Returns the known repairs in the order in which to try them. Each has the parameters to change. */
export function repairsOf(
  spec: Spec,
  values: ParameterAssignment,
  holding: readonly ParameterAssignment[],
): ParameterAssignment[] {
  const switches = switchesOn(SWITCHES, values).filter(([name, off]) => {
    const parameter = spec.parameters[name];
    return parameter.type !== "choice" || parameter.choices.includes(String(off));
  });
  const first = switches.length > 0 ? switches : nearestHolding(spec, values, holding);
  return [first, switchesOn(FIXED, values)]
    .filter((changes) => changes.length > 0)
    .map((changes) => Object.fromEntries(changes));
}

/** Returns the changes that lead to the nearest of the runs. Only flags and choices count, because numbers are bounds. */
function nearestHolding(
  spec: Spec,
  values: ParameterAssignment,
  holding: readonly ParameterAssignment[],
): Setting[] {
  const [nearest = []] = holding
    .map((run) => Object.entries(spec.resolve(run)))
    .map((all) => all.filter(([name, value]) => typeof value !== "number" && value !== values[name]))
    .filter((changes) => changes.length > 0)
    .sort((a, b) => a.length - b.length);
  return nearest;
}

/** Returns a text such as "the spec with bug=none". */
export function versionName(changes: ParameterAssignment): string {
  const settings = Object.entries(changes).map(([name, value]) => `${name}=${value}`);
  return `the spec with ${settings.join(", ")}`;
}
