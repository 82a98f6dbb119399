/** The lines above a trace: what has failed and where, and how to read the steps. */

import { capital, hang, hangProse, plural } from "../../base/text/layout.ts";
import { meaningOf, type Violation } from "../../engine/step/trace.ts";
import { loopText, repeats } from "../lasso.ts";
import { notation } from "../notation.ts";
import type { RunInfo } from "../run-info.ts";
import { stackLines } from "./stack-text.ts";
import type { Style } from "./style.ts";
import { ORIGIN_IN_WORDS, type TraceOrigin } from "./trace-origin.ts";

/** Returns the headline, the meaning of the property, and the message of an error. A verdict has the first and the last. */
export function failureLines(
  violation: Violation,
  { meanings }: Pick<RunInfo, "meanings">,
  { paint, width, omitsHeadline }: Style & { readonly omitsHeadline?: boolean },
): string[] {
  const { kind, message, trace, falseConjunct } = violation;
  const isSaid = omitsHeadline === true && trace.length > 0;
  const hasMessage = !isSaid || kind === "no-progress" || kind === "temporal" || message.includes("\n");
  const texts = [meaningOf(violation, meanings), hasMessage ? message : ""].filter((text) => text !== "");
  if (falseConjunct !== undefined) {
    const { file, line, column } = falseConjunct.location;
    texts.push(`False conjunct: ${falseConjunct.text} (${file}:${line}:${column})`);
  }
  return [
    ...(isSaid
      ? []
      : hang("", headline(violation), width).map(kind === "scenario" ? paint.strong : paint.bad)),
    ...texts.flatMap((text) => hangProse("  ", text, width)),
    ...stackLines(violation, width),
  ];
}

/** An error in TLA+ belongs to one expression, so its location includes the column. */
export function placeInWords({ kind, message, location }: Violation): string | null {
  const isOfExpression = notation() !== undefined && kind !== "temporal" && message !== "";
  return location && `${location.file}:${location.line}${isOfExpression ? `:${location.column}` : ""}`;
}

/** Returns a headline such as `Invariant ElectionSafety is violated after 7 steps (specs/raft.ts:123)`. */
export function headline(violation: Violation): string {
  const { kind, property, instance, location, trace, ending } = violation;
  const place = location === null ? "" : ` (${placeInWords(violation)})`;
  const steps = trace.length - 1;
  const when =
    trace.length === 0 ? "" : steps === 0 ? " in an initial state" : ` after ${plural(steps, "step")}`;
  const which = instance === "" ? property : `${property}${instance}`;
  switch (kind) {
    case "invariant":
      return `${violation.isInitial === true ? "Property" : "Invariant"} ${which} is violated${when}${place}`;
    case "step":
      return `Step property ${which} is violated${steps > 0 ? ` by step ${steps}` : ""}${place}`;
    case "temporal":
      return `Temporal property ${which} is violated${ending === undefined ? "" : `: ${loopText(ending, steps)}`}${place}`;
    case "no-progress":
      return `No progress towards ${which}${steps === 0 ? " from an initial state" : when}${place}`;
    case "deadlock":
      if (violation.cannotEnd)
        return `Deadlock${when}: the protocol is stuck, and cannot reach a final state`;
      return `Deadlock${when}: ${violation.message === "" ? "no action is enabled" : "the protocol is stuck"}${notation() === undefined ? ", and the state is not declared final" : ""}`;
    case "assertion":
      return `An assertion in action ${which} failed${when}${place}`;
    case "action-error":
      return `Action ${which} threw${when}${place}`;
    case "property-error":
      return `${capital(thrower(violation))} threw${when}${place}`;
    case "scenario":
      return which === ""
        ? `A trace of ${plural(steps, "step")}`
        : `${which} is reached${steps === 0 ? " in an initial state" : ` in ${plural(steps, "step")}`}${place}`;
  }
}

/** Names the function that threw in a `property-error`, such as `constraint Small`. */
export function thrower({ property, instance, question }: Violation): string {
  const named = `${property}${instance}`;
  return question === "premise" ? `the premise of ${named}` : `${question ?? "property"} ${named}`;
}

interface LegendOptions {
  readonly origin: TraceOrigin;
  readonly isAbbreviated: boolean;
  /** Set if there is no headline, which would give the place of the failure. */
  readonly hasPlace: boolean;
}

export function legend(
  violation: Violation,
  { startAfter }: Pick<RunInfo, "startAfter">,
  { origin, isAbbreviated, hasPlace }: LegendOptions,
): string {
  const { trace, property, instance, location, causes, ending, cannotEnd } = violation;
  const failure = [
    instance && property + instance,
    location && !violation.stack?.length && `at ${placeInWords(violation)}`,
  ].filter(Boolean);
  const place =
    hasPlace && failure.length > 0 ? [`The failure is ${instance && "in "}${failure.join(" ")}.`] : [];
  if (trace.length === 1) return [...place, "The trace has only this state."].join(" ");
  const end =
    ending !== undefined && repeats(ending, trace.length - 1)
      ? "a loop that violates the property"
      : "a state where the property stays violated";
  // Say "shortest" only after a full search. Even then, an earlier state may be unable to reach a final state.
  const what =
    ending === undefined
      ? ORIGIN_IN_WORDS[origin] + (cannotEnd && origin === "search" ? " to this state" : "")
      : `A ${origin === "search" ? "shortest " : ""}path to ${end}`;
  const faults = trace.filter((step) => step.fault).length;
  const noFaults = startAfter === undefined ? ", without faults" : "";
  const withFaults = faults === 0 ? noFaults : `, with ${plural(faults, "fault")} (!)`;
  const marks = causes === undefined ? `the steps that last wrote what ${property} read` : "likely causes";
  return [
    ...place,
    `${what}${notation() === undefined ? withFaults : ""}.`,
    ...(trace[0].alias === undefined ? [] : ["States show the ALIAS."]),
    ...(trace.some((step) => step.relevant && step.step > 0) ? [`* marks ${marks}.`] : []),
    ...(isAbbreviated ? ["--verbose shows more."] : []),
  ].join(" ");
}
