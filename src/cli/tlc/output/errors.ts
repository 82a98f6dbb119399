/** TLC's error messages: for violations, for failed evaluations, and for specs that do not load. */

import { EXIT } from "../../../base/errors.ts";
import type { ErrorData } from "../../../check/errors/error-data.ts";
import type { Place, Violation } from "../../../engine/step/trace.ts";
import type { RunInfo } from "../../../report/run-info.ts";
import type { SearchResult, UntracedViolation } from "../../../search/result.ts";
import { CODE, error, moduleOf, type OutputStyle, rangeText, type TlcMessage } from "./message.ts";
import { stateLines, traceMessages } from "./trace.ts";

/** The wording of TLC 1.7.4. Later versions name the property. Scripts search for either, so both are printed. */
const TEMPORAL_UNNAMED = "Temporal properties were violated.";
const ASSERTION_FAILED = "The first argument of Assert evaluated to FALSE; the second argument was:";

export function violationMessages(violation: Violation, run: RunInfo, style: OutputStyle): TlcMessage[] {
  const { kind, trace, location } = violation;
  if (kind === "assertion" || kind === "action-error" || kind === "property-error")
    return [evaluationError(violation, run), ...traceMessages(violation, style), ...positionOf(location)];
  const headings = violationHeadings({ ...violation, steps: trace.length - 1 }, style);
  if (kind === "invariant" && trace.length === 1)
    return headings.map((one) => ({ ...one, lines: [...one.lines, ...stateLines(trace[0]), ""] }));
  return [...headings, ...traceMessages(violation, style)];
}

/** Repeats a violation in dscheck's wording, if that differs from TLC's. Scripts for `dscheck tlc` search for it. */
export function ownWording(violation: Violation, run: RunInfo): TlcMessage[] {
  const { kind, property, message, trace, isInitial } = violation;
  if (isInitial || (kind === "invariant" && trace.length === 1)) {
    const subject = isInitial ? "Property" : "Invariant";
    return [error(CODE.general, `${subject} ${property} is violated by the initial state.`)];
  }
  const failed = failedPropertyKind(violation, run);
  const differs = kind === "assertion" || failed === "invariant" || failed === "step";
  return differs ? [error(CODE.general, `${property}: ${message}`)] : [];
}

export function violationHeadings(violation: UntracedViolation, { isTool }: OutputStyle): TlcMessage[] {
  const { kind, property, steps, isInitial } = violation;
  if (kind === "deadlock") return [error(CODE.deadlock, "Deadlock reached.")];
  if (kind === "step") return [error(CODE.actionProperty, `Action property ${property} is violated.`)];
  if (kind === "temporal") {
    const lines = [`Temporal property ${property} was violated.`, TEMPORAL_UNNAMED];
    // An editor would show two messages as two errors.
    return isTool ? [error(CODE.temporal, ...lines)] : lines.map((line) => error(CODE.temporal, line));
  }
  if (isInitial)
    return [error(CODE.propertyInitially, `Property ${property} is violated by the initial state:`)];
  if (steps === 0)
    return [error(CODE.invariantInitially, `Invariant ${property} is violated by the initial state:`)];
  return [error(CODE.invariant, `Invariant ${property} is violated.`)];
}

/** Returns the kind of the property whose evaluation failed; undefined for any other violation. */
function failedPropertyKind({ kind, property, question }: Violation, run: RunInfo): string | undefined {
  if (kind !== "property-error" || question !== undefined) return undefined;
  return run.declared.properties.find(({ name }) => name === property)?.kind;
}

function evaluationError(violation: Violation, run: RunInfo): TlcMessage {
  const { kind, property, message } = violation;
  if (kind === "assertion") return error(CODE.assertion, ASSERTION_FAILED, JSON.stringify(message));
  switch (failedPropertyKind(violation, run)) {
    case "invariant":
      return error(CODE.invariantThrew, `Evaluating invariant ${property} failed.`, message);
    case "step":
      return error(CODE.actionPropertyThrew, `Evaluating action property ${property} failed.`, message);
    default:
      return error(CODE.general, `${property}: ${message}`);
  }
}

/** Names the expression that failed, in the form that editors turn into a link. */
function positionOf(place: Place | null): TlcMessage[] {
  if (place === null) return [];
  const point = `${place.line}, column ${place.column}`;
  return [
    error(
      CODE.errorPosition,
      "The error occurred when TLC was evaluating the nested",
      "expressions at the following positions:",
      `0. Line ${point} to line ${point} in ${moduleOf(place)}`,
    ),
  ];
}

/** Describes a failure of the search that has no trace. */
export function failureMessages({ failure, properties }: SearchResult): TlcMessage[] {
  if (failure === null) return [];
  const { kind, message, location } = failure;
  if (kind === "assertion")
    return [error(CODE.assertion, ASSERTION_FAILED, message), ...positionOf(location)];
  const own = error(CODE.general, message);
  if (kind !== "condition") return [own, ...positionOf(location)];
  const failed = properties.find(({ role, verdict }) => role === "postcondition" && verdict === "violated");
  if (failed === undefined || location === null) return [own];
  const which = `${failed.name} at ${rangeText(location)}`;
  // TLC has codes for these two messages, but VS Code's extension does not know them.
  const text = failure.isFalsePostcondition
    ? `Postcondition ${which} is false.`
    : `Evaluating postcondition ${which} failed.`;
  return [own, error(CODE.general, text)];
}

/** Describes an error that ended the run without a result. */
export function refusalMessages({
  code,
  message,
  place,
  isOfConfig,
  isFalseAssumption,
}: ErrorData): TlcMessage[] {
  if (isOfConfig && place?.file.endsWith(".cfg"))
    return [
      error(CODE.general, `TLC found an error in the configuration file at line ${place.line}`, message),
    ];
  if (isOfConfig) return [error(CODE.general, message)];
  if (code === EXIT.spec) return [error(CODE.parsingFailed, "Parsing or semantic analysis failed.", message)];
  if (code === EXIT.assertion)
    return [error(CODE.assertion, ASSERTION_FAILED, message), ...positionOf(place)];
  if (code !== EXIT.assumption || place === null) return [error(CODE.general, message), ...positionOf(place)];
  return isFalseAssumption
    ? [error(CODE.assumptionFalse, `Assumption ${rangeText(place)} is false.`)]
    : [error(CODE.assumptionThrew, `Evaluating assumption ${rangeText(place)} failed.`, message)];
}
