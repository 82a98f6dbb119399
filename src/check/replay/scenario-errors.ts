/** One-line errors for a scenario that cannot be replayed: the step, and the alternatives to choose from. */

import { EXIT, UserError } from "../../base/errors.ts";
import { listed } from "../../base/text/layout.ts";
import { isFields } from "../../engine/step/pattern.ts";
import type { PossibleSuccessor, Scenario, ScenarioError, StepRefusal } from "../../engine/step/scenario.ts";
import type { Itf, ItfState, ValueDifference } from "../../engine/step/trace.ts";
import { changesOf } from "../../report/changes.ts";
import { format } from "../../report/itf.ts";
import { differenceText } from "../../report/text/replay-lines.ts";
import { changeText } from "../../report/text/trace-text.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";

/** A message lists at most this many alternatives, and only counts the rest. */
const LISTED_MAX = 12;
const DIFFERENCES_MAX = 3;

const STEPS_ONLY = "; replay with --steps-only to follow the steps and ignore the recorded values";

/** Returns a UserError with exit code 1 if the spec does not allow the step. An ambiguous step is an option error. */
export function scenarioError(error: ScenarioError, { steps, initial }: Scenario, place: string): UserError {
  const { step, reason } = error;
  const code = reason.kind === "ambiguous" ? EXIT.option : EXIT.different;
  if (step === 0) return new UserError(code, `${place}${initialText(reason, initial)}`);
  const wanted = steps[step - 1];
  const after = step === 1 ? "in the initial state" : `after step ${step - 1}, ${steps[step - 2].action}`;
  const what = `step ${step}, ${wanted.action}`;
  return new UserError(code, `${place}${stepText(reason, what, after, wanted)}`);
}

function stepText(
  reason: StepRefusal,
  what: string,
  after: string,
  wanted: Scenario["steps"][number],
): string {
  switch (reason.kind) {
    case "not-enabled": {
      if (reason.thrown !== null) return `${what}, throws ${after}: ${reason.thrown}`;
      if (reason.enabled.length === 0) return `${what}, is not enabled ${after}; no action is enabled`;
      const near = didYouMean(wanted.action, reason.enabled, "");
      return `${what}, is not enabled ${after}${near}${near === "" ? ";" : ""} enabled: ${oneOf(reason.enabled)}`;
    }
    case "no-match": {
      const missing =
        wanted.arguments === undefined ? "the recorded arguments" : argumentsText(wanted.arguments);
      const mayFit = reason.offered.some((given) => wanted.argumentDifferences?.(given as ItfState) != null);
      return `${what}, is enabled ${after}, but not with ${missing}; it is enabled with ${oneOf(reason.offered.map(offeredText))}${mayFit ? STEPS_ONLY : ""}`;
    }
    case "differs":
      return `${what}, is enabled ${after}, but its result differs from the recorded trace: ${differsText(reason.differences)}`;
    case "no-choice":
      return `${what}: choice ${wanted.choice} is out of range; the step has ${reason.count} successor${reason.count === 1 ? "" : "s"} ${after}`;
    case "ambiguous":
      return `${what}, is ambiguous: it matches ${reason.alternatives.length} different steps ${after}; to select one, add ${alternativesText(reason.alternatives, reason.before)}`;
  }
}

function initialText(reason: StepRefusal, initial: Scenario["initial"]): string {
  switch (reason.kind) {
    case "no-choice":
      return `initial: ${Number(initial)} is out of range; the spec has ${reason.count} initial state${reason.count === 1 ? "" : "s"}`;
    case "no-match":
      return `initial: no initial state has ${format(initial as Itf)}; ${reason.offered.length === 1 ? `the only initial state is ${format(reason.offered[0]!)}` : `the spec has ${reason.offered.length} initial states`}`;
    case "differs":
      return `the recorded initial state matches no initial state of the spec: ${differsText(reason.differences)}`;
    case "ambiguous": {
      const { alternatives } = reason;
      const [first, ...others] = alternatives as [PossibleSuccessor, ...PossibleSuccessor[]];
      const texts = others.map(
        ({ state, choice }) => `${choice.place} (${differences(first.state, state, () => true)})`,
      );
      return `${alternatives.length} initial states match; to select one, add initial: ${oneOf([String(first.choice.place), ...texts])}. You can also select the state by its variables, with initial: { VARIABLE: VALUE }`;
    }
    default:
      return "the spec does not allow this initial state";
  }
}

function differsText(differences: readonly ValueDifference[]): string {
  const more = differences.length - DIFFERENCES_MAX;
  const texts = differences.slice(0, DIFFERENCES_MAX).map(differenceText);
  const rest = more > 0 ? `; and ${more} more` : "";
  return `${texts.join("; ")}${rest}${STEPS_ONLY}`;
}

function alternativesText(alternatives: readonly PossibleSuccessor[], before: ItfState | null): string {
  const common = (path: string, text: string): boolean =>
    before !== null &&
    alternatives.every(({ state }) =>
      changesOf(before, state).some((change) => change.path === path && changeText(change) === text),
    );
  return oneOf(
    alternatives.map(({ state, choice }) => {
      const said = choice.arguments === null ? [] : [argumentsText(choice.arguments)];
      if (choice.place === null || before === null) return said.join("");
      const differs = differences(before, state, (path, text) => !common(path, text));
      return [...said, `choice: ${choice.place} (${differs === "" ? "changes nothing else" : differs})`].join(
        ", ",
      );
    }),
  );
}

function differences(
  before: ItfState,
  after: ItfState,
  isShown: (path: string, text: string) => boolean,
): string {
  const changes = changesOf(before, after)
    .map((change) => ({ path: change.path, text: changeText(change) }))
    .filter(({ path, text }) => isShown(path, text))
    .map(({ path, text }) => `${path}: ${text}`);
  return `${changes.slice(0, 3).join(", ")}${changes.length > 3 ? ", ..." : ""}`;
}

/** Formats arguments as a scenario writes them: `message: {term: 2}`. */
function argumentsText(given: Readonly<Record<string, Itf>>): string {
  const names = Object.keys(given);
  return names.length === 1 && names[0] === "message"
    ? `message: ${format(given.message!)}`
    : `arguments: ${format(given)}`;
}

function offeredText(given: Itf): string {
  return isFields<Itf>(given) ? argumentsText(given) : format(given);
}

function oneOf(texts: readonly string[]): string {
  const more = texts.length - LISTED_MAX;
  return more > 0 ? listed([...texts.slice(0, LISTED_MAX), `${more} more`]) : listed(texts, "or");
}
