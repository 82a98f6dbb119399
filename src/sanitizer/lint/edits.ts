/**
 * Text edits to a module. Positions refer to the original text, so that edits of nested nodes compose.
 *
 * Edits never change line numbers. `Shifts` records how they move columns, so that stack traces still map to the
 * source.
 */

export interface TextSpan {
  readonly start: number;
  readonly end: number;
}

/** Line and column, both counted from 1. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

/**
 * For each edited line, its edits from left to right: the column of the new text, its length, and the number of
 * characters that it replaces.
 */
export type Shifts = Record<number, [column: number, added: number, removed: number][]>;

export interface Edited {
  readonly text: string;
  readonly shifts: Shifts;
}

// The order of edits at one offset: text that closes a span, then text that opens a span, then a replacement.
const CLOSES = 0;
const OPENS = 1;
const REPLACES = 2;

interface Edit extends TextSpan {
  readonly text: string;
  readonly role: number;
  /** Sorts the edits of one offset and role: inner spans close first and open last. */
  readonly rank: number;
  readonly sequence: number;
}

export class Edits {
  readonly #text: string;
  readonly #edits: Edit[] = [];
  readonly #appended: string[] = [];
  readonly #lineStarts: readonly number[];

  constructor(text: string) {
    this.#text = text;
    this.#lineStarts = [0, ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1)];
  }

  /** Puts text around a span. Of two wrappers of the same span, the one added first is the outer one. */
  wrap(span: TextSpan, before: string, after: string): void {
    this.insertBefore(span, before);
    this.insertAfter(span, after);
  }

  /** Like `wrap`, but goes outside all other wrappers of the span, even those that were added earlier. */
  wrapOutermost({ start, end }: TextSpan, before: string, after: string): void {
    this.#add({ start, end: start, text: before, role: OPENS, rank: -end, sequence: ~this.#edits.length });
    this.#add({ start: end, end, text: after, role: CLOSES, rank: -start, sequence: this.#edits.length });
  }

  insertBefore({ start, end }: TextSpan, text: string): void {
    this.#add({ start, end: start, text, role: OPENS, rank: -end, sequence: this.#edits.length });
  }

  insertAfter({ start, end }: TextSpan, text: string): void {
    this.#add({ start: end, end, text, role: CLOSES, rank: -start, sequence: -this.#edits.length });
  }

  /** Replaces a span, which must not contain another edit. The span's line breaks are kept, after the new text. */
  replace({ start, end }: TextSpan, text: string): void {
    this.#add({ start, end, text, role: REPLACES, rank: end, sequence: this.#edits.length });
  }

  /**
   * Adds lines at the end of the module. Imports and function declarations work there, because they are hoisted. The
   * added code must reach globals through `globalThis`, because a spec may declare its own `Symbol` or `Map`.
   */
  append(text: string): void {
    this.#appended.push(text);
  }

  /** Whether an offset lies strictly inside replaced text, where no other edit may be. */
  isInReplaced(offset: number): boolean {
    return this.#edits.some(({ start, end }) => start < offset && offset < end);
  }

  #add(edit: Edit): void {
    if (edit.text.includes("\n")) throw new Error(`bug in dscheck: a code edit adds a line: ${edit.text}`);
    this.#edits.push(edit);
  }

  /** Returns the line and column of an offset in the original text. */
  positionOf(offset: number): Position {
    const starts = this.#lineStarts;
    let [low, high] = [0, starts.length - 1];
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (starts[middle] <= offset) low = middle;
      else high = middle - 1;
    }
    return { line: low + 1, column: offset - starts[low] + 1 };
  }

  apply(): Edited {
    const pieces: string[] = [];
    const shifts: Shifts = {};
    const note = (offset: number, added: number, removed: number): void => {
      const { line, column } = this.positionOf(offset);
      shifts[line] ??= [];
      const moved = shifts[line].reduce((sum, [, more, less]) => sum + more - less, 0);
      shifts[line].push([column + moved, added, removed]);
    };
    let copied = 0;
    for (const { start, end, text } of this.#edits.toSorted(inTextOrder)) {
      if (start < copied)
        throw new Error(`bug in dscheck: code edits overlap in line ${this.positionOf(start).line}: ${text}`);
      const removedLines = this.#text.slice(start, end).split("\n");
      pieces.push(this.#text.slice(copied, start), text, "\n".repeat(removedLines.length - 1));
      note(start, text.length, removedLines[0].length);
      if (removedLines.length > 1) note(end - removedLines.at(-1)!.length, 0, removedLines.at(-1)!.length);
      copied = end;
    }
    pieces.push(this.#text.slice(copied), ...this.#appended.map((text) => `\n${text}`));
    return { text: pieces.join(""), shifts };
  }
}

function inTextOrder(a: Edit, b: Edit): number {
  return a.start - b.start || a.role - b.role || a.rank - b.rank || a.sequence - b.sequence;
}

/** Maps a position in the edited text to the original. Inserted text maps to its insertion point. */
export function beforeEdits(shifts: Shifts, { line, column }: Position): Position {
  let moved = 0;
  for (const [at, added, removed] of shifts[line] ?? []) {
    if (column < at) break;
    if (column < at + added) return { line, column: at - moved };
    moved += added - removed;
  }
  return { line, column: column - moved };
}

/** Maps a position in the original text to the edited one. Replaced text maps to the start of its replacement. */
export function afterEdits(shifts: Shifts, { line, column }: Position): Position {
  let moved = 0;
  for (const [at, added, removed] of shifts[line] ?? []) {
    if (column + moved < at) break;
    if (column + moved < at + removed) return { line, column: at };
    moved += added - removed;
  }
  return { line, column: column + moved };
}
