/** Names in the sentences that a report prints under `Assumed`. */

/** Returns a list such as `"a", "b" and "c"`. */
export function quotedList(names: readonly string[]): string {
  const quoted = names.map((name) => `"${name}"`);
  return [quoted.slice(0, -1).join(", "), quoted.at(-1)].filter(Boolean).join(" and ");
}

/** Returns a phrase such as `the features "a" and "b"` in a one-element list, or an empty list if there are no names. */
export function named(noun: string, names: readonly string[]): string[] {
  return names.length === 0 ? [] : [`the ${noun}${names.length === 1 ? "" : "s"} ${quotedList(names)}`];
}
