/**
 * Detects a check that holds vacuously, for example because a wrong guard keeps the protocol from starting. Every action
 * must be enabled in some state. Every property must have been evaluated, and its precondition must be true somewhere.
 * The configuration can allow exceptions by name. A check that does not expect "holds" is exempt, because it ends early
 * or is meant to show that something is impossible.
 */

import { judgementOf } from "../../report/conclusion.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import { levelOf, type WarningKind, warningsOf } from "../../report/warnings.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import type { Model } from "../../spec/model/model.ts";
import { orElse, wrongOption } from "../../system/errors.ts";
import type { Allowances } from "../config.ts";
import type { CiCheck } from "../recorded-check.ts";

/** The kinds of warnings that fail a check, keyed by their field in `allow`. */
const KINDS: Readonly<Record<keyof Allowances, WarningKind>> = {
  neverEnabled: "never-enabled",
  vacuous: "vacuous",
};

export const ALLOWANCES = Object.keys(KINDS) as (keyof Allowances)[];

/**
 * Throws a UserError if `allow` names an action or property that the spec lacks. An action that a shortcut has merged
 * into another still counts. `without` declares the model without the given shortcuts.
 */
export function checkAllowances(
  { allow = {} }: CiCheck,
  spec: string,
  model: Model,
  without: (shortcuts: readonly string[]) => Model,
): void {
  const isMerged = (action: string): boolean =>
    orElse(() => without([...model.shortcutsOn.keys()]).actions, []).some(({ name }) => name === action);
  const known: Readonly<Record<keyof Allowances, readonly { readonly name: string }[]>> = {
    neverEnabled: model.actions,
    vacuous: model.properties.filter(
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

export function coverageOf({ expect, allow = {} }: CiCheck, { run, result }: ReportInput) {
  if (expect !== "holds" || !judgementOf(result).isPass) return { gaps: [], unused: [], allowed: {} };
  const allowed = Object.fromEntries(ALLOWANCES.map((field) => [KINDS[field], allow[field] ?? []]));
  const warnings = warningsOf(run, result);
  return {
    /** The gaps that are not allowed. gaps.ts decides whether they fail the check. */
    gaps: warnings.filter((warning) => levelOf(warning, allowed) === "error"),
    /** One message for each entry of the check's `allow` that is not needed. */
    unused: ALLOWANCES.flatMap((field) =>
      (allow[field] ?? [])
        .filter((name) => !warnings.some((one) => one.kind === KINDS[field] && one.name === name))
        .map((name) => `allow.${field}: ${name} no longer causes a warning; remove it from this list`),
    ),
    allowed,
  };
}
