/**
 * Describes a state without its messages, the names of its nodes, and the numbers of its rounds. Two states with the same
 * outline may behave differently, so an outline serves only to choose where a walk starts.
 */
import { isCollection, isIndexed } from "immutable";
import type { Engine } from "../../engine/engine.ts";
import { show } from "../../spec/values/show.ts";
import { cached } from "../../util/maps.ts";
import type { Ids } from "../../walks/model-steps.ts";
import { fieldsOf, isControl } from "../rounds/fields.ts";
import { ascending } from "../rounds/renumbering/numbers.ts";

export interface Outline {
  /** The numbers and lists of the nodes, such as their logs and commit indexes. */
  readonly data: string;
  /** Also the roles, Sets and Maps of the nodes that are in the latest round. */
  readonly whole: string;
}

/** The outline of one value. Its texts are interned. */
interface Part {
  readonly data: number;
  readonly rest: number;
  /** The rounds within the data, and those that are fields of the value itself. */
  readonly inner: readonly number[];
  readonly own: readonly number[];
}

export class Outlines {
  readonly #engine: Engine;
  readonly #roundFields: ReadonlySet<string>;
  readonly #slots: readonly number[];
  /** By variable and part. */
  readonly #parts: Map<number, Part>[];
  readonly #texts = new Map<string, number>();

  constructor(engine: Engine) {
    const { variables, roundsDefinition } = engine.model;
    this.#engine = engine;
    this.#roundFields = roundsDefinition?.renumber?.fields ?? new Set();
    this.#slots = variables.flatMap(({ role, slots }) =>
      role === "perNode" || role === "cell" ? slots : [],
    );
    this.#parts = variables.map(() => new Map());
  }

  differ(one: Ids, other: Ids): boolean {
    return this.#slots.some((slot) => one[slot] !== other[slot]);
  }

  of(state: Ids, latest: number): Outline {
    const parts = this.#slots.map((slot) => this.#partAt(slot, state[slot]));
    const order = ascending(parts.flatMap(({ inner }) => inner));
    const data = parts.map(({ data, inner }) => `${data}:${inner.map((round) => order.indexOf(round))}`);
    const whole = parts.map(({ rest, own }, at) =>
      own.length === 0 || own.includes(latest) ? `${data[at]}:${rest}` : data[at],
    );
    return { data: data.sort().join(" "), whole: `${whole.sort().join(" ")} ${order.includes(latest)}` };
  }

  #partAt(slot: number, part: number): Part {
    const { parts } = this.#engine;
    const kind = parts.kindAt[slot];
    return cached(this.#parts[kind], part, () => this.#partOf(parts.value(kind, part)));
  }

  #partOf(given: unknown): Part {
    const fields = fieldsOf(given);
    const data: string[] = [];
    const rest: string[] = [];
    const inner: number[] = [];
    const own: number[] = [];
    for (const [name, member] of fields.length > 0 ? fields : [["", given] as const]) {
      const isRound = this.#roundFields.has(name);
      if (isRound && typeof member === "number") own.push(member);
      else if (typeof member === "number" || isIndexed(member))
        data.push(this.#textOf(member, isRound, inner));
      else rest.push(this.#textOf(member, isRound, []));
    }
    const idOf = (texts: string[]): number => cached(this.#texts, texts.join(), () => this.#texts.size);
    return { data: idOf(data), rest: idOf(rest), inner, own };
  }

  /** Adds the rounds of a value to `rounds`, and returns the text of everything else but its ids. */
  #textOf(given: unknown, isRound: boolean, rounds: number[]): string {
    if (isRound && typeof given === "number") {
      rounds.push(given);
      return "round";
    }
    if (given === null || typeof given === "number" || isControl(given)) return show(given);
    if (isCollection(given)) {
      const members = [...given.values()].map((member) => this.#textOf(member, isRound, rounds));
      return `[${isIndexed(given) ? members : members.sort()}]`;
    }
    return `{${fieldsOf(given).map(([name, member]) => this.#textOf(member, this.#roundFields.has(name), rounds))}}`;
  }
}
