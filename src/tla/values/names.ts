/**
 * The strings and model values of one specification. TLC orders them by their first occurrence in its input, and CHOOSE
 * picks the first in that order. Here, computed strings come after all others, ordered by length and text.
 * open-order.ts refuses results that depend on the order of computed strings.
 */
import { Atom, type TlaValue } from "./value.ts";

/** The rank, in TLC's order, given to every string that is computed rather than written in the spec. */
export const COMPUTED = 2 ** 29;

const OF_SANY =
  /^(["\\].|\$+\w|N_[A-Z]\w\w|Formal_\d|[-=]{4}|--\w.*--$|\*\*\*I|Token [=\\]|\w+!\S+$|<[\d+*]+>)|^(MODULE|Not a node|null(ODN|OpArg|LabelNode)|[^\w\s]+\.|[¬×÷\u2016-\u22ff□◇◯●\u2a00-\u2aff]\.?)$/;

/** Whether a string looks like one that SANY creates internally. We do not know the rank of such strings in TLC. */
export function isUnplaced(text: string): boolean {
  return OF_SANY.test(text);
}

export class AtomTable {
  /** Whether this thread has created a string whose rank in TLC's order is unknown. */
  hasOpenOrder = false;
  /** The field names of the records in the spec, by their codes. Records share these lists, which speeds up comparing. */
  readonly fieldLists = new Map<string, readonly TlaValue[]>();
  readonly #texts: readonly string[];
  readonly #ranks = new Map<string, number>();
  readonly #strings = new Map<string, Atom>();
  readonly #modelValues = new Map<string, Atom>();

  /** `texts` must be in the order in which TLC reads them. */
  constructor(texts: Iterable<string>) {
    this.#texts = [...new Set(texts)];
    for (const text of this.#texts) this.#ranks.set(text, this.#ranks.size);
  }

  textAt(rank: number): string {
    return this.#texts[rank];
  }

  string(text: string): Atom {
    return this.#strings.get(text) ?? this.#add(this.#strings, text, false);
  }

  modelValue(text: string): Atom {
    return this.#modelValues.get(text) ?? this.#add(this.#modelValues, text, true);
  }

  get modelValues(): string[] {
    return [...this.#modelValues.keys()];
  }

  #add(atoms: Map<string, Atom>, text: string, isModelValue: boolean): Atom {
    const atom = new Atom(text, isModelValue, this.#ranks.get(text) ?? COMPUTED);
    atom.isUnplaced = !isModelValue && isUnplaced(text);
    atoms.set(text, atom);
    this.hasOpenOrder ||= atom.rank === COMPUTED || atom.isUnplaced;
    return atom;
  }
}
