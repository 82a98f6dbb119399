/**
 * Decides whether a model covers the loss of messages without a fault. A message on an unordered network may stay in flight for
 * ever. For an invariant that is the same as its loss, unless some code can notice the message. The source decides, so a spec that
 * only mentions such a method gets no claim.
 */
import type { Spec } from "../../spec/define-spec.ts";
import type { Model } from "../../spec/model/model.ts";
import { factsAt } from "../../spec/source-facts.ts";

/** The methods of State whose effect depends on the messages in flight. */
const NOTICING: ReadonlySet<string> = new Set([
  "mailbox",
  "unignored",
  "sent",
  "channel",
  "sendOnce",
  "sendIfNew",
  "discard",
]);

export function coversLoss(model: Model, { location, parameters }: Spec): boolean {
  const networks = model.variables.filter(({ network }) => network !== null);
  const words = factsAt(location)?.words;
  if (words === undefined || networks.length === 0 || model.driverHooks !== null) return false;
  // With its own fault switched on, a spec may have other rules, such as a retry.
  const isOwnFault = ([name, one]: [string, Spec["parameters"][string]]): boolean =>
    name === "loss" || (one.type === "integer" && one.fault);
  return (
    !Object.entries(parameters).some(isOwnFault) &&
    networks.every(({ rules, isBucket }) => !isBucket && rules?.order === "none") &&
    !words.some(([word]) => NOTICING.has(word)) &&
    !model.actions.some(({ fault }) => fault === "loss")
  );
}
