/** The words that a bundle and collections.ts agree on. They stand apart, so that bundling does not load Immutable.js. */

/**
 * What the loader has a statement ask of its value: `log.push(1);` says nothing unless `log` changes, as an array does. Only
 * collections and records have this method. It is given what the statement was to change: an array may hold Lists, and
 * `lists.pop();` gives one.
 */
export const THROWN_AWAY = "dscheck: thrown away";
/** How the question begins, behind the statement's value; then comes what was to change, and a bracket. */
export const ASKED = `?.[Symbol.for(${JSON.stringify(THROWN_AWAY)})]?.(`;
