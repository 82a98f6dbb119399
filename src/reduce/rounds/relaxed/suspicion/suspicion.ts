/** Puts the path to a suspicion into words, and marks the steps that the relaxed search has added. */
import { dismissSpecError } from "../../../../engine/evaluation/evaluate-spec.ts";
import type { AboutSets, SuspectedStep } from "../../../../engine/objections/objection.ts";
import { CapacityError } from "../../../../engine/parts/capacity-error.ts";
import { SpecError } from "../../../../spec/errors.ts";
import { CLAIMS_MAX, claimsIn } from "../../../../spec/state/budgets.ts";
import { show } from "../../../../spec/values/show.ts";
import type { BoxSearch } from "../../../sets/box-search.ts";
import { AssumptionChanged } from "../../../sets/locality.ts";
import type { StateTrace } from "../../../sets/witnesses.ts";
import { afterClosing } from "../../confirm/waypoints.ts";
import { fieldsOf } from "../../fields.ts";
import { withoutOutages } from "../../outages.ts";
import type { RenumberingContext } from "../../renumbering/frame.ts";
import { LAGGING, type Numbering, OPEN } from "../../renumbering/numbers.ts";
import type { Rounds } from "../../rounds.ts";
import { type RoundStep, RoundSteps } from "./round-steps.ts";

/** Call this only when the search is over, because it may teach the search new facts. */
export function suspicionOf(
  property: string,
  { paths, rounds, space }: BoxSearch,
): Pick<AboutSets, "suspicion"> {
  const path = paths.get(property);
  if (path == null || path.length === 0 || rounds?.renumbering == null) return {};
  const described = new DescribedPath(rounds);
  try {
    withoutOutages(space.engine.model, () => {
      described.follow(path);
      return { space };
    });
  } catch (error) {
    // A step beside the path has broken a condition that the search had yet to test.
    if (![SpecError, AssumptionChanged, CapacityError].some((kind) => error instanceof kind)) throw error;
    dismissSpecError();
    described.breakOff();
  }
  return { suspicion: { property, steps: described.steps } };
}

class DescribedPath {
  readonly steps: SuspectedStep[] = [];
  readonly #rounds: Rounds;
  readonly #frame: RenumberingContext;
  /** By component: the round of its last step. */
  readonly #lastRounds = new Map<number, number>();
  #round: number;
  #numbering: Numbering = new Map();

  constructor(rounds: Rounds) {
    this.#rounds = rounds;
    this.#frame = rounds.renumbering!.frame;
    this.#round = this.#frame.numbers.initial;
  }

  follow(path: StateTrace): void {
    const renumbering = this.#rounds.renumbering!;
    const isClosed = (state: Int32Array): boolean => renumbering.isClosed(renumbering.roundOf(state));
    let round = new RoundSteps(this.#frame.space, this.#rounds, this.#rounds.start);
    for (const [at, state] of path.entries()) {
      if (!isClosed(state)) round.advanceTo(state);
      else if (at > 0 && !isClosed(path[at - 1])) {
        this.#describe(round);
        this.#numbering = afterClosing(this.#numbering, path[at - 1], state, this.#frame).set(
          OPEN,
          ++this.#round,
        );
        round = new RoundSteps(this.#frame.space, this.#rounds, state);
      }
    }
    this.#describe(round);
    if (this.#rounds.relaxation!.rules.has("placements"))
      this.steps.push({
        round: this.#round,
        text: "the properties are evaluated",
        added: "a node that lags may have any earlier round",
      });
  }

  breakOff(): void {
    this.steps.push({ round: this.#round, text: "dscheck could not rebuild the remaining steps" });
  }

  #describe(round: RoundSteps): void {
    /** By message that was sent: its copies in flight. */
    const copies = new Map<number, number>();
    for (const step of round.finished()) {
      const message = step.move?.call.message ?? -1;
      const left = copies.get(message);
      const added = this.#addedDelivery(message, left) ?? this.#addedJump(step) ?? this.#addedAmount(step);
      this.steps.push({ round: this.#round, text: this.#textOf(step), ...(added !== null && { added }) });
      if (left !== undefined) copies.set(message, Math.max(0, left - 1));
      for (const sent of round.sentBy(step.move)) copies.set(sent, (copies.get(sent) ?? 0) + 1);
      this.#lastRounds.set(step.component, this.#round);
    }
  }

  /** `copies` is undefined if no step has sent the message. */
  #addedDelivery(message: number, copies: number | undefined): string | null {
    const { isLasting, answers, openers } = this.#rounds.relaxation!;
    if (message < 0 || !isLasting) return null;
    const isConsumed = ["set", "bag"].includes(this.#frame.clock.network.network!);
    if (copies !== undefined) return copies === 0 && isConsumed ? "this message has already arrived" : null;
    if (openers.has(message)) return "this message starts a round, but no step has sent it";
    if (!answers.has(message)) return "this message arrives before the steps that send it";
    return "this answers a stale message, but no step has sent one";
  }

  #addedJump({ move, component }: RoundStep): string | null {
    const last = this.#lastRounds.get(component) ?? this.#frame.numbers.initial;
    const isJump = move?.isEntering && last < this.#round - 1 && this.#rounds.relaxation!.rules.has("jumps");
    return isJump ? `the node skips from round ${last} to ${this.#round}` : null;
  }

  #addedAmount({ before, after }: RoundStep): string | null {
    const { engine, outboxes } = this.#frame.space;
    for (const { name, ordinal, firstSlot } of engine.model.variables.filter(
      ({ role }) => role === "budget",
    )) {
      const [old, now] = [before, after].map(
        (box) => engine.parts.value(ordinal, outboxes.stateOf(box)[firstSlot]) as number,
      );
      const claim = claimsIn(now) - claimsIn(old);
      const read = CLAIMS_MAX - Math.log2(claim);
      if (claim > 0 && read !== Math.floor(old))
        return `s.left(${name}) returns ${read} instead of ${Math.floor(old)}`;
    }
    return null;
  }

  #textOf(step: RoundStep): string {
    if (step.move === null) return this.#changeOf(step);
    const { instance, message } = step.move.call;
    const bound = Object.values(instance.bound).map((one) => show(one));
    if (message < 0) return `${instance.action.name}(${bound.join(", ")})`;
    const fields = fieldsOf(this.#messageOf(message)).filter(
      ([name]) => !["from", "to", "type"].includes(name),
    );
    return `${instance.action.name}(${bound.join("->")}) {${fields.map(([name, one]) => `${name}: ${show(one)}`).join(", ")}}`;
  }

  #changeOf({ component, after }: RoundStep): string {
    const { space, clock, occurrences } = this.#frame;
    const { slots, name, ordinal } = clock.variable;
    const slot = slots.find((one) => space.sets.components.cellAt[one].component === component);
    if (slot === undefined) return "a node without a round changes";
    const record = occurrences.record(space.outboxes.stateOf(after)[slot], this.#numbering);
    return `${name}[${show(clock.variable.ownerIds(slot)[0])}] becomes ${show(space.engine.parts.value(ordinal, record))}`;
  }

  #messageOf(message: number): unknown {
    const { space, clock, occurrences } = this.#frame;
    const numbering = new Map(this.#numbering).set(LAGGING, this.#round - 1);
    return space.engine.parts.message(
      clock.network.ordinal,
      occurrences.messages.renumbered(message, numbering),
    );
  }
}
