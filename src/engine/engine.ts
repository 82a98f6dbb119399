/**
 * Connects the parts, checks, transitions and findings of a model over one shared memory. Each worker or cluster
 * process has one Engine. The search, not the Engine, decides which states to expand and when tables grow.
 *
 * Start here to read `src/engine`, which turns a model into integers and cached transitions. The code in step/ takes single
 * steps without caches. This folder may not know the audit, files, or the order of a search.
 */

import type { Model } from "../spec/model/model.ts";
import { requirePatches } from "../spec/patch-hooks.ts";
import type { PropertySelection } from "../spec/selection.ts";
import { DecisionTree } from "./evaluation/decision-tree.ts";
import { instancesOf } from "./evaluation/instances.ts";
import type { SpecErrors } from "./evaluation/spec-errors.ts";
import type { IdleSteps } from "./idle/idle-steps.ts";
import { watchIgnored } from "./ignore/ignore-watch.ts";
import { IgnoredMessages } from "./ignore/ignored.ts";
import { initialBits } from "./layout.ts";
import { PartStore } from "./parts/part-store.ts";
import type { StateValues } from "./parts/state-values.ts";
import { Checks } from "./properties/checks.ts";
import { Findings } from "./properties/findings.ts";
import { type WholeReads, wholeReadCounts, wholeReadWords } from "./split/whole-reads.ts";
import { StateSpace } from "./state-space.ts";
import { CONTROL, type SharedMemory } from "./store/memory.ts";
import { ScalarsetMembers } from "./symmetry/permutation.ts";
import { EntryTable } from "./transitions/entry-table.ts";
import { StepLabels } from "./transitions/step-labels.ts";
import { Transitions } from "./transitions/transitions.ts";

export interface EngineOptions {
  readonly symmetry: boolean;
  /** Names of the properties that are checked; null for all. */
  readonly properties: PropertySelection;
  readonly workers: number;
}

export class Engine {
  readonly model: Model;
  readonly memory: SharedMemory;
  readonly parts: PartStore;
  readonly values: StateValues;
  readonly tree: DecisionTree;
  readonly checks: Checks;
  readonly ignored: IgnoredMessages;
  readonly transitions: Transitions;
  readonly findings: Findings;
  readonly wholeReads: WholeReads;
  readonly space: StateSpace;
  /** The offset of the findings in `memory.tables`. */
  readonly findingsAt: number;
  /** The first offset in `memory.tables` that the engine's callers may use. */
  readonly spareTables: number;
  /** The first decision tree root that the engine's callers may use. */
  readonly spareRoot: number;
  readonly #selected: EngineOptions["properties"];
  /** Runs in the serial section, after states have been expanded; see `checkSteps` in ignore-watch.ts. */
  checkIgnoredSteps = (): void => {};
  /** Set by a search that skips idle steps. */
  idle: IdleSteps | null = null;

  static tableWords(model: Model): number {
    return (
      Checks.tableWords(model) +
      IgnoredMessages.ruleCount(model) +
      Transitions.tableWords(model) +
      Findings.tableWords(model) +
      wholeReadWords(model.actions.length + Checks.count(model))
    );
  }

  /** Returns how many words of `memory.tree` are needed for all decision tree roots, including `spareRoot`. */
  static rootWords(model: Model): number {
    return DecisionTree.rootWords(spareRootOf(model));
  }

  constructor(model: Model, memory: SharedMemory, options: EngineOptions, worker: number) {
    requirePatches();
    this.model = model;
    this.memory = memory;
    this.#selected = options.properties;
    this.parts = new PartStore(model, new ScalarsetMembers(model.idSets, options.symmetry), memory);
    const instanceCount = instancesOf(model.actions).length;
    const checkCount = Checks.instanceCount(model);
    this.spareRoot = spareRootOf(model);
    this.tree = new DecisionTree(memory, this.spareRoot);
    this.checks = new Checks(this, instanceCount + 1, 0, this.#selected);
    let tables = Checks.tableWords(model);
    this.ignored = new IgnoredMessages(this, instanceCount + checkCount + 1, tables);
    tables += IgnoredMessages.ruleCount(model);
    const entries = new EntryTable(memory, worker, options.workers);
    this.transitions = new Transitions(this, this.checks, this.ignored, entries, tables);
    this.values = this.transitions.values;
    this.findingsAt = tables + Transitions.tableWords(model);
    this.spareTables = Engine.tableWords(model);
    this.findings = new Findings(this, this.checks, new StepLabels(this.transitions), this.findingsAt);
    this.wholeReads = this.#countWholeReads(this.findingsAt + Findings.tableWords(model));
    this.space = new StateSpace(this, this.transitions, this.checks, this.ignored);
  }

  #countWholeReads(tablesAt: number): WholeReads {
    const { model, checks } = this;
    const names = [...model.actions, ...checks.all].map(({ name }) => name);
    const reads = wholeReadCounts(model, this.parts, names, this.memory.tables.subarray(tablesAt));
    if (!this.values.isSplit) return reads;
    this.transitions.onReads = (action, evaluation) => reads.note(action, evaluation.reads);
    checks.onReads = ({ ordinal }, read) => reads.note(model.actions.length + ordinal, read);
    return reads;
  }

  /** Empties all tables for a new search. `slots`: the initial size of each state index. Serial section only. */
  begin(slots: number): void {
    const { transitions, space, parts, memory } = this;
    memory.control[CONTROL.chunk] = 1;
    const bits = initialBits(this.model);
    transitions.bits.set(bits);
    transitions.bitsUsed.set(bits.map((width) => Math.min(width, 1)));
    parts.reset();
    space.table.roots.reset(slots);
    space.table.inner.reset(slots);
    this.clearEvaluations();
  }

  /** Clears all memoized results, so that the spec's functions are called again. Runs in the serial section. */
  clearEvaluations(): void {
    this.transitions.entries.reset();
    this.transitions.resetOperations();
    this.tree.reset();
  }

  /**
   * Clears the transition caches if a property has read new slots. Cached transitions list the properties that they
   * affect, and these lists may now be incomplete. Runs in the serial section.
   */
  forgetOutdated(): void {
    const { control } = this.memory;
    if (control[CONTROL.readsGrew] === 0) return;
    control[CONTROL.readsGrew] = 0;
    this.transitions.entries.reset();
    this.transitions.resetOperations();
  }

  /** Reloads this worker's copies of shared values after other workers or a serial section have changed them. */
  refresh(): void {
    this.parts.refresh();
    this.tree.refresh();
    this.transitions.refresh();
    this.space.refresh();
  }

  /** Routes spec errors, and reasons to switch `m.ignore` off, to `specErrors`. */
  noteSpecErrors(specErrors: SpecErrors): void {
    const { length } = this.model.actions;
    this.transitions.onSpecError = (action, error) => specErrors.note(2 * action, error);
    this.checks.onSpecError = ({ ordinal }, error) => specErrors.note(2 * (length + ordinal), error);
    // watchIgnored overwrites the `onReads` hooks. The only other user of these hooks is the code for split variables.
    // The two never conflict, because a model with `m.ignore` is never split.
    if (this.ignored.links.length > 0)
      this.checkIgnoredSteps = watchIgnored(this, specErrors, this.#selected);
  }
}

function spareRootOf(model: Model): number {
  return (
    instancesOf(model.actions).length + Checks.instanceCount(model) + IgnoredMessages.ruleCount(model) + 1
  );
}
