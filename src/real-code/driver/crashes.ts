/** Declares the invariant that no node of a library crashes. */

import type { Model } from "../../spec/model/model.ts";
import type { StateView } from "../../spec/state/state.ts";
import { type Id, type IdSet, membersOf } from "../../spec/values/ids.ts";
import { crashMessage, crashName, NO_CRASH } from "../../walks/failure-names.ts";

/**
 * `crashAt` returns the text of a node's crash, or null. Returns the set of the names of crashes that the invariant
 * accepts. It is empty except while a simulation, which has reported them, confirms another failure.
 */
export function declareNoCrash(
  m: Model,
  nodes: IdSet,
  crashAt: (s: StateView, node: Id) => string | null,
): Set<string> {
  const reported = new Set<string>();
  const isFine = (s: StateView, node: Id): boolean => {
    const text = crashAt(s, node);
    return text === null || reported.has(crashName(text));
  };
  m.invariant(NO_CRASH, { i: nodes }, (s, { i }) => isFine(s, i), {
    meaning: "the library does not panic or throw",
  });
  const explain = (s: StateView): string =>
    crashMessage(crashAt(s, membersOf(nodes).find((i) => !isFine(s, i))!)!);
  Object.assign(m.properties.at(-1)!, { explain });
  m.restsOn("a crashed node stops", [NO_CRASH]);
  return reported;
}
