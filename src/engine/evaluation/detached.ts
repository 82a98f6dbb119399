/** Copies values out of an evaluation. The proxies of records (observe.ts) cannot be read after it has ended. */
import { isCollection, isKeyed, isRecord, isSeq } from "immutable";
import type { ActionDefinition } from "../../spec/model/definitions.ts";
import { Unordered } from "../../spec/values/unordered.ts";
import { isPlainObject, isValueObject, value } from "../../spec/values/value.ts";
import type { ObservedSource } from "./observe.ts";
import { proxyOf } from "./record-proxy.ts";

/** Returns the argument of an action without proxies. Only a computed range can yield them. */
export function detachedArgument(
  { computed, members }: ActionDefinition,
  argument: unknown,
  source: ObservedSource,
): unknown {
  if (members !== undefined) return argument;
  // If a range threw, the argument lacks the computed parameters.
  const bound = argument as Record<string, unknown>;
  const holdsProxy = computed.some(
    ({ name }) => Object.hasOwn(bound, name) && holdsProxyOf(source, bound[name]),
  );
  return holdsProxy ? detached(argument, source) : argument;
}

/**
 * Replaces each proxy in `given` by its record, and records a read of that whole record. Returns `given` itself if it
 * holds no proxy. `source` must still be open.
 */
function detached(given: unknown, source: ObservedSource): unknown {
  if (!holdsProxyOf(source, given)) return given;
  const copy = (item: unknown): unknown => detached(item, source);
  const proxy = proxyOf(given);
  if (proxy !== undefined) {
    proxy.reader.readRecord(proxy.slot);
    return copy(proxy.peek());
  }
  if (given instanceof Unordered) return given.map((item) => copy(item));
  if (Array.isArray(given)) return given.map(copy);
  if (isRecord(given)) return given.merge(given.toSeq().map(copy).toObject());
  if (isKeyed(given)) return given.mapEntries(([key, item]) => [copy(key), copy(item)]);
  if (isCollection(given)) return given.map(copy);
  const fields = Object.fromEntries(
    Object.entries(given as object).map(([name, item]) => [name, copy(item)]),
  );
  return isValueObject(given) ? value(fields) : fields;
}

function holdsProxyOf(source: ObservedSource, given: unknown): boolean {
  if (typeof given !== "object" || given === null) return false;
  if (proxyOf(given) !== undefined) return true;
  const holds = (item: unknown): boolean => holdsProxyOf(source, item);
  if (Array.isArray(given)) return Unordered.itemsOf(given).some(holds);
  if (isValueObject(given)) return source.hasHandedOut(given) || Object.values(given).some(holds);
  if (isPlainObject(given)) return Object.values(given).some(holds);
  if (isRecord(given)) return given.toSeq().some(holds);
  if (!isCollection(given) || isSeq(given)) return false;
  return given.some((item, key) => holds(item) || (key !== item && holds(key)));
}
