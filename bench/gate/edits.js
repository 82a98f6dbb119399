// @ts-check
/**
 * A row of bench/gate.js is a few replacements in the text of the one-file Raft or Zab.
 *
 * `mayBeHarmless`: no search has found a violation for this mistake. `isHeldOut`: the checks of `dscheck init` were chosen
 * before this row was tried. Never tune on those. `needAllServers`: the new temporal properties that make no exception
 * for a crashed server, so that their owner leaves them out of the check with a crash.
 *
 * @typedef {readonly [old: string, replacement: string]} Edit
 * @typedef {{ edits: readonly Edit[], mayBeHarmless?: true, isHeldOut?: true, needAllServers?: string[] }} Change
 * @typedef {Change & { name: string, protocol: string, isCorrect: boolean }} Row
 */

/** Replaces every occurrence of a text. @type {(old: string, replacement: string) => Change} */
export const replacing = (old, replacement) => ({ edits: [[old, replacement]] });

/** @type {(text: string, code: string) => Change} */
export const before = (text, code) => replacing(text, `${code}\n\n    ${text}`);

/** @type {(text: string, addition: string) => Change} */
export const after = (text, addition) => replacing(text, `${text}\n${addition}`);

/** Adds a field that a Raft server resets with its role. @type {(name: string, type: string, initial: string) => Change} */
export const raftField = (name, type, initial) =>
  combined(
    after("interface RoleState {", `${name}: ${type};`),
    after("const FOLLOWER: RoleState = {", `${name}: ${initial},`),
  );

/** Adds declarations to the model of either protocol. @type {(code: string) => Change} */
export const adding = (code) => before("// --- progress", code);

/** @type {(...changes: Change[]) => Change} */
export const combined = (...changes) => ({ edits: changes.flatMap(({ edits }) => edits) });

/** @type {(change: Change) => Change} */
export const perhapsHarmless = (change) => ({ ...change, mayBeHarmless: true });

/** @type {(change: Change) => Change} */
export const heldOut = (change) => ({ ...change, isHeldOut: true });

/** @type {(byProtocol: Record<string, Record<string, Change>>, kind: Pick<Row, "isCorrect">) => Row[]} */
export function rowsOf(byProtocol, kind) {
  return Object.entries(byProtocol).flatMap(([protocol, changes]) =>
    Object.entries(changes).map(([name, change]) => ({
      ...change,
      ...kind,
      protocol,
      name: `${protocol}-${name}`,
    })),
  );
}

/** Returns the text of a spec with the edits of a row. @type {(text: string, row: Row) => string} */
export function withEdits(text, { name, edits }) {
  return edits.reduce((edited, [old, replacement]) => {
    if (!edited.includes(old)) throw new Error(`${name}: the spec no longer has the text ${old}`);
    return edited.replaceAll(old, () => replacement);
  }, text);
}
