/** Lists the messages over which a quantifier ranges. */
import type { Inbox, PlainMessage, PlainState } from "../../spec/front-end/plain-steps.ts";
import { cached } from "../../util/maps.ts";
import { Frame } from "../compile/frame.ts";
import { attempt } from "../errors.ts";
import { endsOf, membersOf } from "../guess/carriers.ts";
import { guessedNodes } from "../guess/nodes.ts";
import type { Program } from "../program.ts";
import { hashOf } from "../values/hash.ts";
import { members } from "../values/sets.ts";
import { Mapping, type Value } from "../values/value.ts";
import type { Branch, Source } from "./alternatives.ts";

type Messages = ReturnType<Inbox["messagesIn"]>;

export class Inboxes {
  readonly #program: Program;
  readonly #whole = new Map<Source["carrier"], Inbox>();
  readonly #others = new Map<Source, Map<readonly Value[], Inbox>>();

  constructor(program: Program) {
    this.#program = program;
  }

  /** The calls that range over the same messages get the same inbox. */
  of({ source, locals }: Branch, row: readonly Value[]): Inbox | null {
    if (source === null) return null;
    if (source.isWhole) return cached(this.#whole, source.carrier, () => this.#ofVariable(source));
    const byRow = cached(this.#others, source, () => new Map<readonly Value[], Inbox>());
    return cached(byRow, row, () => {
      const setIn = this.#program.compiler.value(source.bound.set!, locals);
      const messageOf = this.#describer(source);
      return {
        messagesIn({ values, level }) {
          const frame = Frame.of(values as Value[], level);
          // A guard before the quantifier may protect the set from an error.
          return { pending: attempt(() => members(setIn(frame, row)), []).map(messageOf), spent: [] };
        },
      };
    });
  }

  #ofVariable(source: Source): Inbox {
    const { variable, form } = source.carrier;
    const messageOf = this.#describer(source);
    let last: { readonly value: Value; readonly messages: Messages } | null = null;
    const listed = (value: Value): Messages => {
      const [pending, spent]: PlainMessage[][] = [[], []];
      const counts = value instanceof Mapping ? value.values : [];
      const all = membersOf(value, form);
      for (let at = 0; at < all.length; at++) (counts[at] === 0 ? spent : pending).push(messageOf(all[at]));
      return { pending, spent };
    };
    return {
      messagesIn({ values }: PlainState) {
        const value = values[variable.index] as Value;
        if (last?.value !== value) last = { value, messages: listed(value) };
        return last.messages;
      },
    };
  }

  #describer({ carrier }: Source): (value: Value) => PlainMessage {
    const nodes = guessedNodes(this.#program);
    const known = new WeakMap<object, PlainMessage>();
    const described = (value: Value): PlainMessage => {
      const { from, to } = endsOf(carrier, value);
      const indexOf = (end: Value | null): number => (end === null ? -1 : nodes.indexOf(end));
      return { value, from: indexOf(from), to: indexOf(to), hash: hashOf(value) || 1 };
    };
    return (value) =>
      typeof value === "object"
        ? (known.get(value) ?? cached(known, value, () => described(value)))
        : described(value);
  }
}
