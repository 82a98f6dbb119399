/** Decides whether a callback of a set of ids also gets each item's position, as the callback of an array would. */
import { note } from "../notes.ts";
import { extraParameterOf } from "../signatures.ts";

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

function noteReplaced(run: (...given: never[]) => unknown): void {
  const name = run.name || "callback";
  note(
    "position",
    name,
    `A set of ids passes each member's position to an optional parameter of the function ${name}. To omit the position, wrap the function, as in (i) => f(i); to use it, write (i, position) => f(i, position)`,
  );
}
