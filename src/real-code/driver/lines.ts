/** The lines of the driver protocol. They end only at "\n", because a JSON string may contain U+2028 and U+2029. */
import type { Readable } from "node:stream";

/** Calls `onLine` for each line of a stream. Recent versions of node:readline would also split at U+2028. */
export function readLines(stream: Readable, onLine: (line: string) => void): void {
  let rest = "";
  stream.setEncoding("utf8").on("data", (text: string) => {
    const lines = text.split("\n");
    lines[0] = rest + lines[0];
    rest = lines.pop()!;
    for (const line of lines) onLine(line.endsWith("\r") ? line.slice(0, -1) : line);
  });
  stream.on("end", () => rest !== "" && onLine(rest));
}

/** Joins texts of JSON to lines. Escapes the other characters at which a reader might end a line. */
export function jsonLines(texts: readonly string[]): string {
  const escaped = (one: string): string => `\\u${one.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return `${texts.join("\n")}\n`.replace(/[\u0085\u2028\u2029]/g, escaped);
}
