/** The types of a log map. A map says which step of the spec each log event is, and which values it shows. */
import type { Map as ImmutableMap, Record as ImmutableRecord, Set as ImmutableSet, List } from "immutable";
import type { Spec, VariablesOf } from "../../spec/define-spec.ts";
import type { StandardFaultName } from "../../spec/faults/index.ts";
import type { ParameterValues } from "../../spec/parameters.ts";
import type { Cell, History, Network, PerNode, PerPair } from "../../spec/state/variables.ts";
import type { Id } from "../../spec/values/ids.ts";

/** A pattern for a value: plain data, possibly with fields omitted, or a predicate. Ids are given by name: `"n1"`. */
export type Shown<T> = unknown extends T ? unknown : ShownData<T> | ((value: T) => boolean);

type ShownData<T> = T extends Id
  ? string
  : T extends List<infer Item> | ImmutableSet<infer Item>
    ? ShownItems<Item>
    : T extends ImmutableMap<infer _Key, infer Item>
      ? ByName<Shown<Item>> | { readonly size?: Shown<number>; readonly has?: ByName<Shown<Item>> }
      : T extends ImmutableRecord<infer Fields extends object>
        ? ShownFields<Fields>
        : T extends object
          ? ShownFields<T>
          : T;

type ShownFields<T> = { readonly [Field in Exclude<keyof T, "equals" | "hashCode">]?: Shown<T[Field]> };
type ShownItems<T> = readonly Shown<T>[] | { readonly size?: Shown<number>; readonly has?: Shown<T> };
type ByName<T> = { readonly [name: string]: T };

type ShownVariable<V> =
  V extends PerNode<infer _Owner, infer T>
    ? ByName<Shown<T>>
    : V extends PerPair<infer _First, infer _Second, infer T>
      ? ByName<ByName<Shown<T>>>
      : V extends Cell<infer T> | History<infer T, infer _Event>
        ? Shown<T>
        : V extends Network<infer M>
          ? ByName<ByName<ShownItems<M>>>
          : never;

/** A pattern for a state of the spec `S`, by variable name. */
export type ShownState<S> =
  VariablesOf<S> extends object
    ? { readonly [Name in keyof VariablesOf<S>]?: ShownVariable<VariablesOf<S>[Name]> }
    : ByName<unknown>;

type MessageIn<V> = V extends Network<infer M> ? M : never;
type MessageOf<S> = VariablesOf<S> extends object ? MessageIn<VariablesOf<S>[keyof VariablesOf<S>]> : unknown;

/** An event that is a step of the spec. */
interface StepRule<S, Event> {
  readonly action: string;
  /** Patterns for some of the action's arguments, by name. */
  readonly arguments?: (event: Event) => ByName<unknown>;
  /** The message that the action receives. */
  readonly message?: (event: Event) => Shown<MessageOf<S>>;
  /** The messages that the step sends. */
  readonly sends?: (event: Event) => ShownItems<MessageOf<S>>;
  readonly before?: (event: Event) => ShownState<S>;
  readonly after?: (event: Event) => ShownState<S>;
}

/** An event that is not a step, and only reports some values of the state. */
interface StateRule<S, Event> {
  readonly state: (event: Event) => ShownState<S>;
}

/** Says what one kind of event in a log means: a step of the spec, or some values of its state. */
export type EventRule<S, Event> = StepRule<S, Event> | StateRule<S, Event>;

/** Says how `dscheck conform` reads the events of a system's log. */
export interface LogMap<S, Event> {
  /** Parameters and faults of the spec for these logs. The command line overrides them. */
  readonly parameters?: (S extends Spec<infer P, unknown> ? Partial<ParameterValues<P>> : ByName<unknown>) & {
    readonly [Fault in StandardFaultName]?: number;
  };
  /** Returns the key of `events` for a line. */
  readonly kind: (event: Event) => string;
  /** The rule for each kind of event. If there is a list of rules, at least one must match. */
  readonly events: ByName<EventRule<S, Event> | readonly EventRule<S, Event>[] | "ignore">;
  /** The actions that may happen without a log line. By default, all actions that no rule names. */
  readonly unseen?: readonly string[];
  /** For `--merge`: returns the machine that wrote a line. By default each file is one machine. */
  readonly machine?: (event: Event) => string | number;
  /** Returns the time of a line, on the clock of its machine. */
  readonly time?: (event: Event) => number;
}

/** Defines a log map, to be used as the file's default export: `defineMap<typeof spec, Event>({ ... })`. */
export function defineMap<S = unknown, Event = ByName<unknown>>(
  map: LogMap<NoInfer<S>, NoInfer<Event>>,
): LogMap<S, Event> {
  return map;
}
