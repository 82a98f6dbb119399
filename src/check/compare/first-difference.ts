/**
 * Replays a counterexample on a correct version of its spec, up to the first step that differs. The trace is plain
 * data, so the failing version need not be loaded. Nor is a learned `m.ignore` needed, because a trace keeps the
 * messages that it drops (search/trace/all-messages.ts).
 *
 * Budgets are not compared, because the versions may have other bounds. One version may add fields to its messages. So
 * a message that lacks a field counts as a difference only once it matters: if the step that receives it differs, or
 * if no step differs otherwise.
 *
 * No step is named if the correct version takes the whole trace, has other initial states, throws, or reaches a bound.
 */

import { firstByKey } from "../../base/maps.ts";
import { messagesFor } from "../../engine/evaluation/instances.ts";
import { droppedFrom, type IgnoringLink, ignoringLinks } from "../../engine/ignore/ignored.ts";
import { shownAt } from "../../engine/step/evaluate.ts";
import { actionText, argumentsOf, messageToItf } from "../../engine/step/step-text.ts";
import {
  type Parts,
  readerOf,
  type StateExpansion,
  Stepper,
  type Successor,
} from "../../engine/step/stepper.ts";
import type {
  EffectDifference,
  FirstDifference,
  ItfState,
  TraceMessage,
  TraceStep,
} from "../../engine/step/trace.ts";
import { messagesOf } from "../../engine/step/trace-step.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { Model } from "../../spec/model/model.ts";
import {
  inFlight,
  type Omission,
  omissionsIn,
  type StepTraffic,
  trafficDifferences,
} from "./message-effects.ts";
import { instancesOf, obstacleOf, readsOf } from "./obstacle.ts";
import { agree, agreeAsMessages, isOmittedWrite, overlap, valueDifferences } from "./step-effects.ts";

/** A replay with a supposed value follows at most this many outcomes of a step. */
const SUPPOSED_STATES_MAX = 8;

interface Replay {
  readonly stepper: Stepper;
  readonly links: readonly IgnoringLink[];
  /** The names of the compared variables. */
  readonly variables: readonly string[];
  /** Whether a difference at this path of a variable counts. */
  readonly matters: (path: string) => boolean;
  /** History variables only reflect other effects, so they are compared if nothing else differs. */
  readonly histories: readonly string[];
  readonly networks: readonly string[];
  /** The networks that keep the order of their messages. */
  readonly channels: readonly string[];
}

/** A state that the correct version reaches in a step, and how that step differs from the trace. */
interface Outcome {
  readonly parts: Parts;
  readonly effects: readonly EffectDifference[];
  readonly omissions: readonly Omission[];
}

interface OmissionAt {
  readonly step: number;
  readonly omission: Omission;
}

/** With other shortcuts than in the failing run, the first difference would show a shortcut, and not the mistake. */
export function hasSameShortcuts(
  correct: Model,
  { shortcutsOff = [], shortcutPremises = [] }: Pick<RunInfo, "shortcutsOff" | "shortcutPremises">,
): boolean {
  return (
    [...correct.shortcutsOff].every((name) => shortcutsOff.includes(name)) &&
    correct.shortcutPremises.every(({ name }) => shortcutPremises.some((other) => other.name === name))
  );
}

/**
 * Returns null if the correct version takes the whole trace, or if the versions cannot be compared. With `checked`, the variables
 * that the failed property reads, it ignores any other value that no action reads along the trace.
 */
export function firstDifference(
  correct: Model,
  trace: readonly TraceStep[],
  checked?: readonly string[],
): FirstDifference | null {
  const start = trace[0].state;
  const stepper = new Stepper(correct, { keepsIgnored: true });
  const initial = stepper.initialStates();
  if (initial.length === 0) return null;
  const read = checked && [...checked, ...initial.flatMap((parts) => pathsRead(stepper, parts, trace))];
  const replay = {
    ...replayOf(
      stepper,
      Object.keys(stepper.stateOf(initial[0])).filter((name) => name in start),
    ),
    matters: (path: string): boolean => read?.some((other) => overlap(path, other)) ?? true,
  };
  if (replay.variables.length === 0) return null;
  // Several states may fit the trace, if they differ in variables that only the correct version has.
  let states = initial
    .filter((parts) => differencesIn(replay.variables, start, start, stepper.stateOf(parts)).length === 0)
    .map((parts) => withoutIgnored(replay, parts, start).parts);
  if (states.length === 0) return null;
  const path: Parts[] = [];
  const omitted: OmissionAt[] = [];
  for (const step of trace.slice(1)) {
    path.push(states[0]);
    const successors = successorsLike(stepper, states, step);
    if (successors === null) return null;
    const outcomes = successors.map((made) => outcomeOf(replay, made, trace[step.step - 1].state, step));
    const equal = outcomes.filter(({ effects }) => effects.length === 0);
    if (equal.length === 0) {
      const isReceived = ({ omission }: OmissionAt): boolean =>
        step.received.some((message) => agreeAsMessages(message, omission.sent));
      const [nearest] = outcomes.sort((a, b) => a.effects.length - b.effects.length);
      const sending = firstOmission(omitted.filter(isReceived));
      if (sending !== null) return sending;
      return nearest ? differingStep(stepper, nearest, step.step, trace) : disabledStep(stepper, path, trace);
    }
    const [fullest] = equal.toSorted((a, b) => a.omissions.length - b.omissions.length);
    omitted.push(...fullest.omissions.map((omission) => ({ step: step.step, omission })));
    states = firstByKey(
      equal.map(({ parts }) => parts),
      (parts) => stepper.keyOf(parts),
    );
  }
  return firstOmission(omitted);
}

function firstOmission([first]: readonly OmissionAt[]): FirstDifference | null {
  return first === undefined ? null : { step: first.step, effects: [first.omission] };
}

function differingStep(
  stepper: Stepper,
  { parts, effects }: Outcome,
  step: number,
  trace: readonly TraceStep[],
): FirstDifference {
  const omitted = effects.flatMap((one) => ("path" in one && isOmittedWrite(one) ? one.path : []));
  const isNeeded = omitted.length > 0 && readsAny(stepper, omitted, parts, trace.slice(step + 1));
  return { step, effects, ...(isNeeded && { omitsNeededWrite: true }) };
}

/** Whether the correct version reads one of the paths while it tries the steps, whatever they do. */
function readsAny(
  stepper: Stepper,
  paths: readonly string[],
  start: Parts,
  steps: readonly TraceStep[],
): boolean {
  let parts = start;
  for (const step of steps) {
    const made = successorsLike(stepper, [parts], step)?.at(0);
    const instances = made ? [made.instance] : instancesOf(stepper, step);
    const read = readsOf(stepper, parts, instances).map((one) =>
      shownAt(stepper, parts, one.slot, one.field),
    );
    if (read.some(({ what }) => paths.some((path) => overlap(path, what)))) return true;
    if (made === undefined) return false;
    parts = made.parts;
  }
  return false;
}

/** Returns the paths that any action reads in the states of a trace, as far as the correct version takes its steps. */
function pathsRead(stepper: Stepper, start: Parts, trace: readonly TraceStep[]): string[] {
  const states = [start];
  for (const step of trace.slice(1)) {
    const made = successorsLike(stepper, states.slice(-1), step)?.at(0);
    if (made === undefined) break;
    states.push(made.parts);
  }
  const instances = stepper.instances.filter(({ action }) => !action.isStandardFault);
  return states.flatMap((parts) =>
    readsOf(stepper, parts, instances).map(({ slot, field }) => shownAt(stepper, parts, slot, field).what),
  );
}

/** `path` has the states before the disabled step. */
function disabledStep(
  stepper: Stepper,
  path: readonly Parts[],
  trace: readonly TraceStep[],
): FirstDifference {
  const step = trace[path.length];
  const canFinish = (start: Parts, stepCount: number): boolean => {
    let states = [start];
    for (const later of trace.slice(stepCount + 1, path.length + 1)) {
      const successors = (successorsLike(stepper, states, later) ?? []).map(({ parts }) => parts);
      states = firstByKey(successors, (parts) => stepper.keyOf(parts)).slice(0, SUPPOSED_STATES_MAX);
    }
    return states.length > 0;
  };
  const obstacle = step.fault ? null : obstacleOf(stepper, path, step, canFinish);
  return { step: step.step, effects: [], ...(obstacle && { obstacle }) };
}

function replayOf(stepper: Stepper, shared: readonly string[]): Omit<Replay, "matters"> {
  const roles = new Map(stepper.model.variables.map(({ name, role }) => [name, role]));
  return {
    stepper,
    links: ignoringLinks(stepper.model),
    variables: shared.filter((name) => roles.get(name) === "cell" || roles.get(name) === "perNode"),
    histories: shared.filter((name) => roles.get(name) === "history"),
    networks: shared.filter((name) => roles.get(name) === "mailbox" || roles.get(name) === "channel"),
    channels: shared.filter((name) => roles.get(name) === "channel"),
  };
}

/** Returns the successors with the action and arguments of `step`; null if only an error or a bound prevents that step. */
function successorsLike(stepper: Stepper, states: readonly Parts[], step: TraceStep): Successor[] | null {
  const expansions = states.flatMap((parts) => expansionsOf(stepper, parts, step));
  const isLike = ({ instance, argument }: Pick<Successor, "instance" | "argument">): boolean =>
    actionText(instance, argument) === step.action &&
    // The text of a step has all its arguments, except a message.
    (instance.action.receive === null || agree(argumentsOf(instance, argument), step.arguments));
  const successors = expansions.flatMap((expansion) => expansion.successors.filter(isLike));
  const isPrevented = ({ errors, refused, cut }: StateExpansion): boolean =>
    errors.some(({ text }) => text === step.action) || refused.some(isLike) || (cut && step.fault);
  return successors.length === 0 && expansions.some(isPrevented) ? null : successors;
}

export function expansionsOf(stepper: Stepper, parts: Parts, step: TraceStep): StateExpansion[] {
  return instancesOf(stepper, step).flatMap((instance) =>
    messagesFor(instance, readerOf(parts)).map((message) => stepper.expandBy(instance, message, parts)),
  );
}

function outcomeOf(replay: Replay, made: Successor, before: ItfState, step: TraceStep): Outcome {
  const { parts, dropped } = withoutIgnored(replay, made.parts, step.state);
  const state = replay.stepper.stateOf(parts);
  const actual: StepTraffic = {
    before: inFlight(before, replay.networks),
    after: inFlight(step.state, replay.networks),
    sent: step.sent,
    ignored: step.discardsItself ? [] : step.discarded,
  };
  const correct: StepTraffic = {
    before: inFlight(replay.stepper.stateOf(made.from), replay.networks),
    after: inFlight(state, replay.networks),
    sent: messagesOf(made).sent,
    ignored: dropped,
  };
  const effects = [
    ...differencesIn(replay.variables, before, step.state, state).filter(
      (one) => !("path" in one) || replay.matters(one.path),
    ),
    ...trafficDifferences(actual, correct, replay.channels),
  ];
  const omissions = omissionsIn(actual, correct);
  if (effects.length > 0) return { parts, effects, omissions };
  return { parts, effects: differencesIn(replay.histories, before, step.state, state), omissions };
}

function differencesIn(
  names: readonly string[],
  before: ItfState,
  actual: ItfState,
  correct: ItfState,
): EffectDifference[] {
  return names.flatMap((name) => valueDifferences(name, before[name], actual[name], correct[name]));
}

/** Drops the ignored messages of each link, unless the trace still has one of them, and so may deliver it later. */
function withoutIgnored(
  { links }: Replay,
  from: Parts,
  recorded: ItfState,
): { parts: Parts; dropped: TraceMessage[] } {
  const parts = [...from];
  const dropped: TraceMessage[] = [];
  for (const link of links) {
    const ignored = droppedFrom(link, readerOf(from));
    if (ignored === null) continue;
    const kept = inFlight(recorded, [link.network.name]);
    const gone = ignored.messages
      .map((message) => messageToItf(link.network, message))
      .filter((message) => !kept.some((other) => agreeAsMessages(message, other)));
    if (gone.length === ignored.messages.length) parts[link.slot] = ignored.left;
    dropped.push(...gone);
  }
  return { parts, dropped };
}
