/** Computes which rows of a long list are drawn. All rows have the same height. */

export interface RowWindow {
  readonly first: number;
  /** Exclusive. */
  readonly end: number;
}

// Rows drawn beyond each edge, so that a short scroll shows no gap before the next redraw.
const EXTRA = 6;

export function windowOf(scrollTop: number, height: number, rowHeight: number, count: number): RowWindow {
  // Clamp `scrollTop`, because it is briefly out of date after the list shrinks.
  const top = Math.min(scrollTop, Math.max(0, count * rowHeight - height));
  const first = Math.max(0, Math.floor(top / rowHeight) - EXTRA);
  const end = Math.min(count, Math.ceil((top + height) / rowHeight) + EXTRA);
  return { first, end };
}

/** Returns a scroll position that shows a row with some margin. Keeps `scrollTop` if the row is already visible. */
export function scrollFor(
  row: number,
  scrollTop: number,
  height: number,
  rowHeight: number,
  count: number,
): number {
  const room = Math.min(2 * rowHeight, Math.max(0, (height - rowHeight) / 2));
  const [top, bottom] = [row * rowHeight - room, (row + 1) * rowHeight + room];
  const limit = Math.max(0, count * rowHeight - height);
  if (top < scrollTop) return Math.max(0, Math.min(limit, top));
  if (bottom > scrollTop + height) return Math.max(0, Math.min(limit, bottom - height));
  return scrollTop;
}

/** Whether the rows from `start` to `end` overlap the drawn rows. */
export function isDrawn(start: number, end: number, { first, end: last }: RowWindow): boolean {
  return Math.max(start, end) >= first - 1 && Math.min(start, end) <= last;
}
