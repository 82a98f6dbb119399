/** The data of a Model. The package's types omit the members that are marked internal, but keep those that a release had. */

import type { Doubt } from "../doubts.ts";
import { RuleError } from "../errors.ts";
import type { AppliedFault } from "../faults/applied.ts";
import type { Clocks, Environment, OwnVariable } from "../faults/environment.ts";
import type { StandardFaultName } from "../faults/index.ts";
import { kindOf } from "../faults/kinds.ts";
import type { Outages } from "../faults/outages.ts";
import { Scoped } from "../scoped.ts";
import { isByName, type PropertySelection, selectedAmong } from "../selection.ts";
import type { IgnoreOff } from "../state/ignoring.ts";
import type { Outcome, State } from "../state/state.ts";
import type { StateVariable } from "../state/state-variable.ts";
import type { Bound } from "../state/variables.ts";
import type { IdSet } from "../values/ids.ts";
import { OwnNames, unqualified } from "../variants/own-names.ts";
import { Arrangements } from "./arrange.ts";
import type {
  ActionDefinition,
  FairnessDefinition,
  IgnoreDefinition,
  PredicateDefinition,
  PreservedDefinition,
  PropertyDefinition,
  RoundsDefinition,
  ShortcutDefinition,
} from "./definitions.ts";
import type { FrontEnd } from "./front-end.ts";
import type { DriverHooks } from "./implementation.ts";
import type { LookaheadAnswers } from "./lookahead.ts";

/** Bookkeeping that is needed only while a model is declared. */
class Building {
  /** Set when the spec's model function has returned. */
  isSealed = false;
  /** Set when the model is complete, including the faults, which are declared last. */
  isOver = false;
  /** Whether a fault can erase a node's memory, which makes the `m.ignore` rules unsafe. */
  forgets = false;
  readonly feature = new Scoped<string | null>(null);
  readonly owned: OwnVariable[] = [];
  /** The id set of each id's name, and whether the spec chose that name. */
  readonly members = new Map<string, { readonly set: string; readonly isNamed: boolean }>();
  /** The names that have been declared. Searching the lists instead would take quadratic time. */
  readonly names = {
    actions: new Set<string>(),
    properties: new Set<string>(),
    variables: new Set<string>(),
  };
  clocks: Clocks | null = null;
  /** The arguments and the result of `m.faults()`; null until it is called. */
  faults: { nodes: IdSet; limits: Map<StandardFaultName, number>; environment: Environment } | null = null;
}

export class Declarations {
  /** Only for the engine. */
  readonly idSets: IdSet[] = [];
  /** @internal */
  readonly variables: StateVariable[] = [];
  /** The history variables of `m.linearizable`, which traces do not show. @internal */
  readonly monitors = new Set<StateVariable>();
  /** For each monitor: a test of whether appending to it calls no code of the spec. @internal */
  readonly isBuiltInMonitor = new Map<StateVariable, () => boolean>();
  /** Only for the engine. */
  readonly bounds: Bound[] = [];
  /** Only for the engine. */
  readonly actions: ActionDefinition[] = [];
  /** Only for the engine. */
  readonly properties: PropertyDefinition[] = [];
  /** @internal */
  readonly shortcutPremises: ShortcutDefinition[] = [];
  /** The shortcuts for which `m.reduces()` returns false. @internal */
  readonly shortcutsOff = new Set<string>();
  /** For some of these shortcuts: how the user can switch them on. @internal */
  readonly shortcutRemedies = new Map<string, string>();
  /** The shortcuts for which `m.reduces()` returns true, each with the way to switch it off. @internal */
  readonly shortcutsOn = new Map<string, string | null>();
  /** The names in the parameter `shortcuts-off`. @internal */
  readonly switchedOff = new Set<string>();
  /** The names of `m.simplifies()`. @internal */
  readonly simplifications = new Set<string>();
  /** A sentence for each shortcut that the spec has explained. @internal */
  readonly shortcutMeanings = new Map<string, string>();
  /** The limits of `m.limit()`, by name. They are no part of a stored search. @internal */
  readonly declaredLimits = new Map<string, { readonly limit: number; readonly mayCutOff: boolean }>();
  /** @internal */
  readonly preserved: PreservedDefinition[] = [];
  /** The shortcuts that the spec has passed to `m.replaysWith`, with its answers. @internal */
  readonly replayShortcuts = new Map<string, boolean>();
  /** The value of the parameter `model-of`. @internal */
  modelOf: string | null = null;
  /** The releases that the spec has passed to `m.isModelOf`. @internal */
  readonly formerModels = new Set<string>();
  /** The claims of `m.assume()`. @internal */
  readonly assumed: string[] = [];
  /** The doubts that follow from the declarations alone, such as those of `m.note()`. @internal */
  readonly notes: Doubt[] = [];
  /** The doubts of `m.noteIfUnused()`. @internal */
  readonly notesIfUnused: Doubt[] = [];
  /** Only for the engine. */
  readonly constraints: PredicateDefinition[] = [];
  /** Only for the engine. */
  readonly finals: PredicateDefinition[] = [];
  /** @internal */
  readonly fairness: FairnessDefinition[] = [];
  /** Only for the engine. */
  readonly initializers: ((state: State) => Outcome)[] = [];
  /** @internal */
  readonly ignores: IgnoreDefinition[] = [];
  /** The networks that have an `m.ignore()` without a test. @internal */
  readonly learnedNetworks = new Set<StateVariable>();
  /** The networks on which this check disables `m.ignore()`. @internal */
  readonly ignoreOff: IgnoreOff[] = [];
  /** Null unless the spec calls `m.rounds()`. @internal */
  roundsDefinition: RoundsDefinition | null = null;
  /** The steps of `m.startAfter()`. @internal */
  readonly givenSteps: string[] = [];
  /** The id sets that `m.initial()` callbacks passed to `arrange`. Filled as initial states are computed. @internal */
  readonly arrangedSets = new Set<IdSet>();
  /** @internal */
  readonly arrangements = new Arrangements(this.idSets, this.arrangedSets);
  /** Whether the spec calls `m.initial()`. @internal */
  hasInitial = false;
  /** Whether a function without ranges can take more arguments than its states (../unranged.ts). @internal */
  hasExtraParameters = false;
  /** Null unless the spec calls `m.implementation()`. @internal */
  driverHooks: DriverHooks | null = null;
  /** Null unless the spec is written in TLA+. @internal */
  frontEnd: FrontEnd | null = null;
  /** @internal */
  readonly appliedFaults: AppliedFault[] = [];
  /** The budgets of the faults that may happen any number of times. They are not among `variables`. @internal */
  readonly unlimitedBudgets: StateVariable[] = [];
  /** Whether a parameter other than a fault is "any". @internal */
  hasUnlimitedParameter = false;
  /** Whether such a parameter lifts an `m.bound`, or may lift a limit that the spec tests itself. @internal */
  hasUnlimitedBound = false;
  /** Null unless the model has rounds, and crashes, pauses or partitions that a search may erase. @internal */
  outages: Outages | null = null;
  /** @internal */
  slotCount = 0;
  /**
   * Whether the spec read the order of interchangeable ids while it declared the model. If so, any function of the spec
   * may single out an id, even if that function reads no order when it is evaluated. @internal
   */
  picksByOrder = false;
  /** @internal */
  readonly building = new Building();
  /** @internal */
  readonly naming: OwnNames = new OwnNames((key) => this.lookahead("isTaken", key));

  /** Answers questions such as `m.hasProperty()` from the declarations so far. @internal */
  readonly declared: LookaheadAnswers = (question, name) => {
    switch (question) {
      case "hasProperty":
        return this.properties.some(
          (one) => one.name === name && (one.kind === "invariant" || one.kind === "step"),
        );
      case "hasFault":
        return (
          (this.building.faults?.limits.get(name as StandardFaultName) ?? 0) > 0 ||
          this.unlimitedBudgets.some((budget) => unqualified(budget.name) === name) ||
          this.variables.some(
            (variable) => variable.fault && unqualified(variable.name) === name && variable.limit > 0,
          )
        );
      case "hasFaultAction":
        return this.actions.some((action) => action.transport === null && kindOf(action) === name);
      case "isSeen":
        return this.properties.some(({ sees = {} }) => Object.hasOwn(sees, name));
      case "isTaken":
        return this.naming.isTaken(name);
    }
  };

  /** Answers these questions as the finished model would (lookahead.ts). @internal */
  lookahead: LookaheadAnswers = this.declared;

  /** Returns the selected and required properties, and those that a shortcut rests on. Only its name selects a warning. @internal */
  checkedProperties(selected: PropertySelection): readonly PropertyDefinition[] {
    if (selected === null) return this.properties.filter(({ isWarning }) => !isWarning);
    const asked = selectedAmong(this.properties, selected).filter(
      ({ isWarning }) => !isWarning || isByName(selected),
    );
    const needed = [
      ...asked.map(({ name }) => name),
      ...this.shortcutPremises.flatMap(({ restsOn }) => restsOn),
    ];
    return this.properties.filter(({ name, isRequired }) => isRequired || needed.includes(name));
  }
}

/** Throws if the model is already complete, which means that an action or property is trying to declare something. */
export function expectDeclaring(model: Declarations, what: string): void {
  if (model.building.isOver)
    throw new RuleError(`declares ${what} inside an action or property; declare it in model(m, p)`);
}

/** Returns `name` for a fault's variable or action, with a suffix if the spec already uses that name. */
export function freeName(model: Declarations, name: string): string {
  const named = [...model.variables, ...model.unlimitedBudgets, ...model.bounds, ...model.actions];
  const isTaken = named.some((one) => one.name === name);
  return isTaken ? freeName(model, `${name} fault`) : name;
}
