/** Gets the mistakes that the base catches, from the cache if it has them. */
import { hashOf } from "../../../check/load/content-hash.ts";
import { type Catalogue, catalogueOf } from "../../mutate/evidence/catalogue.ts";
import type { MutableSpec } from "../../mutate/evidence/mutable-spec.ts";
import type { FinishedChecks } from "../change/finished-checks.ts";
import type { CiCheck } from "../recorded-check.ts";
import { keyOf } from "../result-cache.ts";

/** A catalogue that takes longer says so, because nothing else is printed meanwhile. */
const QUIET_MS = 10_000;
const INTERVAL_MS = 120_000;

/** `checks` are those that `spec` was opened with. */
export async function baseCatalogue(
  spec: MutableSpec,
  checks: readonly CiCheck[],
  run: FinishedChecks,
): Promise<Catalogue> {
  const { cache } = run.options;
  const key = cache && (await catalogueKey(checks, run.base.config!.workingDirectory));
  const known = key === null ? null : cache!.readData<Catalogue>(key);
  if (known !== null) return known;
  let dueAt = performance.now() + QUIET_MS;
  const catalogue = await catalogueOf(spec, "all", (triedCount, of) => {
    if (performance.now() < dueAt) return;
    dueAt = performance.now() + INTERVAL_MS;
    const later = key === null ? "" : "; later runs take the result from the cache";
    run.warn(`trying mutant ${triedCount} of ${of} in ${run.base.revision}${later}`);
  });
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
