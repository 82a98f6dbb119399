/** The shapes of the values in options and in a configuration, as schemas of Valibot, with their error texts. */
import * as v from "valibot";
import { orElse } from "../../base/errors.ts";
import { positiveNumber } from "../../base/numbers.ts";
import { isFields } from "../../engine/step/pattern.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import { containerMistake, withInherited } from "./inherited.ts";

export type OptionSchema<Value> = v.GenericSchema<unknown, Value>;

type ErrorText = (issue: { readonly input: unknown }) => string;

export function expected(what: string): ErrorText {
  return ({ input }) => `expected ${what}, got ${show(input)}`;
}

export function isNot(what: string): ErrorText {
  return ({ input }) => `${show(input)} is not ${what}`;
}

export const FLAG = v.boolean(expected("true or false"));

export const OBJECT = v.custom<Readonly<Record<string, unknown>>>(isFields, expected("an object"));

export function nonEmptyText(why: ErrorText): OptionSchema<string> {
  return v.pipe(v.string(why), v.nonEmpty(why));
}

/** A number, or a text that `parse` accepts, as on the command line. */
export function numberOf(parse: (text: string) => number | null, why: ErrorText): OptionSchema<number> {
  const parsed = (given: unknown): unknown => (typeof given === "string" ? (parse(given) ?? given) : given);
  return v.pipe(v.unknown(), v.transform(parsed), v.number(why));
}

/** A time that need not be whole. */
export function timeFrom(min: number, why: ErrorText): OptionSchema<number> {
  return v.pipe(numberOf(positiveNumber, why), v.finite(why), v.minValue(min, why));
}

export function choiceOf<Choice extends string>(choices: readonly Choice[]): OptionSchema<Choice> {
  return v.picklist(
    choices,
    ({ input }) => `unknown value ${show(input)}; choose from ${choices.join(", ")}`,
  );
}

/** An object without other fields. It may inherit its fields. */
export function fieldsOf<Entries extends v.ObjectEntries>(entries: Entries) {
  const names = Object.keys(entries);
  return v.pipe(
    OBJECT,
    v.check(
      (given) => containerMistake(given) === null,
      ({ input }) => containerMistake(input)!,
    ),
    v.transform((given) => withInherited(given, names)),
    v.strictObject(entries, ({ input }) =>
      typeof input === "string" ? `unknown field ${input}${didYouMean(input, names)}` : "is missing; add it",
    ),
  );
}

/** Formats a wrong value for a message. */
export function show(value: unknown): string {
  // JSON has no bigint, and writes Infinity and NaN as null.
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value === "number") return String(value);
  return orElse(() => JSON.stringify(value), null) ?? String(value);
}
