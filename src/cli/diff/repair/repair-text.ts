/** Formats the result of `--max-nodes`: a row for each model, and the verdict. */
import {
  isCounted,
  type RepairCheck,
  type RepairReport,
  type RepairRow,
} from "../../../diff/repair/repair-report.ts";
import { assumedInWords } from "../../../report/assumptions.ts";
import { columns, hang, listed, plural } from "../../../report/layout.ts";
import type { NotePolicy } from "../../../report/notes.ts";
import { noteLines } from "../../../report/text/notes-text.ts";
import type { Paint } from "../../../report/text/style.ts";
import { VERDICTS } from "../behaviour-diff-text.ts";

interface Style {
  readonly paint: Paint;
  readonly width: number;
  readonly notePolicy: NotePolicy | undefined;
}

export function repairText(report: RepairReport, style: Style): string {
  const { paint, width, notePolicy } = style;
  const colour = report.repaired === null ? paint.unsure : report.repaired ? paint.good : paint.bad;
  const verdict = [verdictOf(report), ...caveatsOf(report)].join(" ");
  const lines = [
    ...tableLines(report, paint),
    "",
    ...hang("Verdict   ", verdict, width).map(colour),
    ...noteLines(report, notePolicy, style),
  ];
  return `${lines.join("\n")}\n`;
}

/** The command of a row's last check has its own line, which is not wrapped, so that it can be copied. */
function tableLines({ sizeParameter, rows }: RepairReport, paint: Paint): string[] {
  const cells = [[sizeParameter, "raised", "bug", "repair"], ...rows.map(cellsOf)];
  const [heading, ...lines] = columns(cells, "", Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY);
  return [
    paint.strong(heading),
    ...rows.flatMap(({ bug, repair }, at) => {
      const { command } = repair ?? bug;
      return command === null ? [lines[at]] : [lines[at], paint.faint(`  ${command}`)];
    }),
  ];
}

function cellsOf({ size, raised, bug, repair, doubt, unrelated }: RepairRow): string[] {
  const budgets = Object.entries(raised).map(([name, value]) => `${name}=${value}`);
  const ofBug = failureOf(bug) ?? (bug.verdict === "stopped" ? "stopped" : "does not fail");
  const ofRepair = repair === null ? "not checked" : (failureOf(repair) ?? VERDICTS[repair.verdict]);
  const why = unrelated === undefined ? doubt : `${ofRepair}; ${unrelated}`;
  return [String(size), budgets.join(" ") || "-", ofBug, why === null ? ofRepair : `not counted: ${why}`];
}

function failureOf({ verdict, failure }: RepairCheck): string | null {
  if (failure === null) return null;
  return `${verdict === "deadlock" ? "deadlock" : `${failure.name} fails`} in ${plural(failure.steps, "step")}`;
}

function sizesInWords({ sizeParameter }: RepairReport, sizes: readonly number[]): string {
  return `${sizeParameter}=${listed(sizes.map(String))}`;
}

function verdictOf(report: RepairReport): string {
  const { repaired, rows, countedSizes, uncountedSizes } = report;
  if (repaired === false)
    return `NOT REPAIRED: the repair fails too, with ${sizesInWords(report, [rows.at(-1)!.size])}.`;
  const shown = `${sizesInWords(report, countedSizes)}, the repair holds in a model in which the bug fails.`;
  if (repaired) return `REPAIRED: with ${shown}`;
  const open = `UNDECIDED: there is no evidence for the repair with ${sizesInWords(report, uncountedSizes)}.`;
  return countedSizes.length === 0 ? open : `${open} With ${shown}`;
}

function caveatsOf(report: RepairReport): string[] {
  const { repaired, rows, refusedSizes } = report;
  if (repaired === false) return [];
  const passes = rows.filter(isCounted).map(({ repair }) => repair!);
  const assumed = [...new Set(passes.flatMap((pass) => pass.assumed))];
  const disabled = [...new Set(rows.filter(isCounted).flatMap((row) => row.disabledActions ?? []))];
  const texts: string[] = [];
  if (rows.some(({ unrelated }) => unrelated !== undefined))
    texts.push(
      "A failure that both versions share was not counted. If it is the bug, the repair is wrong. Otherwise leave it out with --property or --no-deadlock of dscheck diff.",
    );
  if (disabled.length > 0)
    texts.push(
      `NEVER ENABLED in the repair: ${listed(disabled)}. Make sure that the repair does not just block the protocol.`,
    );
  if (passes.some(({ waitingForFaults }) => waitingForFaults !== undefined))
    texts.push("In some states of the repair, only a fault is possible. These states may be deadlocks.");
  if (repaired === null && rows.some(({ bug, repair }) => (repair ?? bug).verdict === "stopped"))
    texts.push("To finish a stopped search, run its command, which has no limit on time or states.");
  if (refusedSizes.length > 0) texts.push(`The spec does not accept ${sizesInWords(report, refusedSizes)}.`);
  if (passes.some(({ isReduced }) => isReduced))
    texts.push("The checks with --reduce cover no deadlock and no temporal property.");
  texts.push(...assumedInWords(assumed));
  return texts;
}
