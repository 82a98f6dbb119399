/**
 * Replays a counterexample on a correct version of its spec, up to the first step that differs. The trace is plain
 * data, so the failing version need not be loaded.
 *
 * Budgets are not compared, and networks only by the messages that each step sends: the versions may have other
 * bounds, and `m.ignore` may drop other messages.
 */
import { messagesFor } from "../../engine/evaluation/instances.ts";
import { droppedFrom, type IgnoringLink, ignoringLinks } from "../../engine/ignore/ignored.ts";
import { copiesIn, mapEntries } from "../../report/itf.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { Model } from "../../spec/model/model.ts";
import { firstByKey } from "../../util/maps.ts";
import { actionText, argumentsOf, messageToItf } from "../../walk/step-text.ts";
import { type Expansion, type Parts, readerOf, Stepper, type Successor } from "../../walk/stepper.ts";
import type {
  EffectDifference,
  FirstDifference,
  ItfState,
  TraceMessage,
  TraceStep,
} from "../../walk/trace.ts";
import { messagesOf } from "../../walk/trace-step.ts";
import { obstacleOf } from "./obstacle.ts";
import { agree, agreeAsMessages, messageDifferences, unmatched, valueDifferences } from "./step-effects.ts";

interface Replay {
  readonly stepper: Stepper;
  readonly links: readonly IgnoringLink[];
  /** The names of the compared variables. */
  readonly variables: readonly string[];
  /** History variables only reflect other effects, so they are compared if nothing else differs. */
  readonly histories: readonly string[];
}

/** A state that the correct version reaches in a step, and how that step differs from the trace. */
interface Outcome {
  readonly parts: Parts;
  readonly effects: readonly EffectDifference[];
}

/** With other reductions than in the failing run, the first difference would show a reduction, and not the mistake. */
export function hasSameReductions(
  correct: Model,
  { reductionsOff = [], reductions = [] }: Pick<RunInfo, "reductionsOff" | "reductions">,
): boolean {
  return (
    [...correct.reductionsOff].every((name) => reductionsOff.includes(name)) &&
    correct.reductions.every(({ name }) => reductions.some((other) => other.name === name))
  );
}

/** Returns null if the correct version takes the whole trace, or if the versions cannot be compared. */
export function firstDifference(correct: Model, trace: readonly TraceStep[]): FirstDifference | null {
  const start = trace[0].state;
  const stepper = new Stepper(correct, { keepsIgnored: true });
  const initial = stepper.initialStates();
  if (initial.length === 0) return null;
  const replay = replayOf(
    stepper,
    Object.keys(stepper.stateOf(initial[0])).filter((name) => name in start),
  );
  if (replay.variables.length === 0) return null;
  // Several states may fit the trace, if they differ in variables that only the correct version has.
  let states = initial
    .filter((parts) => differencesIn(replay.variables, start, start, stepper.stateOf(parts)).length === 0)
    .map((parts) => withoutIgnored(replay, parts, start).parts);
  if (states.length === 0) return null;
  const path: Parts[] = [];
  for (const step of trace.slice(1)) {
    path.push(states[0]);
    const successors = successorsLike(stepper, states, step);
    if (successors === null) return null;
    if (successors.length === 0) return disabledStep(stepper, path, step);
    const outcomes = successors.map((made) => outcomeOf(replay, made, trace[step.step - 1].state, step));
    const equal = outcomes.filter(({ effects }) => effects.length === 0).map(({ parts }) => parts);
    if (equal.length === 0) {
      const [nearest] = outcomes.sort((a, b) => a.effects.length - b.effects.length);
      return { step: step.step, effects: nearest.effects };
    }
    states = firstByKey(equal, (parts) => stepper.keyOf(parts));
  }
  return null;
}

function disabledStep(stepper: Stepper, path: readonly Parts[], step: TraceStep): FirstDifference {
  const isEnabled = (parts: Parts): boolean => (successorsLike(stepper, [parts], step) ?? []).length > 0;
  const obstacle = step.fault ? null : obstacleOf(stepper, path, step, isEnabled);
  return { step: step.step, effects: [], ...(obstacle && { obstacle }) };
}

function replayOf(stepper: Stepper, shared: readonly string[]): Replay {
  const roles = new Map(stepper.model.variables.map(({ name, role }) => [name, role]));
  return {
    stepper,
    links: ignoringLinks(stepper.model),
    variables: shared.filter((name) => roles.get(name) === "cell" || roles.get(name) === "perNode"),
    histories: shared.filter((name) => roles.get(name) === "history"),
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
  const isPrevented = ({ errors, refused, cut }: Expansion): boolean =>
    errors.some(({ text }) => text === step.action) || refused.some(isLike) || (cut && step.fault);
  return successors.length === 0 && expansions.some(isPrevented) ? null : successors;
}

function expansionsOf(stepper: Stepper, parts: Parts, { actionName }: TraceStep): Expansion[] {
  return stepper.instances
    .filter(({ action }) => action.name === actionName)
    .flatMap((instance) =>
      messagesFor(instance, readerOf(parts)).map((message) => stepper.expandBy(instance, message, parts)),
    );
}

function outcomeOf(replay: Replay, made: Successor, before: ItfState, step: TraceStep): Outcome {
  const { parts, dropped } = withoutIgnored(replay, made.parts, step.state);
  const state = replay.stepper.stateOf(parts);
  const { sent } = messagesOf(made);
  const effects = [
    ...differencesIn(replay.variables, before, step.state, state),
    // A trace omits a message that its receiver ignores at once.
    ...messageDifferences(
      unmatched(step.sent, sent, agreeAsMessages),
      unmatched(sent, [...step.sent, ...dropped], agreeAsMessages),
    ),
  ];
  if (effects.length > 0) return { parts, effects };
  return { parts, effects: differencesIn(replay.histories, before, step.state, state) };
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
    const owned = mapEntries(recorded[link.network.name] ?? null) ?? [];
    const inFlight = owned.flatMap(([, messages]) => copiesIn(messages));
    const gone = ignored.messages
      .map((message) => messageToItf(link.network, message))
      .filter(({ message }) => !inFlight.some((other) => agree(message, other)));
    if (gone.length === ignored.messages.length) parts[link.slot] = ignored.left;
    dropped.push(...gone);
  }
  return { parts, dropped };
}
