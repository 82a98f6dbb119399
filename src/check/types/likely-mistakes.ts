/**
 * Separates likely mistakes from the diagnostics that a correct spec also gets, because it lacks annotations or uses
 * Node.js. A diagnostic that no rule here excuses is a mistake.
 */

import { MISMATCHES } from "../../report/type-check.ts";
import { type Diagnostic, quotedIn } from "./diagnostics.ts";

export const UNRESOLVED_IMPORT = 2307;

const HARMLESS: ReadonlySet<number> = new Set([
  // A value is of type `unknown` or `any`, or lacks type arguments.
  ...[2314, 2347, 2571, 2683, 2698, 2707, 18046],
  // A value is possibly null or undefined. The compiler cannot see that a look-up succeeds.
  ...[2454, 2531, 2532, 2533, 2564, 2721, 2722, 2723, 18047, 18048, 18049],
  // A name or module belongs to an environment that the temporary project lacks. A misspelt name throws.
  ...[2304, UNRESOLVED_IMPORT, 2503, 2552, 2580, 2584, 2591, 2709, 2882],
  // A comment expects an error, which may occur only with the user's own settings.
  2578,
]);

/** The codes of `noImplicitAny`, which mostly ask for an annotation. */
const IMPLICIT_ANY = { min: 7000, max: 7999 };

/** The codes for `x[key]` where `x` has no such key. This is normal for a plain object that serves as a table. */
const INDEXING: ReadonlySet<number> = new Set([7052, 7053]);
const COLLECTION =
  /^(?:Immutable\.)?(?:List|Map|MapOf|OrderedMap|Set|OrderedSet|Stack|Seq|Indexed|Keyed|Collection)</;

/** The types that the compiler infers for a network, a collection or parameters without an annotation. */
const UNANNOTATED = /^(?:\{\}|unknown|never|object)$|(?<!& )\bAddressed\b(?! &)/;

/** The type of a field that starts as `null` without an annotation. `merge` makes each field optional. */
const ONLY_NULL = /^null(?: \| undefined)?$/;

/** These diagnostics quote the name of a field before the type. */
const UNKNOWN_FIELD: ReadonlySet<number> = new Set([2339, 2353, 2551, 2561]);

export function isLikelyMistake({ code, lines }: Diagnostic): boolean {
  if (HARMLESS.has(code)) return false;
  if (INDEXING.has(code)) return quotedIn(lines[0]).some((type) => COLLECTION.test(type));
  if (code >= IMPLICIT_ANY.min && code <= IMPLICIT_ANY.max) return false;
  const types = quotedIn(lines.at(-1)!).slice(UNKNOWN_FIELD.has(code) ? 1 : 0);
  if (types.some((type) => UNANNOTATED.test(type))) return false;
  return !(MISMATCHES.has(code) && isAboutNull(types, lines));
}

/** Whether a value is only possibly null, or is assigned to a variable that starts as `null` without an annotation. */
function isAboutNull([source, target]: readonly string[], lines: readonly string[]): boolean {
  if (ONLY_NULL.test(target)) return true;
  if (source !== "null" && source !== "undefined") return false;
  const [whole = ""] = quotedIn(lines.at(-2) ?? "");
  return whole.includes(` | ${source}`);
}
