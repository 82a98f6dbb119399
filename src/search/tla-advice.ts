/** The engine's messages advise the author of a TypeScript spec. This file has the same advice for TLA+. */
import type { SearchResult } from "./result.ts";

const ADVICE: readonly (readonly [RegExp, string])[] = [
  [
    /Do not choose by order or position.*orderedIds\(\)/,
    "CHOOSE among them does that, as does a constant that names one, or an error that only some of them meet; remove SYMMETRY from the configuration",
  ],
  [/, or declare them with orderedIds\(\)/, ""],
  [
    /range over the whole scalarset/,
    "quantify over the whole set, or remove SYMMETRY from the configuration",
  ],
  [/the scalarsets /, "the symmetry sets "],
  [/what m\.initial\(\) is given must return at least one/, "no state satisfies the initial predicate"],
  [/\bm\.initial\b/, "the initial predicate"],
  [/\bmodel\(\)/, "the evaluation of constants, assumptions or first states"],
];

export function withTlaAdvice(message: string): string {
  return ADVICE.reduce((text, [pattern, advice]) => text.replace(pattern, advice), message);
}

export function stoppedInTla(stopped: NonNullable<SearchResult["stopped"]>): SearchResult["stopped"] {
  const { message, unended } = stopped;
  return {
    ...stopped,
    message: withTlaAdvice(message),
    ...(unended === undefined ? {} : { unended: withTlaAdvice(unended) }),
  };
}
