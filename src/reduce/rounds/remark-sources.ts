/**
 * Decides the remarks that actions have made only on records that may be forgotten ones (remarks.ts). After the search,
 * it calls these actions on real records. It cannot use memoized evaluations, because they repeat no note.
 */
import type { BoxSpace } from "../sets/box-space.ts";
import type { RoundFunctions } from "./clock.ts";
import type { RemarkKey, RemarkSource, Remarks } from "./remarks.ts";

export interface RealValues {
  readonly start: Int32Array;
  /** Returns the records that behaviours put in a slot. */
  readonly recordsAt: (slot: number) => ReadonlySet<number>;
}

export class RemarkSources {
  readonly #space: BoxSpace;
  readonly #clock: RoundFunctions;
  readonly #remarks: Remarks;
  readonly #real: RealValues;
  readonly #records = new Map<number, readonly number[]>();

  constructor(space: BoxSpace, clock: RoundFunctions, remarks: Remarks, real: RealValues) {
    this.#space = space;
    this.#clock = clock;
    this.#remarks = remarks;
    this.#real = real;
  }

  /** Returns false if `mustEnd` has ended the work. */
  decide(mustEnd: () => boolean): boolean {
    for (const [remark, all] of this.#remarks.sources) {
      const deliveries = all.filter(({ message }) => message >= 0);
      const byInstance = new Map(all.filter(({ message }) => message < 0).map((one) => [one.instance, one]));
      const spontaneous = [...byInstance.values()];
      const isReal = [...deliveries, ...spontaneous].some((one) => !mustEnd() && this.#isReal(remark, one));
      if (mustEnd()) return false;
      if (isReal) this.#remarks.confirm(remark);
      // If a second call does not repeat a remark, its absence on real records proves nothing.
      else if (deliveries.length > 0 || !spontaneous.every((one) => this.#makes(remark, one, one.record)))
        this.#remarks.doubt(remark);
    }
    return true;
  }

  /** An action without a message runs on every real record. A message meets the record itself, or one of its originals. */
  #isReal(remark: RemarkKey, source: RemarkSource): boolean {
    const makes = (record: number): boolean => this.#makes(remark, source, record);
    if (source.message < 0)
      return this.#records
        .getOrInsertComputed(source.slot, () => [...this.#real.recordsAt(source.slot)])
        .some(makes);
    const originals = this.#clock.forgettings
      .filter(({ slot, forgotten }) => slot === source.slot && forgotten === source.record)
      .map(({ record }) => record);
    return originals.every(makes);
  }

  #makes(remark: RemarkKey, { instance, message, slot }: RemarkSource, record: number): boolean {
    const { engine, trees } = this.#space;
    trees.makeRoom();
    const { made } = this.#remarks.ofAction(() => {
      const state = this.#real.start.with(slot, record);
      const { boundsHit, outcomes } = engine.transitions.observe(instance, message, state);
      return { boundsHit, writes: outcomes.map(({ steps }) => steps) };
    });
    return made.includes(remark);
  }
}
