/** Validates the fields `checks` and `notTolerated` of a spec. It runs in a thread that has loaded the spec. */
import * as v from "valibot";
import type { DeclaredCheck, SpecCheck } from "../../spec/checks.ts";
import type { Spec } from "../../spec/define-spec.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import { messageOf, SpecError } from "../../spec/errors.ts";
import { STANDARD_FAULT_NAMES } from "../../spec/faults/index.ts";
import { checkOptions, type RawOptions } from "./options.ts";
import { givenParameters } from "./options-for-spec.ts";
import { expected, fieldsOf, nonEmptyText, OBJECT } from "./shapes.ts";

const OPTIONS = [
  "properties",
  "skipProperties",
  "only",
  "deadlock",
  "reduce",
  "skipIdle",
  "maxStates",
] as const;

const ENTRY = fieldsOf({
  name: v.optional(nonEmptyText(expected("a short text"))),
  parameters: v.optional(OBJECT),
  faults: v.optional(OBJECT),
  ...v.entriesFromList(OPTIONS, v.optional(v.unknown())),
});

/** Throws a SpecError for a wrong entry. It declares no model, so an unknown property is noticed only by the search. */
export function declaredChecksOf(spec: Spec): DeclaredCheck[] {
  const { checks } = spec;
  if (!Array.isArray(checks)) throw wrongField(spec, "checks", expected("a list")({ input: checks }));
  return checks.map((given: unknown, at) => {
    try {
      const entry = shaped(given);
      const values = spec.resolve(givenParameters(spec, checkOptions(optionsOfEntry(entry), "program")));
      return { entry, values };
    } catch (error) {
      throw wrongField(spec, `checks[${at}]`, messageOf(error));
    }
  });
}

/** Returns the options of an entry as `check()` takes them. */
export function optionsOfEntry({ name, parameters, ...options }: SpecCheck): RawOptions {
  return { ...options, ...(parameters && { set: parameters }) };
}

function shaped(given: unknown): SpecCheck {
  const { success, output, issues } = v.safeParse(ENTRY, given);
  if (success) return Object.fromEntries(Object.entries(output).filter(([, value]) => value !== undefined));
  const [{ path, message, expected }] = issues;
  throw new Error(path === undefined || expected === "never" ? message : `${path[0].key}: ${message}`);
}

/** Throws a SpecError unless `notTolerated` lists faults. */
export function expectFaultsNotTolerated(spec: Spec): void {
  const { notTolerated } = spec;
  if (!Array.isArray(notTolerated))
    throw wrongField(spec, "notTolerated", expected("a list of faults")({ input: notTolerated }));
  const own = Object.entries(spec.parameters).flatMap(([name, one]) => (one.type === "integer" ? name : []));
  const known: string[] = [...own, ...STANDARD_FAULT_NAMES];
  for (const name of notTolerated)
    if (!known.includes(name))
      throw wrongField(spec, "notTolerated", `there is no fault ${name}${didYouMean(String(name), known)}`);
}

function wrongField(spec: Spec, field: string, message: string): SpecError {
  const withoutName = message.replace(`${spec.name}: `, "");
  return new SpecError(`${spec.name}: ${field}: ${withoutName}`);
}
