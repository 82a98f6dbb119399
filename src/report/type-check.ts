/** The result of type-checking a spec, and the doubts that follow from it. */

import { truncated } from "../base/text/layout.ts";
import type { Place } from "../engine/step/trace.ts";
import type { Doubt } from "./doubts.ts";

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

/** The codes for "not assignable". One missing annotation can cause many of these, so they come last. */
export const MISMATCHES: ReadonlySet<number> = new Set([2322, 2345, 2769]);

const MESSAGE_MAX = 240;

const REMEDY = "If the code is right, write // @ts-expect-error above it";

/** Returns a doubt for each mistake, and for the code that the compiler did not check. */
export function typeDoubts(types: TypeCheck | undefined): Doubt[] {
  if (types === undefined) return [];
  const isMismatch = ({ code }: TypeMistake): number => Number(MISMATCHES.has(code));
  const mistakes = types.mistakes.toSorted((a, b) => isMismatch(a) - isMismatch(b));
  return [...uncheckedIn(types), ...mistakes.map(doubtOfMistake)];
}

function doubtOfMistake({ message, location }: TypeMistake, at: number): Doubt {
  const name = `${location.file.split(/[/\\]/).at(-1)}:${location.line}`;
  return {
    kind: "types",
    name,
    message: truncated(message, MESSAGE_MAX),
    ...(at === 0 && { remedy: REMEDY }),
    location,
  };
}

function uncheckedIn({ notChecked, unresolved, unparsed }: TypeCheck): Doubt[] {
  const doubt = (name: string, message: string, remedy: string, location: Place | null = null): Doubt[] => [
    { kind: "types", name, message, remedy: `${remedy}, or give --types off`, location },
  ];
  if (notChecked !== null)
    return doubt("compiler", `The types were not checked: ${notChecked}`, "Remove that cause");
  if (unparsed !== undefined)
    return doubt(
      "syntax",
      "The compiler rejects this syntax, so it checked no types",
      "Rewrite it",
      unparsed,
    );
  return unresolved.flatMap((name) =>
    doubt(
      name,
      `The compiler cannot find "${name}", so it did not check the uses of that import`,
      "Correct the import",
    ),
  );
}
