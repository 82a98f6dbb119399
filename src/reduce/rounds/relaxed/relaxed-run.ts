/** The parts of a reduced search's program that only a relaxed search needs: its set-up, its goals, and its end. */

import { ObjectionError } from "../../../engine/objections/objection-error.ts";
import type { Check } from "../../../engine/properties/check.ts";
import { BFS } from "../../../search/bfs/control.ts";
import type { WorkerContext } from "../../../search/context.ts";
import { hasWrittenRenumbering } from "../../../search/methods/method-on-model.ts";
import { addedInWords, type RelaxedRounds } from "../../../search/methods/relaxed.ts";
import type { SearchOptions } from "../../../search/options.ts";
import type { RoundsDefinition } from "../../../spec/model/definitions.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import { breaksRounds } from "../../reduce-off.ts";
import type { BoxSearch } from "../../sets/box-search.ts";
import { expectNoIgnore } from "../../sets/checks/kept-messages.ts";
import { systemFor } from "../../sets/traces.ts";
import { RealSearch } from "../confirm/real-search.ts";
import { type InferredRounds, inferRounds } from "../infer/inferred-rounds.ts";
import { wholeRefusal } from "../infer/refusal.ts";
import type { Remarks } from "../remarks.ts";
import { AnyAmounts } from "./any-amounts.ts";
import { learnedForget } from "./live-fields.ts";
import { Relaxation } from "./relaxation.ts";
import { suspicionOf } from "./suspicion/suspicion.ts";

/** Changes the model, so call it before the engine exists. */
export function relaxedRunOf(model: Model, options: SearchOptions): RelaxedRun {
  expectNoIgnore(model, "the search keeps the messages of one round");
  try {
    return new RelaxedRun(model, options, hasWrittenRenumbering(model) ? null : inferRounds(model));
  } catch (error) {
    throw error instanceof ObjectionError ? wholeRefusal(error, model, options.properties, false) : error;
  }
}

export class RelaxedRun {
  readonly relaxation: Relaxation;
  readonly definition: RoundsDefinition;
  readonly #amounts: AnyAmounts;

  constructor(model: Model, options: SearchOptions, inferred: InferredRounds | null) {
    const declared = model.roundsDefinition!;
    const { name, network, role, place } = declared.network;
    if (role === "channel") throw breaksRounds(`${name} is a ${network} network`, null, place);
    this.relaxation = new Relaxation(options.plan.sendsEarly, inferred);
    if (network !== "bag") this.relaxation.rules.add("lasting-messages");
    this.definition = { ...declared, forget: learnedForget(declared, this.relaxation) };
    this.#amounts = new AnyAmounts(model, () => this.relaxation.rules.add("any-amounts"));
  }

  get outcome(): RelaxedRounds {
    const { rules, inferred, keptFields } = this.relaxation;
    return { added: [...rules].sort(), ...(inferred && { inferred: inferred.text(keptFields) }) };
  }

  during<Result>(search: () => Result): Result {
    return this.#amounts.during(search);
  }

  /**
   * Marks the budgets that have refused a step which had read them. The engine sees no such step, so it would miss a budget that
   * allows no step at all. Call this after a complete search.
   */
  noteOverspent({ control, engine }: WorkerContext, remarks: Remarks): void {
    for (const [budget, actions] of this.#amounts.overspent) {
      const bit = engine.transitions.bitOfBudget[budget.ordinal];
      control[BFS.boundsHit] |= bit;
      remarks.confirm(bit);
      for (const action of actions) engine.transitions.refused.note(action, [false], bit);
    }
  }

  /** An action that throws for one amount of a budget loses its steps for all others. */
  mayLackSteps({ engine }: WorkerContext): boolean {
    const hasThrown = engine.findings.violations().some(({ kind }) => kind === "action-error");
    return hasThrown && this.relaxation.rules.has("any-amounts");
  }

  /** Returns the goals and premises that the search has met, but to which no real path was found. */
  unconfirmedGoals(context: WorkerContext): Check[] {
    const { checks, findings } = context.engine;
    const isGoal = ({ kind }: Check): boolean => kind === "reachable" || kind === "premise";
    const met = checks.all.filter((check) => isGoal(check) && findings.seenAt(check) !== null);
    if (met.length === 0 || this.relaxation.rules.size === 0) return [];
    const system = systemFor(context, () => false);
    const { checks: real } = system.engine;
    return met.filter((check) => {
      const isGoal = (state: Ids): boolean => real.some(real.all[check.ordinal], state) === true;
      const search = new RealSearch({ system, isGoal, mustStop: () => context.mustStop });
      return search.along(this.relaxation.waypoints.get(check) ?? []) === null;
    });
  }

  /** Returns the error that ends the search if a failure, goal or premise has no real path. */
  unconfirmed(finding: string | Check, search: BoxSearch): ObjectionError {
    const { rules, waypoints } = this.relaxation;
    const subject =
      typeof finding === "string"
        ? `${finding} is neither proved nor refuted: it fails`
        : `${finding.kind === "premise" ? "the premise of" : "the goal"} ${finding.name} may be unreachable: it is true`;
    const adding = rules.size === 0 ? "" : ` if ${addedInWords([...rules].sort())}`;
    const because = `${subject} in the search${adding}, but dscheck found no real trace for that`;
    return new ObjectionError({
      reason: "no-real-trace",
      because,
      hasSentEarly: rules.has("early-sends"),
      ...(typeof finding === "string"
        ? this.during(() => suspicionOf(finding, search))
        : { property: finding.name }),
      bounded: { hasRounds: false, rounds: waypoints.get(finding)?.length ?? 0 },
    });
  }
}
