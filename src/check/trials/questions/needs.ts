/** Finds the parameters that keep a shortcut off, or a goal out of reach. */

import { packageVersion } from "../../../base/os/version.ts";
import type { Need } from "../../../report/run-info.ts";
import type { ParameterAssignment } from "../../../search/bounds/declare.ts";
import { ModelSpace } from "../../../search/bounds/space.ts";
import type { Spec } from "../../../spec/define-spec.ts";
import { STANDARD_FAULT_NAMES } from "../../../spec/faults/index.ts";
import type { Model } from "../../../spec/model/model.ts";
import { SHORTCUTS_OFF } from "../../../spec/shortcuts/switch.ts";
import { MODEL_OF } from "../../../spec/variants/former-models.ts";
import { selectsVersion } from "../../compare/repair.ts";
import { type ParameterSetting, SettingSearch } from "./settings.ts";

/** The part of an AskedModel that these questions need. */
interface AskedParameters {
  readonly loaded: { readonly spec: Spec };
  readonly parameters: ParameterAssignment;
}

/** Budgets and the number of nodes rise by this much, so that only a switch or a kind of fault can be missing. */
const RAISE = 2;

/** Returns changes that switch shortcuts on. Omits a shortcut that is off even with all switches and faults off. */
export function needsOfShortcuts(
  { loaded: { spec }, parameters: given }: AskedParameters,
  shortcuts: readonly string[],
): Need[] {
  const settings = new SettingSearch(spec, given);
  const undoing = Object.keys(given)
    .flatMap((name) => undoingOf(spec, name))
    .filter(([name, value]) => given[name] !== value);
  return grouped(shortcuts, (name) =>
    settings.find([], undoing, undoing, ({ shortcutsOn }) => shortcutsOn.has(name)),
  );
}

function undoingOf(spec: Spec, name: string): ParameterSetting[] {
  const parameter = spec.parameterNamed(name)!;
  if (name === SHORTCUTS_OFF) return [[name, ""]];
  if (name === MODEL_OF) return [[name, packageVersion()]];
  if (parameter.type === "integer" && parameter.fault) return [[name, 0]];
  // A variant may have its own defaults, so false and the first choice are tried too.
  const plain =
    parameter.type === "flag" ? [false] : parameter.type === "choice" ? [parameter.choices[0]] : [];
  return [...plain, parameter.default].map((value) => [name, value]);
}

/** Returns changes with which the spec expects to reach goals. Omits a goal that needs only higher budgets or more nodes. */
export function needsOfGoals(
  { loaded: { spec }, parameters: given }: AskedParameters,
  goals: readonly string[],
): Need[] {
  const settings = new SettingSearch(spec, given);
  const { sizing, limiting } = new ModelSpace(
    spec,
    { parameters: given, model: spec.instantiate(given) },
    null,
    { choice: "nodes" },
  );
  const larger = settings.withAccepted(
    [],
    [...limiting, ...sizing].map((name) => raised(spec, given, name)),
  );
  const names = [...new Set([...Object.keys(given), ...STANDARD_FAULT_NAMES])];
  const switches = names
    .filter((name) => !selectsVersion(name))
    .flatMap((name) => switchesOf(spec, given, name));
  const additions = switches.filter(([, value]) => value === true || typeof value === "number");
  return grouped(goals, (goal) => {
    const isExpected = ({ properties }: Model): boolean =>
      properties.some(({ name, expected }) => name === goal && expected);
    return settings.passes(larger, isExpected)
      ? null
      : settings.find(larger, switches, additions, isExpected);
  });
}

function raised(spec: Spec, given: ParameterAssignment, name: string): ParameterSetting {
  const parameter = spec.parameterNamed(name)!;
  const value = Number(given[name] ?? 0) + RAISE;
  return [name, parameter.type === "integer" ? Math.min(value, parameter.max) : value];
}

function switchesOf(spec: Spec, given: ParameterAssignment, name: string): ParameterSetting[] {
  const parameter = spec.parameterNamed(name)!;
  if (parameter.type === "flag") return [[name, !given[name]]];
  if (parameter.type === "choice")
    return parameter.choices.filter((one) => one !== given[name]).map((one) => [name, one]);
  return parameter.type === "integer" && (given[name] ?? 0) === 0 ? [raised(spec, given, name)] : [];
}

/** Groups the names that need the same changes. */
function grouped(
  names: readonly string[],
  find: (name: string) => readonly ParameterSetting[] | null,
): Need[] {
  const needs = new Map<string, Need>();
  for (const name of names) {
    const found = find(name);
    if (found === null || found.length === 0) continue;
    const sorted = found.toSorted(([a], [b]) => (a < b ? -1 : 1));
    const key = JSON.stringify(sorted);
    needs.set(key, { names: [...(needs.get(key)?.names ?? []), name], changes: Object.fromEntries(sorted) });
  }
  return [...needs.values()];
}
