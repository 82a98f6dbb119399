/**
 * Groups of property instances that read the same slots, so that one look-up answers all of them.
 *
 * Raft has about thirty properties, most with an instance for each pair of servers, so one step affects hundreds of
 * instances. A group's cache key is the values of all slots and fields that its instances have ever read. The cache
 * holds the keys for which all instances are true. On a miss, each property of the group is looked up in a cache of its
 * own, which has a smaller key. Instances are evaluated only if that look-up misses too.
 *
 * Each worker has its own groups. It rebuilds them at a barrier if an instance has read a new slot or field. A
 * reachability property leaves its group once its goal is reached.
 */

import { KeySet } from "../key-set.ts";
import type { Projection } from "../parts/projection.ts";
import type { Check, CheckInstance, CheckKind, CheckMember } from "./check.ts";
import type { Checks } from "./checks.ts";

/** For a set of property instances (the "members"): caches the state values for which all of them are known to hold. */
export interface GroupCache {
  /** Whether the members are closed under renaming. Then they hold in a state if they hold in its representative. */
  readonly isClosed: boolean;
  /** The slots that the members read and, for each of these slots, the fields that they read. */
  readonly slots: Int32Array;
  readonly projections: readonly Projection[];
  /**
   * The keys for which all members hold and no reachability goal is met. A key consists of the values read.
   * For a step, it has the values before the step, followed by the values after it.
   */
  readonly known: KeySet;
  /** Says where a packed state holds each word of the key; see search/bfs/known-answers.ts. */
  readonly sources: number[];
}

/** A group's instances of one property. `memoized` is their own cache; null if that would save nothing. */
interface GroupedCheck {
  readonly check: Check;
  readonly instances: readonly CheckInstance[];
  readonly memoized: GroupCache | null;
}

export interface CheckGroup extends GroupCache {
  readonly checks: readonly GroupedCheck[];
  /** The union of the `bit` masks of all `checks`. */
  readonly bits: number;
  /** The ordinals of the actions for whose steps the group is not looked up (see `leftOut`); null if there are none. */
  readonly except: ReadonlySet<number> | null;
}

/** `reads`: the slots that the instance has ever read. */
type Member = CheckMember & { readonly reads: readonly number[] };

export class CheckGroups {
  all: CheckGroup[] = [];
  readonly #checks: Checks;
  readonly #kinds: readonly CheckKind[];
  readonly #isOfSteps: boolean;
  /** The caches, keyed by their instances, slots and fields. A cache survives regrouping if its key is unchanged. */
  #memoized = new Map<string, GroupCache>();
  #stamp: number | null = null;
  #active = -1;

  /** Groups the checks of the given kinds. With `isOfSteps`, they are evaluated on steps; otherwise on states. */
  constructor(checks: Checks, kinds: readonly CheckKind[], isOfSteps = false) {
    this.#checks = checks;
    this.#kinds = kinds;
    this.#isOfSteps = isOfSteps;
  }

  /** Whether no property has read a new slot or field since `refresh`. Only then may the caller add to the caches. */
  get isCurrent(): boolean {
    return this.#stamp !== null && this.#stamp === this.#checks.reads.readsStamp;
  }

  /** Rebuilds the groups if the reads or the active checks have changed. Called after a barrier. */
  refresh(): void {
    const kinds = this.#kinds;
    const active = this.#checks.bitsOf(...kinds);
    if (this.isCurrent && this.#active === active) return;
    this.#stamp = this.#checks.reads.readsStamp;
    this.#active = active;
    const members = this.#checks.all
      .filter((check) => check.active && kinds.includes(check.kind))
      .flatMap((check) =>
        check.instances.map((instance) => ({ check, instance, reads: this.#checks.reads.slotsOf(instance) })),
      );
    const byReads = new Map<string, typeof members>();
    for (const member of members) {
      const except = this.#isOfSteps ? leftOut(member.check).join() : "";
      const key = `${except}:${member.reads.join()}`;
      const others = byReads.get(key);
      if (others === undefined) byReads.set(key, [member]);
      else others.push(member);
    }
    joinSmaller([...byReads.values()]);
    const old = this.#memoized;
    this.#memoized = new Map();
    this.all = [];
    for (const joined of byReads.values()) if (joined.length > 0) this.all.push(this.#groupOf(joined, old));
  }

  #groupOf(members: readonly Member[], old: ReadonlyMap<string, GroupCache>): CheckGroup {
    const { isClosed, slots, projections, known, sources } = this.#memoizedFor(members, old);
    const checks = [...new Set(members.map(({ check }) => check))].map((check): GroupedCheck => {
      const own = members.filter((member) => member.check === check);
      const saves = own.length < members.length && slots.length > 1;
      return {
        check,
        instances: own.map(({ instance }) => instance),
        memoized: saves ? this.#memoizedFor(own, old) : null,
      };
    });
    const except = new Set(leftOut(members[0].check));
    const bits = checks.reduce((bits, { check }) => bits | check.bit, 0);
    return {
      isClosed,
      slots,
      projections,
      known,
      sources,
      checks,
      bits,
      except: this.#isOfSteps && except.size > 0 ? except : null,
    };
  }

  #memoizedFor(members: readonly Member[], old: ReadonlyMap<string, GroupCache>): GroupCache {
    const slots = Int32Array.from(new Set(members.flatMap(({ reads }) => reads))).sort();
    const checks = [...new Set(members.map(({ check }) => check))];
    const projections = Array.from(slots, (slot) => this.#checks.reads.projectionOf(checks, slot));
    const names = members.map(({ check, instance }) => `${check.ordinal}.${instance.ordinal}`).join();
    const key = `${projections.map(({ positions }, n) => `${slots[n]}:${positions}`).join(";")} ${names}`;
    const memoized = old.get(key) ?? {
      isClosed: this.#checks.reads.isClosed(members),
      slots,
      projections,
      known: new KeySet(Math.max(1, slots.length * (this.#isOfSteps ? 2 : 1))),
      sources: [],
    };
    this.#memoized.set(key, memoized);
    return memoized;
  }
}

/** Returns the actions whose steps no group checks: exempt ones, and seen ones, whose label is not in a group's key. */
function leftOut({ except, seen }: Check): number[] {
  return [...except, ...seen];
}

/** Merges each group into a group that reads the same slots and one more, if there is one. This saves a look-up. */
function joinSmaller(groups: { readonly check: Check; readonly reads: readonly number[] }[][]): void {
  for (const group of [...groups].sort((a, b) => a[0].reads.length - b[0].reads.length)) {
    const { reads, check } = group[0];
    const larger = groups.find(
      (other) =>
        other.length > 0 &&
        other[0].reads.length === reads.length + 1 &&
        reads.every((slot) => other[0].reads.includes(slot)) &&
        leftOut(other[0].check).join() === leftOut(check).join(),
    );
    if (larger !== undefined && reads.length > 0) for (const member of group.splice(0)) larger.push(member);
  }
}
