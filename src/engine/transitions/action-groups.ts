/**
 * Groups action instances, so that one look-up finds the cached transitions ("entries") of a whole group.
 *
 * The "notes" in shared memory record which slots each instance reads. Instances that read parts of the same nodes
 * form a group. When an instance reads a new slot, all workers regroup at the next barrier, from the same copy of the
 * notes. The key of a group is everything that its instances have ever read.
 *
 * At first, a key consists of whole parts. If the group's look-ups often miss, the key is narrowed to the fields that
 * are read. If they still miss often, each instance is looked up alone. A key cannot be narrowed if the instances read
 * only whole parts. Such a group is instead divided into groups of instances that read the same slots.
 */

import type { Model } from "../../spec/model/model.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { Basis } from "../basis.ts";
import { BEYOND } from "../evaluation/decision-tree.ts";
import { type Instance, instancesOf } from "../evaluation/instances.ts";
import type { PartStore } from "../parts/part-store.ts";
import { fieldBit, Projection } from "../parts/projection.ts";
import { CONTROL, type SharedMemory } from "../store/memory.ts";
import type { NamedWords } from "../store/savepoint.ts";
import { DisabledGroups } from "./disabled-groups.ts";

/** An action group is no longer cached if its hit rate over TRIAL_LOOKUPS look-ups is below HIT_RATE_MIN. */
const TRIAL_LOOKUPS = 20_000;
const HIT_RATE_MIN = 0.1;

/** Before TRIAL_LOOKUPS is reached, `noteMiss` tests a group's miss rate once per this many misses. */
const MISSES_PER_LOOK = 1024;

/** Above this miss rate, a group is keyed by the fields that it reads instead of whole parts. */
const MISS_RATE_MAX = 0.05;

/** Above this miss rate, a group keyed by fields is split up, because each instance alone has far fewer keys. */
const MISS_RATE_TOGETHER_MAX = 0.2;

/**
 * For each variable, an instance has 4 masks of the fields that it has read. A read goes into mask 0 if the node that
 * owns the slot is the instance's first parameter. The other masks are for the second parameter, for later ones, and
 * for all other nodes. For example, Restart(i) reads many fields of server i, but only the role of the other servers.
 */
const PLACES = 4;

/**
 * How an instance is cached. `byParts`, `byFields`: in its group, keyed by whole parts or by the fields read.
 * `alone`: in a group of its own. `byReads`: in a group of instances that all read the same slots.
 */
const KEYED = { byParts: 0, byFields: 1, alone: 2, byReads: 3 } as const;

export interface ActionGroup {
  readonly ordinal: number;
  /** Marks the group's entries. It stays the same as long as the instances and the key do, and is never reused. */
  tag: number;
  readonly instances: readonly Instance[];
  /** The link from which all the instances receive, or -1. The group needs no look-up while its link is empty. */
  readonly link: number;
  /** The slots that form the group's cache key. The number slot + slotCount stands for the head of a channel. */
  readonly key: Int32Array;
  /** For each slot in `key`: the projection onto the fields that are read, or null to use the whole part. */
  readonly projections: readonly (Projection | null)[];
  // `known` and `whole` are not arrays, because there can be as many groups as slots and each reads only a few.
  /** Maps each slot in the key to its field mask (-1: all fields). slot + slotCount stands for a channel's head. */
  readonly known: ReadonlyMap<number, number>;
  /** The slots whose whole part is in the key. */
  readonly whole: ReadonlySet<number>;
  lookups: number;
  misses: number;
  direct: boolean;
}

export class ActionGroups {
  all: readonly ActionGroup[] = [];
  disabled: DisabledGroups = new DisabledGroups(0, 0);
  readonly #model: Model;
  readonly #parts: PartStore;
  readonly #instances: readonly Instance[];
  readonly #memory: SharedMemory;
  readonly #slotCount: number;
  /** Words of notes per instance: a bitmap of the slots read, PLACES field masks per variable, and a KEYED value. */
  readonly #noteWords: number;
  /** By slot: the node that it belongs to (for a link, the receiver); undefined for a global variable. */
  readonly #ownerAt: readonly unknown[];
  /** By instance: the values of its parameters; none for a delivery. */
  readonly #boundTo: readonly (readonly unknown[])[];
  readonly #readsAt: number;
  /** Offset in `memory.tables` of the snapshot of the recorded reads, from which the current groups were formed. */
  readonly #publishedAt: number;
  /** By a group's first instance: the group's tag, or 0 until the first regrouping changes it. Then the last tag in use. */
  readonly #tags: Int32Array;

  /** Returns the words of `memory.tables` needed for the recorded reads, their snapshot and the tags. */
  static tableWords(model: Model): number {
    return instancesOf(model.actions).length * (2 * noteWords(model) + 1) + 1;
  }

  constructor({ model, parts, memory }: Basis, instances: readonly Instance[], tablesAt: number) {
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
    const tagsAt = this.#publishedAt + instances.length * this.#noteWords;
    this.#tags = memory.tables.subarray(tagsAt, tagsAt + instances.length + 1);
  }

  get persisted(): NamedWords[] {
    const length = this.#instances.length * this.#noteWords;
    // A checkpoint does not depend on how TLA+ actions are divided. A resumed search learns their reads again.
    return this.#model.frontEnd === null ? [{ name: "action reads", at: this.#readsAt, length }] : [];
  }

  /** Takes a snapshot of the recorded reads, from which all workers then regroup. Runs in the serial section. */
  publish(): void {
    const { control, tables } = this.#memory;
    control[CONTROL.groupsGrew] = 0;
    control[CONTROL.groupVersion]++;
    tables.copyWithin(this.#publishedAt, this.#readsAt, this.#publishedAt);
  }

  /** Gives a new tag to each group that is not among the `earlier` ones. Runs in the serial section. */
  retag(earlier: readonly ActionGroup[]): void {
    const byFirst = new Map(earlier.map((group) => [group.instances[0], group]));
    for (const group of this.all) {
      const { instances, key, projections } = group;
      const old = byFirst.get(instances[0]);
      const isSame = old && areSame(old.instances, instances) && areSame(old.key, key);
      if (isSame && areSame(old.projections, projections)) continue;
      group.tag = ++this.#tags[this.#instances.length];
      this.#tags[instances[0].ordinal] = group.tag;
    }
  }

  /** Forms the groups from the snapshot of reads that `publish` took. Called after a barrier. */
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
      // If the key has a whole channel, it does not need the channel's head.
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
          ? Projection.seenBy(this.#parts, this.#parts.kindAt[at], fields[n])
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
        tag: this.#tags[instances[0].ordinal] || ~instances[0].ordinal,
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

  /** Whether an action of the spec has read a network so far. A delivery or a built-in fault does not count. */
  isRead({ slots }: StateVariable): boolean {
    return this.#instances.some(({ ordinal, action, slot: link }) => {
      if (action.isStandardFault || action.transport !== null) return false;
      const base = this.#readsAt + ordinal * this.#noteWords;
      // A delivery reads the whole link, or only the head of a channel, which has another bit.
      const delivering = action.receive?.network.role === "mailbox" ? link : -1;
      return slots.some((slot) => slot !== delivering && this.#hasBit(base, slot));
    });
  }

  /** Returns, for each instance, the slots of a variable that it has read so far. They do not depend on the grouping. */
  slotsRead({ slots }: StateVariable): number[][] {
    return this.#instances.map(({ ordinal }) =>
      slots.filter((slot) => this.#hasBit(this.#readsAt + ordinal * this.#noteWords, slot)),
    );
  }

  #hasBit(base: number, at: number): boolean {
    return (this.#memory.tables[base + (at >>> 5)] & (1 << (at & 31))) !== 0;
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

  /** Returns a string that names the nodes and links an instance reads. Instances with equal strings form a group. */
  #nodesReadBy(instance: Instance): string {
    // Deliveries are grouped by link, because most links are empty and their groups can be skipped.
    const nodes = new Set<string>(instance.slot < 0 ? [] : [`link ${instance.slot}`]);
    for (const at of this.#readsOf(instance)) {
      const slot = at % this.#slotCount;
      const variable = this.#model.variables[this.#parts.kindAt[slot]];
      const owners = variable.ownersAt(slot);
      const last = owners.length - 1;
      // If an instance ranges over a bucket, only that bucket decides its group. Other buckets that it reads do not.
      if (variable.isBucket && last > 0)
        nodes.add(`link ${instance.slot < 0 ? `read ${slot}` : instance.slot}`);
      else if (last >= 0) nodes.add(`${variable.owners[last].ordinal}:${owners[last]}`);
    }
    return [...nodes].sort().join(" ");
  }

  /** Records the reads of an evaluation. They are numbered as for `ActionEvaluations.idAt`. */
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
   * Handles an instance that reads no node's state and only assigns a primitive to one node's variable. Records a read
   * of the assigned slot, so that the instance joins that node's group. There the write is a fast bit flip.
   * `steps` holds the writes of the instance's only outcome.
   */
  noteAssignment(instance: Instance, reads: readonly number[], steps: Int32Array): void {
    if (steps.length !== 2 || steps[1] >= 0 || instance.slot >= 0) return;
    const slot = steps[0];
    const owner = this.#ownerAt[slot];
    if (owner === undefined || !Object.values(instance.bound).includes(owner)) return;
    if (reads.some((read) => this.#ownerAt[this.#partRead(read) % this.#slotCount] !== undefined)) return;
    if (typeof this.#parts.value(this.#parts.kindAt[slot], -1 - steps[1]) === "object") return;
    if (this.#hasBit(this.#readsAt + instance.ordinal * this.#noteWords, slot)) return;
    this.noteReads(instance, [slot]);
    this.#memory.control[CONTROL.groupsGrew] = 1;
  }

  /** Converts an encoded read to an element of a group's key: the slot read, plus slotCount for a channel's head. */
  #partRead(at: number): number {
    if (at >= BEYOND) return this.#partRead(at - BEYOND);
    return at < 2 * this.#slotCount ? at : at % this.#slotCount;
  }

  #fieldBit(read: number): number {
    return fieldBit(Math.floor((read & (BEYOND - 1)) / this.#slotCount) - 2);
  }

  /** Whether the key of a group determines the result of a read. */
  isKnown(group: ActionGroup, read: number): boolean {
    const at = this.#partRead(read);
    return ((group.known.get(at) ?? 0) & (at < this.#slotCount ? this.#fieldBit(read) : 1)) !== 0;
  }

  /** Counts a cache miss. From time to time, decides whether to cache the group and how to key it. */
  noteMiss(group: ActionGroup): void {
    group.misses++;
    if (group.lookups < TRIAL_LOOKUPS) {
      // A lower bound on the trial's miss rate: it holds even if all remaining look-ups hit.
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
   * Requests a finer cache key for a group, from the next barrier on. Returns false if there is no finer key. A group
   * that receives from one link is never split up, because only one of its instances can receive a channel's head.
   */
  #keyFinely({ instances, key, link }: ActionGroup, missed: number): boolean {
    const { tables, control } = this.#memory;
    const keying = Math.max(...instances.map((instance) => this.#keyingOf(instance, this.#publishedAt)));
    const isDivisible = link < 0 && instances.length > 1 && missed > MISS_RATE_TOGETHER_MAX;
    if (keying >= KEYED.alone || (keying === KEYED.byFields && !isDivisible)) return false;
    const hasFields = key.some((at) => this.#fieldsReadBy(instances, at, this.#readsAt) >= 0);
    if (!hasFields && (link >= 0 || instances.every((one) => this.#readsOf(one).length >= key.length)))
      return false;
    // Workers may race to write different values. Any of them is correct, and all workers regroup from one snapshot.
    for (const { ordinal } of instances)
      tables[this.#readsAt + (ordinal + 1) * this.#noteWords - 1] = hasFields ? keying + 1 : KEYED.byReads;
    control[CONTROL.groupsGrew] = 1;
    return true;
  }

  /** Returns the KEYED value of an instance. `notesAt` is `#readsAt` (current) or `#publishedAt` (the snapshot). */
  #keyingOf({ ordinal }: Instance, notesAt: number): number {
    return this.#memory.tables[notesAt + (ordinal + 1) * this.#noteWords - 1];
  }

  /** Returns the mask of the fields that instances may have read in a slot; -1 for a whole part or a head. */
  #fieldsReadBy(instances: readonly Instance[], slot: number, notesAt: number): number {
    if (slot >= this.#slotCount || this.#model.frontEnd !== null) return -1;
    const { tables } = this.#memory;
    let fields = 0;
    for (const instance of instances) fields |= tables[notesAt + this.#fieldsAt(instance, slot)];
    return fields < 0 ? -1 : fields;
  }

  /** Returns the offset, from `#readsAt` or `#publishedAt`, of the mask of fields that an instance reads in a slot. */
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

function noteWords({ slotCount, variables }: Model): number {
  return Math.floor((2 * slotCount) / 32) + 1 + PLACES * variables.length + 1;
}
