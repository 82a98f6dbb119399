/**
 * The declarations that the search by paths accepts. Each table lists every member of a type, so the compiler demands a
 * decision about a new feature or option. The conditions that only an evaluation can show are tested where they are used.
 */
import type { Declarations } from "../../spec/model/declarations.ts";
import { type ActionDefinition, isTemporal, type PropertyDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import type { PropertySelection } from "../../spec/selection.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";

/** Either the search accepts every value of a member, or the member must be empty, because it stands for this feature. */
type Row = typeof ACCEPTED | { readonly refuses: string };
const ACCEPTED = "accepted";

/** Only a step property has `sees`, and only for its actions are there `seenArguments` and `stutteringRules`. */
const SEES = { refuses: "the option sees" };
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
  monitors: { refuses: "m.linearizable" },
  isBuiltInMonitor: { refuses: "m.linearizable" },
  givenSteps: { refuses: "m.startAfter" },
  driverHooks: { refuses: "a real library" },
  frontEnd: TLA,
  outages: { refuses: "crashes, pauses or partitions" },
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
  location: ACCEPTED,
  members: { refuses: "a split variable" },
  seenArguments: SEES,
  isHindered: ACCEPTED,
  withoutFaults: { refuses: "a fault that stops a node or cuts a link" },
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
export function whyNoPaths(model: Model, selected: PropertySelection): string | null {
  const checked = model.checkedProperties(selected);
  const feature = [
    refusedIn(model, OF_MODEL),
    ...model.actions.map((action) => refusedIn(action, OF_ACTION) ?? refusedFault(action)),
    ...checked.map((property) => (isTemporal(property.kind) ? null : refusedIn(property, OF_PROPERTY))),
    ...model.variables.map(refusedVariable),
  ].find((found) => found !== null);
  if (feature !== undefined) return `the spec has ${feature}`;
  const stepCount = checked.filter(({ kind }) => kind === "step").length;
  return stepCount > STEP_PROPERTIES_MAX ? `the spec has over ${STEP_PROPERTIES_MAX} step properties` : null;
}

function refusedIn<Declared extends object>(
  declared: Declared,
  rows: Readonly<Partial<Record<keyof Declared, Row>>>,
): string | null {
  for (const [member, row] of Object.entries(rows) as [keyof Declared, Row][])
    if (row !== ACCEPTED && !isEmpty(declared[member])) return row.refuses;
  return null;
}

function isEmpty(value: unknown): boolean {
  if (value instanceof Set || value instanceof Map) return value.size === 0;
  return Array.isArray(value) ? value.length === 0 : value === null || value === undefined;
}

function refusedFault({ isStandardFault, fault, name }: ActionDefinition): string | null {
  return isStandardFault && !FAULTS.includes(fault) ? `the fault ${name}` : null;
}

function refusedVariable({ role, takesEvents, name }: StateVariable): string | null {
  return takesEvents && role !== "history" ? `an m.change of ${name}` : null;
}
