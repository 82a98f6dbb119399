/** For causes.js: replays a saved counterexample, finds its wrong steps, and runs the analysis of causes on it. */
import "./cause-api.ts";
import { REDUCTIONS as RAFT_REDUCTIONS } from "../specs/raft/reductions.ts";
import { REDUCTIONS as ZAB_REDUCTIONS } from "../specs/zab/reductions.ts";
import { firstDifference, hasSameShortcuts } from "../src/check/compare/first-difference.ts";
import { evaluateAction } from "../src/engine/evaluation/evaluate-spec.ts";
import { messagesFor, productOf } from "../src/engine/evaluation/instances.ts";
import { causesOf, type FailedCall } from "../src/engine/step/causes.ts";
import { mainCauses, withCauses } from "../src/engine/step/ranking.ts";
import { boundText } from "../src/engine/step/step-text.ts";
import { type Parts, readerOf, Stepper, type Successor } from "../src/engine/step/stepper.ts";
import { traceStep } from "../src/engine/step/trace-step.ts";
import { comparisonSentences } from "../src/report/difference.ts";
import type { ReportedViolation } from "../src/report/formats/json.ts";
import { storyOf } from "../src/report/story.ts";
import type { Spec } from "../src/spec/define-spec.ts";
import { SpecError } from "../src/spec/errors.ts";
import { SENDING } from "../src/spec/state/state-variable.ts";
import { type Parameters, type Subject, specAt } from "./cause-subjects.ts";

/** The length of a trace, its sentences, and lists of step numbers; causes.js prints what each list means. */
export interface Score {
  readonly steps: number;
  readonly story: readonly string[];
  readonly wrong: readonly number[];
  readonly before: readonly number[];
  readonly marked: readonly number[];
  readonly named: readonly number[];
  readonly latest: readonly number[];
}

/** Returns the score of a counterexample, or the reason why it has none. */
export async function scoreOf(subject: Subject, reported: ReportedViolation): Promise<Score | string> {
  if (reported.kind === "temporal") return "not a safety violation";
  const spec = await specAt(subject.spec);
  const stepper = new Stepper(spec.instantiate(spec.resolve(subject.parameters)));
  const made = replayed(stepper, reported);
  const wrong = wrongSteps(spec, subject, stepper, made);
  if (wrong === null) return "the states are not comparable";
  if (wrong.length === 0) return "the repaired spec can take every step";

  const states = [made[0].from, ...made.map(({ parts }) => parts)];
  const steps = made.map(({ instance, argument, operations }) => ({
    instance,
    argument,
    sent: operations
      .filter(({ code }) => SENDING.has(code))
      .map(({ slot, operand }) => ({ slot, message: operand })),
  }));
  const causes = causesOf(stepper, { states, steps, failure: failureOf(stepper, reported, states.at(-1)!) });
  const trace = states.map((parts, at) => traceStep(stepper, at, made[at - 1] ?? null, parts));
  const { kind, property, instance, message, reads, location } = reported;
  const violation = withCauses({ kind, property, instance, message, reads, location, trace }, causes);
  const story = storyOf(violation, { budgets: [] });
  const numbers = made.map((_, at) => at + 1);
  // A report also marks every writer of a value that was read, but the ranking has no say in that.
  const main = mainCauses(violation, causes).steps;
  const marked = numbers.filter((step) => main.has(step));
  const writes = causes.filter((cause) => cause.message === undefined);
  return {
    steps: made.length,
    story,
    wrong,
    before: numbers.filter((at) =>
      writes.some(({ step, by }) => step === at && (by === null || trace[at].fault)),
    ),
    marked,
    named: numbers.filter((step) => new RegExp(`step ${step}\\b`, "i").test(story.join(" "))),
    latest: numbers.slice(made.length - marked.length),
  };
}

/** Returns the step that the comparison with the repaired spec names, and its sentences; null if it names none. */
export async function namedDifference(
  subject: Subject,
  reported: ReportedViolation,
): Promise<{ step: number; text: string } | null> {
  const spec = await specAt(subject.spec);
  const stepper = new Stepper(spec.instantiate(spec.resolve(subject.parameters)));
  const made = replayed(stepper, reported);
  if (made.length === 0) return null;
  const trace = [null, ...made].map((one, at) => traceStep(stepper, at, one, one?.parts ?? made[0].from));
  const failing = {
    shortcutPremises: stepper.model.shortcutPremises,
    shortcutsOff: [...stepper.model.shortcutsOff],
  };
  try {
    const repaired = spec.instantiate(
      spec.resolve({ ...subject.parameters, ...subject.repair }),
      failing.shortcutsOff,
    );
    const found = hasSameShortcuts(repaired, failing) ? firstDifference(repaired, trace) : null;
    if (found === null) return null;
    return {
      step: found.step,
      text: comparisonSentences({ version: "the repair", ...found }, trace).join(" "),
    };
  } catch (error) {
    // The repaired spec refuses these parameters, or cannot take the steps of m.startAfter.
    if (error instanceof SpecError) return null;
    throw error;
  }
}

function replayed(stepper: Stepper, { trace }: ReportedViolation): Successor[] {
  const isAt = (step: number, parts: Parts): boolean =>
    JSON.stringify(stepper.stateOf(parts)) === JSON.stringify(trace[step].state);
  let parts = stepper.initialStates().find((one) => isAt(0, one))!;
  return trace.slice(1).map(({ step, action }) => {
    const made = stepper.expand(parts).successors.find((one) => one.text === action && isAt(step, one.parts));
    if (made === undefined) throw new Error(`step ${step}, ${action}, is not enabled; empty the cache`);
    parts = made.parts;
    return made;
  });
}

function failureOf(
  stepper: Stepper,
  { kind, property, instance }: ReportedViolation,
  last: Parts,
): FailedCall {
  if (kind === "invariant" || kind === "step") {
    const of = stepper.model.properties.find(({ name }) => name === property)!;
    const bound = productOf(of.bindings).find((one) => boundText(one, of) === instance)!;
    return { question: { kind, of }, bound };
  }
  for (const one of stepper.instances.filter(({ action }) => action.name === property))
    for (const message of messagesFor(one, readerOf(last))) {
      const { error, argument } = evaluateAction(one, message, readerOf(last));
      if (error !== null) return { instance: one, argument };
    }
  throw new Error(`${property} does not throw at the end of its trace; empty the cache`);
}

/**
 * Returns the steps that the repaired spec cannot take, or null if its states have other variables.
 *
 * A seeded bug switches off the reductions that it invalidates, and a step must not count as wrong for that reason. So
 * both specs keep ignored messages, and the repaired spec is also tried without each of its reductions.
 */
function wrongSteps(
  spec: Spec,
  subject: Subject,
  stepper: Stepper,
  made: readonly Successor[],
): number[] | null {
  const keeping = (parameters: Parameters): Stepper[] => {
    try {
      return [new Stepper(spec.instantiate(spec.resolve(parameters)), { keepsIgnored: true })];
    } catch {
      // The spec does not have this reduction, or refuses these parameters.
      return [];
    }
  };
  const layoutOf = ({ model }: Stepper): string =>
    model.variables.map((one) => `${one.name} ${one.role} ${one.slotCount}`).join();
  const broken = new Stepper(stepper.model, { keepsIgnored: true });
  const repaired = [{}, ...[...RAFT_REDUCTIONS, ...ZAB_REDUCTIONS].map((unreduced) => ({ unreduced }))]
    .flatMap((more) => keeping({ ...subject.parameters, ...subject.repair, ...more }))
    .filter((one) => layoutOf(one) === layoutOf(broken));
  if (repaired.length === 0) return null;
  const stateText = (by: Stepper, parts: Parts): string => JSON.stringify(by.stateOf(parts));
  return made.flatMap(({ from, text, parts }, at) => {
    const place = stepper
      .expand(from)
      .successors.filter((one) => one.text === text)
      .findIndex((one) => stepper.keyOf(one.parts) === stepper.keyOf(parts));
    const wanted = stateText(
      broken,
      broken.expand(from).successors.filter((one) => one.text === text)[place].parts,
    );
    const isPossible = repaired.some((other) =>
      other
        .expand(from.map((part) => other.codec.decode(stepper.codec.encode(part))))
        .successors.some((one) => one.text === text && stateText(other, one.parts) === wanted),
    );
    return isPossible ? [] : [at + 1];
  });
}
