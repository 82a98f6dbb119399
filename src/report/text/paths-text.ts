/** The sentences that the search by paths adds to a report. */

import { plural } from "../../base/text/layout.ts";
import type { PathCounts, SearchResult } from "../../search/result.ts";

export function pathsInWords({ reduce, stopped, violations }: SearchResult, compact: boolean): string[] {
  const { paths, earlierPaths } = reduce ?? {};
  const claim = (counts: PathCounts): string[] =>
    stopped === null || counts.completeSpends < 0 ? [] : [completeInWords(counts, violations.length > 0)];
  if (earlierPaths !== undefined) return claim(earlierPaths);
  if (paths === undefined) return [];
  const walked = `real walks have tested the formulas of ${plural(paths.walked, "case")}`;
  return [
    `by paths, in ${plural(paths.done, "case")} with ${plural(paths.localStates, "local state")}. A case is one way to spend the budgets`,
    ...(compact || paths.walked === 0 ? [] : [walked]),
    ...claim(paths),
  ];
}

function completeInWords({ completeSpends }: PathCounts, hasViolations: boolean): string {
  const behaviours = `behaviour with at most ${plural(completeSpends, "step")} that spend${completeSpends === 1 ? "s" : ""} a budget`;
  return `the search by paths is complete up to ${plural(completeSpends, "spend")}: no ${behaviours} has ${hasViolations ? "another" : "a"} violation`;
}
