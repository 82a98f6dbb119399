/**
 * The moves and steps of a model whose library runs on live nodes. Evaluating an offer advances a real node, and a step
 * that the walk then does not take costs a rebuild of that node.
 */
import {
  type ActionResult,
  applied,
  evaluateAction,
  storing,
  supposing,
} from "../../../engine/evaluation/evaluate-spec.ts";
import { messagesFor } from "../../../engine/evaluation/instances.ts";
import { droppedFrom } from "../../../engine/ignore/ignored.ts";
import { hashOfText } from "../../../engine/parts/words.ts";
import type { LiveLibrary } from "../../../spec/model/implementation.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { SeenStep } from "../../../spec/model/sees.ts";
import type { Operation } from "../../../spec/state/state.ts";
import { Disabled } from "../../../spec/state/state-variable.ts";
import { HIDDEN } from "../../../spec/values/value.ts";
import { type Parts, readerOf, Stepper } from "../../../step/stepper.ts";
import { cached } from "../../../util/maps.ts";
import { moveOf, nodeNames } from "../model-steps.ts";
import type { Move, Offer, Step } from "../system.ts";
import { isOfLibrary, type LiveState, nextState } from "./live-state.ts";

export interface LiveOffer extends Offer {
  /** The message itself; null if the move receives none. */
  readonly received: unknown;
}

export interface LiveStep extends Step<LiveState> {
  /** The action and its arguments, if a step property sees that action. */
  readonly label?: SeenStep | null;
}

export class LiveSteps {
  readonly nodes: readonly string[];
  readonly moves: readonly Move[];
  readonly stepper: Stepper;
  readonly #library: LiveLibrary;
  /** By move: its offers, for the value that its link had last. */
  readonly #offers: { readonly link: unknown; readonly offers: readonly LiveOffer[] }[] = [];
  /** By kind: the slot of a budget that the kind was seen to spend. */
  readonly #budgets: number[] = [];
  readonly #hashes = new WeakMap<object, number>();
  readonly #normalized = new WeakMap<object, object>();

  constructor(model: Model, library: LiveLibrary) {
    this.#library = library;
    this.stepper = new Stepper(model);
    this.nodes = nodeNames(model);
    this.moves = this.stepper.instances.map((instance) => moveOf(instance, this.nodes));
  }

  offersOf({ parts }: LiveState, move: Move): readonly LiveOffer[] {
    const instance = this.stepper.instances[move.ordinal];
    const link = instance.slot < 0 ? null : parts[instance.slot];
    if (this.#offers[move.ordinal]?.link !== link) {
      const offers = messagesFor(instance, readerOf(parts)).map((received) => {
        const content = received === null ? 0 : this.#hashOf(received as object);
        return { move, message: received === null ? -1 : content, content, received };
      });
      this.#offers[move.ordinal] = { link, offers: offers.sort((a, b) => a.content - b.content) };
    }
    return this.#offers[move.ordinal].offers;
  }

  offers(state: LiveState): Offer[] {
    const offers: Offer[] = [];
    for (const move of this.moves) for (const offer of this.offersOf(state, move)) offers.push(offer);
    return offers;
  }

  steps(state: LiveState, offer: Offer): readonly Step<LiveState>[] {
    if (this.lacksBudget(state, offer)) return [];
    const { role, from, to, kind } = offer.move;
    const node = role === "delivery" ? to : from;
    const { outcomes, error } = this.#evaluate(state, offer);
    if (error !== null)
      return [{ offer, outcome: 0, to: state, node, isFault: false, spendsBudget: false, threw: true }];
    const instance = this.stepper.instances[offer.move.ordinal];
    const steps: LiveStep[] = [];
    for (const { operations, fault, argument } of outcomes) {
      const parts = this.#applied(state.parts, operations);
      if (parts === null) continue;
      const label = this.stepper.labelOf({ instance, argument });
      const isStuttering = parts.every((part, slot) => part === state.parts[slot]);
      if (isStuttering && this.stutteringFailure(state.shown, label) === null) continue;
      const spending = operations.find(({ code }) => code === "spend");
      if (spending !== undefined && role !== "delivery") this.#budgets[kind] = spending.slot;
      steps.push({
        offer,
        outcome: steps.length,
        to: nextState(state, parts),
        node,
        isFault: fault !== null,
        spendsBudget: spending !== undefined,
        threw: false,
        label,
      });
    }
    return steps;
  }

  /** Returns the name of a step property that a stuttering step violates, or null. */
  protected stutteringFailure(_parts: Parts, _label: SeenStep | null): string | null {
    return null;
  }

  budgetOf(state: LiveState, offer: Offer): number | null {
    const outcome = this.#dryOutcomes(state, offer).at(0);
    if (outcome === undefined) return null;
    return outcome.operations.find(({ code }) => code === "spend")?.kind.limit ?? Number.POSITIVE_INFINITY;
  }

  /** Returns a part as a search would decode it, because a spec may depend on the order of a Set or Map. */
  normalized(part: unknown, slot: number): unknown {
    if (typeof part !== "object" || part === null || isOfLibrary(part)) return part;
    const { codec } = this.stepper;
    const name = (): string => this.stepper.variableAt(slot).describe(slot);
    return cached(this.#normalized, part, () =>
      storing(name, null, () => codec.decode(codec.encode(part)) as object),
    );
  }

  #evaluate({ parts }: LiveState, offer: Offer): ActionResult {
    const instance = this.stepper.instances[offer.move.ordinal];
    return evaluateAction(instance, (offer as LiveOffer).received, (slot) =>
      this.normalized(parts[slot], slot),
    );
  }

  #dryOutcomes(state: LiveState, offer: Offer): ActionResult["outcomes"] {
    return this.#library.dryRun(() => supposing(() => this.#evaluate(state, offer).outcomes)) ?? [];
  }

  /** An empty budget disables a step only after the action has run, so this runs the action without the library. */
  lacksBudget(state: LiveState, offer: Offer): boolean {
    const budget = this.#budgets[offer.move.kind];
    if (budget === undefined || state.parts[budget] !== 0) return false;
    const outcomes = this.#dryOutcomes(state, offer);
    const spends = ({ slot, operand }: Operation): boolean => slot === budget && operand !== 0;
    return outcomes.length > 0 && outcomes.every(({ operations }) => operations.some(spends));
  }

  /** Returns the parts after the operations of an outcome, or null if one is not possible. */
  #applied(old: Parts, operations: readonly Operation[]): Parts | null {
    const parts = [...old];
    for (const { kind, slot, code, operand } of operations) {
      const isChange = code === "record" && kind.role !== "history";
      parts[slot] = applied(kind, isChange ? this.normalized(parts[slot], slot) : parts[slot], code, operand);
      if (parts[slot] instanceof Disabled) return null;
    }
    for (const link of this.stepper.ignoringLinks)
      parts[link.slot] = droppedFrom(link, readerOf(parts))?.left ?? parts[link.slot];
    return parts;
  }

  #hashOf(message: object): number {
    return cached(this.#hashes, message, () =>
      hashOfText(isOfLibrary(message) ? String(message[HIDDEN]) : this.stepper.keyOf([message])),
    );
  }
}
