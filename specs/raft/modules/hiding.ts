/** Hides compacted entries from all rules and hooks, those of a variant included. See ../compacted.ts. */
import { isRecord } from "immutable";
import { hidden, isCompacted, revealed } from "../compacted.ts";
import { type AnyFeature, allReductions, feature, type ServerWith } from "../feature.ts";
import { isOfPaper, type Rules } from "../protocol.ts";
import type { Compaction } from "./compaction.ts";

type Me = ServerWith<Compaction>;

const isServer = (given: unknown): given is Me => isRecord(given) && given.has("discarded");

const isHidden = (given: unknown): boolean => isServer(given) && given.log.some(isCompacted);

function hide<T>(given: T): T {
  return isServer(given) && given.discarded > 0
    ? given.set("log", hidden(given.log, given.discarded))
    : given;
}

function reveal(result: unknown): unknown {
  if (Array.isArray(result)) return result.map(reveal);
  return isServer(result) ? result.set("log", revealed(result.log, result.discarded)) : result;
}

/** Wraps a function so that it cannot read the compacted entries of the servers among its arguments. */
function guarded<Given extends unknown[], Result>(
  run: (...given: Given) => Result,
): (...given: Given) => Result {
  return (...given) => {
    const result = run(...(given.map(hide) as Given));
    // If an argument is already hidden, the caller is another rule, which must not see the entries either.
    return given.some(isHidden) ? result : (reveal(result) as Result);
  };
}

function withGuardedHooks(one: AnyFeature): AnyFeature {
  const { marks, settles, committed } = one;
  return {
    ...one,
    ...(marks && { marks: guarded(marks) }),
    ...(committed && { committed: guarded(committed) }),
    ...(settles && {
      settles: guarded((me, change) => settles(me, { ...change, before: hide(change.before) })),
    }),
  };
}

const hiding = feature<{ rules: Pick<Rules, "readableLog"> }>({
  // The verdict names the features that keep reductions, and a variant has chosen only this switch.
  name: "compaction",
  simplifies: {
    "kept entries": false,
  },
  // `readableLog` hides the entries from the rules that get a log and no server.
  ownRules: () => ({ readableLog: (me) => me.log }),
  rules: (all) =>
    Object.fromEntries(
      Object.entries(all)
        // The paper's `timedOut` reads nothing. With any other, Availability assumes that there are timers.
        .filter(([name]) => name !== "timedOut" || !isOfPaper(all as unknown as Rules, name))
        .map(([name, rule]) => [name, typeof rule === "function" ? guarded(rule) : rule]),
    ),
  // A guarded rule fails, or returns the same result.
  keeps: allReductions(),
});

/** `features` must be all features of the cluster, because the rules of a later one would not be guarded. */
export const withHiddenEntries = (features: readonly AnyFeature[]): AnyFeature[] => [
  ...features.map(withGuardedHooks),
  hiding,
];
