/**
 * Closes the round of a box: the network is emptied, the nodes forget and lag, and the rounds that are still stored get
 * new numbers. Boxes that close after different numbers of rounds can then dominate each other.
 */

import { assert } from "../../../base/assert.ts";
import { groups } from "../../../base/maps.ts";
import { EMPTY_LINK } from "../../../engine/parts/part-values.ts";
import { CENTRE, type ComponentSlot } from "../../sets/components.ts";
import { ALL_FIELDS, type FieldMask, without } from "../../sets/field-mask.ts";
import { type Box, type LocalFunction, type LocalSets, NONE } from "../../sets/local-sets.ts";
import { Rows } from "../../sets/tables.ts";
import type { RenumberingContext } from "./frame.ts";
import { ascending, closedNumbering, LAGGING, type Numbering, OPEN } from "./numbers.ts";

/**
 * A set is divided if its members together have this many more rounds than any one of them. Otherwise the set of a node
 * outside all quorums, such as an acceptor of Paxos, would collect every round.
 */
const SURPLUS_MAX = 3;

/** A set of lagging local states with its rounds. `inData` omits the nodes' own rounds; see `closedNumbering`. */
interface Share {
  readonly component: number;
  readonly set: number;
  readonly rounds: readonly number[];
  readonly inData: readonly number[];
}

/** A part of a lagging box, with a mapping for each set that has rounds. */
interface Piece {
  readonly box: Box;
  readonly mappings: readonly LocalFunction[];
}

export class Closing {
  readonly #frame: RenumberingContext;
  readonly #sets: LocalSets;
  /** The records of the nodes. */
  readonly #cells: readonly ComponentSlot[];
  readonly #laggings: readonly LocalFunction[];
  readonly #shares = new Map<number, readonly Share[]>();
  readonly #mappings = new Map<string, readonly LocalFunction[]>();
  /** The lagging boxes that `newlyClosed` has met. */
  readonly #met = new Rows();

  constructor(frame: RenumberingContext) {
    this.#frame = frame;
    this.#sets = frame.space.sets;
    this.#cells = frame.clock.variable.slots.map((slot) => this.#sets.components.cellAt[slot]);
    this.#laggings = this.#cells.map((cell) => this.#laggingAt(cell));
  }

  /** Returns the closed forms of a box; none if an earlier call has returned the same ones. */
  newlyClosed(box: Box): Box[] {
    const lagging = this.#image(box, this.#laggings);
    const { count } = this.#met;
    if (this.#met.intern(lagging) < count) return [];
    return this.#piecesOf(lagging).map((piece) => this.#image(piece.box, piece.mappings));
  }

  /** Returns the closed forms of a part of a box, with the numbers that the whole box gets. */
  closedPart(part: Box, whole: Box): Box[] {
    const sets = this.#sets;
    const lagging = this.#image(part, this.#laggings);
    return this.#piecesOf(this.#image(whole, this.#laggings)).flatMap(({ box, mappings }) => {
      const common = lagging.map((set, at) =>
        sets.setOf(sets.sets.list(set).filter((local) => sets.sets.has(box[at], local))),
      );
      return common.includes(NONE) ? [] : [this.#image(common, mappings)];
    });
  }

  /** Returns the closed rounds that these local states of the first node store. */
  roundsOfFirstNode(members: readonly number[]): number[] {
    return this.#roundsIn(members, this.#cells[0], ALL_FIELDS);
  }

  #image(box: Box, mappings: readonly LocalFunction[]): Box {
    const image = box.slice();
    for (const mapping of mappings)
      image[mapping.component] = this.#sets.image(box[mapping.component], mapping);
    return image;
  }

  #piecesOf(lagging: Box): Piece[] {
    let choices: (readonly Share[])[] = [[]];
    for (const cell of this.#cells) {
      const shares = this.#sharesOf(lagging[cell.component], cell);
      choices = choices.flatMap((chosen) => shares.map((share) => [...chosen, share]));
    }
    return choices.map((shares) => this.#pieceOf(lagging, shares));
  }

  #pieceOf(lagging: Box, shares: readonly Share[]): Piece {
    const box = lagging.slice();
    for (const { component, set } of shares) box[component] = set;
    const inHistories = this.#roundsInCentre(box);
    const all = ascending([...shares.flatMap(({ rounds }) => rounds), ...inHistories]);
    const numbering = closedNumbering(
      all,
      shares.flatMap(({ inData }) => inData),
      inHistories,
    );
    return {
      box,
      mappings: this.#mappings.getOrInsertComputed([...numbering].join(), () => this.#mappingsFor(numbering)),
    };
  }

  #roundsInCentre(box: Box): number[] {
    const sets = this.#sets;
    const { histories, occurrences } = this.#frame;
    return histories.flatMap((variable) => {
      const history = sets.partIn(sets.firstOf(box[CENTRE]), sets.components.cellAt[variable.firstSlot]);
      return occurrences.history(variable).content.roundsIn(history);
    });
  }

  #sharesOf(set: number, cell: ComponentSlot): readonly Share[] {
    return this.#shares.getOrInsertComputed(set, () => {
      const members = this.#sets.sets.list(set);
      const byRounds = groups(members, (local) => this.#roundsIn([local], cell, ALL_FIELDS).join());
      const shares = byRounds.map((group) => this.#shareOf([...group], cell));
      const whole = this.#shareOf(members, cell);
      const isSmall = shares.some(({ rounds }) => whole.rounds.length - rounds.length < SURPLUS_MAX);
      return isSmall ? [whole] : shares;
    });
  }

  #shareOf(members: number[], cell: ComponentSlot): Share {
    return {
      component: cell.component,
      rounds: this.#roundsIn(members, cell, ALL_FIELDS),
      inData: this.#roundsIn(members, cell, without(ALL_FIELDS, this.#frame.roundMask)),
      set: this.#sets.setOf(members),
    };
  }

  #roundsIn(members: readonly number[], cell: ComponentSlot, mask: FieldMask): number[] {
    const { occurrences } = this.#frame;
    const rounds = members.flatMap((local) => occurrences.inRecord(this.#sets.partIn(local, cell), mask));
    return ascending(rounds).filter((round) => round !== LAGGING);
  }

  #laggingAt({ component, slot, position }: ComponentSlot): LocalFunction {
    const { clock, numbers } = this.#frame;
    const links = this.#sets.components.cellsOf[component].filter(
      ({ variable }) => variable === clock.network,
    );
    return this.#mapping(component, (row) => {
      for (const link of links) row[link.position] = EMPTY_LINK;
      const round = clock.ofRecord(row[position]);
      assert(round <= OPEN, "no node is ahead of the open round", round);
      if (round === OPEN || round === numbers.initial)
        row[position] = this.#frame.lagging(slot, row[position]);
    });
  }

  #mappingsFor(numbering: Numbering): LocalFunction[] {
    const frame = this.#frame;
    const ofCentre = this.#mapping(CENTRE, (row) => {
      for (const variable of frame.histories) {
        const { position } = this.#sets.components.cellAt[variable.firstSlot];
        row[position] = frame.closedHistory(variable, row[position], numbering);
      }
    });
    const ofNodes = this.#cells.map(({ component, position }) =>
      this.#mapping(component, (row) => {
        row[position] = frame.occurrences.record(row[position], numbering);
      }),
    );
    return [ofCentre, ...ofNodes];
  }

  /** Returns a memoized mapping that changes the row of a local state. */
  #mapping(component: number, change: (row: number[]) => void): LocalFunction {
    const { locals } = this.#sets;
    const results = new Map<number, number>();
    return this.#sets.mapping(component, (local) =>
      results.getOrInsertComputed(local, () => {
        this.#frame.space.trees.makeRoom();
        const row = locals.list(local);
        change(row);
        return locals.intern(row);
      }),
    );
  }
}
