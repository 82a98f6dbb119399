/** Which stored states are expanded next: all of a level, or all there are. Serial. */
import { CONTROL, type SharedMemory } from "../../engine/store/memory.ts";

/** The states of a level that was stored, of `stateCount` in all: from the first to the second, which is not one of them. */
export function rangeOf(
  { control, levels }: SharedMemory,
  depth: number,
  stateCount: number,
): [number, number] {
  const isLast = depth + 1 >= control[CONTROL.levelCount];
  return [levels[2 * depth], isLast ? stateCount : levels[2 * depth + 2]];
}

/** The next states to expand are those of a level. */
export function takeLevel(memory: SharedMemory, depth: number, stateCount: number): void {
  const [start, end] = rangeOf(memory, depth, stateCount);
  memory.control[CONTROL.depth] = depth;
  takeRange(memory, start, end);
}

export function takeRange({ control }: SharedMemory, start: number, end: number): void {
  control[CONTROL.levelStart] = start;
  control[CONTROL.levelNext] = start;
  control[CONTROL.levelEnd] = end;
}
