/** Validates a log map against a model, and turns events into claims about steps and states. Does not check types. */

import { type Instance, instancesOf } from "../../engine/evaluation/instances.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import { messageOf } from "../../spec/errors.ts";
import type { ActionDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { type Id, isId, membersOf, nameOfId } from "../../spec/values/ids.ts";
import { show } from "../../spec/values/show.ts";
import { isPlainObject } from "../../spec/values/value.ts";
import type { LogMap } from "./map.ts";
import { checkPattern, fits, MapError } from "./pattern.ts";
import type { LogPlace } from "./result.ts";

export type AnyMap = LogMap<unknown, unknown>;
export type Fields = Readonly<Record<string, unknown>>;

/** A pattern that a log line gives for the value in one slot of the state. */
export interface ShownPart {
  readonly kind: StateVariable;
  readonly slot: number;
  readonly pattern: unknown;
}

/** The claim of a log line about a step or a state, according to one rule of the log map. */
export interface LogClaim {
  /** Null if the line only shows a state. The patterns for that state are then in `before`. */
  readonly action: ActionDefinition | null;
  /** The instances of the action that match `argument`. */
  readonly instances: readonly Instance[];
  /** The pattern for the action's named arguments. If the action receives a message, the pattern for that message. */
  readonly argument: unknown;
  /** The pattern for the sent messages; null if the line does not show them. */
  readonly sends: unknown;
  readonly before: readonly ShownPart[];
  readonly after: readonly ShownPart[];
}

/** A log line, other than one that the log map says to ignore. */
export interface ClaimingLine extends LogPlace {
  readonly text: string;
  readonly kind: string;
  readonly time: number | null;
  /** One claim for each rule of the line's event. The line matches if at least one claim is true. */
  readonly claims: readonly LogClaim[];
}

interface Rule extends Pick<LogClaim, "action" | "instances"> {
  readonly functions: Fields;
}

/** Validates the shape of a map, as far as that is possible without a model. */
export function asMap(given: unknown): AnyMap {
  if (!isPlainObject(given) || given.kind === undefined || !isPlainObject(given.events))
    throw new MapError('the file exports no log map; write "export default defineMap({ kind, events })"');
  checkNames("unknown map field", given, ["parameters", "kind", "events", "unseen", "machine", "time"]);
  for (const name of ["kind", "machine", "time"]) if (name in given) checkFunction(given[name], name);
  if ("unseen" in given && !Array.isArray(given.unseen))
    throw new MapError('the field "unseen" must be an array of action names');
  if ("parameters" in given && !isPlainObject(given.parameters))
    throw new MapError('the field "parameters" must be an object, such as { nodes: 3 }');
  return given as unknown as AnyMap;
}

export interface EventReader {
  /** The actions that some rule of the map names. */
  readonly logged: readonly ActionDefinition[];
  /** The actions that may happen without a log line. */
  readonly unseen: readonly ActionDefinition[];
  /** Returns the claims of an event, or null if the map ignores the event. */
  read(event: unknown): Pick<ClaimingLine, "kind" | "time" | "claims"> | null;
  /** Returns the machine that logged an event, or null if the map has no `machine` function. */
  machineOf(event: unknown): string | null;
}

export function eventReader({ actions, variables }: Model, map: AnyMap): EventReader {
  /** The rules for each event kind. The list is empty for events that the log map ignores. */
  const rulesByKind = new Map(
    Object.entries(map.events).map(([kind, given]) => [kind, rulesOf(given, kind)]),
  );
  const named = new Set([...rulesByKind.values()].flat().map(({ action }) => action));
  const listed = map.unseen?.map((name) => actionNamed(name, "unseen"));
  const logged = actions.filter((action) => named.has(action));
  const unseen = actions.filter((action) => listed?.includes(action) ?? !named.has(action));
  return { logged, unseen, read, machineOf };

  function read(event: unknown): Pick<ClaimingLine, "kind" | "time" | "claims"> | null {
    const kind = called(map.kind, event, "kind");
    if (typeof kind !== "string")
      throw new MapError(`the map's kind() returned ${show(kind)}; expected a key of "events"`);
    const rules = rulesByKind.get(kind);
    if (rules === undefined)
      throw new MapError(
        `the map's "events" has no rule and no "ignore" entry for the event ${JSON.stringify(kind)}${didYouMean(kind.slice(0, 100), [...rulesByKind.keys()])}`,
      );
    if (rules.length === 0) return null;
    const claims = rules.map((rule) => claimOf(rule, event, `events.${kind}`));
    return { kind, time: timeOf(event), claims };
  }

  function machineOf(event: unknown): string | null {
    if (map.machine === undefined) return null;
    const machine = called(map.machine, event, "machine");
    if (typeof machine === "string" || Number.isSafeInteger(machine)) return String(machine);
    throw new MapError(`the map's machine() returned ${show(machine)}; expected a string or a whole number`);
  }

  function timeOf(event: unknown): number | null {
    if (map.time === undefined) return null;
    const time = called(map.time, event, "time");
    if (Number.isFinite(time)) return time as number;
    throw new MapError(`the map's time() returned ${show(time)}; expected a number`);
  }

  function actionNamed(name: unknown, where: string): ActionDefinition {
    const action = actions.find((one) => one.name === name);
    if (action !== undefined) return action;
    const hint = didYouMean(String(name), namesOf(actions));
    throw new MapError(`${where}: with these options, the spec has no action ${String(name)}${hint}`);
  }

  function rulesOf(given: unknown, kind: string): Rule[] {
    if (Array.isArray(given) && given.length === 0)
      throw new MapError(`events.${kind} has no rule; add one, or write "ignore" to skip these log lines`);
    return given === "ignore" ? [] : [given].flat().map((rule) => ruleOf(rule, `events.${kind}`));
  }

  function ruleOf(given: unknown, where: string): Rule {
    if (!isPlainObject(given) || !("action" in given || "state" in given))
      throw new MapError(
        `${where} is not a valid rule; write { action: "Name" }, { state: (event) => ... } or "ignore"`,
      );
    const { action: name, ...functions } = given;
    const action = "action" in given ? actionNamed(name, where) : null;
    const known =
      action === null
        ? ["state"]
        : [action.receive === null ? "arguments" : "message", "sends", "before", "after"];
    checkNames(`${where}: the rule for ${action?.name ?? "a state"} has an unknown field`, functions, known);
    for (const [field, one] of Object.entries(functions)) checkFunction(one, `${where}.${field}`);
    return { action, instances: action === null ? [] : instancesOf([action]), functions };
  }

  function claimOf({ action, instances, functions }: Rule, event: unknown, where: string): LogClaim {
    const shown = (field: string): unknown => {
      if (functions[field] === undefined) return {};
      const pattern = called(functions[field], event, `${where}.${field}`);
      checkPattern(pattern, `${where}.${field}`);
      if (pattern === null) throw new MapError(`${where}.${field} returned null; use {} to match anything`);
      return pattern;
    };
    const parts = (field: string): ShownPart[] => partsOf(shown(field), `${where}.${field}`);
    if (action === null)
      return { action, instances, argument: {}, sends: null, before: parts("state"), after: [] };
    const argument = shown(action.receive === null ? "arguments" : "message");
    return {
      action,
      instances: instancesFor(action, instances, argument, where),
      argument,
      sends: "sends" in functions ? shown("sends") : null,
      before: parts("before"),
      after: parts("after"),
    };
  }

  function partsOf(state: unknown, where: string): ShownPart[] {
    if (!isPlainObject(state)) throw new MapError(`${where} must return an object: { variable: value }`);
    return Object.entries(state).flatMap(([name, pattern]) => {
      const variable = variables.find((one) => one.name === name);
      if (variable === undefined)
        throw new MapError(
          `${where}: the spec has no variable ${name}${didYouMean(name, namesOf(variables))}`,
        );
      if (variable.role === "budget")
        throw new MapError(`${where}: ${name} is a budget; a log map cannot match budgets, so omit it`);
      return ownedParts(variable, [], pattern, `${where}.${name}`);
    });
  }
}

function ownedParts(
  kind: StateVariable,
  owners: readonly Id[],
  pattern: unknown,
  where: string,
): ShownPart[] {
  const set = kind.owners[owners.length];
  if (set === undefined) return [{ kind, slot: kind.locate(owners), pattern }];
  const members = membersOf(set);
  if (!isPlainObject(pattern))
    throw new MapError(`${where} needs one value per ${set.name}; write { ${nameOfId(members[0])}: value }`);
  return Object.entries(pattern).flatMap(([name, part]) => {
    const owner = members.find((id) => nameOfId(id) === name);
    if (owner === undefined) throw unknownId(name, members, where);
    return ownedParts(kind, [...owners, owner], part, `${where}.${name}`);
  });
}

function instancesFor(
  action: ActionDefinition,
  all: readonly Instance[],
  argument: unknown,
  where: string,
): readonly Instance[] {
  const { receive, bindings, computed } = action;
  if (receive !== null && typeof argument === "function") return all;
  if (!isPlainObject(argument))
    throw new MapError(
      `${where}.${receive === null ? "arguments" : "message"} must return an object: { name: value }`,
    );
  if (receive === null)
    checkNames(`${where}: ${action.name} has no argument`, argument, namesOf([...bindings, ...computed]));
  let left = all;
  for (const { name, values } of bindings) {
    if (!Object.hasOwn(argument, name)) continue;
    const pattern = argument[name];
    const fitting = values.filter((value) => fits(pattern, value));
    // A receive has one instance for each link, but a message's `from` need not be a node of the network. So do not
    // filter the instances by `from` if its pattern is a predicate or matches no node.
    if (receive !== null && name === "from" && (fitting.length === 0 || typeof pattern === "function"))
      continue;
    if (fitting.length === 0 && typeof pattern !== "function" && values.length > 0 && values.every(isId))
      throw unknownId(pattern, values, `${where}: ${name}`);
    left = left.filter(({ bound }) => fitting.includes(bound[name]));
  }
  return left;
}

export function namesOf(all: readonly { readonly name: string }[]): string[] {
  return all.map(({ name }) => name);
}

function unknownId(name: unknown, ids: readonly Id[], where: string): MapError {
  return new MapError(
    `${where}: unknown id ${JSON.stringify(name)}; use one of ${ids.map(nameOfId).join(", ")}, or raise the parameter that sets the number of ids`,
  );
}

function called(fn: unknown, event: unknown, name: string): unknown {
  try {
    return (fn as (event: unknown) => unknown)(event);
  } catch (cause) {
    throw new MapError(`the map's ${name}() threw: ${messageOf(cause)}`, { cause });
  }
}

function checkFunction(given: unknown, name: string): void {
  if (typeof given !== "function") throw new MapError(`${name} must be a function: (event) => ...`);
}

function checkNames(start: string, given: Fields, known: readonly string[]): void {
  for (const name of Object.keys(given))
    if (!known.includes(name)) throw new MapError(`${start} ${name}${didYouMean(name, known)}`);
}
