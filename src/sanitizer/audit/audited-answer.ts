/** The audit's adapter for an evaluation of a property, a premise, a constraint or a final-state test. */

import { actionCodeOf, decodedLabel, type StepLabel } from "../../engine/evaluation/step-label.ts";
import { avalanche } from "../../engine/parts/words.ts";
import { instanceOn } from "../../engine/properties/check.ts";
import type { CheckAnswer, CheckEvaluation } from "../../engine/properties/checks.ts";
import type { Renaming } from "../../engine/symmetry/renamings.ts";
import { IMPURITY } from "../../spec/errors.ts";
import { isTemporal } from "../../spec/model/definitions.ts";
import {
  type AuditContext,
  type AuditedEvaluation,
  type InputHash,
  inputHashOf,
  placesOf,
  type RenamedEvaluation,
  type Whole,
} from "./audited-evaluation.ts";
import { NamePattern } from "./name-pattern.ts";

export function auditedAnswer(
  { model, parts, checks, canonicalizer, renamedState }: AuditContext,
  evaluation: CheckEvaluation,
): AuditedEvaluation<CheckAnswer> {
  const { check, instance, reads, answer } = evaluation;
  let { before, after } = evaluation;
  let inputHash: InputHash | null = null;
  const pattern = new NamePattern(parts);
  const places = placesOf(parts, reads, [before, after], pattern);
  pattern.addBound(instance.bound);
  if (instance.label !== undefined) pattern.addBound(instance.label.values);
  return {
    of: model.actions.length + check.ordinal,
    name: check.kind === "final" ? `final ${check.name}` : check.name,
    culprit: check.name,
    impurity: IMPURITY.property,
    reads,
    made: answer,
    places: avalanche(places ^ textOf(answer).length ^ (((instance.label?.ordinal ?? -1) + 1) << 8)),
    content: pattern.hash,
    signatures: pattern.signatures,
    save() {
      const saved = before.slice();
      after = before === after ? saved : after.slice();
      before = saved;
    },
    reversedReads: () => checks.observe(check, instance.bound, before, after, true).reads,
    isRepeatable: () =>
      textOf(checks.answerUnobserved(check, instance.bound, before, after)) === textOf(answer),
    under,
    describeUnder: () => textOf(answer),
  };

  function under(renaming: Renaming): RenamedEvaluation<CheckAnswer> {
    const renamed = check.renamed.of(instance, renaming);
    const label = labelUnder(renaming);
    const states = (): readonly [Int32Array, Int32Array] => {
      const from = renamedState(before, renaming);
      return [from, before === after ? from : canonicalizer.permute(after, renaming)];
    };
    return {
      input: () => {
        inputHash ??= inputHashOf(parts, reads, [before, after]);
        return inputHash(renaming, avalanche((renamed?.ordinal ?? -1) + 1) ^ hashOf(label));
      },
      make: () => {
        if (renamed === null) return null;
        const again = checks.observe(check, instanceOn(check, renamed, label).bound, ...states());
        return { made: again.answer, reads: again.reads };
      },
      describe: textOf,
      // A temporal property tracks each instance separately, so each instance must be symmetric by itself.
      whole: () => (isTemporal(check.property?.kind ?? "") ? null : wholeIn(states(), label)),
    };
  }

  function labelUnder(renaming: Renaming): StepLabel | null {
    const { label } = instance;
    return label === undefined
      ? null
      : decodedLabel(parts.codec, label, parts.encodeRenamed(label.values, renaming));
  }

  /** Describes the combined result of all instances. For a reachable, premise or final check, one true is enough. */
  function wholeIn(states: readonly [Int32Array, Int32Array], label: StepLabel | null): Whole {
    const evaluations = check.instances.map((one) =>
      checks.observe(check, instanceOn(check, one, label).bound, ...states),
    );
    const answers = new Set(evaluations.map((one) => textOf(one.answer)));
    const isOneEnough =
      (check.kind === "reachable" && !answers.has("error")) ||
      check.kind === "premise" ||
      check.kind === "final";
    const text =
      isOneEnough && answers.has("true")
        ? "true"
        : ["false", "error"].filter((one) => answers.has(one)).join();
    return { text, reads: evaluations.flatMap((one) => one.reads) };
  }
}

function hashOf(label: StepLabel | null): number {
  if (label === null) return 0;
  return [...label.key].reduce(
    (hash, byte) => avalanche(hash + byte.charCodeAt(0) + 1),
    avalanche(actionCodeOf(label)),
  );
}

function textOf(answer: CheckAnswer): string {
  return typeof answer === "boolean" ? String(answer) : "error";
}
