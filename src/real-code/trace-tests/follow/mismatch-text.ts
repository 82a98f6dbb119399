/** The message of `assertFollows`. Test runners repeat its first line in their summaries. */
import { types } from "node:util";
import { oneLine } from "../../../base/errors.ts";
import { isFields } from "../../../engine/step/pattern.ts";
import { didYouMean } from "../../../spec/did-you-mean.ts";
import { keyOf } from "../keys.ts";
import { plainCopy } from "../plain-data.ts";
import type { ItfEvent } from "../transferred.ts";
import type { Deviation, TraceMismatch } from "./code-under-test.ts";
import { shown } from "./shown.ts";

/** How the printed trace came from the first one that has failed. */
export type ShrinkResult =
  | { readonly kind: "shrunk" | "cut short"; readonly fromStepCount: number }
  | { readonly kind: "not repeated" };

export function mismatchText({ trace, deviation }: TraceMismatch, result: ShrinkResult): string {
  const { events } = trace;
  const last = events.at(-1);
  const when = last === undefined ? "At the start" : `After step ${events.length}, ${last.text}`;
  const disabled = last !== undefined && isRefused(last) ? ", which the spec disables" : "";
  const paragraphs = [
    `${when}${disabled}: ${deviationText(deviation)}`,
    events.map(stepLine).join("\n"),
    [
      ...remarksOn(result, events.length),
      `To run this trace first, add the option repeat: "${keyOf(trace)}"`,
    ].join("\n"),
  ];
  return paragraphs.filter((text) => text !== "").join("\n\n");
}

function deviationText(deviation: Deviation): string {
  if ("thrown" in deviation) return `the code threw ${thrownText(deviation.thrown)}`;
  const { field, spec, code, knownFields } = deviation;
  if (spec !== null) return `${field} is ${code} in the code, but ${spec} in the spec`;
  const hint = knownFields.length === 0 ? "" : didYouMean(/([^.[]*?)\]?$/.exec(field)![1], knownFields);
  return `${field} is ${code} in the code, but the spec has no such field${hint}`;
}

/** In Jest, an error of the test is no instance of this module's Error. */
function thrownText(thrown: unknown): string {
  return types.isNativeError(thrown) ? oneLine(`${thrown.name}: ${thrown.message}`) : shown(thrown);
}

/** A restart is disabled only because it would change nothing. */
function isRefused({ isDisabled, isFault }: ItfEvent): boolean {
  return isDisabled && !isFault;
}

function stepLine(event: ItfEvent, at: number): string {
  const { text, received } = event;
  const messages = received.map(plainCopy).map((message) => `  ${shown(withoutEnds(message))}`);
  return `${String(at + 1).padStart(4)}  ${text}${messages.join("")}${isRefused(event) ? "  (disabled)" : ""}`;
}

/** The text of a step has the sender and the receiver. */
function withoutEnds(message: unknown): unknown {
  if (!isFields(message)) return message;
  const { from: _from, to: _to, ...fields } = message;
  return fields;
}

function remarksOn(result: ShrinkResult, stepCount: number): string[] {
  if (result.kind === "not repeated")
    return [
      "This trace passed when it ran again, so it is not shrunk. The code may depend on timing, or on data that outlives a system.",
    ];
  const limit = result.kind === "cut short" ? " Shrinking ended early." : "";
  if (result.fromStepCount > stepCount)
    return [`The trace is shrunk from ${result.fromStepCount} steps.${limit}`];
  return limit === "" ? [] : [limit.trim()];
}
