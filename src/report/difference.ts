/** Says in sentences how a step of a counterexample differs in a correct version of the spec (check/compare). */

import type {
  DisablingValue,
  EffectDifference,
  Itf,
  StepChange,
  TraceComparison,
  TraceMessage,
  TraceStep,
} from "../engine/step/trace.ts";
import { format, formatMessage, listItems, recordFields, same, setMembers } from "./itf.ts";
import { stepName } from "./notation.ts";

/** A longer value is abbreviated. */
const VALUE_LENGTH_MAX = 70;
/** Further effects are stated only while the sentences stay within this many characters. */
const EFFECTS_LENGTH_MAX = 240;

export function comparisonSentences(comparison: TraceComparison, trace: readonly TraceStep[]): string[] {
  if ("failure" in comparison) return [`The comparison with another version failed: ${comparison.failure}.`];
  if ("sharedWith" in comparison)
    return [`This failure does not need the variant's change: ${comparison.sharedWith} has it too.`];
  const { version, step, effects, obstacle, keptSince, prevented } = comparison;
  const opening = `Step ${step}, ${stepName(trace[step])}, is the first that differs from ${version}.`;
  // A fault that would change nothing does not happen.
  if (effects.length === 0 && trace[step].fault)
    return [opening, "In that version, this fault changes nothing or cannot happen."];
  if (effects.length === 0)
    return [
      opening,
      `That version cannot take this step${obstacleText(obstacle) || preventedText(prevented)}.`,
    ];
  const all = effects.map(effectSentence);
  const stated = all.filter(
    (_, at) => at === 0 || all.slice(0, at + 1).join(" ").length <= EFFECTS_LENGTH_MAX,
  );
  if (keptSince === undefined || !("path" in effects[0])) return [opening, ...stated];
  const origin = `Step ${keptSince}, ${stepName(trace[keptSince])}, last changed ${effects[0].path}.`;
  return [opening, ...stated, origin];
}

function obstacleText(obstacle: DisablingValue | undefined): string {
  if (obstacle === undefined) return "";
  const values = `${format(obstacle.enabling)} instead of ${format(obstacle.value)}`;
  return values.length > VALUE_LENGTH_MAX ? "" : `, but could if ${obstacle.what} were still ${values}`;
}

function preventedText(prevented: StepChange | undefined): string {
  if (prevented === undefined) return "";
  const { path, before, after } = prevented;
  return `, so it ${changeText(path, before, before)}; this one ${changeText("it", before, after)}`;
}

function effectSentence(effect: EffectDifference): string {
  if ("path" in effect) {
    const { path, before, actual, correct } = effect;
    return `That version ${changeText(path, before, correct)}; this one ${changeText("it", before, actual)}.`;
  }
  if ("sentFirst" in effect) {
    const { sentFirst: actual, sentFirstByCorrect: correct } = effect;
    return `That version ${sendText(correct, actual)} before ${messageText(actual, correct)}; this one sends them in the opposite order.`;
  }
  if ("removed" in effect) {
    const { removed, isByCorrect } = effect;
    const removal = `removes ${messageText(removed, null)}, on its way to ${removed.to}, from ${removed.network}`;
    return isByCorrect
      ? `That version ${removal}; this one does not.`
      : `This version ${removal}; that one does not.`;
  }
  const { sent, sentByCorrect } = effect;
  if (sent === null) return `That version ${sendText(sentByCorrect!, null)}; this one does not.`;
  if (sentByCorrect === null) return `This version ${sendText(sent, null)}; that one does not.`;
  return `That version ${sendText(sentByCorrect, sent)}; this one ${sendText(sent, sentByCorrect)}.`;
}

/** Says what a step does to a value. `undefined` stands for a missing map entry. */
function changeText(what: string, before: Itf | undefined, after: Itf | undefined): string {
  if (after === undefined) return before === undefined ? `does not set ${what}` : `removes ${what}`;
  const isShort = format(after).length <= VALUE_LENGTH_MAX;
  if (before !== undefined && same(before, after))
    return isShort ? `keeps ${what} at ${format(after)}` : `keeps ${what} unchanged`;
  const [old, now] = [before ?? null, after].map((value) => listItems(value) ?? setMembers(value));
  if (old !== null && now !== null) {
    const [added, removed] = [itemsBeyond(old, now), itemsBeyond(now, old)];
    if (added !== null) return `adds ${abbreviated(added)} to ${what}`;
    if (removed !== null) return `removes ${abbreviated(removed)} from ${what}`;
  }
  return `sets ${what} to ${abbreviated([after])}`;
}

/** Returns the items that `longer` adds at the end of `start`; null if it begins differently. */
function itemsBeyond(start: readonly Itf[], longer: readonly Itf[]): Itf[] | null {
  return longer.length > start.length && same(start, longer.slice(0, start.length))
    ? longer.slice(start.length)
    : null;
}

function abbreviated(values: readonly Itf[]): string {
  return cut(values.map((value) => format(value)).join(", "));
}

function cut(text: string): string {
  return text.length <= VALUE_LENGTH_MAX ? text : `${text.slice(0, VALUE_LENGTH_MAX)}...`;
}

function sendText(sent: TraceMessage, other: TraceMessage | null): string {
  return `sends ${messageText(sent, other)} to ${sent.to}`;
}

/** Omits the fields that are equal in `other`, the message that the other version sends instead. */
function messageText({ message, from, to }: TraceMessage, other: TraceMessage | null): string {
  const [fields, others] = [recordFields(message), recordFields(other?.message ?? null) ?? {}];
  const isShown = ([name, value]: [string, Itf]): boolean =>
    name === "type" || !Object.hasOwn(others, name) || !same(value, others[name]);
  const shown = fields === null ? message : Object.fromEntries(Object.entries(fields).filter(isShown));
  return cut(formatMessage(shown, from, to));
}
