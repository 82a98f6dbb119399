/** Validates options against the loaded spec. */

import { UserError, wrongOption } from "../../base/errors.ts";
import type { Spec } from "../../spec/define-spec.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import { UnsupportedError } from "../../spec/errors.ts";
import { STANDARD_FAULT_NAMES } from "../../spec/faults/index.ts";
import { SEED } from "../../spec/model/front-end.ts";
import type { Model } from "../../spec/model/model.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import { unlimitedRoundsOf } from "../../spec/rounds.ts";
import { filterOf, isNameList, namesIn } from "../../spec/selection.ts";
import { SHORTCUTS_OFF, switchNameOf } from "../../spec/shortcuts/switch.ts";
import { MODEL_OF } from "../../spec/variants/former-models.ts";
import type { Features } from "./combinations/features.ts";
import { modelFeatures } from "./combinations/model-features.ts";
import { refuseCombinations } from "./combinations/refuse.ts";
import { requiredOptions, withReduce } from "./implied-reduce.ts";
import { refuseInherited } from "./inherited.ts";
import { optionFeatures } from "./option-features.ts";
import { type GivenParameter, labelOf, type OptionName } from "./option-table.ts";
import type { CheckedOptions } from "./options.ts";

/** Returns the parameter values that were given, for `Spec.resolve`. */
export function givenParameters(
  spec: Spec,
  options: Pick<CheckedOptions, "parameters" | "caller" | "inherited"> &
    Partial<Pick<CheckedOptions, "given">>,
): Record<string, ParameterValue> {
  const names = [...Object.keys(spec.parameters), ...STANDARD_FAULT_NAMES, SHORTCUTS_OFF, MODEL_OF];
  refuseInherited(options.inherited ?? [], names);
  const given: Record<string, ParameterValue> = Object.create(null);
  const from = new Map<string, GivenParameter["by"]>();
  for (const { name, value, by } of options.parameters) {
    const parameter = Object.hasOwn(spec.parameters, name) ? spec.parameters[name] : undefined;
    const label = labelOf(by, options.caller);
    if (by === "nodes" && parameter === undefined)
      throw wrongOption(`${label} has no effect: ${spec.name} has no parameter named nodes`);
    if (by === "faults") {
      const faults = Object.keys(spec.parameters).filter((key) => {
        const other = spec.parameters[key];
        return other.type === "integer" && other.fault;
      });
      const known = [...new Set([...faults, ...STANDARD_FAULT_NAMES])];
      if (parameter === undefined && !known.includes(name))
        throw wrongOption(`${label}: ${spec.name} has no fault ${name}${didYouMean(name, known)}`);
      if (parameter !== undefined && !faults.includes(name))
        throw wrongOption(
          `${label}: the parameter ${name} of ${spec.name} is not a fault; use ${labelOf("set", options.caller)}`,
        );
    }
    if (from.has(name))
      throw wrongOption(
        `the parameter ${name} is given twice (${labelOf(from.get(name)!, options.caller)}, ${label})`,
      );
    from.set(name, by);
    given[name] = value;
  }
  if (Object.hasOwn(spec.parameters, SEED) && options.given?.seed !== undefined)
    given[SEED] ??= Number(options.given.seed);
  if (options.given?.simulate)
    for (const [name, parameter] of Object.entries(spec.parameters))
      if (parameter.type === "integer" && parameter.simulate !== undefined)
        if (!parameter.simulateUnless?.some((other) => from.has(other))) given[name] ??= parameter.simulate;
  return given;
}

/** Throws a UserError if an option names something that the model lacks, or has no effect on the model. */
export function checkAgainstModel(spec: Spec, model: Model, options: CheckedOptions): void {
  const label = (key: OptionName): string => labelOf(key, options.caller);
  checkSelection(spec, model, options);
  if (options.known !== undefined && model.driverHooks === null)
    throw wrongOption(
      `${label("known")} has no effect: ${spec.name} has no m.implementation, and only the findings of a library have names; remove the option`,
    );
  if (!options.search.plan.symmetry && options.files.refines !== undefined && model.arrangedSets.size > 0)
    throw wrongOption(
      `${label("symmetry")} would check refinement for only one order of the ids, because ${spec.name} calls arrange(); remove the option, or return all initial states from m.initial()`,
    );
  const seed = model.frontEnd?.seed ?? null;
  const drawsNothing = model.frontEnd === null ? "" : `: ${spec.name} uses no random values`;
  // `dscheck tlc` accepts a seed even if the spec does not use one. Its checkpoint then has that seed too, so an unused
  // seed is also accepted when resuming.
  const takesAny = options.command !== undefined || options.search.checkpoint?.resume === true;
  if (
    !takesAny &&
    options.seed === null &&
    options.given.seed !== undefined &&
    Number(options.given.seed) !== seed
  )
    throw wrongOption(
      `${label("seed")} has no effect ${seed === null ? `without ${label("simulate")}${drawsNothing}` : `together with ${SEED}=${seed}; remove one`}`,
    );
  if (seed === null && model.frontEnd !== null && options.parameters.some(({ name }) => name === SEED))
    throw wrongOption(`${SEED} has no effect${drawsNothing}`);
  checkTrust(spec, model, options);
  const kinds = modelFeatures(model, options.search, spec.name);
  refuseCombinations({ ...searchFeatures(options), ...kinds }, options.caller);
  checkDecidable(model, options);
  checkFinite(model, options);
  checkSwitchedOff(spec, model, options);
  checkModelOf(spec, model, options);
  checkExpectation(spec, model, options, label("expect"));
}

function checkModelOf(spec: Spec, model: Model, options: CheckedOptions): void {
  // With other parameters, such as changed=false, a spec may have had only one model.
  const isPlain = options.parameters.length === 1 && !options.hasOtherParameters;
  if (isPlain && model.modelOf !== null && model.formerModels.size === 0)
    throw wrongOption(
      `${MODEL_OF} has no effect: ${spec.name} keeps no model of an earlier release; remove the parameter`,
    );
}

function checkSwitchedOff(spec: Spec, model: Model, options: CheckedOptions): void {
  // With the parameters that dscheck has chosen, the spec may lack a shortcut.
  if (options.hasOtherParameters || options.switchedOff || options.given.repeat !== undefined) return;
  const known = [...model.shortcutsOn.keys(), ...model.shortcutsOff].map(switchNameOf);
  const unknown = [...model.switchedOff].find((name) => !known.includes(name));
  if (unknown === undefined) return;
  const remedy = known.length === 0 ? "remove the parameter" : `choose among ${known.join(", ")}`;
  throw wrongOption(
    `${SHORTCUTS_OFF}: ${spec.name} has no shortcut ${unknown} that can be switched off; ${remedy}`,
  );
}

/** Whether the options ask for an ordinary search of any number of rounds, and no depth ends it. */
export function needsReduce(model: Model, { search, seed }: CheckedOptions): boolean {
  const isEndless = seed === null && search.plan.method !== "reduce" && search.depthMax === null;
  return isEndless && unlimitedRoundsOf(model) !== null;
}

/** Refuses a search that would never end, unless `--reduce` can replace it. */
function checkFinite(model: Model, options: CheckedOptions): void {
  if (!needsReduce(model, options)) return;
  const endless = `with any number of ${unlimitedRoundsOf(model)}, this search would never end`;
  const reduce = labelOf("reduce", options.caller);
  if (!options.maySelectReduce)
    throw wrongOption(`${endless}; give a number, or run a plain check, which uses --reduce`);
  if (options.given.reduce === false)
    throw wrongOption(`${endless}; remove ${reduce}: false, or give a number`);
  try {
    withReduce(options);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    // The conflict's own remedy assumes that the user gave both options.
    const [conflict] = error.message.split(";");
    throw wrongOption(`${endless} without ${reduce}, but ${conflict}; remove that option, or give a number`);
  }
}

function checkSelection(
  spec: Spec,
  model: Model,
  { search, caller, given, hasOtherParameters }: CheckedOptions,
): void {
  const selection = search.properties;
  const label = labelOf(isNameList(selection) ? "properties" : "skipProperties", caller);
  const names = [...new Set(model.properties.map((property) => property.name))];
  // With the parameters that `--vary` has chosen, the spec may lack a property that the user skips.
  const mayLack = !isNameList(selection) && (hasOtherParameters === true || given.repeat !== undefined);
  for (const name of mayLack ? [] : namesIn(selection))
    if (!names.includes(name))
      throw wrongOption(`${label}: ${spec.name} has no property ${name}${didYouMean(name, names)}`);
  if (filterOf(selection)?.only === "guarantees" && !model.properties.some((one) => one.isGuarantee))
    throw wrongOption(
      `${labelOf("only", caller)} guarantees: ${spec.name} does not call m.guarantees(); select properties with ${labelOf("properties", caller)}`,
    );
  for (const { name, isRequired } of model.properties)
    if (isRequired && filterOf(selection)?.skipped.includes(name))
      throw wrongOption(`${label}: this check cannot leave out ${name}; remove the name`);
}

/** Returns the modes and options of a search. */
function searchFeatures(options: CheckedOptions): Features {
  const { search, caller } = options;
  return {
    ...optionFeatures(requiredOptions(options), caller),
    ...(search.task?.name === "ordered" && search.task.dump && { tlcDump: { label: "-dump" } }),
    ...(search.task?.name === "tlc-walks" && { tlcSimulate: { label: "-simulate" } }),
  };
}

/** Validates `--trust-view` and `--trust-symmetry`. */
function checkTrust(spec: Spec, model: Model, { search, caller }: CheckedOptions): void {
  const label = (key: OptionName): string => labelOf(key, caller);
  const { frontEnd } = model;
  if (search.trustsView === true && frontEnd?.view == null)
    throw wrongOption(
      `${label("trustView")} has no effect: ${spec.name} has no VIEW that hides part of the state`,
    );
  if (search.trustsSymmetry && frontEnd?.partialSymmetry)
    throw new UnsupportedError(
      `SYMMETRY cannot be applied, because the symmetry set contains only some of the permutations of its model values; define the set as Permutations(S) or a union of such sets, or remove ${label("trustSymmetry")}`,
      frontEnd.partialSymmetry,
    );
  if (search.trustsSymmetry && (frontEnd === null || model.idSets.every((set) => set.ordered)))
    throw wrongOption(
      `${label("trustSymmetry")} has no effect: ${spec.name} has no TLA+ SYMMETRY; remove the option`,
    );
}

/** Throws if a TLA+ spec cannot decide the expected deadlock, or a selected property. */
function checkDecidable(model: Model, { search, caller, expect }: CheckedOptions): void {
  const label = (key: OptionName): string => labelOf(key, caller);
  if (expect?.outcome === "deadlock" && model.frontEnd?.checksDeadlock === false)
    throw wrongOption(`${label("expect")} deadlock conflicts with CHECK_DEADLOCK FALSE; remove one of them`);
  for (const { name, refusal } of model.checkedProperties(search.properties))
    if (refusal !== undefined)
      throw new UnsupportedError(
        `${refusal.message}. To skip ${name}, select the other properties with ${label("properties")}`,
        refusal.at,
      );
}

function checkExpectation(spec: Spec, model: Model, { expect, search }: CheckedOptions, label: string): void {
  if (expect === null) return;
  const selected = model.checkedProperties(search.properties);
  const reachables = selected.filter((p) => p.kind === "reachable").map((p) => p.name);
  const failing = [
    ...selected.filter((p) => p.kind !== "reachable").map((p) => p.name),
    // A failed assertion is reported under the name of its action.
    ...model.actions.map((action) => action.name),
  ];
  const known = expect.outcome === "unreached" ? reachables : failing;
  if (expect.outcome === "unreached" && known.length === 0)
    throw wrongOption(
      `${label} ${expect.text} cannot be met: no reachability property of ${spec.name} is being checked`,
    );
  if (expect.name !== null && !known.includes(expect.name)) {
    const unselected =
      model.properties.some((p) => p.name === expect.name) && !selected.some((p) => p.name === expect.name);
    throw wrongOption(
      unselected
        ? `${label} ${expect.text} cannot be met: ${expect.name} is not among the properties that are checked`
        : `${label} ${expect.text}: ${spec.name} has no ${expect.outcome === "unreached" ? "reachability property" : "invariant, step property, temporal property or action"} named ${expect.name}${didYouMean(expect.name, known)}`,
    );
  }
}
