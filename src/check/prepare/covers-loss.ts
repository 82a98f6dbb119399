/**
 * Decides whether a model covers the loss of messages without a fault. A message on an unordered network may stay in flight for
 * ever. For safety that is the same as its loss, unless some code can notice the message. The source decides, so a spec that
 * only mentions such a method gets no claim.
 */
import type { SourceLocation } from "../../spec/call-site.ts";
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

export function coversLoss(model: Model, location: SourceLocation | null): boolean {
  const networks = model.variables.filter(({ network }) => network !== null);
  const words = factsAt(location)?.words;
  if (words === undefined || networks.length === 0 || model.driverHooks !== null) return false;
  return (
    networks.every(({ rules, isBucket }) => !isBucket && rules?.order === "none") &&
    !words.some(([word]) => NOTICING.has(word)) &&
    !model.actions.some(({ transport }) => transport?.does === "loss")
  );
}
