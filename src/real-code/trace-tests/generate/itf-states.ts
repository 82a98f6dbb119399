/**
 * Converts the states of a path to ITF. Unlike in a report, a variable of pairs is a map of maps, and a network is the
 * set of its messages, with their copies. States share all equal values, which makes a step cheap to convert and to send.
 */
import { toItf } from "../../../engine/itf.ts";
import type { Itf, ItfState } from "../../../engine/step/trace.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { StateVariable } from "../../../spec/state/state-variable.ts";
import { type Id, membersOf, nameOfId } from "../../../spec/values/ids.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import { messagesOn } from "./step-messages.ts";
import { valuesOf } from "./successor.ts";
import type { TestedSystem } from "./tested-system.ts";

export class ItfStates {
  readonly #model: Model;
  readonly #variables: readonly StateVariable[];
  /** By the decoded value, which the engine caches. */
  readonly #values = new WeakMap<object, Itf>();
  readonly #links = new WeakMap<object, readonly Itf[]>();

  constructor(model: Model) {
    this.#model = model;
    this.#variables = model.variables.filter((variable) => !model.monitors.has(variable));
  }

  statesOf(system: TestedSystem, path: readonly Ids[]): ItfState[] {
    const states: ItfState[] = [];
    for (const [at, ids] of path.entries()) {
      const before = at === 0 ? null : { ids: path[at - 1], state: states[at - 1] };
      states.push(before?.ids === ids ? before.state : this.#stateOf(system, ids, before));
    }
    return states;
  }

  #stateOf(system: TestedSystem, ids: Ids, before: { ids: Ids; state: ItfState } | null): ItfState {
    const values = valuesOf(system, ids);
    const { frontEnd } = this.#model;
    if (frontEnd !== null) return frontEnd.stateOf((slot) => values[slot]);
    const entries = this.#variables.map((variable): [string, Itf] => {
      if (before !== null && variable.slots.every((slot) => before.ids[slot] === ids[slot]))
        return [variable.name, before.state[variable.name]];
      if (variable.network === null) return [variable.name, this.#byOwner(variable, values, [])];
      return [
        variable.name,
        { "#set": variable.slots.flatMap((slot) => this.#messagesOn(variable, values[slot])) },
      ];
    });
    return Object.fromEntries(entries);
  }

  #byOwner(variable: StateVariable, values: readonly unknown[], owners: readonly Id[]): Itf {
    const next = variable.owners.at(owners.length);
    if (next === undefined) return this.#itfOf(values[variable.locate(owners)]);
    return {
      "#map": membersOf(next).map((id) => [nameOfId(id), this.#byOwner(variable, values, [...owners, id])]),
    };
  }

  #messagesOn(network: StateVariable, link: unknown): readonly Itf[] {
    let messages = this.#links.get(link as object);
    if (messages === undefined) {
      messages = messagesOn(network, link).map((message) => this.#itfOf(message));
      this.#links.set(link as object, messages);
    }
    return messages;
  }

  #itfOf(value: unknown): Itf {
    if (typeof value !== "object" || value === null) return toItf(value);
    return this.#values.getOrInsertComputed(value, () => toItf(value));
  }
}
