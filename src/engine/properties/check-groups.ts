/**
 * Groups of properties that read the same variables: one look-up answers all of them.
 *
 * Raft has some thirty properties, most of them for each pair of servers. A step that changes a server concerns
 * hundreds of instances, though nearly always the same two servers have been looked at before. So what all members of a
 * group hold for is remembered under the fields that they have ever read, at the locations that they have ever read. Only
 * where something is new are its properties asked, each under the fewer fields that it reads itself, and then their instances.
 * Private to a worker; groups are formed anew at a barrier when a property was seen to read more. A reachability property is a
 * member until it is reached.
 */

import { KeySet } from "../key-set.ts";
import type { PartViews } from "../parts/projection.ts";
import type { Check, CheckInstance, CheckMember } from "./check.ts";
import type { Checks } from "./checks.ts";

/** The values for which some instances of checks, the members, are known to hold. */
export interface Memoized {
  /** Whether the members are the same under all names: then they hold in a state if they do in its representative. */
  readonly isClosed: boolean;
  /** The locations that the members read, and the fields that they see at each. */
  readonly slots: Int32Array;
  readonly views: readonly PartViews[];
  /** The values that they see (of a step: before, then after it) where all of them hold, and nothing is reached. */
  readonly known: KeySet;
}

/** The members of a group that belong to one check. `memoized` is null where a look-up would save nothing. */
interface GroupedCheck {
  readonly check: Check;
  readonly instances: readonly CheckInstance[];
  readonly memoized: Memoized | null;
}

export interface CheckGroup extends Memoized {
  readonly checks: readonly GroupedCheck[];
  /** The same checks, as bits. */
  readonly bits: number;
  /** Actions whose steps the members do not speak about, by ordinal; null for none. */
  readonly except: ReadonlySet<number> | null;
  /** The number of the last successor that has asked this group. */
  seen: number;
  /** The bits of a state that it reads, or null; see search/bfs/recent-answers.ts. */
  packed: Int32Array | null;
}

/** Groups that see the same fields at a location, and their checks as bits. */
interface Readers {
  readonly view: PartViews;
  bits: number;
  readonly groups: CheckGroup[];
}

/** `reads`: the locations that it has ever read. */
type Member = CheckMember & { readonly reads: readonly number[] };

export class CheckGroups {
  all: CheckGroup[] = [];
  /** By location: the groups that read it. */
  readersAt: readonly (readonly Readers[])[] = [];
  readonly #checks: Checks;
  readonly #isOfSteps: boolean;
  /** By members, locations and fields: while these stay the same, what is known stays true. */
  #memoized = new Map<string, Memoized>();
  #stamp: number | null = null;
  #active = -1;

  /** Of step properties, as questions about steps; or of all that is asked of single states. */
  constructor(checks: Checks, isOfSteps: boolean) {
    this.#checks = checks;
    this.#isOfSteps = isOfSteps;
  }

  /** Whether groups know all that was ever read, and so may remember. */
  get isCurrent(): boolean {
    return this.#stamp !== null && this.#stamp === this.#checks.reads.readsStamp;
  }

  /** After a barrier. */
  refresh(): void {
    const kinds = this.#isOfSteps ? (["step"] as const) : (["invariant", "step", "reachable"] as const);
    const active = this.#checks.bitsOf(...kinds);
    if (this.isCurrent && this.#active === active) return;
    this.#stamp = this.#checks.reads.readsStamp;
    this.#active = active;
    const members = this.#checks.all
      .filter((check) => check.active && kinds.some((kind) => kind === check.kind))
      .flatMap((check) =>
        check.instances.map((instance) => ({ check, instance, reads: this.#checks.reads.slotsOf(instance) })),
      );
    const byReads = new Map<string, typeof members>();
    for (const member of members) {
      const except = this.#isOfSteps ? [...member.check.except].join() : "";
      const key = `${except}:${member.reads.join()}`;
      const others = byReads.get(key);
      if (others === undefined) byReads.set(key, [member]);
      else others.push(member);
    }
    joinSmaller([...byReads.values()]);
    const old = this.#memoized;
    this.#memoized = new Map();
    this.all = [];
    const readersAt = Array.from({ length: this.#checks.slotCount }, (): Readers[] => []);
    for (const joined of byReads.values()) {
      if (joined.length === 0) continue;
      const group = this.#groupOf(joined, old);
      this.all.push(group);
      group.views.forEach((view, n) => {
        addReader(readersAt[group.slots[n]], view, group);
      });
    }
    this.readersAt = readersAt;
  }

  #groupOf(members: readonly Member[], old: ReadonlyMap<string, Memoized>): CheckGroup {
    const { isClosed, slots, views, known } = this.#memoizedFor(members, old);
    const checks = [...new Set(members.map(({ check }) => check))].map((check): GroupedCheck => {
      const own = members.filter((member) => member.check === check);
      const saves = own.length < members.length && slots.length > 1;
      return {
        check,
        instances: own.map(({ instance }) => instance),
        memoized: saves ? this.#memoizedFor(own, old) : null,
      };
    });
    const { except } = members[0].check;
    const bits = checks.reduce((bits, { check }) => bits | check.bit, 0);
    return {
      isClosed,
      slots,
      views,
      known,
      checks,
      bits,
      except: this.#isOfSteps && except.size > 0 ? except : null,
      seen: 0,
      packed: null,
    };
  }

  #memoizedFor(members: readonly Member[], old: ReadonlyMap<string, Memoized>): Memoized {
    const slots = Int32Array.from(new Set(members.flatMap(({ reads }) => reads))).sort();
    const checks = [...new Set(members.map(({ check }) => check))];
    const views = Array.from(slots, (slot) => this.#checks.reads.projectionOf(checks, slot));
    const names = members.map(({ check, instance }) => `${check.ordinal}.${instance.ordinal}`).join();
    const key = `${views.map(({ positions }, n) => `${slots[n]}:${positions}`).join(";")} ${names}`;
    const memoized = old.get(key) ?? {
      isClosed: this.#checks.reads.isClosed(members),
      slots,
      views,
      known: new KeySet(Math.max(1, slots.length * (this.#isOfSteps ? 2 : 1))),
    };
    this.#memoized.set(key, memoized);
    return memoized;
  }
}

function addReader(all: Readers[], view: PartViews, group: CheckGroup): void {
  const readers = all.find((one) => one.view === view);
  if (readers === undefined) all.push({ view, bits: group.bits, groups: [group] });
  else {
    readers.bits |= group.bits;
    readers.groups.push(group);
  }
}

/** Puts the members of a group into one that reads the same and one thing more, if there is any: one look-up less. */
function joinSmaller(groups: { readonly check: Check; readonly reads: readonly number[] }[][]): void {
  for (const group of [...groups].sort((a, b) => a[0].reads.length - b[0].reads.length)) {
    const { reads, check } = group[0];
    const larger = groups.find(
      (other) =>
        other.length > 0 &&
        other[0].reads.length === reads.length + 1 &&
        reads.every((slot) => other[0].reads.includes(slot)) &&
        [...other[0].check.except].join() === [...check.except].join(),
    );
    if (larger !== undefined && reads.length > 0) for (const member of group.splice(0)) larger.push(member);
  }
}
