/**
 * Finds the actions that range over the members of a split collection. The search runs such an action for each member, as
 * it does a delivery for each message, so that a run does not depend on the other members.
 */
import { is } from "immutable";
import type { ActionDefinition } from "../../spec/definitions.ts";
import { RuleError } from "../../spec/errors.ts";
import type { State } from "../../spec/state.ts";
import { Unordered } from "../../spec/unordered.ts";
import { productOf } from "../instances.ts";
import { supposedRange } from "../run-spec.ts";
import { ByMember } from "./by-member.ts";
import { unchanged } from "./collection-view.ts";
import { type Selection, selecting, selectionIn } from "./selection.ts";
import type { Entry, PartReader, Split } from "./split.ts";

/** An action that would have more instances, one for each bucket and binding, goes through the whole collection. */
const INSTANCES_MAX = 20_000;

/**
 * Returns the action with `members` if its one computed range selects from a collection; else the action itself.
 * `remembersCalls`: a function that filters may know of the members that it was called with before.
 */
export function forEachMember(
  action: ActionDefinition,
  splits: ReadonlyMap<number, Split>,
  remembersCalls: boolean,
): ActionDefinition {
  if (action.computed.length !== 1) return action;
  const { values } = action.computed[0]!;
  const [of, ...others] = productOf(action.bindings).map((bound) => {
    const tests: unknown[] = [];
    const selected = selectionOf(
      action.name,
      (state) => selecting(null, null, () => values(state, bound), tests),
      splits,
    );
    if (selected === null || tests.length === 0) return selected?.of;
    return !remembersCalls && isBareChain(values, tests) ? selected.of : null;
  });
  if (!(of instanceof ByMember) || others.some((other) => other !== of)) return action;
  const buckets = of.kinds.reduce((count, { locationCount }) => count + locationCount, 0);
  if (buckets * (1 + others.length) > INSTANCES_MAX) return action;
  return {
    ...action,
    members: {
      buckets: of.kinds,
      range(state, bound, member, isWhole) {
        const entry = member as Entry;
        if (isWhole) return Unordered.itemsOf(values(state, bound)).filter((one) => is(one, entry.key));
        const selected = keysIn(
          selecting(of, entry, () => values(state, bound)),
          entry,
        );
        if (selected?.of !== of)
          throw new RuleError("has a range that is not always over the same collection");
        return selected.entry === null ? [] : [entry.key];
      },
    },
  };
}

/** `(s, { i }) => s.get(world).messages.filter(f).keySeq()`, without blanks. */
const BARE_CHAIN =
  /^(?:[\w$]+|\([\w$,:{}]*\))=>\(?[\w$.]+\([\w$.,"]*\)(?:\.[\w$]+)*(?:\.filter(?:Not)?\([\w$]+\)|\.keySeq\(\))+\)?$/;

/** esbuild prints each comment that it keeps on lines of its own, and may put the expression behind it in parentheses. */
const COMMENT = /^ *(?:\/\/.*|\/\*(?:(?!\*\/)[\s\S])*\*\/)/gm;

/**
 * Whether a range is a chain of filters and nothing else. It then has no variable of its own in which a filter could keep
 * something from one member for the next.
 */
function isBareChain(range: unknown, tests: readonly unknown[]): boolean {
  const arrows = tests.map(String).filter((test) => !test.startsWith("function"));
  const text = arrows
    .reduce((left, test) => left.replace(test, "f"), String(range))
    .replaceAll(COMMENT, "")
    .replaceAll(/\s/g, "");
  return BARE_CHAIN.test(text) && text.match(/\.filter(?:Not)?\(/g)?.length === tests.length;
}

/** Returns the selection that a range has returned, if going through it gives keys; else null. */
function keysIn(range: unknown, entry: Entry | null): Selection | null {
  const selected = selectionIn(range);
  if (selected !== undefined) return selected.isKeys || !selected.of.isMap ? selected : null;
  const of = unchanged(range);
  return of === null || of.isMap ? null : { of, entry, isKeys: false };
}

/** Returns what a range selects before it has read anything, and so in every state; or null. */
function selectionOf(
  action: string,
  range: (state: State) => unknown,
  splits: ReadonlyMap<number, Split>,
): Selection | null {
  const refuse = (): never => {
    throw new RuleError("reads the state");
  };
  const reader: PartReader = {
    isReversed: false,
    part: refuse,
    entry: refuse,
    size: refuse,
    entries: refuse,
    assertOpen: refuse,
  };
  const partAt = (at: number): unknown => splits.get(at)?.view(reader) ?? refuse();
  return supposedRange(action, partAt, (state) => keysIn(range(state), null));
}
