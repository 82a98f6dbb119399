/**
 * The audit tests, evaluation by evaluation, that a spec's functions are pure and symmetric. Memoization relies on
 * both.
 * - Purity: the evaluation is repeated on unordered collections that were filled in the opposite order. Some
 *   evaluations are repeated once more at the end of the search.
 * - Symmetry: the evaluation is repeated under renamings (permutations of scalarset members), and must give the renamed
 *   result. All renamings are tried if there are few, otherwise each swap of two members.
 *
 * A renamed evaluation may read other slots than the original, for instance if a loop over nodes ends early. Symmetry
 * then depends on these slots too, so they are added to the key of the memoized result: with other values there, the
 * function is evaluated and audited again. If no renaming reads other slots, the function is symmetric in every state
 * that agrees with the audited reads.
 *
 * audit-plan.ts chooses the evaluations for this full audit. The others get a short audit: one repetition under the
 * renaming that reverses the order of all ids. If the evaluation traverses a Set or Map, or there is no symmetry, it is
 * also repeated on reversed collections. If a result differs, the full audit follows.
 *
 * Spec errors are reported when the level ends (engine/evaluation/spec-errors.ts).
 */

import { readsOrder, watchingOrder } from "../../engine/evaluation/call-frame.ts";
import type { Instance } from "../../engine/evaluation/instances.ts";
import { type Read, Recorder } from "../../engine/evaluation/observe.ts";
import { memoizesCalls } from "../../engine/evaluation/recorded-calls.ts";
import type { SpecErrors } from "../../engine/evaluation/spec-errors.ts";
import type { Asked } from "../../engine/ignore/ignored.ts";
import { avalanche } from "../../engine/parts/words.ts";
import type { CheckEvaluation } from "../../engine/properties/checks.ts";
import { splittingOf } from "../../engine/split/split-model.ts";
import { allRenamingsOf, RenamedInstances, Renaming, swapsOf } from "../../engine/symmetry/renamings.ts";
import type { ActionEvaluation } from "../../engine/transitions/action-evaluations.ts";
import { AsymmetryError, impure, type OrderSite } from "../../spec/errors.ts";
import { type Id, membersOf, nameOfId } from "../../spec/values/ids.ts";
import { collectingOrderSites } from "../../spec/values/order-reads.ts";
import { type AuditPlan, functionCount } from "./audit-plan.ts";
import { AuditedAction } from "./audited-action.ts";
import { auditedAnswer } from "./audited-answer.ts";
import { auditedAppend } from "./audited-append.ts";
import type {
  AuditContext,
  AuditedEvaluation,
  RenamedEvaluation,
  RepeatableEvaluation,
  Whole,
} from "./audited-evaluation.ts";
import { auditedIgnoring } from "./audited-ignoring.ts";
import { plainAudit } from "./plain-audit.ts";

/**
 * All renamings are tried if there are at most this many, otherwise each swap of two members. The limit is higher for
 * evaluations that read the order of ids, because they may single out several ids at once.
 */
const ORDER_MAX = 24;
const ORDER_MAX_OF_PICKED = 720;
const ORDER_MAX_OF_TLA = 5040; // above it, the search turns SYMMETRY off instead of trusting a sample

/** How many evaluations of each function are repeated at the end: the first ones, and those with the least hash. */
const SAVED_FIRST = 8;
const SAVED_LEAST = 8;

const NOTHING: readonly Read[] = [];

/**
 * Returns the renamings to try, starting with the identity. `ofOrder` asks for more than the swaps of two ids, for
 * evaluations that read the order of ids: they may be asymmetric only under a permutation of three or more ids.
 */
function auditRenamings({ model, parts: { names } }: AuditContext, ofOrder: boolean): Renaming[] {
  const orderMax = model.frontEnd === null ? ORDER_MAX_OF_PICKED : ORDER_MAX_OF_TLA;
  if (names.order <= (ofOrder ? orderMax : ORDER_MAX)) return allRenamingsOf(model, names);
  const same = { rank: 0, to: names.positionOf };
  const swaps = [new Renaming(model, names, same), ...swapsOf(model, names, false)];
  if (!ofOrder) return swaps;
  // There are too many renamings to try all, so add a fixed pseudo-random sample to the swaps.
  const left = Math.max(0, ORDER_MAX_OF_PICKED - swaps.length);
  const ranks = Array.from({ length: left }, (_, n) => 1 + ((avalanche(n + 1) >>> 0) % (names.order - 1)));
  return [...swaps, ...ranks.map((rank) => new Renaming(model, names, names.permutationOf(rank)))];
}

type Plan = Pick<AuditPlan, "isChosen" | "isSample" | "verified">;

/** Two members of an id set that a function treats differently. */
interface Different {
  readonly set: string;
  readonly members: readonly Id[];
}

export class Audit {
  /** False once the search is over, because evaluations that only explain the result need no audit. */
  isActive = true;
  readonly plain: ReturnType<typeof plainAudit>;
  readonly #context: AuditContext;
  readonly #plan: Plan;
  readonly #specErrors: SpecErrors;
  readonly #renamings: readonly Renaming[];
  /** The renamings for evaluations that read the order of ids; computed on first use. */
  #renamingsOfOrder: readonly Renaming[] | null = null;
  /** Reverses the order of each set of interchangeable ids; null without symmetry. */
  readonly #reversal: Renaming | null;
  readonly #renamedInstances: readonly RenamedInstances<Instance>[];
  /** For each function of the spec: the evaluations to repeat at the end of the search. */
  readonly #saved: RepeatableEvaluation[][];

  constructor(context: AuditContext, plan: Plan, specErrors: SpecErrors) {
    const { model, parts, transitions } = context;
    this.#context = context;
    this.#renamings = auditRenamings(context, model.picksByOrder);
    const { names } = parts;
    const to = names.positionOf.map((position, name) => names.sizes[names.setOf[name]] - 1 - position);
    this.#reversal = names.order > 1 ? new Renaming(model, names, { rank: names.rank(to), to }) : null;
    this.#plan = plan;
    this.#specErrors = specErrors;
    this.#saved = Array.from({ length: functionCount(model) }, () => []);
    this.#renamedInstances = model.actions.map((action) => {
      const instances = transitions.instances.filter((instance) => instance.action === action);
      return new RenamedInstances(`action ${action.name}`, instances, parts);
    });
    this.plain = plainAudit(context, this.#renamedInstances, () =>
      !this.isActive ? [] : this.#hasTooManyRenamings ? null : this.#renamingsForOrder,
    );
  }

  /** Audits an evaluation of an action. Returns the reads that only its renamings made, to extend its cache key. */
  afterAction(
    instance: Instance,
    message: number,
    ids: Int32Array,
    evaluation: ActionEvaluation,
  ): readonly Read[] {
    if (!this.isActive) return NOTHING;
    const renamed = this.#renamedInstances[instance.action.ordinal];
    return this.#audit(
      new AuditedAction(this.#context, renamed, instance, message, ids, evaluation),
      evaluation.readsOrder,
    );
  }

  /** Audits an evaluation of a property or another predicate on states. Returns reads to add to its cache key. */
  afterAnswer(evaluation: CheckEvaluation): readonly Read[] {
    return this.isActive ? this.#audit(auditedAnswer(this.#context, evaluation), readsOrder()) : NOTHING;
  }

  afterAppend(operation: number, slot: number, part: number, history: number): void {
    if (this.isActive)
      this.#audit(auditedAppend(this.#context, operation, slot, part, history), readsOrder());
  }

  /** Audits an evaluation of an `m.ignore` test. Returns reads to add to its cache key. */
  afterIgnoring(asked: Asked): readonly Read[] {
    return this.isActive ? this.#audit(auditedIgnoring(this.#context, asked), readsOrder()) : NOTHING;
  }

  /** Evaluates all actions and properties in one state, and audits each evaluation. */
  auditState(ids: Int32Array): void {
    const { checks, transitions } = this.#context;
    for (const instance of transitions.instances)
      for (const message of transitions.messagesFor(instance, ids))
        this.afterAction(instance, message, ids, transitions.observe(instance, message, ids));
    for (const check of checks.all)
      for (const instance of check.instances) {
        const { answer, reads } = checks.observe(check, instance.bound, ids, ids);
        this.afterAnswer({ check, instance, before: ids, after: ids, answer, reads });
      }
  }

  /**
   * Evaluates a step of a trace again before the trace is reported, and throws if the result differs. Only purity is
   * tested, not symmetry, because a trace never renames ids.
   */
  expectStep(instance: Instance, message: number, ids: Int32Array, evaluation: ActionEvaluation): void {
    const renamed = this.#renamedInstances[instance.action.ordinal];
    expectRepeatable(new AuditedAction(this.#context, renamed, instance, message, ids, evaluation));
  }

  expectAnswer(evaluation: CheckEvaluation): void {
    expectRepeatable(auditedAnswer(this.#context, evaluation));
  }

  /** Repeats the saved evaluations at the end of the search, because module variables may have changed since. */
  repeat(): void {
    this.isActive = false;
    for (const evaluations of this.#saved)
      for (const evaluation of evaluations) if (!evaluation.isRepeatable()) this.#refuseImpure(evaluation);
  }

  #audit<Made>(evaluation: AuditedEvaluation<Made>, readsOrder: boolean): readonly Read[] {
    if (readsOrder && this.#hasTooManyRenamings) return this.#refuseUntested(evaluation);
    const { of, places, content } = evaluation;
    const isChosen = this.#plan.isChosen({ of, places, content, readsOrder });
    if (!isChosen && (this.#plan.isSample || this.#passesShortAudit(evaluation))) return NOTHING;
    const renamings = readsOrder ? this.#renamingsForOrder : this.#renamings;
    const renamed: RenamedEvaluation<Made>[] = [];
    if (this.#isVerified(evaluation, renamings, renamed)) return NOTHING;
    if (!evaluation.isRepeatable()) {
      this.#refuseImpure(evaluation);
      return NOTHING;
    }
    this.#save(evaluation);
    const beyond = this.#auditRenamed(evaluation, renamings, renamed, readsOrder);
    if (beyond === null || beyond.length > 0) return beyond ?? NOTHING;
    for (const [at, one] of renamed.entries())
      this.#plan.verified.add(of, one.input(), evaluation.describeUnder(renamings[at]));
    return NOTHING;
  }

  #passesShortAudit<Made>(evaluation: AuditedEvaluation<Made>): boolean {
    if (this.#reversal !== null) {
      const renamed = evaluation.under(this.#reversal);
      const { made: again, isFreeOfOrder } = watchingOrder(renamed.make);
      if (again === null || renamed.describe(again.made) !== evaluation.describeUnder(this.#renamings[0]))
        return false;
      // The renamed evaluation has also tested purity, unless it traversed a Set or Map, whose order could matter.
      // Traversals of split variables are not detected, so a model with split variables always takes the test below.
      if (isFreeOfOrder && splittingOf(this.#context.model).splits.size === 0) return true;
    }
    return evaluation.hasSameEffectAgain?.() ?? evaluation.isRepeatable();
  }

  /**
   * Returns whether the evaluation, under some renaming, is already verified with the same result. Appends each
   * renamed evaluation to `renamed`. If this returns false, `renamed` has one entry for every renaming.
   */
  #isVerified<Made>(
    evaluation: AuditedEvaluation<Made>,
    renamings: readonly Renaming[],
    renamed: RenamedEvaluation<Made>[],
  ): boolean {
    const { verified } = this.#plan;
    for (const [at, renaming] of renamings.entries()) {
      const one = evaluation.under(renaming);
      renamed.push(one);
      const agrees = verified.agrees(evaluation.of, one.input(), () => evaluation.describeUnder(renaming));
      if (agrees === null) continue;
      if (agrees) {
        if (at > 0) verified.add(evaluation.of, renamed[0].input(), evaluation.describeUnder(renamings[0]));
        return true;
      }
      for (const other of renamings.slice(at + 1)) renamed.push(evaluation.under(other));
      return false;
    }
    return false;
  }

  get #hasTooManyRenamings(): boolean {
    return this.#context.model.frontEnd !== null && this.#context.parts.names.order > ORDER_MAX_OF_TLA;
  }

  get #renamingsForOrder(): readonly Renaming[] {
    this.#renamingsOfOrder ??= auditRenamings(this.#context, true);
    return this.#renamingsOfOrder;
  }

  /** Saves an evaluation for `repeat`. A full list keeps its first entries, and those with the least hashes. */
  #save(evaluation: RepeatableEvaluation): void {
    const saved = this.#saved[evaluation.of];
    if (saved.length === SAVED_FIRST + SAVED_LEAST) {
      const greatest = saved.reduce(
        (most, one, at) => (at >= SAVED_FIRST && one.content > saved[most].content ? at : most),
        SAVED_FIRST,
      );
      if (evaluation.content >= saved[greatest].content) return;
      saved.splice(greatest, 1);
    }
    evaluation.save?.();
    saved.push(evaluation);
  }

  /**
   * Repeats the evaluation under each renaming. Returns the reads that only the renamed evaluations made, mapped back
   * to the original's ids; or null if the spec was refused.
   */
  #auditRenamed<Made>(
    evaluation: AuditedEvaluation<Made>,
    renamings: readonly Renaming[],
    renamed: readonly RenamedEvaluation<Made>[],
    readsOrder: boolean,
  ): readonly Read[] | null {
    const [same, ...others] = renamed as [RenamedEvaluation<Made>, ...RenamedEvaluation<Made>[]];
    const own = same.describe(evaluation.made);
    const known = new Map([[same.input(), evaluation.made]]);
    const read = new Recorder();
    for (const { side, slot, field } of evaluation.reads) read.note(side, slot, field);
    const beyond = new Recorder();
    /** Notes the reads of a renamed evaluation that the original did not make. Returns whether there were any. */
    const noteUnread = (reads: readonly Read[], renaming: Renaming): boolean => {
      const { parts } = this.#context;
      const unread = reads
        .map(({ side, slot, field }) => ({
          side,
          slot: renaming.slots[slot],
          field: parts.renameField(parts.kindAt[slot], field, renaming),
        }))
        .filter((one) => !read.has(one));
      for (const { side, slot, field } of unread) beyond.note(side, slot, field);
      return unread.length > 0;
    };
    // A loop over a split Map may exit early, so also record the entries that it reads in the opposite order.
    if (this.#context.transitions.values.isSplit && (readsOrder || memoizesCalls(this.#context.model)))
      noteUnread(evaluation.reversedReads?.() ?? [], renamings[0]);
    let ownWhole: Whole | null | undefined;
    for (const [at, other] of others.entries()) {
      const { inverse } = renamings[at + 1];
      const input = other.input();
      let made = known.get(input);
      if (made === undefined) {
        const again = other.make();
        const readMore = noteUnread(again?.reads ?? [], inverse);
        made = again?.made;
        if (made !== undefined && !readMore) known.set(input, made);
      }
      if (made !== undefined && other.describe(made) === own) continue;
      ownWhole ??= same.whole();
      const whole = other.whole();
      if (whole !== null && ownWhole !== null && whole.text === ownWhole.text) {
        // This instance is not symmetric by itself, but all instances together are. That may change with any value that
        // one of the instances reads, so add the reads of all instances to the cache key.
        noteUnread(ownWhole.reads, renamings[0]);
        noteUnread(whole.reads, inverse);
        continue;
      }
      // An impure function also gives different results under renamings, so purity is tested first.
      const sites = new Set<OrderSite>();
      const different = evaluation.isRepeatable()
        ? collectingOrderSites(sites, () => this.#treatedDifferently(evaluation, renamings))
        : null;
      if (different === null) this.#refuseImpure(evaluation);
      else this.#refuseAsymmetric(evaluation, different, [...sites]);
      return null;
    }
    return beyond.reads;
  }

  #refuseImpure(evaluation: RepeatableEvaluation): void {
    this.#specErrors.note(
      2 * evaluation.of,
      impure(evaluation.name, evaluation.impurity, evaluation.culprit),
    );
  }

  /** Refuses an evaluation that cannot be audited. It is repeated only to find the constructs that read an order. */
  #refuseUntested(evaluation: RepeatableEvaluation): readonly Read[] {
    const { of, name, culprit } = evaluation;
    const sites = new Set<OrderSite>();
    collectingOrderSites(sites, () => evaluation.isRepeatable());
    const finding = `there are too many permutations to test ${name}, which may be asymmetric`;
    this.#specErrors.note(2 * of + 1, new AsymmetryError(finding, "", culprit, [...sites]));
    return NOTHING;
  }

  #refuseAsymmetric(
    { of, name, culprit }: RepeatableEvaluation,
    { set, members }: Different,
    sites: readonly OrderSite[],
  ): void {
    const [a, b] = members.map(nameOfId);
    this.#specErrors.note(
      2 * of + 1,
      new AsymmetryError(
        `${name} is not symmetric: it treats ${a} and ${b} differently`,
        `, although the members of ${set} are interchangeable. Do not choose a member by order or position, for example with first(). If the order matters, declare ${set} with m.orderedIds(), or use --no-symmetry unless the spec calls arrange()`,
        culprit,
        sites,
      ),
    );
  }

  /**
   * Returns the first two scalarset members that the function treats differently in this state, or null. If `renamings`
   * has all permutations, the same pair is returned whichever symmetric state was audited first.
   */
  #treatedDifferently<Made>(
    evaluation: AuditedEvaluation<Made>,
    renamings: readonly Renaming[],
  ): Different | null {
    const { names } = this.#context.parts;
    const texts = new Map(
      renamings.map((renaming) => {
        const renamed = evaluation.under(renaming);
        const again = renamed.make();
        return [renaming.rank, again === null ? "nothing" : renamed.describe(again.made)];
      }),
    );
    for (const set of names.sets) {
      const members = membersOf(set);
      for (const [at, a] of members.entries())
        for (const b of members.slice(at + 1)) {
          const swap = names.swap(names.nameOf(a), names.nameOf(b));
          for (const renaming of renamings) {
            const swapped = texts.get(names.composed(renaming, swap).rank);
            if (swapped !== undefined && swapped !== texts.get(renaming.rank))
              return { set: set.name, members: [a, b] };
          }
        }
    }
    return null;
  }
}

function expectRepeatable(evaluation: RepeatableEvaluation): void {
  if (!evaluation.isRepeatable()) throw impure(evaluation.name, evaluation.impurity, evaluation.culprit);
}
