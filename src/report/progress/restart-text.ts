/** Words the attempts that a running search has given up. */
import type { EarlierAttempt, Progress } from "../../search/result.ts";
import { clock, listed, short } from "../layout.ts";

/** An attempt that ends sooner has hardly shown its counts. */
const NOTICED_SECONDS = 2;

export function restartText(attempt: EarlierAttempt): string | undefined {
  if (attempt.seconds < NOTICED_SECONDS) return undefined;
  const because = attempt.because.replace(/\.$/, "");
  return `At ${clock(attempt.seconds)}, after ${countText(attempt)}, the search began a new attempt: ${because}.`;
}

/** Returns a line with the highest count of each unit; none if no attempt was noticed. */
export function earlierInWords({ earlier = [] }: Progress): string[] {
  const noticed = earlier.filter(({ seconds }) => seconds >= NOTICED_SECONDS);
  if (noticed.length === 0) return [];
  const highest = new Map(noticed.toSorted((a, b) => a.count - b.count).map((one) => [one.unit, one]));
  return [
    `attempt ${noticed.length + 1}; the earlier ones reached ${listed([...highest.values()].map(countText))}`,
  ];
}

function countText({ count, unit }: EarlierAttempt): string {
  return `${short(count)} ${unit}${count === 1 ? "" : "s"}`;
}
