/**
 * The system of walks that do not end at the failures which already have a trace, because their causes may be new. A walk
 * either passes such a violation or avoids its step. A frequent bug would otherwise hide a deeper one of its property.
 */

import type { Parts } from "../../engine/step/stepper.ts";
import type { LiveLibrary } from "../../spec/model/implementation.ts";
import type { Model } from "../../spec/model/model.ts";
import type { SeenStep } from "../../spec/model/sees.ts";
import { warningsOf } from "../failure-names.ts";
import type { LiveState } from "../live/live-state.ts";
import type { LiveStep } from "../live/live-steps.ts";
import { LiveSystem } from "../live/live-system.ts";
import type { ModelSystemOptions } from "../model-system.ts";
import type { Checked } from "../system.ts";

export interface AvoidedStep {
  readonly step: LiveStep;
  readonly failure: string;
}

export class PassingSystem extends LiveSystem {
  /** The failing steps that the walk has not taken, by the state before them. It avoids every error and crash. */
  readonly avoided = new WeakMap<LiveState, AvoidedStep[]>();
  /** Whether the current walk avoids violations. */
  avoidsViolations = false;
  /** A system that passes nothing; null if this is that system. */
  readonly #strict: PassingSystem | null;
  readonly #known: readonly string[];
  readonly #warnings: readonly string[];

  constructor(model: Model, library: LiveLibrary, options: ModelSystemOptions) {
    super(model, library, options);
    this.#known = options.known;
    this.#warnings = warningsOf(model, options.properties).map(({ name }) => name);
    this.#strict =
      options.known.length === 0 ? null : new PassingSystem(model, library, { ...options, known: [] });
  }

  override check(from: LiveState, step: LiveStep): Checked {
    const checked = super.check(from, step);
    const isPassable =
      typeof checked === "string" ? checked === "inside" : this.#known.includes(checked.failure);
    if (!isPassable) return checked;
    const violated = this.avoidsViolations ? this.#violatedBy(from, step) : null;
    return violated === null ? "inside" : this.avoid(from, step, violated);
  }

  /** Warnings are checked last, so a warning means that no property has failed. */
  #violatedBy(from: LiveState, step: LiveStep): string | null {
    const checked = this.#strict?.check(from, step) ?? "inside";
    return typeof checked === "string" || this.#warnings.includes(checked.failure) ? null : checked.failure;
  }

  protected override avoid(from: LiveState, step: LiveStep, failure: string): "outside" {
    this.avoided.getOrInsert(from, []).push({ step, failure });
    return "outside";
  }

  /** A walk omits a stuttering step unless it violates a property, and that includes the properties which it passes. */
  protected override stutteringFailure(parts: Parts, seen: SeenStep | null): string | null {
    return super.stutteringFailure(parts, seen) ?? this.#strict?.stutteringFailure(parts, seen) ?? null;
  }
}
