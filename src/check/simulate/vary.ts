/** Tests that `--vary` has an effect on a spec. */

import { wrongOption } from "../../base/errors.ts";
import { canStart, type SizedModel } from "../../search/bounds/declare.ts";
import type { Spec } from "../../spec/define-spec.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import { messageOf } from "../../spec/errors.ts";
import { VariedModels } from "../../walks/varied-models.ts";
import { labelOf } from "../options/option-table.ts";
import type { CheckedOptions } from "../options/options.ts";

/**
 * Throws a UserError if `--vary` would change no parameter, or not a named one. Otherwise returns whether it
 * raises a budget or bound, and not only a number of nodes.
 */
export function checkVary(spec: Spec, given: SizedModel, options: CheckedOptions): { raisesLimits: boolean } {
  const { search, caller, varied } = options;
  const label = labelOf("vary", caller);
  // No model of a spec can start if the spec itself cannot. The search then reports the real error.
  if (!canStart(given)) return { raisesLimits: false };
  for (const name of varied ?? []) expectVariable(name, spec, given, label);
  const space = new VariedModels(spec, given, search.properties, { choice: varied ?? "cluster" });
  const raisesLimits = space.neighbours().size > 0;
  // A raised limit already is an effect, and `expectEffect` declares dozens of models.
  if (!raisesLimits || varied !== undefined) expectEffect(spec, space, varied ?? [], label);
  return { raisesLimits };
}

function expectEffect(spec: Spec, space: VariedModels, named: readonly string[], label: string): void {
  const { given } = space;
  const walked = space.generous();
  if (walked.every((sized) => sized === given)) expectSecondDeclaration(spec, given, label);
  const unchanged = named.find((name) =>
    walked.every((one) => one.parameters[name] === given.parameters[name]),
  );
  if (unchanged !== undefined)
    throw wrongOption(
      `${label}: ${spec.name} accepts no larger value for ${unchanged} than ${given.parameters[unchanged]}; raise its max, or remove the name`,
    );
  if (walked.every((sized) => sized === given))
    throw wrongOption(
      `${label} has no effect: ${spec.name} has no parameter of a size or a budget that can change; remove the option`,
    );
}

/** A spec that cannot be declared twice has no model at all, whatever its parameters allow. */
function expectSecondDeclaration(spec: Spec, { parameters }: SizedModel, label: string): void {
  try {
    spec.instantiate(parameters);
  } catch (error) {
    const [reason] = messageOf(error).split("\n", 1);
    throw wrongOption(
      `${label} must call the function model of ${spec.name} again, but that fails (${reason}). Declare each Record outside that function, or remove the option`,
    );
  }
}

function expectVariable(name: string, spec: Spec, { parameters }: SizedModel, label: string): void {
  const names = Object.keys(parameters);
  if (!names.includes(name))
    throw wrongOption(`${label}: ${spec.name} has no parameter ${name}${didYouMean(name, names)}`);
  const value = parameters[name];
  if (typeof value !== "number")
    throw wrongOption(
      `${label}: ${name} is ${JSON.stringify(value)}, but only integers can be varied; remove the name`,
    );
  if (value === 0)
    throw wrongOption(
      `${label}: ${name} is 0, and nothing that is off gets switched on; set it to 1, or remove the name`,
    );
}
