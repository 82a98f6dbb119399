/**
 * Runs the tests of numberings on an engine of its own. It shares no table with the search, so it can run in any thread,
 * and the search does not depend on when it runs. Its only result is whether a case passes.
 */
import { Engine } from "../../../engine/engine.ts";
import { CapacityError } from "../../../engine/parts/capacity-error.ts";
import { initialStates } from "../../../search/bfs/initial-states.ts";
import type { SearchOptions } from "../../../search/options.ts";
import type { Erasure } from "../../../spec/faults/outages.ts";
import type { Model } from "../../../spec/model/model.ts";
import { engineMemory } from "../../../walks/model-subject.ts";
import { EndlessGrowth } from "../../advice/growth.ts";
import { Slowness } from "../../advice/slowness.ts";
import { BoxSpace, STATE_SLOTS } from "../../sets/box-space.ts";
import { Components } from "../../sets/components.ts";
import { Locality } from "../../sets/locality.ts";
import { RoundFunctions } from "../clock.ts";
import { ActionTests, type AssumedReads } from "../renumbering/action-tests.ts";
import { RenumberingContext, supposed } from "../renumbering/frame.ts";
import type { CallWithRecord } from "../renumbering/patterns.ts";

/** A case with encoded values in place of the ids of one engine. */
export interface SentCase {
  readonly instance: number;
  readonly slot: number;
  readonly record: Uint8Array;
  readonly message: Uint8Array | null;
  readonly assumed: AssumedReads;
  /** See outages.ts. */
  readonly erasesOutages: boolean;
}

export function sentCase({ model, parts }: Engine, one: CallWithRecord, assumed: AssumedReads): SentCase {
  const { variable, network } = model.roundsDefinition!;
  const encoded = (value: unknown): Uint8Array => parts.codec.encode(value).slice();
  return {
    instance: one.instance.ordinal,
    slot: one.slot,
    record: encoded(parts.value(variable.kind.ordinal, one.record)),
    message: one.message < 0 ? null : encoded(parts.message(network.ordinal, one.message)),
    assumed,
    erasesOutages: (model.outages?.erasure.value ?? null) !== null,
  };
}

export class Tester {
  readonly #engine: Engine;
  readonly #clock: RoundFunctions;
  readonly #tests: ActionTests;

  constructor(model: Model, given: SearchOptions) {
    const options = { ...given, symmetry: given.plan.symmetry, workers: 1 };
    const definition = model.roundsDefinition!;
    const engine = new Engine(model, engineMemory(model, options, 1), options, 0);
    engine.begin(STATE_SLOTS);
    engine.refresh();
    const starts = initialStates(engine);
    const components = new Components(model);
    const watchers = {
      growth: new EndlessGrowth(model, options),
      slowness: new Slowness(engine, () => {}),
      propertyReads: null,
    };
    const space = new BoxSpace(engine, components, new Locality(engine, components), starts[0], watchers);
    this.#engine = engine;
    this.#clock = new RoundFunctions(engine, definition);
    const frame = new RenumberingContext(space, this.#clock, {
      definition: definition.renumber!,
      starts,
    });
    this.#tests = new ActionTests(frame, starts[0], null);
  }

  /** Returns false if the test fails, or shows anything that the search would have to know. */
  passes(sent: SentCase): boolean {
    try {
      return this.#confirms(sent);
    } catch (error) {
      // The search has larger tables.
      if (error instanceof CapacityError) return false;
      throw error;
    }
  }

  #confirms(sent: SentCase): boolean {
    const { outages } = this.#engine.model;
    const { fieldsRead } = this.#clock;
    const erasure: Erasure = { objection: null, idleActions: new Set() };
    const test = () => supposed(() => this.#tests.confirms(this.#caseOf(sent), sent.assumed));
    const isConfirmed = sent.erasesOutages ? outages!.erasure.during(erasure, test) : test();
    return isConfirmed === true && erasure.objection === null && this.#clock.fieldsRead === fieldsRead;
  }

  #caseOf({ instance, slot, record, message }: SentCase): CallWithRecord {
    const { parts, transitions } = this.#engine;
    const { variable, network } = this.#clock;
    return {
      instance: transitions.instances[instance],
      slot,
      record: parts.intern(variable.ordinal, parts.codec.decode(record)),
      message: message === null ? -1 : parts.internMessage(network.ordinal, parts.codec.decode(message)),
    };
  }
}
