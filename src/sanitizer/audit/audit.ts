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
 * Three rules shorten the full audit. docs/internals/audit.md ("Renamings that the audit skips") says why.
 * - An evaluation passes if it is a renaming of one that has passed the same audit, and has the renamed result.
 * - Of the renamings that differ only in the order of alike ids, one is tried (renamings/alike-ids.ts).
 * - If nothing suggests that an evaluation can see the order of ids, rotations replace the swaps.
 *
 * Spec errors are reported when the level ends (engine/evaluation/spec-errors.ts).
 */

import { readsOrder, watchingOrder } from "../../engine/evaluation/call-frame.ts";
import type { Instance } from "../../engine/evaluation/instances.ts";
import type { Read } from "../../engine/evaluation/observe.ts";
import { memoizesCalls } from "../../engine/evaluation/recorded-calls.ts";
import type { SpecErrors } from "../../engine/evaluation/spec-errors.ts";
import type { IgnoreEvaluation } from "../../engine/ignore/ignored.ts";
import type { CheckEvaluation } from "../../engine/properties/checks.ts";
import { splittingOf } from "../../engine/split/split-model.ts";
import {
  type RenamedInstances,
  type Renaming,
  renamedInstancesByAction,
} from "../../engine/symmetry/renamings.ts";
import type { ActionEvaluation } from "../../engine/transitions/action-evaluations.ts";
import {
  AsymmetryError,
  impure,
  type OrderSite,
  RuleError,
  UntestedSymmetryError,
} from "../../spec/errors.ts";
import { withoutEarlyStops } from "../../spec/values/early-stops.ts";
import { type Id, membersOf, nameOfId } from "../../spec/values/ids.ts";
import { collectingOrderSites } from "../../spec/values/order-reads.ts";
import { type AuditPlan, functionCount } from "./audit-plan.ts";
import { AuditedAction } from "./audited-action.ts";
import { auditedAnswer } from "./audited-answer.ts";
import { auditedAppend } from "./audited-append.ts";
import type { AuditContext, AuditedEvaluation, RepeatableEvaluation, Whole } from "./audited-evaluation.ts";
import { auditedIgnoring } from "./audited-ignoring.ts";
import { plainAudit } from "./plain-audit.ts";
import { classesOf } from "./renamings/alike-ids.ts";
import { AuditRenamings } from "./renamings/audit-renamings.ts";
import { FurtherReads } from "./renamings/further-reads.ts";

/** How many evaluations of each function are repeated at the end: the first ones, and those with the least hash. */
const SAVED_FIRST = 8;
const SAVED_LEAST = 8;

const NOTHING: readonly Read[] = [];

type AuditChoices = Pick<AuditPlan, "isChosen" | "isFull" | "isSample" | "verified">;

/** An evaluation under a renaming, with the hash of its renamed input. */
interface Form {
  readonly renaming: Renaming;
  readonly input: number;
}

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
  readonly #plan: AuditChoices;
  readonly #specErrors: SpecErrors;
  readonly #renamings: AuditRenamings;
  readonly #renamedInstances: readonly RenamedInstances<Instance>[];
  /** For each function of the spec: the evaluations to repeat at the end of the search. */
  readonly #saved: RepeatableEvaluation[][];

  constructor(context: AuditContext, plan: AuditChoices, specErrors: SpecErrors) {
    const { model, parts, transitions } = context;
    this.#context = context;
    this.#renamings = new AuditRenamings(model, parts.names);
    this.#plan = plan;
    this.#specErrors = specErrors;
    this.#saved = Array.from({ length: functionCount(model) }, () => []);
    this.#renamedInstances = renamedInstancesByAction(model.actions, transitions.instances, parts);
    this.plain = plainAudit(context, this.#renamedInstances, () =>
      !this.isActive ? [] : this.#renamings.areTooMany ? null : this.#renamings.forOrder,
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
    const { model, parts } = this.#context;
    // Such an append runs no code of the spec. The event was audited with the action that recorded it.
    if (!this.#plan.isFull && model.isBuiltInMonitor.get(model.variables[parts.kindAt[slot]])?.()) return;
    if (this.isActive)
      this.#audit(auditedAppend(this.#context, operation, slot, part, history), readsOrder());
  }

  /** Audits an evaluation of an `m.ignore` test. Returns reads to add to its cache key. */
  afterIgnoring(asked: IgnoreEvaluation): readonly Read[] {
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
    if (readsOrder && this.#renamings.areTooMany) return this.#refuseUntested(evaluation);
    const { of, places, content } = evaluation;
    if (this.#plan.isChosen({ of, places, content, readsOrder }))
      return this.#auditUnlessVerified(evaluation, readsOrder);
    if (this.#plan.isSample || this.#passesShortAudit(evaluation)) return NOTHING;
    return this.#auditFully(evaluation, readsOrder, true) ?? NOTHING;
  }

  #auditUnlessVerified<Made>(evaluation: AuditedEvaluation<Made>, readsOrder: boolean): readonly Read[] {
    const { verified } = this.#plan;
    // An evaluation that reads no order gets fewer renamings, so it must not vouch for one that does.
    const key = 2 * evaluation.of + Number(readsOrder);
    const forms: Form[] = [];
    let agrees: boolean | null = null;
    for (const renaming of this.#lookedUpUnder(evaluation, readsOrder)) {
      const input = evaluation.under(renaming).input();
      forms.push({ renaming, input });
      agrees = verified.agrees(key, input, () => evaluation.describeUnder(renaming));
      if (agrees !== null) break;
    }
    const store = ({ renaming, input }: Form): void =>
      verified.add(key, input, evaluation.describeUnder(renaming));
    if (agrees === true) {
      if (forms.length > 1) store(forms[0]);
      return NOTHING;
    }
    const isSuspect = agrees === false || (!readsOrder && this.#mayHideError(evaluation));
    const beyond = this.#auditFully(evaluation, readsOrder, isSuspect);
    if (beyond?.length === 0) forms.forEach(store);
    return beyond ?? NOTHING;
  }

  /**
   * Returns the renamings under which an evaluation is looked up and stored as verified. Sorting the ids gives most
   * renamings of an evaluation the same form. If tied signatures prevent that, each form is audited.
   */
  #lookedUpUnder<Made>(evaluation: AuditedEvaluation<Made>, readsOrder: boolean): readonly Renaming[] {
    const renamings = this.#renamings;
    // Such a function may see an order unnoticed, and gets only the swaps. So one renaming must not vouch for all.
    const needsOwnSwaps =
      this.#plan.isFull && !readsOrder && !renamings.areFew && !this.#context.model.picksByOrder;
    return needsOwnSwaps ? renamings.usual : [renamings.sorting(evaluation.signatures)];
  }

  /** Whether `some` or `every` stopped before an error, which the rotations and swaps might not reach. */
  #mayHideError<Made>(evaluation: AuditedEvaluation<Made>): boolean {
    const { areFew, identity } = this.#renamings;
    return !areFew && !this.#agreesWithoutStops(evaluation, identity);
  }

  /** A difference is only a suspicion: it may come from a member that no renaming lets the spec reach. */
  #agreesWithoutStops<Made>(evaluation: AuditedEvaluation<Made>, renaming: Renaming): boolean {
    const renamed = evaluation.under(renaming);
    const own = evaluation.describeUnder(this.#renamings.identity);
    try {
      const again = withoutEarlyStops(renamed.make);
      return again !== null && renamed.describe(again.made) === own;
    } catch (error) {
      if (error instanceof RuleError) return false;
      throw error;
    }
  }

  #passesShortAudit<Made>(evaluation: AuditedEvaluation<Made>): boolean {
    const { reversal } = this.#renamings;
    if (reversal !== null) {
      const { made: agrees, isFreeOfOrder } = watchingOrder(() =>
        this.#agreesWithoutStops(evaluation, reversal),
      );
      if (!agrees) return false;
      // The renamed evaluation has also tested purity, unless it traversed a Set or Map, whose order could matter.
      // Traversals of split variables are not detected, so a model with split variables always takes the test below.
      if (isFreeOfOrder && splittingOf(this.#context.model).splits.size === 0) return true;
    }
    return evaluation.hasSameEffectAgain?.() ?? evaluation.isRepeatable();
  }

  /**
   * Returns the reads that only the repetitions made, mapped back to the original's ids; or null if the spec was
   * refused. `isSuspect`: the result differs from that of another evaluation, so no renaming is skipped.
   */
  #auditFully<Made>(
    evaluation: AuditedEvaluation<Made>,
    readsOrder: boolean,
    isSuspect: boolean,
  ): readonly Read[] | null {
    if (!evaluation.isRepeatable()) return this.#refuseImpure(evaluation);
    this.#save(evaluation);
    const { model, parts, transitions } = this.#context;
    const renamings = this.#renamings;
    const further = new FurtherReads(parts, evaluation.reads);
    // A loop over a split Map may exit early, so also record the entries that it reads in the opposite order.
    if (transitions.values.isSplit && (readsOrder || memoizesCalls(model)))
      further.note(evaluation.reversedReads?.() ?? [], renamings.identity);
    let odd = isSuspect ? renamings.reversal : null;
    const fewer = isSuspect ? null : this.#fewerRenamings(evaluation, readsOrder);
    if (fewer !== null) {
      const found = this.#firstOdd(evaluation, fewer, further);
      if (found === "impure") return this.#refuseImpure(evaluation);
      if (found === null) return further.reads;
      odd = found;
    }
    const all = readsOrder || isSuspect ? renamings.forOrder : renamings.usual;
    return this.#auditRenamed(evaluation, odd === null ? all : renamings.including(all, odd), further);
  }

  /** Returns the renamings that suffice if each gives the renamed result without further reads; or null. */
  #fewerRenamings<Made>(
    evaluation: AuditedEvaluation<Made>,
    readsOrder: boolean,
  ): readonly Renaming[] | null {
    const { model, parts } = this.#context;
    const renamings = this.#renamings;
    if (renamings.areFew || model.picksByOrder) return null;
    if (!readsOrder) return this.#plan.isFull ? null : renamings.rotations;
    const input = evaluation.under(renamings.identity).input();
    const result = evaluation.describeUnder(renamings.identity);
    const classes = classesOf(parts.names, (a, b) => {
      const swap = renamings.of(parts.names.swap(a, b).to);
      return evaluation.under(swap).input() === input && evaluation.describeUnder(swap) === result;
    });
    return renamings.upToAlike(classes);
  }

  /** Returns the first renaming that gives another result or makes further reads; null if there is none. */
  #firstOdd<Made>(
    evaluation: AuditedEvaluation<Made>,
    [identity, ...others]: readonly Renaming[],
    further: FurtherReads,
  ): Renaming | "impure" | null {
    const own = evaluation.describeUnder(identity);
    for (const renaming of others) {
      const renamed = evaluation.under(renaming);
      const again = renamed.make();
      if (again === null) return renaming;
      const text = renamed.describe(again.made);
      // The caller repeats this renaming, and would miss a difference that occurs only once.
      if (text !== own) return renamed.describe(renamed.make()!.made) === text ? renaming : "impure";
      if (further.note(again.reads, renaming.inverse)) return renaming;
    }
    return null;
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
    further: FurtherReads,
  ): readonly Read[] | null {
    const [same, ...others] = renamings.map((renaming) => evaluation.under(renaming));
    const own = evaluation.describeUnder(renamings[0]);
    const known = new Map([[same.input(), evaluation.made]]);
    let ownWhole: Whole | null | undefined;
    for (const [at, other] of others.entries()) {
      const { inverse } = renamings[at + 1];
      const input = other.input();
      let made = known.get(input);
      if (made === undefined) {
        const again = other.make();
        const readMore = further.note(again?.reads ?? [], inverse);
        made = again?.made;
        if (made !== undefined && !readMore) known.set(input, made);
      }
      if (made !== undefined && other.describe(made) === own) continue;
      ownWhole ??= same.whole();
      const whole = other.whole();
      if (whole !== null && ownWhole !== null && whole.text === ownWhole.text) {
        // This instance is not symmetric by itself, but all instances together are. That may change with any value that
        // one of the instances reads, so add the reads of all instances to the cache key.
        further.note(ownWhole.reads, renamings[0]);
        further.note(whole.reads, inverse);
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
    return further.reads;
  }

  #refuseImpure(evaluation: RepeatableEvaluation): null {
    this.#specErrors.note(
      2 * evaluation.of,
      impure(evaluation.name, evaluation.impurity, evaluation.culprit),
    );
    return null;
  }

  /** Refuses an evaluation that cannot be audited. It is repeated only to find the constructs that read an order. */
  #refuseUntested(evaluation: RepeatableEvaluation): readonly Read[] {
    const { of, name, culprit } = evaluation;
    const sites = new Set<OrderSite>();
    collectingOrderSites(sites, () => evaluation.isRepeatable());
    const finding = `there are too many permutations to test ${name}, which may be asymmetric`;
    this.#specErrors.note(2 * of + 1, new UntestedSymmetryError(finding, "", culprit, [...sites]));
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
