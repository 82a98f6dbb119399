/** Names the limits of a model as its parameters do. */

import type { SearchResult } from "../search/result.ts";
import type { RunInfo } from "./run-info.ts";

/** Prefers the name that `--set` takes: `maxElections=2` for the budget `elections`, if the values agree. */
export function limitInWords(run: RunInfo, name: string, limit: number | "any"): string {
  return `${parameterOfLimit(run, name, limit) ?? name}=${limit}`;
}

/** Returns the parameter that has the value of a limit, and nearly its name. */
export function parameterOfLimit(
  { parameters }: RunInfo,
  name: string,
  limit: number | "any",
): string | undefined {
  return [name, ...Object.keys(parameters)].find((one) => parameters[one] === limit && areAlike(one, name));
}

export function areAlike(parameter: string, limit: string): boolean {
  const stem = (text: string): string => text.toLowerCase().replaceAll(/^max|e?s$|e$/g, "");
  return stem(parameter) === stem(limit.replace(IDS, ""));
}

/** The end of the name of a limit that has the name of a parameter, but another value. */
export const LIMIT = " limit";

/** The end of the name of a limit that is the size of a set of ids. */
export const IDS = " ids";

/** Returns the size of each set of ids, each fault that is on, and each bound that one of `all` searches has reached. */
export function limitsIn(
  run: RunInfo,
  result: SearchResult,
  all: readonly SearchResult[],
): Record<string, number | "any"> {
  const named = (name: string, limit: number) => {
    const given = run.parameters[name];
    return [typeof given === "number" && given !== limit ? name + LIMIT : name, limit] as const;
  };
  const reached = all.flatMap(({ bounds }) => bounds.flatMap(({ name, hit }) => (hit ? name : [])));
  const bounds = result.bounds.filter(({ name, kind, limit }) =>
    kind === "fault" ? limit !== 0 || Number(run.parameters[name]) > 0 : reached.includes(name),
  );
  return Object.fromEntries([
    ...run.declared.idSets.map(({ name, members }) => [name + IDS, members.length]),
    ...bounds.flatMap(({ name, limit }) => (limit === null ? [] : [named(name, limit)])),
    ...(run.unlimitedFaults ?? []).map((name) => [name, "any"]),
  ]);
}
