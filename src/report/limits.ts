/** Names the limits of a model as its parameters do. */

import { plural } from "../base/text/layout.ts";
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

/** Returns the number of nodes, or else the size of each set of ids. */
export function idsInWords({ parameters, declared }: RunInfo): string[] {
  if ("nodes" in parameters) return [`nodes=${parameters.nodes}`];
  return declared.idSets.map(({ name, members }) => plural(members.length, `${name} id`));
}

/** Returns the numbers of ids, each bound that the search has reached, and each fault without a limit. */
export function limitsInWords(run: RunInfo, { bounds }: SearchResult): string[] {
  return [
    ...idsInWords(run),
    ...bounds.flatMap(({ name, limit, hit }) => (hit && limit ? limitInWords(run, name, limit) : [])),
    ...(run.unlimitedFaults ?? []).map((name) => limitInWords(run, name, "any")),
  ];
}
