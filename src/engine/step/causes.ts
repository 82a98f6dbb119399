/**
 * Finds the earlier steps that caused a failure, and the values that they changed.
 *
 * The failed property and the steps before it read values that earlier steps wrote. To test whether such a value
 * mattered, the same function is evaluated again, with only that value reset to what it was before the write. If the
 * function still has every effect that was needed later, the value did not matter. (This is a counterfactual test as in
 * Halpern, Pearl, "Causes and Explanations", 2005.) If no single value changes the failure, all values count as causes.
 *
 * The last write of a value may be harmless, as when a set gains one more member. So for the failure itself, earlier
 * writes are undone too, until the failure disappears. If it disappears because the function returns before it has read
 * its other values, the value belongs to a guard.
 *
 * The modified states need not be reachable, so the spec's functions may throw or loop forever in them. The caller must
 * be able to terminate this thread and continue without causes.
 */
import { isList, isMap } from "immutable";
import type { Channel, Mailbox } from "../../spec/state/state-variable.ts";
import { isValueObject, value } from "../../spec/values/value.ts";
import { ask, evaluateAction, type SpecPredicate, supposing } from "../evaluation/evaluate-spec.ts";
import { type Instance, messagesFor } from "../evaluation/instances.ts";
import { partsOf, type Read, Recorder, SHAPE } from "../evaluation/observe.ts";
import { isSameAt, shownAt, valueAt, writerOf } from "./evaluate.ts";
import { messageToItf } from "./step-text.ts";
import { type Parts, readerOf, type Stepper } from "./stepper.ts";
import { type Cause, type Effect, OPERATIONS } from "./trace.ts";

/** The failure at the end of a path: a property with values for its parameters, or an action that threw. */
export type FailedCall =
  | { readonly question: SpecPredicate; readonly bound: Record<string, unknown> }
  | { readonly instance: Instance; readonly argument: unknown };

export interface FailedTrace {
  readonly states: readonly Parts[];
  /** `steps[i]` leads from `states[i]` to `states[i + 1]`. */
  readonly steps: readonly {
    readonly instance: Instance;
    readonly argument: unknown;
    readonly sent: readonly { readonly slot: number; readonly message: unknown }[];
  }[];
  readonly failure: FailedCall;
}

/** A piece of a state: a slot's value, one field of that value, or a message on a link. */
interface Item {
  readonly slot: number;
  readonly field: string | null;
  readonly message?: unknown;
}

/** Signals that a function behaves differently in a modified state. `missing` is as in `Cause.missing`. */
interface Difference {
  readonly missing: Effect | null;
  readonly guard?: true;
}
type Fails = (parts: Parts, reader: Recorder) => boolean;
type Differs = (parts: Parts) => Difference | null;

/** Longer paths are not analysed: finding the writer of each value would scan too many states. */
const STEPS_MAX = 1_000;

/** Up to this many writes are undone for each value that the failure read. */
const WRITES_MAX = 8;

/** Returns the causes of the failure, those of later steps first. Returns none if the path exceeds STEPS_MAX. */
export function causesOf(stepper: Stepper, { states, steps, failure }: FailedTrace): Cause[] {
  if (steps.length > STEPS_MAX) return [];
  /** For each step: the items that it wrote and that a later step or the failure needed. */
  const neededOf: Item[][] = states.map(() => []);
  const causes: Cause[] = [];
  examineFailure();
  for (let step = steps.length; step > 0; step--) if (neededOf[step].length > 0) examineStep(step);
  return causes;

  function examineFailure(): void {
    const last = states.length - 1;
    const after = states[last];
    const recorder = new Recorder();
    const examineAt = (reads: readonly Read[], state: number, fails: Fails): void =>
      examine(reads, state, (parts) => failureDifference(fails, parts, recorder.reads), null);
    if ("instance" in failure) {
      const { instance, argument } = failure;
      const message = instance.action.receive === null ? null : argument;
      const throws: Fails = (parts, reader) => {
        const offered = messagesFor(instance, readerOf(parts));
        if (message !== null && !offered.some((one) => stepper.isEqual(one, message))) return false;
        return evaluateAction(instance, message, partsOf(readerOf(parts)), reader).error !== null;
      };
      throws(after, recorder);
      if (message !== null) needMessage({ slot: instance.slot, field: null, message }, last, null);
      examineAt(recorder.reads, last, throws);
      return;
    }
    const { question, bound } = failure;
    const isStep = question.kind === "step" && last > 0;
    const before = isStep ? states[last - 1] : after;
    const asked = (from: Parts, to: Parts, reader: Recorder): boolean =>
      ask(question, bound, partsOf(readerOf(from)), partsOf(readerOf(to)), reader) !== true;
    asked(before, after, recorder);
    const readsOf = (side: 0 | 1): Read[] => recorder.reads.filter((read) => read.side === side);
    if (isStep) {
      examineAt(readsOf(1), last, (parts, reader) => asked(before, parts, reader));
      examineAt(readsOf(0), last - 1, (parts, reader) => asked(parts, after, reader));
    } else examineAt(recorder.reads, last, (parts, reader) => asked(parts, parts, reader));
  }

  function examineStep(step: number): void {
    const { instance, argument } = steps[step - 1];
    const from = states[step - 1];
    const needed = neededOf[step];
    const message = instance.action.receive === null ? null : argument;
    const recorder = new Recorder();
    evaluateAction(instance, message, partsOf(readerOf(from)), recorder);
    if (message !== null) needMessage({ slot: instance.slot, field: null, message }, step - 1, step);
    const differs = (parts: Parts): Difference | null => {
      const { successors } = stepper.expandBy(instance, message, parts);
      const lost = successors.map(({ parts: made }) =>
        needed.filter((item) => !isSame(stepper, item, made, states[step])),
      );
      if (lost.length === 0) return { missing: null };
      if (lost.some((items) => items.length === 0)) return null;
      // An action may have several outcomes. Prefer an effect that none of them has.
      const missing = lost[0].find((item) => lost.every((items) => items.includes(item))) ?? lost[0][0];
      return { missing: effectOf(missing, step) };
    };
    // An action cannot read a history, but the result of appending to one depends on the earlier events.
    for (const { slot } of needed)
      if (stepper.variableAt(slot).role === "history") recorder.note(0, slot, null);
    examine(recorder.reads, step - 1, differs, step);
  }

  /**
   * Finds which `reads` mattered to step `by`, or to the failure if `by` is null. For each value that was read, undoes
   * its last writes and tests whether the result differs.
   */
  function examine(reads: readonly Read[], state: number, differs: Differs, by: number | null): void {
    const parts = states[state];
    const found: (Difference & { readonly item: Item; readonly writer: number })[] = [];
    const possible: typeof found = [];
    for (const item of reads) {
      if (item.field === SHAPE || item.slot >= stepper.model.slotCount) continue;
      let writer = writerOf(stepper, states, state, item);
      if (writer === 0) continue;
      possible.push({ item, writer, missing: null });
      for (let left = by === null ? WRITES_MAX : 1; left > 0 && writer > 0; left--) {
        const earlier = states[writer - 1];
        // The modified state may be unreachable. If the function throws there, that counts as a difference.
        const tried = supposing(() => ({ difference: differs(withItem(parts, item, earlier)) }));
        const difference = tried === null ? { missing: null } : tried.difference;
        if (difference !== null) {
          found.push({ item, writer, ...difference });
          break;
        }
        writer = writerOf(stepper, states, writer - 1, item);
      }
    }
    const uncertain = found.length === 0 && by === null;
    for (const { item, writer, ...difference } of uncertain ? possible : found) {
      neededOf[writer].push({ slot: item.slot, field: item.field });
      const isHistory = stepper.variableAt(item.slot).role === "history";
      const counted = by === null && isHistory ? previousCount(states, item.slot, writer) : {};
      causes.push({
        ...changeOf(item, writer),
        by,
        ...difference,
        ...(uncertain && { uncertain }),
        ...counted,
      });
    }
  }

  function effectOf(item: Item, step: number): Effect {
    const { slot, message } = item;
    if (message !== undefined) return { message: messageToItf(stepper.variableAt(slot), message) };
    return shown(item, step);
  }

  /** Finds the step that sent a message, which step `by` or the failed action received in `state`. */
  function needMessage(item: Item, state: number, by: number | null): void {
    const link = states[state][item.slot];
    // A channel delivers the oldest of equal messages. In other networks, equal messages are interchangeable.
    let copies = isList(link) ? link.count((one) => stepper.isEqual(one, item.message)) : 1;
    let sender = 0;
    for (let at = state; at > 0 && copies > 0; at--) if (sends(at, item)) [sender, copies] = [at, copies - 1];
    if (sender === 0) return;
    neededOf[sender].push(item);
    const message = messageToItf(stepper.variableAt(item.slot), item.message);
    causes.push({ ...changeOf(item, sender), by, missing: null, message });
  }

  function changeOf(item: Item, step: number): Pick<Cause, "step" | "what" | "before" | "after"> {
    const { what, value: after } = shown(item, step);
    return { step, what, before: shown(item, step - 1).value, after };
  }

  function sends(step: number, { slot, message }: Item): boolean {
    const { sent } = steps[step - 1];
    return (
      sent.some((one) => one.slot === slot && stepper.isEqual(one.message, message)) &&
      // Sending a message that the link already has may do nothing.
      !isSame(stepper, { slot, field: null }, states[step - 1], states[step])
    );
  }

  function shown({ slot, field }: Item, step: number): ReturnType<typeof shownAt> {
    if (stepper.model.monitors.has(stepper.variableAt(slot))) return { what: OPERATIONS, value: null };
    return shownAt(stepper, states[step], slot, field);
  }
}

/** Returns null if the failure remains in a modified state. `reads` are its reads in the real state. */
function failureDifference(fails: Fails, parts: Parts, reads: readonly Read[]): Difference | null {
  const recorder = new Recorder();
  if (fails(parts, recorder)) return null;
  const returnsEarly = reads.some((read) => !recorder.has(read));
  return { missing: null, ...(returnsEarly && { guard: true }) };
}

function isSame(stepper: Stepper, { slot, field, message }: Item, a: Parts, b: Parts): boolean {
  if (message === undefined) return isSameAt(stepper, a, b, { slot, field });
  // The item is a message that was sent on this link in `b`. Test only whether `a` has the message too. Comparing
  // whole links would be too strict, because other steps also change the link.
  const link = a[slot] as Mailbox | Channel;
  return isList(link) ? link.includes(message) : link.has(message);
}

/**
 * A history may count events by key, such as the elections of each term, and so forget which nodes took part. If `step` changed
 * one count in such a Map, returns the previous step that changed it. The last writer of the Map may have had another key.
 */
function previousCount(states: readonly Parts[], slot: number, step: number): Pick<Cause, "countedAt"> {
  const countAt = (state: number, key: unknown): unknown => {
    const counts = states[state][slot];
    return isMap(counts) ? counts.get(key) : undefined;
  };
  const after = states[step][slot];
  if (!isMap(after) || !after.every((count) => typeof count === "number")) return {};
  const [key, ...others] = after.filter((count, one) => count !== countAt(step - 1, one)).keys();
  if (others.length > 0 || countAt(step - 1, key) === undefined) return {};
  for (let at = step - 1; at > 0; at--)
    if (countAt(at, key) !== countAt(at - 1, key)) return { countedAt: at };
  return {};
}

/** Returns a copy of `parts` in which one item has its value from `other`. */
export function withItem(parts: Parts, { slot, field }: Item, other: Parts): Parts {
  const made = [...parts];
  made[slot] = field === null ? other[slot] : withField(parts[slot], field, valueAt(other, slot, field));
  return made;
}

function withField(part: unknown, field: string, to: unknown): unknown {
  if (isValueObject(part)) return value({ ...(part as object), [field]: to });
  return (part as { set: (field: string, to: unknown) => unknown }).set(field, to);
}
