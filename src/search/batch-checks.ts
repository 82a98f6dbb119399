/**
 * Evaluates the properties on a batch of breadth-first search: on states that are new or outside the constraints, and on all
 * steps. It asks only those that read something which the step has changed (the skip rule of engine/checks.ts). One for each worker.
 */
import { type CheckGroup, CheckGroups, type Remembered } from "../engine/check-groups.ts";
import type { Check, Checks } from "../engine/checks.ts";
import type { Findings } from "../engine/findings.ts";
import type { StateSpace } from "../engine/state-space.ts";
import { isTemporal, TEMPORAL_KINDS } from "../spec/definitions.ts";
import { RecentAnswers } from "./recent-answers.ts";

/** In place of an action: the question is about the state that a step leads to. */
const OF_STATE = -1;

export class BatchChecks {
  readonly #space: StateSpace;
  readonly #checks: Checks;
  readonly #findings: Findings;
  readonly #stateGroups: CheckGroups;
  readonly #stepGroups: CheckGroups;
  readonly #recent: RecentAnswers;
  /** As bits: checks of single states, those of them that are in no group, and step properties. */
  #stateBits = 0;
  #otherBits = 0;
  #stepBits = 0;
  /** By word and bit of a state: the location that the bit belongs to. */
  #locationAt = new Int32Array(0);
  /** The keys of a group, and of one of its checks. */
  readonly #key: Int32Array;
  readonly #innerKey: Int32Array;
  /** Counts the successors, so that each asks a group once. */
  #round = 0;
  /** The successor whose step is loaded, or -1. */
  #loaded = -1;

  constructor(space: StateSpace, checks: Checks, findings: Findings) {
    this.#space = space;
    this.#checks = checks;
    this.#findings = findings;
    this.#stateGroups = new CheckGroups(checks, false);
    this.#stepGroups = new CheckGroups(checks, true);
    this.#recent = new RecentAnswers(space);
    this.#key = new Int32Array(2 * checks.locationCount);
    this.#innerKey = new Int32Array(2 * checks.locationCount);
  }

  /** Called after a barrier. */
  refresh(): void {
    const { wordOf, shiftOf, maskOf, wordCount } = this.#space.table;
    if (this.#locationAt.length < 32 * wordCount) this.#locationAt = new Int32Array(32 * wordCount);
    wordOf.forEach((word, at) => {
      const first = 32 * word + shiftOf[at]!;
      this.#locationAt.fill(at, first, first + 32 - Math.clz32(maskOf[at]!));
    });
    this.#stateGroups.refresh();
    this.#stepGroups.refresh();
    this.#recent.refresh(this.#stateGroups.all, this.#stepGroups.all);
    this.#otherBits = this.#checks.bitsOf("premise", ...TEMPORAL_KINDS);
    this.#stepBits = this.#checks.bitsOf("step");
    this.#stateBits = this.#checks.bitsOf("invariant", "reachable") | this.#stepBits | this.#otherBits;
  }

  /** Checks the batch, whose successors have been stored. */
  run(): void {
    this.#loaded = -1;
    this.#checkStates();
    if (this.#stepBits !== 0) this.#checkSteps();
  }

  #checkStates(): void {
    const { count, concerned, isNew, outside } = this.#space;
    const bits = this.#stateBits;
    for (let k = 0; k < count; k++) {
      if ((isNew[k]! | outside[k]!) === 0 || (concerned[k]! & bits) === 0) continue;
      this.#askGroups(k, this.#stateGroups, concerned[k]!, OF_STATE);
      if ((concerned[k]! & this.#otherBits) !== 0) this.#askOthers(k, concerned[k]!);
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
    for (let k = 0; k < space.count; k++) {
      const action = space.actionOf(k);
      const concerned = space.concerned[k]! & bits;
      if (concerned !== 0) this.#askGroups(k, this.#stepGroups, concerned, action);
      if (always === 0) continue;
      const { from, to } = this.#load(k);
      for (const check of this.#checks.all)
        if (check.kind === "step" && check.active && (check.bit & always) !== 0)
          this.#findings.checkStep(check, action, from, to, null);
    }
  }

  #load(k: number): StateSpace {
    if (this.#loaded !== k) this.#space.loadStep(k);
    this.#loaded = k;
    return this.#space;
  }

  /** Asks each group that sees a difference in some part which step `k` has changed. */
  #askGroups(k: number, groups: CheckGroups, concerned: number, action: number): void {
    const { parentValues, parentOf, words, table } = this.#space;
    const { wordCount, valueCount, shiftOf, maskOf } = table;
    const from = parentOf[k]! * valueCount;
    const round = ++this.#round;
    for (let word = 0; word < wordCount; word++) {
      const before = parentValues[from + word]!;
      const after = words[k * wordCount + word]!;
      for (let difference = before ^ after; difference !== 0; ) {
        const at = this.#locationAt[32 * word + 31 - Math.clz32(difference)]!;
        const shift = shiftOf[at]!;
        const mask = maskOf[at]!;
        difference &= ~(mask << shift);
        const readers = groups.readersAt[at]!;
        for (let r = 0; r < readers.length; r++) {
          const { view, bits, groups: reading } = readers[r]!;
          if (
            (bits & concerned) === 0 ||
            view.of((before >> shift) & mask) === view.of((after >> shift) & mask)
          )
            continue;
          for (let g = 0; g < reading.length; g++) {
            const group = reading[g]!;
            if (group.seen === round || (group.bits & concerned) === 0 || group.except?.has(action)) continue;
            group.seen = round;
            const { packed } = group;
            if (packed !== null && this.#recent.has(packed, k, action !== OF_STATE)) continue;
            if (!this.#isKnown(group, k, action, this.#key)) this.#askMembers(group, groups, k, action);
            else if (packed !== null) this.#recent.confirm(packed);
          }
        }
      }
    }
  }

  /** Writes the key of successor `k`, and returns whether all members are known to hold for it. */
  #isKnown(
    { locations, views, isClosed, known }: Remembered,
    k: number,
    action: number,
    key: Int32Array,
  ): boolean {
    const { parentValues, parentOf, words, values, table } = this.#space;
    const { wordCount, valueCount, wordOf, shiftOf, maskOf } = table;
    const count = locations.length;
    const first = action === OF_STATE ? 0 : count;
    for (let n = 0; n < first; n++) {
      const at = locations[n]!;
      key[n] = views[n]!.of(
        (parentValues[parentOf[k]! * valueCount + wordOf[at]!]! >> shiftOf[at]!) & maskOf[at]!,
      );
    }
    const isCanonical = action === OF_STATE && isClosed;
    const seen = isCanonical ? values : words;
    const base = k * (isCanonical ? valueCount : wordCount);
    for (let n = 0; n < count; n++) {
      const at = locations[n]!;
      key[first + n] = views[n]!.of((seen[base + wordOf[at]!]! >> shiftOf[at]!) & maskOf[at]!);
    }
    return known.has(key);
  }

  /** Evaluates the checks of a group that the step concerns; the others answer as before it. Remembers if all hold. */
  #askMembers(group: CheckGroup, groups: CheckGroups, k: number, action: number): void {
    const concerned = this.#space.concerned[k]!;
    let isFine = true;
    for (const { check, instances, remembered } of group.checks) {
      if (!check.active || (check.bit & concerned) === 0) continue;
      if (remembered !== null && this.#isKnown(remembered, k, action, this.#innerKey)) continue;
      const { from, to } = this.#load(k);
      if (!this.#findings.checkInstances(check, instances, action === OF_STATE ? to : from, to))
        isFine = false;
      else if (groups.isCurrent) remembered?.known.add(this.#innerKey);
    }
    if (isFine && groups.isCurrent) group.known.add(this.#key);
  }
}

function isInNoGroup({ kind }: Check): boolean {
  return kind === "premise" || isTemporal(kind);
}
