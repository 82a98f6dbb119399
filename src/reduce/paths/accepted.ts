/**
 * The declarations that the search by paths accepts. Each table lists every member of a type, so the compiler demands a
 * decision about a new feature or option. The conditions that only an evaluation can show are tested where they are used.
 */
import type { SourceLocation } from "../../spec/call-site.ts";
import type { Declarations } from "../../spec/model/declarations.ts";
import { type ActionDefinition, isTemporal, type PropertyDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import type { PropertySelection } from "../../spec/selection.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { Unfit } from "./obstacles.ts";
import { WITHOUT_OUTAGES } from "./outages.ts";

/** Either the search accepts every value of a member, or the member must be empty, because it stands for this feature. */
type Row = typeof ACCEPTED | { readonly refuses: string; readonly remedy?: string };
const ACCEPTED = "accepted";

/** Only a step property has `sees`, and only for its actions are there `seenArguments` and `stutteringRules`. */
const SEES = { refuses: "the option sees", remedy: "Skip the property that has it" };
const MONITOR = { refuses: "m.linearizable", remedy: "State the guarantee as an invariant" };
const TLA = { refuses: "a construct of TLA+" };

const OF_MODEL: Readonly<Record<keyof Declarations, Row>> = {
  idSets: ACCEPTED,
  variables: ACCEPTED,
  slotCount: ACCEPTED,
  bounds: ACCEPTED,
  actions: ACCEPTED,
  properties: ACCEPTED,
  checkedProperties: ACCEPTED,
  constraints: ACCEPTED,
  initializers: ACCEPTED,
  hasInitial: ACCEPTED,
  arrangedSets: ACCEPTED,
  arrangements: ACCEPTED,
  picksByOrder: ACCEPTED,
  appliedFaults: ACCEPTED,
  unlimitedBudgets: ACCEPTED,
  // The search keeps all messages, and only tests these claims.
  ignores: ACCEPTED,
  learnedNetworks: ACCEPTED,
  ignoreOff: ACCEPTED,
  // These serve deadlocks, temporal properties and the search by rounds.
  finals: ACCEPTED,
  fairness: ACCEPTED,
  roundsDefinition: ACCEPTED,
  // These are settled when the model is declared, or are used outside the search.
  shortcutPremises: ACCEPTED,
  shortcutsOff: ACCEPTED,
  shortcutRemedies: ACCEPTED,
  shortcutsOn: ACCEPTED,
  switchedOff: ACCEPTED,
  simplifications: ACCEPTED,
  preserved: ACCEPTED,
  replayShortcuts: ACCEPTED,
  modelOf: ACCEPTED,
  formerModels: ACCEPTED,
  assumed: ACCEPTED,
  shortcutMeanings: ACCEPTED,
  declaredLimits: ACCEPTED,
  notes: ACCEPTED,
  notesIfUnused: ACCEPTED,
  hasExtraParameters: ACCEPTED,
  hasUnlimitedParameter: ACCEPTED,
  hasUnlimitedBound: ACCEPTED,
  building: ACCEPTED,
  naming: ACCEPTED,
  declared: ACCEPTED,
  lookahead: ACCEPTED,
  monitors: MONITOR,
  isBuiltInMonitor: MONITOR,
  givenSteps: { refuses: "m.startAfter", remedy: "Give the initial values directly" },
  driverHooks: { refuses: "a real library" },
  frontEnd: TLA,
  // outages.ts has the conditions.
  outages: ACCEPTED,
};

const OF_ACTION: Readonly<Record<keyof ActionDefinition, Row>> = {
  name: ACCEPTED,
  ordinal: ACCEPTED,
  bindings: ACCEPTED,
  computed: ACCEPTED,
  receive: ACCEPTED,
  fault: ACCEPTED,
  meaning: ACCEPTED,
  isOptional: ACCEPTED,
  feature: ACCEPTED,
  transport: ACCEPTED,
  isStandardFault: ACCEPTED,
  by: ACCEPTED,
  isReadOnly: ACCEPTED,
  namesBudget: ACCEPTED,
  run: ACCEPTED,
  call: ACCEPTED,
  forChoice: ACCEPTED,
  location: ACCEPTED,
  members: { refuses: "a split variable" },
  seenArguments: SEES,
  isHindered: ACCEPTED,
  withoutFaults: ACCEPTED,
};

const OF_PROPERTY: Readonly<Record<keyof PropertyDefinition, Row>> = {
  name: ACCEPTED,
  kind: ACCEPTED,
  ordinal: ACCEPTED,
  bindings: ACCEPTED,
  test: ACCEPTED,
  step: ACCEPTED,
  premise: ACCEPTED,
  whyVacuous: ACCEPTED,
  except: ACCEPTED,
  exceptFaults: ACCEPTED,
  only: ACCEPTED,
  feature: ACCEPTED,
  expected: ACCEPTED,
  call: ACCEPTED,
  explain: ACCEPTED,
  explanation: ACCEPTED,
  hidden: ACCEPTED,
  isGuarantee: ACCEPTED,
  isRequired: ACCEPTED,
  meaning: ACCEPTED,
  location: ACCEPTED,
  sees: SEES,
  stuttering: SEES,
  stutteringRules: SEES,
  isWarning: { refuses: "a real library" },
  isInitial: TLA,
  primedSlots: TLA,
  role: TLA,
  decide: TLA,
  isSafety: TLA,
  refusal: TLA,
};

/** Each step property needs a bit in the label of a step. */
const STEP_PROPERTIES_MAX = 31;

/** The standard faults that change only one node, or only a network. */
const FAULTS: readonly ActionDefinition["fault"][] = ["restart", "amnesia", "loss", "duplication"];

/** Returns why the declarations of a model rule the search by paths out, or null. */
export function whyNoPaths(model: Model, selected: PropertySelection): Unfit | null {
  const checked = model.checkedProperties(selected);
  const stepCount = checked.filter(({ kind }) => kind === "step").length;
  const refusals = [
    refusedIn(model, OF_MODEL, [...model.monitors][0]?.place),
    refusedOutages(model),
    ...model.actions.map(
      (action) => refusedIn(action, OF_ACTION, action.location) ?? refusedFault(action, model),
    ),
    ...checked.map((one) => (isTemporal(one.kind) ? null : refusedIn(one, OF_PROPERTY, one.location))),
    ...model.variables.map(refusedVariable),
    stepCount > STEP_PROPERTIES_MAX
      ? refusal(`over ${STEP_PROPERTIES_MAX} step properties`, "Skip some")
      : null,
  ];
  return refusals.find((found) => found !== null) ?? null;
}

function refusal(feature: string, remedy?: string, location?: SourceLocation | null): Unfit {
  return new Unfit(`the spec has ${feature}`, remedy, location);
}

function refusedIn<Declared extends object>(
  declared: Declared,
  rows: Readonly<Partial<Record<keyof Declared, Row>>>,
  location: SourceLocation | null | undefined,
): Unfit | null {
  for (const [member, row] of Object.entries(rows) as [keyof Declared, Row][])
    if (row !== ACCEPTED && !isEmpty(declared[member])) return refusal(row.refuses, row.remedy, location);
  return null;
}

function isEmpty(value: unknown): boolean {
  if (value instanceof Set || value instanceof Map) return value.size === 0;
  return Array.isArray(value) ? value.length === 0 : value === null || value === undefined;
}

function refusedOutages(model: Model): Unfit | null {
  const { outages, actions } = model;
  if (outages?.areNamedIn(model))
    return refusal("a step property for a crash, a pause or a partition", WITHOUT_OUTAGES);
  const hinders = outages === null && actions.some(({ withoutFaults }) => withoutFaults !== undefined);
  return hinders
    ? refusal("a fault that stops a node or cuts a link", "Check that fault in a smaller size")
    : null;
}

function refusedFault(
  { isStandardFault, fault, name, ordinal }: ActionDefinition,
  { outages }: Model,
): Unfit | null {
  const isAccepted = !isStandardFault || FAULTS.includes(fault) || outages?.actions.includes(ordinal);
  return isAccepted ? null : refusal(`the fault ${name}`, "Check that fault in a smaller size");
}

function refusedVariable({ role, takesEvents, name, place }: StateVariable): Unfit | null {
  return takesEvents && role !== "history"
    ? refusal(`an m.change of ${name}`, "Use s.update instead", place)
    : null;
}
