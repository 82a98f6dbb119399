/** Compares the fields of a check in two revisions. A change counts as weaker unless a rule here says that it is not. */

import { isTla } from "../../../check/options/tla-files.ts";
import type { UnplacedChange } from "../../diff/outline/change.ts";
import { changedPairs, changeOf } from "../../diff/paired.ts";
import type { CheckConfig } from "../config.ts";
import { CHECK_FIELDS, type CiCheck, hasSizes } from "../recorded-check.ts";
import { secondsOf } from "../simulation.ts";

/** spec-changes.ts compares the effects of most of these, and `allowancesOf` lists the last three. */
const COMPARED_ELSEWHERE: readonly string[] = [
  "parameters",
  "faults",
  "properties",
  "skipProperties",
  "only",
  "allow",
  "allowNotes",
  "known",
];

const BOUNDS: readonly string[] = ["maxStates", "maxDepth", "maxSeconds"];

type IsHarmless = (old: CiCheck, now: CiCheck) => boolean;

const always: IsHarmless = () => true;

const HARMLESS: { readonly [Field in keyof CheckConfig]?: IsHarmless } = {
  name: always,
  spec: always,
  config: always,
  seed: always,
  symmetry: always,
  split: always,
  continue: always,
  maxMemory: always,
  messageFields: always,
  deadlock: (_, now) => now.deadlock !== false,
  audit: (_, now) => now.audit !== false,
  strict: (old, now) => isStrict(now) || !isStrict(old),
  types: (old, now) => failsOnTypes(now) || !failsOnTypes(old),
  requireProgress: (old, now) => now.requireProgress === true || !old.requireProgress,
  oneModel: (_, now) => hasSizes(now),
  simulate: (_, now) => !now.simulate,
  reduce: (_, now) => !now.reduce,
  fallbackSeconds: always,
  fallback: (_, now) => now.fallback === undefined && !now.fallsBack,
  skipIdle: (_, now) => !now.skipIdle,
  trustView: (_, now) => !now.trustView,
  trustSymmetry: (_, now) => !now.trustSymmetry,
  expect: (old, now) => now.expect.startsWith("holds") && old.expect !== "holds-without-warnings",
  counts: (old, now) => Object.keys(old.counts ?? {}).every((name) => name in (now.counts ?? {})),
  vary: ({ vary: old }, { vary: now }) =>
    !old ||
    now === true ||
    (Array.isArray(old) && Array.isArray(now) && old.every((one) => now.includes(one))),
  // A search that reaches its time limit fails, unless it has a fallback. A simulation passes.
  maxSeconds: (old, now) => !(now.simulate || now.fallback) || secondsOf(now) >= secondsOf(old),
  maxStates: (old, now) => !(now.simulate || now.fallback) || isRaised(old.maxStates, now.maxStates),
  maxDepth: (old, now) =>
    (now.maxDepth === undefined && !now.simulate) || isRaised(old.maxDepth, now.maxDepth),
};

function isRaised(old: number | undefined, now: number | undefined): boolean {
  return old !== undefined && now !== undefined && now > old;
}

function isStrict({ strict, path }: CiCheck): boolean {
  return strict ?? !isTla(path);
}

function failsOnTypes({ types, strict }: CiCheck): boolean {
  return types === undefined ? strict !== false : types === "error";
}

export function optionChanges(old: CiCheck, now: CiCheck): UnplacedChange[] {
  const options = changedPairs([old, now], fieldsOf).map((pair) => ({
    kind: BOUNDS.includes(pair.name) ? "bound" : "option",
    name: pair.name,
    change: changeOf(pair, "changed"),
    detail: [pair.old, pair.new].filter((text) => text !== null).join(" -> "),
    isWeaker: HARMLESS[pair.name as keyof CheckConfig]?.(old, now) !== true,
  }));
  const allowances = changedPairs([old, now], allowancesOf).map((pair) => ({
    kind: "allowance",
    ...(pair.new ?? pair.old)!,
    change: changeOf(pair, "changed"),
    isWeaker: pair.old === null,
  }));
  return [...options, ...allowances];
}

function fieldsOf(check: CiCheck): [string, string][] {
  // A default name only repeats the other fields.
  const name = check.name === check.signature ? undefined : check.name;
  const fields = { ...check, name, oneModel: !hasSizes(check), fallback: check.fallback ?? check.fallsBack };
  return Object.entries(fields)
    .filter(([name, value]) => value !== undefined && CHECK_FIELDS.includes(name))
    .filter(([name]) => !COMPARED_ELSEWHERE.includes(name))
    .map(([name, value]) => [name, JSON.stringify(value)]);
}

function allowancesOf({
  allow,
  allowNotes,
  known,
}: CiCheck): [string, Pick<UnplacedChange, "name" | "detail">][] {
  const lists = {
    "allow.neverEnabled": allow?.neverEnabled,
    "allow.vacuous": allow?.vacuous,
    allowNotes,
    known,
  };
  return Object.entries(lists).flatMap(([detail, names = []]) =>
    names.map((name): [string, Pick<UnplacedChange, "name" | "detail">] => [
      `${detail} ${name}`,
      { name, detail },
    ]),
  );
}
