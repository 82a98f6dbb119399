/**
 * Audits the plain evaluations (engine/evaluation/plain-evaluations.ts) that read the order of ids, as a TLA+ `CHOOSE`
 * among model values does. It repeats the evaluation under each renaming, and compares part ids. As in audit.ts, the
 * slots that only a renamed evaluation reads are added to the key of the memoized result.
 *
 * This audit never refuses a spec. If a result differs, audit.ts examines the evaluation and explains the cause.
 */
import { BEYOND } from "../../engine/evaluation/decision-tree.ts";
import type { Instance } from "../../engine/evaluation/instances.ts";
import type { PlainEvaluation } from "../../engine/evaluation/plain-evaluations.ts";
import { PartCache } from "../../engine/parts/part-cache.ts";
import type { AskedCheck } from "../../engine/properties/checks.ts";
import type { RenamedInstances, Renaming } from "../../engine/symmetry/renamings.ts";
import type { AuditContext } from "./audited-evaluation.ts";

/** The size of each generation of the cache of renamed evaluations, in characters. */
const CACHED_SIZE_MAX = 2 ** 23;

/** An evaluation of an action or a check, in the form that the audit needs. */
interface Subject<Result, Bound> {
  /** The function's index; see `functionCount`. */
  readonly of: number;
  readonly made: PlainEvaluation<Result>;
  /** The state, if the result depends on no other state. */
  readonly ids: Int32Array | null;
  slotOf(read: number): number;
  instanceUnder(renaming: Renaming): Bound | null;
  evaluate(instance: Bound, renaming: Renaming): PlainEvaluation<Result>;
  describe(result: Result, renaming: Renaming | null): string;
}

/** `renamings` lists the renamings to try; null if there are too many. Both returned functions test for symmetry. */
export function plainAudit(
  { model, parts, transitions: { plain } }: AuditContext,
  renamedInstances: readonly RenamedInstances<Instance>[],
  renamings: () => readonly Renaming[] | null,
) {
  /** The results of earlier evaluations, by function, and by instance and the parts that determine the result. */
  const known = new PartCache<string, string>(CACHED_SIZE_MAX);
  return { ofAction, ofCheck };

  function ofAction(instance: Instance, ids: Int32Array, made: PlainEvaluation<number[][]>): boolean {
    const of = instance.action.ordinal;
    return isSymmetric<number[][], Instance>({
      ...{ of, made, ids },
      slotOf: (read) => read,
      instanceUnder: (renaming) => renamedInstances[of].of(instance, renaming),
      evaluate: (renamed, renaming) => plain!.action(renamed, ids, renaming),
      describe: (outcomes, renaming) =>
        outcomes
          .map((steps) => textOf(steps, renaming))
          .sort()
          .join(""),
    });
  }

  function ofCheck({ check, instance, before, after }: AskedCheck, made: PlainEvaluation<boolean>): boolean {
    const { question } = check;
    if (question.kind === "premise") return false;
    return isSymmetric<boolean, AskedCheck["instance"]>({
      ...{ of: model.actions.length + check.ordinal, made, ids: check.kind === "step" ? null : before },
      slotOf: (read) => (read - 1) >> 1,
      instanceUnder: (renaming) => check.renamed.of(instance, renaming),
      evaluate: ({ bound }, renaming) => plain!.answer(question, bound, before, after, renaming),
      describe: String,
    });
  }

  function isSymmetric<Result, Bound extends { readonly ordinal: number }>(
    subject: Subject<Result, Bound>,
  ): boolean {
    const { of, made, ids } = subject;
    const own = new Set(made.reads);
    const input = ids && made.reads.map(subject.slotOf).flatMap((slot) => [slot, -1 - ids[slot]]);
    return !!renamings()?.every((renaming) => {
      const instance = subject.instanceUnder(renaming);
      if (instance === null) return false;
      const key = input && `${instance.ordinal} ${textOf(input, renaming)}`;
      let text = key === null ? undefined : known.get(of, key);
      if (text === undefined) {
        const again = renaming.rank === 0 ? made : subject.evaluate(instance, renaming);
        const more = again.reads.filter((read) => !own.has(read));
        for (const read of more) if (!made.reads.includes(BEYOND + read)) made.reads.push(BEYOND + read);
        if (again.result === null) return false;
        text = subject.describe(again.result, null);
        if (key !== null && more.length === 0) known.put(of, key, text, key.length + text.length);
      }
      return text === subject.describe(made.result!, renaming);
    });
  }

  /** Describes writes (see CompiledOutcome) after a renaming. The text does not depend on their order. */
  function textOf(steps: readonly number[], renaming: Renaming | null): string {
    const texts: string[] = [];
    for (let n = 0; n < steps.length; n += 2) {
      const [slot, id] = [steps[n], -1 - steps[n + 1]];
      const part = renaming === null ? id : parts.rename(parts.kindAt[slot], id, renaming);
      texts.push(`${renaming?.slots[slot] ?? slot}:${part}`);
    }
    return `[${texts.sort()}]`;
  }
}
