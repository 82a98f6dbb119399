/**
 * Decides whether a mapped state is an initial state of the abstract spec, and whether an abstract step leads from one
 * mapped state to another. The abstract spec is never searched: only the states that the map yields are expanded.
 *
 * Histories are not compared. No action can read one, so every behaviour of the other variables has its histories.
 * They need not be the concrete spec's histories, which the verdict says (refining-spec.ts).
 * As in TLC, the constraints of the abstract spec are no part of its behaviours, and neither is `m.ignore`.
 */

import { toItf } from "../../engine/itf.ts";
import { actionText } from "../../engine/step/step-text.ts";
import { type Parts, type StateExpansion, Stepper } from "../../engine/step/stepper.ts";
import { format } from "../../report/itf.ts";
import { RuleError, SpecError } from "../../spec/errors.ts";
import type { Operation } from "../../spec/state/made.ts";
import { formDifferences } from "../../spec/values/forms.ts";
import { noteOrderRead } from "../../spec/values/order-reads.ts";
import type { AppliedRefinement } from "./mapping.ts";

/** The cache of successors is emptied when it holds this many. */
const SUCCESSORS_MAX = 500_000;

/** Leaves histories unchanged, because `append` would get an initial value in place of the real history. */
class StepperWithoutHistories extends Stepper {
  override applied(part: unknown, operation: Operation): unknown {
    return operation.kind.role === "history" ? part : super.applied(part, operation);
  }
}

export class AbstractSteps {
  readonly #stepper: Stepper;
  readonly #initial: readonly Parts[];
  readonly initialKeys: ReadonlySet<string>;
  /** The slots of all variables except histories. */
  readonly #slots: readonly number[];
  readonly #successors = new Map<string, ReadonlySet<string>>();
  #successorCount = 0;

  constructor({ model, title }: AppliedRefinement) {
    this.#stepper = new StepperWithoutHistories(model, { keepsIgnored: true });
    this.#slots = model.variables.flatMap(({ role, slots }) => (role === "history" ? [] : slots));
    // `m.startAfter` only shortens a search, so a behaviour may start before its steps as well as after them.
    const starts = this.#stepper.initialStates();
    const hasGivenSteps = model.givenSteps.splice(0).length > 0;
    this.#initial = hasGivenSteps ? [...this.#stepper.initialStates(), ...starts] : starts;
    this.initialKeys = new Set(this.#initial.map((parts) => this.keyOf(parts)));
    if (model.arrangedSets.size > 0)
      throw new SpecError(
        `the abstract spec (${title}) calls arrange(), so it lists only some of its initial states; return all of them from m.initial()`,
      );
  }

  keyOf(parts: Parts): string {
    return this.#stepper.keyOf(this.#slots.map((slot) => parts[slot]));
  }

  isInitial(parts: Parts): boolean {
    // See `allows`.
    noteOrderRead();
    if (this.initialKeys.has(this.keyOf(parts))) return true;
    this.#refuseOtherForm(parts, this.#initial);
    return false;
  }

  /** Whether the states are equal, or an abstract step leads from the first to the second. */
  allows(before: Parts, after: Parts): boolean {
    const [from, to] = [this.keyOf(before), this.keyOf(after)];
    if (from === to) return true;
    let keys = this.#successors.get(from);
    if (keys === undefined) {
      keys = new Set(this.#expand(before).successors.map(({ parts }) => this.keyOf(parts)));
      this.#successorCount += keys.size + 1;
      if (this.#successorCount > SUCCESSORS_MAX) {
        this.#successors.clear();
        this.#successorCount = 0;
      }
      this.#successors.set(from, keys);
    }
    // Symmetry reduction is sound only if the abstract spec is symmetric too. The audit cannot see its reads, so ask
    // for the full audit, which repeats this call under all renamings.
    noteOrderRead();
    if (keys.has(to)) return true;
    this.#refuseOtherForm(after, [before, ...this.#expand(before).successors.map(({ parts }) => parts)]);
    return false;
  }

  /** Throws if a mapped state misses an allowed state only by the form of a value. That is a mistake of the map. */
  #refuseOtherForm(mapped: Parts, allowed: readonly Parts[]): void {
    for (const parts of allowed) {
      const bySlot = this.#slots.map((slot) => formDifferences(mapped[slot], parts[slot]));
      const at = bySlot.findIndex((differences) => differences?.length);
      if (at < 0 || bySlot.includes(null)) continue;
      const [{ text, remedy }] = bySlot[at]!;
      throw new RuleError(
        `the refinement map gives ${this.#text(mapped, [this.#slots[at]])}, with ${text}; ${remedy}`,
      );
    }
  }

  whyNotInitial(parts: Parts): string {
    return [
      "An initial state maps to a state that is not initial in the abstract spec.",
      `Mapped state: ${this.#text(parts)}`,
      ...this.#nearest(
        this.#initial.map((one) => ({ text: "initial state", parts: one })),
        parts,
      ),
    ].join("\n");
  }

  whyNoStep(before: Parts, after: Parts): string {
    const { successors, cut, refused } = this.#expand(before);
    const blocked = refused.length === 0 ? "steps" : actionText(refused[0].instance, refused[0].argument);
    return [
      "The last step changes the mapped state in a way that no abstract step does.",
      `Before: ${this.#text(before)}`,
      `After: ${this.#text(after)}`,
      ...(successors.length === 0 ? ["No abstract action is enabled in the state before."] : []),
      ...this.#nearest(
        successors.map(({ text, parts }) => ({ text: `step, ${text},`, parts })),
        after,
      ),
      ...(cut
        ? [
            `A bound or budget of the abstract spec blocks ${blocked}${refused.length > 1 ? " and others" : ""} here. If the missing step is blocked, raise that limit in the map's parameters.`,
          ]
        : []),
    ].join("\n");
  }

  #expand(mapped: Parts): StateExpansion {
    const parts = mapped.map((part, slot) => (this.#slots.includes(slot) ? part : this.#initial[0][slot]));
    const expansion = this.#stepper.expand(parts);
    const [error] = expansion.errors;
    if (error === undefined) return expansion;
    throw new Error(
      `${error.text} of the abstract spec threw in the state ${this.#text(parts)}: ${error.message}`,
    );
  }

  /** Returns a sentence on the candidate that differs from `wanted` in the fewest slots; none without candidates. */
  #nearest(candidates: readonly { readonly text: string; readonly parts: Parts }[], wanted: Parts): string[] {
    const keyAt = (parts: Parts, slot: number): string => this.#stepper.keyOf([parts[slot]]);
    return candidates
      .map((one) => ({
        ...one,
        slots: this.#slots.filter((at) => keyAt(one.parts, at) !== keyAt(wanted, at)),
      }))
      .sort((a, b) => a.slots.length - b.slots.length)
      .slice(0, 1)
      .map(({ text, parts, slots }) => {
        const [has, lacks] = [parts, wanted].map((one) => this.#text(one, slots));
        return `The nearest abstract ${text} has ${has} instead of ${lacks}${has === lacks ? ", with other types" : ""}.`;
      });
  }

  #text(parts: Parts, slots = this.#slots): string {
    return slots
      .map((slot) => `${this.#stepper.variableAt(slot).describe(slot)} = ${format(toItf(parts[slot]))}`)
      .join(", ");
  }
}
