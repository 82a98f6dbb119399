/**
 * Finds the same mutant in two versions of a spec. Layout, comments and files do not matter, and names matter only to
 * tell equal code apart. But code that uses another state variable is other code. Most mutants of edited code have no partner.
 */

import { type JavaScriptToken, tokensOf } from "../../../sanitizer/lint/syntax.ts";
import type { PlacedMutant } from "../read-mutants.ts";
import { type FormerNames, formerVariable, stateName } from "./former-names.ts";

/** An expression with fewer tokens, such as `true`, is too common to be recognized outside its function. */
const TOKENS_MIN = 3;

interface Traits {
  readonly owner: string;
  /** The operator, the original expression and its replacement. */
  readonly edit: string;
  /** The operator and the code that it removes; null if it replaces code. That stays if a call or an operand is added beside it. */
  readonly cut: string | null;
  /** The operator and the replacement; null if that is too common. */
  readonly rest: string | null;
  /** Like `edit`, with numbers in place of the names of local variables. */
  readonly shape: string;
  /** The operators and the last field of each operand. They stay if `s.get(server, i)` becomes the argument of a helper. */
  readonly outline: string | null;
  /** The tokens just before the expression, which tell the `true` of one field from that of another. */
  readonly lead: string;
  readonly isDistinctive: boolean;
}

/** The ways to recognize a mutant, from the surest one. Null leaves it to a later way. */
const KEYS: readonly ((traits: Traits) => readonly string[] | null)[] = [
  ({ owner, edit, lead }) => [owner, edit, lead],
  ({ owner, edit, isDistinctive }) => (isDistinctive ? [owner, edit] : null),
  ({ owner, cut }) => (cut === null ? null : [owner, cut]),
  ({ edit, lead }) => [edit, lead],
  ({ edit, isDistinctive }) => (isDistinctive ? [edit] : null),
  ({ owner, shape, lead }) => [owner, shape, lead],
  ({ shape, lead, isDistinctive }) => (isDistinctive ? [shape, lead] : null),
  ({ shape, isDistinctive }) => (isDistinctive ? [shape] : null),
  ({ outline }) => (outline === null ? null : [outline]),
];

/** These mutants make the same program of both versions, although the code that they remove is edited. */
const SAME_RESULT: (typeof KEYS)[number] = ({ owner, rest, lead }) =>
  rest === null ? null : [owner, rest, lead];

/**
 * Returns the index of the new mutant by that of the old one. `former` has the old names of the new version.
 * With `ofSameCode`, a mutant has no partner if it removes edited code.
 */
export function pairedMutants(
  before: readonly PlacedMutant[],
  after: readonly PlacedMutant[],
  former: FormerNames = new Map(),
  ofSameCode = false,
): Map<number, number> {
  const [olds, news] = [allTraitsOf(before, new Map()), allTraitsOf(after, former)];
  const partners = new Map<number, number>();
  for (const keyOf of ofSameCode ? KEYS : [...KEYS, SAME_RESULT]) {
    const [oldGroups, newGroups] = [olds, news].map((unpaired) => groupedBy(keyOf, unpaired));
    for (const [key, group] of oldGroups) {
      const others = newGroups.get(key) ?? [];
      // If a copy was added or removed, the order no longer says which is which.
      if (others.length !== group.length) continue;
      for (const [at, old] of group.entries()) {
        partners.set(old, others[at]);
        olds.delete(old);
        news.delete(others[at]);
      }
    }
  }
  return partners;
}

function groupedBy(
  keyOf: (typeof KEYS)[number],
  mutants: ReadonlyMap<number, Traits>,
): Map<string, number[]> {
  const found = new Map<string, number[]>();
  for (const [at, traits] of mutants) {
    const key = keyOf(traits);
    if (key !== null) found.getOrInsert(JSON.stringify(key), []).push(at);
  }
  return found;
}

/** Matches `const NAME = m.cell("DECLARED"`, and the other declarations of state. */
const STATE = /([\w$]+)\s*=\s*[\w$]+\.(?:cell|perNode|perPair|history|network)\b[^"'`;]*["'`]([^"'`]+)/g;

/** Gives both versions the same words. */
interface Vocabulary {
  /** Returns the old name of a field or a string. */
  readonly formerOf: (name: string) => string;
  /** By the name of the constant that holds a state variable: the old name of that variable. */
  readonly state: ReadonlyMap<string, string>;
}

function allTraitsOf(mutants: readonly PlacedMutant[], former: FormerNames): Map<number, Traits> {
  const formerOf = (name: string): string => former.get(name) ?? name;
  const declared = [...new Set(mutants.map(({ source }) => source))].flatMap((one) => [
    ...one.matchAll(STATE),
  ]);
  const state = new Map(
    declared.map(([, constant, name]) => [constant, stateName(formerVariable(former, name))]),
  );
  return new Map(mutants.map((one, at) => [at, traitsOf(one, { formerOf, state })]));
}

function traitsOf({ source, mutant }: PlacedMutant, vocabulary: Vocabulary): Traits {
  const { operator, start, end, text, owner } = mutant;
  const [original, replacement] = [source.slice(start, end), text].map((code) => wordsOf(code, vocabulary));
  const outlines = [source.slice(start, end), text].map((code) => outlineOf(code, vocabulary));
  const removed = removedWords(original, replacement);
  const words = [operator, ...original, "becomes", ...replacement];
  const lead = /(?:[\w$]+["']?\s*[(:=,]|[\w$]+)?\s*$/.exec(source.slice(Math.max(0, start - 60), start))![0];
  return {
    owner,
    edit: words.join(" "),
    cut: removed.length < TOKENS_MIN ? null : [operator, ...removed].join(" "),
    rest: replacement.length < TOKENS_MIN ? null : [operator, ...replacement].join(" "),
    shape: withNumberedNames(words).join(" "),
    outline: outlines[0].length < TOKENS_MIN ? null : JSON.stringify([operator, outlines]),
    lead: lead
      .replaceAll(/[\s"']/g, "")
      .replace(/[\w$]+/, (name) => vocabulary.state.get(name) ?? vocabulary.formerOf(name)),
    isDistinctive: original.length >= TOKENS_MIN,
  };
}

/** Returns nothing unless the replacement is the original without one stretch of words. */
function removedWords(original: readonly string[], replacement: readonly string[]): string[] {
  const differing = replacement.findIndex((word, at) => word !== original[at]);
  const from = differing < 0 ? replacement.length : differing;
  const count = original.length - replacement.length;
  return count > 0 && original.toSpliced(from, count).every((word, at) => word === replacement[at])
    ? original.slice(from, from + count)
    : [];
}

/** A formatter may add or remove these. */
const OPTIONAL = new Set([",", ";", "(", ")"]);

/** A local variable gets the prefix `$`. A field, or the key of an object, does not. */
function wordsOf(code: string, { formerOf, state }: Vocabulary): string[] {
  const tokens = tokensOf(code);
  return tokens.flatMap(({ label, value }, at) => {
    if (OPTIONAL.has(label)) return [];
    if (label !== "name") return value === undefined ? label : JSON.stringify(formerOf(String(value)));
    const isField = [".", "?."].includes(tokens[at - 1]?.label) || tokens[at + 1]?.label === ":";
    return isField ? formerOf(String(value)) : (state.get(String(value)) ?? `$${value}`);
  });
}

function outlineOf(code: string, { formerOf }: Vocabulary): string[] {
  const tokens = tokensOf(code);
  return tokens.flatMap(({ label, value }, at) => {
    if (OPTIONAL.has(label) || label === ".") return [];
    const isInner = tokens[at - 1]?.label !== "." || [".", "("].includes(tokens[at + 1]?.label);
    const isCalled = tokens[at + 1]?.label === "(" && !closesReceiver(tokens, at + 1);
    return label === "name" && isInner && !isCalled ? [] : formerOf(String(value ?? label));
  });
}

/** Whether a field is read from the result of the call whose parenthesis opens at `open`. */
function closesReceiver(tokens: readonly JavaScriptToken[], open: number): boolean {
  let depth = 0;
  const close = tokens.findIndex(({ label }, at) => {
    if (at >= open) depth += Number(label === "(") - Number(label === ")");
    return at >= open && depth === 0;
  });
  return tokens[close + 1]?.label === ".";
}

function withNumberedNames(words: readonly string[]): string[] {
  const names = [...new Set(words.filter((word) => word.startsWith("$")))];
  return words.map((word) => (names.includes(word) ? `$${names.indexOf(word)}` : word));
}
