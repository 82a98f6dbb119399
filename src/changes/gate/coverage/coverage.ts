/**
 * The gaps of a check: the doubts that say that it has not tested an action or a property. Another check of the spec may
 * close a gap (gaps.ts), and the configuration can allow one by name.
 */

import { orElse, wrongOption } from "../../../base/errors.ts";
import { judgementOf } from "../../../report/conclusion.ts";
import { doubtFields, idOfDoubt } from "../../../report/doubts.ts";
import type { ReportInput } from "../../../report/formats/report-input.ts";
import { didYouMean } from "../../../spec/did-you-mean.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { Allowances } from "../config.ts";
import type { CiRow } from "../gate-text.ts";
import type { CiCheck } from "../recorded-check.ts";

/** The kinds of gaps that a check can allow, keyed by their field in `allow`. */
const KINDS: Readonly<Record<keyof Allowances, string>> = {
  neverEnabled: "never-enabled",
  vacuous: "vacuous",
};

export const ALLOWANCES = Object.keys(KINDS) as (keyof Allowances)[];

/**
 * Throws a UserError if `allow` names an action or property that the spec lacks. An action that a shortcut has merged
 * into another still counts. Each of `sizes` declares the model of one size, without the given shortcuts.
 */
export function checkAllowances(
  { allow = {} }: CiCheck,
  spec: string,
  sizes: readonly ((shortcuts?: readonly string[]) => Model)[],
): void {
  const models = sizes.map((declare) => declare());
  const isMerged = (action: string): boolean =>
    sizes
      .flatMap((declare, at) => orElse(() => declare([...models[at].shortcutsOn.keys()]).actions, []))
      .some(({ name }) => name === action);
  const known: Readonly<Record<keyof Allowances, readonly { readonly name: string }[]>> = {
    neverEnabled: models.flatMap(({ actions }) => actions),
    vacuous: models
      .flatMap(({ properties }) => properties)
      .filter(
        ({ kind, premise, bindings }) =>
          premise !== null || kind === "step" || bindings.some(({ values }) => values.length === 0),
      ),
  };
  for (const field of ALLOWANCES)
    for (const name of allow[field] ?? []) {
      const names = known[field].map((one) => one.name);
      const what = field === "vacuous" ? `property ${name} that can hold vacuously` : `action named ${name}`;
      if (!names.includes(name) && !(field === "neverEnabled" && isMerged(name)))
        throw wrongOption(
          `allow.${field}: with these parameters, ${spec} has no ${what}${didYouMean(name, names)}`,
        );
    }
}

/** A gap of these kinds fails a check even without `strict`. */
export const FAILING_GAPS: Readonly<Record<string, boolean>> = Object.fromEntries(
  Object.values(KINDS).map((kind) => [kind, true]),
);

const GAP_KINDS: readonly string[] = [...Object.values(KINDS), "no-property"];

/** Returns the ids of the doubts that the check's `allow` names. */
export function allowedGaps({ allow = {} }: CiCheck): string[] {
  return ALLOWANCES.flatMap((field) =>
    (allow[field] ?? []).map((name) => idOfDoubt({ kind: KINDS[field], name })),
  );
}

export function coverageOf(check: CiCheck, input: ReportInput): Pick<CiRow, "gaps" | "unusedAllowances"> {
  const { allow = {}, allowNotes = [] } = check;
  const doubts = input.run.doubts?.notes ?? [];
  const policy = { isStrict: true, allowed: allowNotes, settled: allowedGaps(check) };
  const isNeeded = (field: keyof Allowances, name: string): boolean =>
    !judgementOf(input.result).isPass || doubts.some((one) => one.kind === KINDS[field] && one.name === name);
  return {
    gaps: (doubtFields(doubts, policy).notes ?? []).filter(({ kind }) => GAP_KINDS.includes(kind)),
    unusedAllowances: ALLOWANCES.flatMap((field) =>
      (allow[field] ?? [])
        .filter((name) => !isNeeded(field, name))
        .map((name) => `allow.${field}: ${name} no longer causes a doubt; remove it from this list`),
    ),
  };
}
