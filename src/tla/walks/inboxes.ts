/** Lists the messages over which a quantifier ranges. */

import type { FrontEndMessage, FrontEndState, Inbox } from "../../spec/front-end/plain-steps.ts";
import { Frame } from "../compile/frame.ts";
import { attempt } from "../errors.ts";
import { endsOf } from "../guess/carriers.ts";
import { guessedNodes } from "../guess/nodes.ts";
import type { Program } from "../program.ts";
import { hashOf } from "../values/hash.ts";
import { members } from "../values/sets.ts";
import { Mapping, type TlaValue } from "../values/value.ts";
import type { ActionBranch, MessageQuantifier } from "./alternatives.ts";

type Messages = ReturnType<Inbox["messagesIn"]>;
type Lister = (state: FrontEndState) => FrontEndMessage[];

/**
 * Stands in for the messages of a set that is empty or has an error. A call that gets it evaluates its outline, because
 * a guard before the quantifier may protect the set from the error, or may have an error of its own.
 */
export const NO_MESSAGE: FrontEndMessage = { value: null, from: -1, to: -1, hash: 1 };

export class Inboxes {
  readonly #program: Program;
  readonly #whole = new Map<MessageQuantifier["carrier"], Inbox>();
  readonly #others = new Map<MessageQuantifier, Map<readonly TlaValue[], Inbox>>();

  constructor(program: Program) {
    this.#program = program;
  }

  /** The calls that range over the same messages get the same inbox. */
  of({ source, locals }: ActionBranch, row: readonly TlaValue[]): Inbox | null {
    if (source === null) return null;
    if (source.isWhole)
      return this.#whole.getOrInsertComputed(source.carrier, () =>
        ofVariable(source, this.#lister(source, locals, row)),
      );
    const byRow = this.#others.getOrInsertComputed(source, () => new Map<readonly TlaValue[], Inbox>());
    return byRow.getOrInsertComputed(row, () => {
      const listIn = this.#lister(source, locals, row);
      return { messagesIn: (state) => ({ pending: listIn(state), spent: [] }) };
    });
  }

  #lister(source: MessageQuantifier, locals: ActionBranch["locals"], row: readonly TlaValue[]): Lister {
    const setIn = this.#program.compiler.value(source.bound.set!, locals);
    const messageOf = this.#describer(source);
    return ({ values, level }) => {
      const all = attempt(() => members(setIn(Frame.of(values as TlaValue[], level), row)), []);
      return all.length === 0 ? [NO_MESSAGE] : all.map(messageOf);
    };
  }

  #describer({ carrier }: MessageQuantifier): (value: TlaValue) => FrontEndMessage {
    const nodes = guessedNodes(this.#program);
    const known = new WeakMap<object, FrontEndMessage>();
    const described = (value: TlaValue): FrontEndMessage => {
      const { from, to } = endsOf(carrier, value);
      const indexOf = (end: TlaValue | null): number => (end === null ? -1 : nodes.indexOf(end));
      return { value, from: indexOf(from), to: indexOf(to), hash: hashOf(value) || 1 };
    };
    return (value) =>
      typeof value === "object"
        ? (known.get(value) ?? known.getOrInsertComputed(value, () => described(value)))
        : described(value);
  }
}

/** Lists the messages only when the variable has changed, and sets aside those of which a bag has no copy left. */
function ofVariable({ carrier: { variable } }: MessageQuantifier, listIn: Lister): Inbox {
  let last: { readonly value: unknown; readonly messages: Messages } | null = null;
  const listed = (state: FrontEndState, value: unknown): Messages => {
    const [pending, spent]: FrontEndMessage[][] = [[], []];
    const counts = value instanceof Mapping ? value.values : [];
    for (const [at, message] of listIn(state).entries())
      (counts[at] === 0 && message !== NO_MESSAGE ? spent : pending).push(message);
    return { pending, spent };
  };
  return {
    messagesIn(state) {
      const value = state.values[variable.index];
      if (last === null || last.value !== value) last = { value, messages: listed(state, value) };
      return last.messages;
    },
  };
}
