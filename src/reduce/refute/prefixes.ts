/**
 * Keeps a path to each outline that walks have met, so that later walks can continue it. A bug often needs several unlikely
 * rounds in a row, and a walk from an initial state seldom has them all.
 */
import type { Ids } from "../../walks/model-steps.ts";
import type { Random } from "../../walks/random.ts";
import type { Path } from "../../walks/system.ts";
import type { Outline } from "./outlines.ts";

/** The first `length` steps of a path. */
export interface Prefix {
  readonly path: Path<Ids>;
  readonly length: number;
  /** The number of rounds that they have started. */
  readonly roundCount: number;
  /** The number of pairs of a handler and a link that have a message in flight. */
  readonly deliveryCount: number;
}

interface Entry {
  prefix: Prefix;
  useCount: number;
}

/** The entries whose outlines have the same data. */
interface Group {
  readonly entries: Entry[];
  useCount: number;
}

/** A draw takes the least used of so many candidates. */
const CANDIDATES = 4;

/** A round is as bad as so many missing deliveries. */
const ROUND_COST = 2;

export class Prefixes {
  readonly #entries = new Map<string, Entry>();
  readonly #groupsByData = new Map<string, Group>();
  readonly #groups: Group[] = [];

  get count(): number {
    return this.#entries.size;
  }

  add({ data, whole }: Outline, prefix: Prefix): void {
    const known = this.#entries.get(whole);
    if (known === undefined) {
      const entry = { prefix, useCount: 0 };
      this.#entries.set(whole, entry);
      this.#groupOf(data).entries.push(entry);
      return;
    }
    if (worthOf(prefix) >= worthOf(known.prefix)) known.prefix = prefix;
  }

  /** Prefers new data, and then a new outline. There must be a prefix. */
  draw(random: Random): Path<Ids> {
    const { path, length } = useOne(useOne(this.#groups, random).entries, random).prefix;
    return { ...path, steps: path.steps.slice(0, length) };
  }

  #groupOf(data: string): Group {
    const known = this.#groupsByData.get(data);
    if (known !== undefined) return known;
    const group = { entries: [], useCount: 0 };
    this.#groupsByData.set(data, group);
    this.#groups.push(group);
    return group;
  }
}

/** A path that leaves more kinds of message in flight has more ways to continue. */
function worthOf({ deliveryCount, roundCount }: Prefix): number {
  return deliveryCount - ROUND_COST * roundCount;
}

function useOne<Item extends { useCount: number }>(items: readonly Item[], random: Random): Item {
  const candidates = Array.from({ length: CANDIDATES }, () => random.pick(items));
  const chosen = candidates.reduce((one, other) => (other.useCount < one.useCount ? other : one));
  chosen.useCount++;
  return chosen;
}
