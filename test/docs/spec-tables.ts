/** Generates Markdown tables for docs/protocols/SPECS.md and specs/LIST.md. */

import patterns from "../../specs/patterns/index.ts";

export function table(header: readonly string[], lines: readonly (readonly string[])[]): string {
  const cells = (line: readonly string[]): string =>
    `| ${line.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |\n`;
  return cells(header) + cells(header.map(() => "---")) + lines.map(cells).join("");
}

/** A row for each pattern, with its symptom. */
export function patternTable(): string {
  const lines = patterns.map(({ id, spec, symptom }) => [symptom, `[${id}](../../specs/${spec})`]);
  return table(["symptom", "pattern"], lines);
}
