/**
 * What this version does otherwise than go on with what a release has stored, or tell what that one told, and why.
 * What is not in this list is as it was: the test beside it looks.
 */
export interface Difference {
  /** Versions in test/compat/releases. */
  readonly releases: readonly string[];
  readonly stored: "kept" | "disk" | "continued" | "cache";
  readonly now: "the search begins anew" | "the checks run again";
  readonly reason: string;
}

export const DIFFERENCES: readonly Difference[] = [
  {
    releases: ["0.1.0-pre.2", "0.1.0"],
    stored: "kept",
    now: "the search begins anew",
    reason:
      'corrections of 0.2.0 may change which states are stored ("Corrected verdicts" in CHANGELOG.md), and format 1 is a copy of the memory of the build that wrote it',
  },
  {
    releases: ["0.1.0-pre.2", "0.1.0"],
    stored: "disk",
    now: "the search begins anew",
    reason: "the same",
  },
  { releases: ["0.2.0-format-2"], stored: "kept", now: "the search begins anew", reason: "its engine chose other representatives" },
  { releases: ["0.2.0-format-2"], stored: "disk", now: "the search begins anew", reason: "the same" },
  ...(["kept", "disk", "continued"] as const).map((stored) => ({
    releases: ["0.2.0"],
    stored,
    now: "the search begins anew" as const,
    reason: "its checkpoint cannot show that a spec in TypeScript compared no values by identity, and its audit took a sample",
  })),
  {
    releases: ["0.1.0-pre.1", "0.1.0-pre.2", "0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "1.0.0"],
    stored: "cache",
    now: "the checks run again",
    reason: "a result is for the build of dscheck that found it, and for no other",
  },
];

/** What a command leaves in a directory, where that is not what a release left. The test beside this file has each by its name. */
export const LEFT_BEHIND = {
  continued: {
    releases: ["0.1.0-pre.2", "0.1.0"],
    before: "a search with --continue that was stopped after a violation removed its checkpoint",
    now: "it keeps the checkpoint, so the same command ends with 151 until that is resumed or removed",
    reason: "properties were still undecided, and Ctrl-C lost the work",
  },
  disk: {
    releases: ["0.1.0-pre.2", "0.1.0"],
    before: "check() with disk left the directory after a verdict",
    now: "it removes the directory, as the command does",
    reason: "the files were of no further use",
  },
} as const;
