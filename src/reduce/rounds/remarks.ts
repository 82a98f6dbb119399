/**
 * Keeps unreachable records out of the doubts and bounds of a report. A remark is what an evaluation adds to the report
 * besides its result: a doubt, a call of a function of `m.noteIfUnused`, a bound that it hits, or a budget that it spends.
 *
 * With rounds, the spec also runs on forgotten records, and on the pairs of untaken-steps.ts. So all remarks are held back, and
 * only the certain ones are published. remark-sources.ts decides those that actions have made on forgotten records. If a
 * remark stays doubtful, the search restarts without rounds.
 */

import type { Engine } from "../../engine/engine.ts";
import type { Instance } from "../../engine/evaluation/instances.ts";
import { BFS } from "../../search/bfs/control.ts";
import { holdingObservations, type Observation, observe } from "../../spec/doubts.ts";
import { breaksRounds } from "../reduce-off.ts";
import type { EvaluatedRow } from "../sets/evaluated-row.ts";

/** The key of an observation, or the bit of a bound or budget. */
export type RemarkKey = string | number;

/** An evaluation of an action on a record that may be a forgotten one. */
export interface RemarkSource {
  readonly instance: Instance;
  readonly message: number;
  readonly slot: number;
  readonly record: number;
}

export class Remarks {
  /** False once the spec may get values that no behaviour gives it. */
  isExact = true;
  /** For each remark that is not yet certain: the evaluations that have made it. */
  readonly sources = new Map<RemarkKey, RemarkSource[]>();
  readonly #engine: Engine;
  readonly #observations = new Map<string, Observation>();
  readonly #certain = new Set<RemarkKey>();
  readonly #doubtful = new Set<RemarkKey>();

  constructor(engine: Engine) {
    this.#engine = engine;
  }

  /** Runs a search. If it returns, its certain remarks are published. If it asks for a restart, none is. */
  during<Result>(search: () => Result): Result {
    const result = this.#holding(search, (remark) => this.#addUnexplained(remark));
    for (const [key, observation] of this.#observations)
      if (this.#certain.has(key)) observe(key, observation);
    let limits = 0;
    for (const remark of this.#certain) if (typeof remark === "number") limits |= remark;
    this.#engine.memory.control[BFS.boundsHit] &= limits;
    return result;
  }

  /** Evaluates a property. It reads no forgotten field (readers.ts), so its remarks are certain unless `isSupposed`. */
  ofProperty<Result>(evaluate: () => Result, isSupposed: (result: Result) => boolean): Result {
    const made = new Set<RemarkKey>();
    const result = this.#holding(evaluate, (remark) => made.add(remark));
    for (const remark of made) {
      if (isSupposed(result)) this.doubt(remark);
      else this.confirm(remark);
    }
    return result;
  }

  /** Finishes the audit. It repeats evaluations, which says nothing new about the source of a remark. */
  ofAudit(finish: () => void): void {
    this.#holding(finish, (remark) => {
      if (!this.sources.has(remark)) this.#addUnexplained(remark);
    });
  }

  /** Evaluates an action. Returns its remarks that are not yet certain, and leaves them to the caller. */
  ofAction<Row extends Pick<EvaluatedRow, "boundsHit" | "writes">>(
    evaluate: () => Row,
  ): { row: Row; made: RemarkKey[] } {
    const { transitions, parts } = this.#engine;
    const made: RemarkKey[] = [];
    const row = this.#holding(evaluate, (remark) => made.push(remark));
    let limits = row.boundsHit;
    for (const steps of row.writes)
      for (let at = 0; at < steps.length; at += 2) limits |= transitions.bitOfBudget[parts.kindAt[steps[at]]];
    for (; limits !== 0; limits &= limits - 1) {
      const lowest = limits & -limits;
      if (!this.#certain.has(lowest)) made.push(lowest);
    }
    return { row, made };
  }

  confirm(remark: RemarkKey): void {
    this.#certain.add(remark);
    this.#doubtful.delete(remark);
    this.sources.delete(remark);
  }

  noteSource(remark: RemarkKey, evaluation: RemarkSource): void {
    this.sources.getOrInsert(remark, []).push(evaluation);
  }

  /** A budget needs no restart, because it counts as reached if it might be. */
  doubt(remark: RemarkKey): void {
    if (typeof remark === "number" && this.#engine.transitions.bitOfBudget.includes(remark))
      this.confirm(remark);
    else this.#doubtful.add(remark);
  }

  /** A relaxed search reports a doubt or bound if it might apply. */
  confirmDoubtful(): void {
    for (const remark of this.#doubtful) this.confirm(remark);
  }

  expectNoDoubt(): void {
    const [remark] = this.#doubtful;
    if (remark !== undefined)
      throw breaksRounds(`${this.#describe(remark)} only in states that may be unreachable`);
  }

  /** Such a remark comes from another function of the spec, such as the test of `m.ignore`. */
  #addUnexplained(remark: RemarkKey): void {
    if (this.isExact) this.confirm(remark);
    else this.doubt(remark);
  }

  #holding<Result>(run: () => Result, onRemark: (remark: RemarkKey) => void): Result {
    const hold = (key: string, observation: Observation): void => {
      this.#observations.set(key, observation);
      onRemark(key);
    };
    return holdingObservations({ known: this.#certain, hold }, run);
  }

  #describe(remark: RemarkKey): string {
    const { boundNames, boundBit } = this.#engine.transitions;
    if (typeof remark === "number")
      return `the bound ${boundNames.find((name) => boundBit(name) === remark)} is hit`;
    const observation = this.#observations.get(remark)!;
    return observation.type === "used" ? `${observation.name} is called` : `the ${remark} arises`;
  }
}
