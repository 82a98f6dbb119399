/** The words that a bundle and collections.ts agree on. They stand apart, so that bundling does not load Immutable.js. */

/**
 * Names the method that refuses a result which a spec throws away, as in `log.push(1);` for a List. guard/lint/ignored-changes.ts appends
 * a call of it to such statements. collections.ts gives it to Immutable.js values only. Its argument is the object that the
 * statement changes, because `lists.pop();` changes an array and also returns a List.
 */
export const THROWN_AWAY = "dscheck: thrown away";
