/** Log files as the search sees them: one order of lines, or one order for each machine. */
import type { EventReader, Line } from "../../conform/claims.ts";
import { MapError } from "../../conform/pattern.ts";
import type { Head, Log } from "../../conform/search.ts";
import { type JsonLine, LogError } from "./json-lines.ts";

export interface FileLog extends Log {
  /** The indexes of merged files that have no line to check. */
  readonly emptySources: readonly number[];
  /** Returns what about the order of the lines may have caused a mismatch at these positions. */
  doubts(positions: readonly number[]): string[];
}

/** A log whose lines are in the order in which things happened. It is read no further than the search asks. */
export function orderedLog(source: Iterator<JsonLine>, reader: EventReader, isLive: boolean): FileLog {
  const lines: Line[] = [];
  const lineAt = (position: number): Line | undefined => {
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
        // A line that stands too early shows only in the time of the next one.
        if (!isLive) lineAt(position + 1);
      } catch (error) {
        if (!(error instanceof LogError)) throw error;
      }
      const early = lines.findLast(({ time }, at) => at > 0 && time !== null && time < lines[at - 1].time!);
      if (early === undefined) return [];
      return [
        `the time goes back at line ${early.line}; if lines of different machines are out of order, use --merge`,
      ];
    },
  };
}

/** Logs of one run, in which only the lines of each machine are in order. `skew`: the most by which clocks differ, or null. */
export function mergedLog(
  sources: readonly Iterable<JsonLine>[],
  reader: EventReader,
  skew: number | null,
): FileLog {
  const byMachine = new Map<string, Line[]>();
  const empty = new Set(sources.keys());
  for (const [at, source] of sources.entries())
    for (const json of source) {
      const line = lineOf(json, reader);
      if (line === null) continue;
      empty.delete(at);
      const machine = reading(json, () => reader.machineOf(json.event)) ?? json.file;
      const lines = byMachine.get(machine) ?? [];
      byMachine.set(machine, lines);
      const back = lines.length === 0 ? 0 : lines.at(-1)!.time! - line.time!;
      if (skew !== null && back > skew)
        throw new LogError(
          line,
          `the clock of ${machine} goes back by ${back}, more than --skew ${skew}; raise it`,
        );
      // A line is never earlier than the one before it.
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
      return [
        ...held.map(({ file, line }) => `--skew ${skew} keeps ${file}:${line} from coming first`),
        ...(ended.length === 0
          ? []
          : [
              `the lines of ${ended.join(", ")} have ended here; if they were cut off, messages of later steps are missing`,
            ]),
      ];
    },
  };
}

function lineOf(json: JsonLine, reader: EventReader): Line | null {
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
