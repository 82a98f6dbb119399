/**
 * Decides whether a check that holds has covered its spec: every action was enabled in some state, every premise was
 * true in some state, and every property had something to be evaluated on. Otherwise "holds" may say nothing, for
 * instance if a guard is wrong and the protocol never starts. The configuration allows exceptions by name. Checks that
 * expect another outcome are not judged: they end early, or are about something that is not possible.
 */

import { EXIT, UserError } from "../../check/errors.ts";
import type { ReportInput } from "../../report/formats/kinds.ts";
import {
  type AllowedWarnings,
  levelOf,
  type WarningKind,
  warningsOf,
  warningText,
} from "../../report/warnings.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import type { Model } from "../../spec/model/model.ts";
import type { CiCheck } from "./ci-check.ts";
import type { Allowances } from "./config.ts";

/** The kinds of warnings that make a check fail, by their names in the configuration. */
const KINDS: Readonly<Record<keyof Allowances, WarningKind>> = {
  neverEnabled: "never-enabled",
  vacuous: "vacuous",
};

/** The names of the allowances. */
export const ALLOWANCES = Object.keys(KINDS) as (keyof Allowances)[];

export interface Coverage {
  /** Describes the gaps in coverage that are not allowed; the check fails. */
  readonly missing: readonly string[];
  /** Allowances without a use, in words. */
  readonly unused: readonly string[];
  /** The warnings that are allowed, for reports. */
  readonly allowed: AllowedWarnings;
}

/** Throws a UserError for a name that the spec does not have: its allowance would never be used. */
export function checkAllowances({ allow = {} }: CiCheck, spec: string, model: Model): void {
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
      const what = field === "vacuous" ? "property that may be vacuous and is named" : "action";
      if (!names.includes(name))
        throw new UserError(
          EXIT.option,
          `allow.${field}: ${spec} has no ${what} ${name} with these parameters${didYouMean(name, names)}`,
        );
    }
}

export function coverageOf({ expect, allow = {} }: CiCheck, { run, result }: ReportInput): Coverage {
  const holds = result.verdict === "holds" || result.verdict === "holds-within";
  if (expect !== "holds" || !holds) return { missing: [], unused: [], allowed: {} };
  const allowed = Object.fromEntries(ALLOWANCES.map((field) => [KINDS[field], allow[field] ?? []]));
  const warnings = warningsOf(run, result);
  return {
    missing: warnings
      .filter((warning) => levelOf(warning, allowed) === "error")
      .map((warning) => {
        const field = ALLOWANCES.find((one) => KINDS[one] === warning.kind);
        return `${warningText(warning)}; if that is meant, add it to allow.${field}`;
      }),
    unused: ALLOWANCES.flatMap((field) =>
      (allow[field] ?? [])
        .filter((name) => !warnings.some((one) => one.kind === KINDS[field] && one.name === name))
        .map((name) => `allow.${field}: ${name} is not needed any more; remove it`),
    ),
    allowed,
  };
}
