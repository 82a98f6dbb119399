/**
 * Records which action sends each message. That happens only when an action is evaluated, and not for each step. A message
 * that several actions send counts for the first. Each worker knows only its own evaluations.
 */
import type { Engine } from "../../engine/engine.ts";
import type { CompiledOutcome } from "../../engine/transitions/action-evaluations.ts";
import { SENDING } from "../../spec/state/state-variable.ts";
import type { BusiestSender } from "./census-data.ts";

/** A worker that has joined late knows the senders of few messages, and those are not typical. */
const KNOWN_SHARE_MIN = 0.95;

export class Senders {
  readonly #engine: Engine;
  /** By the ordinal of a network, and the id of a message: the ordinal of an action. */
  readonly #actions = new Map<number, number[]>();

  constructor(engine: Engine) {
    this.#engine = engine;
    for (const { network, ordinal } of engine.model.variables)
      if (network !== null) this.#actions.set(ordinal, []);
    if (this.#actions.size === 0) return;
    engine.transitions.outcomeWatchers.add(({ action }, _, outcomes) => {
      for (const outcome of outcomes) this.#note(action.ordinal, outcome);
    });
  }

  /** On a FIFO link, only the first message counts. Returns null if this worker knows too few of the senders. */
  busiestIn(states: Iterable<Int32Array>): BusiestSender | null {
    const { model, parts } = this.#engine;
    const counts = model.actions.map(() => 0);
    let unknown = 0;
    for (const ids of states)
      for (const [network, actions] of this.#actions)
        for (const slot of model.variables[network].slots)
          for (const message of parts.messagesIn(network, ids[slot], false))
            if (actions[message] === undefined) unknown++;
            else counts[actions[message]]++;
    const most = Math.max(0, ...counts);
    const all = counts.reduce((sum, count) => sum + count, unknown);
    if (most === 0 || all - unknown < KNOWN_SHARE_MIN * all) return null;
    return { action: model.actions[counts.indexOf(most)].name, share: most / all };
  }

  #note(action: number, { steps }: CompiledOutcome): void {
    const { parts } = this.#engine;
    for (let at = 0; at < steps.length; at += 2) {
      const actions = this.#actions.get(parts.kindAt[steps[at]]);
      if (actions === undefined || steps[at + 1] < 0) continue;
      const { code, operand } = parts.operations.operationOf(steps[at + 1]);
      if (SENDING.has(code)) actions[operand] ??= action;
    }
  }
}
