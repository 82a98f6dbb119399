/** Decides whether a callback of a set of ids also gets each item's position, as the callback of an array would. */
import { raiseDoubt } from "../doubts.ts";
import { extraParameterOf } from "../signatures.ts";

/** The array methods that a set of ids inherits, with the number of arguments that precede the position. */
export const INHERITED_CALLBACKS = {
  find: 1,
  findIndex: 1,
  findLast: 1,
  findLastIndex: 1,
  flatMap: 1,
  forEach: 1,
  reduceRight: 2,
} as const;

/**
 * `documented` is the number of arguments before the position. Interchangeable ids have no position, so a callback
 * must ask for one: `nodes.every(isUp)` keeps the default in `const isUp = (i, strict = false) => ...`. Ordered ids
 * form ordinary arrays, whose callbacks always get the position.
 */
export function getsPositions(
  run: (...given: never[]) => unknown,
  documented: number,
  isOrdered: boolean,
): boolean {
  if (typeof run !== "function") return false;
  const extra = extraParameterOf(run, documented);
  if (extra === "optional" || (extra === "default" && isOrdered)) noteReplaced(run);
  return isOrdered || (extra !== "none" && extra !== "default" && extra !== "unknown");
}

/** Returns a callback for an array method that passes the position to `run` only if `getsPositions` says so. */
export function withoutUnwantedPosition(
  run: (...given: unknown[]) => unknown,
  documented: number,
  isOrdered: boolean,
): unknown {
  if (typeof run !== "function" || getsPositions(run, documented, isOrdered)) return run;
  return function (this: unknown, ...given: unknown[]): unknown {
    return Reflect.apply(run, this, given.slice(0, documented));
  };
}

/** A function without a name is written for this one call, so its author means the position. */
function noteReplaced({ name }: (...given: never[]) => unknown): void {
  if (name === "") return;
  raiseDoubt(
    "position",
    name,
    `A set of ids passes each member's position to an optional parameter of the function ${name}. To omit the position, wrap the function, as in (i) => f(i); to use it, write (i, position) => f(i, position)`,
  );
}
