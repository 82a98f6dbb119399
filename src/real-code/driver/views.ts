/** Makes a node's view from its value in the state, so that `===` treats a view like the value of a variable. */

import { currentAttempt } from "../../engine/identity/comparisons.ts";
import { type Copies, copyOf } from "../../engine/identity/copies.ts";
import type { Id } from "../../spec/values/ids.ts";
import { HIDDEN, value } from "../../spec/values/value.ts";

export type NodeValue = { readonly [HIDDEN]: string; readonly [field: string]: unknown };

/** The views that an evaluation on copies has seen: by node, and then by the node's value. */
const seenViews = new WeakMap<Copies, Map<Id, Map<NodeValue, object>>>();

const visible = new WeakMap<NodeValue, object>();

/** The key under which a watched node (live/watched-node.ts) has its view. */
export const VIEW = Symbol("view");

/** Returns the value of a node with these visible fields, in the state with this id. */
export function nodeValue(view: object, id: string): NodeValue {
  const made = value({ ...view, [HIDDEN]: id }) as unknown as NodeValue;
  if (!(HIDDEN in view)) visible.set(made, view);
  return made;
}

/** The cache hides no read from the engine, because each evaluation gets proxies of its own. */
export function visibleFieldsOf(stored: NodeValue): object {
  return Reflect.get(stored, VIEW) ?? visible.getOrInsertComputed(stored, () => withoutHidden(stored));
}

function withoutHidden(stored: NodeValue): object {
  const names = Object.keys(stored).filter((name) => name !== HIDDEN);
  return value(Object.fromEntries(names.map((name) => [name, stored[name]])));
}

/** If a step leaves a view or one of its fields unchanged, a spec gets the same object before and after the step. */
export function viewOf(node: Id, stored: NodeValue): object {
  // Identity matters only on copies (engine/identity/comparisons.ts).
  const copies = currentAttempt()?.copies ?? null;
  if (copies === null) return visibleFieldsOf(stored);
  const byNode = seenViews.getOrInsertComputed(copies, () => new Map<Id, Map<NodeValue, object>>());
  const views = byNode.getOrInsertComputed(node, () => new Map<NodeValue, object>());
  return views.getOrInsertComputed(
    stored,
    () => copyOf(visibleFieldsOf(stored), [...views.values()].at(-1)) as object,
  );
}
