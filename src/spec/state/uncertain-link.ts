/**
 * The messages on a link that may hold more than is known: what an action is given when it is tried whether it can tell
 * that there are messages which their receiver ignores (guard/audit/ignored-looks.ts).
 *
 * A question that has one answer, whatever else the link holds, is answered. Where both answers are possible `decide`
 * chooses, and whoever runs the action has it run for both. Any other question is refused with `giveUp`. A message that is
 * not known may be there more than once; of counts up to three are tried.
 */
import { type Collection, Map as ImmutableMap, isList, type List } from "immutable";

type Messages = ImmutableMap<unknown, number> | List<unknown>;
type Test = (first: unknown, second: unknown) => unknown;

export interface Doubts {
  /** Chooses an answer; `because`: the message on which it depends, or null if that is not known. */
  readonly decide: (because: unknown) => boolean;
  /** Throws. */
  readonly giveUp: () => never;
}

/** How often a message may be there, or (in a queue) where. */
const COUNTS = [1, 2, 3];

const contents = new WeakMap<object, Contents>();

class Contents {
  readonly known: Messages;
  /** The messages of which some may be there; null if it may be any. */
  readonly others: readonly unknown[] | null;
  readonly doubts: Doubts;
  #isEmpty: boolean | null;

  constructor(known: Messages, others: Contents["others"], doubts: Doubts, isEmpty: boolean | null = null) {
    this.known = known;
    this.others = others;
    this.doubts = doubts;
    this.#isEmpty = isEmpty;
  }

  /** The same answer however often it is asked. */
  isEmpty(): boolean {
    this.#isEmpty ??= this.known.isEmpty() && !this.#isPossible(() => true);
    return this.#isEmpty;
  }

  /** Whether there is another message that passes a test, where there may be one. */
  #isPossible(test: Test): boolean {
    const { others, doubts } = this;
    if (others === null) return doubts.decide(null);
    const passing = others.find((message) => this.#passes(message, test));
    return passing !== undefined && doubts.decide(passing);
  }

  #passes(message: unknown, test: Test): boolean {
    return COUNTS.some((count) => Boolean(isList(this.known) ? test(message, count) : test(count, message)));
  }

  some(test: Test): boolean {
    return (this.known as Collection<unknown, unknown>).some(test as never) || this.#isPossible(test);
  }

  every(test: Test): boolean {
    return !this.some((...given) => !test(...given));
  }

  filter(test: Test): unknown {
    const known = (this.known as List<unknown>).filter(test) as Messages;
    const others = this.others?.filter((message) => this.#passes(message, test)) ?? null;
    return linkOf(new Contents(known, others, this.doubts));
  }

  holds(message: unknown): boolean {
    const isKnown = isList(this.known) ? this.known.includes(message) : this.known.has(message);
    return isKnown || this.#isPossible(isList(this.known) ? sameFirst(message) : sameSecond(message));
  }

  /** How often a message is there, if it is none of the others. */
  get(message: unknown): unknown {
    const { known, others, doubts } = this;
    if (isList(known) || others === null || others.some((other) => isSame(other, message))) doubts.giveUp();
    return (known as ImmutableMap<unknown, number>).get(message);
  }

  /** With other known messages, or other counts of them. */
  with(known: Messages): unknown {
    return linkOf(new Contents(known, this.others, this.doubts));
  }
}

function isSame(one: unknown, other: unknown): boolean {
  return ImmutableMap([[one, 0]]).has(other);
}

function sameFirst(message: unknown): Test {
  return (other) => isSame(other, message);
}

function sameSecond(message: unknown): Test {
  return (_, other) => isSame(other, message);
}

/** `others`: the messages of which some may be there; null if it may be any. */
export function uncertainLink(known: Messages, others: readonly unknown[] | null, doubts: Doubts): unknown {
  return linkOf(new Contents(known, others, doubts));
}

function linkOf(made: Contents): unknown {
  const { known, doubts } = made;
  const map = isList(known) ? null : (known as ImmutableMap<unknown, number>);
  const methods: Readonly<Record<string, unknown>> = {
    isEmpty: () => made.isEmpty(),
    some: (test: Test) => made.some(test),
    every: (test: Test) => made.every(test),
    filter: (test: Test) => made.filter(test),
    filterNot: (test: Test) => made.filter((...given) => !test(...given)),
    ...(map === null
      ? {
          includes: (message: unknown) => made.holds(message),
          contains: (message: unknown) => made.holds(message),
          // Only to count equal messages: what State.mailbox makes of a queue.
          countBy: (of: (message: unknown) => unknown) => ({
            toMap: () => {
              const counted = (known as List<unknown>).countBy(of).toMap();
              return linkOf(new Contents(counted, made.others, doubts, made.isEmpty()));
            },
          }),
        }
      : {
          has: (message: unknown) => made.holds(message),
          get: (message: unknown) => made.get(message),
          delete: (message: unknown) => made.with(map.delete(message)),
          set: (message: unknown, count: number) => made.with(map.set(message, count)),
        }),
  };
  const link = new Proxy(Object.create(null) as object, {
    get: (_, key) => {
      // By these Immutable.js tells its collections apart.
      if (typeof key === "string" && key.startsWith("@@__IMMUTABLE_")) return Reflect.get(known, key);
      return typeof key === "string" && Object.hasOwn(methods, key) ? methods[key] : doubts.giveUp();
    },
    has: () => doubts.giveUp(),
    ownKeys: () => doubts.giveUp(),
  });
  contents.set(link, made);
  return link;
}

export function isUncertain(link: object): boolean {
  return contents.has(link);
}

/** All that links to one receiver hold, if there is one among them that may hold more than is known; else null. */
export function joinedUncertain(links: readonly ImmutableMap<unknown, number>[]): unknown {
  const all = links.map((link) => contents.get(link));
  const uncertain = all.filter((one) => one !== undefined);
  if (uncertain.length === 0) return null;
  const known = ImmutableMap(
    links.flatMap((link, at) => [...((all[at]?.known ?? link) as ImmutableMap<unknown, number>)]),
  );
  const others = uncertain.some((one) => one.others === null)
    ? null
    : uncertain.flatMap((one) => one.others!);
  // Only what is not empty is joined.
  return linkOf(new Contents(known, others, uncertain[0].doubts, false));
}
