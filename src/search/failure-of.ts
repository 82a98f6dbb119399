/** From what was thrown while a model was searched to what is told of it. */

import { IgnoreOffWanted } from "../engine/ignore-off.ts";
import { callSite, ownPlaceOf } from "../spec/call-site.ts";
import { EvaluationError, RuleError, SpecError } from "../spec/errors.ts";
import type { Model } from "../spec/model.ts";
import { CheckpointError } from "./checkpoint.ts";
import { StorageError } from "./disk/storage.ts";
import { AddressSpaceError } from "./reserve.ts";
import type { SearchFailure } from "./result.ts";
import { withTlaAdvice } from "./tla-advice.ts";

/** `model`: null before it is declared. */
export function failureOf(error: unknown, model: Model | null): SearchFailure {
  const failure = asThrown(error, model);
  return model?.dialect == null ? failure : { ...failure, message: withTlaAdvice(failure.message) };
}

function asThrown(error: unknown, model: Model | null): SearchFailure {
  const nowhere = { action: null, location: null };
  if (error instanceof EvaluationError) {
    const location = error.thrown === null ? null : callSite(error.thrown);
    const kind = error.isAssertion ? "assertion" : error.part;
    return { kind, message: error.message, action: null, location };
  }
  if (error instanceof IgnoreOffWanted)
    return { kind: "rule", message: error.message, ...nowhere, ignoreOff: error.wanted };
  if (error instanceof RuleError) return { kind: "rule", message: error.message, ...culpritOf(error, model) };
  if (error instanceof SpecError)
    return { kind: "spec", message: error.message, action: null, location: ownPlaceOf(error) };
  if (error instanceof CheckpointError && !error.hasRemedy)
    return { kind: "system", message: error.message, ...nowhere, isCheckpointUnusable: true };
  if (error instanceof CheckpointError || error instanceof StorageError || error instanceof AddressSpaceError)
    return { kind: "system", message: error.message, ...nowhere };
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return { kind: "internal", message: text, ...nowhere };
}

function culpritOf(
  { culprit, place }: RuleError,
  model: Model | null,
): Pick<SearchFailure, "action" | "location"> {
  const named = ({ name }: { readonly name: string }): boolean => name === culprit;
  const action = model?.actions.find(named);
  const found =
    action ?? model?.properties.find(named) ?? model?.finals.find(named) ?? model?.constraints.find(named);
  return { action: action?.name ?? null, location: place ?? found?.location ?? null };
}
