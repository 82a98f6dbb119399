/** Converts an error that was thrown during a search into the failure that is reported, or into an objection. */

import { queuesToKeep } from "../engine/ignore/ignore-off.ts";
import type { Objection } from "../engine/objections/objection.ts";
import { ObjectionError } from "../engine/objections/objection-error.ts";
import { SplitWanted } from "../engine/split/split-wanted.ts";
import { callSite, ownPlaceOf } from "../spec/call-site.ts";
import {
  AsymmetryError,
  EvaluationError,
  FalseIgnoreError,
  PlainValueError,
  RuleError,
  SpecError,
  UntestedSymmetryError,
} from "../spec/errors.ts";
import type { FrontEndRemark } from "../spec/model/front-end.ts";
import type { Model } from "../spec/model/model.ts";
import type { Halt } from "./attempt/outcome.ts";
import { CheckpointError } from "./checkpoint/checkpoint.ts";
import { StorageError } from "./disk/storage.ts";
import { AddressSpaceError } from "./reserve.ts";
import type { SearchFailure } from "./result.ts";

/** `model`: null if the error was thrown before the model was declared. */
export function failureOf(error: unknown, model: Model | null): Halt {
  if (error instanceof ObjectionError || error instanceof SplitWanted) {
    const objection = placed(error.objection, model);
    return { kind: "rule", message: error.message, action: null, location: null, objection };
  }
  const failure = asThrown(error, model);
  const keeping = model && queuesToKeep(error, model);
  if (keeping !== null) return { ...failure, objection: keeping.objection };
  if (model?.frontEnd == null || !(error instanceof AsymmetryError)) return failure;
  const message = `${error.finding}; remove SYMMETRY from the configuration`;
  const remark = symmetryRemark(error, failure);
  return { ...failure, message, objection: { reason: "asymmetric", because: error.finding, remark } };
}

/** Adds the line of the property that an objection names. */
function placed(objection: Objection, model: Model | null): Objection {
  if (!("property" in objection)) return objection;
  const location = model?.properties.find(({ name }) => name === objection.property)?.location;
  return { ...(location && { location }), ...objection };
}

/** The warning about SYMMETRY names at most this many asymmetric constructs. */
const SITES_MAX = 3;

function symmetryRemark(error: AsymmetryError, { location }: SearchFailure): FrontEndRemark {
  const { finding, sites } = error;
  const sorted = sites.toSorted((a, b) => a.place.line - b.place.line || a.place.column - b.place.column);
  const named = sorted.map(
    ({ construct, place }) => `${construct} at ${place.file.split(/[\\/]/).at(-1)}:${place.line}`,
  );
  const causes = [...new Set(named)].slice(0, SITES_MAX);
  const cause = causes.length === 0 ? "" : `, because of ${causes.join(" or ")}`;
  // For a spec that is known to be asymmetric, the flag would skip reachable states and explore unreachable ones.
  const advice =
    error instanceof UntestedSymmetryError
      ? "; if the spec is symmetric, --trust-symmetry forces SYMMETRY"
      : "";
  return {
    name: "SYMMETRY",
    message: `SYMMETRY is not applied: ${finding}${cause}. The search may count more states than TLC${advice}`,
    location: sorted[0]?.place ?? location,
  };
}

function asThrown(error: unknown, model: Model | null): SearchFailure {
  const nowhere = { action: null, location: null };
  if (error instanceof EvaluationError) {
    const location = error.thrown === null ? null : callSite(error.thrown);
    const kind = error.isAssertion ? "assertion" : error.part;
    return { kind, message: error.message, action: null, location };
  }
  if (error instanceof RuleError)
    return {
      kind: "rule",
      message: error.message,
      ...culpritOf(error, model),
      ...(isOfPlainValue(error) && { isPlainValue: true }),
      ...(error instanceof FalseIgnoreError && { falseIgnore: error.network }),
      ...(error instanceof FalseIgnoreError &&
        error.reduction !== undefined && { falseShortcut: error.reduction }),
    };
  if (error instanceof SpecError)
    return { kind: "spec", message: error.message, action: null, location: ownPlaceOf(error) };
  if (error instanceof CheckpointError && !error.hasRemedy)
    return { kind: "system", message: error.message, ...nowhere, isCheckpointUnusable: true };
  if (error instanceof CheckpointError || error instanceof StorageError || error instanceof AddressSpaceError)
    return { kind: "system", message: error.message, ...nowhere };
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return { kind: "internal", message: text, ...nowhere };
}

function isOfPlainValue(error: unknown): boolean {
  return error instanceof PlainValueError || (error instanceof RuleError && isOfPlainValue(error.cause));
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
