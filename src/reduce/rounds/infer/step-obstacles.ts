/** Finds the obstacles that one real step shows. acts.ts, untaken-steps.ts and action-tests.ts have the tests that decide. */
import { isCollection } from "immutable";
import { evaluateAction } from "../../../engine/evaluation/evaluate-spec.ts";
import { partsOf, Recorder } from "../../../engine/evaluation/observe.ts";
import { readerOf, type Stepper, type Successor } from "../../../engine/step/stepper.ts";
import type { RoundsDefinition } from "../../../spec/model/definitions.ts";
import { SENDING, type StateVariable } from "../../../spec/state/state-variable.ts";
import { show } from "../../../spec/values/show.ts";
import { fieldOf, fieldsOf, withFields } from "../fields.ts";
import { actorOf } from "./clock-guess.ts";
import type { RoundsObstacle } from "./remedies.ts";
import { sendsOf } from "./sample-walk.ts";

function obstacleIn(
  { instance: { action } }: Successor,
  kind: RoundsObstacle["kind"],
  does: string,
): RoundsObstacle {
  return {
    kind,
    subject: `action ${action.name}`,
    place: action.isStandardFault ? null : action.location,
    does,
  };
}

function messageOf({ instance, argument }: Successor): unknown {
  return instance.slot < 0 ? null : argument;
}

/** Returns the obstacles of a step that uses more than the record of one node, which is in `variable` if that is known. */
export function sharingIn(
  step: Successor,
  stepper: Stepper,
  variable: StateVariable | null,
): RoundsObstacle[] {
  // A built-in fault touches whatever the spec has declared, so the cause is elsewhere.
  if (step.instance.action.isStandardFault || step.instance.action.transport !== null) return [];
  const recorder = new Recorder();
  evaluateAction(step.instance, messageOf(step), partsOf(readerOf(step.from)), recorder, () => null);
  const written = step.operations.filter(({ kind }) => kind.network === null);
  const slots = [...new Set([...recorder.reads, ...written].map(({ slot }) => slot))];
  const used = slots.map((slot) => stepper.variableAt(slot));
  const roles = variable === null ? ["cell"] : ["cell", "perNode"];
  const other = used.find((one) => one !== variable && roles.includes(one.role));
  const found: RoundsObstacle[] = [];
  if (other !== undefined) found.push(obstacleIn(step, "variables", `uses ${other.name}`));
  if (variable !== null && used.filter((one) => one === variable).length > 1)
    found.push(obstacleIn(step, "others", `uses ${variable.name} of another node`));
  if (used.some(({ network }) => network !== null))
    found.push(obstacleIn(step, "mailbox", "reads the network"));
  if (written.some(({ kind, code }) => kind === variable && code === "record"))
    found.push(obstacleIn(step, "apply", "calls s.apply"));
  return found;
}

export class StepObstacles {
  readonly #stepper: Stepper;
  readonly #definition: RoundsDefinition;

  constructor(stepper: Stepper, definition: RoundsDefinition) {
    this.#stepper = stepper;
    this.#definition = definition;
  }

  of(step: Successor): RoundsObstacle[] {
    const slot = actorOf(step, this.#definition.variable.kind);
    if (slot < 0 || step.instance.action.transport !== null) return [];
    const ofOrder = this.#ofOrder(step, slot);
    if (ofOrder !== null) return [ofOrder];
    return this.#usesRemainder(step, slot)
      ? [obstacleIn(step, "remainder", "uses the remainder of a round")]
      : [];
  }

  #ofOrder(step: Successor, slot: number): RoundsObstacle | null {
    const { of, ofMessage } = this.#definition;
    const [from, to] = [Number(of(step.from[slot])), Number(of(step.parts[slot]))];
    const message = messageOf(step);
    const given = message === null ? from : Number(ofMessage(message));
    const sent = sendsOf(step).map(({ operand }) => operand);
    const hasChanged =
      !this.#stepper.isEqual(step.from[slot], step.parts[slot]) ||
      step.operations.some(({ code }) => code === "spend" || code === "record");
    const receiving = `when a node in round ${from} receives ${show(message)}`;
    if (to < from) return obstacleIn(step, "falling", `lowers the round of a node from ${from} to ${to}`);
    if (given < from && hasChanged) return obstacleIn(step, "stale", `has an effect ${receiving}`);
    if (given > to && (hasChanged || sent.length > 0))
      return obstacleIn(step, "early", `has an effect ${receiving}`);
    if (given > from && to === given + 1)
      return obstacleIn(
        step,
        "adopting",
        `adopts the round of ${show(message)} and starts the next round in the same step`,
      );
    if (to > Math.max(from + 1, given)) return obstacleIn(step, "owned", `skips from round ${from} to ${to}`);
    const odd = sent.find((one) => ofMessage(one) !== to && !(given < from && ofMessage(one) === given));
    if (odd === undefined) return null;
    return obstacleIn(
      step,
      "unstamped",
      `sends ${show(fieldOf(odd, "type") ?? odd)} without the round of its node`,
    );
  }

  /** Whether the step changes if all rounds rise by 1, but not if they rise by the number of nodes. */
  #usesRemainder(step: Successor, slot: number): boolean {
    const period = this.#definition.variable.kind.slotCount;
    const shapeWith = (shift: number): string => {
      const state = step.from.with(slot, this.#shifted(step.from[slot], shift));
      const { outcomes } = evaluateAction(
        step.instance,
        this.#shifted(messageOf(step), shift),
        readerOf(state),
      );
      const sends = outcomes.map(({ operations }) => operations.filter(({ code }) => SENDING.has(code)));
      return JSON.stringify(sends.map((all) => all.map((one) => one.slot).sort()));
    };
    const [first, next] = [shapeWith(period), shapeWith(period + 1)];
    return first !== next && first === shapeWith(2 * period) && next === shapeWith(2 * period + 1);
  }

  #shifted(given: unknown, shift: number, isRound = false): unknown {
    if (typeof given === "number") return isRound ? given + shift : given;
    if (isCollection(given)) return given.map((member) => this.#shifted(member, shift, isRound));
    const fields = fieldsOf(given).map(([name, member]): [string, unknown] => [
      name,
      this.#shifted(member, shift, this.#definition.renumber?.fields.has(name)),
    ]);
    return fields.length === 0 ? given : withFields(given, fields);
  }
}
