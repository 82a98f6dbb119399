/** The progress lines that a command logs only if it takes long, and so only on some machines (src/report/progress). */

const STARTS = [
  /(depth|sets of states|search by paths|earlier attempts reached|check \d+ of|auditing the driver:|Still growing:) /,
  /\S+ walks {2}\S+ steps /,
  /every (counted )?action was taken|actions never taken: /,
  /(\w+ failed|Found a deadlock|Found no progress of \w+); /,
];

/** With several sizes, a progress line begins with the values of its row. */
const ROW = /(?:(?:the defaults|the given values|\w+=[^:\n]+): )?/;

const PROGRESS = new RegExp(`^${ROW.source}(${STARTS.map(({ source }) => source).join("|")}).*\\n`, "gm");

const LABELLED = /^(?:Next|Restart|Size) {3,}.*\n(?: {10}.*\n)*/gm;

/** Returns what a command has written to standard error, without its progress lines. */
export function withoutProgress(stderr: string): string {
  return stderr.replaceAll(PROGRESS, "").replaceAll(LABELLED, "");
}
