/** Says why a behaviour makes no progress. The compact form has a few sentences, and leaves out what the cause says. */

import { groups } from "../../base/maps.ts";
import { capital, columns, hang, listed, truncated } from "../../base/text/layout.ts";
import type { IdleStep, LassoLoop, ReadValue, Violation } from "../../engine/step/trace.ts";
import { format } from "../itf.ts";
import { actionOf, fairRows, NO_FAIR_ACTION, repeats, withOthers } from "../lasso.ts";
import type { Style } from "./style.ts";

/** In the compact form, the values of all idle actions take about this many characters, and those of the goal half of it. */
const READS_LENGTH_MAX = 180;
const VALUE_LENGTH_MAX = 70;
/** The compact form gives the values of this many idle actions, and only names the others. */
const EXPLAINED_MAX = 2;
/** With more steps that lack fairness, the compact form names only one for each action. */
const UNFAIR_MAX = 3;

/** Explains a lasso, or the state in which the fair runs of a simulation began. */
export function stallLines(violation: Violation, lastState: () => string[], style: Style): string[] {
  const { ending, trace } = violation;
  const { paint, width, compact = false } = style;
  const last = trace.length - 1;
  const isLoop = ending !== undefined && repeats(ending, last);
  const sentences = [
    ...goalSentences(violation, compact),
    ...unfairSentences(violation, compact),
    ...(isLoop && compact ? disabledSentences(ending, violation) : []),
  ];
  const facts = [...idleLines(violation, style), ...sentences.flatMap((text) => hang("", text, width))];
  if (isLoop) return compact && facts.length > 0 ? facts : [...facts, ...whyFairLines(ending, style)];
  const isSilent = ending !== undefined && violation.idleSteps === undefined;
  const lines = isSilent ? [...hang("", `${capital(NO_FAIR_ACTION)}.`, width), ...facts] : facts;
  // The trace itself shows the initial state in full.
  if (lines.length > 0 && (compact || last === 0)) return lines;
  const heading =
    ending === undefined ? "The fair runs began in this state:" : "The system may stop in this state:";
  return [paint.strong(heading), ...lastState(), ...(lines.length === 0 ? [] : ["", ...lines])];
}

/** Names the steps that run without effect, and their values. For a deadlock, the message has said that they are idle. */
export function idleLines({ kind, idleSteps = [] }: Violation, { width, compact = false }: Style): string[] {
  const all = compact ? groups(idleSteps, ({ action }) => actionOf(action)) : idleSteps.map((one) => [one]);
  const explained = compact ? all.slice(0, EXPLAINED_MAX) : all;
  const room = compact ? READS_LENGTH_MAX / explained.length : Number.POSITIVE_INFINITY;
  const where = kind === "no-progress" ? "In the last state, " : "";
  const sentences = explained.map((same) => {
    // The last value that an action reads is the most likely to have decided its result.
    const read = `read ${valuesText(same[0].reads.toReversed(), room)}.`;
    if (kind === "deadlock") return `${same[0].action} ${read}`;
    return same.length === 1
      ? `${where}${nameOf(same)} runs, but changes nothing. It ${read}`
      : `${where}${nameOf(same)} run, but change nothing. The first ${read}`;
  });
  const others = kind === "deadlock" ? [] : all.slice(explained.length).map(nameOf);
  if (others.length > 0) sentences.push(`Also without effect: ${others.join(", ")}.`);
  return sentences.flatMap((text) => hang("", text, width));
}

function nameOf(same: readonly IdleStep[]): string {
  return withOthers(same.map(({ action }) => action));
}

function goalSentences({ property, instance, reads }: Violation, compact: boolean): string[] {
  const values = valuesText(reads, compact ? READS_LENGTH_MAX / 2 : Number.POSITIVE_INFINITY);
  return reads.length === 0 ? [] : [`In the last state, ${property}${instance} read ${values}.`];
}

/** The cause names the actions whose fairness would repair the property. */
function unfairSentences({ unfairSteps = [], missingFairness = [] }: Violation, compact: boolean): string[] {
  const steps = unfairSteps.filter((text) => !missingFairness.includes(actionOf(text)));
  const names = compact && steps.length > UNFAIR_MAX ? groups(steps, actionOf).map(withOthers) : steps;
  const also = steps.length < unfairSteps.length ? "Also enabled" : "Enabled";
  return names.length === 0 ? [] : [`${also}, but not fair: ${names.join(", ")}.`];
}

/** Names the fair actions that the loop never enables. The cause names those that it enables only at times. */
function disabledSentences(ending: LassoLoop, { idleSteps = [] }: Violation): string[] {
  const idle = new Set(idleSteps.flatMap(({ action }) => [action, actionOf(action)]));
  const fair = ending.fair.filter(({ name, isNeverPossible }) => isNeverPossible && !idle.has(name));
  const names = fairRows({ ...ending, fair }).map(({ who }) => who);
  return names.length === 0 ? [] : [`Fair, but disabled throughout the loop: ${names.join(", ")}.`];
}

/** Lists the first values, as far as they fit into `room` characters. */
function valuesText(reads: readonly ReadValue[], room: number): string {
  const texts: string[] = [];
  for (const { what, value, writtenAt } of reads) {
    const shown = Number.isFinite(room) ? truncated(format(value), VALUE_LENGTH_MAX) : format(value);
    const text = `${what}=${shown} (${writtenAt === 0 ? "initial" : `step\u00a0${writtenAt}`})`;
    if (texts.length > 0 && [...texts, text].join(", ").length > room) break;
    texts.push(text);
  }
  const more = reads.length - texts.length;
  return listed(more === 0 ? texts : [...texts, `${more} more`]) || "no part of the state";
}

/** Lists the fair actions, and why the loop is fair to each. */
function whyFairLines(ending: LassoLoop, { paint, width }: Style): string[] {
  const rows = fairRows(ending).map(({ who, why }) => [who, why]);
  if (rows.length > 0) return [paint.strong("Why this behaviour is fair:"), ...columns(rows, "  ", width)];
  return hang("", `Why this behaviour is fair: ${NO_FAIR_ACTION}.`, width);
}
