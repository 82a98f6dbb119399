/**
 * Summarizes a counterexample in a few sentences, for readers who do not know the spec. Each sentence states one of
 * the highest-ranked causes (engine/step/ranking.ts): a step, what it did, and which later step depended on that. If a
 * correct version of the spec is known, the summary begins with the first step that differs from it. Without such
 * evidence, it says which steps wrote the values that the property read, and does not say why the property failed.
 */

import { listed } from "../base/text/layout.ts";
import {
  type Cause,
  type Effect,
  OPERATIONS,
  type TraceMessage,
  type Violation,
  writersOf,
} from "../engine/step/trace.ts";
import { changesOf, isInFlight, isSetChange, type StateChange } from "./changes.ts";
import { comparisonSentences } from "./difference.ts";
import { format, formatMessage, recordFields, same } from "./itf.ts";
import { fairnessSentences, lassoSentences } from "./lasso.ts";
import { inNotation, stepName } from "./notation.ts";
import type { RunInfo } from "./run-info.ts";
import { staleReads } from "./stale-reads.ts";
import { eventText } from "./timeline.ts";

/** The characters in a summary, without and with a comparison. They usually wrap to six and five lines of 70 columns. Links alone get three. */
const STORY_LENGTH_MAX = { links: 215, alone: 400, compared: 330 } as const;
/** A longer value is left out of its sentence; the trace shows it. */
const VALUE_LENGTH_MAX = 45;
const UNCERTAIN_PATHS_MAX = 6;

/** Whether the summary rests on a test of another version of the spec: a correct one, or one with more fairness. */
export function hasEvidence({ comparison, missingFairness }: Violation): boolean {
  return missingFairness !== undefined || (comparison !== undefined && !("failure" in comparison));
}

/** Returns the number of the first step that differs in another version of the spec, if one is known. */
export function differingStep({ comparison }: Pick<Violation, "comparison">): number | undefined {
  return comparison !== undefined && "step" in comparison ? comparison.step : undefined;
}

/**
 * Returns the sentences of the summary; none if the causes are unknown. A lasso is described by lasso.ts.
 * With `omitsWrites`, it is shorter, and does not repeat which steps wrote the values that the failure read.
 */
export function storyOf(violation: Violation, run: Partial<RunInfo>, omitsWrites = false): string[] {
  const { comparison, trace } = violation;
  const uncompared = () => [
    ...fairnessSentences(violation),
    ...causeSentences(violation, run, [], omitsWrites),
  ];
  if (comparison === undefined) return uncompared();
  const compared = comparisonSentences(comparison, trace);
  return "failure" in comparison
    ? [...uncompared(), ...compared]
    : [...compared, ...causeSentences(violation, run, compared, omitsWrites)];
}

/** Returns the sentences that follow `opening`. */
function causeSentences(
  violation: Violation,
  run: Partial<RunInfo>,
  opening: readonly string[],
  omitsWrites: boolean,
): string[] {
  const { ending, property, instance, trace } = violation;
  if (ending !== undefined) {
    const kind = run.declared?.properties.find(({ name }) => name === property)?.kind;
    return kind === undefined ? [] : lassoSentences(`${property}${instance}`, kind, ending, trace.length - 1);
  }
  if (violation.isCutShort === true) return ["The run ended before the trace was analysed."];
  const summary = inNotation(run, () => summaryOf(violation, opening));
  const links = omitsWrites ? inNotation(run, () => linksOf(violation, opening)) : [];
  if (links.length > 0) return links;
  // The reader may not know a standard fault, so describe the first one that is marked.
  const fault =
    summary.length + opening.length === 0 ? undefined : trace.find((step) => step.fault && step.relevant);
  const meaning = run.declared?.actions.find(({ name }) => name === fault?.actionName)?.meaning;
  return meaning ? [...summary, `Step ${fault!.step} is a fault: ${meaning.replace(/\.$/, "")}.`] : summary;
}

/** States as many causes as fit, chosen by rank. The first is a value that the failure itself read. */
function summaryOf(violation: Violation, opening: readonly string[]): string[] {
  const { property, trace, reads, causes = [] } = violation;
  const impossible = trace.flatMap(({ step, operations = [] }) =>
    operations
      .filter((event) => event.property === property && event.possible)
      .map((event) => `No linearization exists after step ${step}: ${eventText(event)}.`),
  );
  // A marked step may be no cause, and only have written a value that the failure read (see ranking.ts).
  const marked = reads.filter(({ writtenAt }) => causes.every(({ step }) => step !== writtenAt));
  const stale = staleReads(violation).filter(({ writtenAt }) =>
    causes.every(({ step, rank }) => step !== writtenAt || rank === undefined),
  );
  const written = [...marked, ...stale]
    .filter(({ writtenAt }) => writtenAt > 0)
    .slice(0, causes.length === 0 || opening.length > 0 ? 0 : 1)
    .map(({ what, writtenAt }) => `Step ${writtenAt}, ${stepName(trace[writtenAt])}, last changed ${what}.`);
  const ranked = rankedCauses(causes);
  const told = (some: readonly Cause[]) => [...impossible, ...sentencesOf(violation, some), ...written];
  const lengthMax = opening.length === 0 ? STORY_LENGTH_MAX.alone : STORY_LENGTH_MAX.compared;
  const fits = (some: readonly Cause[]) => [...opening, ...told(some)].join(" ").length <= lengthMax;
  let chosen = ranked.slice(0, 1);
  // No other part of a report names the earlier of two counted events.
  const isOptional = opening.length > 0 && chosen[0]?.countedAt === undefined;
  // The step that differs is the explanation, and the report lists the values that were read anyway.
  if (isOptional && (differingStep(violation) !== undefined || !fits(chosen))) return impossible;
  for (const cause of ranked.slice(1)) {
    // That a message was delivered says little, unless the summary already mentions its receiver.
    const isMentioned = chosen.some(({ step, by }) => step === cause.by || by === cause.by);
    if (cause.message !== undefined && !isMentioned) continue;
    const more = [...chosen, cause].sort((a, b) => placeOf(a) - placeOf(b) || b.step - a.step);
    if (fits(more)) chosen = more;
  }
  return told(chosen);
}

/** Returns the first links between steps; none if the summary has more to say than the values and their steps. */
function linksOf(violation: Violation, opening: readonly string[]): string[] {
  const ranked = rankedCauses(violation.causes ?? []);
  const isShown = ({ by, message, step, countedAt, uncertain }: Cause): boolean =>
    by === null &&
    message === undefined &&
    countedAt === undefined &&
    !uncertain &&
    violation.reads.some(({ writtenAt }) => writtenAt === step);
  const hasOperations = violation.trace.some(({ operations }) =>
    operations?.some(({ possible }) => possible),
  );
  if (opening.length > 0 || hasOperations) return [];
  const overtaking = overtakingSentences(violation);
  if (overtaking.length > 0 && !violation.trace.some(({ fault }) => fault)) return overtaking;
  let chosen: Cause[] = [];
  for (const cause of ranked.filter((one) => !isShown(one) && one.message === undefined)) {
    const more = [...chosen, cause].sort((a, b) => placeOf(a) - placeOf(b) || b.step - a.step);
    if (
      chosen.length + overtaking.length === 0 ||
      [...overtaking, ...sentencesOf(violation, more)].join(" ").length <= STORY_LENGTH_MAX.links
    )
      chosen = more;
  }
  return [...overtaking, ...sentencesOf(violation, chosen)];
}

/** Returns a sentence if a writer of a value that the failure read has received a message while one of its type, from an earlier marked step, is in flight. */
function overtakingSentences({ trace, reads, causes = [] }: Violation): string[] {
  for (const { step, by, message } of causes) {
    if (message === undefined || by === null || !writersOf(reads).has(by)) continue;
    const isOnLink = (other: TraceMessage): boolean =>
      other.network === message.network &&
      other.from === message.from &&
      other.to === message.to &&
      typeOf(other) === typeOf(message);
    const hasArrived = (sent: TraceMessage): boolean =>
      trace
        .slice(0, by + 1)
        .some(({ received, lost, discarded }) =>
          [...received, ...lost, ...discarded].some(
            (one) => isOnLink(one) && same(one.message, sent.message),
          ),
        );
    const earlier = trace
      .slice(0, step)
      .find(
        ({ relevant, sent }) =>
          relevant &&
          sent.some((one) => isOnLink(one) && isInFlight(one, trace[by].state) && !hasArrived(one)),
      );
    if (earlier !== undefined)
      return [
        `Step ${by} received the ${typeOf(message)} of step ${step} before that of step ${earlier.step}.`,
      ];
  }
  return [];
}

/** A summary has a count first, then the other values that the failure read, its guard, and the links between steps. */
function placeOf({ by, guard, countedAt }: Cause): number {
  if (by !== null) return 3;
  if (countedAt !== undefined) return 0;
  return guard ? 2 : 1;
}

/** Returns the causes to state, by rank. A count comes first, and stands for both of its steps. */
function rankedCauses(causes: readonly Cause[]): Cause[] {
  const ranked = causes
    .filter(({ rank, what }) => rank && what !== OPERATIONS)
    .sort((a, b) => a.rank! - b.rank!);
  const count = causes.find(
    ({ step, countedAt, uncertain }) => step === ranked[0]?.step && countedAt !== undefined && !uncertain,
  );
  if (count === undefined) return ranked;
  return [count, ...ranked.slice(1).filter(({ step }) => step !== count.countedAt)];
}

/** Names a step by its number. The first mention of a step adds its action, followed by `end`. */
type StepNamer = (step: number, end?: string) => string;

/** Says what the steps wrote, then that the failure read it, and then what those steps depended on. */
function sentencesOf(violation: Violation, causes: readonly Cause[]): string[] {
  const named = new Set<number>();
  const nameOf: StepNamer = (step, end = ",") => {
    const isNew = !named.has(step);
    named.add(step);
    return isNew ? `${step}, ${stepName(violation.trace[step])}${end}` : `${step}`;
  };
  const writes = causes.filter(({ by, message }) => by === null && message === undefined);
  const links = causes.filter((cause) => !writes.includes(cause));
  return [
    ...writes.flatMap((cause, at) => writeSentences(violation, cause, at === 0, nameOf)),
    ...(writes.length === 0 ? [] : [`${violation.property} read ${readText(violation, writes)}.`]),
    ...links.map((cause) => linkSentence(violation, cause, nameOf)),
  ];
}

/** Says how a step changed a value that the failure read. Only the first cause may stand for two counted events. */
function writeSentences(violation: Violation, cause: Cause, isFirst: boolean, nameOf: StepNamer): string[] {
  const { step, countedAt } = cause;
  if (cause.uncertain) return [`Step ${nameOf(step)} changed ${listed(uncertainPaths(violation, step))}.`];
  if (!isFirst || countedAt === undefined) return [`Step ${nameOf(step)} ${deedOf(cause)}.`];
  const [{ path }] = changesOf({ [cause.what]: cause.before }, { [cause.what]: cause.after });
  return [
    `Step ${nameOf(countedAt)} changed ${path}.`,
    `Step ${nameOf(step)} changed it again.`,
    ...commonDeed(violation, countedAt, step),
  ];
}

function uncertainPaths({ causes = [] }: Violation, step: number): string[] {
  const paths = causes.filter((one) => one.step === step && one.uncertain).map(({ what }) => what);
  return [...new Set(paths)].slice(0, UNCERTAIN_PATHS_MAX);
}

/** Refers to the values that `writes` have changed. A removal or a count leaves no value to point at, so it needs a path. */
function readText(violation: Violation, writes: readonly Cause[]): string {
  const needsPath = (cause: Cause): boolean => {
    const change = changeOf(cause);
    const isRemoval = isSetChange(change) ? change.removed.length > 0 : change.after === undefined;
    return !cause.uncertain && (isRemoval || cause.countedAt !== undefined);
  };
  if (writes.some(needsPath)) return listed([...new Set(writes.map(({ what }) => what))]);
  const [{ step, uncertain }, ...others] = writes;
  const isSingle = others.length === 0 && (!uncertain || uncertainPaths(violation, step).length === 1);
  return isSingle ? "that value" : "these values";
}

/** Says how a later step, or the action that failed, depended on a step. */
function linkSentence({ property }: Violation, cause: Cause, nameOf: StepNamer): string {
  const { step, by, message, missing } = cause;
  const later = by === null ? property : `Step ${nameOf(by)}`;
  if (message !== undefined) return `${later} received the ${typeOf(message)} from step ${nameOf(step, "")}.`;
  const effect = missing === null ? "was enabled" : effectText(missing);
  return effect === null
    ? `${later} depended on step ${nameOf(step, "")}, which ${deedOf(cause)}.`
    : `${later} ${effect} only because step ${nameOf(step)} ${deedOf(cause)}.`;
}

/** Returns a sentence if two steps gave the same value to a field that the failure read, each at its own node. */
function commonDeed({ trace, reads }: Violation, first: number, second: number): string[] {
  const fieldOf = (path: string): string => path.replace(/\[.*?\]/, "[]");
  const fields = reads.map(({ what }) => fieldOf(what));
  const writesOf = (step: number) =>
    changesOf(trace[step - 1].state, trace[step].state).flatMap((change) =>
      isSetChange(change) || change.after === undefined
        ? []
        : { path: change.path, field: fieldOf(change.path), value: format(change.after) },
    );
  const later = writesOf(second);
  for (const { path, field, value } of writesOf(first)) {
    const other = later.find((one) => one.field === field && one.value === value);
    if (other !== undefined && fields.includes(field) && value.length <= VALUE_LENGTH_MAX)
      return [`Both set ${listed([...new Set([path, other.path])])} to ${value}.`];
  }
  return [];
}

/** Returns null if the text would be long. A shortened text could be false: a part of the effect may not depend. */
function effectText(effect: Effect): string | null {
  if ("what" in effect) {
    if (effect.what === OPERATIONS) return null;
    const value = format(effect.value);
    return value.length > VALUE_LENGTH_MAX ? null : `set ${effect.what} to ${value}`;
  }
  const { message, from, to } = effect.message;
  const text = formatMessage(message, from, to);
  return text.length > VALUE_LENGTH_MAX ? null : `sent ${text} to ${to}`;
}

function typeOf({ message }: TraceMessage): string {
  const type = recordFields(message)?.type;
  return typeof type === "string" ? type : "message";
}

/** If only one nested value changed, and its path is not long, returns the change of that value. */
function changeOf({ what, before, after }: Cause): StateChange {
  const changes = changesOf({ [what]: before }, { [what]: after });
  const isSingle = changes.length === 1 && changes[0].path.length <= what.length + VALUE_LENGTH_MAX;
  return isSingle ? changes[0] : { path: what, before, after };
}

/** Says what a step did: `added b2 to partition.isr`. */
function deedOf(cause: Cause): string {
  const change = changeOf(cause);
  const { path } = change;
  const orChanged = (values: readonly Cause["after"][], text: (shown: string) => string): string => {
    const shown = values.map((value) => format(value)).join(", ");
    return shown.length > VALUE_LENGTH_MAX ? `changed ${path}` : text(shown);
  };
  if (!isSetChange(change))
    return change.after === undefined
      ? `removed ${path}`
      : orChanged([change.after], (shown) => `set ${path} to ${shown}`);
  const { added, removed } = change;
  if (removed.length === 0) return orChanged(added, (shown) => `added ${shown} to ${path}`);
  if (added.length === 0) return orChanged(removed, (shown) => `removed ${shown} from ${path}`);
  return `changed ${path}`;
}
