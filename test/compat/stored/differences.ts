/**
 * What this version does otherwise than go on with what a release has stored, or tell what that one told, and why.
 * What is not in this list is as it was: the test beside it looks.
 */
export interface Difference {
  /** Directories beside this file. */
  readonly releases: readonly string[];
  readonly stored: "kept" | "disk" | "cache";
  readonly now: "the search begins anew" | "the checks run again";
  readonly reason: string;
}

export const DIFFERENCES: readonly Difference[] = [
  {
    releases: ["990d50c", "1ed564e"],
    stored: "kept",
    now: "the search begins anew",
    reason:
      'corrections of 0.2.0 may change which states are stored ("Verdicts that were wrong" in CHANGELOG.md), and format 1 is a copy of the memory of the build that wrote it',
  },
  {
    releases: ["990d50c", "1ed564e"],
    stored: "disk",
    now: "the search begins anew",
    reason: "the same",
  },
  { releases: ["format-2"], stored: "kept", now: "the search begins anew", reason: "its engine chose other representatives" },
  { releases: ["format-2"], stored: "disk", now: "the search begins anew", reason: "the same" },
  {
    releases: ["8f02618", "990d50c", "1ed564e"],
    stored: "cache",
    now: "the checks run again",
    reason: "a result is for the build of dscheck that found it, and for no other",
  },
];
