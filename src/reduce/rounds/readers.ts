/** Ends a search with rounds if a property could see their order. property-reads.ts has the conditions. */
import type { AnswerWithReads, AskedCheck } from "../../engine/properties/checks.ts";
import type { Model } from "../../spec/model/model.ts";
import { breaksRounds } from "../reduce-off.ts";
import type { BoxSpace } from "../sets/box-space.ts";
import type { RoundFunctions } from "./clock.ts";
import type { LaggingChecks } from "./compact/lagging-checks.ts";
import { expectErasable } from "./outages.ts";
import type { PropertyReads } from "./property-reads.ts";
import type { Remarks } from "./remarks.ts";
import type { Renumbering } from "./renumbering/renumbering.ts";

interface ReadRounds {
  readonly clock: RoundFunctions;
  readonly renumbering: Renumbering | null;
}

export class Readers {
  /** Null unless the number of rounds is unlimited. */
  readonly lagging: LaggingChecks | null;
  readonly #model: Model;
  readonly #reads: PropertyReads;
  readonly #clock: RoundFunctions;
  readonly #remarks: Remarks;
  readonly #renumbering: Renumbering | null;

  constructor({ engine, watchers }: BoxSpace, remarks: Remarks, { clock, renumbering }: ReadRounds) {
    this.#renumbering = renumbering;
    this.lagging = renumbering?.lagging ?? null;
    this.#model = engine.model;
    this.#reads = watchers.propertyReads!;
    this.#clock = clock;
    this.#remarks = remarks;
  }

  /** Evaluates an instance of a property, and tests its reads. */
  watch(asked: AskedCheck, evaluate: () => AnswerWithReads): AnswerWithReads {
    const path = this.#remarks.ofProperty(evaluate, (made) => this.lagging?.isSupposed(asked, made) === true);
    expectNone(this.#reads.broken);
    this.#renumbering?.learner?.live.keep(this.#reads.fieldsOf(asked.check));
    this.#renumbering?.properties.test(asked);
    return path;
  }

  /** Tests the conditions that depend on the whole search so far. */
  test(): void {
    expectErasable(this.#model);
    expectNone(this.#reads.obstacles(this.#clock.fieldsForgotten));
    this.#renumbering?.actions.testForgotten();
  }
}

function expectNone(obstacles: ReadonlyMap<string, string>): void {
  for (const [property, because] of obstacles) throw breaksRounds(because, property);
}
