/**
 * Tests the claims of Model.ignore at the end of a search. An ignored message leaves the network, so no behaviour may
 * depend on it:
 * - if it were delivered all the same, it would change nothing, whatever the rest of the state is
 *   (ignored-deliveries.ts);
 * - it stays ignored whatever happens to its receiver;
 * - if something waits until it is gone, some action takes it. On a FIFO network the messages behind it wait, elsewhere
 *   `sendOnce` and actions that look into the network;
 * - no action does more if it finds the message in the network than if it does not (ignored-looks.ts).
 *
 * Every value that the deciding variable of a node has had is tried with every message that was ever made for that
 * node, under all names. States are stored under other names than those in which they were reached, so a value and a
 * message may meet that no worker has seen together. Every change of a value is tried with the messages that were
 * ignored before it. Each worker does this once, at the end, for the values and changes that it has seen. If a
 * checkpoint may be written, the notes are also stored among the parts, because a process that resumes the search has
 * not seen the changes.
 *
 * A message that no action takes may keep a state from being a deadlock. If the search found one, it is repeated with these
 * messages.
 *
 * A limit or an interrupt ends these trials, too. Then the claims are not shown, and the search has no verdict.
 */

import { IgnoreOffWanted, offForDeadlock, reducedNetworks } from "../../engine/ignore/ignore-off.ts";
import type { IgnoredMessages } from "../../engine/ignore/ignored.ts";
import { toItf } from "../../engine/itf.ts";
import type { PartStore } from "../../engine/parts/part-store.ts";
import type { Findings } from "../../engine/properties/findings.ts";
import { type Renaming, swapsOf } from "../../engine/symmetry/renamings.ts";
import type { Run } from "../../engine/transitions/action-evaluations.ts";
import type { Transitions } from "../../engine/transitions/transitions.ts";
import { RuleError } from "../../spec/errors.ts";
import type { Model } from "../../spec/model/model.ts";
import { locateMessage } from "../../spec/state/state.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { Addressed } from "../../spec/state/variables.ts";
import { type Choice, ChosenValues } from "./chosen-values.ts";
import { IgnoredDeliveries, type Trial } from "./ignored-deliveries.ts";
import { IgnoredLooks, isOfFaults, type Look, type Missing } from "./ignored-looks.ts";

/** A change of a receiver's variable, and the action that made it, if known. */
interface Change {
  readonly before: number;
  readonly after: number;
  readonly action: string | null;
}

/** A message for a node, by id, with the link that it is sent on. */
interface Sent {
  readonly message: number;
  readonly link: number;
  readonly text: string;
  readonly waiting: readonly Waiting[];
}

/** Something that waits until an action takes the message. */
interface Waiting {
  /** The end of a sentence in the error message. */
  readonly text: string;
  /** Whether the message must also be taken while its receiver is down or cut off. */
  readonly withFaults: boolean;
}

/**
 * The first word of a note: the location of a change, or one of these. `state`: a state of the model. `look`: a run to
 * try at the end. `network`: a network that an action looks into. `sentOnce`: a message that an outcome sends with
 * `sendOnce` while it also does something else.
 */
const NOTE = { state: -1, look: -2, network: -3, sentOnce: -4 } as const;

/** Number of values or changes that are tried between two calls of `mustEnd`. */
const ASKED_EVERY = 64;

export class IgnoredAudit {
  readonly #tell: (error: RuleError) => void;
  readonly #mustEnd: () => boolean;
  readonly #model: Model;
  readonly #parts: PartStore;
  readonly #transitions: Transitions;
  readonly #ignored: IgnoredMessages;
  readonly #findings: Findings;
  readonly #swaps: readonly Renaming[];
  readonly #chosen: ChosenValues;
  readonly #looks: IgnoredLooks;
  /** By location of a receiver's variable: the values that it had, and its changes by both parts and the action. */
  readonly #values: (Set<number> | undefined)[] = [];
  readonly #changes: (Map<string, Change> | undefined)[] = [];
  /** Networks that this worker has seen an action look into, by ordinal. */
  readonly #lookedInto = new Set<number>();
  /** Operations whose message was noted as sent once. */
  readonly #sentOnce = new Set<number>();
  /** A state of the model, the first that was seen. */
  #state: Int32Array | null = null;
  /** By receiver and the fields that are compared: values, and changes, that differ in these fields. */
  readonly #different = new Map<string, readonly number[]>();
  readonly #differentChanges = new Map<string, readonly Change[]>();
  /** By link, the fields chosen in its receiver, what they hold, and the fields that `ignore` reads. */
  readonly #missing = new Map<string, readonly Missing[]>();
  /** By network: all messages, by the location of their receiver's variable. */
  readonly #sent = new Map<StateVariable, Map<number, readonly Sent[]>>();
  /** Networks with an ignored message that no action takes, by ordinal. */
  readonly #untaken = new Set<number>();
  readonly #isKept: boolean;
  #asked = 0;

  /**
   * `tell` is called with each wrong claim, in no fixed order. `mustEnd`: whether a limit or an interrupt ends the
   * search. `isKept`: whether notes are stored for `restore` in another process.
   */
  constructor(
    context: {
      readonly model: Model;
      readonly parts: PartStore;
      readonly transitions: Transitions;
      readonly ignored: IgnoredMessages;
      readonly findings: Findings;
    },
    tell: (error: RuleError) => void,
    mustEnd: () => boolean,
    isKept: boolean,
  ) {
    const { model, parts, transitions, ignored, findings } = context;
    this.#findings = findings;
    this.#isKept = isKept;
    this.#tell = tell;
    this.#mustEnd = mustEnd;
    this.#model = model;
    this.#parts = parts;
    this.#transitions = transitions;
    this.#ignored = ignored;
    this.#swaps = swapsOf(model, parts.names, true);
    this.#chosen = new ChosenValues(model.variables, parts, this.#swaps);
    this.#looks = new IgnoredLooks(parts, transitions, ignored, this.#chosen);
    for (const receiver of new Set(ignored.receiverAt))
      if (receiver >= 0) {
        this.#values[receiver] = new Set();
        this.#changes[receiver] = new Map();
      }
  }

  /**
   * Notes a change of a part in a state, and the action that made it, if known. In an initial state `before` equals
   * `after`.
   */
  note(slot: number, before: number, after: number, ids: Int32Array, action: string | null): void {
    const values = this.#values[slot];
    if (values === undefined) return;
    this.#noteState(ids);
    const isKnown = values.has(after);
    const key = `${before} ${after} ${action}`;
    const changes = this.#changes[slot]!;
    if (isKnown && (before === after || changes.has(key))) return;
    values.add(after);
    if (before !== after) changes.set(key, { before, after, action });
    if (!this.#isKept) return;
    const by = this.#model.actions.findIndex(({ name }) => name === action);
    this.#parts.keepNote([slot, before, after, by]);
  }

  /**
   * Notes a network that an action looks into. It is stored among the parts, as all workers need it: each tries all
   * messages.
   */
  #noteNetwork(network: number): void {
    if (this.#lookedInto.has(network)) return;
    this.#lookedInto.add(network);
    this.#parts.keepNote([NOTE.network, network]);
  }

  /** Notes messages that an outcome sends with `sendOnce` while it also does something else. */
  #noteSentOnce(steps: Run["outcomes"][number]["steps"]): void {
    for (let n = 0; n < steps.length; n += 2) {
      const [slot, operation] = [steps[n], steps[n + 1]];
      if (operation < 0 || this.#ignored.receiverAt[slot] < 0 || this.#sentOnce.has(operation)) continue;
      const message = this.#parts.operations.messageSentOnce(operation);
      if (message < 0) continue;
      this.#sentOnce.add(operation);
      this.#parts.keepNote([NOTE.sentOnce, this.#parts.kindAt[slot], message]);
    }
  }

  #noteState(ids: Int32Array): void {
    if (this.#state !== null) return;
    this.#state = ids.slice();
    if (this.#isKept) this.#parts.keepNote([NOTE.state, ...ids]);
  }

  /** Notes a run of an action. */
  noteRun(instance: Look["instance"], message: number, ids: Int32Array, run: Run): void {
    if (!isOfFaults(instance))
      for (const { slot } of run.reads)
        if (this.#ignored.receiverAt[slot] >= 0) this.#noteNetwork(this.#parts.kindAt[slot]);
    for (const { steps } of run.outcomes) if (steps.length > 2) this.#noteSentOnce(steps);
    if (this.#looks.note(instance, message, ids, run) && this.#isKept)
      this.#parts.keepNote([NOTE.look, instance.ordinal, message, ...ids]);
  }

  /** Takes the notes of the search that this process resumes. */
  restore(): void {
    for (const [about, ...rest] of [...this.#parts.notes()]) {
      if (about === NOTE.state) this.#state ??= Int32Array.from(rest);
      else if (about === NOTE.look) {
        const [instance, message, ...ids] = rest;
        const look = { instance: this.#transitions.instances[instance], message: message };
        this.#looks.pending.push({ ...look, ids: Int32Array.from(ids) });
      } else if (about >= 0) {
        const [before, after, by] = rest as [number, number, number];
        const action = this.#model.actions[by]?.name ?? null;
        this.#values[about]!.add(after);
        if (before !== after)
          this.#changes[about]!.set(`${before} ${after} ${action}`, { before, after, action });
      }
    }
  }

  /**
   * Tests all claims at the end of the search. Reports messages that were not ignored after all, for each network the
   * first by its text. Returns false if a limit ended it before all claims were shown.
   */
  finish(): boolean {
    if (this.#state === null) return true;
    const deliveries = new IgnoredDeliveries(
      { model: this.#model, parts: this.#parts, transitions: this.#transitions, ignored: this.#ignored },
      this.#chosen,
      this.#state,
    );
    const hasDeadlock = this.#findings.violations().some(({ kind }) => kind === "deadlock");
    for (const network of reducedNetworks(this.#model)) {
      const found = this.#firstWrong(network, deliveries);
      if (found === "unknown") return false;
      if (found !== null) this.#tell(found);
      else if (hasDeadlock && this.#untaken.has(network.ordinal))
        this.#tell(new IgnoreOffWanted(offForDeadlock(network)));
    }
    return this.#tryLooks();
  }

  /** Whether the search must end here. Calls `mustEnd` only once in ASKED_EVERY times. */
  get #isOver(): boolean {
    return ++this.#asked % ASKED_EVERY === 0 && this.#mustEnd();
  }

  #firstWrong(network: StateVariable, deliveries: IgnoredDeliveries): RuleError | "unknown" | null {
    for (const [receiver, sent] of this.#sentTo(network)) {
      for (const one of sent) {
        const texts: string[] = [];
        const idle = this.#expectIdle(receiver, one, deliveries);
        if (idle === "unknown") return idle;
        if (idle !== null) texts.push(idle);
        const lasting = this.#expectLasting(receiver, one);
        if (lasting === "unknown") return lasting;
        if (lasting !== null) texts.push(lasting);
        const [first] = texts.sort();
        if (first !== undefined) return this.#refusal(network, receiver, one.message, first);
      }
    }
    return null;
  }

  /**
   * Returns all messages that were ever made for the network, under all names, sorted by text, by the location of their
   * receiver's variable.
   */
  #sentTo(network: StateVariable): Map<number, readonly Sent[]> {
    const known = this.#sent.get(network);
    if (known !== undefined) return known;
    const parts = this.#parts;
    parts.closeMessages(network.ordinal, this.#swaps);
    const notes = [...parts.notes()].filter(([, kind]) => kind === network.ordinal);
    const isLookedInto = notes.some(([about]) => about === NOTE.network);
    const sentOnce = parts.operations.messagesSentOnce(network.ordinal);
    const sentOnceWithMore = new Set(
      notes.flatMap(([about, , message]) => (about === NOTE.sentOnce ? [message] : [])),
    );
    for (const messages of [sentOnce, sentOnceWithMore])
      for (const message of messages)
        for (const swap of this.#swaps) messages.add(parts.renameMessage(network.firstSlot, message, swap));
    const all = new Map<number, Sent[]>();
    for (let message = 0; message < parts.messageCount(network.ordinal); message++) {
      const value = parts.message(network.ordinal, message) as Addressed;
      const link = locateMessage(network, value);
      const receiver = this.#ignored.receiverAt[link];
      const waiting: Waiting[] = [];
      // The messages behind it are for the same node, so a fault that keeps this one from its receiver keeps them, too.
      if (network.role === "channel")
        waiting.push({ text: "and what comes after it waits", withFaults: false });
      // An outcome that only sends the message again leads to no other state, so faults matter only if an outcome does
      // more.
      if (sentOnce.has(message))
        waiting.push({
          text: "and sendOnce waits until it is gone",
          withFaults: sentOnceWithMore.has(message),
        });
      if (isLookedInto)
        waiting.push({
          text: "and an action looks into the network, which may wait until it is gone",
          withFaults: true,
        });
      const sent = all.get(receiver) ?? [];
      sent.push({ message, link, text: textOf(value), waiting });
      all.set(receiver, sent);
    }
    for (const sent of all.values()) sent.sort((a, b) => (a.text < b.text ? -1 : a.text > b.text ? 1 : 0));
    const sorted = new Map([...all].sort(([a], [b]) => a - b));
    this.#sent.set(network, sorted);
    return sorted;
  }

  // --- deliveries ------------------------------------------------------------------------------------

  /**
   * Delivers a message to every value that its receiver has had and for which it is ignored. Values that agree on all
   * fields that decide what the message does are tried once. Returns what is wrong, or null.
   */
  #expectIdle(receiver: number, one: Sent, deliveries: IgnoredDeliveries): string | "unknown" | null {
    const { message, link } = one;
    // By the fields that a delivery looked at: the contents of these fields for which it did nothing.
    const idle = new Map<number, Set<number>>();
    const viewOf = (looked: number, value: number): number =>
      this.#chosen.viewsOf(this.#parts.kindAt[receiver], looked).of(value);
    const isIdle = (value: number): { readonly trial: Trial | null; readonly seen: number } => {
      const isIgnored = this.#ignored.isIgnored(link, message, value);
      // This question may have read more fields than any before, so they are looked up after it.
      const asked = this.#ignored.positionsAsked(link);
      if (!isIgnored) return { trial: null, seen: asked };
      for (const [looked, views] of idle)
        if (views.has(viewOf(looked, value))) return { trial: null, seen: asked | looked };
      const trial = deliveries.try(link, message, receiver, value);
      if (!trial.isTaken) this.#untaken.add(this.#parts.kindAt[link]);
      if (wrongWith(trial, one) === null) {
        const views = idle.get(trial.seen) ?? new Set();
        idle.set(trial.seen, views.add(viewOf(trial.seen, value)));
      }
      return { trial, seen: asked | trial.seen };
    };
    let seen = this.#ignored.positionsAsked(link);
    for (let tried = 0; tried !== seen; ) {
      tried = seen;
      for (const value of this.#differentIn(receiver, seen)) {
        if (this.#isOver) return "unknown";
        const found = isIdle(value);
        if (found.trial !== null && wrongWith(found.trial, one) !== null)
          // The order of the values depends on which worker reached them first, so the least of all texts is reported.
          return this.#least(this.#values[receiver]!, (each) => {
            const { trial } = isIdle(each);
            const wrong = trial === null ? null : wrongWith(trial, one);
            return wrong === null ? null : `${wrong}; it does where ${this.#told(receiver, each, trial!)}`;
          });
        seen |= found.seen;
        if (seen !== tried) break;
      }
    }
    return null;
  }

  #told(receiver: number, value: number, { where }: Trial): string {
    const all = [[receiver, value] as const, ...where];
    return all
      .map(([slot, part]) => {
        const variable = this.#model.variables[this.#parts.kindAt[slot]];
        return `${variable.describe(slot)} is ${textOf(this.#parts.value(variable.ordinal, part))}`;
      })
      .join(" and ");
  }

  /** Returns the least of the texts for some things, null if there is none, or "unknown" if a limit ended it first. */
  #least<T>(all: Iterable<T>, text: (one: T) => string | null): string | "unknown" | null {
    let least: string | null = null;
    for (const one of all) {
      if (this.#isOver) return least ?? "unknown";
      const made = text(one);
      if (made !== null && (least === null || made < least)) least = made;
    }
    return least;
  }

  /** Returns values that a receiver has had, one for each content of the fields in `seen`. */
  #differentIn(receiver: number, seen: number): readonly number[] {
    const key = `${receiver} ${seen}`;
    let different = this.#different.get(key);
    if (different === undefined) {
      const views = this.#chosen.viewsOf(this.#parts.kindAt[receiver], seen);
      different = [
        ...new Map([...this.#values[receiver]!].map((value) => [views.of(value), value])).values(),
      ];
      this.#different.set(key, different);
    }
    return different;
  }

  // --- changes ---------------------------------------------------------------------------------------

  /** Tests that an ignored message stays ignored after each change of its receiver. Returns what is wrong, or null. */
  #expectLasting(receiver: number, { message, link }: Sent): string | "unknown" | null {
    const isForgotten = ({ before, after }: Change): boolean =>
      this.#ignored.isIgnored(link, message, before) && !this.#ignored.isIgnored(link, message, after);
    for (let asked: number | null = null; asked !== this.#ignored.positionsAsked(link); ) {
      asked = this.#ignored.positionsAsked(link);
      for (const change of this.#changesIn(receiver, asked)) {
        if (this.#isOver) return "unknown";
        if (isForgotten(change))
          return this.#least(this.#changes[receiver]!.values(), (each) =>
            isForgotten(each) ? this.#toldChange(receiver, each) : null,
          );
      }
    }
    return null;
  }

  #toldChange(receiver: number, { before, after, action }: Change): string {
    const variable = this.#model.variables[this.#parts.kindAt[receiver]];
    const [from, to] = [before, after].map((part) => textOf(this.#parts.value(variable.ordinal, part)));
    return `but not any more after ${action ?? "a later step"}; there ${variable.describe(receiver)} goes from ${from} to ${to}`;
  }

  /** Returns changes of the fields in `seen` of a receiver, one for each pair of contents. */
  #changesIn(receiver: number, seen: number): readonly Change[] {
    const key = `${receiver} ${seen}`;
    let different = this.#differentChanges.get(key);
    if (different === undefined) {
      const views = this.#chosen.viewsOf(this.#parts.kindAt[receiver], seen);
      const byViews = new Map<string, Change>();
      for (const change of this.#changes[receiver]!.values()) {
        const [before, after] = [views.of(change.before), views.of(change.after)];
        if (before !== after) byViews.set(`${before} ${after}`, change);
      }
      different = [...byViews.values()];
      this.#differentChanges.set(key, different);
    }
    return different;
  }

  // --- looks -----------------------------------------------------------------------------------------

  /** Tries the noted runs that may depend on ignored messages. Returns false if a limit ended it before. */
  #tryLooks(): boolean {
    const text = (look: Look): string | null => {
      const noticed = this.#looks.try(look, (...about) => this.#missingAt(...about));
      if (noticed === null) return null;
      const { missing, what } = noticed;
      const network = this.#model.variables[this.#parts.kindAt[missing.link]];
      const receiver = this.#ignored.receiverAt[missing.link];
      const variable = this.#model.variables[this.#parts.kindAt[receiver]];
      const value = textOf(this.#parts.value(variable.ordinal, missing.value));
      const told = `but ${what}; so it is where ${variable.describe(receiver)} is ${value}`;
      return this.#refusal(network, receiver, missing.message, told).message;
    };
    const first = this.#least(this.#looks.pending, text);
    if (first === "unknown") return false;
    if (first !== null) this.#tell(new RuleError(first));
    return true;
  }

  /**
   * Returns the messages that are ignored on a link in some state that has the chosen fields of the receiver in common
   * with `choice`.
   */
  #missingAt(link: number, { ids, chosen }: Choice): readonly Missing[] {
    const receiver = this.#ignored.receiverAt[link];
    const kind = this.#parts.kindAt[receiver];
    const read = chosen.get(receiver) ?? 0;
    const known = this.#chosen.viewsOf(kind, read);
    const view = known.of(ids[receiver]);
    const sent = this.#sentTo(this.#model.variables[this.#parts.kindAt[link]]).get(receiver) ?? [];
    for (;;) {
      const asked = this.#ignored.positionsAsked(link);
      const key = `${link} ${read} ${view} ${asked}`;
      let missing = this.#missing.get(key);
      if (missing === undefined) {
        const views = this.#chosen.viewsOf(kind, read | asked);
        const values = new Map<number, number>();
        for (let value = 0; value < this.#parts.countOf(kind); value++)
          if (known.of(value) === view && !values.has(views.of(value))) values.set(views.of(value), value);
        missing = sent
          .filter((one) => one.link === link)
          .flatMap(({ message }) => {
            const value = [...values.values()].find((each) => this.#ignored.isIgnored(link, message, each));
            return value === undefined ? [] : [{ message, link, value }];
          });
        this.#missing.set(key, missing);
      }
      if (asked === this.#ignored.positionsAsked(link)) return missing;
    }
  }

  // --- common ----------------------------------------------------------------------------------------

  #refusal(network: StateVariable, receiver: number, message: number, what: string): RuleError {
    const variable = this.#model.variables[this.#parts.kindAt[receiver]].describe(receiver);
    const text = textOf(this.#parts.message(network.ordinal, message));
    return new RuleError(
      `m.ignore(${network.name}) says that the owner of ${variable} ignores ${text}, now and for ever, ${what}. Leave such messages out of it`,
    );
  }
}

function wrongWith({ effect, isTaken, isAlwaysTaken }: Trial, { waiting }: Sent): string | null {
  if (effect !== null) return `but ${effect}`;
  const wrong = waiting.find(({ withFaults }) => !(withFaults ? isAlwaysTaken : isTaken));
  if (wrong === undefined) return null;
  return `but no action takes it${isTaken ? " while a fault keeps it from its receiver" : ""}, ${wrong.text}`;
}

function textOf(value: unknown): string {
  return JSON.stringify(toItf(value));
}
