/** The names that an edit has changed. `src/changes/diff/outline/renaming.ts` finds them. */

/** The old name of each renamed state variable, field or string. */
export type FormerNames = ReadonlyMap<string, string>;

/** Returns the key for a state variable, because a field may have the same name. */
export function stateName(declared: string): string {
  return `state ${declared}`;
}

/** Returns the old name of a state variable. */
export function formerVariable(former: FormerNames, name: string): string {
  return former.get(stateName(name))?.slice(stateName("").length) ?? former.get(name) ?? name;
}
