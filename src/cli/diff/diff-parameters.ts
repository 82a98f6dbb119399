/**
 * Resolves the parameter values for the two versions of `dscheck diff`. `NAME=VALUE` applies to both versions.
 * `old:NAME=VALUE` and `new:NAME=VALUE` apply to one; the prefix is required if only one version has the parameter. If
 * the user gives no value for a shared parameter, both versions use the new version's default, so that they have equal
 * bounds. The report lists the defaults that differ.
 */

import { commaList } from "../../base/comma-list.ts";
import { wrongOption } from "../../base/errors.ts";
import type { ParameterChange } from "../../changes/diff/behaviour-diff.ts";
import type { CheckedVersion, VersionName } from "../../changes/diff/diff-version.ts";
import type { GivenParameters } from "../../changes/diff/diff-worker.ts";
import { changedPairs } from "../../changes/diff/paired.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { withValues } from "../../check/options/changes.ts";
import type { GivenParameter } from "../../check/options/option-table.ts";
import { asAmount } from "../../spec/faults/amounts.ts";
import type { Parameter, ParameterValue } from "../../spec/parameters.ts";

export interface DeclaringSide {
  readonly side: VersionName;
  /** For example `the old version (HEAD:specs/raft.ts)`. */
  readonly label: string;
  readonly parameters: Readonly<Record<string, Parameter>>;
}

type RunSide = DeclaringSide & Pick<CheckedVersion, "run">;

interface Given extends GivenParameter {
  /** Null if the value applies to both versions. */
  readonly side: VersionName | null;
  readonly value: string;
}

/** Present if the new version is the repair of the old one. */
interface OfRepair {
  /** The parameters of a scenario. The command line takes precedence. */
  readonly recorded: Readonly<Record<string, ParameterValue>>;
}

/** Returns the parameter values of each version. Throws a UserError for a malformed or inapplicable value. */
export function sidesParameters(
  words: CommandArguments,
  older: DeclaringSide,
  newer: DeclaringSide,
  ofRepair?: OfRepair,
): Readonly<Record<VersionName, GivenParameters>> {
  const given = givenTexts(words).map(({ text, by }) => readPair(text, by));
  for (const one of given) checkKnown(one, older, newer);
  const of = (side: DeclaringSide): GivenParameters =>
    given
      .filter((one) => one.side === null || one.side === side.side)
      .map(({ name, value, by }) => ({ name, value, by }));
  // A check raises only the parameters that it does not name, so a recorded default stays unnamed.
  const recorded = Object.entries(ofRepair?.recorded ?? {}).filter(([name, value]) =>
    [older, newer].some(({ parameters }) => parameters[name]?.default !== value),
  );
  const shared = recorded.filter(([name]) => appliesToRepair(name, older, newer));
  for (const [name, value] of shared)
    if (!of(newer).some((one) => one.name === name)) checkRecorded(name, value, older, newer);
  const [forOld, forNew] = [withUnset(of(older), recorded), withUnset(of(newer), shared)];
  const filled = Object.entries(older.parameters).flatMap(([name, before]) => {
    const after = Object.hasOwn(newer.parameters, name) ? newer.parameters[name] : undefined;
    if (after === undefined || after.default === before.default) return [];
    // The new default of a switch may be the repair itself.
    if (ofRepair !== undefined && after.type !== "integer") return [];
    if (forOld.some((one) => one.name === name)) return [];
    return [{ name, value: asAmount(after.default), by: "set" as const }];
  });
  return { old: [...forOld, ...filled], new: forNew };
}

function withUnset(given: GivenParameters, values: readonly [string, ParameterValue][]): GivenParameters {
  const unset = values.filter(([name]) => !given.some((one) => one.name === name));
  return withValues(given, Object.fromEntries(unset));
}

/** A scenario records all parameters. The repair may have removed one, or may be the new default of a switch. */
function appliesToRepair(name: string, older: DeclaringSide, newer: DeclaringSide): boolean {
  if (!Object.hasOwn(older.parameters, name)) return true;
  if (!Object.hasOwn(newer.parameters, name)) return false;
  const after = newer.parameters[name];
  return after.type === "integer" || after.default === older.parameters[name].default;
}

/** The new default of a number may be the repair, as with a quorum, or only a smaller model. Only the user knows which. */
function checkRecorded(
  name: string,
  value: ParameterValue,
  older: DeclaringSide,
  newer: DeclaringSide,
): void {
  if (name === "nodes" || !Object.hasOwn(older.parameters, name)) return;
  const [before, after] = [older, newer].map(({ parameters }) => asAmount(parameters[name].default));
  if (value === before && after !== before)
    throw wrongOption(
      `the scenario has ${name}=${before}, but the default is ${after} in ${newer.label}; give --set new:${name}=${after} if that is the repair, or else --set ${name}=${before}`,
    );
}

/** Returns the parameter values for `--reductions`, which has only one version. */
export function parametersOfOne(words: CommandArguments): GivenParameters {
  return givenTexts(words).map(({ text, by }) => {
    const { side, ...parameter } = readPair(text, by);
    if (side !== null)
      throw wrongOption(`--${by} ${text}: --reductions has only one version; remove "${side}:"`);
    return parameter;
  });
}

/** Returns the parameters that were added or removed, that have a new default, or that run with different values. */
export function parameterChanges(sides: readonly [RunSide, RunSide]): ParameterChange[] {
  return changedPairs(sides, ({ parameters, run }) =>
    Object.entries(parameters).map(([name, one]) => [
      name,
      { default: asAmount(one.default), value: run.parameters[name] },
    ]),
  );
}

/** Returns the values from the command line, as the user wrote them. */
export function givenTexts({ values }: CommandArguments): { text: string; by: Given["by"] }[] {
  return [
    ...(values.get("nodes") ?? []).map((value) => ({ text: `nodes=${value}`, by: "nodes" as const })),
    ...(values.get("set") ?? []).map((text) => ({ text, by: "set" as const })),
    ...(values.get("faults") ?? [])
      .flatMap((list) => commaList(list))
      .map((text) => ({ text, by: "faults" as const })),
  ];
}

function readPair(text: string, by: Given["by"]): Given {
  const match = /^\s*(?:(old|new):)?([^=]*[^=\s])\s*=(.+)$/s.exec(text);
  if (match === null)
    throw wrongOption(
      `--${by} ${text}: expected ${by === "set" ? "NAME=VALUE" : "FAULT=COUNT[,FAULT=COUNT...]"}; add the prefix old: or new: to set a value for only one version`,
    );
  const [, side, name, value] = match;
  return { side: side === "old" || side === "new" ? side : null, name, value, by };
}

/** Throws a UserError if a value has no `old:` or `new:` prefix although only one version has the parameter. */
function checkKnown({ side, name, value, by }: Given, older: DeclaringSide, newer: DeclaringSide): void {
  if (side !== null) return;
  const [inOld, inNew] = [older, newer].map(({ parameters }) => Object.hasOwn(parameters, name));
  if (inOld === inNew) return;
  const [has, lacks] = inOld ? [older, newer] : [newer, older];
  const option = by === "nodes" ? `--nodes ${value}` : `--${by} ${name}=${value}`;
  throw wrongOption(
    `${option}: ${lacks.label} has no parameter ${name}; to set it for the ${has.side} version only, write --${by === "nodes" ? "set" : by} ${has.side}:${name}=${value}`,
  );
}
