/** Looks for a dependency that explains a failure of `--vary`. A worker does this instead of a batch of walks. */
import type { WalkBatch } from "../batch.ts";
import type { WalkerSetup } from "../subject.ts";
import { VariedModels } from "../varied-models.ts";
import type { Dependencies, VariedFailure } from "./dependencies.ts";
import { fixedQuorums } from "./fixed-quorums.ts";
import { missingRetries } from "./missing-retries.ts";

/** Returns dependencies that the batch does not know yet; null if the failure stands. */
export function explain(setup: WalkerSetup, batch: WalkBatch, failure: VariedFailure): Dependencies | null {
  const { spec, given, options, keepsIgnored } = setup;
  const { choice, dependencies, seed } = batch;
  const { violation, parameters } = failure;
  const space = new VariedModels(spec, given, options.properties, { choice, dependencies });
  const failing = { parameters, model: spec.instantiate(parameters) };
  const retries = missingRetries(space, failing, violation, keepsIgnored);
  if (retries.length > 0) return { quorums: [], retries };
  // A user who names a size asks whether the spec is correct with other values of it.
  if (Array.isArray(choice)) return null;
  const quorums = fixedQuorums(failing, { spec, space, violation, options, seed });
  return quorums.length > 0 ? { quorums, retries: [] } : null;
}
