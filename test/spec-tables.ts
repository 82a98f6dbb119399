/** The tables of docs/SPECS.md and docs/PERFORMANCE.md, made from the manifest and from what specs and bugs say of themselves. */

import bugs from "../specs/bugs/index.ts";
import manifest from "../specs/manifest.ts";
import patterns from "../specs/patterns/index.ts";
import patternChecks from "../specs/patterns/manifest.ts";
import type { RecordedCheck } from "../src/cli/ci/config.ts";
import type { Spec } from "../src/spec/define-spec.ts";

/** Patterns have a table of their own. */
const rows = manifest.filter((row) => !patternChecks.includes(row));

const grouped = (count: number): string => String(count).replace(/\B(?=(\d{3})+(?!\d))/g, ",");

function table(header: readonly string[], lines: readonly (readonly string[])[]): string {
  const cells = (line: readonly string[]): string =>
    `| ${line.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |\n`;
  return cells(header) + cells(header.map(() => "---")) + lines.map(cells).join("");
}

/** A row for each spec: what it is, where it comes from, its largest recorded row, and how many there are. */
export async function specTable(): Promise<string> {
  const isClassic = (file: string): boolean => file.startsWith("classic/");
  // The reports are variants of one spec, and the table of published bugs lists them.
  const files = [...new Set(rows.map((row) => row.spec))]
    .filter((file) => !file.startsWith("raft/reports/"))
    .sort((a, b) => +isClassic(a) - +isClassic(b));
  const lines = files.map(async (file) => {
    const { href } = new URL(`../specs/${file}`, import.meta.url);
    const { default: spec } = (await import(/* @vite-ignore */ href)) as { default: Spec };
    const recorded = rows.filter((row) => row.spec === file);
    const sizeOf = ({ counts }: RecordedCheck): number => counts?.distinct ?? 0;
    const largest = recorded.reduce((a, b) => (sizeOf(b) > sizeOf(a) ? b : a));
    const { distinct, generated, depth } = largest.counts ?? {};
    return [
      `[${spec.name}](../specs/${file})`,
      spec.summary,
      spec.source,
      distinct === undefined ? "" : grouped(distinct),
      generated === undefined ? "" : grouped(generated),
      String(depth ?? ""),
      settingsOf(largest),
      String(recorded.length),
    ];
  });
  const header = ["spec", "what", "after", "distinct", "generated", "steps", "with", "rows"];
  return table(header, await Promise.all(lines));
}

/** A row for each pattern: its headline, and the length of its shortest trace. */
export function patternTable(): string {
  const lines = patterns.map(({ id, spec, symptom, cause, remedy, runs }) => [
    symptom,
    cause,
    remedy,
    `[${id}](../specs/${spec})`,
    String(runs[0]!.steps),
  ]);
  return table(["symptom", "cause", "remedy", "pattern", "steps"], lines);
}

/** A row for each published bug: what was seen, and what the run that shows it best finds. */
export function publishedTable(): string {
  const lines = bugs.map(({ id, system, symptom, runs }) => {
    const { expect, steps } = runs[0]!;
    return [linkTo(id), system, symptom, expect.replace(/^violated:/, ""), String(steps ?? "")];
  });
  return table(["bug", "system", "what was seen", "what fails", "steps"], lines);
}

/** How long the same runs take, beside what others have published; those of a second at most in one row. */
export function bugTimeTable(): string {
  const timed = bugs.map(({ id, runs, elsewhere }) => ({ id, ...runs[0]!, elsewhere }));
  const isTold = ({ seconds, elsewhere }: (typeof timed)[number]): boolean =>
    seconds > 1 || elsewhere !== undefined;
  const lines = timed
    .filter(isTold)
    .map(({ id, steps, seconds, elsewhere }) => [
      linkTo(id),
      String(steps ?? ""),
      String(seconds),
      elsewhere === undefined ? "" : `${elsewhere.steps} steps, ${elsewhere.seconds} s`,
    ]);
  return table(["bug", "steps", "seconds", "published"], [...lines, ["each of the others", "", "1", ""]]);
}

const linkTo = (bug: string): string => `[${bug}](../specs/bugs/${bug}.ts)`;

/** A row for each recorded counterexample. */
export function bugTable(): string {
  const lines = rows
    .filter(({ counts }) => counts?.traceLength !== undefined)
    .map((row) => [
      row.spec.replace(/\.ts$/, "").replace(/^classic\//, ""),
      settingsOf(row),
      (row.expect ?? "").replace(/^violated:/, ""),
      String(row.counts?.traceLength),
    ]);
  return lines.length === 0 ? "" : table(["spec", "with", "what fails", "steps"], lines);
}

function settingsOf({ parameters: given = {}, symmetry }: RecordedCheck): string {
  const parameters = Object.entries(given).map(([name, value]) => `${name}=${value}`);
  return [...parameters, ...(symmetry === false ? ["no symmetry"] : [])].join(", ") || "the defaults";
}
