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
 * restarts with these messages. If a limit or an interrupt ends the trials, the claims are unproven, and the run has no
 * verdict.
 */

import type { Engine } from "../../engine/engine.ts";
import { IgnoreOffWanted, isOfFaults, off } from "../../engine/ignore/ignore-off.ts";
import type { Link } from "../../engine/ignore/ignored.ts";
import { swapsOf } from "../../engine/symmetry/renamings.ts";
import { type ActionEvaluation, writesOf } from "../../engine/transitions/action-evaluations.ts";
import { RuleError } from "../../spec/errors.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { show } from "../../spec/values/show.ts";
import { cached } from "../../util/maps.ts";
import { type Choice, chosenValues } from "./chosen-values.ts";
import { deliveryTrials, type Trial, type TryDelivery } from "./ignored-deliveries.ts";
import { ignoredLooks, type Look, type Missing } from "./ignored-looks.ts";
import { NOTE, type Sent, sentOn, wrongWith } from "./ignored-sent.ts";

/** A change of a receiver's variable, and the action that made it, if known. */
interface Change {
  readonly before: number;
  readonly after: number;
  readonly action: string | null;
}

/** `mustEnd` is called once per this many values or changes. */
const ASKED_EVERY = 64;
const UNTAKEN = "a deadlock may depend on an ignored message that no action takes";
const HINT = " (for example, compare terms or request numbers with < instead of !==)";

export type IgnoredAudit = ReturnType<typeof ignoredAudit>;

/**
 * `report` is called for each wrong `m.ignore`, in no fixed order. `mustEnd` returns whether a limit or an interrupt
 * ends the search. With `isPersisted`, observations are saved in checkpoints, for `restore`.
 */
export function ignoredAudit(
  engine: Engine,
  report: (error: RuleError) => void,
  mustEnd: () => boolean,
  isPersisted: boolean,
) {
  const { model, parts, transitions, ignored, findings } = engine;
  const swaps = swapsOf(model, parts.names, true);
  const choices = chosenValues(model.variables, parts, swaps);
  const looks = ignoredLooks(engine, choices);
  /** For each receiver's slot: the ids of all values that it has had, and all its changes (old, new, action). */
  const valuesAt: (Set<number> | undefined)[] = [];
  const changesAt: (Map<string, Change> | undefined)[] = [];
  /** The first state that this worker saw. Test deliveries take the values of all other variables from it. */
  let state: Int32Array | null = null;
  /** The caches of `differentIn` and `changesIn`, by receiver and mask of fields. */
  const different = new Map<string, readonly number[]>();
  const differentChanges = new Map<string, readonly Change[]>();
  /** The cache of `missingAt`, keyed by link, the receiver's fixed fields, and the fields that `m.ignore` reads. */
  const knownMissing = new Map<string, readonly Missing[]>();
  const knownSent = new Map<StateVariable, Map<number, readonly Sent[]>>();
  /** The ordinals of the networks with an ignored message that no action consumes. */
  const untaken = new Set<number>();
  let overCalls = 0;
  for (const { receiver, isLearned } of ignored.links)
    if (!isLearned) {
      valuesAt[receiver] = new Set();
      changesAt[receiver] = new Map();
    }
  return { note, noteEvaluation, restore, finish };

  /** Records that a slot changed in the state `ids`, and by which action. For an initial state, `before` = `after`. */
  function note(slot: number, before: number, after: number, ids: Int32Array, action: string | null): void {
    const values = valuesAt[slot];
    if (values === undefined) return;
    if (state === null && isPersisted) parts.saveNote([NOTE.state, ...ids]);
    state ??= ids.slice();
    const isKnown = values.has(after);
    const key = `${before} ${after} ${action}`;
    const changes = changesAt[slot]!;
    if (isKnown && (before === after || changes.has(key))) return;
    values.add(after);
    if (before !== after) changes.set(key, { before, after, action });
    if (!isPersisted) return;
    const by = model.actions.findIndex(({ name }) => name === action);
    parts.saveNote([slot, before, after, by]);
  }

  function noteEvaluation(
    instance: Look["instance"],
    message: number,
    ids: Int32Array,
    evaluation: ActionEvaluation,
  ): void {
    // These notes go into shared memory, because all workers need them.
    if (!isOfFaults(instance.action))
      for (const { slot } of evaluation.reads)
        if (ignored.isReduced(slot)) parts.saveNote([NOTE.network, parts.kindAt[slot]]);
    for (const writes of evaluation.outcomes.map(writesOf))
      for (const { slot, code } of writes) {
        const once = ignored.isReduced(slot) ? parts.operations.messageSentOnce(code) : -1;
        if (once >= 0 && writes.length > 1) parts.saveNote([NOTE.sentOnce, parts.kindAt[slot], once]);
      }
    if (looks.note(instance, message, ids, evaluation) && isPersisted)
      parts.saveNote([NOTE.look, instance.ordinal, message, ...ids]);
  }

  /** Loads the observations that an earlier process saved in the checkpoint. */
  function restore(): void {
    for (const [about, ...rest] of [...parts.notes()]) {
      // An earlier release could save an empty state, besides the initial state.
      if (about === NOTE.state) state ??= rest.length === 0 ? null : Int32Array.from(rest);
      else if (about === NOTE.look) {
        const [instance, message, ...ids] = rest;
        const look = { instance: transitions.instances[instance], message };
        looks.pending.push({ ...look, ids: Int32Array.from(ids) });
      } else if (about >= 0) {
        const [before, after, by] = rest as [number, number, number];
        const action = model.actions[by]?.name ?? null;
        valuesAt[about]!.add(after);
        if (before !== after)
          changesAt[about]!.set(`${before} ${after} ${action}`, { before, after, action });
      }
    }
  }

  /**
   * Tests every `m.ignore` at the end of the search. For each network, reports the alphabetically first message that is
   * wrongly ignored. Returns false if a limit ended the tests early.
   */
  function finish(): boolean {
    if (state === null) return true;
    const tryDelivery = deliveryTrials(engine, choices, state);
    const hasDeadlock = findings.violations().some(({ kind }) => kind === "deadlock");
    for (const network of new Set(model.ignores.map((rule) => rule.network))) {
      const found = firstWrong(network, tryDelivery);
      if (found === "unknown") return false;
      if (found !== null) report(found);
      else if (hasDeadlock && untaken.has(network.ordinal))
        report(new IgnoreOffWanted(off([network], UNTAKEN)));
    }
    return tryLooks();
  }

  /** Whether the search must end. Calls `mustEnd` only on every ASKED_EVERY-th call. */
  function isOver(): boolean {
    return ++overCalls % ASKED_EVERY === 0 && mustEnd();
  }

  function firstWrong(network: StateVariable, tryDelivery: TryDelivery): RuleError | "unknown" | null {
    for (const [receiver, sent] of sentTo(network)) {
      for (const one of sent) {
        const noEffect = expectNoEffect(receiver, one, tryDelivery);
        if (noEffect === "unknown") return noEffect;
        const stays = expectStaysIgnored(receiver, one);
        if (stays === "unknown") return stays;
        const [first] = [noEffect, stays].filter((text) => text !== null).sort();
        if (first !== undefined) return refusal(one.link, one.message, first, first === stays ? HINT : "");
      }
    }
    return null;
  }

  function sentTo(network: StateVariable): Map<number, readonly Sent[]> {
    return cached(knownSent, network, () => sentOn(network, parts, ignored, swaps));
  }

  /**
   * Tests that delivering a message has no effect, for each value of the receiver that ignores it. Values that agree on
   * all relevant fields are tried once. Returns an error text, "unknown" if a limit ended the test, or null.
   */
  function expectNoEffect(receiver: number, one: Sent, tryDelivery: TryDelivery): string | "unknown" | null {
    const { message, link } = one;
    // For each mask of fields that a delivery has read: the values of these fields for which the delivery did nothing.
    const noEffect = new Map<number, Set<number>>();
    const project = (looked: number, value: number): number =>
      choices.projectionsOf(parts.kindAt[receiver], looked).of(value);
    const tryValue = (value: number): { readonly trial: Trial | null; readonly seen: number } => {
      const isIgnored = ignored.isIgnored(link, message, value);
      // The `m.ignore` test may have just read new fields, so fetch the mask of its reads after the call.
      const asked = ignored.positionsAsked(link);
      if (!isIgnored) return { trial: null, seen: asked };
      for (const [looked, projections] of noEffect)
        if (projections.has(project(looked, value))) return { trial: null, seen: asked | looked };
      const trial = tryDelivery(link.slot, message, receiver, value);
      if (!trial.isTaken) untaken.add(link.network.ordinal);
      if (wrongWith(trial, one) === null)
        cached(noEffect, trial.seen, () => new Set()).add(project(trial.seen, value));
      return { trial, seen: asked | trial.seen };
    };
    let seen = ignored.positionsAsked(link);
    for (let tried = 0; tried !== seen; ) {
      tried = seen;
      for (const value of differentIn(receiver, seen)) {
        if (isOver()) return "unknown";
        const found = tryValue(value);
        if (found.trial !== null && wrongWith(found.trial, one) !== null)
          // The order of the values depends on timing, so report the alphabetically first error, not the first found.
          return leastText(valuesAt[receiver]!, (each) => {
            const { trial } = tryValue(each);
            const wrong = trial === null ? null : wrongWith(trial, one);
            return wrong === null
              ? null
              : `${wrong}. This happens when ${describe(receiver, each, trial!.where)}`;
          });
        seen |= found.seen;
        if (seen !== tried) break;
      }
    }
    return null;
  }

  function describe(receiver: number, value: number, where: Trial["where"] = []): string {
    const textOf = ([slot, part]: readonly [number, number]): string => {
      const variable = model.variables[parts.kindAt[slot]];
      return `${variable.describe(slot)} is ${show(parts.value(variable.ordinal, part))}`;
    };
    return [textOf([receiver, value]), ...where.map(textOf)].join(" and ");
  }

  /** Returns the alphabetically first non-null `text` of the items, or null; "unknown" if a limit came before any. */
  function leastText<T>(all: Iterable<T>, text: (one: T) => string | null): string | "unknown" | null {
    let least: string | null = null;
    for (const one of all) {
      if (isOver()) return least ?? "unknown";
      const made = text(one);
      if (made !== null && (least === null || made < least)) least = made;
    }
    return least;
  }

  /** Returns past values of a receiver, one for each distinct combination of the fields in the mask `seen`. */
  function differentIn(receiver: number, seen: number): readonly number[] {
    return cached(different, `${receiver} ${seen}`, () => {
      const projections = choices.projectionsOf(parts.kindAt[receiver], seen);
      const values = [...valuesAt[receiver]!];
      return [...new Map(values.map((value) => [projections.of(value), value])).values()];
    });
  }

  /** Tests that a message stays ignored after each change of its receiver. Returns an error text, "unknown" or null. */
  function expectStaysIgnored(receiver: number, { message, link }: Sent): string | "unknown" | null {
    const isForgotten = ({ before, after }: Change): boolean =>
      ignored.isIgnored(link, message, before) && !ignored.isIgnored(link, message, after);
    for (let asked: number | null = null; asked !== ignored.positionsAsked(link); ) {
      asked = ignored.positionsAsked(link);
      for (const change of changesIn(receiver, asked)) {
        if (isOver()) return "unknown";
        if (isForgotten(change))
          return leastText(changesAt[receiver]!.values(), (each) =>
            isForgotten(each) ? describeChange(receiver, each) : null,
          );
      }
    }
    return null;
  }

  function describeChange(receiver: number, { before, after, action }: Change): string {
    const variable = model.variables[parts.kindAt[receiver]];
    const [from, to] = [before, after].map((part) => show(parts.value(variable.ordinal, part)));
    return `but the m.ignore() test is true when ${variable.describe(receiver)} is ${from}, and false after ${action ?? "a later step"} changes that value to ${to}`;
  }

  /** Returns the receiver's changes to the fields in mask `seen`. Changes equal in these fields are listed once. */
  function changesIn(receiver: number, seen: number): readonly Change[] {
    return cached(differentChanges, `${receiver} ${seen}`, () => {
      const projections = choices.projectionsOf(parts.kindAt[receiver], seen);
      const byProjections = new Map<string, Change>();
      for (const change of changesAt[receiver]!.values()) {
        const [before, after] = [projections.of(change.before), projections.of(change.after)];
        if (before !== after) byProjections.set(`${before} ${after}`, change);
      }
      return [...byProjections.values()];
    });
  }

  /** Retries the recorded evaluations that may depend on ignored messages. Returns false if a limit ended the tests. */
  function tryLooks(): boolean {
    const text = (look: Look): string | null => {
      const noticed = looks.retry(look, (slot, choice) =>
        ignored.linksAt[slot].flatMap((link) => (link.isLearned ? [] : missingAt(link, choice))),
      );
      if (noticed === null) return null;
      const { missing, what } = noticed;
      const reason = `but ${what}. This happens when ${describe(missing.link.receiver, missing.value)}`;
      return refusal(missing.link, missing.message, reason).message;
    };
    const first = leastText(looks.pending, text);
    if (first === "unknown") return false;
    if (first !== null) report(new RuleError(first));
    return true;
  }

  /** Returns the messages on a link that the receiver may ignore, given the values of its already chosen fields. */
  function missingAt(link: Link, { ids, chosen }: Choice): readonly Missing[] {
    const { receiver, network } = link;
    const kind = parts.kindAt[receiver];
    const read = chosen.get(receiver) ?? 0;
    const known = choices.projectionsOf(kind, read);
    const projection = known.of(ids[receiver]);
    const sent = sentTo(network).get(receiver) ?? [];
    for (;;) {
      const asked = ignored.positionsAsked(link);
      const missing = cached(knownMissing, `${link.ordinal} ${read} ${projection} ${asked}`, () => {
        const projections = choices.projectionsOf(kind, read | asked);
        const values = new Map<number, number>();
        for (let value = 0; value < parts.storedCount(kind); value++)
          if (known.of(value) === projection && !values.has(projections.of(value)))
            values.set(projections.of(value), value);
        return sent
          .filter((one) => one.link === link)
          .flatMap(({ message }) => {
            const value = [...values.values()].find((each) => ignored.isIgnored(link, message, each));
            return value === undefined ? [] : [{ message, link, value }];
          });
      });
      if (asked === ignored.positionsAsked(link)) return missing;
    }
  }

  function refusal({ network, by, receiver }: Link, message: number, what: string, hint = ""): RuleError {
    const text = show(parts.message(network.ordinal, message));
    return new RuleError(
      `m.ignore(${network.name}) declares that the owner of ${by.describe(receiver)} ignores the message ${text} forever, ${what}. Change the m.ignore() test to return false for this message and this value of the receiver${hint}. The change is required even if this message and this value never occur in the same reachable state, because dscheck tries all combinations`,
    );
  }
}
