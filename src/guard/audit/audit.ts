/**
 * The audit: tests, run by run, that the functions of a spec are pure and symmetric. Remembered results rest on both.
 *
 * Purity: a run is repeated on values whose unordered collections were filled in the opposite order. Some runs are
 * repeated once more at the end of the search.
 * Symmetry: a run is repeated under other names, and its result must be the renamed result. All renamings are tried if
 * there are few, else each exchange of two names.
 *
 * A renamed run may read other places than the run did, for instance if a loop over nodes ends early. Whether the
 * function is symmetric then depends on these places too, so the result is remembered under them as well: if other
 * values are found there, the function runs and is audited anew. A function whose renamed runs never read other places
 * has been shown to be symmetric in every state that agrees with its audited runs.
 *
 * audit-plan.ts chooses the runs that are audited in this way, among them all that read ids in an order. Every other run gets
 * a short audit: it is repeated with the order of all ids reversed, which exchanges the first and the last of any ids. If it
 * goes through a Set or Map, or there are no such ids, it is repeated on reversed collections. If a result differs, the run is audited like a chosen one.
 *
 * Broken rules are reported when the level ends (broken-rules.ts).
 */

import { readsOrder, watchingOrder } from "../../engine/evaluation/call-frame.ts";
import type { Instance } from "../../engine/evaluation/instances.ts";
import { type Read, Recorder } from "../../engine/evaluation/observe.ts";
import { memoizesCalls } from "../../engine/evaluation/recorded-calls.ts";
import type { SpecErrors } from "../../engine/evaluation/spec-errors.ts";
import type { Asked } from "../../engine/ignore/ignored.ts";
import { avalanche } from "../../engine/parts/words.ts";
import { type CheckRun, Checks } from "../../engine/properties/checks.ts";
import { splittingOf } from "../../engine/split/split-model.ts";
import type { ScalarsetMembers } from "../../engine/symmetry/permutation.ts";
import { allRenamingsOf, RenamedInstances, Renaming, swapsOf } from "../../engine/symmetry/renamings.ts";
import type { Run } from "../../engine/transitions/action-evaluations.ts";
import { AsymmetryError, impure, type OrderSite } from "../../spec/errors.ts";
import type { Model } from "../../spec/model/model.ts";
import { type Id, membersOf, nameOfId } from "../../spec/values/ids.ts";
import { collectingOrderSites } from "../../spec/values/order-reads.ts";
import type { AuditPlan } from "./audit-plan.ts";
import { AuditedAction } from "./audited-action.ts";
import { AuditedAnswer } from "./audited-answer.ts";
import { AuditedAppend } from "./audited-append.ts";
import type {
  AuditContext,
  AuditedEvaluation,
  RenamedRun,
  RepeatableRun,
  Whole,
} from "./audited-evaluation.ts";
import { AuditedIgnoring } from "./audited-ignoring.ts";

/**
 * Up to ORDER_MAX renamings all are tried, else each exchange of two names. The limit is higher for runs that read ids
 * in an order: such a function may single out several ids at once.
 */
const ORDER_MAX = 24;
const ORDER_MAX_OF_PICKED = 720;

/**
 * Runs of each function that are repeated at the end of the search: the first ones, and those with the least hash of
 * content.
 */
const KEPT_FIRST = 8;
const KEPT_LEAST = 8;

/** Largest number of inputs that a worker keeps in `#shown` for one function. A full map is emptied. */
const SHOWN_MAX = 2 ** 21;

const NOTHING: readonly Read[] = [];

/**
 * Returns the renamings under which runs are repeated; the first one changes nothing. `ofOrder`: for runs that read ids
 * in an order. Such a function can treat one arrangement of the ids differently, and treat alike all those that differ
 * from it by an exchange. Exchanges alone would not show that.
 */
export function auditRenamings(
  model: Model,
  names: ScalarsetMembers,
  ofOrder = model.picksByOrder,
): Renaming[] {
  if (names.order <= (ofOrder ? ORDER_MAX_OF_PICKED : ORDER_MAX)) return allRenamingsOf(model, names);
  const same = { rank: 0, to: names.positionOf };
  const swaps = [new Renaming(model, names, same), ...swapsOf(model, names, false)];
  if (!ofOrder) return swaps;
  // There are too many renamings to try all, so this adds a sample of them, the same in every search.
  const left = Math.max(0, ORDER_MAX_OF_PICKED - swaps.length);
  const ranks = Array.from({ length: left }, (_, n) => 1 + ((avalanche(n + 1) >>> 0) % (names.order - 1)));
  return [...swaps, ...ranks.map((rank) => new Renaming(model, names, names.permutationOf(rank)))];
}

/** Two members of an id set that a function treats differently. */
interface Different {
  readonly set: string;
  readonly members: readonly Id[];
}

export class Audit {
  /** False when the search is over: runs that only explain its result need no audit. */
  isActive = true;
  readonly #context: AuditContext;
  readonly #plan: Pick<AuditPlan, "isChosen" | "isSample">;
  readonly #specErrors: SpecErrors;
  readonly #renamings: readonly Renaming[];
  /** The renamings for runs that read ids in an order; made for the first such run. */
  #renamingsOfOrder: readonly Renaming[] | null = null;
  /** Reverses the order of each set of interchangeable ids; null without symmetry. */
  readonly #reversal: Renaming | null;
  readonly #renamedInstances: readonly RenamedInstances<Instance>[];
  /** By function: runs that are repeated at the end of the search. */
  readonly #kept: RepeatableRun[][];
  /**
   * By function: the inputs of audited runs for which no renaming read another place, and the inputs of their
   * renamings. Maps the hash of an input to the hash of the result.
   */
  readonly #shown: Map<number, number>[];

  /** Returns the number of functions that a model has. */
  static functionCount(model: Model): number {
    return model.actions.length + Checks.count(model) + model.variables.length;
  }

  constructor(
    context: AuditContext,
    renamings: readonly Renaming[],
    plan: Pick<AuditPlan, "isChosen" | "isSample">,
    specErrors: SpecErrors,
  ) {
    const { model, parts, transitions } = context;
    this.#context = context;
    this.#renamings = renamings;
    const { names } = parts;
    const to = names.positionOf.map((position, name) => names.sizes[names.setOf[name]] - 1 - position);
    this.#reversal = names.order > 1 ? new Renaming(model, names, { rank: names.rank(to), to }) : null;
    this.#plan = plan;
    this.#specErrors = specErrors;
    this.#kept = Array.from({ length: Audit.functionCount(model) }, () => []);
    this.#shown = this.#kept.map(() => new Map());
    this.#renamedInstances = model.actions.map((action) => {
      const instances = transitions.instances.filter((instance) => instance.action === action);
      return new RenamedInstances(`action ${action.name}`, instances, parts);
    });
  }

  /**
   * Audits a run of an action, if the plan chooses it. Returns further reads under which the result must be remembered.
   */
  afterRun(instance: Instance, message: number, ids: Int32Array, run: Run): readonly Read[] {
    if (!this.isActive) return NOTHING;
    const renamed = this.#renamedInstances[instance.action.ordinal];
    return this.#look(new AuditedAction(this.#context, renamed, instance, message, ids, run), run.readsOrder);
  }

  /** Audits an answer to a property, premise, constraint or final test. Returns reads as `afterRun` does. */
  afterAnswer(run: CheckRun): readonly Read[] {
    return this.isActive ? this.#look(new AuditedAnswer(this.#context, run), readsOrder()) : NOTHING;
  }

  /** Audits an event that was appended to a history. */
  afterAppend(operation: number, slot: number, part: number, history: number): void {
    if (this.isActive)
      this.#look(new AuditedAppend(this.#context, operation, slot, part, history), readsOrder());
  }

  /** Audits an answer to whether a message is ignored. Returns reads as `afterRun` does. */
  afterIgnoring(asked: Asked): readonly Read[] {
    return this.isActive ? this.#look(new AuditedIgnoring(this.#context, asked), readsOrder()) : NOTHING;
  }

  /** Runs all functions of the spec in one state, and audits each run that the plan chooses. */
  lookAt(ids: Int32Array): void {
    const { checks, transitions } = this.#context;
    for (const instance of transitions.instances)
      for (const message of transitions.messagesFor(instance, ids))
        this.afterRun(instance, message, ids, transitions.observe(instance, message, ids));
    for (const check of checks.all)
      for (const instance of check.instances) {
        const { answer, reads } = checks.observe(check, instance.bound, ids, ids);
        this.afterAnswer({ check, instance, before: ids, after: ids, answer, reads });
      }
  }

  /**
   * Repeats a step of a trace, or (`expectAnswer`) the answer that ends it, before the trace is reported. It does so
   * even if the search has audited the run. Throws if the result differs. A trace has one name for each id throughout,
   * so no renaming is tried.
   */
  expectStep(instance: Instance, message: number, ids: Int32Array, run: Run): void {
    const renamed = this.#renamedInstances[instance.action.ordinal];
    expectRepeatable(new AuditedAction(this.#context, renamed, instance, message, ids, run));
  }

  expectAnswer(run: CheckRun): void {
    expectRepeatable(new AuditedAnswer(this.#context, run));
  }

  /** Repeats the kept runs at the end of the search, because module variables may have changed since. */
  repeat(): void {
    this.isActive = false;
    for (const runs of this.#kept) for (const run of runs) if (!run.isRepeatable()) this.#refuseImpure(run);
  }

  #look<Made>(run: AuditedEvaluation<Made>, readsOrder: boolean): readonly Read[] {
    const { of, places, content } = run;
    const isChosen = this.#plan.isChosen({ of, places, content, readsOrder });
    if (!isChosen && (this.#plan.isSample || this.#passesShortAudit(run))) return NOTHING;
    const renamings = readsOrder ? this.#renamingsForOrder : this.#renamings;
    const renamed: RenamedRun<Made>[] = [];
    if (this.#isShown(run, renamings, renamed)) return NOTHING;
    if (!run.isRepeatable()) {
      this.#refuseImpure(run);
      return NOTHING;
    }
    this.#keep(run);
    const beyond = this.#lookBeyond(run, renamings, renamed, readsOrder);
    if (beyond === null || beyond.length > 0) return beyond ?? NOTHING;
    const shown = this.#shown[of];
    if (shown.size >= SHOWN_MAX) shown.clear();
    for (const [at, one] of renamed.entries())
      shown.set(one.input(), hashOfText(run.toldUnder(renamings[at])));
    return NOTHING;
  }

  #passesShortAudit<Made>(run: AuditedEvaluation<Made>): boolean {
    if (this.#reversal !== null) {
      const renamed = run.under(this.#reversal);
      const { made: again, isFreeOfOrder } = watchingOrder(renamed.make);
      if (again === null || renamed.told(again.made) !== run.toldUnder(this.#renamings[0])) return false;
      // That was a repetition too, and reversed collections would show nothing new. Split variables count no traversals.
      if (isFreeOfOrder && splittingOf(this.#context.model).splits.size === 0) return true;
    }
    return run.hasSameEffectAgain?.() ?? run.isRepeatable();
  }

  /**
   * Returns whether the run is an audited one under other names, with the same result. If not all renamings are tried,
   * the match may be with a renaming of an audited run. Adds the run under each renaming that was tried to `renamed`;
   * that is all of them if the result is false.
   */
  #isShown<Made>(
    run: AuditedEvaluation<Made>,
    renamings: readonly Renaming[],
    renamed: RenamedRun<Made>[],
  ): boolean {
    const shown = this.#shown[run.of];
    for (const [at, renaming] of renamings.entries()) {
      const one = run.under(renaming);
      renamed.push(one);
      const known = shown.size === 0 ? undefined : shown.get(one.input());
      if (known === undefined) continue;
      if (known === hashOfText(run.toldUnder(renaming))) {
        if (at > 0) shown.set(renamed[0].input(), hashOfText(run.toldUnder(renamings[0])));
        return true;
      }
      for (const other of renamings.slice(at + 1)) renamed.push(run.under(other));
      return false;
    }
    return false;
  }

  get #renamingsForOrder(): readonly Renaming[] {
    const { model, parts } = this.#context;
    this.#renamingsOfOrder ??= auditRenamings(model, parts.names, true);
    return this.#renamingsOfOrder;
  }

  /**
   * Keeps a run for the end. If the list is full, the run takes the place of the one with the greatest hash, or is left
   * out.
   */
  #keep(run: RepeatableRun): void {
    const kept = this.#kept[run.of];
    if (kept.length === KEPT_FIRST + KEPT_LEAST) {
      const greatest = kept.reduce(
        (most, one, at) => (at >= KEPT_FIRST && one.content > kept[most].content ? at : most),
        KEPT_FIRST,
      );
      if (run.content >= kept[greatest].content) return;
      kept.splice(greatest, 1);
    }
    run.keep();
    kept.push(run);
  }

  /**
   * Repeats the run under other names. Returns the places that only these runs read, in the names of the run, or null
   * if the spec was refused.
   */
  #lookBeyond<Made>(
    run: AuditedEvaluation<Made>,
    renamings: readonly Renaming[],
    renamed: readonly RenamedRun<Made>[],
    readsOrder: boolean,
  ): readonly Read[] | null {
    const [same, ...others] = renamed as [RenamedRun<Made>, ...RenamedRun<Made>[]];
    const own = same.told(run.made);
    const known = new Map([[same.input(), run.made]]);
    const read = new Recorder();
    for (const { side, slot, field } of run.reads) read.note(side, slot, field);
    const beyond = new Recorder();
    /** Notes the reads of a renamed run that the run itself did not make. Returns whether there were any. */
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
    // A loop over a split Map may end before it has read what it would meet first in the opposite order.
    if (this.#context.transitions.values.isSplit && (readsOrder || memoizesCalls(this.#context.model)))
      noteUnread(run.reversedReads?.() ?? [], renamings[0]);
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
      if (made !== undefined && other.told(made) === own) continue;
      ownWhole ??= same.whole();
      const whole = other.whole();
      if (whole !== null && ownWhole !== null && whole.told === ownWhole.told) {
        // All instances together do the same in this state, and in all states where they read the same values.
        noteUnread(ownWhole.reads, renamings[0]);
        noteUnread(whole.reads, inverse);
        continue;
      }
      // A function that gives another result each time also does so under other names, so purity is tested first.
      const sites = new Set<OrderSite>();
      const different = run.isRepeatable()
        ? collectingOrderSites(sites, () => this.#treatedDifferently(run, renamings))
        : null;
      if (different === null) this.#refuseImpure(run);
      else this.#refuseAsymmetric(run, different, [...sites]);
      return null;
    }
    return beyond.reads;
  }

  #refuseImpure(run: RepeatableRun): void {
    this.#specErrors.note(2 * run.of, impure(run.name, run.impurity, run.culprit));
  }

  #refuseAsymmetric(
    { of, name, culprit }: RepeatableRun,
    { set, members }: Different,
    sites: readonly OrderSite[],
  ): void {
    const [a, b] = members.map(nameOfId);
    this.#specErrors.note(
      2 * of + 1,
      new AsymmetryError(
        `${name} is not symmetric: it treats ${a} and ${b} differently`,
        `, though members of ${set} are interchangeable. Do not choose by order or position, as first() does; or declare ${set} with orderedIds(), or use --no-symmetry`,
        culprit,
        sites,
      ),
    );
  }

  /**
   * Returns the first two members that a function treats differently in the state of this run, or null if it treats all
   * alike after all. If all renamings are tried, the answer is the same whichever of the renamed runs was audited
   * first.
   */
  #treatedDifferently<Made>(run: AuditedEvaluation<Made>, renamings: readonly Renaming[]): Different | null {
    const { names } = this.#context.parts;
    const told = new Map(
      renamings.map((renaming) => {
        const renamed = run.under(renaming);
        const again = renamed.make();
        return [renaming.rank, again === null ? "nothing" : renamed.told(again.made)];
      }),
    );
    for (const set of names.sets) {
      const members = membersOf(set);
      for (const [at, a] of members.entries())
        for (const b of members.slice(at + 1)) {
          const swap = names.swap(names.nameOf(a), names.nameOf(b));
          for (const renaming of renamings) {
            const swapped = told.get(names.composed(renaming, swap).rank);
            if (swapped !== undefined && swapped !== told.get(renaming.rank))
              return { set: set.name, members: [a, b] };
          }
        }
    }
    return null;
  }
}

function expectRepeatable(run: RepeatableRun): void {
  if (!run.isRepeatable()) throw impure(run.name, run.impurity, run.culprit);
}

function hashOfText(text: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return avalanche(hash);
}
