/**
 * Watches a worker's evaluations for a reason to switch `m.ignore` off (ignore-off.ts), with or without the audit.
 * Reasons are recorded as spec errors, so the same reason is reported for any number of workers.
 */

import type { ActionDefinition } from "../../spec/model/definitions.ts";
import type { PropertySelection } from "../../spec/selection.ts";
import type { IgnoreOff } from "../../spec/state/ignoring.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { Basis } from "../basis.ts";
import type { SpecErrors } from "../evaluation/spec-errors.ts";
import { NOTE_TAGS } from "../parts/note-tags.ts";
import type { Checks } from "../properties/checks.ts";
import { type ActionEvaluation, writesOf } from "../transitions/action-evaluations.ts";
import type { Transitions } from "../transitions/transitions.ts";
import {
  handlesMessages,
  isOfFaults,
  isRead,
  needsMessages,
  off,
  offForAction,
  offForQuestion,
  offForQueues,
  offForSeen,
  offForStep,
  offForTemporal,
  reducedNetworks,
} from "./ignore-off.ts";
import type { IgnoredMessages } from "./ignored.ts";

/** Tags a note (see `saveNote`): "this action changes this network". */
const CHANGES_LINKS = NOTE_TAGS.ignoreWatch.changesLinks;

/** The sort position of a reason to restart. It precedes all spec errors, which the restarted search finds again. */
export const RESTART_PLACE = -2;

interface WatchedEngine extends Basis {
  readonly checks: Checks;
  readonly transitions: Transitions;
  readonly ignored: IgnoredMessages;
}

/** Starts watching, and returns `checkSteps`. `selected`: the names of the checked properties; null for all. */
export function watchIgnored(engine: WatchedEngine, specErrors: SpecErrors, selected: PropertySelection) {
  const { model, parts, checks, transitions, ignored } = engine;
  if (ignored.learned === null)
    want(off([...model.learnedNetworks], "a search on a cluster cannot learn the test"));
  want(offForTemporal(model, selected), RESTART_PLACE - 1);
  want(offForQueues(model));
  const checked = model.checkedProperties(selected);
  for (const action of model.actions) want(offForSeen(model, checked, action, []));
  checks.onReads = ({ question }, reads, listed) => want(offForQuestion(model, question, reads, listed));
  transitions.onReads = (action, evaluation) => {
    want(offForAction(model, model.actions[action], evaluation.reads));
    noteLinks(action, evaluation);
    if (model.actions[action].seenArguments !== undefined) {
      const used = [...evaluation.reads, ...evaluation.outcomes.flatMap(writesOf)];
      want(offForSeen(model, checked, model.actions[action], used));
    }
    for (const network of model.learnedNetworks) {
      const does = dependence(network, model.actions[action], evaluation);
      if (does !== null) want(off([network], `action ${model.actions[action].name} ${does}`));
    }
  };
  return checkSteps;

  /** Says how an action could notice that a message is missing from a network whose test is learned; else null. */
  function dependence(
    network: StateVariable,
    action: ActionDefinition,
    evaluation: ActionEvaluation,
  ): string | null {
    if (isOfFaults(action)) return null;
    if (isRead(network, evaluation.reads)) return "reads the network";
    const received = action.receive?.network === network && !action.receive.keep ? 1 : 0;
    // An ignored message disables `sendOnce` until it is delivered. That is harmless only if nothing can delay delivery.
    const mayWait =
      network.role === "channel" || model.actions.some((one) => one.withoutFaults !== undefined);
    for (const outcome of evaluation.outcomes) {
      const writes = writesOf(outcome).filter(({ slot }) => parts.kindAt[slot] === network.ordinal);
      if (writes.filter(({ code }) => parts.operations.messageTaken(code) >= 0).length > received)
        return "discards a message";
      if (mayWait && writes.some(({ code }) => parts.operations.messageSentOnce(code) >= 0))
        return "calls sendOnce(), and a queue or a fault can delay the delivery of the earlier copy";
    }
    return null;
  }

  /**
   * Saves a note for each network that an action changes without spending a budget.
   * Such a step might change only ignored messages; see `checkSteps`.
   */
  function noteLinks(action: number, { outcomes }: ActionEvaluation): void {
    const isSpent = (slot: number, code: number): boolean =>
      transitions.isBudget[slot] === 1 && code !== parts.operations.intern(slot, "spend", 0);
    for (const writes of outcomes.map(writesOf))
      if (!writes.some(({ slot, code }) => isSpent(slot, code)))
        for (const { slot } of writes)
          if (ignored.isReduced(slot)) parts.saveNote([CHANGES_LINKS, parts.kindAt[slot], action]);
  }

  /**
   * Switches `m.ignore` off if a step property fails on stuttering steps. Such a property would also fail on steps that
   * change only ignored messages, which the reduced search omits. Runs in the serial section, after a level.
   */
  function checkSteps(): void {
    const { irreflexive } = checks.reads;
    if (irreflexive.length === 0) return;
    const notes = [...parts.notes()].filter(([about]) => about === CHANGES_LINKS);
    for (const network of reducedNetworks(model)) {
      const actions = model.actions.filter(
        (action) =>
          handlesMessages(action, network) ||
          notes.some(([, kind, by]) => kind === network.ordinal && by === action.ordinal),
      );
      for (const { name, except } of irreflexive) {
        const action = actions.find(({ ordinal }) => !except.has(ordinal));
        if (action !== undefined) want(offForStep(network, name, action.name));
      }
    }
  }

  function want(wanted: readonly IgnoreOff[], place = RESTART_PLACE): void {
    if (wanted.length > 0) specErrors.note(place, needsMessages(wanted));
  }
}
