/** The tables of docs/SPECS.md and docs/PERFORMANCE.md, made from the manifest and from what specs and bugs say of themselves. */

import bugs from "../specs/bugs/index.ts";
import manifest from "../specs/manifest.ts";
import patterns from "../specs/patterns/index.ts";
import patternChecks from "../specs/patterns/manifest.ts";
import type { Spec } from "../src/spec/define-spec.ts";

/** Patterns have a table of their own. */
const rows = manifest.filter((row) => !patternChecks.includes(row));

function table(header: readonly string[], lines: readonly (readonly string[])[]): string {
  const cells = (line: readonly string[]): string =>
    `| ${line.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |\n`;
  return cells(header) + cells(header.map(() => "---")) + lines.map(cells).join("");
}

/** A row for each spec of the manifest, with its summary. */
export async function specTable(): Promise<string> {
  const isClassic = (file: string): boolean => file.startsWith("classic/");
  // The reports are variants of one spec, and the table of published bugs lists them.
  const files = [...new Set(rows.map((row) => row.spec))]
    .filter((file) => !file.startsWith("raft/reports/"))
    .sort((a, b) => +isClassic(a) - +isClassic(b));
  const lines = files.map(async (file) => {
    const { href } = new URL(`../specs/${file}`, import.meta.url);
    const { default: spec } = (await import(/* @vite-ignore */ href)) as { default: Spec };
    return [`[${spec.name}](../specs/${file})`, spec.summary];
  });
  return table(["spec", "summary"], await Promise.all(lines));
}

/** A row for each pattern, with its symptom. */
export function patternTable(): string {
  const lines = patterns.map(({ id, spec, symptom }) => [symptom, `[${id}](../specs/${spec})`]);
  return table(["symptom", "pattern"], lines);
}

/** A row for each published bug, with its system and symptom. */
export function publishedTable(): string {
  const lines = bugs.map(({ id, system, symptom }) => [id, system, symptom]);
  return table(["id", "system", "symptom"], lines);
}

/** A row for each bug with published figures of another checker, beside the figures of the bug's first run. */
export function bugTimeTable(): string {
  const lines = bugs.flatMap(({ id, runs, elsewhere }) => {
    if (elsewhere === undefined) return [];
    const { steps, seconds } = runs[0]!;
    const published = `${elsewhere.steps} steps, ${elsewhere.seconds} s`;
    return [[`[${id}](../specs/bugs/${id}.ts)`, String(steps ?? ""), String(seconds), published]];
  });
  return table(["bug", "steps", "seconds", "published"], lines);
}
