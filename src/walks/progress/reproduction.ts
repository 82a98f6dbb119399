/**
 * Lets the shrinker work on a finding of the progress test. A path reproduces the finding if a fair run from its end
 * does. So the shrinker can delete a step without having to deliver the messages that this leaves in the network.
 */
import type { Ids } from "../model-steps.ts";
import type { ModelSystem } from "../model-system.ts";
import type { Random } from "../random.ts";
import { Shrinker } from "../shrink.ts";
import type { WalkTrace } from "../system.ts";
import { SlowRunLimit } from "./pace.ts";
import { type ProgressFinding, ProgressTest, pathOf } from "./progress-test.ts";
import { BRIEF, PATIENT, type StepMeter } from "./stalls.ts";

/** The steps of fair runs that shrinking may take for one set of parameters. */
const SYSTEM_STEPS_MAX = 30_000;

/** The work of shrinking a whole lasso, whose path is already short; see `PlanFollower.work`. */
const LASSO_WORK_MAX = 20_000;

export class Reproduction {
  readonly #finding: ProgressFinding;
  readonly #known: readonly string[];
  readonly #meter: StepMeter;
  readonly #tests = new WeakMap<ModelSystem, ProgressTest | null>();

  constructor(finding: ProgressFinding, known: readonly string[], mustStop: () => boolean) {
    this.#finding = finding;
    this.#known = known;
    this.#meter = { steps: 0, mustStop, pace: new SlowRunLimit() };
  }

  /** Whether the system that was watched last has used up its steps. */
  get isSpent(): boolean {
    return this.#meter.steps > SYSTEM_STEPS_MAX;
  }

  /** Makes the paths of a system fail if they reproduce the finding, until its steps are used up. */
  watch(system: ModelSystem): ModelSystem {
    const patience = this.#finding.kind === "stall" ? BRIEF : null;
    this.#meter.steps = 0;
    system.checkPath = (path) =>
      this.isSpent ? null : this.#failureOf(this.#testOf(system)?.atEndOf(path, patience));
    return system;
  }

  /** Returns the path that a report shows for a reproducing path; null if a patient test does not confirm it. */
  completed(system: ModelSystem, path: WalkTrace<Ids>, random: Random): WalkTrace<Ids> | null {
    const test = this.#testOf(system);
    const finding = test?.atEndOf(path, this.#finding.kind === "stall" ? PATIENT : null) ?? null;
    if (test === null || finding === null) return null;
    const whole = pathOf(path.start, finding);
    if (finding.kind !== "lasso") return whole;
    system.checkPath = (tried) => (test.within(tried)?.kind === "lasso" ? finding.failure : null);
    const shrunk = new Shrinker(system, random, this.#meter.mustStop, LASSO_WORK_MAX).shrunk(whole);
    return pathOf(path.start, test.within(shrunk) ?? finding);
  }

  /** A lasso also reproduces a stall of its property, and is the better evidence. */
  #failureOf(found: ProgressFinding | null | undefined): string | null {
    const { kind, failure } = this.#finding;
    if (found == null) return null;
    const isSame =
      kind === "error" ? found.kind === kind && found.failure === failure : found.kind !== "error";
    return isSame ? failure : null;
  }

  #testOf(system: ModelSystem): ProgressTest | null {
    if (!this.#tests.has(system)) {
      const only = this.#finding.kind === "error" ? {} : { property: this.#finding.goal.check.name };
      this.#tests.set(system, ProgressTest.of(system, { known: this.#known, meter: this.#meter, ...only }));
    }
    return this.#tests.get(system)!;
  }
}
