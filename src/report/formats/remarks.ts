/**
 * Remarks are a run's findings, each with a location in the spec: failures, undecided properties and doubts. SARIF
 * and GitHub annotations are built from them. If `--expect` was met, the expected failures become notices.
 */

import { capital } from "../../base/text/layout.ts";
import {
  type LassoLoop,
  meaningOf,
  type Place,
  type TraceStep,
  type Violation,
} from "../../engine/step/trace.ts";
import { assumedInWords } from "../assumptions.ts";
import { conclusionOf } from "../conclusion.ts";
import { isWarningKind, type WarningKind } from "../doubts-of-check.ts";
import { afterLast, NO_FAIR_ACTION, repeats } from "../lasso.ts";
import { inNotation, stepName } from "../notation.ts";
import { placeOf, type RunInfo, whyNotChecked } from "../run-info.ts";
import { storyOf } from "../story.ts";
import { headline } from "../text/headline.ts";
import { resizedInWords } from "../text/simulation-text.ts";
import { readSummaries } from "../text/step-summary.ts";
import { summaryText } from "../text/summary.ts";
import { isError, skippingInWords, verdictInWords } from "../text/verdict-text.ts";
import type { ReportInput } from "./report-input.ts";

export type RemarkKind =
  | "violated"
  | "unreached"
  | "deadlock"
  | "assertion"
  | "error"
  | WarningKind
  | "not-checked"
  | "note"
  | "types"
  | "assumed"
  | "stopped"
  | "unexpected";

export interface Remark {
  readonly kind: RemarkKind;
  readonly level: "error" | "warning" | "notice";
  /** The name of the property or action; null if the remark is about the whole run. */
  readonly name: string | null;
  readonly title: string;
  /** Full sentences, on one or more lines. */
  readonly message: string;
  /** Where the property or action is declared; the first line of the spec if that is unknown. */
  readonly place: Place;
  readonly violation: Violation | null;
  /** Distinguishes remarks of one kind and name, instead of the instance of their violation. It has no line number. */
  readonly instance?: string;
  /** Whether `--expect` asked for this outcome. */
  readonly expected: boolean;
}

export function remarksOf(input: ReportInput): Remark[] {
  const { run, result, expected } = input;
  const remarks: Remark[] = [];
  const { isComplete, assumed } = conclusionOf(run, result);
  const met = expected?.met === true;
  const top: Place = { file: run.file, line: 1, column: 1 };
  const say = (remark: Pick<Remark, "kind" | "level" | "title" | "message"> & Partial<Remark>): void => {
    remarks.push({ name: null, place: top, violation: null, expected: false, ...remark });
  };
  const failing = { level: met ? "notice" : "error", expected: met } as const;
  const failingBy = (violation: Violation): Pick<Remark, "kind" | "level"> =>
    isError(violation) ? { kind: "error", level: "error" } : { kind: kindOf(violation), ...failing };

  if (result.failure !== null)
    say({
      kind: "error",
      level: "error",
      name: result.failure.action,
      title: "dscheck could not check this spec",
      message: verdictInWords(run, result),
      place: result.failure.location ?? placeOf(result.failure.action, run.declared.actions) ?? top,
    });
  for (const { name, names, status, violation } of result.findings ?? [])
    say({
      ...(status === "new" ? failingBy(violation) : { kind: kindOf(violation), level: "warning" }),
      name: violation.kind === "deadlock" ? null : violation.property,
      title: `${capital(status)} finding: ${name}`,
      message: lines(
        violationMessage(violation, run),
        ...names.flatMap((one) => (one === name ? [] : `Also: ${one}`)),
      ),
      place: violation.location ?? lastPlace(violation) ?? top,
      violation,
      instance: name,
    });
  for (const violation of result.findings === undefined ? result.violations : []) {
    if (violation.kind === "scenario") continue;
    say({
      ...failingBy(violation),
      name: violation.kind === "deadlock" ? null : violation.property,
      title: shortTitle(violation, run),
      message: lines(violationMessage(violation, run), ...resizedInWords(run, result)),
      place: violation.location ?? lastPlace(violation) ?? top,
      violation,
    });
  }
  const traced = new Set(result.violations.map(({ property: name }) => name));
  for (const property of result.properties) {
    const { name, verdict } = property;
    const meaning = sentence(run.meanings[name] ?? "");
    const place = placeOf(name, run.declared.properties) ?? top;
    if (verdict === "violated" && !traced.has(name)) {
      const message = lines(`${name} is violated too; use --continue to print its trace.`, meaning);
      say({ kind: verdict, ...failing, name, title: `${name} is violated`, message, place });
    } else if (verdict === "unreached" && isComplete) {
      const message = lines(`${name} is not true in any reachable state.`, meaning);
      say({ kind: verdict, ...failing, name, title: `${name} is never reached`, message, place });
    } else if (verdict === "not-checked" && isComplete) {
      const message = `${name} is not checked: ${whyNotChecked(property)}.`;
      say({ kind: verdict, level: "notice", name, title: `${name} is not checked`, message, place });
    }
  }
  remarks.push(...doubtRemarks(run, top));
  for (const message of assumedInWords(assumed))
    say({ kind: "assumed", level: "notice", title: "The verdict rests on assumptions", message });
  const skipping = skippingInWords({ run, result }).join(" ");
  const unchecked = result.skipIdle || result.reduce ? "Deadlocks" : "Some properties";
  if (skipping !== "")
    say({ kind: "assumed", level: "notice", title: `${unchecked} were not checked`, message: skipping });
  if (result.stopped !== null) {
    const message = verdictInWords(run, result);
    say({ kind: "stopped", level: "warning", title: "dscheck has no verdict", message });
  }
  if (expected !== null && !expected.met) {
    const message = `Expected ${expected.outcome}, but got: ${summaryText({ ...input, expected: null })}`;
    say({ kind: "unexpected", level: "error", title: "not the expected outcome", message });
  }
  return remarks;
}

function doubtRemarks({ doubts, meanings }: RunInfo, top: Place): Remark[] {
  const counts = new Map<string, number>();
  return (doubts?.notes ?? []).map((note): Remark => {
    const { id, kind, name, message, remedy = "" } = note;
    const common = {
      level: note.fails ? "error" : "warning",
      message: lines(sentence(message), sentence(meanings[name] ?? ""), sentence(remedy)),
      place: note.location ?? top,
      violation: null,
      expected: false,
    } as const;
    if (isWarningKind(kind)) return { ...common, kind, name, title: message };
    if (kind !== "types") return { ...common, kind: "note", name: id, title: `Doubt ${id}` };
    // The id of a type error has its line, which an unrelated edit would change.
    counts.set(message, (counts.get(message) ?? 0) + 1);
    return {
      ...common,
      kind,
      name: null,
      title: "Type error",
      instance: `${counts.get(message)} ${message}`,
    };
  });
}

function kindOf({ kind }: Violation): RemarkKind {
  return kind === "deadlock" || kind === "assertion" ? kind : "violated";
}

/** Returns the headline without a location: `Invariant ElectionSafety is violated after 7 steps`. */
export function shortTitle(violation: Violation, run: RunInfo): string {
  return inNotation(run, () => headline({ ...violation, location: null }));
}

function violationMessage(violation: Violation, run: RunInfo): string {
  const { trace, kind, ending } = violation;
  const meaning = meaningOf(violation, run.meanings);
  const story = storyOf(violation, run);
  const reads = readSummaries(violation, run).map(
    ({ what, value, writtenAt }) =>
      `${what} is ${value} (${writtenAt === 0 ? "initial value" : `since step ${writtenAt}`})`,
  );
  const last = trace.at(-1);
  return lines(
    `${shortTitle(violation, run)}.`,
    kind === "deadlock" ? "" : sentence(meaning),
    sentence(violation.message),
    sentence(violation.explanation ?? ""),
    ending !== undefined
      ? endingText(ending, trace)
      : last === undefined || last.action === null
        ? ""
        : `${trace.length === 2 ? "The only step" : `The last of ${trace.length - 1} steps`} is ${stepName(last)}.`,
    story.length > 0 ? story.join(" ") : reads.length === 0 ? "" : `Values read: ${reads.join("; ")}.`,
  );
}

function endingText(ending: LassoLoop, trace: readonly TraceStep[]): string {
  const last = trace.length - 1;
  if (!repeats(ending, last)) return `${capital(NO_FAIR_ACTION)} any more.`;
  return `Step ${last}, ${stepName(trace[last])}, leads ${afterLast(ending, last)}.`;
}

/** Returns the location of the last step's action, or null. */
export function lastPlace({ trace }: Violation): Place | null {
  return trace.at(-1)?.location ?? null;
}

function sentence(text: string): string {
  return text === "" || /[.!?]$/.test(text) ? text : `${text}.`;
}

function lines(...texts: readonly string[]): string {
  return texts.filter((text) => text !== "").join("\n");
}
