/** Formats published bugs: the table of `dscheck bugs`, and the text around the traces of `dscheck reproduce`. */
import { columns, hang, plural } from "../../report/layout.ts";
import type { Paint } from "../../report/text/style.ts";
import type { PublishedBug } from "./registry.ts";

export interface BugRow {
  readonly id: string;
  readonly system: string;
  readonly symptom: string;
  /** The property that the bug's first recorded run violates; null if that run finds no violation. */
  readonly property: string | null;
  readonly steps: number | null;
  readonly seconds: number;
}

export function bugTable(rows: readonly BugRow[], paint: Paint, width: number): string {
  const systemWidth = Math.max(...rows.map(({ system }) => system.length));
  const idWidth = Math.max(...rows.map(({ id }) => id.length));
  const indent = " ".repeat(idWidth + systemWidth + 4);
  const lines = rows.flatMap(({ id, system, symptom, property, steps, seconds }) => {
    const [first = "", ...more] = hang(indent, symptom, width).map((line) => line.slice(indent.length));
    const shown = property === null ? "holds, as it should" : `${property}, ${plural(steps ?? 0, "step")}`;
    return [
      `${paint.strong(id.padEnd(idWidth))}  ${system.padEnd(systemWidth)}  ${first}`,
      ...more.map((line) => indent + line),
      indent + paint.faint(`${shown}, ${seconds} s`),
    ];
  });
  return `${lines.join("\n")}\n`;
}

export function bugStory(bug: PublishedBug, paint: Paint, width: number): string {
  const rows: [string, string][] = [
    ["Published", bug.happened],
    ...(bug.inference === null ? [] : [["Inferred", bug.inference] as [string, string]]),
    ["Sources", bug.sources.join("; ")],
  ];
  return [
    ...hang("", `${bug.id}, ${bug.system}: ${bug.symptom}`, width).map(paint.strong),
    "",
    ...columns(rows, "", width),
    "",
  ].join("\n");
}

export function runHeading(at: number, of: number, shows: string, paint: Paint, width: number): string {
  return `${hang("", `${at} of ${of}: ${shows}`, width).map(paint.strong).join("\n")}\n`;
}

/** Returns a line that says whether a run matched its recorded result. After a mismatch, adds the run's command. */
export function runResult(
  { differences, command }: { readonly differences: readonly string[]; readonly command: string },
  verdict: string,
  paint: Paint,
): string {
  if (differences.length === 0) return `${paint.good("As recorded")}: ${verdict}\n`;
  return `${paint.bad("Not as recorded")}: ${differences.join("; ")}\n${command}\n`;
}
