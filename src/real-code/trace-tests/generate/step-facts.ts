/** Describes a step for outcomes.ts: by its kind of outcome, and by the facts of its arguments and of the variables that it reads. */
import { toItf } from "../../../engine/itf.ts";
import { avalanche, hashOfText } from "../../../engine/parts/words.ts";
import type { Itf } from "../../../engine/step/trace.ts";
import { recordFields, same } from "../../../report/itf.ts";
import type { StateVariable } from "../../../spec/state/state-variable.ts";
import { nameOfId } from "../../../spec/values/ids.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import type { WalkStep } from "../../../walks/system.ts";
import type { ItfEvent } from "../transferred.ts";
import { comparisons, GuardFacts, type Parties, roleOf } from "./facts.ts";
import type { ItfEvents } from "./itf-events.ts";
import type { TestedSystem } from "./tested-system.ts";

/** The cache of values is emptied at this size. */
const VALUES_MAX = 2 ** 13;

/** All numbers are hashes. */
export interface StepFacts {
  readonly kind: number;
  readonly facts: readonly number[];
}

export class StepReader {
  readonly #events: ItfEvents;
  /** By the hash of a slot and its part. */
  readonly #values = new Map<number, Itf>();

  constructor(events: ItfEvents) {
    this.#events = events;
  }

  factsOf(system: TestedSystem, from: Ids, step: WalkStep<Ids>): StepFacts {
    const event = this.#events.eventOf(system, from, step);
    const parties = partiesOf(event, system.nodes);
    const given = new GuardFacts("", event.received.at(0) ?? event.arguments, parties);
    const read = system.variablesRead(from, step.choice).flatMap((slot) => {
      const variable = variableAt(system, slot);
      const owners = variable.ownerIds(slot).map((id) => roleOf(nameOfId(id), parties));
      const facts = new GuardFacts(`${variable.name}[${owners}]`, this.#valueAt(system, from, slot), parties);
      return [...facts.hashes, ...comparisons(given, facts)];
    });
    const words = [...this.#changedFields(system, from, step), ...event.sent.map(typeOf)];
    const kind = hashOfText([event.action, event.isDisabled, ...new Set(words.sort())].join());
    return { kind, facts: [...given.hashes, ...read] };
  }

  #changedFields(system: TestedSystem, from: Ids, { effect, to }: WalkStep<Ids>): string[] {
    const changed = effect?.variables.filter((slot) => from[slot] !== to[slot]) ?? [];
    return changed.flatMap((slot) => {
      const { name } = variableAt(system, slot);
      const [old, now] = [from, to].map((state) => recordFields(this.#valueAt(system, state, slot)));
      if (old === null || now === null) return name;
      return Object.keys(now).flatMap((field) => (same(old[field], now[field]) ? [] : `${name}.${field}`));
    });
  }

  #valueAt({ walked }: TestedSystem, state: Ids, slot: number): Itf {
    const { parts, model } = walked.engine;
    const key = avalanche(avalanche(slot) + parts.hashOfPart(slot, state[slot]));
    const known = this.#values.get(key);
    if (known !== undefined) return known;
    const partAt = (at: number): unknown => parts.value(parts.kindAt[at], state[at]);
    const { frontEnd } = model;
    const value = frontEnd === null ? toItf(partAt(slot)) : (frontEnd.partOf(partAt, slot)?.value ?? null);
    if (this.#values.size === VALUES_MAX) this.#values.clear();
    this.#values.set(key, value);
    return value;
  }
}

function partiesOf({ node, received, arguments: given }: ItfEvent, ids: readonly string[]): Parties {
  const candidates = [...received.map((message) => recordFields(message)?.from), ...Object.values(given)];
  const peer = candidates.map((one) => ids.find((id) => id === one && id !== node)).find(Boolean) ?? null;
  return { ids, actor: node, peer };
}

/** A flag, such as `granted`, tells a refusal from an agreement. So the flags count as a part of the type. */
function typeOf(message: Itf): string {
  const fields = Object.entries(recordFields(message) ?? {});
  return `sends ${fields.filter(([name, value]) => name === "type" || typeof value === "boolean")}`;
}

function variableAt({ walked: { engine } }: TestedSystem, slot: number): StateVariable {
  return engine.model.variables[engine.parts.kindAt[slot]];
}
