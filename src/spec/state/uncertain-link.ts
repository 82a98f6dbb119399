/**
 * A stand-in for a link that may hold extra messages besides the known ones. The audit gives it to an action, to test
 * whether the action can detect ignored messages (guard/audit/ignored-looks.ts). A query such as `some` is answered
 * directly if the extra messages cannot affect it. If both true and false are possible, `decide` chooses, and the audit
 * evaluates the action with each answer. Unsupported queries call `giveUp`.
 */
import { type Collection, Map as ImmutableMap, isList, type List } from "immutable";

type Messages = ImmutableMap<unknown, number> | List<unknown>;
type Test = (first: unknown, second: unknown) => unknown;

export interface Doubts {
  /** Chooses an answer. `because` is the message on which the answer depends, or null if that is unknown. */
  readonly decide: (because: unknown) => boolean;
  /** Ends the evaluation by throwing. */
  readonly giveUp: () => never;
}

/** The count or queue position of an extra message is unknown, so a test on it is tried with each of these numbers. */
const COUNTS = [1, 2, 3];

const contents = new WeakMap<object, Contents>();

class Contents {
  readonly known: Messages;
  /** The extra messages that the link may hold besides `known`; null if it may hold any. */
  readonly others: readonly unknown[] | null;
  readonly doubts: Doubts;
  #isEmpty: boolean | null;

  constructor(known: Messages, others: Contents["others"], doubts: Doubts, isEmpty: boolean | null = null) {
    this.known = known;
    this.others = others;
    this.doubts = doubts;
    this.#isEmpty = isEmpty;
  }

  /** Returns whether the link is empty. The answer is cached, so that repeated queries are consistent. */
  isEmpty(): boolean {
    this.#isEmpty ??= this.known.isEmpty() && !this.#isPossible(() => true);
    return this.#isEmpty;
  }

  /** Returns whether the link holds an extra message that passes `test`. If that is possible, `decide` chooses. */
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
    if (isList(this.known))
      return this.known.includes(message) || this.#isPossible((other) => isSame(other, message));
    return this.known.has(message) || this.#isPossible((_, other) => isSame(other, message));
  }

  /** Returns the count of a message. Gives up if the link may hold extra copies of that message. */
  get(message: unknown): unknown {
    const { known, others, doubts } = this;
    if (isList(known) || others === null || others.some((other) => isSame(other, message))) doubts.giveUp();
    return (known as ImmutableMap<unknown, number>).get(message);
  }

  with(known: Messages): unknown {
    return linkOf(new Contents(known, this.others, this.doubts));
  }
}

function isSame(one: unknown, other: unknown): boolean {
  return ImmutableMap([[one, 0]]).has(other);
}

/** Returns a link that holds `known`, and perhaps some of `others`. If `others` is null, it may hold any message. */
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
          // State.mailbox calls `countBy(...).toMap()` to count the messages in a queue. Only that call is supported.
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
      // Immutable.js detects the type of a collection by these keys.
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

/** Merges the links to one receiver into an uncertain link. Returns null if none of them is uncertain. */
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
  // The caller passes only links that are not empty.
  return linkOf(new Contents(known, others, uncertain[0].doubts, false));
}
