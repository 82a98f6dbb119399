/** Converts lanes, tracks and rows to pixel coordinates. */
import { type LaneSide, type LineBranch, type MessageLine, trackCount } from "./lines.ts";

export type Places = ReturnType<typeof placesOf>;

/** A row's height, and the y offset of its mark. In the narrow layout, rows are taller to fit text above the lanes. */
export const ROW = { height: 44, middle: 22 };
export const NARROW_ROW = { height: 62, middle: 41 };

/** The pixels below the last row, into which its labels may reach. */
export const FOOT = 8;

/** The pixels from a lane to its first message track. This leaves room for the ring around a selected mark. */
const FIRST_TRACK = 17;
const TRACK = 7;

export function placesOf(
  lines: readonly MessageLine[],
  laneCount: number,
  gap: number,
  { height, middle }: typeof ROW,
) {
  const xOf = (lane: number): number => gap * (lane + 0.5);
  const rooms = new Map<string, number>();
  for (let lane = 0; lane < laneCount; lane++)
    for (const side of [-1, 1] as const) {
      // Neighbouring lanes each get half of the gap between them.
      const room = (gap / 2 - FIRST_TRACK - 2) / Math.max(1, trackCount(lines, lane, side) - 1);
      rooms.set(`${lane} ${side}`, Math.min(TRACK, room));
    }
  return {
    xOf,
    /** Returns the y coordinate of a row's mark. */
    yOf: (row: number) => row * height + middle,
    trackOf: (lane: number, side: LaneSide, track: number) =>
      xOf(lane) + side * (FIRST_TRACK + track * (rooms.get(`${lane} ${side}`) ?? TRACK)),
    /** Distance between lanes. */
    gap,
    width: gap * laneCount,
    rowHeight: height,
  };
}

/** The pixels between a line's end and the receiver's lane, for the arrowhead and the receiver's mark and ring. */
const HEAD_ROOM = 17;
/** A line starts this many pixels below the centre of the sender's mark, so that it avoids incoming lines. */
const SHOULDER = 7;
/** The pixels between branches that share a row. They go below its middle, so the label above stays free. */
const PLACE = 5;
const PLACE_MAX = 3;

/** A branch starts at (x, y), runs down to `end`, and then crosses to `last` in the direction `inwards`. */
type Course = Readonly<Record<"x" | "y" | "end" | "last", number> & { inwards: LaneSide }>;

export function courseOf(line: MessageLine, { fate, to, row, place }: LineBranch, places: Places): Course {
  const { from, side, track, start } = line;
  const x = places.trackOf(from, side, track);
  const tip = places.xOf(to) + side * HEAD_ROOM * (to === from ? 0.75 : -1);
  // A lost message ends in the last gap before its receiver, so that its cross lies on no lane that it passes.
  const gapStart = Math.abs(to - from) > 1 ? places.xOf(to - side) + side * HEAD_ROOM : x;
  return {
    x,
    y: places.yOf(start) + (Number.isInteger(start) ? SHOULDER : -places.rowHeight / 4),
    end: places.yOf(row) + Math.min(place, PLACE_MAX) * PLACE,
    last: fate === "lost" ? (gapStart + tip) / 2 : tip,
    inwards: to === from ? (-side as LaneSide) : side,
  };
}
