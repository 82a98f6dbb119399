/**
 * Evaluates the properties on one worker's batch of successors. A state is checked if it is new, or fresh and outside
 * the constraints; every step is checked. A property is skipped unless the step changed a slot that it reads.
 */

import type { Batch } from "../../engine/loop/batch.ts";
import { recompiled } from "../../engine/loop/recompiled.ts";
import type { Check } from "../../engine/properties/check.ts";
import { type CheckGroup, CheckGroups } from "../../engine/properties/check-groups.ts";
import type { Checks } from "../../engine/properties/checks.ts";
import type { Findings } from "../../engine/properties/findings.ts";
import type { StateSpace } from "../../engine/state-space.ts";
import { isTemporal, TEMPORAL_KINDS } from "../../spec/model/definitions.ts";
import { type AffectedGroups, createAffectedGroups } from "./affected-groups.ts";
import { KnownAnswers } from "./known-answers.ts";
import { createProjectedParts } from "./projected-parts.ts";

/** Cache look-ups are queued. The queue is processed when it has this many entries, and at the end of a batch. */
const WAITING_MAX = 32;

export class BatchChecks {
  readonly #space: StateSpace;
  readonly #checks: Checks;
  readonly #findings: Findings;
  readonly #stateGroups: CheckGroups;
  readonly #stepGroups: CheckGroups;
  /** All groups by their numbers in `#affected`: those of states, then those of steps. */
  #groups: readonly CheckGroup[] = [];
  readonly #projected = createProjectedParts();
  #affected: AffectedGroups;
  /** The batch for which `#affected` was created. */
  #batch: Batch;
  /** The objects from which `#affected` was last described. Each is replaced when its content changes. */
  #described: readonly object[] = [];
  /** A bit set of all properties that are evaluated on states. It includes the next two bit sets. */
  #stateBits = 0;
  /** The premises and temporal properties, which belong to no group. */
  #otherBits = 0;
  #stepBits = 0;
  /** The step properties that see the arguments of some action. */
  readonly #seeing: readonly Check[];
  /** The queued cache look-ups. The next two arrays hold the group and the successor of each look-up. */
  readonly #waiting: KnownAnswers;
  readonly #waitingGroups = new Int32Array(WAITING_MAX);
  readonly #waitingSuccessors = new Int32Array(WAITING_MAX);
  /** The cache look-ups for the individual properties of one group. */
  readonly #ofMembers: KnownAnswers;
  /** The index of the successor that `space.loadStep` loaded last, or -1. */
  #loaded = -1;

  constructor(space: StateSpace, checks: Checks, findings: Findings) {
    this.#space = space;
    this.#checks = checks;
    this.#findings = findings;
    this.#seeing = checks.all.filter(({ seen }) => seen.size > 0);
    this.#stateGroups = new CheckGroups(checks, ["invariant", "step", "reachable"]);
    this.#stepGroups = new CheckGroups(checks, ["step"], true);
    this.#batch = space.batch;
    this.#affected = this.#createAffected();
    this.#waiting = new KnownAnswers(space, this.#projected, WAITING_MAX);
    this.#ofMembers = new KnownAnswers(space, this.#projected, checks.all.length);
  }

  #createAffected(create = createAffectedGroups): AffectedGroups {
    // An instance of a step property is in two groups.
    const groupsMax = 2 * this.#checks.all.reduce((sum, { instances }) => sum + instances.length, 0);
    return create(this.#space, this.#projected, groupsMax, (group, k) => this.#ask(group, k));
  }

  #refreshAffected(): void {
    const { batch, table } = this.#space;
    const sources = [batch, table.wordOf, this.#stateGroups.all, this.#stepGroups.all];
    if (sources.every((source, n) => source === this.#described[n])) return;
    this.#described = sources;
    if (this.#batch !== batch) {
      this.#batch = batch;
      // The search has changed to a new loop. This closure also needs its own code; see LoopMaker.
      this.#affected = this.#createAffected(recompiled(createAffectedGroups));
    }
    this.#groups = [...this.#stateGroups.all, ...this.#stepGroups.all];
    this.#projected.clear();
    this.#affected.describe(this.#stateGroups.all, this.#stepGroups.all);
    for (const group of this.#groups) {
      this.#waiting.describe(group);
      for (const { memoized } of group.checks) if (memoized !== null) this.#ofMembers.describe(memoized);
    }
  }

  refresh(): void {
    this.#stateGroups.refresh();
    this.#stepGroups.refresh();
    this.#refreshAffected();
    this.#otherBits = this.#checks.bitsOf("premise", ...TEMPORAL_KINDS);
    this.#stepBits = this.#checks.bitsOf("step");
    this.#stateBits = this.#checks.bitsOf("invariant", "reachable") | this.#stepBits | this.#otherBits;
  }

  /** Evaluates the properties on the batch. The successors must already be stored. */
  run(): void {
    this.#loaded = -1;
    this.#checkStates();
    this.#askWaiting(this.#stateGroups);
    if (this.#stepBits === 0) return;
    this.#checkSteps();
    this.#askWaiting(this.#stepGroups);
    if (this.#seeing.length > 0) this.#checkSeenSteps();
  }

  #checkStates(): void {
    const { count, concerned, isNew, outside } = this.#space.batch;
    const bits = this.#stateBits;
    const { listed } = this.#affected;
    let end = 0;
    // This loop avoids a branch, because the processor could not predict it.
    for (let k = 0; k < count; k++) {
      listed[end] = k;
      end += (isNew[k] | outside[k]) & Number((concerned[k] & bits) !== 0);
    }
    this.#affected.ask(end, false);
    if (this.#otherBits === 0) return;
    for (let n = 0; n < end; n++) {
      const k = listed[n];
      if ((concerned[k] & this.#otherBits) !== 0) this.#askOthers(k, concerned[k]);
    }
  }

  #askOthers(k: number, concerned: number): void {
    const { to, changed } = this.#load(k);
    for (const check of this.#checks.all)
      if (check.active && (check.bit & concerned) !== 0 && isInNoGroup(check))
        this.#findings.checkState(check, to, changed);
  }

  #checkSteps(): void {
    const bits = this.#stepBits;
    const always = bits & this.#checks.irreflexiveBits;
    const { count, concerned } = this.#space.batch;
    const { listed } = this.#affected;
    let end = 0;
    for (let k = 0; k < count; k++) {
      listed[end] = k;
      end += Number((concerned[k] & bits) !== 0);
    }
    this.#affected.ask(end, true);
    if (always === 0) return;
    for (const check of this.#checks.all)
      if (check.kind === "step" && check.active && (check.bit & always) !== 0) this.#checkEveryStep(check);
  }

  /** If a property holds on one step that changes none of its `primedSlots`, it holds on all such steps from that state. */
  #checkEveryStep(check: Check): void {
    const space = this.#space;
    const { count, parentOf } = space.batch;
    const { primedSlots } = check.property!;
    const primed = primedSlots && space.table.bitsOf(primedSlots).flat();
    let heldFrom = -1;
    for (let k = 0; k < count; k++) {
      const keepsPrimed = primed !== undefined && !space.changesAny(k, primed);
      if (keepsPrimed && parentOf[k] === heldFrom) continue;
      const { from, to } = this.#load(k);
      const found = this.#findings.evaluateStep(check, space.actionOf(k), from, to);
      this.#findings.noteFound(check, found);
      if (keepsPrimed && found === 0 && space.isChange(k)) heldFrom = parentOf[k];
    }
  }

  /** The skip rule does not cover these steps: a property may fail for an argument although no value that it reads changes. */
  #checkSeenSteps(): void {
    for (let k = 0; k < this.#space.batch.count; k++) {
      const action = this.#space.actionOf(k);
      for (const check of this.#seeing) {
        if (!check.active || !check.seen.has(action)) continue;
        const { from, to } = this.#load(k);
        this.#findings.checkStep(check, action, from, to);
      }
    }
  }

  #load(k: number): StateSpace {
    if (this.#loaded !== k) this.#space.loadStep(k);
    this.#loaded = k;
    return this.#space;
  }

  /** Queues the cache look-up of a group that depends on a field changed by step `k`. */
  #ask(number: number, k: number): void {
    const group = this.#groups[number];
    if (group.except?.has(this.#space.actionOf(k))) return;
    const isOfStep = number >= this.#stateGroups.all.length;
    const waiting = this.#waiting;
    this.#waitingGroups[waiting.count] = number;
    this.#waitingSuccessors[waiting.count] = k;
    waiting.add(group, k, isOfStep);
    if (waiting.count === WAITING_MAX) this.#askWaiting(isOfStep ? this.#stepGroups : this.#stateGroups);
  }

  #askWaiting(groups: CheckGroups): void {
    const waiting = this.#waiting;
    waiting.readAhead();
    for (let n = 0; n < waiting.count; n++) {
      const number = this.#waitingGroups[n];
      const k = this.#waitingSuccessors[n];
      if (!waiting.isKnown(n)) {
        if (!this.#askMembers(this.#groups[number], groups, k) || !groups.isCurrent) continue;
        waiting.confirm(n);
      }
      this.#affected.confirm(number, k);
    }
    waiting.count = 0;
  }

  /** Evaluates the checks of a group that step `k` may affect, and returns whether they all hold. */
  #askMembers({ checks }: CheckGroup, groups: CheckGroups, k: number): boolean {
    const concerned = this.#space.batch.concerned[k];
    const isOfStep = groups === this.#stepGroups;
    const known = this.#ofMembers;
    known.count = 0;
    for (const { check, memoized } of checks)
      if ((check.bit & concerned) !== 0 && memoized !== null) known.add(memoized, k, isOfStep);
    known.readAhead();
    let isFine = true;
    let n = -1;
    for (const { check, instances, memoized } of checks) {
      if ((check.bit & concerned) === 0 || (memoized !== null && known.isKnown(++n)) || !check.active)
        continue;
      const { from, to } = this.#load(k);
      if (!this.#findings.checkInstances(check, instances, isOfStep ? from : to, to)) isFine = false;
      else if (memoized !== null && groups.isCurrent) known.confirm(n);
    }
    return isFine;
  }
}

function isInNoGroup({ kind }: Check): boolean {
  return kind === "premise" || isTemporal(kind);
}
