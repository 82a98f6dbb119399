/** Gets the mistakes that the base catches, from the cache if it has them. */
import { hashOf } from "../../../check/load/content-hash.ts";
import { type Catalogue, catalogueOf } from "../../mutate/evidence/catalogue.ts";
import type { CiCheck } from "../recorded-check.ts";
import { keyOf } from "../result-cache.ts";
import type { MutantTrial } from "./trial.ts";

/** A catalogue that takes longer says so, because nothing else is printed meanwhile. */
const QUIET_MS = 10_000;
const INTERVAL_MS = 120_000;

/** The catalogue may take this share of the time that is left. The rest goes to the mistakes that it has found. */
const TIME_SHARE = 0.75;

/** The mutants nearest to the edit come first. A later run continues a catalogue that the time limit has ended. */
export async function baseCatalogue({ comparison, probed, run }: MutantTrial): Promise<Catalogue> {
  const { cache } = run.options;
  const key = cache && (await catalogueKey(probed.old, run.base.config!.workingDirectory));
  const earlier = key === null ? null : cache!.readData<Catalogue>(key);
  if (earlier !== null && earlier.untried === undefined) return earlier;
  const began = performance.now();
  let dueAt = began + QUIET_MS;
  const mayContinue = (triedCount: number, of: number): boolean => {
    if (performance.now() >= dueAt) {
      dueAt = performance.now() + INTERVAL_MS;
      const later = key === null ? "" : "; later runs take the result from the cache";
      run.warn(`trying mutant ${triedCount + 1} of ${of} in ${run.base.revision}${later}`);
    }
    return performance.now() < began + TIME_SHARE * (run.endsAt - began);
  };
  const distanceOf = (mutant: number): number => comparison.distanceToEdit(mutant);
  const catalogue = await catalogueOf(comparison.old, { earlier, distanceOf, mayContinue });
  if (key !== null) cache!.write(key, catalogue);
  return catalogue;
}

/** Returns null if the spec may read data that the key does not cover. */
async function catalogueKey(checks: readonly CiCheck[], directory: string): Promise<string | null> {
  const hashes: string[] = [];
  for (const check of checks) {
    const key = await keyOf(check, directory);
    if (key === null || key.readsData) return null;
    hashes.push(key.hash);
  }
  return hashOf(JSON.stringify(["catalogue", hashes]));
}
