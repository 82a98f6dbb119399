/**
 * Evaluates the properties on one worker's batch of successors. A state is checked if it is new, or fresh and outside
 * the constraints; every step is checked. A property is skipped unless the step changed a slot that it reads.
 */

import type { Check } from "../../engine/properties/check.ts";
import { type CheckGroup, CheckGroups } from "../../engine/properties/check-groups.ts";
import type { Checks } from "../../engine/properties/checks.ts";
import type { Findings } from "../../engine/properties/findings.ts";
import type { StateSpace } from "../../engine/state-space.ts";
import { isTemporal, TEMPORAL_KINDS } from "../../spec/model/definitions.ts";
import { KnownAnswers } from "./known-answers.ts";
import { RecentAnswers } from "./recent-answers.ts";

/** Passed instead of an action when the check is about the successor state, not the step. */
const OF_STATE = -1;

/** Cache look-ups are queued. The queue is processed when it has this many entries, and at the end of a batch. */
const WAITING_MAX = 32;

export class BatchChecks {
  readonly #space: StateSpace;
  readonly #checks: Checks;
  readonly #findings: Findings;
  readonly #stateGroups: CheckGroups;
  readonly #stepGroups: CheckGroups;
  readonly #recent: RecentAnswers;
  /** A bit set of all properties that are evaluated on states. It includes the next two bit sets. */
  #stateBits = 0;
  /** The premises and temporal properties, which belong to no group. */
  #otherBits = 0;
  #stepBits = 0;
  /** The step properties that see the arguments of some action. */
  readonly #seeing: readonly Check[];
  /** The indexes of the successors that `#checkStates` must check. */
  #listed = new Int32Array(0);
  /** The queued cache look-ups. The next two arrays hold the group and the successor of each look-up. */
  readonly #waiting: KnownAnswers;
  readonly #waitingGroups: CheckGroup[] = [];
  readonly #waitingSuccessors = new Int32Array(WAITING_MAX);
  /** The cache look-ups for the individual properties of one group. */
  readonly #ofMembers: KnownAnswers;
  /** Counts calls of `#askGroups`. A group with `seen === #round` has already been looked up in the current call. */
  #round = 0;
  /** The index of the successor that `space.loadStep` loaded last, or -1. */
  #loaded = -1;

  constructor(space: StateSpace, checks: Checks, findings: Findings) {
    this.#space = space;
    this.#checks = checks;
    this.#findings = findings;
    this.#seeing = checks.all.filter(({ seen }) => seen.size > 0);
    this.#stateGroups = new CheckGroups(checks, ["invariant", "step", "reachable"]);
    this.#stepGroups = new CheckGroups(checks, ["step"], true);
    this.#recent = new RecentAnswers(space);
    this.#waiting = new KnownAnswers(space, WAITING_MAX);
    this.#ofMembers = new KnownAnswers(space, checks.all.length);
  }

  refresh(): void {
    for (const groups of [this.#stateGroups, this.#stepGroups]) {
      groups.refresh();
      groups.read = this.#space.table.bitsOf(groups.all.flatMap(({ slots }) => [...slots])).flat();
    }
    this.#recent.refresh(this.#stateGroups.all, this.#stepGroups.all);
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
    if (this.#listed.length < count) this.#listed = new Int32Array(2 * count);
    const listed = this.#listed;
    let end = 0;
    // This loop avoids a branch, because the processor could not predict it.
    for (let k = 0; k < count; k++) {
      listed[end] = k;
      end += (isNew[k] | outside[k]) & Number((concerned[k] & bits) !== 0);
    }
    for (let n = 0; n < end; n++) {
      const k = listed[n];
      this.#askGroups(k, this.#stateGroups, concerned[k], OF_STATE);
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
    const space = this.#space;
    const bits = this.#stepBits;
    const always = bits & this.#checks.irreflexiveBits;
    const { count, concerned: concernedBy } = space.batch;
    for (let k = 0; k < count; k++) {
      const concerned = concernedBy[k] & bits;
      if ((concerned | always) === 0) continue;
      const action = space.actionOf(k);
      if (concerned !== 0) this.#askGroups(k, this.#stepGroups, concerned, action);
      if (always === 0) continue;
      const { from, to } = this.#load(k);
      for (const check of this.#checks.all)
        if (check.kind === "step" && check.active && (check.bit & always) !== 0)
          this.#findings.checkStep(check, action, from, to);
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

  /** Queues a cache look-up for each group of properties that depends on a field changed by step `k`. */
  #askGroups(k: number, groups: CheckGroups, concerned: number, action: number): void {
    const { parentValues, parentOf, words } = this.#space.batch;
    const { table } = this.#space;
    const { wordCount, valueCount, shiftOf, maskOf, slotAt } = table;
    const { read } = groups;
    const from = parentOf[k] * valueCount;
    const round = ++this.#round;
    for (let n = 0; n < read.length; n += 2) {
      const word = read[n];
      const before = parentValues[from + word];
      const after = words[k * wordCount + word];
      for (let difference = (before ^ after) & read[n + 1]; difference !== 0; ) {
        const at = slotAt[32 * word + 31 - Math.clz32(difference)];
        const shift = shiftOf[at];
        const mask = maskOf[at];
        difference &= ~(mask << shift);
        const readers = groups.readersAt[at];
        for (let r = 0; r < readers.length; r++) {
          const { projection, bits, groups: reading } = readers[r];
          if (
            (bits & concerned) === 0 ||
            projection.of((before >> shift) & mask) === projection.of((after >> shift) & mask)
          )
            continue;
          for (let g = 0; g < reading.length; g++) {
            const group = reading[g];
            if (group.seen === round || (group.bits & concerned) === 0 || group.except?.has(action)) continue;
            group.seen = round;
            const { packed } = group;
            if (packed === null || !this.#recent.holds(packed, k, action !== OF_STATE, false))
              this.#ask(group, groups, k);
          }
        }
      }
    }
  }

  #ask(group: CheckGroup, groups: CheckGroups, k: number): void {
    const waiting = this.#waiting;
    this.#waitingGroups[waiting.count] = group;
    this.#waitingSuccessors[waiting.count] = k;
    waiting.add(group, k, groups === this.#stepGroups);
    if (waiting.count === WAITING_MAX) this.#askWaiting(groups);
  }

  #askWaiting(groups: CheckGroups): void {
    const waiting = this.#waiting;
    waiting.readAhead();
    for (let n = 0; n < waiting.count; n++) {
      const group = this.#waitingGroups[n];
      const k = this.#waitingSuccessors[n];
      if (!waiting.isKnown(n)) {
        if (!this.#askMembers(group, groups, k) || !groups.isCurrent) continue;
        waiting.confirm(n);
      }
      if (group.packed !== null) this.#recent.holds(group.packed, k, groups === this.#stepGroups, true);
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
