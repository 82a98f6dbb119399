/** Parses and validates a script (`--report script`), which a user may have edited. */

import { orElse, wrongOption } from "../../base/errors.ts";
import { isFields } from "../../engine/step/pattern.ts";
import type { ScriptStep } from "./map.ts";

export interface Script {
  readonly idSets: Readonly<Record<string, readonly string[]>>;
  readonly prepared: boolean;
  readonly property: string;
  readonly steps: readonly ScriptStep[];
}

/** By field: its test, and the words for a value that passes. */
type Form = Readonly<Record<string, readonly [isValid: (given: unknown) => boolean, words: string]>>;

const isString = (given: unknown): boolean => typeof given === "string";
const isNames = (given: unknown): boolean => Array.isArray(given) && given.every(isString);

const HEADER: Form = {
  version: [(given) => given === 1, "1 for this version of dscheck"],
  idSets: [
    (given) => isFields(given) && Object.values(given).every(isNames),
    "an object with arrays of names",
  ],
  failure: [
    (given) => given === null || (isFields(given) && isString(given.property)),
    'null or an object with a "property"',
  ],
  loopTo: [(given) => given === null || Number.isInteger(given), "null or an integer"],
};

const STEP: Form = {
  step: [Number.isInteger, "an integer"],
  action: [isString, "a string"],
  text: [isString, "a string"],
  node: [(given) => given === null || isString(given), "null or a string"],
  arguments: [isFields, "an object"],
  received: [
    (given) => given === undefined || (Array.isArray(given) && given.every(isFields)),
    "an array of objects",
  ],
};

function damaged(place: string, what: string): Error {
  return wrongOption(
    `${place}: the script is damaged: ${what}; correct it, or write it again with --report script=FILE`,
  );
}

/** `path` precedes the names of fields in an error. */
function expectForm(place: string, given: unknown, form: Form, path = ""): void {
  if (!isFields(given)) throw damaged(place, "a JSON object is expected");
  for (const [field, [isValid, words]] of Object.entries(form))
    if (!isValid(given[field]))
      throw damaged(
        place,
        `the field "${path}${field}" ${field in given ? "" : "is missing, and "}must be ${words}`,
      );
}

export function parseScript(file: string, text: string): Script {
  const [header, ...steps] = text
    .split("\n")
    .flatMap((line, at) =>
      line.trim() === "" ? [] : { place: `${file}:${at + 1}`, json: orElse(() => JSON.parse(line), null) },
    );
  expectForm(header.place, header.json, HEADER);
  for (const { place, json } of steps) expectForm(place, json, STEP);
  const { idSets, prepared, failure, loopTo, steps: count } = header.json;
  if (count !== steps.length)
    throw damaged(header.place, `the field "steps" must be ${steps.length}, the number of further lines`);
  if (failure === null || loopTo !== null || failure.kind === "deadlock")
    throw wrongOption(
      `${file}: drive needs a trace that violates an invariant, a step property or an assertion`,
    );
  if (failure.step != null) expectForm(header.place, failure.step, STEP, "failure.step.");
  return {
    idSets,
    prepared,
    property: failure.property,
    steps: steps.map(({ json }) => json).concat(failure.step ?? []),
  };
}
