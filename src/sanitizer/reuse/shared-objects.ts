/** Lists what a bundle gets from dscheck and Immutable.js, and so shares with the other specs of its thread. */
import * as immutable from "immutable";
import * as api from "../../spec/index.ts";
import { SpecMap, SpecSet, SpecWeakMap, SpecWeakSet } from "../runtime/tables.ts";
import { rememberBuiltIns } from "./built-ins.ts";

/** `objects` replaces `Object` in a bundle. */
export function rememberShared(objects: object): void {
  // Immutable.js has one instance of each, which a spec that freezes its constants would freeze for all.
  const empties = [
    immutable.Map(),
    immutable.Set(),
    immutable.OrderedMap(),
    immutable.OrderedSet(),
    immutable.Stack(),
  ];
  // A collection stores its hash on first use.
  for (const empty of empties) empty.hashCode();
  const replacements = [objects, SpecMap, SpecSet, SpecWeakMap, SpecWeakSet];
  rememberBuiltIns([{ ...immutable }, { ...api }, empties, replacements]);
}
