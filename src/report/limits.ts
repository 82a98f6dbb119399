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
  const stem = (text: string): string => text.toLowerCase().replaceAll(/^max|e?s$|e$/g, "");
  return [name, ...Object.keys(parameters)].find(
    (one) => parameters[one] === limit && stem(one) === stem(name),
  );
}

/** The end of the name of a limit that is the size of a set of ids. */
export const IDS = " ids";

/** Returns the size of each set of ids, each fault that is on, and each bound that one of `all` searches has reached. */
export function limitsIn(
  run: RunInfo,
  result: SearchResult,
  all: readonly SearchResult[],
): Record<string, number | "any"> {
  const named = (name: string, limit: number | "any", otherwise = name) =>
    [parameterOfLimit(run, name, limit) ?? otherwise, limit] as const;
  const reached = all.flatMap(({ bounds }) => bounds.flatMap(({ name, hit }) => (hit ? name : [])));
  const bounds = result.bounds.filter(({ name, kind }) => kind === "fault" || reached.includes(name));
  return Object.fromEntries([
    ...run.declared.idSets.map(({ name, members }) => named(name, members.length, name + IDS)),
    ...bounds.flatMap(({ name, limit }) => (limit ? [named(name, limit)] : [])),
    ...(run.unlimitedFaults ?? []).map((name) => named(name, "any")),
  ]);
}
