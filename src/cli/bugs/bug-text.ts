/** Formats published bugs and patterns: the tables of `dscheck bugs`, and the text of `dscheck reproduce`. */
import { columns, hang, plural, truncated } from "../../base/text/layout.ts";
import type { Paint } from "../../report/text/style.ts";
import type { Pattern } from "./patterns.ts";
import { type BugKind, type BugRun, mainRuns, type PublishedBug } from "./registry.ts";

const KINDS: Readonly<Record<BugKind, string>> = {
  protocol: "a search of the whole protocol finds the bug",
  automaton: "a small automaton has only the steps around the mistake",
  assumed: "the model assumes a cause that no source confirms",
};

const kindInWords = (kind: BugKind): string => `${kind}: ${KINDS[kind]}`;

/** Returns what a run violates, or null. A run with an empty `properties` can only violate an action's assertion. */
function propertyOf({ expect, properties }: BugRun): string | null {
  const name = /^violated:(.+)$/.exec(expect)?.[1] ?? null;
  return properties?.length === 0 ? `an assertion in ${name}` : name;
}

/** Returns the time of the runs, and one second for starting dscheck. */
const secondsOf = (runs: readonly BugRun[]): number => runs.reduce((sum, { seconds }) => sum + seconds, 1);

/** Prints one line for each id, and shortens its text to fit. */
export function indexTable(
  rows: readonly (readonly [id: string, text: string])[],
  paint: Paint,
  width: number,
): string {
  const start = Math.max(...rows.map(([id]) => id.length)) + 2;
  return rows
    .map(([id, text]) => `${paint.strong(id.padEnd(start))}${truncated(text, width - start)}\n`)
    .join("");
}

/** Prints one line for each bug, and explains the kinds below the table. */
export function bugIndex(bugs: readonly PublishedBug[], paint: Paint, width: number): string {
  const kindWidth = Math.max(...Object.keys(KINDS).map((kind) => kind.length));
  const rows = bugs.map(
    ({ id, kind = "", system, symptom }) => [id, `${kind.padEnd(kindWidth)}  ${system}: ${symptom}`] as const,
  );
  return `${indexTable(rows, paint, width)}\n${columns(Object.entries(KINDS), "", width).join("\n")}\n`;
}

export function bugTable(bugs: readonly PublishedBug[], paint: Paint, width: number): string {
  const systemWidth = Math.max(...bugs.map(({ system }) => system.length));
  const idWidth = Math.max(...bugs.map(({ id }) => id.length));
  const indent = " ".repeat(idWidth + systemWidth + 4);
  const lines = bugs.flatMap(({ id, system, kind, symptom, runs }) => {
    const [first = "", ...more] = hang(indent, symptom, width);
    const firstRun = runs[0]!;
    const property = propertyOf(firstRun);
    const steps = plural(firstRun.steps ?? 0, "step");
    const shown = property === null ? "all properties hold" : `${property}, ${steps}`;
    const [seconds, ofAll] = [secondsOf(mainRuns(runs)), secondsOf(runs)];
    const time = `${seconds} s${ofAll > seconds ? `, or ${ofAll} s with --all` : ""}`;
    return [
      `${paint.strong(id.padEnd(idWidth))}  ${system.padEnd(systemWidth)}  ${first.slice(indent.length)}`,
      ...more,
      ...(kind === undefined ? [] : hang(indent, kindInWords(kind), width).map(paint.faint)),
      ...hang(indent, `${shown}; ${time}`, width).map(paint.faint),
    ];
  });
  return `${lines.join("\n")}\n`;
}

/** Introduces a bug by its symptom, cause and repair. The verbose form adds the published account. */
export function bugStory(
  bug: Omit<PublishedBug, "runs">,
  paint: Paint,
  width: number,
  verbose: boolean,
): string {
  const rows = [
    ["Symptom", `${bug.symptom}.`],
    ["Cause", bug.cause],
    ["Repair", bug.repair],
    ["Published", verbose ? bug.happened : null],
    ["Kind", bug.kind && kindInWords(bug.kind)],
    ["Model", bug.inference],
    ["Trace", bug.whyNoSymptom],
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

/** Stands in the place of the repair's verdict. */
export function uncheckedRepair(why: string, paint: Paint, width: number): string {
  return `${paint.strong("The repair is not checked")}\n${hang("", why, width).join("\n")}\n`;
}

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
