/** Describes steps in words, for the rows of the diagram, for screen readers and for tooltips. */

import { plural } from "../../base/text/layout.ts";
import type { TraceMessage, TraceStep } from "../../engine/step/trace.ts";
import { broadcasts, broadcastText } from "../../report/broadcasts.ts";
import { changesBesideMessages, changesOf } from "../../report/changes.ts";
import type { PageHeader } from "../../report/formats/page-data.ts";
import { formatMessage, MESSAGE_WORDS, recordFields } from "../../report/itf.ts";
import { viewsFirst } from "../../report/library.ts";
import { networksIn } from "../../report/messages.ts";
import { notation } from "../../report/notation.ts";
import type { StepMarkKind } from "./diagram/diagram.ts";
import { changeText } from "./diagram/lanes.ts";

const CHANGE_LENGTH_USUAL = 32;

/** Returns the number of nodes and the parameters that differ from their defaults: `nodes=3, restart=1`. */
export function sizeText({
  parameters,
  atDefault = [],
}: Pick<PageHeader, "parameters" | "atDefault">): string {
  const names = Object.keys(parameters);
  const shown = names.filter((name) => name === "nodes" || !atDefault.includes(name));
  const others = shown.length === 0 ? "the default parameters" : "otherwise the defaults";
  const values = shown.map((name) => `${name}=${parameters[name]}`);
  return [...values, ...(shown.length < names.length ? [others] : [])].join(", ");
}

/** Summarizes a step's changes outside networks and budgets: `currentTerm → 1, role → leader`. */
export function summaryOf(
  step: TraceStep,
  before: TraceStep | null,
  { networks, budgets }: Pick<PageHeader, "networks" | "budgets">,
): string {
  if (before === null) return "";
  const excluded = [...networks, ...networksIn([step]), ...budgets];
  const changes = changesOf(before.state, step.state, networks).filter(
    ({ path }) => !excluded.includes(/^[^.[]*/.exec(path)![0]),
  );
  if (changes.length === 0) return changesOf(before.state, step.state).length === 0 ? "changes nothing" : "";
  const texts = viewsFirst(changes).map(
    (change) => `${change.path.replace(/^\w+\[[^\]]*\]\./, "")} ${changeText(change)}`,
  );
  // A row is cut off, and the history variables of a TLA+ spec are long.
  const isLong = (text: string): boolean => notation() !== undefined && text.length > CHANGE_LENGTH_USUAL;
  return [...texts.filter((text) => !isLong(text)), ...texts.filter(isLong)].join(", ");
}

/** Returns a text for each message. The messages of a broadcast share one: `n1→n2, n3 Vote {term: 1}`. */
export function messageTexts(messages: readonly TraceMessage[], networks: readonly string[]): string[] {
  return broadcasts(messages).map((all) => broadcastText(all, networks, " ", "→"));
}

/** Returns the steps that are enabled after `from`, without the step `taken`. Other outcomes may have its text. */
export function otherSteps(from: TraceStep, taken: TraceStep | undefined): string[] {
  return from.enabled.flatMap((text) => {
    if (text !== taken?.action) return text;
    return taken.choice === null ? [] : `${text}, with ${plural(taken.choice.of - 1, "other outcome")}`;
  });
}

/** Describes a step in a few sentences for a screen reader. */
export function announcementOf(
  step: TraceStep,
  before: TraceStep | null,
  last: number,
  networks: readonly string[],
): string {
  if (before === null) return `Step ${step.step} of ${last}: initial state.`;
  const listText = (messages: readonly TraceMessage[]): string =>
    messages
      .map(({ from, to, message }) => {
        const { type } = recordFields(message) ?? {};
        const text = typeof type === "string" ? type : formatMessage(message, from, to);
        return `${text} ${from === null ? "" : `from ${from} `}to ${to}`;
      })
      .join(", ");
  const changes = changesBesideMessages(before.state, step.state, networks, step).length;
  return [
    `Step ${step.step} of ${last}: ${step.action ?? ""}.`,
    ...(step.fault ? ["A fault."] : []),
    ...(step.relevant ? ["The failed property depends on this step."] : []),
    ...MESSAGE_WORDS.filter((word) => step[word].length > 0).map(
      (word) => `${word[0].toUpperCase()}${word.slice(1)} ${listText(step[word])}.`,
    ),
    changes === 0 ? "No value changed." : `${changes} ${changes === 1 ? "value" : "values"} changed.`,
  ].join(" ");
}

export function marksText(step: TraceStep, at: number, look: StepMarkKind): string {
  return [
    ...(step.relevant && at > 0 ? ["the failed property depends on this step"] : []),
    ...(step.fault ? [look === "fault" ? "a fault" : `a fault: ${look}`] : []),
  ].join("; ");
}
