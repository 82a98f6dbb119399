/**
 * Shows the progress of a search in one line: its name, its count, and the time left. On a terminal, the line is rewritten
 * in place. Otherwise it is logged every 30 seconds, so a short run logs nothing. If the caller names the search, the first
 * line is logged sooner. Until that line, the user cannot see which search is running.
 */

import { capital, clock, hang, short, truncated } from "../../base/text/layout.ts";
import type { Progress } from "../../search/result.ts";
import { statesLeft } from "./estimate.ts";
import { repeatText, stageText } from "./found-text.ts";

const INTERVAL_MS = 200;
const COLUMNS_MAX = 80;
/** A narrow terminal keeps this much of the name, and loses the end of the line instead. */
const NAME_LENGTH_MIN = 12;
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
  /** Erases the line from a terminal. Call it before printing anything else there. */
  clear(): void;
}

export interface ProgressOptions {
  /** Whether to estimate the remaining work. False if a limit such as --max-depth will end the search early. */
  readonly estimate?: boolean;
  /** The name of the search, if there are several. */
  readonly name?: string | null;
}

/** Returns a progress display on `stream`. If `stream` is null, the display prints nothing. */
export function progressLine(
  stream: ProgressStream | null,
  { estimate = true, name = null }: ProgressOptions = {},
): ProgressLine {
  if (stream === null) return { show() {}, clear() {} };
  const options = { estimate, name };
  const lines = stream.isTTY === true ? movingLine(stream, options) : plainLines(stream, options);
  return withFailures(stream, withNotices(stream, lines), name);
}

/** Prints once, in lasting lines, that the search may not end, and what to do then. */
function withNotices(stream: ProgressStream, lines: ProgressLine): ProgressLine {
  const printed = new Set<string>();
  const print = (key: string, text: string): void => {
    if (printed.has(key)) return;
    printed.add(key);
    lines.clear();
    stream.write(`${noticeLines(text, Math.min(roomOf(stream), COLUMNS_MAX)).join("\n")}\n`);
  };
  return {
    show(progress) {
      const { advice, growing, countsSets, found } = progress;
      if (found === undefined && advice !== undefined) print(advice, advice);
      // For sets of states, the text is about the method. The report has it if it still applies at the end.
      if (found === undefined && growing !== "" && !countsSets) print("growing", `${capital(growing)}.`);
      lines.show(progress);
    },
    clear: () => lines.clear(),
  };
}

/** An indented line is a command, which must stay whole. */
function noticeLines(text: string, width: number): string[] {
  return text.split("\n").flatMap((line, index) => {
    const start = (index === 0 ? "Notice" : "").padEnd(8);
    return line.startsWith(" ") ? start + line : hang(start, line, width);
  });
}

/** Leaves the last column empty, because a full line makes some terminals wrap. */
function roomOf({ columns }: ProgressStream): number {
  return (columns || COLUMNS_MAX) - 1;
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

function movingLine(stream: ProgressStream, { estimate, name }: Required<ProgressOptions>): ProgressLine {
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
      if (draw === null || performance.now() - shownAt < INTERVAL_MS) return;
      shownAt = performance.now();
      draw(fitted(name ?? progress.row, progressText(progress, estimate ? speed : 0), roomOf(stream)));
    },
    clear() {
      draw?.clear();
    },
  };
}

/** Joins the name of a search and its progress. If the line is too long, the name is shortened first. */
function fitted(name: string | undefined, text: string, room: number): string {
  const start =
    name === undefined ? "" : `${truncated(name, Math.max(NAME_LENGTH_MIN, room - text.length - 2))}: `;
  return truncated(start + text, room);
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
  let due = name === null ? PLAIN_SECONDS : NAMED_SECONDS;
  return {
    show(progress) {
      const speed = speedAt(progress);
      if (progress.seconds < due) return;
      due = (Math.floor(progress.seconds / PLAIN_SECONDS) + 1) * PLAIN_SECONDS;
      stream.write(
        `${fitted(name ?? progress.row, progressText(progress, estimate ? speed : 0), Infinity)}\n`,
      );
    },
    clear() {},
  };
}

/** Returns a function that takes each progress update, and returns how many states a second were expanded lately. */
function speedometer(): (progress: Progress) => number {
  const samples = [{ seconds: 0, expanded: 0, row: undefined as string | undefined }];
  return ({ seconds, distinct, queued, row }) => {
    const [last, expanded] = [samples.at(-1)!, distinct - queued];
    // The counts begin anew in another row, and when the search restarts.
    if (row !== last.row || expanded < last.expanded) samples.length = 0;
    samples.push({ seconds, expanded, row });
    while (samples.length > 2 && samples[1].seconds <= seconds - SPEED_SECONDS) samples.shift();
    const elapsed = seconds - samples[0].seconds;
    return elapsed <= 0 ? 0 : (expanded - samples[0].expanded) / elapsed;
  };
}

/** Returns a text such as `346k states (1:05), about 0:40 left`. With a speed of 0, it has no estimate. */
export function progressText(progress: Progress, expandedPerSecond: number): string {
  const left = secondsLeft(progress, expandedPerSecond);
  const estimate = left < LEFT_SECONDS_MIN ? "" : `, about ${clock(left)} left`;
  return `${workText(progress)} (${clock(progress.seconds)})${estimate}`;
}

function workText(progress: Progress): string {
  const { found, audited, shrinking } = progress;
  if (audited !== undefined)
    return `auditing the driver: ${short(audited.done)} of ${short(audited.count)} node states`;
  if (found?.stage === "continuing") return `${countText(progress)}; ${stageText(found)}`;
  if (found !== undefined) return stageText(found);
  if (progress.isRestoring) return "restoring the checkpoint";
  if (shrinking !== undefined) return `${countText(progress)}, shrinking ${shrinking}`;
  return `${countText(progress)}${progress.isDeciding ? ", checking liveness" : ""}`;
}

function countText({ walks, distinct, queued, countsSets, countsCases }: Progress): string {
  if (walks !== undefined) return `${short(walks.walks + (walks.finder?.walks ?? 0))} walks`;
  if (countsCases) return `${short(distinct - queued)} cases`;
  return `${short(distinct)} ${countsSets ? "sets of states" : "states"}`;
}

/** Returns 0 without an estimate. The states of the current level that are already expanded do not count. */
function secondsLeft(
  { depth, levels, distinct, queued, found }: Progress,
  expandedPerSecond: number,
): number {
  const isSearching = expandedPerSecond > 0 && (found === undefined || found.stage === "continuing");
  const left = isSearching && levels.length === depth + 1 ? statesLeft(levels) : null;
  if (left === null) return 0;
  const before = levels.reduce((sum, width) => sum + width, 0) - levels[depth];
  const done = Math.min(Math.max(distinct - queued - before, 0), levels[depth]);
  return (left.about - done) / expandedPerSecond;
}
