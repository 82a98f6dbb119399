/** Opens both versions of an edited spec with their mutants. */

import { checkOptions } from "../../../check/options/options.ts";
import { MutantComparison } from "../../mutate/evidence/comparison.ts";
import { MutableSpec } from "../../mutate/evidence/mutable-spec.ts";
import type { InBase } from "../change/base-config.ts";
import { type FinishedChecks, throwIfEnded } from "../change/finished-checks.ts";
import type { EditedSpec } from "../change/gate-changes.ts";
import { boundedCheck } from "../fallback/bounded-check.ts";
import { type CiCheck, optionsOf } from "../recorded-check.ts";
import { expectsNoViolation } from "../simulation.ts";

export interface BothChecks {
  readonly old: readonly CiCheck[];
  readonly now: readonly CiCheck[];
}

export interface MutantTrial {
  readonly edited: EditedSpec;
  readonly run: FinishedChecks;
  /** The checks in whose models the mutants are tried. The index in such a list names a model. */
  readonly probed: BothChecks;
  readonly comparison: MutantComparison;
}

/** Returns the checks that expect no violation. Those of the base keep their own order, on which its catalogue depends. */
export function checksOf({ pairs }: EditedSpec): BothChecks {
  return {
    old: pairs
      .flatMap(({ old }) => old ?? [])
      .filter(expectsNoViolation)
      .sort((a, b) => a.index - b.index),
    now: pairs.flatMap(({ now }) => now ?? []).filter(expectsNoViolation),
  };
}

/** The bundle of a refinement has two specs. Such a check runs only on the suspects. */
export function isProbed({ refines }: CiCheck): boolean {
  return refines === undefined;
}

/** `owner` ends the threads of both versions. */
export async function openTrial(
  edited: EditedSpec,
  run: FinishedChecks,
  owner: AsyncDisposableStack,
): Promise<MutantTrial> {
  const { old, now } = checksOf(edited);
  const withSizes = (check: CiCheck): CiCheck[] => [check, ...(edited.sizes.get(check) ?? [])];
  const probed = {
    old: old.filter(isProbed).flatMap(withSizes),
    now: now.filter(isProbed).flatMap((check) => withSizes(asRun(check, run))),
  };
  // A further size has the index of its check, which comes first. So it corresponds to the main size if it has been renamed.
  const partnerOf = ({ index, name }: CiCheck): number => {
    const partner = edited.pairs.find((pair) => pair.old?.index === index)?.now?.index;
    const same = probed.now.findIndex((one) => one.index === partner && one.name === name);
    return same >= 0 ? same : probed.now.findIndex((one) => one.index === partner);
  };
  const comparison = new MutantComparison({
    old: owner.use(await open(probed.old, run, run.base.config!.inBase)),
    now: owner.use(await open(probed.now, run, (task) => task())),
    checks: new Map(probed.old.map(partnerOf).entries()),
    renamed: edited.renamed,
    former: edited.former,
  });
  return { edited, run, probed, comparison };
}

function asRun(check: CiCheck, { rows }: FinishedChecks): CiCheck {
  const hasFallenBack = rows.some((row) => row.index === check.index && row.fellBack !== undefined);
  return hasFallenBack ? boundedCheck(check) : check;
}

function open(checks: readonly CiCheck[], run: FinishedChecks, inPlace: InBase): Promise<MutableSpec> {
  return MutableSpec.open({
    path: checks[0].path,
    checks: checks.map((check) => checkOptions(optionsOf(check), "program")),
    around: async (task) => {
      throwIfEnded(run);
      return inPlace(task);
    },
  });
}
