/**
 * Verifies the claims of `m.ignore` at the end of a search. An ignored message leaves the network, so no behaviour may
 * depend on it:
 * - Its delivery would change nothing, whatever the rest of the state is (ignored-deliveries.ts).
 * - It stays ignored, whatever happens to its receiver.
 * - Some action consumes it, if anything waits until it is gone: later messages on a FIFO network, `sendOnce`, or an
 *   action that reads the network.
 * - No action gains a successor by finding it in the network (ignored-looks.ts).
 *
 * Every value that a receiver has had is tried with every message ever made for that receiver, under all renamings. All
 * pairs are needed because states are stored renamed, so a reachable pair may never appear in a stored state. Every
 * change of a value is tried with the messages that were ignored before the change. Each worker tests the values and
 * changes that it has seen. If checkpoints are on, the worker also saves them as "notes" in the part store, so that a
 * resumed search can test them.
 *
 * A message that no action consumes may keep a state from being a deadlock. So if the search found a deadlock, it
 * restarts with these messages. If a limit or an interrupt ends the tests, the claims are unproven, and the run has no
 * verdict.
 */

import type { Engine } from "../../engine/engine.ts";
import { isOfFaults, needsMessages, off } from "../../engine/ignore/ignore-off.ts";
import { swapsOf } from "../../engine/symmetry/renamings.ts";
import { type ActionEvaluation, writesOf } from "../../engine/transitions/action-evaluations.ts";
import type { RuleError } from "../../spec/errors.ts";
import { type ChosenValues, chosenValues } from "./chosen-values.ts";
import { IgnoredClaims } from "./ignored-claims.ts";
import { deliveryTester } from "./ignored-deliveries.ts";
import { type IgnoredLooks, ignoredLooks, type NetworkInspection } from "./ignored-looks.ts";
import { Receivers } from "./ignored-receivers.ts";
import { NOTE } from "./ignored-sent.ts";

const UNTAKEN = "a deadlock may depend on an ignored message that no action takes";

export class IgnoredAudit {
  readonly #engine: Engine;
  readonly #report: (error: RuleError) => void;
  readonly #isPersisted: boolean;
  readonly #choices: ChosenValues;
  readonly #looks: IgnoredLooks;
  readonly #receivers: Receivers;
  readonly #claims: IgnoredClaims;
  /** The first state that this worker saw. Test deliveries take the values of all other variables from it. */
  #state: Int32Array | null = null;

  /**
   * `report` is called for each wrong `m.ignore`, in no fixed order. `mustEnd` returns whether a limit or an interrupt
   * ends the search. With `isPersisted`, observations are saved in checkpoints, for `restore`.
   */
  constructor(
    engine: Engine,
    report: (error: RuleError) => void,
    mustEnd: () => boolean,
    isPersisted: boolean,
  ) {
    const { model, parts } = engine;
    const swaps = swapsOf(model, parts.names, true);
    this.#engine = engine;
    this.#report = report;
    this.#isPersisted = isPersisted;
    this.#choices = chosenValues(model.variables, parts, swaps);
    this.#looks = ignoredLooks(engine, this.#choices);
    this.#receivers = new Receivers(engine, this.#choices);
    const observations = { swaps, choices: this.#choices, receivers: this.#receivers, looks: this.#looks };
    this.#claims = new IgnoredClaims(engine, observations, mustEnd);
  }

  /** Records that a slot changed in the state `ids`, and by which action. For an initial state, `before` = `after`. */
  note(slot: number, before: number, after: number, ids: Int32Array, action: string | null): void {
    if (this.#receivers.valuesAt[slot] === undefined) return;
    const { model, parts } = this.#engine;
    if (this.#state === null && this.#isPersisted) parts.saveNote([NOTE.state, ...ids]);
    this.#state ??= ids.slice();
    const isNew = this.#receivers.add(slot, before, after, action);
    if (!isNew || !this.#isPersisted) return;
    const by = model.actions.findIndex(({ name }) => name === action);
    parts.saveNote([slot, before, after, by]);
  }

  noteEvaluation(
    instance: NetworkInspection["instance"],
    message: number,
    ids: Int32Array,
    evaluation: ActionEvaluation,
  ): void {
    const { ignored, parts } = this.#engine;
    // These notes go into shared memory, because all workers need them.
    if (!isOfFaults(instance.action))
      for (const { slot } of evaluation.reads)
        if (ignored.isReduced(slot)) parts.saveNote([NOTE.network, parts.kindAt[slot]]);
    for (const writes of evaluation.outcomes.map(writesOf))
      for (const { slot, code } of writes) {
        const once = ignored.isReduced(slot) ? parts.operations.messageSentOnce(code) : -1;
        if (once >= 0 && writes.length > 1) parts.saveNote([NOTE.sentOnce, parts.kindAt[slot], once]);
      }
    if (this.#looks.note(instance, message, ids, evaluation) && this.#isPersisted)
      parts.saveNote([NOTE.look, instance.ordinal, message, ...ids]);
  }

  /** Loads the observations that an earlier process saved in the checkpoint. */
  restore(): void {
    const { parts, transitions, model } = this.#engine;
    for (const [about, ...rest] of [...parts.notes()]) {
      // An earlier release could save an empty state, besides the initial state.
      if (about === NOTE.state) this.#state ??= rest.length === 0 ? null : Int32Array.from(rest);
      else if (about === NOTE.look) {
        const [instance, message, ...ids] = rest;
        const look = { instance: transitions.instances[instance], message };
        this.#looks.pending.push({ ...look, ids: Int32Array.from(ids) });
      } else if (about >= 0) {
        const [before, after, by] = rest as [number, number, number];
        const action = model.actions[by]?.name ?? null;
        this.#receivers.add(about, before, after, action);
      }
    }
  }

  /**
   * Tests every `m.ignore` at the end of the search. For each network, reports the alphabetically first message that is
   * wrongly ignored. Returns false if a limit ended the tests early.
   */
  finish(): boolean {
    const { findings, model } = this.#engine;
    // A worker that has seen no change of a receiver may still have evaluated an action that reads the network.
    if (this.#state === null) return this.#claims.tryLooks(this.#report);
    const tryDelivery = deliveryTester(this.#engine, this.#choices, this.#state);
    const hasDeadlock = findings.violations().some(({ kind }) => kind === "deadlock");
    for (const network of new Set(model.ignores.map((rule) => rule.network))) {
      const found = this.#claims.firstWrong(network, tryDelivery);
      if (found === "unknown") return false;
      if (found !== null) this.#report(found);
      else if (hasDeadlock && this.#claims.untaken.has(network.ordinal))
        this.#report(needsMessages(off([network], UNTAKEN)));
    }
    return this.#claims.tryLooks(this.#report);
  }
}
