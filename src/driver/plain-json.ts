/** Writes a driver's data as JSON, and refuses the values that JSON.stringify would silently change. */
import { RuleError } from "../spec/errors.ts";
import { isId } from "../spec/values/ids.ts";
import { isPlainObject, isValueObject } from "../spec/values/value.ts";

/** The library reads messages and arguments, and may rely on their classes. The spec reads only the fields of views and outputs. */
type Reader = "library" | "spec";

const CONVERT = "convert it to a plain object, an array or a string";

const ASSUMED_OF_GAP = "the receiver of a message accepts null in place of undefined in an array";

/** If `assumed` is given, a loss that the library can undo is accepted, and adds a claim for the verdict. */
export function plainJson(data: unknown, reader: Reader, assumed?: Set<string>): string {
  /** The objects that contain the current value. */
  const outer: unknown[] = [];
  return JSON.stringify(data, function (this: Record<string, unknown>, name, written) {
    const given = this[name];
    outer.length = outer.lastIndexOf(this) + 1;
    const isGap = given === undefined && reader === "library" && Array.isArray(this);
    if (isGap && assumed === undefined) throw notPlain(name, "undefined in an array; use null");
    if (isGap) assumed?.add(ASSUMED_OF_GAP);
    if (outer.includes(written)) throw notPlain(name, "an object that contains itself; omit that field");
    if (given instanceof Date || ArrayBuffer.isView(given)) throw notPlain(name, instanceText(given));
    const loss = lossOf(written, reader);
    if (loss !== null) {
      const losesOnlyClass = lossOf(written, "spec") === null;
      if (assumed === undefined || !losesOnlyClass) throw notPlain(name, loss);
      assumed.add(assumedOfInstance(written));
    }
    outer.push(written);
    return written;
  });
}

function notPlain(field: string, loss: string): RuleError {
  return new RuleError(
    `${field === "" ? "" : `the field "${field}" of `}a driver's data is not plain JSON, but ${loss}`,
  );
}

function assumedOfInstance({ constructor: type }: object): string {
  return `the receiver of a message rebuilds each ${type?.name || "instance"}, or needs only its public fields (it arrives as plain data, so instanceof is false)`;
}

function instanceText(given: object): string {
  return `an instance of ${given.constructor?.name || "a class"}; ${CONVERT}`;
}

/** Describes a value that JSON cannot hold, with a remedy; null if nothing is lost. Any `toJSON` has been applied. */
function lossOf(given: unknown, reader: Reader): string | null {
  if (typeof given === "function") return "a function; call it, or omit it";
  if (typeof given === "bigint" || typeof given === "symbol") return `a ${typeof given}; use a string`;
  if (typeof given === "number" && !Number.isFinite(given)) return `${given}; use null or a string`;
  if (typeof given !== "object" || given === null) return null;
  if (isId(given)) return `the id ${given}; the library numbers its nodes, so use the id's field "number"`;
  if (
    Object.getPrototypeOf(given) === Array.prototype ||
    isPlainObject(given as unknown) ||
    isValueObject(given as unknown)
  )
    return null;
  return reader === "spec" && showsAllFields(given) ? null : instanceText(given);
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
