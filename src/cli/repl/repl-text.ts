/** Formats the answers of an exploration session for `dscheck repl`. */

import { columns, hang, hangProse, plural } from "../../base/text/layout.ts";
import { logLine } from "../../base/text/printable.ts";
import { type Itf, meaningOf, type TraceMessage, type ViolationKind } from "../../engine/step/trace.ts";
import { scenarioOf } from "../../report/claim.ts";
import type { FailureNow, ShownRun } from "../../report/formats/page-data.ts";
import { format, formatMessage, MESSAGE_WORDS } from "../../report/itf.ts";
import { useNotation } from "../../report/notation.ts";
import {
  changeText,
  headline,
  stateLines,
  stepLines,
  type TextOptions,
  violationLines,
  whyLines,
} from "../../report/text/trace-text.ts";
import type { StateAnswer, StepOption } from "../../viewer/explore/api.ts";

/** How many enabled steps are listed automatically. The command `steps` lists them all. */
const LISTED_MAX = 24;

export function replText(run: ShownRun, { paint, width }: Pick<TextOptions, "paint" | "width">) {
  useNotation(run.declared);
  const options = { paint, width, fullStates: false };
  return { opening, lastStep, place, news, offerList, stepList, state, trace, result };

  /** Returns the banner. `set` lists the parameters that differ from their defaults. */
  function opening(set: readonly string[]): string[] {
    const what = [run.spec, run.file, ...set].join("  ");
    return [`${paint.strong(logLine(what))}${paint.faint('  (type "help" for commands)')}`, ""];
  }

  /** Describes the last step of the path. */
  function lastStep(now: StateAnswer): string[] {
    const step = now.steps.at(-1);
    if (step === undefined) return [`${plural(now.offers.length, "initial state")}; pick one.`];
    const previous = step.step === 0 ? null : now.steps[step.step - 1];
    return stepLines(step, previous, run, options);
  }

  /** Describes the current position in the path, after `back`, `goto` or `reload`. */
  function place({ steps }: StateAnswer): string[] {
    const step = steps.at(-1);
    if (step === undefined) return ["no initial state is selected yet"];
    return [step.step === 0 ? "at the initial state" : logLine(`after step ${step.step}, ${step.action}`)];
  }

  /** Describes what the last step violated or reached, and any limit that it hit. `before` is the preceding state. */
  function news(now: StateAnswer, before: StateAnswer | null): string[] {
    const isOld = ({ kind, property }: FailureNow): boolean =>
      before?.failures.some((one) => one.kind === kind && one.property === property) === true;
    const still = now.failures.filter(isOld).map(({ property }) => property);
    const reached = now.reached.filter((name) => before?.reached.includes(name) !== true);
    const remarks: string[] = [];
    const remark = (text: string, colour: typeof paint.bad) =>
      remarks.push(...hang("", text, width).map(colour));
    if (still.length > 0) remark(`Still failing: ${still.join(", ")}`, paint.bad);
    if (reached.length > 0) remark(`Reached: ${reached.join(", ")}`, paint.good);
    for (const name of now.outside)
      remark(
        `The constraint ${name} excludes this state; dscheck check does not explore the successors of this state.`,
        paint.unsure,
      );
    if (now.isCut && before?.isCut !== true && now.offers.length > 0)
      remark("A bound or budget disables some actions in this state.", paint.faint);
    return [
      ...now.failures.filter((one) => !isOld(one)).flatMap((one) => ["", ...failureLines(one, now)]),
      ...(remarks.length === 0 ? [] : ["", ...remarks]),
    ];
  }

  function failureLines(failure: FailureNow, { steps }: StateAnswer): string[] {
    const violation = { ...failure, trace: steps };
    const meaning = meaningOf(failure, run.meanings);
    return [
      ...hang("", headline(violation), width).map(paint.bad),
      ...[meaning, failure.message]
        .filter((text) => text !== "")
        .flatMap((text) => hangProse("  ", text, width)),
      // Omit the explanation of a deadlock or of a failed action, because it would print the whole state.
      ...(ABOUT_ACTIONS.has(failure.kind) ? [] : whyLines(violation, run, options)),
    ];
  }

  /** Lists up to LISTED_MAX enabled steps, one line each. */
  function offerList(now: StateAnswer): string[] {
    const { offers, end } = now;
    if (offers.length === 0) {
      if (end === "final") return ["No action is enabled; the spec declares this state final."];
      if (end === "bound") return ["No action is enabled, because a bound or budget was reached."];
      return ["No step can be taken from this state."];
    }
    const listed = offers.slice(0, LISTED_MAX);
    const widest = Math.min(44, Math.max(...listed.map(({ action }) => action.length)));
    const lines = listed.map((offer, at) => {
      const start = `${offer.fault ? "!" : " "} ${String(at + 1).padStart(String(listed.length).length)}  `;
      const summary = summaryOf(offer, now);
      const room = width - start.length - Math.max(widest, offer.action.length) - 2;
      const action = start + offer.action.padEnd(widest);
      return summary === "" || room < 8 ? action.trimEnd() : `${action}  ${paint.faint(cut(summary, room))}`;
    });
    const left = offers.length - listed.length;
    if (left > 0) lines.push(paint.faint(`and ${left} more; type "steps" to list them all`));
    return lines;
  }

  /** Lists the enabled steps whose text contains `word`, each with all its effects. */
  function stepList(now: StateAnswer, word: string): string[] {
    return now.offers.flatMap((offer, at) => {
      if (!offer.action.toLowerCase().includes(word.toLowerCase())) return [];
      return [
        paint.strong(`${offer.fault ? "!" : " "} ${String(at + 1).padStart(3)}  ${offer.action}`),
        ...columns(rows(offer, now), " ".repeat(7), width),
      ];
    });
  }

  function rows(offer: StepOption, now: StateAnswer): string[][] {
    const messages = MESSAGE_WORDS.flatMap((word) =>
      offer[word].map((one) => [word, `${one.from ?? ""}->${format(one.to)}  ${messageText(one)}`]),
    );
    return [
      ...remarks(offer, now).map((text) => [text]),
      ...messages,
      ...offer.changes.map((change) => [change.path, changeText(change)]),
    ];
  }

  /** Summarizes a step's effects in one line, most important first. Mentions budgets only if nothing else changes. */
  function summaryOf(offer: StepOption, now: StateAnswer): string {
    const own = offer.changes.filter(({ path }) => !run.budgets.includes(path));
    const changes = own.length > 0 ? own : offer.changes;
    // If all changed paths share a prefix such as `server[n1].`, omit it: the action already names that node.
    const [owner = ""] = /^\w+\[[\w>-]+\]\./.exec(changes[0]?.path ?? "") ?? [];
    const start = changes.every(({ path }) => path.startsWith(owner)) ? owner.length : 0;
    const summary = [
      ...remarks(offer, now),
      ...(offer.detail === "" ? [] : [offer.detail]),
      ...changes.map((change) => `${change.path.slice(start)} ${changeText(change)}`),
      ...[...sentTo(offer.sent)].map(([type, to]) => `sends ${type} to ${to.join(", ")}`),
    ];
    if (summary.length > 0) return summary.join("; ");
    return MESSAGE_WORDS.flatMap((word) =>
      offer[word].map((one) => `${word === "received" ? "only receives" : word} ${messageText(one)}`),
    ).join("; ");
  }

  function state({ steps }: StateAnswer): string[] {
    return stateLines(steps.at(-1)!.state, run, width, "  ");
  }

  /** Formats the whole path, and explains the failure in its last state, if any. */
  function trace({ steps, failures, relevant }: StateAnswer): string[] {
    const marked = steps.map((step) => ({ ...step, relevant: relevant.includes(step.step) }));
    return violationLines({ ...scenarioOf(marked), ...failures[0] }, run, options, "replay");
  }

  /** Formats the value of an expression. A per-node variable is printed as a table, as in a full state. */
  function result(value: Itf, variable: string | null, { steps }: StateAnswer): string[] {
    const owned = run.declared.variables.find(({ name, owners }) => name === variable && owners.length > 0);
    if (owned === undefined || run.declared.notation !== undefined) return hang("", format(value), width);
    return stateLines({ [owned.name]: steps.at(-1)!.state[owned.name]! }, run, width, "");
  }
}

const ABOUT_ACTIONS: ReadonlySet<ViolationKind> = new Set(["deadlock", "assertion", "action-error"]);

/** Returns remarks on an enabled step: the properties it would newly violate, and whether it revisits a state. */
function remarks({ violates, repeats }: StepOption, { failures, steps }: StateAnswer): string[] {
  const isNew = (name: string): boolean =>
    !failures.some(({ kind, property }) => kind === "invariant" && property === name);
  const news = violates.filter(isNew);
  const found = news.length === 0 ? [] : [`violates ${news.join(", ")}`];
  if (repeats === null) return found;
  if (repeats === steps.length - 1) return [...found, "changes nothing"];
  return [...found, repeats === 0 ? "back to the initial state" : `back to the state after step ${repeats}`];
}

function messageText({ from, to, message }: TraceMessage): string {
  return formatMessage(message, from, format(to));
}

function sentTo(messages: readonly TraceMessage[]): Map<string, string[]> {
  const byType = new Map<string, string[]>();
  for (const one of messages) {
    const [type = ""] = messageText(one).split(" ", 1);
    byType.getOrInsert(type.startsWith("{") ? "a message" : type, []).push(format(one.to));
  }
  return byType;
}

function cut(text: string, room: number): string {
  return text.length <= room ? text : `${text.slice(0, room - 3).trimEnd()}...`;
}
