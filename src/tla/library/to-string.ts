/**
 * ToString. TLC's output depends on how a value was built: `1..2` differs from `{1, 2}`, and a record keeps its written
 * field order until TLC sorts it. ToString of such a value is refused, except in a message, which affects no verdict.
 */
import { BeyondLimits } from "../errors.ts";
import { unfolded } from "../terms/substitute.ts";
import { isOperation, type Term } from "../terms/term.ts";
import { force, type LazyValue } from "../values/lazy.ts";
import type { AtomTable } from "../values/names.ts";
import { expectOrder } from "../values/open-order.ts";
import { Interval } from "../values/sets.ts";
import { brief, textOf } from "../values/text.ts";
import { FiniteSet, Mapping, type TlaValue } from "../values/value.ts";
import type { Host, Native } from "./native.ts";

/** TLC may print a set with more members than this as `SUBSET S`, without listing them. */
const WRITTEN_MAX = 127;

/**
 * Declares an operator like ToString. `isOpen` says whether TLC's text for a value depends on how it was built.
 * `convert` also gets the extra argument that the compiler may pass.
 */
export function texting<Extra>(
  name: string,
  convert: (value: LazyValue, host: Host, isMessage: boolean, extra: Extra) => string,
  isOpen: (value: FiniteSet | Mapping) => boolean,
): Omit<Native, "name"> {
  function converted(host: Host, value: LazyValue, isMessage: boolean, extra: Extra): LazyValue {
    // Printing a model value's name breaks symmetry. `readsOrder` ignores a list of one value, so pass it twice.
    host.readsOrder([force(value), force(value)]);
    return host.names.string(convert(value, host, isMessage, extra));
  }
  function inMessage(this: Host, value: LazyValue, extra: Extra): LazyValue {
    return converted(this, value, true, extra);
  }
  const expectOneText = (names: AtomTable, value: TlaValue): void => {
    if (!(value instanceof FiniteSet || value instanceof Mapping)) return;
    if (isOpen(value))
      throw new BeyondLimits(
        `${name} of ${brief(value)} is not supported; TLC can print this value in several ways, depending on how it was built. Pass a tuple of the value's parts instead`,
      );
    if (value instanceof FiniteSet) expectOrder(`a ${name}`, names, value);
    for (const one of value instanceof Mapping ? [...(value.keys ?? []), ...value.values] : value.members)
      expectOneText(names, one);
  };
  function run(this: Host, value: LazyValue, extra: Extra): LazyValue {
    if (!isWrittenInterval(value)) expectOneText(this.names, force(value));
    return converted(this, value, false, extra);
  }
  return { arities: [0], inMessage, run };
}

function isWrittenInterval(value: LazyValue): value is Interval {
  return value instanceof Interval && value.isWritten && value.size > 0;
}

export const ToString = texting(
  "ToString",
  (value) => (isWrittenInterval(value) ? `${value.low}..${value.high}` : textOf(force(value))),
  hasOpenText,
);

function hasOpenText(value: FiniteSet | Mapping): boolean {
  if (value instanceof Mapping)
    return value.values.length > 1 && (value.keys ?? []).some((key) => typeof key !== "number");
  const all = value.members;
  return all.length > WRITTEN_MAX || (typeof all[0] === "number" && all.at(-1) === all[0] + all.length - 1);
}

/** Whether TLC can print a value, or a value inside it, in several ways. */
export function hasOpenPart(value: TlaValue): boolean {
  if (!(value instanceof FiniteSet || value instanceof Mapping)) return false;
  return hasOpenText(value) || (value instanceof Mapping ? value.values : value.members).some(hasOpenPart);
}

/** Rewrites a term that is only printed, so that the ToString and ToJson calls in the message accept any value. */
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
