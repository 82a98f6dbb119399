/**
 * Converts a JSON report to a snapshot, so that a report page can show another run. A report has whole states only at
 * the ends of a trace. The states in between are rebuilt from the changes that each step lists.
 */

import { READABLE_REPORTS } from "../../base/formats.ts";
import type { Itf, ItfState, TraceStep } from "../../engine/step/trace.ts";
import { BLANK_STEP } from "../../engine/step/trace.ts";
import { countFacts } from "../../report/counts.ts";
import type { CheckReport, ReportedFinding, ReportedViolation } from "../../report/formats/json.ts";
import type { ReportedChange, ReportedStep } from "../../report/formats/json-step.ts";
import type { ShownTrace, Snapshot } from "../../report/formats/page-data.ts";
import {
  format,
  listItems,
  MESSAGE_WORDS,
  mapEntries,
  ownerText,
  recordFields,
  setMembers,
} from "../../report/itf.ts";
import { jsonMistake } from "../../report/json-mistake.ts";
import { inNotation } from "../../report/notation.ts";
import { leadOf } from "../../report/outcome.ts";
import { earlierSummary } from "./earlier-summary.ts";

/** The file cannot be shown. The message says in one line why, and what to do. */
export class ReportFileError extends Error {}

/** Parses a JSON report. Throws a ReportFileError if the text is not a report, or lacks data that the page needs. */
export function snapshotOfReport(text: string): Snapshot {
  const report = parsed(text);
  const { model } = report;
  if (report.error !== null && model === null)
    throw new ReportFileError(`the check in this report failed to start: ${report.error.message}`);
  if (model === undefined || model === null)
    throw new ReportFileError("an older version of dscheck wrote this report; run the check again");
  const namesOf = (...roles: readonly string[]): string[] =>
    model.variables.filter(({ role }) => roles.includes(role)).map(({ name }) => name);
  const verdict = report.conclusion?.kind ?? report.verdict;
  const summary = report.summary ?? earlierSummary(report, verdict);
  const violations = report.findings?.map(titled) ?? report.violations;
  const traces = inNotation(null, () => violations.map(traceOf));
  if (traces.length === 0) traces.push({ title: leadOf(summary), steps: [], failure: null });
  return {
    subject: {
      version: report.dscheck,
      spec: report.spec ?? "",
      file: report.file ?? "",
      parameters: report.parameters,
      command: report.command ?? "",
      declared: { ...model, actions: [], properties: [] },
      networks: namesOf("mailbox", "channel"),
      budgets: namesOf("budget"),
      meanings: Object.fromEntries(violations.map(({ property, meaning }) => [property, meaning])),
      verdict,
      summary,
      ...(report.sizes && { sizeRows: report.sizes }),
      facts: countFacts(report),
    },
    traces,
  };
}

function titled({ name, status, violation }: ReportedFinding): ReportedViolation {
  return { ...violation, title: `${name} (${status}): ${violation.title}` };
}

function parsed(text: string): CheckReport {
  let report: Partial<CheckReport> | null;
  try {
    report = JSON.parse(text) as typeof report;
  } catch {
    throw new ReportFileError(
      `the file is not valid JSON: ${jsonMistake(text)}; to create a report, run \`dscheck SPEC --format json\``,
    );
  }
  if (typeof report?.dscheck === "string" && "overridden" in report)
    throw new ReportFileError(
      "the file describes a replay; draw it with `dscheck replay SCENARIO --report html=FILE`",
    );
  if (typeof report?.dscheck !== "string" || !Array.isArray(report.violations))
    throw new ReportFileError("the file is not a report; create one with `dscheck SPEC --format json`");
  if (!READABLE_REPORTS.includes(report.schemaVersion))
    throw new ReportFileError(
      `the report has schemaVersion ${report.schemaVersion}; expected ${READABLE_REPORTS.join(" or ")}`,
    );
  return report as CheckReport;
}

function traceOf(violation: ReportedViolation): ShownTrace {
  const { title, trace, causes, loopTo, fair, dueAt, differsAt } = violation;
  const known = messagesOf(trace);
  let state: ItfState = {};
  const steps = trace.map(({ changed = {}, lists: _, ...step }) => {
    state = step.state ?? stateAfter(state, changed, known);
    const actionName = step.action?.replace(/\(.*$/s, "") ?? null;
    // A JSON report does not say why a message was discarded. A discard by a fault should stay prominent.
    return {
      ...BLANK_STEP,
      ...step,
      ...(step.fault && { discardsItself: true }),
      actionName,
      state,
    } as TraceStep;
  });
  const ending = loopTo !== null && { loopTo, fair: fair ?? [], ...(dueAt === undefined ? {} : { dueAt }) };
  const { kind, property, instance, reads, location, story } = violation;
  const message = violation.explanation ?? violation.message;
  const failure = { kind, property, instance, message, reads, location, story, ...(ending && { ending }) };
  return {
    title,
    steps,
    failure: { ...failure, ...(causes && { causes }), ...(differsAt && { differsAt }) },
    omitsEnabled: true,
  };
}

/** Returns the messages of a trace, keyed by their printed text. The paths of changes name messages by that text. */
function messagesOf(trace: readonly ReportedStep[]): Map<string, Itf> {
  const all = trace.flatMap((step) => MESSAGE_WORDS.flatMap((word) => step[word] ?? []));
  return new Map(all.map(({ message }) => [format(message), message]));
}

type Changes = readonly (readonly [path: string, change: ReportedChange])[];

/** Applies a step's changes to `before`. This is the inverse of `changedByPath` in report/formats/json.ts. */
export function stateAfter(
  before: ItfState,
  changed: Readonly<Record<string, ReportedChange>>,
  messages: ReadonlyMap<string, Itf>,
): ItfState {
  // Try longer names first, because one variable's name may be a prefix of another's.
  const names = Object.keys(before).sort((a, b) => b.length - a.length);
  const byName = new Map<string, [string, ReportedChange][]>();
  for (const [path, change] of Object.entries(changed)) {
    const name = names.find((one) => path.startsWith(one) && isEnd(path, one.length)) ?? path;
    byName.getOrInsert(name, []).push([path.slice(name.length), change]);
  }
  const made = [...byName].map(([name, changes]) => [name, withChanges(before[name]!, changes, messages)]);
  return { ...before, ...Object.fromEntries(made) };
}

function isEnd(path: string, at: number): boolean {
  return at === path.length || path[at] === "." || path[at] === "[";
}

function withChanges(value: Itf, changes: Changes, messages: ReadonlyMap<string, Itf>): Itf {
  const own = changes.find(([path]) => path === "")?.[1];
  if (own !== undefined) return "added" in own ? withMembers(value, own.added, own.removed) : afterOf(own);

  const entries = mapEntries(value);
  if (entries !== null) return withEntries(entries, changes, messages);
  const items = listItems(value);
  if (items !== null) return withItems(items, changes, messages);
  const fields = Object.entries(recordFields(value) ?? {});
  return Object.fromEntries(
    fields.map(([name, field]) => {
      const here = below(changes, `.${format(name)}`);
      return [name, here.length === 0 ? field : withChanges(field, here, messages)];
    }),
  );
}

function withMembers(value: Itf, added: readonly Itf[], removed: readonly Itf[]): Itf {
  const gone = new Set(removed.map((member) => JSON.stringify(member)));
  const remaining = (setMembers(value) ?? []).filter((member) => !gone.has(JSON.stringify(member)));
  return { "#set": sorted([...remaining, ...added]) };
}

/** Returns the changes below one segment of a path, with that segment removed from their paths. */
function below(changes: Changes, segment: string): Changes {
  return changes
    .filter(([path]) => path.startsWith(segment) && isEnd(path, segment.length))
    .map(([path, change]) => [path.slice(segment.length), change]);
}

function withEntries(
  entries: readonly (readonly [Itf, Itf])[],
  changes: Changes,
  messages: ReadonlyMap<string, Itf>,
): Itf {
  const isKnown = new Set<string>();
  const remaining = entries.flatMap((entry): (readonly [Itf, Itf])[] => {
    const [key, value] = entry;
    const segment = [`[${ownerText(key)}]`, `[${format(key)}]`].find((one) => below(changes, one).length > 0);
    if (segment === undefined) return [entry];
    const here = below(changes, segment);
    for (const [path] of here) isKnown.add(segment + path);
    return isGone(here) ? [] : [[key, withChanges(value, here, messages)]];
  });
  const added = changes
    .filter(([path]) => !isKnown.has(path))
    .map(([path, change]) => [keyOf(path.slice(1, -1), messages), afterOf(change)] as const);
  return { "#map": (added.length === 0 ? remaining : sorted([...remaining, ...added])) as Itf[] };
}

function isGone([[path, change] = ["", {}]]: Changes): boolean {
  return path === "" && !("added" in change) && change.after === undefined;
}

function afterOf(change: ReportedChange): Itf {
  return "added" in change ? { "#set": change.added } : (change.after ?? null);
}

/** Parses a map key as a message of the trace, a number, a string or an id. Any other key stays an opaque text. */
function keyOf(text: string, messages: ReadonlyMap<string, Itf>): Itf {
  const message = messages.get(text);
  if (message !== undefined) return message;
  if (/^-?\d+(\.\d+)?$/.test(text)) return Number(text);
  if (text.startsWith('"')) return JSON.parse(text) as string;
  return /^[A-Za-z_][\w.-]*$/.test(text) ? text : { "#unserializable": text };
}

/** Applies changes to a list. Removed items are addressed by their old index, added items by their new index. */
function withItems(items: readonly Itf[], changes: Changes, messages: ReadonlyMap<string, Itf>): Itf {
  const isNew = ([path, change]: Changes[number]): boolean =>
    /^\[\d+\]$/.test(path) && !("added" in change) && change.before === undefined;
  const places = new Map(
    changes.filter(isNew).map(([path, change]) => [Number(path.slice(1, -1)), afterOf(change)]),
  );
  const made = items.flatMap((item, at) => {
    // If an item was inserted at this index, the changes at the index describe the new item and not the old item.
    const here = places.has(at) ? [] : below(changes, `[${at}]`);
    if (here.length === 0) return [item];
    return isGone(here) ? [] : [withChanges(item, here, messages)];
  });
  for (const [at, item] of [...places].sort(([a], [b]) => a - b)) made.splice(at, 0, item);
  return made;
}

/** Sorts items into the order that sets and maps have in ITF. */
function sorted<T>(items: readonly T[]): T[] {
  const texts = new Map(items.map((item) => [item, JSON.stringify(item)]));
  return [...items].sort((a, b) => (texts.get(a)! < texts.get(b)! ? -1 : 1));
}
