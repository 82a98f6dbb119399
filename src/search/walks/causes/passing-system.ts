/** The system of walks that pass the failures which already have a trace, because their causes may be new. */
import type { LiveLibrary } from "../../../spec/model/implementation.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { SeenStep } from "../../../spec/model/sees.ts";
import type { Parts } from "../../../step/stepper.ts";
import type { LiveState } from "../live/live-state.ts";
import type { LiveStep } from "../live/live-steps.ts";
import { LiveSystem } from "../live/live-system.ts";
import type { ModelSystemOptions } from "../model-system.ts";
import type { Checked } from "../system.ts";

export class PassingSystem extends LiveSystem {
  /** The steps that threw, and that the walk has therefore not taken, by the state before them. */
  readonly avoided = new WeakMap<LiveState, LiveStep>();
  /** A system that passes nothing; null if this is that system. */
  readonly #strict: PassingSystem | null;
  readonly #known: readonly string[];

  constructor(model: Model, library: LiveLibrary, options: ModelSystemOptions) {
    super(model, library, options);
    this.#known = options.known;
    this.#strict =
      options.known.length === 0 ? null : new PassingSystem(model, library, { ...options, known: [] });
  }

  override check(from: LiveState, step: LiveStep): Checked {
    const checked = super.check(from, step);
    if (step.threw && checked === "outside") this.avoided.set(from, step);
    return typeof checked !== "string" && this.#known.includes(checked.failure) ? "inside" : checked;
  }

  /** A walk omits a stuttering step unless it violates a property, and that includes the properties which it passes. */
  protected override stutteringFailure(parts: Parts, seen: SeenStep | null): string | null {
    return super.stutteringFailure(parts, seen) ?? this.#strict?.stutteringFailure(parts, seen) ?? null;
  }
}
