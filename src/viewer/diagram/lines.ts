/**
 * The lines of messages. A message waits on a track beside the lane of its sender, and goes to its receiver within the
 * row of the step that receives it. A row has the mark of one step, that of the receiver, so that no line runs through
 * a mark; no two messages that wait at the same time share a track, so that no two lines lie on each other. Copies of
 * one message that a step sends to several share a line, from which each branches off where it is received.
 */
import type { MessageCopy } from "../../report/messages.ts";
import type { TraceStep } from "../../walk/trace.ts";
import { type Diagram, rowOf } from "./diagram.ts";
import type { MessageLabel } from "./message-labels.ts";

/** How a message went; each is drawn in another line and another end. */
export type Way = "received" | "overtaken" | "again" | "copy" | "lost" | "discarded";

export interface Branch {
  readonly copy: MessageCopy;
  readonly way: Way;
  /** Lane and row of its end. */
  readonly to: number;
  readonly row: number;
  /** Which one it is of those that would lie on each other in the row: 0, 1, ... */
  readonly place: number;
}

export interface Line {
  /** The lane beside which it runs, and on which side. */
  readonly from: number;
  readonly side: Side;
  /** 0 is next to the lane. */
  readonly track: number;
  /** Rows; it starts between two where the step that sent it is hidden. */
  readonly start: number;
  readonly end: number;
  readonly label: MessageLabel;
  readonly branches: readonly Branch[];
  /** Receivers of copies that are on their way when the trace ends. */
  readonly waiting: readonly string[];
}

/** Left or right. */
export type Side = -1 | 1;

type Mutable<T> = { -readonly [Field in keyof T]: T[Field] };
type Draft = Omit<Mutable<Line>, "branches" | "waiting"> & { branches: Mutable<Branch>[]; waiting: string[] };

export function linesOf(
  steps: readonly TraceStep[],
  diagram: Diagram,
  shown: readonly number[],
  lanes: readonly string[],
): Line[] {
  const first = steps[0]?.step ?? 0;
  const laneOf = new Map(lanes.map((name, at) => [name, at]));
  const lines = new Map<string, Draft>();
  for (const copy of diagram.copies) {
    const to = laneOf.get(copy.to);
    // What has no sender comes from where the step is that sent it.
    const from = laneOf.get(copy.from ?? diagram.marks[copy.sentAt - first]?.lane ?? copy.to);
    if (to === undefined || from === undefined) continue;
    const start = rowOf(shown, copy.sentAt - first);
    const ended = copy.receivedAt ?? copy.lostAt;
    const row = ended === null ? start : rowOf(shown, ended - first);
    // Of what ends in a step that is hidden nothing can be told.
    if (!Number.isInteger(row)) continue;
    // An equal one was there already, which is drawn itself.
    if (copy.mergedInto !== null) continue;
    const label = diagram.labels[copy.id];
    const side = to < from ? -1 : 1;
    const key = JSON.stringify([copy.network, copy.sentAt, from, side, label]);
    const line: Draft = lines.get(key) ?? {
      from,
      side,
      track: 0,
      start,
      end: start,
      label,
      branches: [],
      waiting: [],
    };
    lines.set(key, line);
    if (ended === null) line.waiting.push(copy.to);
    else line.branches.push({ copy, way: wayOf(copy, diagram), to, row, place: 0 });
    line.end = Math.max(line.end, row);
  }
  const all = [...lines.values()].sort((a, b) => a.start - b.start);
  giveTracks(all);
  givePlaces(all);
  return all;
}

function wayOf({ id, sentAt, receivedAt, discarded, duplicateOf }: MessageCopy, diagram: Diagram): Way {
  if (receivedAt === null) return discarded ? "discarded" : "lost";
  // The network made it, or let its receiver have the same one again.
  if (duplicateOf !== null) return diagram.copies[duplicateOf].sentAt === sentAt ? "again" : "copy";
  return diagram.overtaken.has(id) ? "overtaken" : "received";
}

/** Each line the track next to its lane that is free for as long as it lasts. */
function giveTracks(lines: readonly Draft[]): void {
  const busyUntil = new Map<string, number[]>();
  for (const line of lines) {
    const beside = `${line.from} ${line.side}`;
    const tracks = busyUntil.get(beside) ?? [];
    busyUntil.set(beside, tracks);
    const free = tracks.findIndex((end) => end < line.start);
    line.track = free < 0 ? tracks.length : free;
    tracks[line.track] = line.end;
  }
}

/** Several that end in one row lie beside each other where they run along the same lanes; the received one in the middle. */
function givePlaces(lines: readonly Draft[]): void {
  const byRow = new Map<number, { from: number; to: number; place: number }[]>();
  const all = lines.flatMap(({ from, branches }) => branches.map((branch) => ({ from, branch })));
  const isReceipt = ({ branch }: (typeof all)[number]): boolean => branch.copy.receivedAt !== null;
  for (const { from, branch } of [...all.filter(isReceipt), ...all.filter((one) => !isReceipt(one))]) {
    const [start, end] = [Math.min(from, branch.to), Math.max(from, branch.to)];
    const others = byRow.get(branch.row) ?? [];
    byRow.set(branch.row, others);
    const beside = others.filter((other) => other.from <= end && start <= other.to).map(({ place }) => place);
    while (beside.includes(branch.place)) branch.place++;
    others.push({ from: start, to: end, place: branch.place });
  }
}

/** How many tracks each side of a lane needs. */
export function trackCount(lines: readonly Line[], lane: number, side: Side): number {
  return lines.reduce(
    (most, line) => (line.from === lane && line.side === side ? Math.max(most, line.track + 1) : most),
    0,
  );
}

export const WAY_TEXTS: Readonly<Record<Way, string>> = {
  received: "",
  overtaken: "late",
  again: "again",
  copy: "copy",
  lost: "lost",
  discarded: "discarded",
};
