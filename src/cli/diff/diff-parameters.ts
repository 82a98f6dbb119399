/**
 * Resolves the parameter values for the two versions of `dscheck diff`. `NAME=VALUE` applies to both versions.
 * `old:NAME=VALUE` and `new:NAME=VALUE` apply to one; the prefix is required if only one version has the parameter. If
 * the user gives no value for a shared parameter, both versions use the new version's default, so that they have equal
 * bounds. The report lists the defaults that differ.
 */

import { wrongOption } from "../../check/errors.ts";
import type { GivenParameter } from "../../check/options/option-table.ts";
import type { ParameterChange } from "../../diff/behaviour-diff.ts";
import type { Parameter, ParameterValue } from "../../spec/parameters.ts";
import type { Arguments } from "../arguments.ts";
import type { Side } from "./diff-version.ts";
import type { GivenParameters } from "./diff-worker.ts";

export interface DeclaringSide {
  readonly side: Side;
  /** For example `the old version (HEAD:specs/raft.ts)`. */
  readonly label: string;
  readonly parameters: Readonly<Record<string, Parameter>>;
}

interface Given extends GivenParameter {
  /** Null if the value applies to both versions. */
  readonly side: Side | null;
  readonly value: string;
}

/** Returns the parameter values of each version. Throws a UserError for a malformed or inapplicable value. */
export function sidesParameters(
  { values }: Arguments,
  older: DeclaringSide,
  newer: DeclaringSide,
): Readonly<Record<Side, GivenParameters>> {
  const given = readGiven(values);
  for (const one of given) checkKnown(one, older, newer);
  const of = (side: DeclaringSide): GivenParameters =>
    given
      .filter((one) => one.side === null || one.side === side.side)
      .map(({ name, value, by }) => ({ name, value, by }));
  const [forOld, forNew] = [of(older), of(newer)];
  const filled = Object.entries(older.parameters).flatMap(([name, before]) => {
    const after = Object.hasOwn(newer.parameters, name) ? newer.parameters[name] : undefined;
    if (after === undefined || after.default === before.default) return [];
    if (forOld.some((one) => one.name === name)) return [];
    const value: ParameterValue = after.default;
    return [{ name, value, by: "set" as const }];
  });
  return { old: [...forOld, ...filled], new: forNew };
}

/** Returns the parameters that were added or removed, that have a new default, or that run with different values. */
export function parameterChanges(
  older: DeclaringSide & { readonly values: Readonly<Record<string, ParameterValue>> },
  newer: DeclaringSide & { readonly values: Readonly<Record<string, ParameterValue>> },
): ParameterChange[] {
  const names = new Set([...Object.keys(older.parameters), ...Object.keys(newer.parameters)]);
  return [...names].flatMap((name): ParameterChange[] => {
    const [before, after] = [older, newer].map(({ parameters, values }) =>
      Object.hasOwn(parameters, name) ? { default: parameters[name].default, value: values[name] } : null,
    ) as [ParameterChange["old"], ParameterChange["new"]];
    const isSame = before?.default === after?.default && before?.value === after?.value;
    return isSame ? [] : [{ name, old: before, new: after }];
  });
}

function readGiven(values: Arguments["values"]): Given[] {
  const nodes = (values.get("nodes") ?? []).map(
    (value): Given => ({ side: null, name: "nodes", value, by: "nodes" }),
  );
  const set = (values.get("set") ?? []).map((text) => readPair(text, "set"));
  const faults = (values.get("faults") ?? [])
    .flatMap((text) => text.split(","))
    .map((text) => readPair(text, "faults"));
  return [...nodes, ...set, ...faults];
}

function readPair(text: string, by: "set" | "faults"): Given {
  const match = /^\s*(?:(old|new):)?([^=]*[^=\s])\s*=(.+)$/s.exec(text);
  if (match === null)
    throw wrongOption(
      `--${by} ${text}: expected ${by === "set" ? "NAME=VALUE" : "FAULT=COUNT[,FAULT=COUNT...]"}; add the prefix old: or new: to set a value for only one version`,
    );
  const [, side, name, value] = match;
  return { side: side === "old" || side === "new" ? side : null, name: name, value: value, by };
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
