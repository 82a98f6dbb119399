/** The audit's adapter for an evaluation of an `m.ignore` test. */

import { Recorder } from "../../engine/evaluation/observe.ts";
import type { IgnoreEvaluation } from "../../engine/ignore/ignored.ts";
import { Checks } from "../../engine/properties/checks.ts";
import { type AuditContext, type AuditedEvaluation, wideHash } from "./audited-evaluation.ts";
import { NamePattern } from "./name-pattern.ts";

export function auditedIgnoring(
  { model, parts, ignored }: AuditContext,
  { link, message, receiver, isIgnored, reads }: IgnoreEvaluation,
): AuditedEvaluation<boolean> {
  const { network, by, slot } = link;
  const pattern = new NamePattern(parts);
  pattern.addPart(parts.messageKindAt(slot), message, slot, 1);
  pattern.addPart(by.ordinal, receiver, link.receiver, 2);
  return {
    of: model.actions.length + Checks.count(model) + network.ordinal,
    name: `m.ignore(${network.name})`,
    culprit: null,
    impurity:
      "results for the same receiver and message; the function passed to m.ignore() must not read time, Math.random, module variables or the order of unordered collections",
    reads,
    made: isIgnored,
    places: 0,
    content: pattern.hash,
    signatures: pattern.signatures,
    isRepeatable: () => ignored.askAgain(link, message, receiver) === isIgnored,
    under(renaming) {
      const renamedMessage = parts.renameMessage(slot, message, renaming);
      const renamedReceiver = parts.rename(by.ordinal, receiver, renaming);
      return {
        input: () => wideHash(renamedMessage, renamedReceiver),
        make: () => {
          const recorder = new Recorder();
          const made = ignored.askOther(link, renamedMessage, renamedReceiver, recorder);
          // An `m.ignore` test records all reads at the first slot of the receiver's variable, and they must stay there.
          // The audit will apply the inverse renaming to these reads, so apply the renaming here to cancel that out.
          return { made, reads: recorder.reads.map((one) => ({ ...one, slot: renaming.slots[one.slot] })) };
        },
        describe: String,
        whole: () => null,
      };
    },
    describeUnder: () => String(isIgnored),
  };
}
