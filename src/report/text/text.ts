/**
 * The text report: a title, the counterexamples, and the summary with the verdict. The compact form is the default of
 * the command. The verbose form adds every parameter, every change in a trace, and a table of the properties.
 */

import { columns, hang, keepingWhole, listed, plural } from "../../base/text/layout.ts";
import { logLine } from "../../base/text/printable.ts";
import type { ToleratedStall } from "../../search/methods/simulation-result.ts";
import type { PropertyResult, SearchResult } from "../../search/result.ts";
import { judgementOf } from "../conclusion.ts";
import { inNotation } from "../notation.ts";
import type { Expected, RunInfo } from "../run-info.ts";
import { propertyVerdict, undecidedInWords } from "./coverage-text.ts";
import { tracesOf } from "./findings.ts";
import { findingBlocks, findingTableLines } from "./findings-text.ts";
import { valueTableLines } from "./size-text.ts";
import { sizeOfResult, tabledRows } from "./sizes-text.ts";
import { summaryLines } from "./summary-text.ts";
import { originOf } from "./trace-origin.ts";
import { causeLines, stateLines, type TextOptions, violationLines } from "./trace-text.ts";
import { suspicionBlocks } from "./unlimited-text.ts";
import { isError } from "./verdict-text.ts";

export type { TextOptions } from "./trace-text.ts";

/** Returns the whole report, ending with a line break. */
export function textReport(
  run: RunInfo,
  result: SearchResult,
  expected: Expected | null,
  options: TextOptions,
): string {
  const { actions, properties } = run.declared;
  const files = [...actions, ...properties, ...tracesOf(result)].map(({ location }) => location?.file ?? "");
  const paths = (run.advice ?? []).flatMap(({ path }) => path ?? []);
  return keepingWhole([run.file, ...paths, ...files], () => {
    const blocks = options.quiet ? [] : detailBlocks(run, result, options);
    if (result.findings?.length) blocks.push(findingTableLines(result.findings, options));
    if (options.written?.length) blocks.push(options.written.map(logLine));
    blocks.push(summaryLines(run, result, expected, options));
    return `${blocks.map((lines) => lines.join("\n")).join("\n\n")}\n`;
  });
}

function detailBlocks(run: RunInfo, result: SearchResult, options: TextOptions): string[][] {
  const hasTable = !options.compact && result.properties.length > 0 && originOf(result) !== "walk";
  const { census } = result;
  const hasValues = !options.compact && census !== undefined && result.simulation === undefined;
  return [
    ...openingBlocks(run, result, options),
    ...(result.noProgress ?? []).map((stall) => toleratedLines(stall, run, options)),
    ...(result.ruleWarnings ?? []).map((warning) => [
      options.paint.unsure("Warning, which does not fail the check:"),
      ...toleratedLines(warning, run, options),
    ]),
    ...undecidedBlocks(run, result, options.width),
    ...suspicionBlocks(result, options.width),
    ...findingBlocks(run, result, options),
    ...(hasTable ? [propertyLines(run, result, options)] : []),
    ...(hasValues
      ? [[options.paint.strong("Distinct values"), ...valueTableLines(census, options.width)]]
      : []),
    ...(options.coverage === true ? [actionLines(result, options)] : []),
  ];
}

/** Returns the title and the traces. The cause of a single failure is printed next to the verdict instead. */
function openingBlocks(run: RunInfo, result: SearchResult, options: TextOptions): string[][] {
  // The table of sizes has its own title.
  if (options.compact && tabledRows(run, result).length > 0) return [];
  const violations = result.findings === undefined ? result.violations : [];
  const isAlone = options.compact === true && violations.length === 1;
  const traces = violations.map((violation) => [
    ...violationLines(
      violation,
      run,
      { ...options, omitsCause: true, omitsHeadline: isAlone },
      originOf(result),
    ),
    ...(violations.length > 1 ? causeLines(violation, run, options) : []),
  ]);
  return isAlone
    ? [[...shortTitle(run, options), ...traces[0]]]
    : [titleLines(run, result, options), ...traces];
}

/** Names the spec, and the values that are neither defaults nor in the verdict. */
function shortTitle(
  { spec, file, parameters, atDefault = [], sizes }: RunInfo,
  { paint, width }: TextOptions,
): string[] {
  const reported = sizes?.rows.find(({ isReported }) => isReported);
  const inVerdict = reported && sizeOfResult(reported).length > 0 ? reported.label.split(", ") : [];
  const values = Object.entries(parameters)
    .filter(([name]) => name === "nodes" || !atDefault.includes(name))
    .map((entry) => entry.join("="))
    .filter((text) => !inVerdict.includes(text));
  return hang("", [spec, file, ...values].join("  "), width).map(paint.strong);
}

function undecidedBlocks(run: RunInfo, { stopped }: SearchResult, width: number): string[][] {
  return (stopped?.undecided ?? []).flatMap(({ property, bounds, steps, state }) => {
    if (steps === undefined) return [];
    const where = steps.length === 0 ? "in an initial state" : "after these steps";
    const title = `${property} still waits ${where}, and ${listed(bounds, "or")} refuses a fair action.`;
    const lines = steps.flatMap((text, at) => hang(`${`${at + 1}`.padStart(4)}  `, logLine(text), width));
    const values = state === undefined ? [] : inNotation(run, () => stateLines(state, run, width, "  "));
    return [
      [
        ...hang("", title, width),
        ...lines,
        ...(state === undefined ? [] : ["The state is then:", ...values]),
      ],
    ];
  });
}

function toleratedLines(stall: ToleratedStall, run: RunInfo, options: TextOptions): string[] {
  const values = Object.entries(stall.parameters).flatMap(([name, value]) =>
    value === run.parameters[name] ? [] : [`${name}=${value}`],
  );
  return [
    ...violationLines(stall.violation, run, options, "simulation"),
    "",
    ...(values.length === 0 ? [] : hang("", `This trace has ${values.join(", ")}.`, options.width)),
    "To repeat it as a failure:",
    stall.command,
  ];
}

/** Names the spec and its settings. If they need several lines, the compact form omits those with default values. */
function titleLines(run: RunInfo, result: SearchResult, { paint, width, compact }: TextOptions): string[] {
  const symmetry = result.symmetry.length > 0 ? [`symmetry of ${result.symmetry.join(", ")}`] : [];
  if (symmetry.length === 0 && judgementOf(result).isComplete) symmetry.push("no symmetry");
  const settings = (names: readonly string[], ...more: string[]): string[] => {
    const texts = [...names.map((name) => `${name}=${run.parameters[name]}`), ...more, ...symmetry];
    // `hang` prints a no-break space as a space, and does not break the line there.
    return texts.length === 0
      ? []
      : hang("  ", texts.map((text) => text.replaceAll(" ", "\u00a0")).join("  "), width);
  };
  const title = paint.strong(logLine(`${run.spec}  ${run.file}`));
  const all = Object.keys(run.parameters);
  const hidden = all.filter((name) => name !== "nodes" && run.atDefault?.includes(name));
  if (!compact || settings(all).length <= 1 || hidden.length === 0) return [title, ...settings(all)];
  const shown = all.filter((name) => !hidden.includes(name));
  return [title, ...settings(shown, shown.length === 0 ? "(all parameters: default)" : "(others: default)")];
}

/** Lists the properties with their verdicts. After a violation, undecided properties are only counted. */
function propertyLines(run: RunInfo, result: SearchResult, { paint, width }: TextOptions): string[] {
  const steps = new Map(result.reached.map(({ property, steps }) => [property, steps]));
  const { sawAll } = judgementOf(result);
  const threw = new Set(result.violations.filter(isError).map((violation) => violation.property));
  const shown = result.violations.length === 0 ? result.properties : result.properties.filter(isDecided);
  const rows = shown.map((property) => [
    property.name,
    property.role ??
      (property.isInitial ? "initial states only" : property.kind.replace("step", "step property")),
    threw.has(property.name) ? "THREW" : propertyVerdict(property, steps.get(property.name) ?? null, sawAll),
  ]);
  const more = undecidedInWords(run, result).flatMap((text) => hang("  ", text, width));
  return [paint.strong("Properties"), ...columns(rows, "  ", width), ...more];
}

/** Lists the coverage of each action. Like TLC's coverage, but it counts states rather than expressions. */
function actionLines({ coverage, reduce, effort }: SearchResult, { paint, width }: TextOptions): string[] {
  const rows = Object.entries(coverage.actions).map(([name, { enabled, generated }]) =>
    reduce?.applied
      ? [name, enabled === 0 && !effort?.actions.includes(name) ? "never taken" : "taken"]
      : [name, `enabled in ${plural(enabled, "state")}`, `${plural(generated, "step")}`],
  );
  return [paint.strong("Actions"), ...columns(rows, "  ", width)];
}

function isDecided({ verdict }: PropertyResult): boolean {
  return verdict !== "undecided" && verdict !== "not-checked";
}
