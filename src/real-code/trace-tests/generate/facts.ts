/**
 * The facts of a step that a guard could test, such as "the message's epoch is lower than view.epoch" or "view.joiner is
 * null". They come from the values that the step reads, and not from the spec's code, so they also suit the user's guards.
 * A fact is a hash of its text. It names no node and no number but 0, so a model has few facts.
 */
import { avalanche, hashOfText } from "../../../engine/parts/words.ts";
import type { Itf } from "../../../engine/step/trace.ts";
import { listItems, mapEntries, recordFields, setMembers, tupleItems } from "../../../report/itf.ts";

/** This reaches the term of the last entry of a server's log. */
const LEVELS_MAX = 3;

export interface Parties {
  /** The names of all ids of the model. */
  readonly ids: readonly string[];
  /** The node that takes the step. */
  readonly actor: string | null;
  /** The sender of a message, or another id among the arguments. */
  readonly peer: string | null;
}

export class GuardFacts {
  readonly hashes: number[] = [];
  /** The numbers and sizes in the values, each with the hash of its path. */
  readonly numbers: (readonly [path: number, value: number])[] = [];
  readonly #parties: Parties;

  /** `name` tells these facts from those of other values. */
  constructor(name: string, value: Itf, parties: Parties) {
    this.#parties = parties;
    this.#describe(name, value, LEVELS_MAX);
  }

  #describe(path: string, value: Itf, levels: number): void {
    if (typeof value === "number") return this.#describeNumber(path, value);
    if (typeof value === "string" && this.#parties.ids.includes(value))
      return this.#add(`${path} is ${roleOf(value, this.#parties)}`);
    if (typeof value !== "object" || value === null) return this.#add(`${path} = ${value}`);
    if (levels === 0) return;
    for (const [name, item] of this.#partsOf(value)) this.#describe(`${path}.${name}`, item, levels - 1);
  }

  #partsOf(value: Itf): [string, Itf][] {
    const { peer } = this.#parties;
    const entries = mapEntries(value);
    if (entries !== null)
      return Object.entries({
        size: entries.length,
        peer: entries.find(([key]) => key === peer)?.[1] ?? null,
      });
    const members = setMembers(value);
    if (members !== null) return Object.entries({ size: members.length, hasPeer: members.includes(peer) });
    const items = listItems(value);
    if (items !== null) return Object.entries({ size: items.length, last: items.at(-1) ?? null });
    return Object.entries(tupleItems(value) ?? recordFields(value) ?? {});
  }

  #describeNumber(path: string, value: number): void {
    this.numbers.push([hashOfText(path), value]);
    this.#add(`${path} ${value === 0 ? "=" : "!="} 0`);
  }

  #add(text: string): void {
    this.hashes.push(hashOfText(text));
  }
}

export function roleOf(id: string, { actor, peer }: Parties): string {
  return id === actor ? "the actor" : id === peer ? "the peer" : "another id";
}

/** Returns how each number of a message or argument compares with each number of a variable. */
export function comparisons(given: GuardFacts, read: GuardFacts): number[] {
  return given.numbers.flatMap(([one, left]) =>
    read.numbers.map(([other, right]) => avalanche(avalanche(one + Math.sign(left - right)) + other)),
  );
}
