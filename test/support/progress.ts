/** The progress lines that a command logs only if it takes long, and so only on some machines (src/report/progress). */

/** A line of progress ends with the time so far, and perhaps with the time left. */
const COUNTS = /^.* \(\d+(?::\d\d)+\)(?:, about \S+ left)?\n/gm;

const FAILURE = /^(?:[^:\n]+: )?(?:\w+ failed|Found a deadlock|Found no progress of \w+); .*\n/gm;

/** The further lines of a notice are indented. */
const NOTICE = /^Notice {2}.*\n(?: {8}.*\n)*/gm;

/** Returns what a command has written to standard error, without its progress lines. */
export function withoutProgress(stderr: string): string {
  return stderr.replaceAll(COUNTS, "").replaceAll(FAILURE, "").replaceAll(NOTICE, "");
}
