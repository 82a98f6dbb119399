/** Lets a smaller size take the place of a main size that is out of reach. Only a check of the gate may do that. */

import type { SearchResult } from "../../search/result.ts";
import {
  type EndedRow,
  hasFailed,
  isSearched,
  type SearchedRow,
  type SizedCheck,
  skippedRow,
} from "./row.ts";

interface LostSize {
  readonly size: SizedCheck;
  /** The ordinary search that has given way. */
  readonly own: SearchedRow;
  /** The turn of the bug finder in that size. */
  readonly sampled: EndedRow;
  /** The code that rules out a faster method, or null. */
  readonly obstacle: string | null;
}

/** Returns the rows of the main size. The last one decides. */
export function fallbackRows({ size, own, sampled, obstacle }: LostSize, largest: SearchedRow): EndedRow[] {
  if (hasFailed(sampled)) return [sampled];
  const lost = skippedRow(own, `it is too large${obstacle === null ? "" : `. ${obstacle}`}`);
  const result = isSearched(sampled) ? withGoalsOf(sampled.result, largest.result) : largest.result;
  return [sampled, { ...lost, isLost: true }, { ...largest, result, role: "reduced", standsFor: size }];
}

/** The smaller size may be too small for a goal. It counts if the bug finder has reached it in the main size. */
function withGoalsOf(sample: SearchResult, result: SearchResult): SearchResult {
  if (result.verdict !== "unreached") return result;
  const properties = result.properties.map(
    (one) => sample.properties.find(({ name, verdict }) => name === one.name && verdict === "reached") ?? one,
  );
  const isOpen = properties.some(({ verdict }) => verdict === "unreached");
  return { ...result, properties, verdict: isOpen ? "unreached" : "holds-within" };
}
