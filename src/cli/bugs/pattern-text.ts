/** Formats patterns: their table in `dscheck bugs`, and the introduction that `dscheck reproduce` prints. */
import { columns, hang } from "../../report/layout.ts";
import type { Paint } from "../../report/text/style.ts";
import type { Pattern } from "./patterns.ts";

export function patternTable(patterns: readonly Pattern[], paint: Paint, width: number): string {
  const indent = " ".repeat(Math.max(...patterns.map(({ id }) => id.length)) + 2);
  const lines = patterns.flatMap((pattern) => {
    const [first = "", ...more] = hang(indent, pattern.symptom, width);
    return [
      paint.strong(pattern.id) + first.slice(pattern.id.length),
      ...more,
      ...columns(rowsOf(pattern), indent, width),
    ];
  });
  return `${lines.join("\n")}\n`;
}

export function patternStory(pattern: Pattern, paint: Paint, width: number): string {
  const rows = columns([["Symptom", pattern.symptom], ...rowsOf(pattern)], "", width);
  return [paint.strong(`${pattern.id}  ${pattern.name}`), "", ...rows, ""].join("\n");
}

function rowsOf({ cause, remedy, spec }: Pattern): string[][] {
  return [
    ["Cause", cause],
    ["Repair", remedy],
    ["Spec", `specs/${spec}`],
  ];
}
