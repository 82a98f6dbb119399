/** Replaces the source text from `start` to `end` with `text`. */
export interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

export type ChangedLines = ReturnType<typeof changedLines>;

/** Returns the lines that an edit changes, before and after, without their common indentation. */
export function changedLines(source: string, { start, end, text }: Edit) {
  const first = source.lastIndexOf("\n", start - 1) + 1;
  const next = source.indexOf("\n", end);
  const last = next === -1 ? source.length : next;
  const before = source.slice(first, last).split("\n");
  const after = (source.slice(first, start) + text + source.slice(end, last)).split("\n");
  /** The number of the first line that differs, from 1. */
  let line = source.slice(0, first).split("\n").length;
  while (before.length > 0 && after.length > 0 && before[0] === after[0]) {
    before.shift();
    after.shift();
    line++;
  }
  while (before.length > 0 && after.length > 0 && before.at(-1) === after.at(-1)) {
    before.pop();
    after.pop();
  }
  const written = (lines: readonly string[]): string[] =>
    lines.map((one) => one.trimEnd()).filter((one) => one !== "");
  const [old, now] = [written(before), written(after)];
  const depth = Math.min(...[...old, ...now].map((one) => one.search(/\S/)));
  return { line, before: old.map((one) => one.slice(depth)), after: now.map((one) => one.slice(depth)) };
}

/** Whether `edit` removes a stretch of text that strictly contains the range from `start` to `end`. */
export function leavesOut(source: string, edit: Edit, { start, end }: Pick<Edit, "start" | "end">): boolean {
  return removedBy(source, edit).some(([from, to]) => from <= start && end <= to && end - start < to - from);
}

function removedBy(source: string, { start, end, text }: Edit): readonly (readonly [number, number])[] {
  const old = source.slice(start, end);
  let same = 0;
  while (same < text.length && old[same] === text[same]) same++;
  if (old.endsWith(text.slice(same))) return [[start + same, end - (text.length - same)]];
  // If the new text is a piece of the old expression, the edit removes the text before and after that piece.
  const kept = old.indexOf(text);
  if (kept === -1) return [[start, end]];
  return [
    [start, start + kept],
    [start + kept + text.length, end],
  ];
}
