/**
 * Skips idle steps (`--skip-idle`): losses, and deliveries that only remove their message from an unordered network.
 *
 * A state s *covers* a state t if t differs only by having fewer messages on such networks, or less of their loss
 * budgets. The state before an idle step covers the state after it. If s covers t, then s can match each step of t
 * with at most one step, and the result again covers that of t. So each reachable state is covered by a state that the
 * search stores at no greater depth. This needs the following conditions, or the search restarts with all steps:
 *
 * - No action, constraint or step property reads such a network, and no function reads a loss budget. Observed reads
 *   decide this exactly: a function that does not read a slot in s behaves the same in all states that s covers.
 * - No extra message disables a step. Only `sendOnce` can do that; all other operations preserve covering.
 *   On a set, a second copy disables a duplicate, but s then has that copy already, and keeps its budget. So the
 *   budget of these duplicates counts as a loss budget.
 * - An invariant, goal or premise that finds nothing in s finds nothing in the covered states (fewer-messages.ts).
 * - No step property can fail on a step that changes only messages, and no property is temporal.
 *
 * Deadlocks are not preserved. An idle step is memoized as a stuttering step, so its action still counts as enabled,
 * and the search loop needs no knowledge of this reduction. Each worker has its own IdleSteps.
 */

import { type ActionDefinition, isTemporal } from "../../spec/model/definitions.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { Basis } from "../basis.ts";
import { inWords } from "../evaluation/call-frame.ts";
import type { Instance } from "../evaluation/instances.ts";
import type { SpecErrors } from "../evaluation/spec-errors.ts";
import { isRead } from "../ignore/ignore-off.ts";
import { RESTART_PLACE } from "../ignore/ignore-watch.ts";
import { ObjectionError } from "../objections/objection-error.ts";
import { NOTE_TAGS } from "../parts/note-tags.ts";
import type { AnswerWithReads, AskedCheck, Checks } from "../properties/checks.ts";
import { coverageOf } from "../store/memory.ts";
import {
  type ActionEvaluation,
  type ActionEvaluations,
  type CompiledOutcome,
  type ReducedEvaluation,
  writesOf,
} from "../transitions/action-evaluations.ts";
import { FewerMessages } from "./fewer-messages.ts";
import { changesNothing } from "./no-change.ts";

/** Tags of notes (see `saveNote`), each followed by an action's ordinal. */
const NOTE = NOTE_TAGS.idleSteps;

/** Sorts before the reasons to switch `m.ignore` off, which the restarted search finds again. */
const OFF_PLACE = RESTART_PLACE - 2;

const NO_WRITES = new Int32Array(0);

function needsIdleSteps(because: string): ObjectionError {
  return new ObjectionError({ reason: "needs-idle-steps", because });
}

interface WatchedEngine extends Basis {
  readonly checks: Checks;
  readonly transitions: ActionEvaluations;
}

export class IdleSteps {
  /** The unordered networks from which a delivery removes its message. */
  readonly networks: readonly StateVariable[];
  /** The budgets that the losses on these networks spend. */
  readonly lossBudgets: readonly StateVariable[];
  /** The budgets of which a covering state may have more: `lossBudgets`, and those of the duplicates on a set. */
  readonly #unreadBudgets: readonly StateVariable[];
  readonly #links: ReadonlySet<number>;
  readonly #engine: WatchedEngine;
  readonly #specErrors: SpecErrors;
  readonly #fewer: FewerMessages;

  /** Installs the hooks of the reduction in `engine`. */
  constructor(engine: WatchedEngine, specErrors: SpecErrors) {
    const { model, parts, checks, transitions } = engine;
    this.#engine = engine;
    this.#specErrors = specErrors;
    this.networks = model.variables.filter(
      ({ rules, isBucket }) => !isBucket && rules?.order === "none" && rules.taken(1) === 0,
    );
    this.lossBudgets = model.actions.flatMap(({ transport }) =>
      transport?.does === "loss" && this.networks.includes(transport.network) ? [transport.budget] : [],
    );
    const sets = this.networks.filter(({ rules }) => rules!.mergesSends);
    this.#unreadBudgets = [...this.lossBudgets, ...sets.flatMap(({ faultBudgets }) => faultBudgets)];
    this.#links = new Set(this.networks.flatMap(({ slots }) => slots));
    this.#fewer = new FewerMessages(parts, checks, this.#links, (because) => this.#off(because));
    transitions.reduce = (...evaluated) => this.#reduce(...evaluated);
    checks.widen = (...answered) => this.#widen(...answered);
    const temporal = checks.all.find(({ kind }) => isTemporal(kind));
    if (this.networks.length === 0)
      this.#off("the spec has no network of the kind bag, set or sent-bag", OFF_PLACE - 1);
    else if (temporal !== undefined) this.#off(`${temporal.name} is a temporal property`, OFF_PLACE - 1);
  }

  /**
   * Tests the step properties. One that holds on stuttering steps also holds on steps that change only messages, unless
   * it sees their arguments. Runs in the serial section, after a level.
   */
  checkSteps(): void {
    const { all, reads } = this.#engine.checks;
    const { irreflexive } = reads;
    const doubtful = all.filter((check) => check.seen.size > 0 || irreflexive.includes(check));
    if (doubtful.length === 0) return;
    for (const { name, ordinal } of this.#noted(NOTE.changesLinks))
      for (const check of doubtful)
        if (!check.except.has(ordinal) && (check.seen.has(ordinal) || irreflexive.includes(check)))
          this.#off(`step property ${check.name} may fail on a step of ${name} that changes only messages`);
  }

  /** Throws an objection if a skipped step might have enabled an action that a complete search never took. */
  expectRealCoverage(): void {
    const { model, memory } = this.#engine;
    const coverage = coverageOf(
      memory,
      model.actions.map(({ name }) => name),
    );
    const action = this.#noted(NOTE.sendsOnce).find(({ name }) => coverage[name].enabled === 0);
    if (action !== undefined)
      throw needsIdleSteps(`action ${action.name} calls sendOnce(), and would never be enabled`);
  }

  #noted(tag: number): ActionDefinition[] {
    const { model, parts } = this.#engine;
    const ordinals = new Set<number>();
    for (const [about, action] of parts.notes()) if (about === tag) ordinals.add(action);
    return model.actions.filter(({ ordinal }) => ordinals.has(ordinal));
  }

  #reduce({ action }: Instance, ids: Int32Array, evaluation: ActionEvaluation): ReducedEvaluation {
    this.#expectUnread(`action ${action.name}`, [...this.networks, ...this.#unreadBudgets], evaluation.reads);
    const reads: number[] = [];
    const outcomes = evaluation.outcomes.map((outcome) => {
      this.#checkWrites(action, outcome);
      return this.#isIdle(action, outcome, ids, reads) ? { steps: NO_WRITES, fault: null } : outcome;
    });
    return { outcomes, reads };
  }

  /** Appends the reads that decide the answer to `reads`. */
  #isIdle(action: ActionDefinition, outcome: CompiledOutcome, ids: Int32Array, reads: number[]): boolean {
    const { receive, transport } = action;
    if (receive === null || receive.keep || receive.delivered) return false;
    if (!this.networks.includes(receive.network)) return false;
    if (transport?.does === "loss") return true;
    // The first write removes the received message.
    return changesNothing(this.#engine.parts, writesOf(outcome).slice(1), ids, reads);
  }

  #checkWrites({ name, ordinal }: ActionDefinition, outcome: CompiledOutcome): void {
    const { model, parts } = this.#engine;
    const writes = writesOf(outcome);
    for (const { slot, code } of writes) {
      if (!this.#links.has(slot)) continue;
      parts.saveNote([NOTE.changesLinks, ordinal]);
      const { rules } = model.variables[parts.kindAt[slot]];
      // On a sent-bag, `sendOnce` does not depend on whether the earlier copy has been delivered.
      const remembers = rules?.order === "none" && rules.retainsDelivered;
      if (remembers || parts.operations.messageSentOnce(code) < 0) continue;
      // If a step does nothing else, then a state that still has the message covers the step's result.
      if (writes.length === 1) parts.saveNote([NOTE.sendsOnce, ordinal]);
      else
        this.#off(`action ${name} calls sendOnce(), so a message that stays in the network can disable it`);
    }
  }

  #widen(asked: AskedCheck, path: AnswerWithReads): AnswerWithReads {
    const { kind, name } = asked.check;
    // A final test matters only for deadlocks.
    if (kind === "final") return path;
    const reads = this.#engine.checks.ownReads(path);
    this.#expectUnread(inWords(kind, name), this.#unreadBudgets, reads);
    if (kind === "invariant" || kind === "reachable" || kind === "premise")
      return this.#fewer.test(asked, path);
    this.#expectUnread(inWords(kind, name), this.networks, reads);
    return path;
  }

  #expectUnread(
    reader: string,
    variables: readonly StateVariable[],
    reads: readonly { readonly slot: number }[],
  ): void {
    const read = variables.find((variable) => isRead(variable, reads));
    if (read === undefined) return;
    const budget = this.lossBudgets.includes(read) ? "loss budget" : "duplication budget";
    this.#off(`${reader} reads the ${read.role === "budget" ? budget : "messages of"} ${read.name}`);
  }

  #off(because: string, place = OFF_PLACE): void {
    this.#specErrors.note(place, needsIdleSteps(because));
  }
}
