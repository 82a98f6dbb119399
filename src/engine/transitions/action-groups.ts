/**
 * Groups of action instances: which are looked up together, and under what.
 *
 * Which locations an instance reads is observed and noted in shared memory. Instances are grouped by the nodes whose parts they
 * read; when an instance turns out to read more, groups are formed anew at a barrier. All workers form them from the same
 * copy of the notes, and so have the same.
 *
 * The key of a group is everything that its instances have ever read. Where parts are so many that they are often new together,
 * though what is read of them is not, it has the fields that are read. Where even those are often new together, each
 * instance is looked up alone. Where whole parts are read, only those instances then stay together that read the same ones.
 */
import type { Model } from "../../spec/model/model.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { BEYOND } from "../evaluation/decision-tree.ts";
import { type Instance, instancesOf } from "../evaluation/instances.ts";
import type { PartStore } from "../parts/part-store.ts";
import { fieldBit, PartViews } from "../parts/projection.ts";
import { CONTROL, type SharedMemory } from "../store/memory.ts";
import type { NamedWords } from "../store/savepoint.ts";
import { DisabledGroups } from "./disabled-groups.ts";

/** Groups that are hardly ever found remembered are computed in scratch memory, without storing. */
const TRIAL_LOOKUPS = 20_000;
const HIT_RATE_MIN = 0.1;

/** `noteMiss` tests after so many misses whether the trial of a group is decided. */
const MISSES_PER_LOOK = 1024;

/** Where more look-ups than that find nothing, a group is keyed by the fields that it reads, if it reads no whole parts. */
const MISS_RATE_MAX = 0.05;

/**
 * Where more find nothing even so, its instances are looked up one by one: much of what one of them reads of a server the
 * others do not, and the key of all has every combination of it.
 */
const MISS_RATE_TOGETHER_MAX = 0.2;

/**
 * As what an instance is bound to the owner of a part that it reads: its first parameter, its second, a later one, or none
 * (Restart(i) reads much of server i, and of the others whether one leads).
 */
const PLACES = 4;

/**
 * How finely instances are keyed: with others by whole parts, with others by fields, each alone by fields, or with those
 * that read the same parts.
 */
const KEYED = { byParts: 0, byFields: 1, alone: 2, byReads: 3 } as const;

export interface ActionGroup {
  readonly ordinal: number;
  readonly instances: readonly Instance[];
  /** The link that all of them receive from, or -1: there is nothing to look up while it is empty. */
  readonly link: number;
  /** The key consists of these locations; location + slotCount for the head of a channel. */
  readonly key: Int32Array;
  /** By position in the key: what it holds of a part, or null for all. */
  readonly projections: readonly (PartViews | null)[];
  // Sets, as there may be as many groups as locations, and each reads of few.
  /** By location: the fields that are in the key, as bits; all bits for a whole part. Beyond them 1 for a head. */
  readonly known: ReadonlyMap<number, number>;
  /** Locations whose whole part is in the key. */
  readonly whole: ReadonlySet<number>;
  lookups: number;
  misses: number;
  direct: boolean;
}

export class ActionGroups {
  all: readonly ActionGroup[] = [];
  /** Which of them need not be looked up in a state. */
  disabled: DisabledGroups = new DisabledGroups(0, 0);
  readonly #model: Model;
  readonly #parts: PartStore;
  readonly #instances: readonly Instance[];
  readonly #memory: SharedMemory;
  readonly #slotCount: number;
  /**
   * Notes of an instance: a bitmap of the locations that it has read, by kind and place the fields that it has read there,
   * as bits, and how it is keyed.
   */
  readonly #noteWords: number;
  /** By location: the last of those that its part belongs to. */
  readonly #ownerAt: readonly unknown[];
  /** By instance: the values of its parameters; none for a delivery. */
  readonly #boundTo: readonly (readonly unknown[])[];
  readonly #readsAt: number;
  /** The notes as of the last regrouping. */
  readonly #publishedAt: number;

  /** Words of the shared tables: what is noted of each instance, and a copy of it. */
  static tableWords(model: Model): number {
    return 2 * instancesOf(model.actions).length * noteWords(model);
  }

  constructor(
    model: Model,
    parts: PartStore,
    instances: readonly Instance[],
    memory: SharedMemory,
    tablesAt: number,
  ) {
    this.#model = model;
    this.#parts = parts;
    this.#instances = instances;
    this.#memory = memory;
    this.#slotCount = model.slotCount;
    this.#noteWords = noteWords(model);
    this.#ownerAt = Array.from(parts.kindAt, (kind, at) => model.variables[kind].ownerIds(at).at(-1));
    this.#boundTo = instances.map(({ action, bound }) =>
      action.receive === null ? Object.values(bound) : [],
    );
    this.#readsAt = tablesAt;
    this.#publishedAt = tablesAt + instances.length * this.#noteWords;
  }

  /** Returns the words that a process needs to resume the search; by instance. */
  get persisted(): NamedWords[] {
    const length = this.#instances.length * this.#noteWords;
    return [{ name: "action reads", at: this.#readsAt, length }];
  }

  /** Serial: has all workers form groups anew, from all that instances were seen to read. */
  publish(): void {
    const { control, tables } = this.#memory;
    control[CONTROL.groupsGrew] = 0;
    control[CONTROL.groupVersion]++;
    tables.copyWithin(this.#publishedAt, this.#readsAt, this.#publishedAt);
  }

  /** Returns for each earlier group the present one with the same instances and the same key, or null. */
  sameAs(earlier: readonly ActionGroup[]): (ActionGroup | null)[] {
    const byFirst = new Map(this.all.map((group) => [group.instances[0], group]));
    return earlier.map(({ instances, key, projections }) => {
      const group = byFirst.get(instances[0]);
      if (group === undefined) return null;
      return areSame(group.instances, instances) &&
        areSame(group.key, key) &&
        areSame(group.projections, projections)
        ? group
        : null;
    });
  }

  /** After a barrier, from the notes that were published there. */
  form(): void {
    const byNodes = new Map<string, Instance[]>();
    for (const instance of this.#instances) {
      const keying = this.#keyingOf(instance, this.#publishedAt);
      const key =
        keying === KEYED.alone
          ? `alone ${instance.ordinal}`
          : keying === KEYED.byReads
            ? `reads ${this.#readsOf(instance)}`
            : this.#nodesReadBy(instance);
      const members = byNodes.get(key);
      if (members === undefined) byNodes.set(key, [instance]);
      else members.push(instance);
    }
    const old = this.all;
    this.all = [...byNodes.values()].map((instances, ordinal) => {
      const union = new Set<number>();
      for (const instance of instances) for (const slot of this.#readsOf(instance)) union.add(slot);
      // A channel that is read whole need not be in the key by its head as well.
      const key = Int32Array.from(
        [...union]
          .filter((at) => at < this.#slotCount || !union.has(at - this.#slotCount))
          .sort((a, b) => a - b),
      );
      const isByFields = instances.some(
        (instance) => this.#keyingOf(instance, this.#publishedAt) !== KEYED.byParts,
      );
      const fields = Array.from(key, (at) => this.#fieldsReadBy(instances, at, this.#publishedAt));
      const projections = Array.from(key, (at, n) =>
        isByFields && at < this.#slotCount && fields[n] >= 0
          ? PartViews.seenBy(this.#parts, this.#parts.kindAt[at], fields[n])
          : null,
      );
      const whole = new Set<number>();
      const known = new Map<number, number>();
      key.forEach((at, n) => {
        known.set(at, projections[n] === null ? -1 : fields[n]);
        if (at >= this.#slotCount || projections[n] !== null) return;
        whole.add(at);
        known.set(at + this.#slotCount, 1);
      });
      const before = old[ordinal];
      const same =
        before !== undefined && areSame(before.key, key) && areSame(before.projections, projections);
      const link = instances[0].slot;
      return {
        ordinal,
        instances,
        link: instances.every(({ slot }) => slot === link) ? link : -1,
        key,
        projections,
        known,
        whole,
        lookups: same ? before.lookups : 0,
        misses: same ? before.misses : 0,
        direct: same && before.direct,
      };
    });
    this.disabled = new DisabledGroups(this.all.length, this.#slotCount);
  }

  /** Whether an action was seen to read a variable of the model. */
  isRead({ firstSlot, slotCount }: StateVariable): boolean {
    for (let n = 0; n < this.#instances.length; n++) {
      const base = this.#readsAt + n * this.#noteWords;
      // As a part, or as the head of a channel.
      for (const first of [firstSlot, firstSlot + this.#slotCount])
        if (this.#hasBit(base, first, first + slotCount)) return true;
    }
    return false;
  }

  /** Whether a bitmap has one of the bits from `first` to before `end`. */
  #hasBit(base: number, first: number, end: number): boolean {
    const { tables } = this.#memory;
    for (let at = first; at < end; ) {
      const bits = tables[base + (at >>> 5)] >>> (at & 31);
      const left = end - at;
      if ((left >= 32 ? bits : bits & ((1 << left) - 1)) !== 0) return true;
      at += 32 - (at & 31);
    }
    return false;
  }

  #readsOf(instance: Instance): number[] {
    const { tables } = this.#memory;
    const base = this.#publishedAt + instance.ordinal * this.#noteWords;
    const reads: number[] = [];
    for (let first = 0; first < 2 * this.#slotCount; first += 32)
      for (let bits = tables[base + (first >>> 5)]; bits !== 0; bits &= bits - 1)
        reads.push(first + 31 - Math.clz32(bits & -bits));
    return reads;
  }

  /** The nodes and links whose parts an instance reads, as a text: instances with the same text form a group. */
  #nodesReadBy(instance: Instance): string {
    // Deliveries depend on the messages of their link, and mostly there are none.
    const nodes = new Set<string>(instance.slot < 0 ? [] : [`link ${instance.slot}`]);
    for (const at of this.#readsOf(instance)) {
      const slot = at % this.#slotCount;
      const variable = this.#model.variables[this.#parts.kindAt[slot]];
      const owners = variable.ownersAt(slot);
      const last = owners.length - 1;
      // All instances for one bucket stay together, whichever other buckets they ask.
      if (variable.isBucket && last > 0)
        nodes.add(`link ${instance.slot < 0 ? `read ${slot}` : instance.slot}`);
      else if (last >= 0) nodes.add(`${variable.owners[last].ordinal}:${owners[last]}`);
    }
    return [...nodes].sort().join(" ");
  }

  /** Notes what a run of an instance has read, as Transitions.idAt takes it. */
  noteReads(instance: Instance, reads: readonly number[]): void {
    const { tables } = this.#memory;
    const base = this.#readsAt + instance.ordinal * this.#noteWords;
    for (const read of reads) {
      const at = this.#partRead(read);
      if ((tables[base + (at >>> 5)] & (1 << (at & 31))) === 0)
        Atomics.or(tables, base + (at >>> 5), 1 << (at & 31));
      if (at >= this.#slotCount || this.#model.frontEnd !== null) continue;
      const fields = this.#readsAt + this.#fieldsAt(instance, at);
      const bit = this.#fieldBit(read);
      if ((tables[fields] & bit) === 0) Atomics.or(tables, fields, bit);
    }
  }

  /**
   * Has a run that reads of no node, and gives a variable of one node a simple value, join the group of that node. Its effect
   * is then bits to flip, and no operation. `steps`: those of its one outcome.
   */
  noteAssignment(instance: Instance, reads: readonly number[], steps: Int32Array): void {
    if (steps.length !== 2 || steps[1] >= 0 || instance.slot >= 0) return;
    const slot = steps[0];
    const owner = this.#ownerAt[slot];
    if (owner === undefined || !Object.values(instance.bound).includes(owner)) return;
    if (reads.some((read) => this.#ownerAt[this.#partRead(read) % this.#slotCount] !== undefined)) return;
    if (typeof this.#parts.value(this.#parts.kindAt[slot], -1 - steps[1]) === "object") return;
    if (this.#hasBit(this.#readsAt + instance.ordinal * this.#noteWords, slot, slot + 1)) return;
    this.noteReads(instance, [slot]);
    this.#memory.control[CONTROL.groupsGrew] = 1;
  }

  /** Returns the place that a key must hold for a read: the head of a channel, else the whole part. */
  #partRead(at: number): number {
    if (at >= BEYOND) return this.#partRead(at - BEYOND);
    return at < 2 * this.#slotCount ? at : at % this.#slotCount;
  }

  /** The field that is read, as a bit; the last for the whole part, which also stands for fields that have none. */
  #fieldBit(read: number): number {
    return fieldBit(Math.floor((read & (BEYOND - 1)) / this.#slotCount) - 2);
  }

  /** Whether what is read is in the key of a group, or follows from it. */
  isKnown(group: ActionGroup, read: number): boolean {
    const at = this.#partRead(read);
    return ((group.known.get(at) ?? 0) & (at < this.#slotCount ? this.#fieldBit(read) : 1)) !== 0;
  }

  /** Notes that nothing was found; now and then decides whether entries are worth remembering, and under what. */
  noteMiss(group: ActionGroup): void {
    group.misses++;
    if (group.lookups < TRIAL_LOOKUPS) {
      // With so many misses the trial is decided, whatever the rest of its look-ups find.
      const least = group.misses / TRIAL_LOOKUPS;
      if (group.misses % MISSES_PER_LOOK === 0 && least > MISS_RATE_MAX && this.#keyFinely(group, least))
        group.lookups = group.misses = 0;
      return;
    }
    const missed = group.misses / group.lookups;
    group.lookups = group.misses = 0;
    if (missed > MISS_RATE_MAX && this.#keyFinely(group, missed)) return;
    group.direct = missed > 1 - HIT_RATE_MIN;
  }

  /**
   * Has a group keyed more finely from the next barrier on; false if it cannot be. Deliveries stay together: a channel has
   * one head, and only one of them receives it.
   */
  #keyFinely({ instances, key, link }: ActionGroup, missed: number): boolean {
    const { tables, control } = this.#memory;
    const keying = Math.max(...instances.map((instance) => this.#keyingOf(instance, this.#publishedAt)));
    const isDivisible = link < 0 && instances.length > 1 && missed > MISS_RATE_TOGETHER_MAX;
    if (keying >= KEYED.alone || (keying === KEYED.byFields && !isDivisible)) return false;
    const hasFields = key.some((at) => this.#fieldsReadBy(instances, at, this.#readsAt) >= 0);
    if (!hasFields && (link >= 0 || instances.every((one) => this.#readsOf(one).length >= key.length)))
      return false;
    // Workers may write different words here. Each keying is exact, and all read the copy that is made at the barrier.
    for (const { ordinal } of instances)
      tables[this.#readsAt + (ordinal + 1) * this.#noteWords - 1] = hasFields ? keying + 1 : KEYED.byReads;
    control[CONTROL.groupsGrew] = 1;
    return true;
  }

  /** The last of the notes of an instance; `notesAt`: where those of the first begin. */
  #keyingOf({ ordinal }: Instance, notesAt: number): number {
    return this.#memory.tables[notesAt + (ordinal + 1) * this.#noteWords - 1];
  }

  /**
   * The fields of the part at a location that instances may have read, as bits, by the notes that begin at `notesAt`; -1
   * for the whole part, and for the head of a channel.
   */
  #fieldsReadBy(instances: readonly Instance[], slot: number, notesAt: number): number {
    if (slot >= this.#slotCount || this.#model.frontEnd !== null) return -1;
    const { tables } = this.#memory;
    let fields = 0;
    for (const instance of instances) fields |= tables[notesAt + this.#fieldsAt(instance, slot)];
    return fields < 0 ? -1 : fields;
  }

  /** Where, from the notes of the first instance on, the fields are noted that an instance reads at a location. */
  #fieldsAt(instance: Instance, slot: number): number {
    const kind = this.#parts.kindAt[slot];
    const owner = this.#ownerAt[slot];
    const bound = this.#boundTo[instance.ordinal].indexOf(owner);
    const place = bound < 0 ? PLACES - 1 : Math.min(bound, PLACES - 2);
    return (instance.ordinal + 1) * this.#noteWords - 1 - PLACES * (kind + 1) + place;
  }
}

function areSame<T>(some: ArrayLike<T>, others: ArrayLike<T>): boolean {
  for (let at = 0; at < some.length; at++) if (some[at] !== others[at]) return false;
  return some.length === others.length;
}

/** See ActionGroups.#noteWords. */
function noteWords({ slotCount, variables }: Model): number {
  return Math.floor((2 * slotCount) / 32) + 1 + PLACES * variables.length + 1;
}
