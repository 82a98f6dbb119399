/** Explains a mismatch or a violation. Finds the failed guard, the values read, and the log line that wrote each. */

import { evaluateAction, supposing } from "../../engine/evaluation/evaluate-spec.ts";
import { fieldOf, isFielded, partsOf, type Read, Recorder, SHAPE } from "../../engine/evaluation/observe.ts";
import { toItf } from "../../engine/itf.ts";
import { actionText } from "../../engine/step/step-text.ts";
import type { Parts, Stepper } from "../../engine/step/stepper.ts";
import type { Place } from "../../engine/step/trace.ts";
import { callSite, type SourceLocation } from "../../spec/call-site.ts";
import { isId } from "../../spec/values/ids.ts";
import {
  type Behaviour,
  byPlausibility,
  type LinkedStep,
  type LinkedTrace,
  linksOf,
  replayed,
} from "./behaviours.ts";
import type { ClaimingLine } from "./claims.ts";
import { isSame } from "./equality.ts";
import { type NearMiss, nearestAttempt } from "./nearest.ts";
import { valueAtPath } from "./pattern.ts";
import type { Log } from "./problem.ts";
import type { BrokenProperty, EvaluatedCondition, LogMismatch, SpecValue, StepAt } from "./result.ts";
import { type AppliedAction, alone, type StepMatcher } from "./steps.ts";

/** Access to the spec's source text. */
export interface SourceAccess {
  readonly place: (location: SourceLocation | null) => Place | null;
  /** Calls `body`, and returns the boolean conditions of the spec's source that were evaluated in it, in order. */
  readonly conditionsOf: (body: () => void) => EvaluatedCondition[];
}

/** Limits that keep the explanation quick and short. They do not affect the verdict. */
const BEHAVIOURS_MAX = 2000;
const MEMBERS_MAX = 30;
const CONDITIONS_MAX = 3;

type SlotField = Pick<Read, "slot" | "field"> & { readonly path?: readonly string[] };

export function explainerOf(stepper: Stepper, steps: StepMatcher, source: SourceAccess) {
  return { mismatches, violation };

  /** For each machine, explains why its next line does not match, using the behaviour that came closest to matching. */
  function mismatches(
    stuck: readonly Behaviour[],
    log: Log,
  ): { readonly mismatch: LogMismatch; readonly run: Behaviour }[] {
    const sorted = stuck.toSorted(byPlausibility);
    const { positions } = sorted[0];
    const behaviours = sorted
      .filter((behaviour) => String(behaviour.positions) === String(positions))
      .slice(0, BEHAVIOURS_MAX);
    return log
      .heads(positions)
      .map(({ line }) => ({ line, attempt: nearestAttempt(steps, behaviours, line) }))
      .sort((one, other) => waits(one.attempt) - waits(other.attempt))
      .map(({ line, attempt }) => ({ mismatch: mismatchOf(line, attempt), run: attempt.behaviour }));
  }

  function violation(broken: NonNullable<Behaviour["broken"]>): BrokenProperty {
    const { property, instance, explanation, reads, start, last } = broken;
    const valuesOf = (side: 0 | 1, path: LinkedTrace, suffix: string): SpecValue[] =>
      valuesAt(
        path,
        reads.filter((read) => read.side === side),
      ).map((one) => ({ ...one, what: one.what + suffix }));
    return {
      kind: property.kind === "step" ? "step" : "invariant",
      property: property.name,
      instance,
      meaning: property.meaning,
      ...(explanation && { explanation }),
      location: source.place(property.location),
      step: last && stepAt(last),
      reads:
        property.kind === "step"
          ? [...valuesOf(0, { start, last: last!.previous }, " before"), ...valuesOf(1, broken, " after")]
          : valuesOf(0, broken, ""),
    };
  }

  function mismatchOf(line: ClaimingLine, attempt: NearMiss): LogMismatch {
    const { behaviour, claim, cause, call, step, assertion } = attempt;
    const path =
      step === undefined
        ? behaviour
        : { ...behaviour, last: { previous: behaviour.last, step, line, isUnseen: false } };
    const slots = attempt.differences.map(({ slot, path }) =>
      slot === null
        ? null
        : { slot, field: null, path: stepper.variableAt(slot).role === "mailbox" ? [] : path },
    );
    const { writers } = writersOf(path, slots);
    const differences = attempt.differences.map(({ slot, path, logged, spec }, at) => ({
      what: [...(slot === null ? [] : [nameOf(slot)]), ...path].join("."),
      logged,
      spec,
      written: writers[at],
    }));
    const { conditions, reads } = observed(call, behaviour.parts);
    const guard = cause === "guard" && conditions.at(-1)?.refuses ? conditions.at(-1) : undefined;
    const declared = claim.action?.location ?? (slots[0] ? stepper.variableAt(slots[0].slot).place : null);
    const links = linksOf(behaviour);
    return {
      file: line.file,
      line: line.line,
      event: line.kind,
      text: line.text,
      cause,
      reason: reasonOf(attempt),
      location: guard?.location ?? source.place(assertion === undefined ? declared : callSite(assertion)),
      differences,
      conditions: guard === undefined ? conditions.slice(-CONDITIONS_MAX) : [guard],
      reads: valuesAt(behaviour, [...reads, ...slotsBehind(attempt)]),
      assumed: links
        .slice(links.findLastIndex(({ isUnseen }) => !isUnseen) + 1)
        .map((link) => textOf(link.step)),
      enabled: enabledSteps(attempt),
    };
  }

  /** Evaluates a call again, and returns the conditions that it tested and the values that it read. */
  function observed(
    call: AppliedAction | undefined,
    parts: Parts,
  ): { conditions: EvaluatedCondition[]; reads: readonly Read[] } {
    if (call === undefined) return { conditions: [], reads: [] };
    const recorder = new Recorder();
    const conditions = source.conditionsOf(() =>
      evaluateAction(alone(call), call.argument, partsOf(steps.reader(parts)), recorder, () => null),
    );
    return { conditions, reads: recorder.reads };
  }

  function enabledSteps({ behaviour: { parts }, claim }: NearMiss): string[] {
    const actor = ({ action, bound }: AppliedAction["instance"]): unknown =>
      action.receive === null ? Object.values(bound).find(isId) : bound.to;
    const ids = new Set([
      ...claim.instances.map(actor),
      ...claim.before.map(({ kind, slot }) => kind.ownerIds(slot)[0]),
    ]);
    const isEnabled = (call: AppliedAction): boolean => steps.evaluate(call, parts).moves.length > 0;
    const texts = stepper.instances
      .toSorted((one, other) => Number(ids.has(actor(other))) - Number(ids.has(actor(one))))
      // An action that is not in the log may throw in this state. Such an error is irrelevant to the log.
      .flatMap(
        (instance) => supposing(() => steps.calls([instance], parts, {}, MEMBERS_MAX).find(isEnabled)) ?? [],
      )
      .map(textOf);
    return [...new Set(texts)];
  }

  /** Returns the values of the given slots and fields at the end of a path, each with the step that last wrote it. */
  function valuesAt(path: LinkedTrace, read: readonly SlotField[]): SpecValue[] {
    const slots = read.filter(({ field }) => field !== SHAPE);
    const { parts, writers } = writersOf(path, slots);
    return slots.map((slot, at) => ({
      what: nameOf(slot.slot) + (slot.field === null ? "" : `.${slot.field}`),
      spec: toItf(valueAt(parts, slot)),
      written: writers[at],
    }));
  }

  /** Returns the last state of a path, and for each slot the last step that changed it. */
  function writersOf(
    path: LinkedTrace,
    slots: readonly (SlotField | null)[],
  ): { parts: Parts; writers: (StepAt | null)[] } {
    const links = slots.map((): LinkedStep | null => null);
    let parts = path.start;
    for (const made of replayed(path)) {
      parts = made.after;
      for (const [at, slot] of slots.entries())
        if (slot !== null && !isSame(stepper.codec, valueAt(made.before, slot), valueAt(parts, slot)))
          links[at] = made.link;
    }
    return { parts, writers: links.map((link) => link && stepAt(link)) };
  }

  function nameOf(slot: number): string {
    return stepper.variableAt(slot).describe(slot);
  }

  function stepAt({ step, line: { file, line }, isUnseen }: LinkedStep): StepAt {
    const location = source.place(step.instance.action.location);
    return { file, line, action: textOf(step), unseen: isUnseen, location };
  }
}

/** Ranks a stuck machine. A low score suggests that it is at fault; a high score, that it waits for another machine. */
function waits({ cause, claim, differences }: NearMiss): number {
  if (cause !== "message") return Number(cause === "guard");
  if (differences.length === 0) return Number.MAX_SAFE_INTEGER;
  // The link has messages, but none matches. On a FIFO channel, waiting cannot help: the wrong head stays in front.
  return claim.action!.receive!.network.role === "channel" ? 0 : 1 + differences.length;
}

function textOf({ instance, argument }: AppliedAction): string {
  return actionText(instance, argument);
}

function valueAt(parts: Parts, { slot, field, path = [] }: SlotField): unknown {
  const part = parts[slot];
  return field !== null && isFielded(part) ? fieldOf(part, field) : valueAtPath(part, path);
}

/** Returns the slots that block a step but are not among its reads: a failed operation's slot, or its input links. */
function slotsBehind({ cause, claim, refused }: NearMiss): SlotField[] {
  if (refused !== undefined) return [{ slot: refused.slot, field: null }];
  return cause === "message" ? claim.instances.map(({ slot }) => ({ slot, field: null })) : [];
}

function reasonOf({ cause, claim, call, refused, assertion, differences }: NearMiss): string {
  const step = call === undefined ? claim.action?.name : textOf(call);
  switch (cause) {
    case "state":
      return `the logged state differs from the spec's state${step === undefined ? "" : ` before ${step}`}`;
    case "argument":
      return `the spec does not allow the logged argument values for ${step}`;
    case "message":
      return `no message in flight matches the logged message for ${step}${differences.length === 0 ? "" : "; the closest message has different values"}`;
    case "guard":
      return `${step} is not enabled`;
    case "assertion":
      return `${step} fails an assertion: ${assertion!.message}`;
    case "result":
      return `the effect of ${step} in the spec differs from the logged effect`;
    case "refused": {
      const { code, kind } = refused!;
      if (code === "spend") return `${step} is disabled: the budget ${kind.name} is 0`;
      return code === "remove"
        ? `${step} discards a message that is not in the network ${kind.name}`
        : `${step} is disabled: it calls sendOnce with a message that was already sent`;
    }
  }
}
