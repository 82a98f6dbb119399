/** The types of a spec's values as plain data; see plain-data.ts. A spec has them if its `model` returns its variables. */
import type { Map as ImmutableMap, Record as ImmutableRecord, Set as ImmutableSet, List } from "immutable";
import type { VariablesOf } from "../../spec/define-spec.ts";
import type { Budget, Cell, History, Network, PerNode, PerPair } from "../../spec/state/variables.ts";
import type { Id } from "../../spec/values/ids.ts";

export type Named<T> = { [name: string]: T };

/** The fields of a Record or a value object, without its methods. */
type FieldsOf<T> = Exclude<
  keyof T,
  T extends { toObject(): unknown } ? keyof ImmutableRecord<object> : "equals" | "hashCode"
>;

type Plain<T> = unknown extends T
  ? unknown
  : T extends Id
    ? string
    : T extends List<infer Item> | ImmutableSet<infer Item>
      ? Plain<Item>[]
      : T extends ImmutableMap<infer _Key, infer Item>
        ? Named<Plain<Item>>
        : T extends object
          ? PlainFields<T>
          : T;

type PlainFields<T> = { -readonly [Field in keyof T as Field & FieldsOf<T>]: Plain<T[Field]> };

/** The value of a variable, with the spec's own types inside. */
type ValueOf<V> =
  V extends PerNode<infer Owner, infer T>
    ? ImmutableMap<Owner, T>
    : V extends PerPair<infer First, infer Second, infer T>
      ? ImmutableMap<First, ImmutableMap<Second, T>>
      : V extends Cell<infer T> | History<infer T, infer _Event>
        ? T
        : V extends Budget
          ? number
          : V extends Network<infer M>
            ? List<M>
            : unknown;

/** A budget has all required fields of a network. */
type MessageIn<V> = V extends Budget ? never : V extends Network<infer M> ? M : never;

type MessageOf<S> = VariablesOf<S> extends object ? MessageIn<VariablesOf<S>[keyof VariablesOf<S>]> : unknown;

/** A state of the spec `S` as plain data, by the names of its variables. */
export type PlainState<S = unknown> =
  VariablesOf<S> extends object
    ? { [Name in keyof VariablesOf<S>]: Plain<ValueOf<VariablesOf<S>[Name]>> }
    : Named<unknown>;

export type PlainMessage<S> = unknown extends MessageOf<S> ? Named<unknown> : Plain<MessageOf<S>>;

/** A value of the user's code that can equal a `T` of the spec. The outermost record may lack fields. */
type Read<T> = unknown extends T
  ? unknown
  : T extends Id
    ? string
    : T extends List<infer Item> | ImmutableSet<infer Item>
      ? Iterable<Read<Item>>
      : T extends ImmutableMap<infer _Key, infer Item>
        ? Readonly<Named<Read<Item>>> | ReadonlyMap<unknown, Read<Item>>
        : T extends object
          ? ReadFields<T>
          : T;

type ReadFields<T> = { readonly [Field in FieldsOf<T>]?: Read<T[Field]> };

export type ReadMessage<S> = unknown extends MessageOf<S> ? object : Read<MessageOf<S>>;

/** Some variables of the spec `S`, as the user's code has them. */
export type ReadState<S> =
  VariablesOf<S> extends object
    ? { readonly [Name in keyof VariablesOf<S>]?: Read<ValueOf<VariablesOf<S>[Name]>> }
    : object;
