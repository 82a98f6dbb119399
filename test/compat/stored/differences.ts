/**
 * What this version does otherwise than go on with what a release has stored, or tell what that one told, and why.
 * What is not in this list is as it was: the test beside it looks.
 */
export interface Difference {
  /** Directories beside this file. */
  readonly releases: readonly string[];
  readonly stored: "kept" | "disk" | "continued" | "cache";
  readonly now: "the search begins anew" | "the checks run again";
  readonly reason: string;
}

export const DIFFERENCES: readonly Difference[] = [
  {
    releases: ["990d50c", "1ed564e"],
    stored: "kept",
    now: "the search begins anew",
    reason:
      'corrections of 0.2.0 may change which states are stored ("Corrected verdicts" in CHANGELOG.md), and format 1 is a copy of the memory of the build that wrote it',
  },
  {
    releases: ["990d50c", "1ed564e"],
    stored: "disk",
    now: "the search begins anew",
    reason: "the same",
  },
  { releases: ["format-2"], stored: "kept", now: "the search begins anew", reason: "its engine chose other representatives" },
  { releases: ["format-2"], stored: "disk", now: "the search begins anew", reason: "the same" },
  ...(["kept", "disk", "continued"] as const).map((stored) => ({
    releases: ["dd74878"],
    stored,
    now: "the search begins anew" as const,
    reason: "its checkpoint cannot show that a spec in TypeScript compared no values by identity, and its audit took a sample",
  })),
  {
    releases: ["8f02618", "990d50c", "1ed564e", "dd74878", "fbedefea", "c6424319", "0b0824da", "2254af55", "0512539c"],
    stored: "cache",
    now: "the checks run again",
    reason: "a result is for the build of dscheck that found it, and for no other",
  },
];

/** What a command leaves in a directory, where that is not what a release left. The test beside this file has each by its name. */
export const LEFT_BEHIND = {
  continued: {
    releases: ["990d50c", "1ed564e"],
    before: "a search with --continue that was stopped after a violation removed its checkpoint",
    now: "it keeps the checkpoint, so the same command ends with 151 until that is resumed or removed",
    reason: "properties were still undecided, and Ctrl-C lost the work",
  },
  disk: {
    releases: ["990d50c", "1ed564e"],
    before: "check() with disk left the directory after a verdict",
    now: "it removes the directory, as the command does",
    reason: "the files were of no further use",
  },
} as const;
