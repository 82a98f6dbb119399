/** Documents of all checks of a configuration together: JUnit, SARIF, annotations, a summary. */

import { type Annotation, annotationLine, annotationsOf } from "../../report/formats/github.ts";
import type { ReportInput } from "../../report/formats/kinds.ts";
import { markdownReport } from "../../report/formats/markdown.ts";
import {
  blocksWithin,
  bytesOf,
  cutPage,
  rowsWithin,
  SUMMARY_BYTES_MAX,
  WHY_LEFT_OUT,
} from "../../report/formats/page-size.ts";
import { categoryId, sarifReport } from "../../report/formats/sarif.ts";
import { duration, grouped, plural } from "../../report/layout.ts";
import { repositoryPath } from "../../report/source-root.ts";
import { type CiRow, isUnfinished } from "./ci-text.ts";

export async function ciJunit(rows: readonly CiRow[]): Promise<string> {
  const { junitDocument } = await import("../../report/formats/junit.ts");
  const notRun = rows.flatMap(({ input, name, why }) =>
    input === null ? [{ name, message: why ?? "" }] : [],
  );
  return junitDocument(inputsOf(rows), notRun);
}

function inputsOf(rows: readonly CiRow[]): ReportInput[] {
  return rows.flatMap(({ input }) => (input === null ? [] : [input]));
}

// --- SARIF -----------------------------------------------------------------------------------------

interface SarifRule {
  readonly id: string;
}

interface SarifResult {
  readonly ruleId: string;
  readonly ruleIndex?: number;
  readonly message: object;
  readonly locations: readonly object[];
  readonly suppressions?: readonly object[];
}

interface SarifRun {
  readonly tool: { readonly driver: { readonly rules: readonly SarifRule[] } };
  readonly invocations: readonly object[];
  readonly results: readonly SarifResult[];
  readonly properties?: object;
}

interface SarifDocument {
  readonly runs: readonly [SarifRun];
}

/**
 * Returns a SARIF document with one run for all checks: GitHub takes 20 runs in a document, and refuses two of the same
 * category. A failure that the configuration expects is no finding. It is left out, because a viewer may not know
 * suppressions. If several checks find the same thing at one place, in the same words, that is one finding.
 *
 * An upload replaces the last one of its category. Without a `category` each configuration has its own.
 */
export function ciSarif(rows: readonly CiRow[], config: string, category = ""): string | null {
  const inputs = inputsOf(rows);
  const documents = inputs.map((input) => JSON.parse(sarifReport(input, "spec")) as SarifDocument);
  const [first] = documents;
  if (first === undefined) return null;
  const runs = documents.map((document) => document.runs[0]);
  const rules = firstOfEach(
    runs.flatMap((run) => run.tool.driver.rules),
    ({ id }) => id,
  );
  const findings = runs
    .flatMap((run) => run.results)
    .filter(({ suppressions }) => suppressions === undefined);
  const results = firstOfEach(findings, ({ ruleId, message, locations }) =>
    JSON.stringify([ruleId, message, locations]),
  ).map((result) => ({ ...result, ruleIndex: rules.findIndex(({ id }) => id === result.ruleId) }));
  const { properties: _properties, ...run } = first.runs[0];
  const combined = {
    ...run,
    tool: { driver: { ...run.tool.driver, rules } },
    automationDetails: {
      id: categoryId(category || categoryOf(repositoryPath(config, inputs[0]?.sourceRoot))),
      description: { text: `All checks of ${config}` },
    },
    invocations: runs.flatMap((one) => one.invocations),
    results,
  };
  return `${JSON.stringify({ ...first, runs: [combined] }, null, 2)}\n`;
}

/**
 * Returns the category of a configuration. If it is the only one of a repository, in its usual place, it needs no name.
 */
function categoryOf(config: string): string {
  return /^dscheck\.config\.\w+$/.test(config) ? "dscheck/ci" : `dscheck/ci/${config}`;
}

function firstOfEach<T>(items: readonly T[], keyOf: (item: T) => string): T[] {
  const firsts = new Map<string, T>();
  for (const item of items) if (!firsts.has(keyOf(item))) firsts.set(keyOf(item), item);
  return [...firsts.values()];
}

// --- annotations -----------------------------------------------------------------------------------

const LEVELS = ["error", "warning", "notice"] as const;

/**
 * Returns the annotations, errors first, because GitHub shows ten of a kind. Checks that are as expected get only those
 * of warnings. If several checks say the same of a spec, that is one line.
 */
export function ciAnnotations(rows: readonly CiRow[]): string {
  const told = new Map<string, { readonly first: Annotation; others: number }>();
  for (const one of rows.flatMap(annotationsOfRow)) {
    const key = annotationLine({ ...one, command: null });
    const same = told.get(key);
    if (same === undefined) told.set(key, { first: one, others: 0 });
    else same.others++;
  }
  return LEVELS.flatMap((level) => [...told.values()].filter(({ first }) => first.level === level))
    .map(({ first, others }) => `${annotationLine(first, others)}\n`)
    .join("");
}

function annotationsOfRow(row: CiRow): Annotation[] {
  const { input, good, name, at, unusedAllowances, differences } = row;
  if (input === null) return [];
  const { sourceRoot } = input;
  if (isUnfinished(row))
    return [
      {
        level: "error",
        place: at,
        title: `${name} is unfinished`,
        message: differences.join("\n"),
        command: null,
        sourceRoot,
      },
    ];
  return [
    ...annotationsOf(input).filter(({ level }) => good === false || level === "warning"),
    ...unusedAllowances.map(
      (message): Annotation => ({
        level: "warning",
        place: at,
        title: name,
        message,
        command: null,
        sourceRoot,
      }),
    ),
  ];
}

// --- summary ---------------------------------------------------------------------------------------

/** Returns a table of all checks, then each failed check with as much of its trace as there is room for. */
export function ciMarkdown(rows: readonly CiRow[], end: string, bytesMax = SUMMARY_BYTES_MAX): string {
  const listed = rowsWithin(rows, bytesMax / 4, tableRow, ({ good }) => good === false);
  const table = [
    `# dscheck: ${end}`,
    "",
    "| | Check | Verdict | States | Time |",
    "| --- | --- | --- | ---: | ---: |",
    ...listed.map(tableRow),
    ...leftOut(rows.length - listed.length, "more check"),
    ...rows.flatMap(({ place, unusedAllowances }) =>
      unusedAllowances.flatMap((text) => ["", escaped(`${place}: ${text}`)]),
    ),
  ].join("\n");
  const failed = rows.filter((row) => row.good === false && row.input !== null);
  const told = blocksWithin(failed, bytesMax - bytesOf(table) - 1_000, ({ input, differences }, share) => {
    const why = differences.map((text) => `- ${escaped(text)}`).join("\n");
    return `${why}\n\n${markdownReport(input!, share - bytesOf(why) - 2).trimEnd()}`;
  });
  const others = leftOut(failed.length - told.length, "more failed check");
  return cutPage(`${[table, ...told, ...others.slice(1)].join("\n\n")}\n`, bytesMax);
}

/** Returns the lines that say how many were left out. The first is empty. */
function leftOut(count: number, what: string): string[] {
  if (count === 0) return [];
  return ["", `${plural(count, what)} ${count === 1 ? "is" : "are"} left out here, ${WHY_LEFT_OUT}.`];
}

function tableRow(row: CiRow): string {
  const { good, name, input, why, cached, changed } = row;
  const since = changed === false ? ", unchanged" : "";
  const cells =
    input === null
      ? ["not run", escaped(name), escaped(why ?? ""), "", ""]
      : [
          good ? "ok" : isUnfinished(row) ? "unfinished" : "**FAILED**",
          escaped(name),
          `${escaped(input.result.verdict)}${since}`,
          grouped(input.result.states.distinct),
          cached ? "cached" : duration(input.result.seconds),
        ];
  return `| ${cells.join(" | ")} |`;
}

/** Writes every character that has a meaning in Markdown or HTML by its number, so that it has none. */
function escaped(text: string): string {
  return text
    .replaceAll(/\s+/g, " ")
    .replaceAll(/[&<>|`*_[\]~#@\\$!]/g, (char) => `&#${char.charCodeAt(0)};`);
}
