/** Formats the result of `dscheck diff`. Differences come first, and the verdict last. Everything unchanged takes one line. */

import { columns, duration, grouped, hang, plural } from "../../base/text/layout.ts";
import type {
  ActionChange,
  BoundChange,
  DiffInput,
  DiffReport,
  ParameterChange,
  PropertyChange,
  VersionInput,
} from "../../changes/diff/behaviour-diff.ts";
import type { CodeChanges } from "../../changes/diff/declared-texts.ts";
import type { TraceStep } from "../../engine/step/trace.ts";
import { scenarioOf } from "../../report/claim.ts";
import { type Conclusion, conclusionOf } from "../../report/conclusion.ts";
import { doubtsWithFailure } from "../../report/doubts.ts";
import { cutPage, SUMMARY_BYTES_MAX } from "../../report/formats/page-size.ts";
import { doubtLines } from "../../report/text/doubts-text.ts";
import type { Paint } from "../../report/text/style.ts";
import { paintFor } from "../../report/text/style.ts";
import { violationLines } from "../../report/text/trace-text.ts";
import type { PropertyVerdict } from "../../search/result.ts";

/** If one version cannot take a step, the text lists at most this many steps that it can take instead. */
const INSTEAD_MAX = 8;

export function behaviourDiffText(input: DiffInput, report: DiffReport, paint: Paint, width: number): string {
  const colour = report.same === null ? paint.unsure : report.same ? paint.good : paint.bad;
  const blocks = [[paint.strong(titleOf(input)), ...hang("  ", settingsOf(input), width)]];
  const changes = changeGroups(input, report);
  if (changes.length > 0) blocks.push(changes.flatMap((group) => groupLines(group, width)));
  for (const side of ["new", "old"] as const) {
    const lines = behaviourLines(input, side, paint, width);
    if (lines.length > 0) blocks.push(lines);
  }
  blocks.push([...lastLines(input, report, width), ...doubtLines(report, { paint, width })]);
  blocks.push(hang("", verdictOf(input, report), width).map(colour));
  return `${blocks.map((lines) => lines.join("\n")).join("\n\n")}\n`;
}

function titleOf({ old, new: now }: DiffInput): string {
  const name = old.run.spec === now.run.spec ? now.run.spec : `${old.run.spec} -> ${now.run.spec}`;
  return `${name}  ${old.name} -> ${now.name}`;
}

function settingsOf({ given, observe }: DiffInput): string {
  return [...given, `observed: ${observe.join(", ")}`].join("  ");
}

function verdictOf(input: DiffInput, { same, changes, behaviours }: DiffReport): string {
  const { newNotOld, oldNotNew } = behaviours;
  const undecided = undecidedOf(input, { newNotOld, oldNotNew });
  if (same === true) {
    const pairs = grouped(newNotOld.pairs + oldNotNew.pairs);
    return `SAME: the same verdicts, and the same behaviours within these bounds (${pairs} state pairs explored).`;
  }
  const open = undecided.length === 0 ? "" : ` Undecided: ${undecided.join("; ")}.`;
  if (same === null) return `UNDECIDED: the comparison stopped at a limit, with no difference so far.${open}`;
  const parts: string[] = [];
  if (newNotOld.outcome === "found") parts.push("the new version has behaviours that the old version lacks");
  if (oldNotNew.outcome === "found") parts.push("the old version has behaviours that the new version lacks");
  if (parts.length === 0 && undecided.length === 0)
    parts.push("the same behaviours, but not the same verdicts");
  else if (changes.verdict !== null || changes.properties.length > 0 || changes.failures.length > 0)
    parts.push("verdicts differ");
  return `DIFFERENT: ${parts.join("; ")}.${open}`;
}

/** Returns a phrase for each question that was left undecided, with the limit that stopped it. */
function undecidedOf(
  { old, new: now, limits }: DiffInput,
  { newNotOld, oldNotNew }: DiffReport["behaviours"],
): string[] {
  const at = { "max-pairs": limits.pairs, "max-states": limits.states };
  const texts: string[] = [];
  for (const [side, other, { outcome, limit }] of [
    ["new", "old", newNotOld] as const,
    ["old", "new", oldNotNew] as const,
  ])
    if (outcome === "undecided" && limit !== null)
      texts.push(
        `whether the ${side} version has behaviours that the ${other} version lacks (stopped at --${limit} ${grouped(at[limit])})`,
      );
  for (const [side, { result }] of [["old", old] as const, ["new", now] as const])
    if (result.stopped !== null)
      texts.push(`the verdict of the ${side} version (${result.stopped.message.split(":", 1)[0]})`);
  return texts;
}

/** The changes in one category, such as "Actions". `what` names the changed item; "" in a category like "Verdict". */
interface ChangeGroup {
  readonly label: string;
  readonly rows: readonly (readonly [what: string, how: string])[];
}

function changeGroups({ old, new: now }: DiffInput, { changes }: DiffReport): ChangeGroup[] {
  const { verdict } = changes;
  const counts = countChanges(["generated", "distinct", "depth"], old.result.states, now.result.states);
  const [before, after] = [old, now].map(({ run, result }) => VERDICTS[conclusionOf(run, result).label]);
  const groups: ChangeGroup[] = [
    {
      label: "Verdict",
      rows: verdict === null ? [] : [["", `${before} -> ${after}`]],
    },
    {
      label: "Failures",
      rows: changes.failures.map(({ name, change }) => [
        signed(change, name),
        change === "added" ? "new" : "no longer occurs",
      ]),
    },
    { label: "Properties", rows: changes.properties.map(propertyRow) },
    { label: "Actions", rows: changes.actions.map(actionRow) },
    { label: "Parameters", rows: changes.parameters.map(parameterRow) },
    { label: "Bounds", rows: changes.bounds.map(boundRow) },
    { label: "States", rows: counts === "" ? [] : [["", counts]] },
    { label: "Code", rows: changes.code.differs ? [["", codeText(changes.code)]] : [] },
  ];
  return groups.filter(({ rows }) => rows.length > 0);
}

/** How many changed functions the text names. The JSON document lists them all. */
const FUNCTIONS_MAX = 20;

/** Lists the functions whose source differs. The verdicts alone would not show that a property was weakened. */
function codeText({ functions }: CodeChanges): string {
  if (functions.length === 0) return "changed, but not in any action, property or helper function";
  const listed = functions.slice(0, FUNCTIONS_MAX).map(({ kind, name, change }) => {
    const what = kind === name ? kind : `${kind} ${name}`;
    return change === "text" ? what : `${what} (${change})`;
  });
  const more = functions.length - listed.length;
  return `differs in ${listed.join(", ")}${more > 0 ? ` and ${more} more` : ""}`;
}

function groupLines({ label, rows }: ChangeGroup, width: number): string[] {
  const indent = " ".repeat(12);
  const lines = columns(
    rows.map(([what, how]) => (what === "" ? [how] : [what, how])),
    indent,
    width,
  );
  return lines.map((line, at) => (at === 0 ? label.padEnd(indent.length) + line.slice(indent.length) : line));
}

export const VERDICTS: Readonly<Record<Conclusion["label"], string>> = {
  counted: "counted",
  holds: "holds",
  "in-doubt": "in doubt",
  "holds-within": "holds within bounds",
  violated: "VIOLATED",
  deadlock: "DEADLOCK",
  "no-progress": "NO PROGRESS",
  unreached: "UNREACHED",
  stopped: "stopped",
  failed: "FAILED",
};

function signed(change: "added" | "removed", name: string): string {
  return `${change === "added" ? "+" : "-"} ${name}`;
}

function propertyRow({ name, change, ...of }: PropertyChange): [string, string] {
  const before = of.old === null ? "" : propertyVerdict(of.old, of.oldSteps);
  const after = of.new === null ? "" : propertyVerdict(of.new, of.newSteps);
  if (change === "added") return [signed(change, name), after];
  if (change === "removed") return [signed(change, name), `was: ${before}`];
  return [name, `${before} -> ${after}`];
}

function propertyVerdict(verdict: PropertyVerdict, steps: number | null): string {
  const when = steps === null ? "" : ` in ${plural(steps, "step")}`;
  const words: Partial<Record<PropertyVerdict, string>> = {
    violated: `VIOLATED${when}`,
    reached: `reached${when}`,
    unreached: "NOT REACHED",
    vacuous: "VACUOUS (its premise is never true)",
    "not-checked": "not checked",
  };
  return words[verdict] ?? verdict;
}

function actionRow({ name, change, ...of }: ActionChange): [string, string] {
  const alone = of.old ?? of.new!;
  const counts = `enabled in ${plural(alone.enabled, "state")}, ${plural(alone.generated, "step")} generated`;
  if (change === "added") return [signed(change, name), alone.enabled === 0 ? "NEVER ENABLED" : counts];
  if (change === "removed")
    return [signed(change, name), `was: ${alone.enabled === 0 ? "never enabled" : counts}`];
  const [before, after] = [of.old!, of.new!];
  if (change === "never-enabled") return [name, `NEVER ENABLED (was: in ${plural(before.enabled, "state")})`];
  return [name, countChanges(["enabled", "generated"], before, after)];
}

function countChanges<Key extends string>(
  keys: Key[],
  before: Record<Key, number>,
  after: Record<Key, number>,
): string {
  const changed = keys.filter((key) => before[key] !== after[key]);
  return changed.map((key) => `${key} ${grouped(before[key])} -> ${grouped(after[key])}`).join(", ");
}

function parameterRow({ name, ...of }: ParameterChange): [string, string] {
  if (of.old === null) return [signed("added", name), `${of.new!.value}`];
  if (of.new === null) return [signed("removed", name), `was: ${of.old.value}`];
  const defaults =
    of.old.default === of.new.default ? "" : `default ${of.old.default} -> ${of.new.default}; `;
  const values =
    of.old.value === of.new.value
      ? `both versions were checked with ${of.new.value}`
      : `checked with ${of.old.value} (old) and ${of.new.value} (new)`;
  return [name, `${defaults}${values}`];
}

function boundRow({ name, ...of }: BoundChange): [string, string] {
  const text = (bound: NonNullable<BoundChange["old"]>): string =>
    `${bound.limit === null ? bound.kind : grouped(bound.limit)}${bound.hit ? " (reached)" : ""}`;
  if (of.old === null) return [signed("added", name), text(of.new!)];
  if (of.new === null) return [signed("removed", name), `was: ${text(of.old)}`];
  return [name, `${text(of.old)} -> ${text(of.new)}`];
}

/** Formats a behaviour that only `side` has. If none was found, returns a one-sentence remark or nothing. */
function behaviourLines(input: DiffInput, side: "old" | "new", paint: Paint, width: number): string[] {
  const { undecided, difference } = side === "new" ? input.gained : input.lost;
  const other = side === "new" ? "old" : "new";
  if (difference === null) {
    const both = input.gained.difference === null && input.lost.difference === null;
    if (both || undecided !== null) return [];
    return hang("", `Within the bounds, every ${side} behaviour is also in the ${other} version.`, width);
  }
  const { word, instead, isShortest, trace } = difference;
  const caveat = ` (--max-states ${grouped(input.limits.states)} was reached, so a shorter behaviour may exist)`;
  const which = `behaviour that only the ${side} version has`;
  const title = isShortest ? `A shortest ${which}:` : `A ${which}${caveat}:`;
  const lines = hang("", title, width).map(paint.strong);
  lines.push("", ...traceLines(trace, input[side], paint, width), "");
  const last = word[word.length - 1];
  const isHidden = trace.slice(1).some((step) => !step.relevant);
  if (isHidden && word.length > 1)
    lines.push(...hang("", `Observed in both versions: ${word.slice(0, -1).join(" | ")}`, width));
  lines.push(...hang("", `The ${side} version continues with: ${last}`, width).map(paint.strong));
  const listed = instead.slice(0, INSTEAD_MAX).join(" | ");
  const more = instead.length - INSTEAD_MAX;
  lines.push(
    ...hang(
      "",
      instead.length === 0
        ? `The ${other} version cannot take this step; it has no observed step at this point.`
        : `The ${other} version cannot take this step; it can continue with: ${listed}${more > 0 ? ` | and ${more} more` : ""}`,
      width,
    ),
  );
  return lines;
}

export function traceLines(
  trace: readonly TraceStep[],
  { run }: Pick<VersionInput, "run">,
  paint: Paint,
  width: number,
): string[] {
  const isHidden = trace.slice(1).some((step) => !step.relevant);
  const shown = isHidden ? trace : trace.map((step) => ({ ...step, relevant: false }));
  const options = { paint, width, fullStates: false };
  const lines = violationLines(scenarioOf(shown), run, options, "replay");
  // Drop the headline and the legend, which are written for a counterexample.
  const steps = lines.slice(lines.indexOf("", 2) + 1);
  const isMarked = isHidden && trace.slice(1).some((step) => step.relevant);
  const legend = isMarked ? [paint.faint("Only the steps marked * are compared."), ""] : [];
  return [...legend, ...steps];
}

function lastLines(input: DiffInput, { changes }: DiffReport, width: number): string[] {
  const { old, observe, seconds } = input;
  const same = (
    [
      // Say "verdicts of" and "counts of", because an unchanged result does not mean unchanged code.
      ["verdicts of ", "property", old.result.properties.length, changes.properties],
      ["counts of ", "action", Object.keys(old.result.coverage.actions).length, changes.actions],
      ["", "parameter", Object.keys(old.run.parameters).length, changes.parameters],
      ["", "bound", old.result.bounds.length, changes.bounds],
    ] as const
  ).flatMap(([what, noun, all, changed]) => {
    const count = all - changed.filter(({ old }) => old !== null).length;
    return count > 0 ? what + plural(count, noun).replace(/ys$/, "ies") : [];
  });
  const explored = (["old", "new"] as const).map((side) => {
    const { states, steps, isComplete } = input[side].behaviours;
    return `${side} ${isComplete ? "" : "(incomplete) "}${plural(states, "state")}, ${plural(steps, "step")}`;
  });
  const pairs = grouped(input.gained.pairs + input.lost.pairs);
  const groups: [string, string][] = [
    ["Unchanged", same.length === 0 ? "nothing" : same.join(", ")],
    ["Explored", `${explored.join("; ")}; ${pairs} state pairs; symmetry not used; ${duration(seconds)}`],
  ];
  if (!observe.includes("ends")) groups.push(["Ignored", "termination (to compare it, add --observe ends)"]);
  return groups.flatMap(([label, how]) => groupLines({ label, rows: [["", how]] }, width));
}

/** Formats the result as Markdown, for a pull request comment or a CI job summary. */
export function behaviourDiffMarkdown(input: DiffInput, report: DiffReport): string {
  const rows = changeGroups(input, report).flatMap(({ label, rows }) =>
    rows.map((row, at) => [at === 0 ? label : "", ...row]),
  );
  const table =
    rows.length === 0
      ? []
      : ["| | | |", "|---|---|---|", ...rows.map((row) => `| ${row.map(escaped).join(" | ")} |`), ""];
  const behaviours = (["new", "old"] as const).flatMap((side) => {
    const lines = behaviourLines(input, side, paintFor(false), 100);
    const isTrace = (side === "new" ? input.gained : input.lost).difference !== null;
    return isTrace ? ["```text", ...lines, "```", ""] : lines.length === 0 ? [] : [lines.join(" "), ""];
  });
  const lines = [
    `### ${escaped(titleOf(input))}`,
    "",
    `**${escaped(verdictOf(input, report))}**`,
    "",
    ...doubtsWithFailure(report).flatMap(({ label, text }) => [`${label}: ${escaped(text)}`, ""]),
    ...table,
    ...behaviours,
    `<sub>${escaped(settingsOf(input))}; dscheck ${report.dscheck}</sub>`,
  ];
  return cutPage(`${lines.join("\n")}\n`, SUMMARY_BYTES_MAX);
}

/** Escapes the characters that Markdown would interpret. */
function escaped(text: string): string {
  return text.replaceAll(/[\\`*_[\]<>|#~]/g, (character) => `\\${character}`).replaceAll("\n", " ");
}
