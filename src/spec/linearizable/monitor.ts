/**
 * Decides linearizability (Herlihy, Wing, TOPLAS 1990) one event at a time.
 *
 * The monitor keeps no past events. It keeps the open calls, and every candidate: a state in which the sequential object
 * could be now. Any pending operation may take effect at any time, and a return removes the candidates that disagree
 * with its result. The history is linearizable while a candidate is left. So behaviours with the same possible futures
 * mostly share one state, and the monitor grows only with the operations that are open or have timed out.
 */

import { Map as ImmutableMap, Set as ImmutableSet, is, isCollection, isRecord } from "immutable";
import { AssertionFailure, orFailedAssertion, RuleError } from "../errors.ts";
import { asValue } from "../state/messages.ts";
import { formDifferences } from "../values/forms.ts";
import type { Id } from "../values/ids.ts";
import { inAnyOrder } from "../values/order-reads.ts";
import { refuseLookalikes } from "../values/record-types.ts";
import { show } from "../values/show.ts";
import { changed, isValueObject, value } from "../values/value.ts";
import type { BlockingObject } from "./objects.ts";

export type AnyObject = BlockingObject<unknown, unknown, unknown>;

export interface ClientEvent {
  readonly does: "call" | "returns" | "timesOut" | "fails";
  readonly client: unknown;
  /** The operation of a call, or the result of a return; otherwise null. */
  readonly given: unknown;
}

export interface RestartEvent {
  readonly does: "restarts";
  readonly node: Id;
}

export type MonitorEvent = ClientEvent | RestartEvent;

interface Candidate {
  readonly value: unknown;
  /** The results of the open calls that have taken effect, by client. */
  readonly results: ImmutableMap<unknown, unknown>;
  /** The operations that timed out and have not taken effect, with the number of each. */
  readonly late: ImmutableMap<unknown, number>;
}

export interface Monitor {
  /** The operation of each client that has an open call. */
  readonly open: ImmutableMap<unknown, unknown>;
  readonly candidates: ImmutableSet<Candidate>;
  readonly hasReturned: boolean;
  /** The first event that did not fit the open calls, or null. */
  readonly misuse: ClientEvent | null;
  /** The clients whose node has restarted during their open call (restarts.ts). Absent if there are none. */
  readonly interrupted?: ImmutableSet<unknown>;
}

export function initialMonitor({ initial }: AnyObject): Monitor {
  const first: Candidate = value({ value: initial, results: ImmutableMap(), late: ImmutableMap() });
  return value({ open: ImmutableMap(), candidates: ImmutableSet([first]), hasReturned: false, misuse: null });
}

export function monitorAfter(object: AnyObject, monitor: Monitor, event: MonitorEvent): Monitor {
  if (monitor.misuse !== null) return monitor;
  if (event.does === "restarts") return monitorAfterRestart(monitor, event);
  refuseLookalikes(event);
  return clientEvents(monitor, event).reduce((before, one) => afterClientEvent(object, before, one), monitor);
}

/** Returns the calls and ends that an event stands for. A new call first times out one that a restart interrupted. */
export function clientEvents({ interrupted }: Monitor, event: MonitorEvent): ClientEvent[] {
  if (event.does === "restarts") return [];
  if (event.does !== "call" || !interrupted?.has(event.client)) return [event];
  return [{ does: "timesOut", client: event.client, given: null }, event];
}

function afterClientEvent(object: AnyObject, monitor: Monitor, event: ClientEvent): Monitor {
  const { does, client, given } = event;
  // Do not throw here: a budget may still disable this step. The invariant throws instead, which also gives a trace.
  if (monitor.open.has(client) === (does === "call")) return changed(monitor, { misuse: event });
  const open = does === "call" ? monitor.open.set(client, given) : monitor.open.delete(client);
  const kept = monitor.candidates.flatMap((one): Candidate[] => {
    if (does === "call") return [one];
    if (one.results.has(client)) {
      const agrees = does === "timesOut" || (does === "returns" && isResult(given, one.results.get(client)));
      return agrees ? [changed(one, { results: one.results.delete(client) })] : [];
    }
    if (does === "returns") return [];
    const operation = monitor.open.get(client);
    if (does === "fails" || object.isReadOnly?.(operation)) return [one];
    return [changed(one, { late: one.late.set(operation, one.late.get(operation, 0) + 1) })];
  });
  const hasReturned = monitor.hasReturned || does === "returns";
  const after = changed(monitor, { open, candidates: closure(object, open, kept), hasReturned });
  return monitor.interrupted === undefined
    ? after
    : withInterrupted(after, monitor.interrupted.delete(client));
}

function monitorAfterRestart(monitor: Monitor, { node }: RestartEvent): Monitor {
  const clients = monitor.open
    .filter((_, client) => mentions(client, node))
    .keySeq()
    .toSet();
  return withInterrupted(monitor, clients.union(monitor.interrupted ?? ImmutableSet()));
}

/** Omits an empty set, so that equal monitors have one encoding. */
function withInterrupted({ interrupted: _, ...rest }: Monitor, clients?: ImmutableSet<unknown>): Monitor {
  return value(clients === undefined || clients.isEmpty() ? rest : { ...rest, interrupted: clients });
}

/** Whether a client is the node, or a value that contains it, such as `{ node, thread }`. */
function mentions(client: unknown, node: Id): boolean {
  if (isValueObject(client)) return Object.values(client).some((part) => mentions(part, node));
  if (isRecord(client) || isCollection(client)) return client.toSeq().some((part) => mentions(part, node));
  return client === node;
}

/** Whether a returned result has the content of the sequential object's result. */
function isResult(given: unknown, expected: unknown): boolean {
  if (is(given, expected)) return true;
  const differences = formDifferences(given, expected);
  const unordered = differences?.find(({ lacksOrder }) => lacksOrder);
  if (unordered === undefined) return differences !== null;
  throw new RuleError(
    `cannot compare the result ${show(given)} with that of apply(), because it has ${unordered.text}; ${unordered.remedy}`,
  );
}

/** Returns the results that the open call of a client could return now. */
export function possibleResults({ candidates }: Monitor, client: unknown): unknown[] {
  const results = candidates.map((one) => one.results.get(client)).delete(undefined);
  return [...results].sort((a, b) => (show(a) < show(b) ? -1 : 1));
}

/** Lets pending operations take effect in every order. Returns the candidates that no other one covers. */
function closure(
  object: AnyObject,
  open: Monitor["open"],
  from: Monitor["candidates"],
): Monitor["candidates"] {
  let all = from;
  // Each iteration uses up one pending operation, so the loop ends.
  for (let fresh = from; !fresh.isEmpty(); all = all.union(fresh))
    fresh = fresh
      .flatMap((one) => successors(object, open, one))
      .filter((one) => !all.has(one) && !isCovered(one, all));
  return all.filter((one) => !isCovered(one, all));
}

/** The caller collects the successors in a Set, so only `apply` can make the monitor depend on an order. */
function successors(object: AnyObject, open: Monitor["open"], one: Candidate): Candidate[] {
  const made: Candidate[] = [];
  for (const [client, operation] of inAnyOrder(open)) {
    if (one.results.has(client)) continue;
    const effect = applied(object, one.value, operation);
    if (effect === null) continue;
    const [next, result] = effect;
    made.push(changed(one, { value: next, results: one.results.set(client, asValue(result)) }));
  }
  for (const [operation, count] of inAnyOrder(one.late)) {
    const late = count === 1 ? one.late.delete(operation) : one.late.set(operation, count - 1);
    const effect = applied(object, one.value, operation);
    if (effect !== null) made.push(changed(one, { value: effect[0], late }));
  }
  return made;
}

/** Whether another candidate differs only by having more late operations. They need never take effect. */
function isCovered(one: Candidate, all: Monitor["candidates"]): boolean {
  return all.some(
    (other) =>
      !other.late.isEmpty() &&
      is(other.value, one.value) &&
      is(other.results, one.results) &&
      !is(other.late, one.late) &&
      one.late.every((count, operation) => other.late.get(operation, 0) >= count),
  );
}

/** Returns null if the operation cannot take effect now. The monitor tries orders that no behaviour needs to have. */
function applied(object: AnyObject, before: unknown, operation: unknown): readonly [unknown, unknown] | null {
  const made = orFailedAssertion(() => object.apply(before, operation));
  if (made === null || made === false || made instanceof AssertionFailure) return null;
  refuseLookalikes(made);
  if (!Array.isArray(made) || made.length !== 2 || made.includes(undefined))
    throw new RuleError(
      `got ${show(made)} from apply(${show(before)}, ${show(operation)}); return [nextValue, result], with null instead of undefined, or only null if the operation must wait`,
    );
  if (!object.isReadOnly?.(operation) || is(made[0], before)) return made;
  throw new RuleError(
    `got true from isReadOnly(${show(operation)}), but that operation changes ${show(before)} to ${show(made[0])}; return false for it`,
  );
}
