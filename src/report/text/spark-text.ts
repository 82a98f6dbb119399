/** Names the Spark application of a search, and the executors that it lost. */

import { plural } from "../../base/text/layout.ts";
import type { LostExecutor, SearchResult } from "../../search/result.ts";

export function sparkInWords({ spark }: Pick<SearchResult, "spark">): string[] {
  if (spark === undefined) return [];
  const { application, lostExecutors } = spark;
  const last = lostExecutors.at(-1);
  if (last === undefined) return [`Spark application ${application}`];
  return [
    `Spark application ${application} lost ${plural(lostExecutors.length, "executor")}, which does not affect the result`,
    `${lostExecutors.length === 1 ? "lost" : "lost last"}: ${lossInWords(last)}`,
  ];
}

export function lossInWords({ id, host, reason }: LostExecutor): string {
  return `executor ${id} on ${host} (${reason})`;
}
