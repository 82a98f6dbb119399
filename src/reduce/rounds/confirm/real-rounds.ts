/** Reads the rounds of real states. They only steer a search, so a wrong declaration cannot change a verdict. */
import type { Engine } from "../../../engine/engine.ts";
import { nameOfId } from "../../../spec/values/ids.ts";
import { cached } from "../../../util/maps.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import type { ModelSystem } from "../../../walks/model-system.ts";
import type { Offer } from "../../../walks/system.ts";

/** Without a written or inferred `m.rounds`, every round is 0. */
export class RealRounds {
  readonly #engine: Engine;
  readonly #slots: readonly number[];
  /** By node: the slot of its record; undefined for an id that has no round. */
  readonly #slotsOfNodes: readonly (number | undefined)[];
  readonly #ofRecords = new Map<number, number>();
  readonly #ofMessages = new Map<number, number>();

  constructor({ engine, nodes }: ModelSystem) {
    const variable = engine.model.roundsDefinition?.variable.kind;
    this.#engine = engine;
    this.#slots = variable?.slots ?? [];
    this.#slotsOfNodes = nodes.map((name) =>
      variable?.slots.find((slot) => nameOfId(variable.ownerIds(slot)[0]) === name),
    );
  }

  /** Returns the highest round of a node. */
  latestIn(state: Ids): number {
    return this.#slots.reduce((latest, slot) => Math.max(latest, this.#ofRecord(state[slot])), 0);
  }

  raisesRound(from: Ids, to: Ids): boolean {
    return this.#slots.some((slot) => this.#ofRecord(to[slot]) > this.#ofRecord(from[slot]));
  }

  /** Whether the receiver of a message is in a later round. */
  isStale(offer: Offer, state: Ids): boolean {
    const slot = this.#slotsOfNodes[offer.move.to];
    return slot !== undefined && this.isOlder(offer, this.#ofRecord(state[slot]));
  }

  /** Whether an offer delivers a message of a round before `round`. */
  isOlder({ move, message }: Offer, round: number): boolean {
    const { model, parts, transitions } = this.#engine;
    const definition = model.roundsDefinition;
    const kind = parts.kindAt[transitions.instances[move.ordinal].slot];
    if (definition === null || kind !== definition.network.ordinal) return false;
    const read = (): number => numberFrom(() => definition.ofMessage(parts.message(kind, message)));
    return cached(this.#ofMessages, message, read) < round;
  }

  #ofRecord(record: number): number {
    const { model, parts } = this.#engine;
    const { variable, of } = model.roundsDefinition!;
    return cached(this.#ofRecords, record, () =>
      numberFrom(() => of(parts.value(variable.kind.ordinal, record))),
    );
  }
}

/** A function of `m.rounds` may throw or return no number. The refusal reports that. */
function numberFrom(read: () => unknown): number {
  try {
    return Number(read()) || 0;
  } catch {
    return 0;
  }
}
