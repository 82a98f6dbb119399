/**
 * Lays out the lines of messages. A line runs down a vertical *track* beside the sender's lane, then crosses to the
 * receiver in the row of the receiving step. That row has only the receiver's mark, so no line crosses a mark. Messages
 * in flight at the same time get different tracks. A broadcast is one line with a branch for each receiver.
 */

import type { TraceStep } from "../../../engine/step/trace.ts";
import type { MessageCopy, Mutable } from "../../../report/messages.ts";
import { type Diagram, rowOf } from "./diagram.ts";
import type { MessageLabel } from "./message-labels.ts";

/** The fate of a message. Each fate has its own line style and line end. */
export type Fate = "received" | "overtaken" | "again" | "copy" | "lost" | "discarded" | "ignored";

export interface LineBranch {
  readonly copy: MessageCopy;
  readonly fate: Fate;
  /** The lane and the row in which the branch ends. */
  readonly to: number;
  readonly row: number;
  /** The vertical position of the branch within its row, from 0. Branches that would overlap get different values. */
  readonly place: number;
}

export interface MessageLine {
  /** The sender's lane, and the side of that lane on which the line runs. */
  readonly from: number;
  readonly side: LaneSide;
  /** Which of the parallel vertical tracks beside the lane the line uses. Track 0 is closest to the lane. */
  readonly track: number;
  /** The first and the last row. `start` lies between two rows if the sending step is hidden. */
  readonly start: number;
  readonly end: number;
  readonly label: MessageLabel;
  readonly branches: readonly LineBranch[];
  /** The receivers of the copies that are still in flight at the end of the trace. */
  readonly waiting: readonly string[];
}

/** -1 is left, 1 is right. */
export type LaneSide = -1 | 1;

type Draft = Omit<Mutable<MessageLine>, "branches" | "waiting"> & {
  branches: Mutable<LineBranch>[];
  waiting: string[];
};

export function linesOf(
  steps: readonly TraceStep[],
  diagram: Diagram,
  shown: readonly number[],
  lanes: readonly string[],
): MessageLine[] {
  const first = steps[0]?.step ?? 0;
  const laneOf = new Map(lanes.map((name, at) => [name, at]));
  const lines = new Map<string, Draft>();
  for (const copy of diagram.copies) {
    const to = laneOf.get(copy.to);
    // A message without a sender starts on the lane of the step that sent it.
    const from = laneOf.get(copy.from ?? diagram.marks[copy.sentAt - first]?.lane ?? copy.to);
    if (to === undefined || from === undefined) continue;
    const start = rowOf(shown, copy.sentAt - first);
    const ended = copy.receivedAt ?? copy.lostAt;
    const row = ended === null ? start : rowOf(shown, ended - first);
    // Skip a message that ends in a hidden step.
    if (!Number.isInteger(row)) continue;
    // The network merged this copy into an equal message, which has its own line.
    if (copy.mergedInto !== null) continue;
    const label = diagram.labels[copy.id];
    const side = to < from ? -1 : 1;
    const key = JSON.stringify([copy.network, copy.sentAt, from, side, label]);
    const made: Draft = { from, side, track: 0, start, end: start, label, branches: [], waiting: [] };
    const line = lines.getOrInsert(key, made);
    if (ended === null) line.waiting.push(copy.to);
    else line.branches.push({ copy, fate: fateOf(copy, steps[ended - first], diagram), to, row, place: 0 });
    line.end = Math.max(line.end, row);
  }
  const all = [...lines.values()].sort((a, b) => a.start - b.start);
  giveTracks(all);
  givePlaces(all);
  return all;
}

function fateOf(
  { id, sentAt, receivedAt, discarded, duplicateOf }: MessageCopy,
  end: TraceStep,
  diagram: Diagram,
): Fate {
  if (discarded) return end.discardsItself ? "discarded" : "ignored";
  if (receivedAt === null) return "lost";
  // A duplicate is either a redelivery of the same message or a copy that the network made.
  if (duplicateOf !== null) return diagram.copies[duplicateOf].sentAt === sentAt ? "again" : "copy";
  return diagram.overtaken.has(id) ? "overtaken" : "received";
}

/** Assigns each line the innermost track that is free for the line's whole length. */
function giveTracks(lines: readonly Draft[]): void {
  const busyUntil = new Map<string, number[]>();
  for (const line of lines) {
    const tracks = busyUntil.getOrInsertComputed(`${line.from} ${line.side}`, (): number[] => []);
    const free = tracks.findIndex((end) => end < line.start);
    line.track = free < 0 ? tracks.length : free;
    tracks[line.track] = line.end;
  }
}

/** Gives branches that overlap in a row different vertical positions. A received message gets 0, the middle. */
function givePlaces(lines: readonly Draft[]): void {
  const byRow = new Map<number, { from: number; to: number; place: number }[]>();
  const all = lines.flatMap(({ from, branches }) => branches.map((branch) => ({ from, branch })));
  const isReceipt = ({ branch }: (typeof all)[number]): boolean => branch.copy.receivedAt !== null;
  for (const { from, branch } of [...all.filter(isReceipt), ...all.filter((one) => !isReceipt(one))]) {
    const [start, end] = [Math.min(from, branch.to), Math.max(from, branch.to)];
    const others = byRow.getOrInsert(branch.row, []);
    const beside = others.filter((other) => other.from <= end && start <= other.to).map(({ place }) => place);
    while (beside.includes(branch.place)) branch.place++;
    others.push({ from: start, to: end, place: branch.place });
  }
}

export function trackCount(lines: readonly MessageLine[], lane: number, side: LaneSide): number {
  return lines.reduce(
    (most, line) => (line.from === lane && line.side === side ? Math.max(most, line.track + 1) : most),
    0,
  );
}

export const FATE_TEXTS: Readonly<Record<Fate, string>> = {
  received: "",
  overtaken: "late",
  again: "again",
  copy: "copy",
  lost: "lost",
  discarded: "discarded",
  ignored: "",
};
