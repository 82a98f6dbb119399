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
  /** The time of `dscheck reproduce`, without and with --all. */
  readonly seconds: number;
  readonly secondsOfAll: number;
}

export function bugTable(rows: readonly BugRow[], paint: Paint, width: number): string {
  const systemWidth = Math.max(...rows.map(({ system }) => system.length));
  const idWidth = Math.max(...rows.map(({ id }) => id.length));
  const indent = " ".repeat(idWidth + systemWidth + 4);
  const lines = rows.flatMap(({ id, system, symptom, property, steps, seconds, secondsOfAll }) => {
    const [first = "", ...more] = hang(indent, symptom, width).map((line) => line.slice(indent.length));
    const shown = property === null ? "all properties hold" : `${property}, ${plural(steps ?? 0, "step")}`;
    return [
      `${paint.strong(id.padEnd(idWidth))}  ${system.padEnd(systemWidth)}  ${first}`,
      ...more.map((line) => indent + line),
      ...hang(
        indent,
        `${shown}; ${seconds} s${secondsOfAll > seconds ? `, or ${secondsOfAll} s with --all` : ""}`,
        width,
      ).map(paint.faint),
    ];
  });
  return `${lines.join("\n")}\n`;
}

/** Introduces a bug by its symptom, cause and repair. The verbose form adds the published account. */
export function bugStory(bug: PublishedBug, paint: Paint, width: number, verbose: boolean): string {
  const rows = [
    ["Symptom", `${bug.symptom}.`],
    ["Cause", bug.cause],
    ["Repair", bug.repair],
    ["Published", verbose ? bug.happened : null],
    ["Model", bug.inference],
    ...bug.sources.map((source, at) => [at === 0 ? "Sources" : "", source]),
  ].filter((row): row is string[] => typeof row[1] === "string");
  return [paint.strong(`${bug.id}  ${bug.system}`), "", ...columns(rows, "", width), ""].join("\n");
}

export function runHeading(at: number, of: number, shows: string, paint: Paint, width: number): string {
  return `${hang("", `Run ${at} of ${of}: ${shows}`, width).map(paint.strong).join("\n")}\n`;
}

/** Returns a line that says whether a run matched its recorded result. After a mismatch, adds the run's command. */
export function runResult(
  { differences, command }: { readonly differences: readonly string[]; readonly command: string },
  verdict: string,
  paint: Paint,
): string {
  if (differences.length === 0) return `${paint.good("As recorded")}: ${verdict}\n`;
  return `${paint.bad("Differs from the recorded result")}: ${differences.join("; ")}\n${command}\n`;
}
