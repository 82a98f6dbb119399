/**
 * ToString. TLC's text shows how a value was made: `1..2` or `{1, 2}`, and the fields of a record as they were written, until
 * something sorts them. Such values are refused, except in messages, on which no verdict depends.
 */
import { BeyondLimits } from "../errors.ts";
import { unfolded } from "../terms/substitute.ts";
import { isOperation, type Term } from "../terms/term.ts";
import { force, type Result } from "../values/lazy.ts";
import type { Names } from "../values/names.ts";
import { expectOrder } from "../values/open-order.ts";
import { Interval } from "../values/sets.ts";
import { brief, textOf } from "../values/text.ts";
import { FiniteSet, Mapping, type Value } from "../values/value.ts";
import type { Entry, Host } from "./native.ts";

/** TLC may write a larger set as `SUBSET S`. */
const WRITTEN_MAX = 127;

function anyText(this: Host, value: Result): Result {
  if (value instanceof Interval && value.isWritten && value.size > 0)
    return this.names.string(`${value.low}..${value.high}`);
  // The text of a symmetric value tells it from the others.
  this.readsOrder([force(value), force(value)]);
  return this.names.string(textOf(force(value)));
}

export const ToString: Entry = {
  arities: [0],
  inMessage: anyText,
  run(value: Result) {
    if (!(value instanceof Interval && value.isWritten)) expectOneText(this.names, force(value));
    return anyText.call(this, value);
  },
};

function expectOneText(names: Names, value: Value): void {
  if (value instanceof Mapping) {
    const keys = value.keys ?? [];
    if (keys.length > 1 && keys.some((key) => typeof key !== "number")) refuse(value);
    for (const one of [...keys, ...value.values]) expectOneText(names, one);
  } else if (value instanceof FiniteSet) {
    const all = value.members;
    const isInterval = typeof all[0] === "number" && all.at(-1) === all[0] + all.length - 1;
    if (isInterval || all.length > WRITTEN_MAX) refuse(value);
    expectOrder("a ToString", names, value);
    for (const one of all) expectOneText(names, one);
  }
}

function refuse(value: Value): never {
  throw new BeyondLimits(
    `ToString of ${brief(value)} is not supported; in TLC its text depends on how the value was made: put its parts into a tuple`,
  );
}

/** Returns a term that is only printed, with a ToString or ToJson that takes every value wherever its result is just a part of the message. */
export function asMessage(written: Term): Term {
  const term = unfolded(written);
  if (term.kind !== "native" && term.kind !== "operator") return written;
  if (term.kind === "native" && term.native.inMessage)
    return { ...term, native: { ...term.native, run: term.native.inMessage } };
  const isJoining =
    term.kind === "native"
      ? term.native.name === "\\o"
      : isOperation(term, "tuple") || isOperation(term, "record") || isOperation(term, "if");
  const args = isJoining ? term.args.map(asMessage) : term.args;
  return args.some((arg, at) => arg !== term.args[at]) ? { ...term, args } : written;
}
