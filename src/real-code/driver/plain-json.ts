/**
 * Writes a driver's data as JSON. A value whose content JSON.stringify would destroy is refused. If it drops only
 * something that the reader may not need, such as a getter or a callback, the check gets a doubt.
 */

import { callSite } from "../../spec/call-site.ts";
import { raiseDoubt } from "../../spec/doubts.ts";
import { RuleError } from "../../spec/errors.ts";
import { isId } from "../../spec/values/ids.ts";
import { isPlainObject, isValueObject } from "../../spec/values/value.ts";

/** The library reads messages and arguments, and may rely on their classes. The spec reads only the fields of views and outputs. */
type Reader = "library" | "spec";

/** A part of a value that JSON drops. */
interface Loss {
  readonly value: string;
  readonly effect: string;
  readonly remedy: string;
  /** Set if a library can undo the loss: the claim that it does. */
  readonly claim?: string;
}

/** An object that contains the current value, and the name of the field that holds it or its array. */
interface Container {
  readonly object: unknown;
  readonly field: string;
}

const CONVERT = "convert it to a plain object, an array or a string";

const GAP: Loss = {
  value: "undefined in an array",
  effect: "It arrives as null",
  remedy: "use another value",
  claim: "the receiver of a message accepts null in place of undefined in an array",
};

/** If `assumed` is given, a loss that the library can undo adds a claim for the verdict, and no doubt. */
export function plainJson(data: unknown, reader: Reader, assumed?: Set<string>): string {
  const outer: Container[] = [];
  return JSON.stringify(data, function (this: Record<string, unknown>, name, written) {
    outer.length = outer.findLastIndex(({ object }) => object === this) + 1;
    const isItem = Array.isArray(this);
    const field = isItem ? outer.at(-1)!.field : name;
    const fault = outer.some(({ object }) => object === written)
      ? "an object that contains itself; omit that field"
      : faultOf(this[name], written);
    if (fault !== null) throw new RuleError(notPlain(field, fault));
    const isGap = isItem && this[name] === undefined && reader === "library";
    const loss = isGap ? GAP : lossOf(written, reader);
    if (loss?.claim !== undefined && assumed !== undefined) assumed.add(loss.claim);
    else if (loss !== null) noteLoss(field, loss, reader);
    outer.push({ object: written, field });
    return written;
  });
}

function notPlain(field: string, value: string): string {
  return `${field === "" ? "" : `the field "${field}" of `}a driver's data is not plain JSON, but ${value}`;
}

function noteLoss(field: string, { value, effect, remedy }: Loss, reader: Reader): void {
  const name = field || (reader === "library" ? "message" : "output");
  raiseDoubt(
    "driver-data",
    name,
    `${notPlain(field, value)}. ${effect}. If that matters to the ${reader}, ${remedy}`,
    // The doubt is about the field. It names no action, because actions share the cached answers of a driver.
    callSite,
  );
}

function classOf(instance: object): string {
  return instance.constructor?.name || "a class";
}

/** Describes a value that JSON cannot hold at all, with a remedy; else null. `written` is the result of any `toJSON`. */
function faultOf(given: unknown, written: unknown): string | null {
  if (given instanceof Date || ArrayBuffer.isView(given))
    return `an instance of ${classOf(given)}; ${CONVERT}`;
  if (written instanceof Set || written instanceof Map)
    return `an instance of ${classOf(written)}; ${CONVERT}`;
  if (typeof written === "bigint") return "a bigint; use a string";
  return typeof written === "number" && !Number.isFinite(written) ? `${written}; use null or a string` : null;
}

function lossOf(written: unknown, reader: Reader): Loss | null {
  if (typeof written === "function")
    return { value: "a function", effect: "JSON drops it", remedy: "pass its result" };
  if (typeof written === "symbol")
    return { value: "a symbol", effect: "JSON drops it", remedy: "use a string" };
  if (typeof written !== "object" || written === null) return null;
  if (isId(written))
    return {
      value: "an id",
      effect: "It arrives as an object, and not as the number of a node",
      remedy: 'use the id\'s field "number"',
    };
  return isPlain(written) ? null : lossOfInstance(written, reader);
}

function isPlain(object: unknown): boolean {
  return Object.getPrototypeOf(object) === Array.prototype || isPlainObject(object) || isValueObject(object);
}

function lossOfInstance(instance: object, reader: Reader): Loss | null {
  const value = `an instance of ${classOf(instance)}`;
  if (!showsAllFields(instance))
    return {
      value,
      effect: "JSON drops its getters, and all content outside its public fields",
      remedy: CONVERT,
    };
  if (reader === "spec") return null;
  return {
    value,
    effect: "JSON drops its class and its methods",
    remedy: "rebuild the instance in the driver",
    claim: `the receiver of a message rebuilds each ${instance.constructor?.name || "instance"}, or needs only its public fields (it arrives as plain data, so instanceof is false)`,
  };
}

/** Whether an instance has no getters, and no content outside its fields as a Map or an Error has. */
function showsAllFields(instance: object): boolean {
  const isOrdinary =
    Object.prototype.toString.call(instance) === "[object Object]" && !(Symbol.iterator in instance);
  if (!isOrdinary && !Array.isArray(instance)) return false;
  let prototype = Object.getPrototypeOf(instance);
  while (prototype !== null && prototype !== Object.prototype) {
    if (Object.values(Object.getOwnPropertyDescriptors(prototype)).some(({ get }) => get !== undefined))
      return false;
    prototype = Object.getPrototypeOf(prototype);
  }
  return true;
}
