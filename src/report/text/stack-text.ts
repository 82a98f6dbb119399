/** The stack of a throw as text: the place and the source line of each of the spec's own frames. */

import { logLine } from "../../base/text/printable.ts";
import type { StackFrame, Violation } from "../../engine/step/trace.ts";
import { library } from "../notation.ts";

const FRAMES_MAX = 10;

/** A source line with less room than this next to its place gets a line of its own. */
const ROOM_MIN = 40;

export function stackLines({ kind, stack = [] }: Violation, width: number): string[] {
  // A real library fails in its own code, so the frames of the spec would mislead.
  if (library() !== undefined) return [];
  // Callbacks and recursion put one line on the stack several times in a row.
  const frames = stack.filter((frame, at) => at === 0 || placeOf(frame) !== placeOf(stack[at - 1]));
  // The headline and the message already identify an assertion that has no caller.
  if (frames.length === 0 || (kind === "assertion" && frames.length === 1)) return [];
  const shown = frames.slice(0, FRAMES_MAX);
  const placeWidth = Math.max(...shown.map((frame) => placeOf(frame).length));
  const lines = shown.flatMap((frame) => {
    const start = `  ${placeOf(frame).padEnd(placeWidth)}  `;
    const text = logLine(frame.text ?? "");
    if (start.length + ROOM_MIN <= width) return fitted(start + text, width);
    return [start.trimEnd(), fitted(`    ${text}`, width)];
  });
  const more = frames.length > FRAMES_MAX ? ["  (further callers are omitted)"] : [];
  return ["", "The stack, with the innermost call first:", ...lines, ...more];
}

function placeOf({ file, line }: StackFrame): string {
  return logLine(`${file}:${line}`);
}

function fitted(line: string, width: number): string {
  const characters = [...line.trimEnd()];
  return characters.length <= width ? characters.join("") : `${characters.slice(0, width - 3).join("")}...`;
}
