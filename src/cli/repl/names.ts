/**
 * Defines the names that a repl expression can use. Both `server[n1].role`, as traces print it, and
 * `s.get(server, n1).role`, as the spec writes it, are valid.
 *
 * | name | value |
 * |---|---|
 * | a cell, history or budget | its value in the state |
 * | a variable with owners | a Map by owner that also supports `server[n1]` and, for pairs, `nextIndex[n1][n2]` |
 * | a network | the List of its messages; `net[n2]` lists the messages to n2 |
 * | `n1` | the id |
 * | `node`, `nodes` | the id set, under its name and its plural |
 * | `s`, `p` | the read-only state that properties get; the parameters |
 * | `ElectionSafety` | whether the invariant holds, or the goal is reached |
 */
import { Map as ImmutableMap, List } from "immutable";
import type { Model } from "../../spec/model/model.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import type { State, StateView } from "../../spec/state/state.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { Cell, Network, PerNode, PerPair } from "../../spec/state/variables.ts";
import { type Id, isId, membersOf, nameOfId } from "../../spec/values/ids.ts";
import type { QueryContext } from "../../viewer/explore/session.ts";

export type NameEvaluator = (asked: QueryContext) => unknown;

/** Returns the names that expressions can use. If names clash, a variable wins over an id, and an id over the rest. */
export function namesOf(
  model: Model,
  parameters: Readonly<Record<string, ParameterValue>>,
): ReadonlyMap<string, NameEvaluator> {
  const names = new Map<string, NameEvaluator>();
  const name = (text: string, meaning: NameEvaluator): void => {
    if (!names.has(text)) names.set(text, meaning);
  };
  for (const variable of model.variables)
    if (!model.monitors.has(variable)) name(variable.name, ({ state }) => partsOf(variable, state));
  for (const set of model.idSets) for (const id of membersOf(set)) name(nameOfId(id), () => id);
  name("s", ({ state }) => stateFor(state));
  name("p", () => parameters);
  for (const set of model.idSets) name(set.name, () => set);
  for (const set of model.idSets) name(`${set.name}s`, () => set);
  for (const property of model.properties)
    name(property.name, ({ isTrue }) => {
      if (property.kind !== "step") return isTrue(property);
      throw new Error(
        `${property.name} is a step property and cannot be evaluated in a single state; the repl reports any step that violates it`,
      );
    });
  return names;
}

/** Maps the value of a per-node or network variable back to the variable, for `s.get(server, n1)` and the like. */
const variablesByValue = new WeakMap<object, StateVariable>();

function partsOf(kind: StateVariable, state: StateView): unknown {
  switch (kind.role) {
    case "cell":
    case "history":
      return state.get({ kind } as Cell<unknown>);
    case "budget":
      return state.left({ kind, limit: kind.limit });
    default: {
      const made = kind.role === "perNode" ? byOwner(kind, state, []) : messagesOn(kind, state);
      variablesByValue.set(made, kind);
      return made;
    }
  }
}

/** Returns a Map by owner, nested if the variable has two owners. `given` holds the keys of the enclosing Maps. */
function byOwner(kind: StateVariable, state: StateView, given: readonly Id[]): object {
  const entries = membersOf(kind.owners[given.length]).map((id): [Id, unknown] => {
    const owners = [...given, id];
    if (owners.length < kind.owners.length) return [id, byOwner(kind, state, owners)];
    const [first, second] = owners as [Id, Id?];
    return second === undefined
      ? [id, state.get({ kind } as PerNode<Id, unknown>, first)]
      : [id, state.get({ kind } as PerPair<Id, Id, unknown>, first, second)];
  });
  return withOwners(ImmutableMap(entries), entries);
}

function messagesOn(kind: StateVariable, state: StateView): object {
  const network = { kind } as Network<{ to: Id; from?: Id }>;
  const sentTo = (to: Id): unknown[] =>
    kind.role === "channel"
      ? membersOf(kind.owners[0]).flatMap((from) => [...state.channel(network, from, to)])
      : [...state.mailbox(network, to)].flatMap(([message, copies]) => Array(copies).fill(message));
  const entries = membersOf(kind.owners[1]).map((to) => [to, List(sentTo(to))] as const);
  const all = List(entries.flatMap(([, messages]) => [...messages]));
  const to = new Map<unknown, unknown>(entries);
  const get = (at: unknown): unknown => (isId(at) ? to.get(at) : all.get(at as number));
  return Object.defineProperty(withOwners(all, entries), "get", { value: get });
}

/** Returns `all` with one extra property for each owner, so that `server[n1]` works. */
function withOwners(all: object, entries: readonly (readonly [Id, unknown])[]): object {
  const properties = Object.fromEntries(entries.map(([id, value]) => [nameOfId(id), { value }]));
  return Object.create(all, properties);
}

/** The methods of a state that only actions may call. */
const CHANGING = [
  "set",
  "update",
  "apply",
  "sync",
  "send",
  "sendOnce",
  "sendIfNew",
  "discard",
  "clear",
  "disconnect",
  "spend",
  "record",
] as const satisfies readonly (keyof State)[];

/**
 * Returns the read-only `s` of repl expressions. In an expression, the name of a cell already evaluates to the cell's
 * value, so `s.get(cell)` just returns its argument.
 */
function stateFor(state: StateView): object {
  const variableOf = (method: string, variable: unknown): StateVariable => {
    const kind = variablesByValue.get(variable as object);
    if (kind !== undefined) return kind;
    throw new Error(`the first argument of s.${method}() must be a variable of the spec`);
  };
  const refuse = (): never => {
    throw new Error("an expression cannot change the state; take a step instead");
  };
  return {
    ...Object.fromEntries(CHANGING.map((method) => [method, refuse])),
    get: (variable: unknown, ...owners: readonly Id[]): unknown =>
      owners.length === 0
        ? variable
        : state.get({ kind: variableOf("get", variable) } as PerNode<Id, unknown>, ...(owners as [Id])),
    left: (budget: unknown): unknown => budget,
    mailbox: (network: unknown, to: Id, from?: Id): unknown =>
      state.mailbox({ kind: variableOf("mailbox", network) } as Network<{ to: Id; from?: Id }>, to, from),
    channel: (network: unknown, from: Id, to: Id): unknown =>
      state.channel({ kind: variableOf("channel", network) } as Network<{ to: Id; from?: Id }>, from, to),
  };
}
