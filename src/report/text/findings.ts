/** The findings of `--simulate --continue` on a library, for all report formats. */

import { listed, plural } from "../../base/text/layout.ts";
import type { Violation } from "../../engine/step/trace.ts";
import type { LibraryFinding } from "../../search/methods/simulation-result.ts";
import type { SearchResult } from "../../search/result.ts";

/** Returns all traces of a result. The traces of findings come first, in the order of their table. */
export function tracesOf({ findings, violations }: SearchResult): readonly Violation[] {
  if (findings === undefined) return violations;
  return [...findings.map(({ violation }) => violation), ...findings.flatMap(({ others }) => others)];
}

/** Returns the properties, and the actions with assertions, that the traces of a finding violate. */
export function violatedBy({ violation, others }: LibraryFinding): string[] {
  return [...new Set([violation, ...others].map(({ property }) => property))];
}

/** Returns the table of findings, with its head. */
export function findingRows(findings: readonly LibraryFinding[]): string[][] {
  const rows = findings.map((finding, at) => [
    String(at + 1),
    finding.status,
    String(finding.violation.trace.length - 1),
    finding.name,
    violatedBy(finding).join(", "),
  ]);
  return [["", "status", "steps", "name", "violates"], ...rows];
}

/** Returns the sentences that findings add to a verdict. */
export function causesInWords({ findings, unmatchedKnown, simulation }: SearchResult): string[] {
  const halfShrunk = (findings ?? []).flatMap(({ name, newName = name, status, isHalfShrunk }) =>
    status === "new" && isHalfShrunk === true ? [`"${newName}"`] : [],
  );
  const named = (status: LibraryFinding["status"]): string[] =>
    (findings ?? []).flatMap((one) => (one.status === status ? [`"${one.name}"`] : []));
  const [known, warnings] = [named("known"), named("warning")];
  const violated = (findings ?? []).flatMap((one) => (one.status === "known" ? violatedBy(one) : []));
  const skipped = simulation?.skippedWalks ?? 0;
  const sentences = [
    halfShrunk.length > 0 &&
      `The shrinking of ${listed(halfShrunk)} was cut short, so a name may have needless actions.`,
    known.length > 0 && `The library still has ${plural(known.length, "KNOWN finding")}: ${listed(known)}.`,
    known.length > 0 && `Another violation of ${listed([...new Set(violated)])} may hide behind a known one.`,
    warnings.length > 0 &&
      `Also seen, with no harm, ${plural(warnings.length, "WARNING")}: ${listed(warnings)}.`,
    unmatchedKnown !== undefined &&
      `Listed as known, but NOT MET: ${listed(unmatchedKnown.map((entry) => `"${entry}"`))}.`,
    skipped > 0 &&
      `${plural(skipped, "failing walk")} resembled these findings and ${skipped === 1 ? "was" : "were"} not shrunk, so another cause may hide there.`,
  ];
  return sentences.filter((sentence) => sentence !== false);
}
