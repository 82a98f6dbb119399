/** Fits Markdown into a size limit, by dropping blocks, dropping table rows, or cutting off the end of the page. */

/**
 * GitHub hides a larger summary and reports an error: `AttachmentSizeLimit` in FileCommandManager.cs of actions/runner.
 * The limit applies to everything that one workflow step writes.
 */
export const GITHUB_SUMMARY_BYTES_MAX = 1024 * 1024;
/** The size limit for dscheck's summary. It is below GitHub's, to leave room for other output of the same step. */
export const SUMMARY_BYTES_MAX = 900 * 1024;
export const WHY_LEFT_OUT = "because GitHub limits a summary to 1 MiB";
/** The smallest useful block. If not every block can get this much room, the last blocks are omitted. */
const BLOCK_BYTES_MIN = 16 * 1024;

export function bytesOf(text: string): number {
  return new TextEncoder().encode(text).length;
}

/** Writes a block for as many items as fit, in order. Each gets an equal share of the remaining room. */
export function blocksWithin<T>(
  items: readonly T[],
  bytesMax: number,
  write: (item: T, bytesMax: number) => string,
): string[] {
  const blocks: string[] = [];
  for (let left = bytesMax; blocks.length < items.length;) {
    const wanted = Math.max(Math.floor(left / (items.length - blocks.length)), BLOCK_BYTES_MIN);
    if (wanted > left && blocks.length > 0) break;
    const share = Math.min(wanted, left);
    const block = cutPage(write(items[blocks.length]!, share - 2), share - 2);
    // Two line breaks separate the block from the next.
    left -= bytesOf(block) + 2;
    blocks.push(block);
  }
  return blocks;
}

/** Returns the rows that fit, in their original order. Rows for which `matters` is true get room first. */
export function rowsWithin<T>(
  rows: readonly T[],
  bytesMax: number,
  textOf: (row: T) => string,
  matters: (row: T) => boolean = () => true,
): readonly T[] {
  let left = bytesMax;
  const fits = (row: T): boolean => {
    left -= bytesOf(textOf(row)) + 1;
    return left >= 0;
  };
  const kept = new Set(rows.filter((row) => matters(row) && fits(row)));
  return rows.filter((row) => kept.has(row) || (!matters(row) && fits(row)));
}

/** Cuts Markdown at a line to fit `bytesMax`, closes open blocks, and adds a note; "" if not even the note fits. */
export function cutPage(text: string, bytesMax: number): string {
  if (bytesOf(text) <= bytesMax) return text;
  const note = `The rest is left out here, ${WHY_LEFT_OUT}.`;
  const lines = text.split("\n");
  let kept = { count: 0, end: bytesOf(note) <= bytesMax ? note : "" };
  let [used, fence, details] = [0, "", 0];
  for (const [at, line] of lines.entries()) {
    used += bytesOf(line) + 1;
    if (used > bytesMax) break;
    const [ticks = ""] = /^`{3,}/.exec(line) ?? [];
    if (fence !== "") fence = line === fence ? "" : fence;
    else if (ticks !== "") fence = ticks;
    else if (line.startsWith("<details>")) details++;
    else if (line === "</details>") details--;
    const end = `${fence === "" ? "" : `${fence}\n`}${"\n</details>\n".repeat(details)}\n${note}`;
    if (used + bytesOf(end) <= bytesMax) kept = { count: at + 1, end };
  }
  return [...lines.slice(0, kept.count), kept.end].join("\n");
}
