/**
 * Shows the progress of a search. On a terminal, the lines are rewritten in place. Otherwise a line is logged every 30
 * seconds, so a short run logs nothing. If a command runs several searches, each line names its search, and the first
 * line is logged sooner. Until that line, the user cannot see which search is running.
 */

import { bytes, capital, clock, hang, listed, short } from "../../base/text/layout.ts";
import type { EarlierAttempt, Progress } from "../../search/result.ts";
import { gapsInWords } from "../text/simulation-text.ts";
import { type StatesLeft, statesLeft } from "./estimate.ts";
import { repeatText, stageText } from "./found-text.ts";

/** A shorter attempt has hardly shown its counts. */
const NOTICED_SECONDS = 2;

const INTERVAL_MS = 200;
const COLUMNS_MAX = 80;
const PLAIN_SECONDS = 30;
const NAMED_SECONDS = 10;
/** Without a terminal, shrinking or confirming is logged once it has taken this long. */
const STAGE_SECONDS = 5;
/** Speeds are averaged over this window, because a state costs more in some levels than in others. */
const SPEED_SECONDS = 5;
/** No estimate is shown if less time than this is left. */
const LEFT_SECONDS_MIN = 2;

export interface ProgressStream {
  readonly isTTY?: boolean | undefined;
  readonly columns?: number | undefined;
  write(text: string): unknown;
}

export interface ProgressLine {
  show(progress: Progress): void;
  /** Erases the lines from a terminal. Call it before printing anything else there. */
  clear(): void;
}

export interface ProgressOptions {
  /** Whether to estimate the remaining work. False if a limit such as --max-depth will end the search early. */
  readonly estimate?: boolean;
  /** The name of the search, if there are several. */
  readonly name?: string | null;
  readonly now?: () => number;
}

/** Returns a progress display on `stream`. If `stream` is null, the display prints nothing. */
export function progressLine(
  stream: ProgressStream | null,
  { estimate = true, name = null, now = () => performance.now() }: ProgressOptions = {},
): ProgressLine {
  if (stream === null) return { show() {}, clear() {} };
  const options = { estimate, name, now };
  const lines = stream.isTTY === true ? movingLines(stream, options) : plainLines(stream, options);
  return withFailures(stream, withLastingLines(stream, lines), name);
}

/** Prints each restart, the size, the advice and the finding of a large search once, in lasting lines. */
function withLastingLines(stream: ProgressStream, lines: ProgressLine): ProgressLine {
  const printed = new Set<string>();
  const print = (key: string, label: string, text: string | undefined): void => {
    if (text === undefined || printed.has(key)) return;
    printed.add(key);
    lines.clear();
    stream.write(`${labelledLines(label, text).join("\n")}\n`);
  };
  return {
    show(progress) {
      const { size, advice, found, seconds } = progress;
      // A short search logs nothing without a terminal.
      if (stream.isTTY === true || seconds >= PLAIN_SECONDS)
        for (const text of restartTexts(progress)) print(text, "Restart", text);
      if (found === undefined)
        for (const [label, text] of Object.entries({ Size: size, Next: advice }))
          print(label === "Next" ? `Next ${text}` : label, label, text);
      lines.show(progress);
    },
    clear: () => lines.clear(),
  };
}

/** An indented line is a command, which must stay whole. */
function labelledLines(label: string, text: string): string[] {
  return text.split("\n").flatMap((line, index) => {
    const start = (index === 0 ? label : "").padEnd(10);
    return line.startsWith(" ") ? start + line : hang(start, line, COLUMNS_MAX);
  });
}

/** Adds lasting lines on a failure. After an interrupt, they come at once, because a second one ends the process. */
function withFailures(stream: ProgressStream, lines: ProgressLine, name: string | null): ProgressLine {
  const start = name === null ? "" : `${name}: `;
  let stage = { text: "", since: 0, isLogged: false };
  let printed = "";
  return {
    show(progress) {
      const { found, seconds } = progress;
      if (found === undefined) return lines.show(progress);
      if (stageText(found) !== stage.text)
        stage = { text: stageText(found), since: seconds, isLogged: false };
      const isSlow =
        stream.isTTY !== true && found.stage !== "continuing" && seconds - stage.since >= STAGE_SECONDS;
      if (isSlow && !stage.isLogged) stream.write(`${start}${stage.text}\n`);
      stage.isLogged ||= isSlow;
      if (printed !== found.name && (isSlow || found.isInterrupted)) {
        lines.clear();
        stream.write(`${start}${repeatText(found)}\n`);
        printed = found.name;
      }
      lines.show(progress);
    },
    clear: () => lines.clear(),
  };
}

function movingLines(
  stream: ProgressStream,
  { estimate, name, now }: Required<ProgressOptions>,
): ProgressLine {
  const speedAt = speedometer();
  let draw: { (text: string): void; clear(): void } | null = null;
  let loading = false;
  let shownAt = Number.NEGATIVE_INFINITY;
  return {
    show(progress) {
      const speed = speedAt(progress);
      if (!loading)
        void terminalLines(stream).then((lines) => {
          draw = lines;
        });
      loading = true;
      if (draw === null || now() - shownAt < INTERVAL_MS) return;
      shownAt = now();
      const columns = Math.min(stream.columns || COLUMNS_MAX, COLUMNS_MAX);
      const title = name ?? progress.row;
      const lines = [...(title === undefined ? [] : [title]), progressText(progress, speed.generated)];
      const left = estimate ? leftText(progress, speed.expanded) : null;
      lines.push(...earlierInWords(progress));
      if (progress.found?.stage === "continuing") lines.push(stageText(progress.found));
      if (progress.walks !== undefined) lines.push(...gapsOf(progress));
      else if (left !== null) lines.push(left);
      else if (progress.growing !== "") lines.push(...hang("", capital(progress.growing), columns - 1));
      // Leave the last column empty, because a full line makes some terminals wrap.
      draw(lines.map((line) => line.slice(0, columns - 1)).join("\n"));
    },
    clear() {
      draw?.clear();
    },
  };
}

/** Loads log-update lazily, because most checks end before there is any progress to show. */
async function terminalLines(stream: ProgressStream): Promise<{ (text: string): void; clear(): void }> {
  const { createLogUpdate } = await import("log-update");
  // Substitute a default width if the terminal does not know its size: log-update would take 0 columns literally.
  const terminal = {
    isTTY: true,
    get columns() {
      return stream.columns || COLUMNS_MAX;
    },
    write: (text: string) => stream.write(text),
  };
  // log-update's type demands a Node.js stream, but its code uses only these members.
  return createLogUpdate(terminal as unknown as NodeJS.WritableStream, { showCursor: true });
}

function plainLines(stream: ProgressStream, { estimate, name }: Required<ProgressOptions>): ProgressLine {
  const speedAt = speedometer();
  let lastGrowing = "";
  let due = name === null ? PLAIN_SECONDS : NAMED_SECONDS;
  return {
    show(progress) {
      const speed = speedAt(progress);
      if (progress.seconds < due) return;
      const title = name ?? progress.row;
      const start = title === undefined ? "" : `${title}: `;
      due = (Math.floor(progress.seconds / PLAIN_SECONDS) + 1) * PLAIN_SECONDS;
      const left = estimate ? leftText(progress, speed.expanded) : null;
      stream.write(`${start}${progressText(progress, speed.generated)}${left === null ? "" : `  ${left}`}\n`);
      for (const text of earlierInWords(progress)) stream.write(`${start}${text}\n`);
      if (gapsOf(progress).length > 0) stream.write(`${start}${gapsOf(progress).join("; ")}\n`);
      const { growing } = progress;
      if (left === null && growing !== "" && growing !== lastGrowing) stream.write(`${capital(growing)}\n`);
      lastGrowing = growing;
    },
    clear() {},
  };
}

/** Returns what the walks have not covered. That no longer matters after a failure. */
function gapsOf({ walks, found }: Progress): string[] {
  return walks === undefined || found !== undefined ? [] : gapsInWords(walks);
}

/** Returns a function that takes each progress update, and returns the recent speeds in states per second. */
function speedometer(): (progress: Progress) => Record<"generated" | "expanded", number> {
  const samples = [{ seconds: 0, generated: 0, expanded: 0 }];
  return ({ seconds, generated, distinct, queued }) => {
    const sample = { seconds, generated, expanded: distinct - queued };
    // The counts fall when the search restarts.
    if (generated < samples.at(-1)!.generated) samples.length = 0;
    samples.push(sample);
    while (samples.length > 2 && samples[1].seconds <= seconds - SPEED_SECONDS) samples.shift();
    const elapsed = seconds - samples[0].seconds;
    const speed = (count: keyof typeof sample): number =>
      elapsed <= 0 ? 0 : (sample[count] - samples[0][count]) / elapsed;
    return { generated: speed("generated"), expanded: speed("expanded") };
  };
}

export function progressText(progress: Progress, perSecond: number): string {
  const { depth, generated, distinct, queued, seconds, memoryBytes, isDeciding, found } = progress;
  // The audit of a driver has its own line.
  if (found !== undefined && found.stage !== "continuing" && progress.audited === undefined)
    return `${stageText(found)}  ${bytes(memoryBytes)}  ${clock(seconds)}`;
  if (progress.walks !== undefined) {
    const { walks, steps, lastNew, finder } = progress.walks;
    const counts = `${short(walks + (finder?.walks ?? 0))} walks  ${short(steps + (finder?.steps ?? 0))} steps  ${short(perSecond)}/s`;
    const novelty =
      finder === undefined
        ? `last new value at ${clock(lastNew?.seconds ?? 0)}`
        : `${short(finder.states)} states with few delays`;
    const doing = progress.shrinking === undefined ? novelty : `shrinking ${progress.shrinking}`;
    return `${counts}  ${doing}  ${bytes(memoryBytes)}  ${clock(seconds)}`;
  }
  if (progress.audited !== undefined) {
    const { done, count } = progress.audited;
    return `auditing the driver: ${short(done)} of ${short(count)} node states  ${bytes(memoryBytes)}  ${clock(seconds)}`;
  }
  if (progress.countsCases) {
    const cases = `${short(distinct - queued)} cases done  ${short(queued)} waiting`;
    return `search by paths  ${cases}  ${bytes(memoryBytes)}  ${clock(seconds)}`;
  }
  if (progress.isRestoring) return `restoring the checkpoint  ${bytes(memoryBytes)}  ${clock(seconds)}`;
  const stored = `${short(distinct)} ${progress.countsSets ? "stored" : "distinct"}`;
  // A search that generates nothing says what it does instead.
  const task = isDeciding === true ? "checking liveness" : perSecond === 0 ? progress.task : undefined;
  const middle =
    task === undefined
      ? [`${short(generated)} generated`, stored, `${short(queued)} queued`, `${short(perSecond)}/s`]
      : [stored, task];
  const level = progress.countsSets ? "sets of states" : `depth ${depth}`;
  return [level, ...middle, bytes(memoryBytes), clock(seconds)].join("  ");
}

/** Returns `about 0:40 left (0:25 to 1:10), 1.20M states, if levels keep shrinking`; null without an estimate. */
export function leftText(progress: Progress, expandedPerSecond: number): string | null {
  const left = leftOf(progress);
  if (left === null || expandedPerSecond <= 0) return null;
  const seconds = (states: number): number => states / expandedPerSecond;
  if (seconds(left.about) < LEFT_SECONDS_MIN) return null;
  const range = `${clock(seconds(left.low))} to ${clock(seconds(left.high))}`;
  return `about ${clock(seconds(left.about))} left (${range}), ${short(left.about)} states, if levels keep shrinking`;
}

/** Returns the estimate, minus the states of the current level that are already expanded. */
function leftOf({ depth, levels, distinct, queued }: Progress): StatesLeft | null {
  if (levels.length !== depth + 1) return null;
  const left = statesLeft(levels);
  if (left === null) return null;
  const before = levels.reduce((sum, width) => sum + width, 0) - levels[depth];
  const done = Math.min(Math.max(distinct - queued - before, 0), levels[depth]);
  return { low: left.low - done, about: left.about - done, high: left.high - done };
}

function noticedIn({ earlier = [] }: Progress): EarlierAttempt[] {
  return earlier.filter(({ seconds }, at) => seconds - (earlier[at - 1]?.seconds ?? 0) >= NOTICED_SECONDS);
}

/** Words the attempts that a running search has given up. */
function restartTexts(progress: Progress): string[] {
  return noticedIn(progress).map((attempt) => {
    const after = attempt.count === 0 ? "" : ` after ${countText(attempt)}`;
    const because = attempt.because.replace(/\.$/, "");
    return `At ${clock(attempt.seconds)}, an attempt ended${after}: ${because}. The search starts again.`;
  });
}

/** Returns a line with the highest count of each unit; none if no attempt was noticed. */
function earlierInWords(progress: Progress): string[] {
  const counted = noticedIn(progress).filter(({ count }) => count > 0);
  if (counted.length === 0) return [];
  const highest = new Map(counted.toSorted((a, b) => a.count - b.count).map((one) => [one.unit, one]));
  return [`earlier attempts reached ${listed([...highest.values()].map(countText))}`];
}

function countText({ count, unit }: EarlierAttempt): string {
  return `${short(count)} ${unit}${count === 1 ? "" : "s"}`;
}
