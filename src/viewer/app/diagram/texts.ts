/**
 * Places the labels between the lanes. Each label goes above or below the line of its row, and overlaps no mark,
 * message line or other label. A label that does not fit is truncated or omitted; the details panel repeats it.
 */

import { truncated } from "../../../base/text/layout.ts";
import { type Diagram, rowOf } from "./diagram.ts";
import type { Lane } from "./lanes.ts";
import { FATE_TEXTS, type LaneSide, type MessageLine } from "./lines.ts";
import type { MessageLabel } from "./message-labels.ts";
import { courseOf, type Places } from "./places.ts";
import type { RowWindow } from "./window.ts";

export interface PlacedText {
  readonly row: number;
  readonly x: number;
  readonly width: number;
  readonly anchor: "start" | "end";
  readonly level: Level;
  readonly kind: "message" | "role" | "waiting";
  readonly text: string;
  /** The fate of the message, such as `lost`; may be empty. */
  readonly note: string;
}

/** The baseline of a label at each level, in pixels below the middle of its row. "lowest" is under a third line. */
export const BASELINES = { above: -6, below: 19, lowest: 24 } as const;
type Level = keyof typeof BASELINES;
/** The pixels that a label takes above and below its baseline. */
const [ASCENT, DESCENT] = [11, 3];

/** A value of a variable, written on its lane. */
export interface LaneText {
  readonly row: number;
  readonly lane: number;
  readonly text: string;
}

/** Returns the rendered width of a text, in pixels. */
export type Measure = (text: string, isBold: boolean) => number;

/** CHARACTER is the width of one character. The others are the pixels kept free beside a mark and beside a lane. */
const CHARACTER = 7;
const MARK_ROOM = 15;
const LANE_ROOM = 6;
/** The pixels from a lane to the label of an undelivered message. This leaves room for the ring that ends its line. */
const WAITING_ROOM = 20;
const BETWEEN = 8;
/** The pixels kept free on each side of a track, and around the arrowhead or cross that ends a line. */
const TRACK_ROOM = 4;
const END_ROOM = 8;
/** How far a label may be pushed from its lane, in pixels. A message's label may also move along its own line. */
const MOVED_MAX = 45;
/** A name that would be truncated to this many characters or fewer is omitted. */
const NAME_MIN = 4;
/** The name of the network before a message type. It is dropped first if room is short. */
const NETWORK = /^\w+: /;

export interface Picture {
  readonly diagram: Diagram;
  readonly lines: readonly MessageLine[];
  readonly lanes: readonly Lane[];
  readonly shown: readonly number[];
  readonly values: readonly LaneText[];
  readonly places: Places;
  readonly measure: Measure;
}

export function valueWidth(text: string, gap: number): number {
  return Math.min(gap - 6, Math.max(22, text.length * CHARACTER + 12));
}

export function valueText(text: string, gap: number): string {
  return truncated(text, Math.floor((valueWidth(text, gap) - 10) / CHARACTER));
}

/** Places the labels of the rows from `first` up to, but excluding, `end`. */
export function textsOf(picture: Picture, { first, end }: RowWindow): PlacedText[] {
  const { diagram, lines, lanes, shown, values, places, measure } = picture;
  const rows = new Map<number, Row>();
  for (let row = first; row < Math.min(end, shown.length); row++)
    rows.set(row, emptyRow(row, places.width, measure));
  for (const [row, room] of rows) {
    const lane = lanes.findIndex(({ name }) => name === diagram.marks[shown[row]].lane);
    if (lane >= 0) room.block(places.xOf(lane), MARK_ROOM);
  }
  for (const { row, lane, text } of values)
    rows.get(row)?.block(places.xOf(lane), valueWidth(text, places.gap) / 2 + 3);

  const ends = lines.flatMap((line) => line.branches.map((branch) => ({ line, branch })));
  for (const { line, branch } of ends) {
    const { x, y, end: low, last } = courseOf(line, branch, places);
    for (let row = Math.max(first, Math.floor(line.start)); row <= Math.min(branch.row, end); row++) {
      const [room, top, bottom] = [rows.get(row), y - places.yOf(row), low - places.yOf(row)];
      room?.take([x - TRACK_ROOM, x + TRACK_ROOM], [Math.min(top, bottom - END_ROOM), Math.max(top, bottom)]);
      room?.take([places.xOf(line.from), x + line.side * END_ROOM], [top, top + END_ROOM]);
      room?.take([x, last], [bottom - 2, bottom + 2]);
      room?.take([last - END_ROOM, last + END_ROOM], [bottom - END_ROOM, bottom + END_ROOM]);
    }
  }
  for (const { start, from, side, waiting } of lines)
    if (waiting.length > 0) rows.get(start)?.take([places.xOf(from), places.xOf(from) + side * 18], [5, 17]);
  const comesFrom = (row: number, lane: number): LaneSide | null => {
    const found = ends.find(({ branch }) => branch.row === row && branch.to === lane);
    return found === undefined ? null : sideOf(found.line, lane);
  };
  for (const [at, { name, kind }] of lanes.entries())
    for (const { since, value } of kind === "node" ? (diagram.roles?.of.get(name) ?? []) : []) {
      const row = since === 0 ? undefined : rows.get(rowOf(shown, since));
      row?.block(places.xOf(at), LANE_ROOM);
      const free: LaneSide = comesFrom(row?.row ?? 0, at) === 1 ? -1 : 1;
      row?.put({ kind: "role", note: "" }, { type: "", detail: value }, places.xOf(at), [
        ["above", free],
        ["above", -free as LaneSide],
        ["below", free],
        ["below", -free as LaneSide],
      ]);
    }
  // The label of a received message is placed first, because it explains the step.
  for (const { line, branch } of ends.toSorted((a, b) => a.branch.place - b.branch.place)) {
    const { copy, fate, to, place } = branch;
    if (fate === "ignored") continue;
    const note =
      copy.duplicateOf !== null && copy.receivedAt === null ? `copy, ${FATE_TEXTS[fate]}` : FATE_TEXTS[fate];
    const side = sideOf(line, to);
    const levels: Level[] = place === 0 ? ["above", "below"] : ["below", "lowest"];
    const length = Math.abs(places.trackOf(line.from, line.side, line.track) - places.xOf(to));
    const along = levels.map((level): Spot => [level, side, Math.max(MOVED_MAX, length - BETWEEN)]);
    const behindSender = levels.map((level): Spot => [level, side, length + MOVED_MAX]);
    const wanted = [...along, ...levels.map((level): Spot => [level, -side as LaneSide]), ...behindSender];
    rows.get(branch.row)?.put({ kind: "message", note }, line.label, places.xOf(to), wanted);
  }
  for (const { start, from, side, waiting, label, branches } of lines) {
    if (waiting.length === 0) continue;
    const detail = `${label.detail === "" || branches.length > 0 ? "" : `${label.detail} `}to ${waiting.join(", ")}`;
    const x = places.xOf(from) + side * WAITING_ROOM;
    rows.get(start)?.put({ kind: "waiting", note: "" }, { type: label.type, detail }, x, [["below", side]]);
  }
  return [...rows.values()].flatMap(({ placed }) => placed);
}

/** Returns the side from which a line reaches a lane. */
function sideOf({ from, side }: MessageLine, lane: number): LaneSide {
  return from === lane ? side : (-side as LaneSide);
}

/** A level, a side of a lane, and how far from the lane a label may begin there. */
type Spot = readonly [level: Level, side: LaneSide, reach?: number];
type TextInfo = Pick<PlacedText, "kind" | "note">;

type Row = ReturnType<typeof emptyRow>;

function emptyRow(row: number, rowWidth: number, measure: Measure) {
  const placed: PlacedText[] = [];
  const taken: { readonly level: string; readonly from: number; readonly to: number }[] = [];
  return { row, placed, block, take, put };

  function block(x: number, room: number): void {
    take([x - room, x + room], [-MARK_ROOM, MARK_ROOM]);
  }

  /** Keeps labels out of a box. `top` and `bottom` are relative to the middle of the row. */
  function take([a, b]: readonly [number, number], [top, bottom]: readonly [number, number]): void {
    for (const [level, baseline] of Object.entries(BASELINES))
      if (top < baseline + DESCENT && baseline - ASCENT < bottom)
        taken.push({ level, from: Math.min(a, b), to: Math.max(a, b) });
  }

  /** Places a label at the first `wanted` spot where it fits. If it fits nowhere, truncates it for the widest spot. */
  function put(info: TextInfo, label: MessageLabel, lane: number, wanted: readonly Spot[]): void {
    const noteWidth = info.note === "" ? 0 : measure(` ${info.note}`, true);
    const widthOf = (text: string): number => measure(text, info.kind === "role") + noteWidth;
    const spots = wanted.flatMap(([level, side, reach = MOVED_MAX]) =>
      gapsAt(level, lane, side)
        .filter(({ x }) => Math.abs(x - lane) <= reach)
        .map((gap) => ({ level, side, ...gap })),
    );
    let text = textOf(label, Number.POSITIVE_INFINITY);
    const needed = widthOf(text!.replace(NETWORK, ""));
    const spot = spots.find(({ room }) => room >= needed) ?? spots.sort((a, b) => b.room - a.room)[0];
    if (spot === undefined) return;
    const { level, side, x, room } = spot;
    while (text !== null && widthOf(text) > room) text = textOf(label, text.length - 1);
    if (text === null && (info.note === "" || widthOf("") > room)) return;
    text ??= "";
    const width = widthOf(text);
    const baseline = BASELINES[level];
    take([x - side * BETWEEN, x + side * (width + BETWEEN)], [baseline - ASCENT, baseline + DESCENT]);
    placed.push({ row, x, width, anchor: side > 0 ? "start" : "end", level, text, ...info });
  }

  /** Returns the free stretches on one side of a lane, nearest first: where each begins, and its width. */
  function gapsAt(
    level: Level,
    lane: number,
    side: LaneSide,
  ): { readonly x: number; readonly room: number }[] {
    // Mirror the left side, so that the scan always goes towards greater coordinates.
    const edge = side > 0 ? rowWidth : 0;
    const spans = taken
      .filter((one) => one.level === level)
      .map(({ from, to }) => (side > 0 ? [from, to] : [-to, -from]))
      .sort(([a], [b]) => a - b);
    let x = side * lane;
    return [...spans, [edge, edge]].flatMap(([from, to]) => {
      const gap = { x: side * x, room: Math.min(from, edge) - x };
      x = Math.max(x, to);
      return gap.room > 0 ? [gap] : [];
    });
  }
}

/** Shortens a label to `length` characters, cutting the message type first. Null if too little would remain. */
function textOf({ type, detail }: MessageLabel, length: number): string | null {
  const whole = [type, detail].filter((part) => part !== "").join(" ");
  if (whole.length <= length) return whole;
  if (NETWORK.test(type)) return textOf({ type: type.replace(NETWORK, ""), detail }, length);
  const left = length - detail.length - (detail === "" ? 0 : 1);
  if (type !== "" && left > NAME_MIN)
    return `${type.slice(0, left - 1)}…${detail === "" ? "" : ` ${detail}`}`;
  if (detail !== "" && detail.length <= length) return detail;
  return length > NAME_MIN ? `${whole.slice(0, length - 1)}…` : null;
}
