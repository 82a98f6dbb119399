/** The result of type-checking a spec, and its wording. It is no warning, so `--expect` ignores it. */
import type { Place } from "../step/trace.ts";
import { listed, plural, truncated } from "./layout.ts";

export const TYPES_MODES = ["error", "note", "off"] as const;

/** Whether a likely mistake in the types fails the check, is only reported, or is not looked for. */
export type TypesMode = (typeof TYPES_MODES)[number];

export interface TypeMistake {
  /** The number of TypeScript's diagnostic, such as 2339. */
  readonly code: number;
  /** The compiler's message, on one line. */
  readonly message: string;
  readonly location: Place;
}

export interface TypeCheck {
  readonly mode: Exclude<TypesMode, "off">;
  readonly mistakes: readonly TypeMistake[];
  /** The imports that the compiler did not find. Their uses were not checked. */
  readonly unresolved: readonly string[];
  /** The first syntax that the compiler rejects, if there is any. The compiler then checks only the syntax. */
  readonly unparsed?: Place;
  /** Why the types could not be checked; null if they were checked. */
  readonly notChecked: string | null;
}

/** The codes for "not assignable". One missing annotation can cause many of these, so a short list has only the first. */
export const MISMATCHES: ReadonlySet<number> = new Set([2322, 2345, 2769]);

const SHORT_LIST_MAX = 5;
const SHORT_MESSAGE_MAX = 240;

/** Returns why the types fail the check; null if they do not. */
export function typeFailure(types: TypeCheck | undefined): string | null {
  if (types?.mode !== "error") return null;
  if (types.notChecked !== null) return 'the types were not checked, and the option types is "error"';
  if (types.mistakes.length === 0) return null;
  return `the spec has ${plural(types.mistakes.length, "type error")}, and the option types is "error"`;
}

/** Returns a sentence about the code that the compiler did not check; null if it checked all. */
export function uncheckedInWords({ notChecked, unresolved, unparsed }: TypeCheck): string | null {
  if (notChecked !== null) return `Not checked: ${notChecked}.`;
  if (unparsed !== undefined)
    return `Partly checked: the compiler rejects the syntax at ${unparsed.file}:${unparsed.line}, so it checked no types.`;
  if (unresolved.length === 0) return null;
  return `Partly checked: the compiler cannot find ${listed(unresolved.map((name) => `"${name}"`))}.`;
}

/** Returns the paragraphs of the `Types` line; none if there is nothing to report. */
export function typesInWords(types: TypeCheck | undefined, isShort: boolean): string[] {
  const findings = findingsInWords(types, isShort);
  const failure = typeFailure(types);
  return failure === null ? findings : [...findings, `FAILED: ${failure}.`];
}

/** Returns a paragraph for each mistake, and one about code that was not checked. */
export function findingsInWords(types: TypeCheck | undefined, isShort: boolean): string[] {
  if (types === undefined) return [];
  const shown = isShort ? shortList(types.mistakes) : types.mistakes;
  const texts = shown.map(({ location, message }) => `${location.file}:${location.line}: ${message}`);
  const omitted = types.mistakes.length - shown.length;
  if (omitted > 0) texts.push(`${plural(omitted, "more type error")}; --format json lists all.`);
  const unchecked = uncheckedInWords(types);
  if (unchecked !== null) texts.push(unchecked);
  return texts;
}

function shortList(mistakes: readonly TypeMistake[]): TypeMistake[] {
  const mismatches = mistakes.filter(({ code }) => MISMATCHES.has(code));
  const others = mistakes.filter(({ code }) => !MISMATCHES.has(code));
  return [...others, ...mismatches.slice(0, 1)]
    .slice(0, SHORT_LIST_MAX)
    .map((mistake) => ({ ...mistake, message: truncated(mistake.message, SHORT_MESSAGE_MAX) }));
}
