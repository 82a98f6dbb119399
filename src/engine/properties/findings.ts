/**
 * The findings of a search: for every check, for deadlocks and for errors, the depth at which it was decided first.
 *
 * A finding is kept in shared memory as depth + 2 of the level being expanded (1 for initial states, 0 for not yet), so
 * it is the same whichever worker finds it. The trace to it is computed afterwards, by expanding the levels again; see
 * search/trace/counterexample.ts.
 */

import { isTemporal } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { FULL, type Full, STOP } from "../stop.ts";
import { CONTROL, type SharedMemory } from "../store/memory.ts";
import type { NamedWords } from "../store/savepoint.ts";
import type { Check, CheckInstance } from "./check.ts";
import { Checks, FOUND } from "./checks.ts";

export { STOP };

/** `vacuous`: the first half of `leadsTo` was never true. */
export type TemporalDecision = "holds" | "vacuous" | "violated" | "undecided";
const DECISIONS: readonly (TemporalDecision | null)[] = [null, "holds", "vacuous", "violated", "undecided"];

/** A violation to be explained: what it is, and the depth of the level in which it shows. */
export interface Finding {
  readonly kind: "invariant" | "step" | "deadlock" | "action-error" | "property-error" | "temporal";
  readonly name: string;
  readonly check: Check | null;
  readonly action: number;
  /** Level whose expansion shows it; -1 when an initial state does. */
  readonly levelDepth: number;
  /** Length of the trace in steps; of a temporal property it is not known yet, and it comes last. */
  readonly length: number;
}

export class Findings {
  readonly #model: Model;
  readonly #checks: Checks;
  readonly #memory: SharedMemory;
  readonly #decidedAt: number;
  readonly #errorAt: number;
  readonly #actionErrorAt: number;
  readonly #deadlockAt: number;
  /**
   * For each check: the decision on a temporal property, as an index into DECISIONS, and the bounds without which it
   * would be broken, as bits.
   */
  readonly #temporalAt: number;
  /** A flag for each likely mistake that a spec in TLA+ can meet. */
  readonly slips: Int32Array;
  readonly #slipsAt: number;

  static tableWords(model: Model): number {
    return 4 * Checks.count(model) + model.actions.length + 1 + (model.frontEnd?.slips.count ?? 0);
  }

  constructor(model: Model, checks: Checks, memory: SharedMemory, tablesAt: number) {
    const checkCount = Checks.count(model);
    this.#model = model;
    this.#checks = checks;
    this.#memory = memory;
    this.#decidedAt = tablesAt;
    this.#errorAt = tablesAt + checkCount;
    this.#actionErrorAt = tablesAt + 2 * checkCount;
    this.#deadlockAt = this.#actionErrorAt + model.actions.length;
    this.#temporalAt = this.#deadlockAt + 1;
    this.#slipsAt = this.#temporalAt + 2 * checkCount;
    this.slips = memory.tables.subarray(this.#slipsAt, tablesAt + Findings.tableWords(model));
    model.frontEnd?.slips.noteIn(this.slips);
  }

  /**
   * Words that a process needs to resume the search: the depth of each first finding, and verdicts on temporal
   * properties.
   */
  get persisted(): NamedWords[] {
    const checks = this.#errorAt - this.#decidedAt;
    return [
      { name: "found by check", at: this.#decidedAt, length: checks },
      { name: "check threw", at: this.#errorAt, length: checks },
      { name: "action threw", at: this.#actionErrorAt, length: this.#model.actions.length },
      { name: "deadlock", at: this.#deadlockAt, length: 1 },
      { name: "temporal verdict", at: this.#temporalAt, length: 2 * checks },
      ...(this.slips.length === 0 ? [] : [{ name: "slips", at: this.#slipsAt, length: this.slips.length }]),
    ];
  }

  // --- noting ----------------------------------------------------------------------------------------

  #note(at: number): void {
    const { tables, control } = this.#memory;
    if (tables[at] !== 0) return;
    // All workers expand the same level, so each of them would store the same number.
    Atomics.store(tables, at, control[CONTROL.depth] + 2);
  }

  noteDeadlock(): void {
    this.#note(this.#deadlockAt);
  }

  noteActionError(action: number): void {
    this.#note(this.#actionErrorAt + action);
  }

  /** `refusedBy`: the bounds without which the property would be broken, as bits. */
  noteDecision(check: Check, decision: TemporalDecision, refusedBy: number): void {
    const { tables } = this.#memory;
    tables[this.#temporalAt + 2 * check.ordinal] = DECISIONS.indexOf(decision);
    tables[this.#temporalAt + 2 * check.ordinal + 1] = refusedBy;
  }

  noteConstraint(check: Check, found: number): void {
    this.#noteFound(check, found);
  }

  #noteFound(check: Check, found: number): void {
    if ((found & FOUND.false) !== 0) this.#note(this.#decidedAt + check.ordinal);
    if ((found & FOUND.error) !== 0) this.#note(this.#errorAt + check.ordinal);
  }

  noteCapacity(full: Full): void {
    const { control } = this.#memory;
    if (control[CONTROL.interrupt] !== STOP.none) return;
    control[CONTROL.full] = FULL.indexOf(full);
    control[CONTROL.interrupt] = STOP.capacity;
  }

  /** Checks a state that is new or outside the constraints. */
  checkState(check: Check, ids: Int32Array, changed: Int32Array | null): void {
    if (check.kind === "invariant" || check.kind === "step") {
      const found = this.#checks.evaluate(check, ids, ids, changed);
      // A step property is evaluated on a step that changes nothing, to learn what it reads then and whether it fails.
      if (check.kind === "invariant") this.#noteFound(check, found);
      else if (found !== 0) this.#checks.reads.noteIrreflexive(check);
    } else if (isTemporal(check.property?.kind ?? "")) {
      // The temporal search asks this later, of stored states. It is asked of every state now, so that an error ends
      // the search.
      const found = this.#checks.evaluate(check, ids, ids, changed);
      if ((found & FOUND.error) !== 0) this.#note(this.#errorAt + check.ordinal);
    } else if (check.kind === "reachable" || check.kind === "premise") {
      const answer = this.#checks.some(check, ids);
      if (answer !== false) this.#note((answer === true ? this.#decidedAt : this.#errorAt) + check.ordinal);
    }
  }

  /**
   * Evaluates instances of a check on a step or (`before` and `after` alike) on a state. Returns whether all of them hold; of a
   * reachability property, whether none is reached.
   */
  checkInstances(
    check: Check,
    instances: readonly CheckInstance[],
    before: Int32Array,
    after: Int32Array,
  ): boolean {
    let isFine = true;
    for (const instance of instances) {
      const found = this.#checks.evaluateInstance(check, instance, before, after);
      if (check.kind === "reachable") {
        if (found === FOUND.false) continue;
        isFine = false;
        this.#note((found === 0 ? this.#decidedAt : this.#errorAt) + check.ordinal);
        continue;
      }
      if (found === 0) continue;
      isFine = false;
      // As in `checkState`: what the property reads, and whether it fails, if nothing changes.
      if (check.kind === "step" && before === after) this.#checks.reads.noteIrreflexive(check);
      else this.#noteFound(check, found);
    }
    return isFine;
  }

  /** Evaluates all checks on an initial state. Returns whether it is within the constraints. */
  checkInitial(ids: Int32Array): boolean {
    let inside = true;
    for (const check of this.#checks.all) {
      if (check.kind === "constraint") {
        const found = this.#checks.evaluate(check, ids, ids, null);
        if (found === 0) continue;
        inside = false;
        this.noteConstraint(check, found);
      } else if (check.active || check.property?.isInitial === true) this.checkState(check, ids, null);
    }
    return inside;
  }

  /** Evaluates a step property, all its instances if `changed` is null. A step that changes nothing is not checked. */
  checkStep(
    check: Check,
    action: number,
    before: Int32Array,
    after: Int32Array,
    changed: Int32Array | null,
  ): void {
    if (check.except.has(action) || (changed === null && isSame(before, after))) return;
    this.#noteFound(check, this.#checks.evaluate(check, before, after, changed));
  }

  /** Whether a step, or the state that it leads to, shows this finding. */
  violates(finding: Finding, action: number, before: Int32Array, after: Int32Array): boolean {
    const check = finding.check!;
    if (check.kind === "step" && (check.except.has(action) || isSame(before, after))) return false;
    const from = check.kind === "step" ? before : after;
    const found = this.#checks.evaluate(check, from, after, null);
    return (found & (finding.kind === "property-error" ? FOUND.error : FOUND.false)) !== 0;
  }

  // --- reading ---------------------------------------------------------------------------------------

  /** Returns the depth at which a reachability property or a premise was first seen to be true, or null. */
  seenAt(check: Check): number | null {
    const noted = this.#memory.tables[this.#decidedAt + check.ordinal];
    return noted === 0 ? null : noted - 1;
  }

  /** Returns the decision on a temporal property, or null if there is none. */
  decisionOf(check: Check): { readonly verdict: TemporalDecision; readonly refusedBy: number } | null {
    const { tables } = this.#memory;
    const at = this.#temporalAt + 2 * check.ordinal;
    const verdict = DECISIONS[tables[at]]!;
    return verdict === null ? null : { verdict, refusedBy: tables[at + 1] };
  }

  /** Whether a constraint excluded any state. */
  excluded(check: Check): boolean {
    return this.#memory.tables[this.#decidedAt + check.ordinal] !== 0;
  }

  /**
   * Stops evaluating checks that were decided at lesser depths. Findings of the current depth do not count, so a worker
   * that joins within a level stops the same checks as the others.
   */
  retire(): void {
    const { tables, control } = this.#memory;
    for (const check of this.#checks.all) {
      const noted = tables[this.#decidedAt + check.ordinal];
      if (check.kind === "constraint" || isTemporal(check.property?.kind ?? "")) continue;
      if (noted !== 0 && noted < control[CONTROL.depth] + 2) check.active = false;
    }
  }

  /** All violations so far, ordered by length, kind and name. */
  violations(): Finding[] {
    const { tables } = this.#memory;
    const found: Finding[] = [];
    // The trace ends in a successor of a state of the level if a check fails, else in that state.
    const add = (at: number, kind: Finding["kind"], name: string, check: Check | null, action = -1): void => {
      const levelDepth = tables[at] - 2;
      const length = check === null ? levelDepth : levelDepth + 1;
      if (tables[at] !== 0) found.push({ kind, name, check, action, levelDepth, length });
    };
    for (const check of this.#checks.all) {
      const { kind, name, ordinal } = check;
      if (kind === "invariant" || kind === "step") add(this.#decidedAt + ordinal, kind, name, check);
      if (this.decisionOf(check)?.verdict === "violated")
        found.push({ kind: "temporal", name, check: null, action: -1, levelDepth: 0, length: Infinity });
      add(this.#errorAt + ordinal, "property-error", name, check);
    }
    add(this.#deadlockAt, "deadlock", "deadlock", null);
    for (const { name, ordinal } of this.#model.actions)
      add(this.#actionErrorAt + ordinal, "action-error", name, null, ordinal);
    return found.sort((a, b) => order(a.length, b.length) || order(a.kind, b.kind) || order(a.name, b.name));
  }
}

function order<T extends number | string>(a: T, b: T): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

function isSame(before: Int32Array, after: Int32Array): boolean {
  return before.every((part, at) => part === after[at]);
}
