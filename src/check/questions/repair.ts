/** Finds the arguments with which `diff` compares a failure with its repair. */

import { orElse } from "../../base/errors.ts";
import type { Violation } from "../../engine/step/trace.ts";
import { declaredWith, type ParameterAssignment } from "../../search/bounds/declare.ts";
import { repairsOf } from "../compare/repair.ts";
import { keysText } from "../options/repeat-keys.ts";
import type { AskedModel } from "./question.ts";
import { guideAlong } from "./trace-guide.ts";

export interface RepairQuestion {
  readonly failure: Violation;
  readonly keepsIgnored: boolean;
  /** The key is for the model with these values, if the trace fails there too. */
  readonly preferred: ParameterAssignment;
  /** The parameters of runs that are known to hold. */
  readonly holding: readonly ParameterAssignment[];
}

export interface DiffArguments {
  /** The switches that repair the spec, in the order of `repairsOf`. */
  readonly repairs: readonly ParameterAssignment[];
  /** A key of `--repeat`, and the changed parameters that it needs; null if no key leads to the failure. */
  readonly trace: { readonly key: string; readonly changes: ParameterAssignment } | null;
}

export function diffArguments({ loaded, parameters }: AskedModel, request: RepairQuestion): DiffArguments {
  const repairs = repairsOf(loaded.spec, parameters, request.holding);
  for (const changes of [request.preferred, {}]) {
    const sized = declaredWith(loaded, { ...parameters, ...changes });
    const key = sized && orElse(() => guideAlong(sized.model, request.failure, request.keepsIgnored), null);
    if (key !== null) return { repairs, trace: { key: keysText([key]), changes } };
  }
  return { repairs, trace: null };
}
