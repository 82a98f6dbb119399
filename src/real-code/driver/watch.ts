/**
 * Implements `watch`: rules that follow the steps of a library's nodes. One history holds the last warning of each rule,
 * and the rules' memory in a hidden field. So a trace shows only the warnings, and a walk evaluates a rule's property
 * only after a warning.
 */
import { List } from "immutable";
import { RuleError, SpecError } from "../../spec/errors.ts";
import { checkOptions } from "../../spec/model/declared.ts";
import type { LibraryMessage, NodeStep, WatchedStep, WatchOptions } from "../../spec/model/implementation.ts";
import type { Model } from "../../spec/model/model.ts";
import type { StateView } from "../../spec/state/state.ts";
import type { History } from "../../spec/state/variables.ts";
import type { Id } from "../../spec/values/ids.ts";
import { HIDDEN, unfinishedValue, value } from "../../spec/values/value.ts";
import { stateValue } from "./state-values.ts";

type Step = WatchedStep<Id, object, object>;
type WatchedValues = Readonly<Record<string, unknown>>;
/** A step as a state value, which cannot hold arrays. */
type Event = Omit<Step, "sent" | "outputs"> & {
  readonly sent: List<LibraryMessage>;
  readonly outputs: List<object>;
};
export type WatchHistory = History<WatchedValues, Event>;
export type AnyWatchOptions = WatchOptions<Step, string, unknown>;

export function watchEvent(
  { node, before, after, outputs }: NodeStep<Id, object, object>,
  command: string,
  received: LibraryMessage | null,
  sent: readonly LibraryMessage[],
): Event {
  const { input = null, argument = null } = received === null ? JSON.parse(command) : {};
  // A spread would make this several times slower.
  return {
    node,
    before,
    after,
    input,
    argument: stateValue(argument),
    received,
    sent: List(sent),
    outputs: List(outputs),
  };
}

export function declareWatch(m: Model, options: AnyWatchOptions): WatchHistory {
  checkOptions("watch()", options, ["rules", "memory", "step"]);
  const rules = Object.keys(options?.rules ?? {});
  if (rules.length === 0 || typeof options.step !== "function")
    throw new SpecError('watch() requires the options "rules", with at least one rule, and "step"');
  const quiet: WatchedValues = Object.fromEntries(rules.map((rule) => [rule, null]));
  const initial = value<WatchedValues>({ ...quiet, [HIDDEN]: options.memory ?? null });
  const history = m.history<WatchedValues, Event>("warnings", initial, (old, event) => {
    const step = { ...event, sent: event.sent.toArray(), outputs: event.outputs.toArray() };
    const next = Object.assign(unfinishedValue(), old);
    const memory = options.step(old[HIDDEN], step, (rule, text) => {
      if (!rules.includes(rule)) throw new RuleError(`warns of ${rule}, which is not in the option "rules"`);
      next[rule] = text;
    });
    next[HIDDEN] = memory ?? null;
    return Object.freeze(next);
  });
  for (const rule of rules) {
    const textIn = (s: StateView): unknown => s.get(history)[rule];
    m.stepProperty(rule, (s, next) => textIn(s) === textIn(next), { meaning: options.rules[rule] });
    const explain = (_: StateView, next: StateView): string => String(textIn(next));
    Object.assign(m.properties.at(-1)!, { explain, isWarning: true });
  }
  return history;
}
