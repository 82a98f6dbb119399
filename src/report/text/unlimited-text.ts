/** The sentences that faults without a limit add to a verdict. */
import type { SearchResult } from "../../search/result.ts";
import type { Violation } from "../../step/trace.ts";
import { listed } from "../layout.ts";
import { isComplete, type RunInfo } from "../run-info.ts";

const PLURALS: ReadonlyMap<string, string> = new Map([
  ["crash", "crashes"],
  ["restart", "restarts"],
  ["amnesia", "lost disks"],
  ["powerLoss", "power losses"],
  ["detectedCorruption", "detected corruptions"],
  ["pause", "pauses"],
  ["partition", "partitions"],
  ["isolation", "isolations"],
  ["oneWayPartition", "one-way partitions"],
  ["disconnect", "disconnects"],
  ["loss", "lost messages"],
]);

export function unlimitedInWords({ unlimitedFaults }: RunInfo, result: SearchResult): string[] {
  if (unlimitedFaults === undefined) return [];
  const faults = `any number of ${listed(unlimitedFaults.map(pluralOf))}`;
  if (result.violations.some(repeatsFault))
    return [
      `The loop contains a fault: with ${faults}, faults need never stop. To check liveness after the last fault, give each fault a number.`,
    ];
  return isComplete(result) && result.violations.length === 0 ? [`This covers ${faults}.`] : [];
}

function pluralOf(budget: string): string {
  return PLURALS.get(budget) ?? `"${budget}" faults`;
}

function repeatsFault({ ending, trace }: Violation): boolean {
  return ending !== undefined && trace.slice(ending.loopTo + 1).some(({ fault }) => fault);
}
