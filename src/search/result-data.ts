/** Builds the outcomes of a finished search from the workers' counters and findings. Runs in the serial section. */

import type { Engine } from "../engine/engine.ts";
import { specWarningsIn, VALUES_MAX } from "../engine/evaluation/spec-warnings.ts";
import { handlesMessages, needsMessages, off, reducedNetworks } from "../engine/ignore/ignore-off.ts";
import { FIRST_ATTEMPT } from "../engine/ignore/learner.ts";
import type { PathCounts } from "../engine/objections/paths.ts";
import type { Check } from "../engine/properties/check.ts";
import { STOP, stopTraits } from "../engine/stop.ts";
import { CONTROL, coverageOf, STATS, total } from "../engine/store/memory.ts";
import { needsStuckRule } from "../engine/stuck/stuck-rule.ts";
import type { AuditedShare } from "../sanitizer/audit/audit-plan.ts";
import { type ActionDefinition, isTemporal } from "../spec/model/definitions.ts";
import { appliedView } from "../spec/model/front-end.ts";
import type { Model } from "../spec/model/model.ts";
import { stutteringRule } from "../spec/model/stuttering.ts";
import type { StateVariable } from "../spec/state/state-variable.ts";
import { AUDIT } from "./audit/control.ts";
import { BFS } from "./bfs/control.ts";
import { CONSTRAINT_BIT } from "./liveness/fair-steps.ts";
import type { RelaxedRounds } from "./methods/relaxed.ts";
import { sampleOf } from "./methods/search-kind.ts";
import type { SearchOptions } from "./options.ts";
import type {
  BoundResult,
  PropertyResult,
  SearchFailure,
  SearchResult,
  StateCounts,
  UntracedViolation,
} from "./result.ts";
import type { Undecided } from "./stopped.ts";
import { STUCK } from "./stuck/control.ts";
import { noteCuttingConstraints, noteUntested } from "./untested.ts";

/** A variable is reported as slow if it has at least this many values, and at least one value per ten states. */
const SLOW_VALUES_MIN = 20_000;
const STATES_PER_SLOW_VALUE = 10;

/** A function that reads a whole split collection is reported as slow only after at least this many evaluations. */
const SLOW_EVALUATIONS_MIN = 5000;

/** The fields that the main thread copies into the SearchResult, unless they are empty. */
type CopiedFields = Required<
  Pick<SearchResult, "levels" | "properties" | "bounds" | "reached" | "symmetry" | "whyNever">
> &
  Required<Pick<SearchResult, "slowVariables" | "crowdedVariables" | "splitVariables" | "wholeReaders">> &
  Pick<
    SearchResult,
    "assumed" | "census" | "ignoreLearned" | "inOrder" | "isDepthFirst" | "obstacles" | "specWarnings"
  > &
  Pick<SearchResult, "unwritten">;

/** The data that the serial section sends to the main thread. */
export interface SearchData extends StateCounts, CopiedFields {
  readonly stop: number;
  /** Names the variables that kept growing, if a limit ended the search; see bfs/unbounded.ts. */
  readonly growing: string;
  /** See `SearchResult.excused`. */
  readonly excused: number;
  /** See `SearchResult.mayBeStuck`. */
  readonly mayBeStuck: boolean;
  readonly undecided: readonly Undecided[];
  readonly actions: Record<string, { enabled: number; generated: number }>;
  readonly storedBytes: number;
  readonly isOnDisk: boolean;
  /** Null if the audit is off. */
  readonly audit: AuditedShare | null;
  /** The number of states that the cross-check tested; null if it did not run. */
  readonly crossChecked: number | null;
  readonly isTla: boolean;
  readonly ties: { seen: number; tried: number };
  readonly isSampled: boolean;
  /** The networks whose `m.ignore` the audit had not finished checking when the search had to stop. */
  readonly unshown: readonly string[];
  readonly walkCount?: number;
  /** Set if a reduced search has applied `m.rounds`. */
  readonly hasRounds?: true;
  readonly relaxed?: RelaxedRounds;
  readonly paths?: PathCounts;
  readonly hasFindings: boolean;
  /** Whether the first finding is the error of an action. */
  readonly isErrorFirst: boolean;
  readonly untraced?: readonly UntracedViolation[];
  readonly failure?: SearchFailure;
}

/** Verdicts by priority, highest first. A TLA+ formula gets the verdict of highest priority among its conjuncts. */
const PASSED_ON: readonly PropertyResult["verdict"][] = ["violated", "undecided", "vacuous"];

/** Merges the results of the conjuncts of each TLA+ formula. They share its name. The last conjunct supplies `kind`. */
function joinedByName(results: readonly PropertyResult[]): PropertyResult[] {
  const joined = new Map<string, PropertyResult>();
  for (const result of results) {
    const both = [result, joined.get(result.name) ?? result];
    const [worst = result] = PASSED_ON.flatMap((verdict) => both.filter((one) => one.verdict === verdict));
    joined.set(result.name, { ...worst, kind: result.kind });
  }
  return [...joined.values()];
}

/** Adds the limits of `m.limit`. A constraint of the same name gets its value, and a budget counts as reached. */
function withDeclaredLimits(observed: readonly BoundResult[], { declaredLimits }: Model): BoundResult[] {
  const all = [...observed];
  for (const [name, { limit, mayCutOff }] of declaredLimits) {
    const at = all.findIndex((one) => one.name === name && (one.limit ?? limit) === limit);
    if (at < 0) all.push({ name, kind: "bound", limit, hit: mayCutOff, isDeclared: true });
    else all[at] = { ...all[at], limit, hit: all[at].hit || mayCutOff, isDeclared: true };
  }
  return all;
}

/** Merges the conjuncts of each TLA+ constraint. They share its name. The constraint is hit if any conjunct is. */
function joinedBounds(bounds: readonly BoundResult[]): BoundResult[] {
  return [...new Map([...bounds, ...bounds.filter(({ hit }) => hit)].map((one) => [one.name, one])).values()];
}

export function constraintBound(name: string, hit = true): BoundResult {
  return { name, kind: "constraint", limit: null, hit };
}

/** The kinds of evaluation that may have run without leaving a record in this engine: in the ordered search, or on Spark. */
type Unseen = "nothing" | "checks" | "checks and actions";

export class ResultData {
  readonly #engine: Engine;
  readonly #options: SearchOptions;
  readonly #unseen: Unseen;

  constructor(engine: Engine, options: SearchOptions, unseen: Unseen = "nothing") {
    this.#engine = engine;
    this.#options = options;
    this.#unseen = unseen;
  }

  total(at: number): number {
    return total(this.#engine.memory, at);
  }

  outcomes(
    given: Pick<SearchData, "growing" | "storedBytes" | "isOnDisk" | "audit" | "crossChecked">,
  ): SearchData {
    const { model, memory, parts, transitions, checks, findings, space, values, wholeReads } = this.#engine;
    const { control, levels } = memory;
    const distinct = this.total(STATS.distinct);
    let depth = control[CONTROL.levelCount] - 1;
    if (depth > 0 && levels[2 * depth + 1] === 0) depth--;
    const isDecided = control[STUCK.isDecided] === 1;
    const mustEnd = isDecided && control[STUCK.needsOnlyStep] === 0;
    const actionNames = model.actions.map(({ name }) => name);
    const networks = [...model.learnedNetworks].map(({ name }) => name);
    const { rounds, keptTypes } = this.#options.plan.learned ?? FIRST_ATTEMPT;
    if (this.stop === STOP.none && findings.violations().length === 0) noteCuttingConstraints(this.#engine);
    return {
      stop: this.stop,
      ...given,
      generated: this.total(STATS.generated),
      distinct,
      queued: distinct - this.total(STATS.expanded),
      boundTerminal: this.total(STATS.boundTerminal),
      excused: mustEnd ? control[STUCK.excusedCount] : this.total(STATS.excused),
      mayBeStuck: this.#options.deadlock && needsStuckRule(model) && !isDecided,
      depth,
      levels: Array.from({ length: depth + 1 }, (_, at) => levels[2 * at + 1]),
      properties: joinedByName(this.#properties()),
      bounds: model.frontEnd === null ? this.#bounds() : joinedBounds(this.#bounds()),
      undecided: this.#undecided(),
      reached: checks.all
        .filter((check) => check.kind === "reachable" && check.property!.expected)
        .map((check) => ({ property: check.name, steps: findings.seenAt(check) })),
      actions: coverageOf(memory, actionNames),
      symmetry: parts.names.sets.map((set) => set.name),
      specWarnings:
        model.frontEnd !== null
          ? model.frontEnd.slips.remarksOf(findings.slips).map((remark) => ({ kind: "field", ...remark }))
          : specWarningsIn(
              values.declared,
              (variable) => parts.valuesOf(variable.ordinal, VALUES_MAX),
              (variable) => transitions.groups.isRead(variable),
            ),
      whyNever: model.frontEnd === null ? this.#whyNever() : {},
      // Networks are left out, because a new network value is cheap: it needs no evaluation of the spec.
      slowVariables: this.#withManyValues(({ rules }) => rules === null),
      crowdedVariables: this.#withManyValues(({ isBucket, owners }) => isBucket && owners.length === 0),
      wholeReaders: wholeReads.readers(Math.max(SLOW_EVALUATIONS_MIN, distinct / STATES_PER_SLOW_VALUE)),
      splitVariables: model.variables
        .filter(({ firstSlot }) => values.isSplitAt(firstSlot))
        .map(({ name }) => name),
      isTla: this.#engine.model.frontEnd !== null,
      ties: { seen: space.canonicalizer.tiesSeen, tried: space.canonicalizer.ordersTried },
      isSampled: this.isSampled,
      hasFindings: findings.violations().length > 0,
      isErrorFirst: findings.violations()[0]?.kind === "action-error",
      untraced: this.#untraced(),
      unshown: control[AUDIT.unshown] === 0 ? [] : reducedNetworks(model).map(({ name }) => name),
      ...(networks.length > 0 && { ignoreLearned: { networks, rounds, keptTypes } }),
      ...(model.driverHooks && { assumed: model.driverHooks.assumed() }),
      ...(this.isUnverified && { properties: [], reached: [], hasFindings: false }),
    };
  }

  /** Whether a learned `m.ignore` may have dropped a message that matters. No finding of the search is then reported. */
  get isUnverified(): boolean {
    const { model, memory } = this.#engine;
    return model.learnedNetworks.size > 0 && memory.control[AUDIT.unshown] !== 0;
  }

  /** Throws an objection if a step property may be vacuous only because a learned `m.ignore` dropped messages. */
  expectRealVacuity(): void {
    const { model } = this.#engine;
    for (const { name, kind, verdict } of this.#properties()) {
      if (kind !== "step" || verdict !== "vacuous") continue;
      const { except } = model.properties.find((one) => one.name === name)!;
      for (const network of model.learnedNetworks)
        if (model.actions.some((one) => !except.includes(one.name) && handlesMessages(one, network)))
          throw needsMessages(off([network], `step property ${name} would be vacuous`, name));
    }
  }

  /** Returns the names of the selected variables that have enough values to make the search slow. */
  #withManyValues(isAsked: (variable: StateVariable) => boolean): string[] {
    const { model, parts } = this.#engine;
    if (model.frontEnd !== null) return [];
    const least = Math.max(SLOW_VALUES_MIN, this.total(STATS.distinct) / STATES_PER_SLOW_VALUE);
    const slow = model.variables.filter(
      (variable) => isAsked(variable) && parts.countOf(variable.ordinal) >= least,
    );
    return [...new Set(slow.map(({ name }) => name))];
  }

  /** Why the search ended early; see STOP. This includes an interrupt that came while traces were built. */
  get stop(): number {
    const { control } = this.#engine.memory;
    const stop = control[CONTROL.stoppedBy] || control[CONTROL.interrupt];
    const isOpen = this.#options.keepGoing || this.#engine.findings.violations().length === 0;
    if ((stop === STOP.none || stop === STOP.depth) && isOpen && this.isSampled) return STOP.sample;
    return stop === STOP.none && isOpen && this.#undecided().length > 0 ? STOP.bounds : stop;
  }

  /** Returns the temporal properties that hold only because of bounds. */
  #undecided(): Undecided[] {
    const { model, checks, findings, transitions } = this.#engine;
    return checks.all.flatMap((check) => {
      const decision = findings.decisionOf(check);
      if (decision?.verdict !== "undecided") return [];
      const { refusedBy } = decision;
      const bounds = transitions.boundNames.filter((name) => (refusedBy & transitions.boundBit(name)) !== 0);
      if ((refusedBy & CONSTRAINT_BIT) !== 0) bounds.push(...model.constraints.map(({ name }) => name));
      return [{ property: check.name, bounds }];
    });
  }

  /** Whether sampling has skipped states of an expanded level. */
  get isSampled(): boolean {
    if (this.#options.task?.name === "guided") return true;
    const { control, levels } = this.#engine.memory;
    const width = sampleOf(this.#options)?.width ?? Number.POSITIVE_INFINITY;
    for (let depth = 0; depth < control[CONTROL.levelCount] - 1; depth++)
      if (levels[2 * depth + 1] > width) return true;
    return false;
  }

  /** Without `keepGoing`, only the first finding gets a trace. Returns the violated TLA+ properties among the others. */
  #untraced(): UntracedViolation[] {
    const { model, findings } = this.#engine;
    if (model.frontEnd === null || this.#options.keepGoing) return [];
    return findings
      .violations()
      .slice(1)
      .filter(({ kind }) => kind === "invariant" || kind === "step" || kind === "temporal")
      .map(({ kind, name, length, check }) => ({
        kind,
        property: name,
        steps: length,
        ...(check?.property?.isInitial && { isInitial: true }),
      }));
  }

  #properties(): PropertyResult[] {
    const { model, memory, checks, findings } = this.#engine;
    const violations = findings.violations();
    // An action may have the name of a property.
    const ofProperties = violations.filter(({ kind }) => kind !== "action-error" && kind !== "deadlock");
    const violated = new Set(ofProperties.map((finding) => finding.name));
    const { control, levels } = memory;
    // A temporal violation does not imply that all levels were expanded, because a partial check may find it.
    const wasAllExpanded =
      violations.every(({ kind }) => kind === "temporal") &&
      levels[2 * control[CONTROL.levelCount] - 1] === 0;
    // If a shortcut relies on a violated property, it may have skipped states, so no other property is proved.
    const isGrounded = !model.shortcutPremises.some(({ restsOn }) =>
      restsOn.some((name) => violated.has(name)),
    );
    const complete =
      isGrounded &&
      stopTraits(this.stop).saw === "all" &&
      (this.#options.keepGoing || violations.length === 0 || wasAllExpanded);
    const premises = new Map<string, Check>();
    for (const check of checks.all) if (check.kind === "premise") premises.set(check.name, check);
    return checks.all
      .filter((check) => check.property !== null && check.kind !== "premise")
      .map((check) => {
        const kind = check.kind as PropertyResult["kind"];
        const premise = premises.get(check.name);
        const isAsked = premise === undefined || findings.seenAt(premise) !== null;
        const reason = this.#neverAsked(check);
        let verdict: PropertyResult["verdict"] = complete ? "holds" : "undecided";
        if (violated.has(check.name)) verdict = "violated";
        else if (kind === "reachable") {
          if (!check.property!.expected) verdict = "not-checked";
          else if (findings.seenAt(check) !== null) verdict = "reached";
          else if (complete) verdict = "unreached";
        } else if (isTemporal(kind))
          verdict = (isGrounded && findings.decisionOf(check)?.verdict) || "undecided";
        else if (complete && (!isAsked || reason !== null)) verdict = "vacuous";
        if (verdict === "holds" && this.#unseen === "nothing" && !this.isUnverified)
          noteUntested(this.#engine, check);
        const why = verdict === "vacuous" ? (reason ?? check.property!.whyVacuous ?? null) : null;
        const isInitial = model.properties.every((one) => one.name !== check.name || one.isInitial);
        return {
          name: check.name,
          kind,
          verdict,
          ...(why === null ? {} : { why }),
          ...(isInitial ? { isInitial } : {}),
        };
      });
  }

  /** Returns the reason why a property is vacuous regardless of its predicate, e.g. an empty range; else null. */
  #neverAsked(check: Check): string | null {
    if (check.kind === "temporal")
      return "no explored behaviour satisfies the fairness conditions of the specification";
    const empty = check.property!.bindings.find(({ values }) => values.length === 0);
    if (empty !== undefined) return `its parameter ${empty.name} has no possible values`;
    if (check.kind !== "step") return null;
    const { model, transitions } = this.#engine;
    const made = model.actions.filter(
      ({ ordinal }) => !check.except.has(ordinal) && this.total(STATS.first + 2 * ordinal + 1) > 0,
    );
    if (made.length === 0) return "the property applies only to actions that are never taken";
    const isChecked = (action: ActionDefinition): boolean =>
      transitions.refused.everWrote(action) || stutteringRule(check.property!, action.name) === "checked";
    return this.#unseen === "checks and actions" || made.some(isChecked)
      ? null
      : "the property applies only to actions that never change the state";
  }

  #bounds(): BoundResult[] {
    const { model, memory, checks, findings, transitions } = this.#engine;
    const bound = (name: string, kind: BoundResult["kind"], limit: number | null): BoundResult => {
      const hit = (memory.control[BFS.boundsHit] & transitions.boundBit(name)) !== 0;
      return { name, kind, limit, hit };
    };
    const view = appliedView(model.frontEnd, this.#options.trustsView);
    const observed = [
      // A VIEW applied with --trust-view may hide states that matter, so it is listed like a constraint.
      ...(view?.doubt == null ? [] : [constraintBound(`VIEW ${view.name}`)]),
      ...model.bounds.map(({ name, limit }) => bound(name, "bound", limit)),
      ...model.variables
        .filter((variable) => variable.role === "budget")
        .map(({ name, limit, fault }) => bound(name, fault ? "fault" : "budget", limit)),
      // `startAfter` is listed like a constraint, because it excludes all behaviours with other first steps.
      ...(model.givenSteps.length === 0 ? [] : [constraintBound("startAfter")]),
      ...checks.all
        .filter((check) => check.kind === "constraint")
        .map((check) => constraintBound(check.name, findings.excluded(check))),
    ];
    return withDeclaredLimits(observed, model);
  }

  #whyNever(): Record<string, string> {
    const { model, transitions } = this.#engine;
    const drops = (network: StateVariable): boolean =>
      model.learnedNetworks.has(network) || model.ignores.some((rule) => rule.network === network);
    const proviso = (network?: StateVariable): string =>
      network && drops(network) ? ", apart from the messages that m.ignore drops" : "";
    return Object.fromEntries(
      model.actions
        .filter(({ ordinal }) => this.total(STATS.first + 2 * ordinal) === 0)
        .map((action) => [
          action.name,
          transitions.refused.reason(action) + proviso(action.receive?.network),
        ]),
    );
  }
}
