/**
 * Places the labels between the lanes. Each label goes above or below the line of its row, and overlaps no mark or
 * other label. A label that does not fit is truncated or omitted, which is safe because the details panel repeats it.
 */
import { type Diagram, rowOf, type StepMark } from "./diagram.ts";
import type { Lane } from "./lanes.ts";
import { FATE_TEXTS, type Line, type Side } from "./lines.ts";
import type { MessageLabel } from "./message-labels.ts";
import type { Places } from "./places.ts";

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

type Level = "above" | "below";

/** A value of a variable, written on its lane. */
export interface Value {
  readonly row: number;
  readonly lane: number;
  readonly text: string;
}

/** Returns the rendered width of a text, in pixels. */
export type Measure = (text: string) => number;

/** CHARACTER is the width of one character. The others are the pixels kept free beside a mark and beside a lane. */
const CHARACTER = 7;
const MARK_ROOM = 15;
const LANE_ROOM = 6;
/** The pixels from a lane to the label of an undelivered message. This leaves room for the ring that ends its line. */
const WAITING_ROOM = 20;
const BETWEEN = 8;
/** How far other labels may push a label from its lane, in pixels. */
const MOVED_MAX = { message: 140, role: 24, waiting: 12 } as const;
/** A name that would be truncated to this many characters or fewer is omitted. */
const NAME_MIN = 4;

export interface Picture {
  readonly diagram: Diagram;
  readonly lines: readonly Line[];
  readonly lanes: readonly Lane[];
  readonly shown: readonly number[];
  readonly values: readonly Value[];
  readonly places: Places;
  readonly measure: Measure;
}

export function valueWidth(text: string, gap: number): number {
  return Math.min(gap - 6, Math.max(22, text.length * CHARACTER + 12));
}

export function valueText(text: string, gap: number): string {
  const length = Math.floor((valueWidth(text, gap) - 10) / CHARACTER);
  return text.length <= length ? text : `${text.slice(0, length - 1)}…`;
}

/** Places the labels of the rows from `first` up to, but excluding, `end`. */
export function textsOf(
  picture: Picture,
  { first, end }: { readonly first: number; readonly end: number },
): PlacedText[] {
  const { diagram, lines, lanes, shown, values, places, measure } = picture;
  const rows = new Map<number, Row>();
  for (let row = first; row < Math.min(end, shown.length); row++)
    rows.set(row, new Row(row, places.width, measure));
  const laneOf = (name: string | null): number => lanes.findIndex((lane) => lane.name === name);
  for (const [row, room] of rows) {
    const mark: StepMark = diagram.marks[shown[row]];
    const lane = laneOf(mark.lane);
    if (lane >= 0) room.block(places.xOf(lane), MARK_ROOM);
  }
  for (const { row, lane, text } of values)
    rows.get(row)?.block(places.xOf(lane), valueWidth(text, places.gap) / 2 + 3);

  const ends = lines.flatMap((line) => line.branches.map((branch) => ({ line, branch })));
  const comesFrom = (row: number, lane: number): Side | null => {
    const found = ends.find(({ branch }) => branch.row === row && branch.to === lane);
    return found === undefined ? null : sideOf(found.line, lane);
  };
  for (const [at, { name, kind }] of lanes.entries())
    for (const { since, value } of kind === "node" ? (diagram.roles?.of.get(name) ?? []) : []) {
      const row = since === 0 ? undefined : rows.get(rowOf(shown, since));
      row?.block(places.xOf(at), LANE_ROOM);
      const free: Side = comesFrom(row?.row ?? 0, at) === 1 ? -1 : 1;
      row?.put({ kind: "role", note: "" }, { type: "", detail: value }, places.xOf(at), [
        ["above", free],
        ["above", -free as Side],
        ["below", free],
        ["below", -free as Side],
      ]);
    }
  for (const { line, branch } of ends) {
    const { copy, fate, to } = branch;
    const note =
      copy.duplicateOf !== null && copy.receivedAt === null ? `copy, ${FATE_TEXTS[fate]}` : FATE_TEXTS[fate];
    rows
      .get(branch.row)
      ?.put({ kind: "message", note }, line.label, places.xOf(to), [
        [branch.place % 2 === 0 ? "above" : "below", sideOf(line, to)],
      ]);
  }
  for (const { start, from, side, waiting, label, branches } of lines) {
    if (waiting.length === 0) continue;
    const detail = `${label.detail === "" || branches.length > 0 ? "" : `${label.detail} `}to ${waiting.join(", ")}`;
    rows
      .get(start)
      ?.put(
        { kind: "waiting", note: "" },
        { type: label.type, detail },
        places.xOf(from) + side * WAITING_ROOM,
        [["below", side]],
      );
  }
  return [...rows.values()].flatMap(({ placed }) => placed);
}

/** Returns the side from which a line reaches a lane. */
function sideOf({ from, side }: Line, lane: number): Side {
  return from === lane ? side : (-side as Side);
}

type TextInfo = Pick<PlacedText, "kind" | "note">;

class Row {
  readonly row: number;
  readonly placed: PlacedText[] = [];
  readonly #width: number;
  readonly #measure: Measure;
  readonly #taken: { readonly level: Level; readonly from: number; readonly to: number }[] = [];

  constructor(row: number, width: number, measure: Measure) {
    this.row = row;
    this.#width = width;
    this.#measure = measure;
  }

  block(x: number, room: number): void {
    for (const level of ["above", "below"] as const)
      this.#taken.push({ level, from: x - room, to: x + room });
  }

  /** Places a label at the first `wanted` spot where it fits. If it fits nowhere, truncates it for the first spot. */
  put(info: TextInfo, label: MessageLabel, lane: number, wanted: readonly (readonly [Level, Side])[]): void {
    const widthOf = (text: string): number => this.#measure(info.note === "" ? text : `${text} ${info.note}`);
    const spots = wanted
      .map(([level, side]) => ({ level, side, ...this.#roomAt(level, lane, side) }))
      .filter(({ x }) => Math.abs(x - lane) <= MOVED_MAX[info.kind]);
    const whole = widthOf(textOf(label, Number.POSITIVE_INFINITY)!);
    const spot = spots.find(({ room }) => room >= whole) ?? spots[0];
    if (spot === undefined) return;
    const { level, side, x, room } = spot;
    let text = textOf(label, Number.POSITIVE_INFINITY);
    while (text !== null && widthOf(text) > room) text = textOf(label, text.length - 1);
    if (text === null) return;
    const width = widthOf(text);
    const reach = x + side * width;
    this.#taken.push({ level, from: Math.min(x, reach) - BETWEEN, to: Math.max(x, reach) + BETWEEN });
    this.placed.push({ row: this.row, x, width, anchor: side > 0 ? "start" : "end", level, text, ...info });
  }

  /** Returns the first free x coordinate beside a lane, and the free width from there to the next obstacle. */
  #roomAt(level: Level, lane: number, side: Side): { readonly x: number; readonly room: number } {
    const here = this.#taken.filter((one) => one.level === level);
    let x = lane;
    for (let moved = true; moved; ) {
      const over = here.find(({ from, to }) => (side > 0 ? from <= x && x < to : from < x && x <= to));
      moved = over !== undefined;
      if (over !== undefined) x = side > 0 ? over.to : over.from;
    }
    const next = here
      .map(({ from, to }) => (side > 0 ? from : to))
      .filter((edge) => (side > 0 ? edge >= x : edge <= x));
    const limit = side > 0 ? Math.min(this.#width, ...next) : Math.max(0, ...next);
    return { x, room: Math.abs(limit - x) };
  }
}

/** Shortens a label to `length` characters, cutting the message type first. Null if too little would remain. */
function textOf({ type, detail }: MessageLabel, length: number): string | null {
  const whole = [type, detail].filter((part) => part !== "").join(" ");
  if (whole.length <= length) return whole;
  const left = length - detail.length - (detail === "" ? 0 : 1);
  if (type !== "" && left > NAME_MIN)
    return `${type.slice(0, left - 1)}…${detail === "" ? "" : ` ${detail}`}`;
  if (detail !== "" && detail.length <= length) return detail;
  return length > NAME_MIN ? `${whole.slice(0, length - 1)}…` : null;
}
