import { canStart, type SizedModel } from "../bounds/declare.ts";
import { labelOf } from "../options/option-table.ts";
import type { CheckedOptions } from "../options/options.ts";
import { dropsFaults } from "../options/options.ts";
import type { NeighbourToSearch } from "../report/run-info.ts";
import type { Spec } from "../spec/define-spec.ts";
import { didYouMean } from "../spec/did-you-mean.ts";
import { isTemporal } from "../spec/model/definitions.ts";
import { isTargeted, selectedAmong } from "../spec/selection.ts";
import { wrongOption } from "../system/errors.ts";
import { withoutFaults, withSingleFaults } from "../walks/fewer-faults.ts";
import { isTolerable, VariedModels } from "../walks/varied-models.ts";

/** Returns the neighbours of the given parameters. Throws a UserError if `--vary` would change no parameter, or not a named one. */
export function neighboursOf(spec: Spec, given: SizedModel, options: CheckedOptions): NeighbourToSearch[] {
  const { search, caller, varied } = options;
  const label = labelOf("vary", caller);
  // No model of a spec can start if the spec itself cannot. The search then reports the real error.
  if (!canStart(given)) return [];
  for (const name of varied ?? []) expectVariable(name, spec, given, label);
  const space = new VariedModels(spec, given, search.properties, { choice: varied ?? "cluster" });
  const raised = raisedNeighbours(space, options);
  // A neighbour already shows an effect, and `expectEffect` declares dozens of models.
  if (raised.length === 0 || varied !== undefined) expectEffect(spec, space, varied ?? [], label);
  return [...raised, ...(dropsFaults(options) ? neighboursWithFewerFaults(space, options) : [])];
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
    const [reason] = String(error instanceof Error ? error.message : error).split("\n", 1);
    throw wrongOption(
      `${label} must call the function model of ${spec.name} again, but that fails (${reason}). Declare each Record outside that function, or remove the option`,
    );
  }
}

/** These neighbours raise all other budgets and bounds by one, because a step that a budget blocks also hides a deadlock. */
function neighboursWithFewerFaults(space: VariedModels, { search }: CheckedOptions): NeighbourToSearch[] {
  const { given, limiting, faults, sizing } = space;
  const budgets = limiting.filter((name) => !faults.includes(name) && !sizing.includes(name));
  const raised = budgets.reduce((sized, name) => {
    const larger = space.with(sized, name, Number(given.parameters[name]) + 1);
    return larger !== null && isTolerable(larger, space) ? larger : sized;
  }, given);
  const faultless = withoutFaults(space, raised);
  if (faultless === null) return [];
  return [faultless, ...withSingleFaults(space, raised)].map(({ parameters, model }) => {
    const changed = [...faults, ...budgets].filter((name) => parameters[name] !== given.parameters[name]);
    const [[parameter, value], ...others] = changed.map(
      (name) => [name, Number(parameters[name] ?? 0)] as const,
    );
    const neighbour = { parameter, value, others: Object.fromEntries(others) };
    // Progress may need a fault that this neighbour lacks, such as a retry after a loss.
    const asked = selectedAmong(model.properties, search.properties);
    const properties = asked.filter(({ kind }) => !isTemporal(kind)).map(({ name }) => name);
    return properties.length === asked.length ? neighbour : { ...neighbour, properties };
  });
}

function raisedNeighbours(space: VariedModels, { search }: CheckedOptions): NeighbourToSearch[] {
  return [...space.neighbours()].flatMap(([parameter, sized]) => {
    const neighbour = { parameter, value: Number(sized.parameters[parameter]) };
    const asked = selectedAmong(sized.model.properties, search.properties);
    const others = asked.filter(({ kind }) => !isTemporal(kind)).map(({ name }) => name);
    if (others.length === asked.length || isTolerable(sized, space)) return [neighbour];
    // Without a selection, the search still checks assertions and deadlocks.
    return others.length > 0 || !isTargeted(search.properties) ? [{ ...neighbour, properties: others }] : [];
  });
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
