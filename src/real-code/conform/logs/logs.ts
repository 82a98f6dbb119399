/** Adapts log files for the search: one totally ordered sequence of lines, or one sequence for each machine. */

import type { ClaimingLine, EventReader } from "../claims.ts";
import { MapError } from "../pattern.ts";
import type { Head, Log } from "../problem.ts";
import { type JsonLine, LogError } from "./json-lines.ts";

export interface FileLog extends Log {
  /** The indexes of merged files that have no line to check. */
  readonly emptySources: readonly number[];
  /** Returns hints if lines in the wrong order may explain a mismatch. `positions` has each machine's next line. */
  doubts(positions: readonly number[]): string[];
}

/** Returns a log whose lines are in the order of the events. Lines are read only when the search needs them. */
export function orderedLog(source: Iterator<JsonLine>, reader: EventReader, isLive: boolean): FileLog {
  const lines: ClaimingLine[] = [];
  const lineAt = (position: number): ClaimingLine | undefined => {
    while (position >= lines.length) {
      const { done, value } = source.next();
      if (done === true) break;
      const line = lineOf(value, reader);
      if (line !== null) lines.push(line);
    }
    return lines[position];
  };
  return {
    machineCount: 1,
    emptySources: [],
    heads([position]) {
      const line = lineAt(position);
      return line === undefined ? [] : [{ machine: 0, line }];
    },
    doubts([position]) {
      try {
        // Read one line ahead: if the current line was logged too early, only the next timestamp shows that.
        if (!isLive) lineAt(position + 1);
      } catch (error) {
        if (!(error instanceof LogError)) throw error;
      }
      const early = lines.findLast(({ time }, at) => at > 0 && time !== null && time < lines[at - 1].time!);
      if (early === undefined) return [];
      return [
        `the timestamp goes backwards at line ${early.line}; if lines of different machines are out of order, use --merge`,
      ];
    },
  };
}

/** Merges logs that are ordered only within each machine. `skew` bounds the clock difference; null means no bound. */
export function mergedLog(
  sources: readonly Iterable<JsonLine>[],
  reader: EventReader,
  skew: number | null,
): FileLog {
  const byMachine = new Map<string, ClaimingLine[]>();
  const empty = new Set(sources.keys());
  for (const [at, source] of sources.entries())
    for (const json of source) {
      const line = lineOf(json, reader);
      if (line === null) continue;
      empty.delete(at);
      const machine = reading(json, () => reader.machineOf(json.event)) ?? json.file;
      const lines = byMachine.getOrInsert(machine, []);
      const back = lines.length === 0 ? 0 : lines.at(-1)!.time! - line.time!;
      if (skew !== null && back > skew)
        throw new LogError(
          line,
          `the clock of ${machine} goes backwards by ${back}, which is more than --skew ${skew}; raise --skew`,
        );
      // Clamp the time so that it never decreases within one machine.
      lines.push(back > 0 ? { ...line, time: lines.at(-1)!.time } : line);
    }
  const machines = [...byMachine.values()];
  const rank = ({ line }: Head): number => line.time ?? line.line;
  return {
    machineCount: machines.length,
    emptySources: [...empty],
    heads(positions) {
      const heads = machines
        .map((lines, machine) => ({ machine, line: lines[positions[machine]] }))
        .filter(({ line }) => line !== undefined)
        .sort((one, other) => rank(one) - rank(other));
      return skew === null ? heads : heads.filter((head) => rank(head) <= rank(heads[0]) + skew);
    },
    doubts(positions) {
      const ended = [...byMachine.keys()].filter((_, at) => positions[at] === machines[at].length);
      const free = this.heads(positions).map(({ machine }) => machine);
      const held = machines.flatMap((lines, at) => (free.includes(at) ? [] : (lines[positions[at]] ?? [])));
      const tooLate = ({ file, line }: ClaimingLine): string =>
        `${file}:${line} cannot be the next line: its timestamp is more than --skew ${skew} later than that of another machine's next line`;
      const truncated = `the log has no more lines from ${ended.join(", ")}; if the log was truncated, the missing lines may record messages that are needed to explain this event`;
      return [...held.map(tooLate), ...(ended.length === 0 ? [] : [truncated])];
    },
  };
}

function lineOf(json: JsonLine, reader: EventReader): ClaimingLine | null {
  const said = reading(json, () => reader.read(json.event));
  return said && { file: json.file, line: json.line, text: json.text, ...said };
}

function reading<T>(json: JsonLine, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof MapError ? new LogError(json, error.message, { cause: error.cause }) : error;
  }
}
