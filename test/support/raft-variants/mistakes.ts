/** The two parts of a generated Raft rule: a wrong result, and the test of a server's field that selects it. */
import { value } from "dscheck";
import { isCollection, isList, isMap, isRecord, isSet } from "immutable";
import { Server, type ServerRecord } from "../../../specs/raft/server.ts";

export const isServer = (given: unknown): given is ServerRecord =>
  isRecord(given) && given.has("currentTerm");

export interface Mistake {
  readonly name: string;
  /** Returns the wrong result, given the right one and the rule's arguments. */
  apply(right: unknown, given: readonly unknown[]): unknown;
  /** True if only the variant without a condition is generated. */
  readonly isPlain?: boolean;
}

const mistake = <T>(name: string, apply: (right: T, given: readonly unknown[]) => unknown): Mistake => ({
  name,
  apply,
});

interface Filterable {
  filter(test: () => boolean): unknown;
}

/** Returns the mistakes for a rule with a result like this one. Throws for a new type, so that no rule is skipped. */
export function mistakesFor(result: unknown): Mistake[] {
  if (typeof result === "boolean") return [mistake("true", () => true), mistake("false", () => false)];
  if (typeof result === "number")
    return [
      mistake<number>("one more", (right) => right + 1),
      mistake<number>("one less", (right) => Math.max(0, right - 1)),
    ];
  if (isServer(result)) return mistakesForServer();
  if (isRecord(result)) return [mistake<typeof result>("the defaults", (right) => right.clear())];
  if (isList(result)) return [mistake<typeof result>("without the last", (right) => right.butLast())];
  if (typeof result !== "object" || result === null) throw new Error(`no mistake for the result ${result}`);
  if ("filter" in result) return [mistake<Filterable>("empty", (right) => right.filter(() => false))];
  return Object.entries(result).flatMap(([key, part]) =>
    mistakesFor(part).map(({ name, apply }) =>
      mistake<object>(`${key} ${name}`, (right, given) =>
        value({ ...right, [key]: apply(Reflect.get(right, key), given) }),
      ),
    ),
  );
}

/** The rule does nothing, or it resets a field. A lost vote or log violates a guarantee, so those two get conditions. */
function mistakesForServer(): Mistake[] {
  const resets = Object.keys(Server().toObject()).map((field) => ({
    ...mistake<ServerRecord>(`without ${field}`, (right) => right.deleteIn([field])),
    isPlain: field !== "votedFor" && field !== "log",
  }));
  return [mistake("the same server", (_, given) => given.find(isServer)), ...resets];
}

export interface Condition {
  readonly name: string;
  readonly field: string;
  readonly holds: (me: ServerRecord) => boolean;
}

const ROLES: readonly unknown[] = ["follower", "candidate", "leader"];

/** Returns a number that is 0 for an empty or initial value, and does not depend on the order of ids. */
function levelOf(part: unknown): number {
  if (typeof part === "number") return part;
  if (ROLES.includes(part)) return ROLES.indexOf(part);
  if (isMap(part)) return Math.max(0, ...part.valueSeq().map(levelOf));
  if (isSet(part) || isList(part)) return part.size;
  if (isCollection(part)) throw new Error(`no level for the collection ${part}`);
  return part === null || part === false ? 0 : 1;
}

/** Returns tests that compare the field with 0 and with 1. */
export function conditionsOn(field: string): Condition[] {
  const level = (me: ServerRecord): number => levelOf(me.get(field, null));
  return [0, 1].flatMap((limit) => [
    { name: `${field} <= ${limit}`, field, holds: (me) => level(me) <= limit },
    { name: `${field} > ${limit}`, field, holds: (me) => level(me) > limit },
  ]);
}
