/**
 * Finds and renumbers the rounds in records, messages, events and histories. A number is a round if `renumber.fields`
 * names the innermost field around it. A history's name counts as the field of its value and of its events.
 */
import { isCollection, isMap, isRecord } from "immutable";
import type { PartStore } from "../../../engine/parts/part-store.ts";
import type { RenumberDefinition } from "../../../spec/model/definitions.ts";
import type { StateVariable } from "../../../spec/state/state-variable.ts";
import { isValueObject, value } from "../../../spec/values/value.ts";
import { type FieldMask, hasField } from "../../sets/field-mask.ts";
import type { RoundFunctions } from "../clock.ts";
import { entriesOf } from "./by-round.ts";
import { ascending, type Numbering } from "./numbers.ts";

type Replace = (round: number) => number;

interface Access {
  readonly decode: (id: number) => unknown;
  readonly encode: (made: unknown) => number;
  readonly replaced: (given: unknown, replace: Replace) => unknown;
}

/** The interned values of one field, or of one kind of part. Results are memoized. */
export class InternedValues {
  readonly #access: Access;
  readonly #rounds = new Map<number, readonly number[]>();
  readonly #renumbered = new Map<string, number>();

  constructor(access: Access) {
    this.#access = access;
  }

  /** Returns the rounds in ascending order. */
  roundsIn(id: number): readonly number[] {
    return this.#rounds.getOrInsertComputed(id, () => {
      const rounds: number[] = [];
      this.#access.replaced(this.#access.decode(id), (round) => {
        rounds.push(round);
        return round;
      });
      return ascending(rounds);
    });
  }

  renumbered(id: number, numbering: Numbering): number {
    const rounds = this.roundsIn(id);
    if (rounds.length === 0) return id;
    const { decode, encode, replaced } = this.#access;
    const replace: Replace = (round) => numbering.get(round) ?? round;
    return this.#renumbered.getOrInsertComputed(`${id} ${rounds.map(replace)}`, () =>
      encode(replaced(decode(id), replace)),
    );
  }
}

export interface HistoryValues {
  readonly whole: InternedValues;
  /** Like `whole`, but omits the keys of a history that is kept by round. */
  readonly content: InternedValues;
  readonly events: InternedValues;
}

export class Occurrences {
  readonly messages: InternedValues;
  readonly #parts: PartStore;
  readonly #records: number;
  readonly #definition: RenumberDefinition;
  readonly #initial: number;
  readonly #fields = new Map<string, InternedValues>();
  readonly #histories = new Map<StateVariable, HistoryValues>();

  constructor(
    parts: PartStore,
    { variable, network }: RoundFunctions,
    definition: RenumberDefinition,
    initial: number,
  ) {
    this.#parts = parts;
    this.#records = variable.ordinal;
    this.#definition = definition;
    this.#initial = initial;
    this.messages = new InternedValues({
      decode: (id) => parts.message(network.ordinal, id),
      encode: (made) => parts.internMessage(network.ordinal, made),
      replaced: (given, replace) => this.#replaced(given, false, replace),
    });
  }

  /** Returns the rounds in the fields of a record that a mask has, with repetitions. */
  inRecord(record: number, mask: FieldMask): number[] {
    const rounds: number[] = [];
    for (const [name, position] of this.#positionsIn(record))
      if (hasField(mask, position))
        rounds.push(...this.#field(name).roundsIn(this.#parts.member(this.#records, record, position)));
    return rounds;
  }

  record(record: number, numbering: Numbering): number {
    const stored = this.#parts.kinds[this.#records];
    const words = this.#parts.content(stored, record);
    for (const [name, position] of this.#positionsIn(record))
      words[position] = this.#field(name).renumbered(words[position], numbering);
    return this.#parts.internCollection(stored, words);
  }

  history(variable: StateVariable): HistoryValues {
    return this.#histories.getOrInsertComputed(variable, () => {
      const isByRound = this.#definition.byRound.includes(variable);
      const isNamed = this.#definition.fields.has(variable.name);
      const inContent: Access["replaced"] = (given, replace) => this.#replaced(given, isNamed, replace);
      const inEvent: Access["replaced"] = (given, replace) =>
        this.#replaced(given, isNamed || isByRound, replace);
      const inEntries: Access["replaced"] = (given, replace) =>
        entriesOf(variable, given).mapEntries(([key, entry]) => [
          this.#replaced(key, isNamed || typeof key === "number", replace),
          inContent(entry, replace),
        ]);
      return {
        whole: this.#ofKind(variable.ordinal, isByRound ? inEntries : inContent),
        content: this.#ofKind(variable.ordinal, inContent),
        events: this.#ofKind(this.#parts.eventKind[variable.ordinal], inEvent),
      };
    });
  }

  /** Returns the rounds in the message or event of an operation. */
  inOperation(operation: number, variable: StateVariable): readonly number[] {
    return this.#operandsOf(variable)?.roundsIn(this.#parts.operations.wordsOf(operation).operand) ?? [];
  }

  operation(operation: number, variable: StateVariable, numbering: Numbering): number {
    const { slot, code, operand } = this.#parts.operations.wordsOf(operation);
    const renumbered = this.#operandsOf(variable)?.renumbered(operand, numbering) ?? operand;
    return this.#parts.internOperationWords(slot, code, renumbered);
  }

  #operandsOf(variable: StateVariable): InternedValues | null {
    if (variable.role === "history") return this.history(variable).events;
    return variable.network === null ? null : this.messages;
  }

  #positionsIn(record: number): ReadonlyMap<string, number> {
    return this.#parts.shapeAt(this.#parts.kinds[this.#records], record).positions;
  }

  #field(name: string): InternedValues {
    return (
      this.#fields.get(name) ??
      this.#fields.getOrInsertComputed(name, () =>
        this.#ofKind(this.#parts.kinds[this.#records].members, (given, replace) =>
          this.#replaced(given, this.#definition.fields.has(name), replace),
        ),
      )
    );
  }

  #ofKind(kind: number, replaced: Access["replaced"]): InternedValues {
    const parts = this.#parts;
    return new InternedValues({
      decode: (id) => parts.value(kind, id),
      encode: (made) => parts.intern(kind, made),
      replaced,
    });
  }

  /** `isRound`: whether the field around `given` is declared. The key of a Map is never a round by itself. */
  #replaced(given: unknown, isRound: boolean, replace: Replace): unknown {
    if (typeof given === "number") return isRound && given > this.#initial ? replace(given) : given;
    if (isRecord(given)) return given.merge(this.#replacedFields(given.toObject(), replace));
    if (isValueObject(given)) return value(this.#replacedFields(given, replace));
    if (isMap(given))
      return given.mapEntries(([key, member]) => [
        this.#replaced(key, false, replace),
        this.#replaced(member, isRound, replace),
      ]);
    return isCollection(given) ? given.map((member) => this.#replaced(member, isRound, replace)) : given;
  }

  #replacedFields(fields: object, replace: Replace): Record<string, unknown> {
    return Object.fromEntries(
      Object.entries(fields).map(([name, member]) => [
        name,
        this.#replaced(member, this.#definition.fields.has(name), replace),
      ]),
    );
  }
}
