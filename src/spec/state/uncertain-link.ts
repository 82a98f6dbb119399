/**
 * A stand-in for a link that may hold extra messages besides the known ones. The audit gives it to an action, to test
 * whether the action can detect ignored messages (sanitizer/audit/ignored-looks.ts). A query such as `some` is answered
 * directly if the extra messages cannot affect it. If both true and false are possible, `decide` chooses, and the audit
 * evaluates the action with each answer. Unsupported queries call `giveUp`.
 */
import { Map as ImmutableMap, isList, type List } from "immutable";

type Messages = ImmutableMap<unknown, number> | List<unknown>;
type Test = (first: unknown, second: unknown) => unknown;

export interface Chooser {
  /** Chooses an answer. `because` is the message on which the answer depends, or null if that is unknown. */
  readonly decide: (because: unknown) => boolean;
  /** Ends the evaluation by throwing. */
  readonly giveUp: () => never;
}

/** The count or queue position of an extra message is unknown, so a test on it is tried with each of these numbers. */
const COUNTS = [1, 2, 3];

interface Contents {
  readonly known: Messages;
  readonly others: readonly unknown[] | null;
  readonly chooser: Chooser;
}

const contents = new WeakMap<object, Contents>();

function isSame(one: unknown, other: unknown): boolean {
  return ImmutableMap([[one, 0]]).has(other);
}

/**
 * Returns a link that holds `known`, and perhaps some of `others`. If `others` is null, it may hold any message.
 * `wasEmpty` is an earlier answer to `isEmpty()`, if there is one.
 */
export function uncertainLink(
  known: Messages,
  others: Contents["others"],
  chooser: Chooser,
  wasEmpty: boolean | null = null,
): unknown {
  const queue = isList(known) ? known : null;
  const map = known as ImmutableMap<unknown, number>;
  const passes = (message: unknown, test: Test): boolean =>
    COUNTS.some((count) => Boolean(queue === null ? test(count, message) : test(message, count)));
  /** Returns whether the link holds an extra message that passes `test`. If that is possible, `decide` chooses. */
  const isPossible = (test: Test): boolean => {
    if (others === null) return chooser.decide(null);
    const passing = others.find((message) => passes(message, test));
    return passing !== undefined && chooser.decide(passing);
  };
  // The answer is cached, so that repeated queries are consistent.
  let empty = wasEmpty;
  const isEmpty = (): boolean => {
    empty ??= known.isEmpty() && !isPossible(() => true);
    return empty;
  };
  const some = (test: Test): boolean => map.some(test as never) || isPossible(test);
  const filter = (test: Test): unknown =>
    uncertainLink(map.filter(test), others?.filter((message) => passes(message, test)) ?? null, chooser);
  const includes = (message: unknown) =>
    known.includes(message as never) || isPossible((other) => isSame(other, message));
  const methods: Readonly<Record<string, unknown>> = {
    isEmpty,
    some,
    every: (test: Test) => !some((...given) => !test(...given)),
    filter,
    filterNot: (test: Test) => filter((...given) => !test(...given)),
    ...(queue !== null
      ? {
          includes,
          contains: includes,
          // State.mailbox calls `countBy(...).toMap()` to count the messages in a queue. Only that call is supported.
          countBy: (of: (message: unknown) => unknown) => ({
            toMap: () => uncertainLink(queue.countBy(of).toMap(), others, chooser, isEmpty()),
          }),
        }
      : {
          has: (message: unknown) => map.has(message) || isPossible((_, other) => isSame(other, message)),
          // The count is unknown if the link may hold extra copies of the message.
          get: (message: unknown) =>
            others === null || others.some((other) => isSame(other, message))
              ? chooser.giveUp()
              : map.get(message),
          delete: (message: unknown) => uncertainLink(map.delete(message), others, chooser),
          set: (message: unknown, count: number) => uncertainLink(map.set(message, count), others, chooser),
        }),
  };
  const link = new Proxy(Object.create(null) as object, {
    get: (_, key) => {
      // Immutable.js detects the type of a collection by these keys.
      if (typeof key === "string" && key.startsWith("@@__IMMUTABLE_")) return Reflect.get(known, key);
      return typeof key === "string" && Object.hasOwn(methods, key) ? methods[key] : chooser.giveUp();
    },
    has: () => chooser.giveUp(),
    ownKeys: () => chooser.giveUp(),
  });
  contents.set(link, { known, others, chooser });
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
  return uncertainLink(known, others, uncertain[0].chooser, false);
}
