/**
 * A macrostep is a local step together with all deliveries that it causes, in the order of sending. The search stores only
 * the states between macrosteps. A macrostep may deviate in two ways:
 *
 * - A cut: from a broadcast on, some of its receivers hear nothing of the macrostep.
 * - A late arrival: a message that an earlier macrostep has left in flight starts a macrostep. Such messages do not make
 *   states differ, which makes this cheap. But a state has only the messages of the first run to it.
 *
 * Two further rules make a macrostep larger, so that a search comes further:
 *
 * - An eager macrostep continues with the free steps of its node (free-steps.ts), until they change nothing.
 *   So one macrostep appends an entry, replicates it and commits it. A step that changes its node and sends,
 *   such as an election, ends without them.
 * - With audiences, each other node hears either the whole macrostep or nothing of it. Unlike a cut, that
 *   costs nothing.
 *
 * No message is ever removed, so every step is a real step. A message that would have no effect stays in flight too.
 *
 * An exact search follows every way to receive a message, also one without effect, and allows several faults in a macrostep.
 * It leaves out the faults of the network, because it would not deliver both copies of a duplicate.
 *
 * Cf. Drăgoi and others, "Testing consensus implementations using communication closure", OOPSLA 2020.
 */
import { changesVariable, isBudgeted, type OutcomeEffect } from "../evaluations.ts";
import { type ActionInstance, NO_NODE } from "../system.ts";
import { freeEffectOf } from "./free-steps.ts";
import type { Envelope, Links } from "./links.ts";
import type { Stepping } from "./stepping.ts";

export interface Deviations {
  readonly hasCuts: boolean;
  readonly hasLateArrivals: boolean;
  readonly isEager?: true;
  /**
   * "pairs": at most one other node hears a macrostep with free steps, and all nodes hear any other
   * macrostep.
   */
  readonly audiences?: "any" | "pairs";
}

/** The cuts on the way to a stored state, and the envelopes that it must still deliver. */
export interface PendingDeliveries {
  readonly cutCount: number;
  /** The envelopes that no action could take so far. */
  readonly refused: readonly Envelope[];
}

/** Receives the state that `Stepping` has at `depth`. `isLate`: whether the steps to it include a late arrival. */
type OnSuccessor = (depth: number, pending: PendingDeliveries, isLate: boolean) => void;

/** Some protocols never become quiet. After this many steps, the remaining envelopes wait for the next macrostep. */
const MACROSTEP_STEPS_MAX = 100;

/** A state keeps at most this many refused envelopes, the newest ones. */
const REFUSED_MAX = 12;

/** A cut has one bit for each node, and all subsets of the receivers are tried. */
const CUT_NODES_MAX = 30;
const CUT_RECEIVERS_MAX = 7;

const EVERY_NODE = -1;
const EVERY_CUT_NODE = 2 ** CUT_NODES_MAX - 1;

/** Free steps may undo each other. So an eager macrostep tries each of them at most this often. */
const FREE_ROUNDS_MAX = 5;

/** "idle": the only ways to receive a message have no effect, apart from faults. */
type Delivery = "taken" | "idle" | "refused";

export class Macrosteps {
  readonly #stepping: Stepping;
  readonly #links: Links;
  readonly #deviations: Deviations;
  readonly #isCompared: (link: number) => boolean;
  /** The envelopes to deliver. A branch uses a range, and overwrites only what lies behind it. */
  readonly #queue: Envelope[] = [];
  /** By the place in the queue: whether the envelope comes from an earlier macrostep. */
  readonly #isOld: boolean[] = [];
  #onSuccessor: OnSuccessor = () => {};
  // The choices of the branch that is being followed. A function that changes one restores it before it returns.
  #cutCount = 0;
  /** The nodes that hear nothing, as bits. */
  #cutOff = 0;
  #hasEvent = false;
  #hasFault = false;
  #isLate = false;
  /**
   * The nodes that hear everything, as bits. With audiences, a node is in neither set until the first message
   * for it.
   */
  #hearing = EVERY_NODE;
  /** The action instances with which the macrostep continues when it is quiet; none unless it is eager. */
  #freeInstances: readonly ActionInstance[] = [];
  /** The number of free action instances that were tried, and that number at the last change of a variable. */
  #triedCount = 0;
  #changedAt = 0;

  /** `isCompared`: whether states differ if this link differs. A message without effect is then delivered all the same. */
  constructor(
    stepping: Stepping,
    links: Links,
    deviations: Deviations,
    isCompared: (link: number) => boolean,
  ) {
    this.#stepping = stepping;
    this.#links = links;
    this.#deviations = deviations;
    this.#isCompared = isCompared;
  }

  /** Reports the successors of the state at depth 0, in an order that depends only on its content and on the arguments. */
  expand({ cutCount, refused }: PendingDeliveries, onSuccessor: OnSuccessor): void {
    const stepping = this.#stepping;
    this.#onSuccessor = onSuccessor;
    this.#cutCount = cutCount;
    this.#cutOff = 0;
    this.#triedCount = 0;
    this.#changedAt = 0;
    this.#hasEvent = false;
    this.#hasFault = false;
    this.#isLate = false;
    const depth = this.#deviations.hasLateArrivals && !this.#deviations.isEager ? this.#sendAhead() : 0;
    let end = 0;
    for (const envelope of refused) end = this.#enqueue(end, envelope, true);
    for (const instance of this.#links.localInstances) {
      if (this.#deviations.isEager) this.#freeInstances = this.#freeInstancesAfter(depth, instance);
      this.#hearing = this.#firstAudience(instance.from);
      if (this.#namesPair(depth, instance)) this.#pairWith(instance.to);
      this.#take(depth, instance, -1, 0, end);
      this.#cutOff = 0;
    }
    this.#hearing = EVERY_NODE;
    this.#freeInstances = [];
    // A macrostep that was too long continues without a local step.
    for (const envelope of refused) this.#deliver(depth, envelope, 0, end);
    if (!this.#deviations.hasLateArrivals) return;
    this.#isLate = true;
    for (const envelope of this.#links.envelopesIn(stepping.stateAt(0))) {
      if (refused.includes(envelope)) continue;
      this.#hearing = this.#firstAudience(this.#links.receiverOf(envelope));
      this.#deliver(depth, envelope, 0, end);
    }
  }

  #firstAudience(actor: number): number {
    const { audiences } = this.#deviations;
    const hasAudience = audiences === "any" || (audiences === "pairs" && this.#freeInstances.length > 0);
    return hasAudience && actor !== NO_NODE ? 1 << actor : EVERY_NODE;
  }

  /**
   * Whether a free step is meant for one other node. Any other pair has a macrostep that begins with its own
   * step.
   */
  #namesPair(depth: number, instance: ActionInstance): boolean {
    if (
      this.#deviations.audiences !== "pairs" ||
      this.#freeInstances.length === 0 ||
      instance.to === instance.from
    )
      return false;
    return freeEffectOf(this.#stepping.evaluate(depth, instance, -1)) !== null;
  }

  #pairWith(node: number): void {
    this.#hearing |= 1 << node;
    this.#cutOff = ~this.#hearing & EVERY_CUT_NODE;
  }

  #freeInstancesAfter(depth: number, instance: ActionInstance): readonly ActionInstance[] {
    const { outcomes } = this.#stepping.evaluate(depth, instance, -1);
    const asks = outcomes.some(({ variables, sends }) => variables.length > 0 && sends.length > 0);
    return asks || instance.from === NO_NODE ? [] : this.#links.freeInstances[instance.from];
  }

  /** Takes the local steps that only send, such as heartbeats, so that their messages can arrive late. Returns their number. */
  #sendAhead(): number {
    const stepping = this.#stepping;
    let depth = 0;
    for (const instance of this.#links.localInstances) {
      if (!stepping.allowsStep(depth)) break;
      const effect = stepping
        .evaluate(depth, instance, -1)
        .outcomes.find((one) => this.#onlyAddsMessage(one, depth));
      if (effect !== undefined && stepping.apply(depth, effect) && stepping.check(depth, instance, -1))
        depth++;
    }
    return depth;
  }

  #onlyAddsMessage(effect: OutcomeEffect, depth: number): boolean {
    const { variables, sends } = effect;
    if (variables.length > 0 || sends.length === 0 || isBudgeted(effect) || this.#isCompared(sends[0]))
      return false;
    return !this.#links.isInFlight(this.#links.envelopeOf(sends[0], sends[1]), this.#stepping.stateAt(depth));
  }

  /** Delivers the envelopes of the queue from `first` to `end`, in all allowed ways. */
  #settle(depth: number, first: number, end: number): void {
    const links = this.#links;
    let refusedCount = 0;
    let at = first;
    let last = end;
    while (refusedCount < last - at && depth < MACROSTEP_STEPS_MAX) {
      const envelope = this.#queue[at];
      const isOld = this.#isOld[at++];
      const receiver = links.receiverOf(envelope);
      if ((this.#cutOff >>> receiver) & 1) continue;
      if (receiver >= 0 && ((this.#hearing >>> receiver) & 1) === 0)
        return this.#decideHearing(depth, receiver, at - 1, last);
      const outcome = this.#deliver(depth, envelope, at, last);
      if (outcome === "taken") return;
      if (outcome === "idle") continue;
      last = this.#enqueue(last, envelope, isOld);
      refusedCount++;
    }
    this.#stepping.isTruncated ||= refusedCount < last - at;
    if (!this.#takeFreeStep(depth, at, last)) this.#report(depth, at, last);
  }

  /** Continues the macrostep twice: the receiver hears the rest of it, or nothing. */
  #decideHearing(depth: number, receiver: number, first: number, end: number): void {
    const bit = 1 << receiver;
    const cutOff = this.#cutOff;
    if (this.#deviations.audiences === "pairs") this.#pairWith(receiver);
    else this.#hearing |= bit;
    this.#settle(depth, first, end);
    this.#hearing &= ~bit;
    this.#cutOff = cutOff | bit;
    this.#settle(depth, first, end);
    this.#cutOff = cutOff;
  }

  /**
   * Tries the free action instances in turn, until a whole round of them has changed no variable. Returns whether one
   * had a step.
   */
  #takeFreeStep(depth: number, first: number, end: number): boolean {
    const stepping = this.#stepping;
    const instances = this.#freeInstances;
    const triedBefore = this.#triedCount;
    const triedMax = Math.min(this.#changedAt + instances.length, FREE_ROUNDS_MAX * instances.length);
    let isTaken = false;
    while (!isTaken && this.#triedCount < triedMax && stepping.allowsStep(depth)) {
      const instance = instances[this.#triedCount++ % instances.length];
      if ((this.#cutOff >>> instance.to) & 1) continue;
      const effect = freeEffectOf(stepping.evaluate(depth, instance, -1));
      isTaken = effect !== null && stepping.apply(depth, effect) && stepping.check(depth, instance, -1);
      if (isTaken) this.#continueAfter(depth + 1, effect!, first, end);
    }
    this.#triedCount = triedBefore;
    return isTaken;
  }

  /** Follows each way to receive an envelope. */
  #deliver(depth: number, envelope: Envelope, first: number, end: number): Delivery {
    const link = this.#links.linkOf(envelope);
    const state = this.#stepping.stateAt(depth);
    // A handler must not see a message that has left the network, for example by a disconnect or by `m.ignore`.
    if (!this.#links.isInFlight(envelope, state)) return "idle";
    const message = this.#links.messageOf(envelope, state);
    const { isExact } = this.#stepping;
    let result: Delivery = "refused";
    for (const instance of this.#links.handlersOf(envelope, message)) {
      if (isExact && instance.role === "fault") continue;
      // The link may have further messages.
      const last = this.#links.isFifo(envelope) ? this.#enqueue(end, envelope, false) : end;
      const taken = this.#take(depth, instance, message, first, last, isExact || this.#isCompared(link));
      if (result !== "taken" && taken !== "refused") result = taken;
    }
    return result;
  }

  /** Follows each outcome of an action instance. */
  #take(
    depth: number,
    instance: ActionInstance,
    message: number,
    first: number,
    end: number,
    takesIdle = false,
  ): Delivery {
    const stepping = this.#stepping;
    if (!stepping.allowsStep(depth)) return "taken";
    let result: Delivery = "refused";
    for (const effect of stepping.evaluate(depth, instance, message).outcomes) {
      if (effect.isFault && this.#hasFault && !stepping.isExact) continue;
      if (!stepping.apply(depth, effect)) continue;
      const isIdle =
        message >= 0 &&
        effect.sends.length === 0 &&
        !changesVariable(effect, stepping.stateAt(depth), stepping.stateAt(depth + 1));
      if (isIdle && !takesIdle) {
        if (result === "refused") result = "idle";
      } else if (stepping.check(depth, instance, message)) {
        this.#continueAfter(depth + 1, effect, first, end);
        if (!effect.isFault) result = "taken";
      }
    }
    return result;
  }

  #continueAfter(depth: number, effect: OutcomeEffect, first: number, end: number): void {
    const hadEvent = this.#hasEvent;
    const hadFault = this.#hasFault;
    const changedAt = this.#changedAt;
    const stepping = this.#stepping;
    if (
      this.#freeInstances.length > 0 &&
      changesVariable(effect, stepping.stateAt(depth - 1), stepping.stateAt(depth))
    )
      this.#changedAt = this.#triedCount;
    this.#hasEvent ||= isBudgeted(effect);
    this.#hasFault ||= effect.isFault;
    const { sends } = effect;
    let last = end;
    let receivers = 0;
    for (let n = 0; n < sends.length; n += 2) {
      const envelope = this.#links.envelopeOf(sends[n], sends[n + 1]);
      const receiver = this.#links.receiverOf(envelope);
      last = this.#enqueue(last, envelope, false);
      if (receiver >= 0 && receiver < CUT_NODES_MAX) receivers |= 1 << receiver;
    }
    this.#settle(depth, first, last);
    const isBroadcast = (receivers & (receivers - 1)) !== 0 && sends.length <= 2 * CUT_RECEIVERS_MAX;
    if (isBroadcast && this.#cutOff === 0 && this.#deviations.hasCuts)
      this.#cut(depth, receivers, first, last);
    this.#hasEvent = hadEvent;
    this.#hasFault = hadFault;
    this.#changedAt = changedAt;
  }

  /** Continues the macrostep once for each non-empty subset of the receivers. */
  #cut(depth: number, receivers: number, first: number, end: number): void {
    this.#cutCount++;
    for (let subset = receivers; subset !== 0; subset = (subset - 1) & receivers) {
      this.#cutOff = subset;
      this.#settle(depth, first, end);
    }
    this.#cutOff = 0;
    this.#cutCount--;
  }

  #enqueue(end: number, envelope: Envelope, isOld: boolean): number {
    this.#queue[end] = envelope;
    this.#isOld[end] = isOld;
    return end + 1;
  }

  /**
   * A handler may refuse a stale message forever, and such messages would make most states differ. So the search stops
   * offering a message if it is still refused after a later event.
   */
  #report(depth: number, first: number, end: number): void {
    const refused: Envelope[] = [];
    this.#stepping.isTruncated ||= end - first > REFUSED_MAX;
    for (let at = Math.max(first, end - REFUSED_MAX); at < end; at++) {
      const envelope = this.#queue[at];
      const isStale = this.#isOld[at] && this.#hasEvent && !this.#links.isFifo(envelope);
      if (!isStale && !refused.includes(envelope)) refused.push(envelope);
    }
    this.#onSuccessor(depth, { cutCount: this.#cutCount, refused }, this.#isLate);
  }
}
