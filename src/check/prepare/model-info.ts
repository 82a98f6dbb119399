/**
 * Describes a loaded spec and its model for reports. Locations still refer to the bundle: mapping them needs the source
 * map, and loading it would delay the worker that starts the search.
 */

import { packageVersion } from "../../base/os/version.ts";
import { capital } from "../../base/text/layout.ts";
import { type DeclaredModel, dependencyText, type RunInfo } from "../../report/run-info.ts";
import { assumedOfQuorums, doubtsOfQuorums } from "../../spec/byzantine.ts";
import { ANY, asAmount } from "../../spec/faults/amounts.ts";
import { impliedFaults } from "../../spec/faults/implied.ts";
import { kindOf, mayEndOutage } from "../../spec/faults/kinds.ts";
import { lacksIgnore } from "../../spec/model/declare-actions.ts";
import { isTemporal, type PropertyDefinition } from "../../spec/model/definitions.ts";
import { appliedView, type FrontEndRemark, SEED, type TlaView } from "../../spec/model/front-end.ts";
import type { Model } from "../../spec/model/model.ts";
import { LARGE_ROUNDS, unlimitedRoundsOf } from "../../spec/rounds.ts";
import { filterOf, type PropertySelection, selectedAmong } from "../../spec/selection.ts";
import { callsAssert } from "../../spec/source-facts.ts";
import { plainIntegers } from "../../spec/unlimited/parameters.ts";
import { membersOf, nameOfId } from "../../spec/values/ids.ts";
import { compareReleases } from "../../spec/variants/former-models.ts";
import type { LoadedFile } from "../load/load-spec.ts";
import { sourcePlace } from "../load/source-map.ts";
import { commandFor } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import { storedFiles } from "../options/tla-files.ts";
import { coversLoss } from "./covers-loss.ts";

export function runInfo(
  { spec, file }: Pick<LoadedFile, "spec" | "file">,
  model: Model,
  parameters: RunInfo["parameters"],
  options: CheckedOptions,
): RunInfo {
  const { search } = options;
  const { statesMax, depthMax, secondsMax, memoryBytesMax, properties } = search;
  const unlimitedFaults = model.unlimitedBudgets.filter(({ fault }) => fault).map(({ name }) => name);
  const roundsBudget = unlimitedRoundsOf(model);
  const ofQuorums = assumedOfQuorums(model.idSets, temporalNames(model, options), search.deadlock);
  const notes = [...model.notes, ...(search.deadlock ? doubtsOfQuorums(model.idSets) : [])];
  const assumed = [
    ...(roundsBudget !== null && search.plan.method === "reduce" ? [LARGE_ROUNDS] : []),
    ...model.assumed,
    ...ofQuorums,
  ];
  const explained = [...model.shortcutMeanings].filter(
    ([name]) => model.shortcutsOn.has(name) || model.simplifications.has(name),
  );
  const ownFaults = Object.entries(spec.parameters).flatMap(([name, parameter]) =>
    parameter.type === "integer" && parameter.fault ? name : [],
  );
  const { faultsOn, faultsOff } = Object.groupBy(ownFaults, (name) =>
    parameters[name] === 0 ? "faultsOff" : "faultsOn",
  );
  const implied = impliedFaults(model).filter((name) => !spec.notTolerated.includes(name));
  return {
    version: packageVersion(),
    spec: spec.name,
    file,
    parameters,
    atDefault: Object.keys(parameters).filter(
      (name) => asAmount(spec.parameters[name]?.default) === parameters[name],
    ),
    command: commandFor(file, options, false),
    declared: declaredBy(model),
    networks: model.variables.filter(({ network }) => network !== null).map(({ name }) => name),
    budgets: model.variables.filter(({ role }) => role === "budget").map(({ name }) => name),
    meanings: meaningsOf(model),
    ...((model.hasInitial || model.givenSteps.length > 0) && { isPrepared: true }),
    withoutIgnore: networksToAdvise(model),
    ...(model.learnedNetworks.size > 0 && {
      withLearnedIgnore: [...model.learnedNetworks].map(({ name }) => name),
    }),
    ...(coversLoss(model, spec) && { coversLoss: true }),
    limits: { states: statesMax, depth: depthMax, seconds: secondsMax, memoryBytes: memoryBytesMax },
    selected: properties === null ? null : selectedFrom(model, properties),
    ...(options.requiresProgress && { requiresProgress: true }),
    ...(model.shortcutPremises.length === 0 ? {} : { shortcutPremises: model.shortcutPremises }),
    ...(model.shortcutsOn.size > 0 && { shortcutsOn: [...model.shortcutsOn.keys()] }),
    ...formerModelsOf(model),
    ...(model.simplifications.size > 0 && { simplifications: [...model.simplifications] }),
    ...(explained.length > 0 && { shortcutMeanings: Object.fromEntries(explained) }),
    ...(model.shortcutsOff.size === 0 ? {} : { shortcutsOff: [...model.shortcutsOff] }),
    ...(model.shortcutRemedies.size > 0 && {
      shortcutRemedies: Object.fromEntries(model.shortcutRemedies),
    }),
    ...(faultsOff && { faultsOff }),
    ...(faultsOn && { faultsOn }),
    ...(implied.length > 0 && { impliedFaults: implied }),
    ...(ofQuorums.length > 0 && { hasByzantineQuorum: true }),
    ...(assumed.length === 0 ? {} : { assumed }),
    ...(notes.length === 0 ? {} : { notes }),
    ...(model.notesIfUnused.length === 0 ? {} : { notesIfUnused: model.notesIfUnused }),
    ...(model.givenSteps.length === 0 ? {} : { startAfter: model.givenSteps }),
    ...(model.appliedFaults.length === 0 ? {} : { faults: model.appliedFaults }),
    ...(unlimitedFaults.length > 0 && { unlimitedFaults }),
    ...(roundsBudget !== null && {
      unlimitedRounds: { budget: roundsBudget, ...unlimitedParameters(spec, parameters) },
    }),
    ...(model.driverHooks && {
      implementation: {
        ...model.driverHooks.about,
        rules: model.properties.flatMap(({ name, isWarning }) => (isWarning ? [name] : [])),
      },
    }),
    ...((model.frontEnd?.hasAssertions ?? callsAssert(spec.location)) && { hasAssertions: true }),
    deadlockChecked: search.deadlock && model.frontEnd?.checksDeadlock !== false,
    audited: search.audit !== false,
    ...(options.isOnCluster && { isOnCluster: true }),
    ...frontEndInfo(file, model, parameters, options),
  };
}

function formerModelsOf({ formerModels, modelOf }: Model): Pick<RunInfo, "formerModels" | "modelOf"> {
  const releases = [...formerModels];
  const isFormer = modelOf !== null && releases.some((last) => compareReleases(modelOf, last) <= 0);
  return { ...(releases.length > 0 && { formerModels: releases }), ...(isFormer && { modelOf }) };
}

/** Returns the networks that lack an `m.ignore`; none if the spec gives its own advice, because its user may only extend it. */
function networksToAdvise(model: Model): string[] {
  if (model.shortcutRemedies.size > 0) return [];
  return model.variables.filter((one) => lacksIgnore(model, one)).map(({ name }) => name);
}

/** Names the checks of a run that can fail because a step is disabled. */
function temporalNames(model: Model, { search }: CheckedOptions): string[] {
  const temporal = model.checkedProperties(search.properties).filter(({ kind }) => isTemporal(kind));
  return temporal.map(({ name }) => name);
}

/** Returns the fields of RunInfo that a TLA+ spec or `--refines` adds or overrides. */
function frontEndInfo(
  file: string,
  { frontEnd }: Model,
  parameters: RunInfo["parameters"],
  { files, search, given: { messageFields } }: Pick<CheckedOptions, "files" | "search" | "given">,
): Partial<RunInfo> {
  if (frontEnd === null) return files.refines === undefined ? {} : { files: storedFiles(file, files) };
  const applied = appliedView(frontEnd, search.trustsView);
  return {
    files: { ...storedFiles(file, files), ...(typeof messageFields === "string" && { messageFields }) },
    // Omit a constant that is declared as `C = C` (a model value), because its value says nothing.
    parameters: Object.fromEntries(
      Object.entries(parameters).filter(
        ([name, value]) => name !== value && (name !== SEED || frontEnd.seed !== null),
      ),
    ),
    ...(search.trustsSymmetry && { trustsSymmetry: true }),
    remarks: [
      ...partialRemarks(search.plan.symmetry ? frontEnd.partialSymmetry : null),
      ...viewRemarks(frontEnd.view, applied !== null),
      ...frontEnd.unused,
    ].map((remark) => ({
      ...remark,
      location: sourcePlace(remark.location, { locate: (location) => location }),
    })),
    ...(frontEnd.uncovered.length === 0 ? {} : { uncovered: frontEnd.uncovered }),
    ...(applied === null ? {} : { view: applied.name }),
    ...(frontEnd.run.level && { hasLevel: true }),
    ...(frontEnd.modeAskedAt && { asksMode: true }),
  };
}

function partialRemarks(location: FrontEndRemark["location"]): FrontEndRemark[] {
  const message =
    "SYMMETRY is not applied, because the symmetry set contains only some of the permutations of its model values. The search may count more states than TLC; to get symmetry reduction, define the set as Permutations(S) or a union of such sets";
  return location === null ? [] : [{ name: "SYMMETRY", message, location }];
}

function viewRemarks(view: TlaView | null, isApplied: boolean): FrontEndRemark[] {
  if (view === null || view.doubt === null) return [];
  const { name, doubt, location } = view;
  const message = isApplied
    ? `VIEW ${name} is applied as requested, but may hide a violation: ${doubt}`
    : `VIEW ${name} is not applied, because it may hide a violation: ${doubt}. The search may count more states than TLC; use --trust-view to apply the VIEW anyway`;
  return [{ name: "VIEW", message, location }];
}

/**
 * Keeps only the last property of each name. Names repeat because one TLA+ formula may yield an invariant, a step
 * property and a temporal property, which `properties` lists in that order.
 */
export function byName(properties: readonly PropertyDefinition[]): PropertyDefinition[] {
  return [...new Map(properties.map((property) => [property.name, property])).values()];
}

function selectedFrom(model: Model, selected: PropertySelection): RunInfo["selected"] {
  const checked = byName(model.checkedProperties(selected));
  const asked = selectedAmong(model.properties, selected);
  const leftOut = byName(model.properties).filter((one) => !checked.includes(one) && !asked.includes(one));
  const filter = filterOf(selected);
  const added = checked
    .filter((one) => !one.isRequired && !asked.includes(one))
    .map(({ name }) => ({ property: name, reductions: shortcutsRestingOn(model, name) }));
  return {
    checked: checked.length,
    declared: byName(model.properties).length,
    ...(asked.length === 0 && { isEmpty: true }),
    ...(filter && { filter, leftOut: leftOut.map(({ name }) => name) }),
    ...(added.length === 0 ? {} : { added }),
  };
}

/** Returns the shortcuts whose soundness depends on a property. */
function shortcutsRestingOn({ shortcutPremises }: Model, property: string): string[] {
  return [
    ...new Set(shortcutPremises.filter(({ restsOn }) => restsOn.includes(property)).map(({ name }) => name)),
  ];
}

/** Returns the description of each property. If a shortcut relies on the property, the description says so. */
function meaningsOf(model: Model): RunInfo["meanings"] {
  return Object.fromEntries(
    model.properties.map(({ name, meaning }) => {
      const shortcuts = shortcutsRestingOn(model, name);
      if (shortcuts.length === 0) return [name, meaning];
      const rests = dependencyText(shortcuts);
      if (meaning === "") return [name, capital(rests)];
      return [name, /[.!?]$/.test(meaning) ? `${meaning} ${capital(rests)}.` : `${meaning}; ${rests}`];
    }),
  );
}

export function declaredBy(model: Model): DeclaredModel {
  const { frontEnd } = model;
  return {
    idSets: model.idSets.map((set) => ({
      name: set.name,
      ordered: set.ordered,
      members: membersOf(set).map(nameOfId),
    })),
    variables: model.variables
      .filter((one) => !model.monitors.has(one))
      .map(({ name, role, printedFor }) => ({
        name,
        role,
        owners: printedFor.map((set) => set.name),
      })),
    actions: model.actions.map(({ name, fault, meaning, isOptional, location, ...action }) => ({
      name,
      fault: fault !== null,
      ...(meaning === "" ? {} : { meaning }),
      ...(isOptional && { isOptional }),
      ...((action.isStandardFault === true || action.transport !== null) && { isBuiltIn: true as const }),
      ...((action.namesBudget || mayEndOutage(kindOf({ name, fault }))) && { needsBudget: true as const }),
      ...(action.receive?.type === null && { takesAnyMessage: true as const }),
      location,
    })),
    properties: byName(model.properties).map(({ name, kind, isGuarantee, meaning, location }) => ({
      name,
      kind,
      ...(isGuarantee && { isGuarantee }),
      meaning,
      location,
    })),
    ...(model.driverHooks && {
      library: {
        ...model.driverHooks.variables,
        histories: model.variables.filter(({ role }) => role === "history").map(({ name }) => name),
      },
    }),
    ...(frontEnd && {
      notation: {
        modelValues: frontEnd.modelValues,
        ...(frontEnd.hasSeveralNetworks() && { hasSeveralNetworks: true as const }),
      },
      ...(frontEnd.subformulas.initial && { initial: frontEnd.subformulas.initial }),
      idSets: frontEnd.idSets,
      variables: frontEnd.variables.map(({ name, owners }) => ({
        name,
        role: owners.length === 0 ? "cell" : "perNode",
        owners,
      })),
    }),
  };
}

/** Names the parameters that are "any", apart from faults. */
function unlimitedParameters(
  spec: LoadedFile["spec"],
  values: RunInfo["parameters"],
): { parameters: string[]; roundsMax: number } {
  const all = plainIntegers(spec.parameters).filter(([name]) => values[name] === ANY);
  return { parameters: all.map(([name]) => name), roundsMax: Math.min(...all.map(([, { max }]) => max)) };
}
