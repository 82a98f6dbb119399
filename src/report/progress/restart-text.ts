/** Words the attempts that a running search has given up. */

import { clock, listed, short } from "../../base/text/layout.ts";
import type { EarlierAttempt, Progress } from "../../search/result.ts";

/** A shorter attempt has hardly shown its counts. */
const NOTICED_SECONDS = 2;

function noticedIn({ earlier = [] }: Progress): EarlierAttempt[] {
  return earlier.filter(({ seconds }, at) => seconds - (earlier[at - 1]?.seconds ?? 0) >= NOTICED_SECONDS);
}

export function restartTexts(progress: Progress): string[] {
  return noticedIn(progress).map((attempt) => {
    const after = attempt.count === 0 ? "" : ` after ${countText(attempt)}`;
    const because = attempt.because.replace(/\.$/, "");
    return `At ${clock(attempt.seconds)}, an attempt ended${after}: ${because}. The search starts again.`;
  });
}

/** Returns a line with the highest count of each unit; none if no attempt was noticed. */
export function earlierInWords(progress: Progress): string[] {
  const counted = noticedIn(progress).filter(({ count }) => count > 0);
  if (counted.length === 0) return [];
  const highest = new Map(counted.toSorted((a, b) => a.count - b.count).map((one) => [one.unit, one]));
  return [`earlier attempts reached ${listed([...highest.values()].map(countText))}`];
}

function countText({ count, unit }: EarlierAttempt): string {
  return `${short(count)} ${unit}${count === 1 ? "" : "s"}`;
}
