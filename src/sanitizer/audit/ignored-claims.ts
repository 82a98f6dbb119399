/** Tests the claims of `m.ignore` on the observations of one worker. ignored-audit.ts lists the claims. */

import type { Engine } from "../../engine/engine.ts";
import type { FilteredLink } from "../../engine/ignore/ignored.ts";
import type { Renaming } from "../../engine/symmetry/renamings.ts";
import { FalseIgnoreError, type RuleError } from "../../spec/errors.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { show } from "../../spec/values/show.ts";
import type { ChosenValues, PartialState } from "./chosen-values.ts";
import type { TriedDelivery, TryDelivery } from "./ignored-deliveries.ts";
import type { IgnoredLooks, Missing, NetworkInspection } from "./ignored-looks.ts";
import type { ReceiverChange, Receivers } from "./ignored-receivers.ts";
import { type MessageOnLink, sentOn, wrongWith } from "./ignored-sent.ts";

/** `mustEnd` is called once per this many values or changes. */
const ASKED_EVERY = 64;

const HINT = " (for example, compare terms or request numbers with < instead of !==)";

export interface Observations {
  readonly swaps: readonly Renaming[];
  readonly choices: ChosenValues;
  readonly receivers: Receivers;
  readonly looks: IgnoredLooks;
}

export class IgnoredClaims {
  /** The ordinals of the networks with an ignored message that no action consumes. */
  readonly untaken = new Set<number>();
  readonly #engine: Engine;
  readonly #observations: Observations;
  readonly #mustEnd: () => boolean;
  /** The cache of `missingAt`, keyed by link, the receiver's fixed fields, and the fields that `m.ignore` reads. */
  readonly #knownMissing = new Map<string, readonly Missing[]>();
  readonly #knownSent = new Map<StateVariable, Map<number, readonly MessageOnLink[]>>();
  #overCalls = 0;

  constructor(engine: Engine, observations: Observations, mustEnd: () => boolean) {
    this.#engine = engine;
    this.#observations = observations;
    this.#mustEnd = mustEnd;
  }

  firstWrong(network: StateVariable, tryDelivery: TryDelivery): RuleError | "unknown" | null {
    for (const [receiver, sent] of this.#sentTo(network)) {
      for (const one of sent) {
        const noEffect = this.#expectNoEffect(receiver, one, tryDelivery);
        if (noEffect === "unknown") return noEffect;
        const stays = this.#expectStaysIgnored(receiver, one);
        if (stays === "unknown") return stays;
        const [first] = [noEffect, stays].filter((text) => text !== null).sort();
        if (first !== undefined)
          return refusal(this.#engine, one.link, one.message, first, first === stays ? HINT : "");
      }
    }
    return null;
  }

  #sentTo(network: StateVariable): Map<number, readonly MessageOnLink[]> {
    const { swaps } = this.#observations;
    const { parts, ignored } = this.#engine;
    return this.#knownSent.getOrInsertComputed(network, () => sentOn(network, parts, ignored, swaps));
  }

  /**
   * Tests that delivering a message has no effect, for each value of the receiver that ignores it. Values that agree on
   * all relevant fields are tried once. Returns an error text, "unknown" if a limit ended the test, or null.
   */
  #expectNoEffect(receiver: number, one: MessageOnLink, tryDelivery: TryDelivery): string | "unknown" | null {
    const { parts, ignored } = this.#engine;
    const { choices } = this.#observations;
    const { message, link } = one;
    const asksAlwaysTaken = one.waiting.some(({ withFaults }) => withFaults);
    // For each mask of fields that a delivery has read: the values of these fields for which the delivery did nothing.
    const noEffect = new Map<number, Set<number>>();
    const project = (looked: number, value: number): number =>
      choices.projectionsOf(parts.kindAt[receiver], looked).of(value);
    const tryValue = (value: number): { readonly delivery: TriedDelivery | null; readonly seen: number } => {
      const isIgnored = ignored.isIgnored(link, message, value);
      // The `m.ignore` test may have just read new fields, so fetch the mask of its reads after the call.
      const asked = ignored.positionsAsked(link);
      if (!isIgnored) return { delivery: null, seen: asked };
      for (const [looked, projections] of noEffect)
        if (projections.has(project(looked, value))) return { delivery: null, seen: asked | looked };
      const delivery = tryDelivery({ link: link.slot, message, receiver, value, asksAlwaysTaken });
      if (!delivery.isTaken) this.untaken.add(link.network.ordinal);
      if (wrongWith(delivery, one) === null)
        noEffect.getOrInsertComputed(delivery.seen, () => new Set()).add(project(delivery.seen, value));
      return { delivery, seen: asked | delivery.seen };
    };
    let seen = ignored.positionsAsked(link);
    for (let tried = 0; tried !== seen;) {
      tried = seen;
      for (const value of this.#observations.receivers.differentIn(receiver, seen)) {
        if (this.#isOver()) return "unknown";
        const found = tryValue(value);
        if (found.delivery !== null && wrongWith(found.delivery, one) !== null)
          // The order of the values depends on timing, so report the alphabetically first error, not the first found.
          return this.#leastText(this.#observations.receivers.valuesAt[receiver]!, (each) => {
            const { delivery } = tryValue(each);
            const wrong = delivery === null ? null : wrongWith(delivery, one);
            return wrong === null
              ? null
              : `${wrong}. This happens when ${describe(this.#engine, receiver, each, delivery!.where)}`;
          });
        seen |= found.seen;
        if (seen !== tried) break;
      }
    }
    return null;
  }

  /** Tests that a message stays ignored after each change of its receiver. Returns an error text, "unknown" or null. */
  #expectStaysIgnored(receiver: number, { message, link }: MessageOnLink): string | "unknown" | null {
    const { ignored } = this.#engine;
    const isForgotten = ({ before, after }: ReceiverChange): boolean =>
      ignored.isIgnored(link, message, before) && !ignored.isIgnored(link, message, after);
    for (let asked: number | null = null; asked !== ignored.positionsAsked(link);) {
      asked = ignored.positionsAsked(link);
      for (const change of this.#observations.receivers.changesIn(receiver, asked)) {
        if (this.#isOver()) return "unknown";
        if (isForgotten(change))
          return this.#leastText(this.#observations.receivers.changesAt[receiver]!.values(), (each) =>
            isForgotten(each) ? describeChange(this.#engine, receiver, each) : null,
          );
      }
    }
    return null;
  }

  /** Retries the recorded evaluations that may depend on ignored messages. Returns false if a limit ended the tests. */
  tryLooks(report: (error: RuleError) => void): boolean {
    const { ignored } = this.#engine;
    const { looks } = this.#observations;
    const refusals = new Map<string, RuleError>();
    const text = (look: NetworkInspection): string | null => {
      const noticed = looks.retry(look, (slot, choice) =>
        ignored.linksAt[slot].flatMap((link) => (link.isLearned ? [] : this.#missingAt(link, choice))),
      );
      if (noticed === null) return null;
      const { missing, what } = noticed;
      const reason = `but ${what}. This happens when ${describe(this.#engine, missing.link.receiver, missing.value)}`;
      const error = refusal(this.#engine, missing.link, missing.message, reason);
      refusals.set(error.message, error);
      return error.message;
    };
    const first = this.#leastText(looks.pending, text);
    if (first === "unknown") return false;
    if (first !== null) report(refusals.get(first)!);
    return true;
  }

  /** Returns the messages on a link that the receiver may ignore, given the values of its already chosen fields. */
  #missingAt(link: FilteredLink, { ids, chosen }: PartialState): readonly Missing[] {
    const { choices } = this.#observations;
    const { parts, ignored } = this.#engine;
    const { receiver, network } = link;
    const kind = parts.kindAt[receiver];
    const read = chosen.get(receiver) ?? 0;
    const known = choices.projectionsOf(kind, read);
    const projection = known.of(ids[receiver]);
    const sent = this.#sentTo(network).get(receiver) ?? [];
    for (;;) {
      const asked = ignored.positionsAsked(link);
      const missing = this.#knownMissing.getOrInsertComputed(
        `${link.ordinal} ${read} ${projection} ${asked}`,
        () => {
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
        },
      );
      if (asked === ignored.positionsAsked(link)) return missing;
    }
  }

  /** Returns the alphabetically first non-null `text` of the items, or null; "unknown" if a limit came before any. */
  #leastText<T>(all: Iterable<T>, text: (one: T) => string | null): string | "unknown" | null {
    let least: string | null = null;
    for (const one of all) {
      if (this.#isOver()) return least ?? "unknown";
      const made = text(one);
      if (made !== null && (least === null || made < least)) least = made;
    }
    return least;
  }

  /** Whether the search must end. Calls `mustEnd` only on every ASKED_EVERY-th call. */
  #isOver(): boolean {
    return ++this.#overCalls % ASKED_EVERY === 0 && this.#mustEnd();
  }
}

function describe(
  { model, parts }: Engine,
  receiver: number,
  value: number,
  where: TriedDelivery["where"] = [],
): string {
  const textOf = ([slot, part]: readonly [number, number]): string => {
    const variable = model.variables[parts.kindAt[slot]];
    return `${variable.describe(slot)} is ${show(parts.value(variable.ordinal, part))}`;
  };
  return [textOf([receiver, value]), ...where.map(textOf)].join(" and ");
}

function describeChange(
  { model, parts }: Engine,
  receiver: number,
  { before, after, action }: ReceiverChange,
): string {
  const variable = model.variables[parts.kindAt[receiver]];
  const [from, to] = [before, after].map((part) => show(parts.value(variable.ordinal, part)));
  return `but the m.ignore() test is true when ${variable.describe(receiver)} is ${from}, and false after ${action ?? "a later step"} changes that value to ${to}`;
}

function refusal(
  { model, parts }: Engine,
  { network, by, receiver }: FilteredLink,
  message: number,
  what: string,
  hint = "",
): RuleError {
  const text = show(parts.message(network.ordinal, message));
  // With several tests for one variable, it is unknown which of them is false.
  const [rule, other] = model.ignores.filter((one) => one.network === network && one.by === by);
  if (rule?.options !== undefined && other === undefined) {
    const { reduction, ifFalse } = rule.options;
    return new FalseIgnoreError(
      `the shortcut "${reduction}" drops a message that may still have an effect: ${text}. ${ifFalse}`,
      network.name,
      reduction,
    );
  }
  return new FalseIgnoreError(
    `m.ignore(${network.name}) declares that the owner of ${by.describe(receiver)} ignores the message ${text} forever, ${what}. Write m.ignore(${network.name}) without a test, so that dscheck learns which messages have no effect. Or change the m.ignore() test to return false for this message and this value of the receiver${hint}. The change is required even if this message and this value never occur in the same reachable state, because dscheck tries all combinations. If the protocol should ignore this message, the handler may be at fault instead of the test`,
    network.name,
  );
}
