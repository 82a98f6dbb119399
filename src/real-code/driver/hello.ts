/** Validates a driver's answer to `hello`. */
import { FORMATS } from "../../base/formats.ts";
import { isFields } from "../../engine/step/pattern.ts";
import { raiseDoubt } from "../../spec/doubts.ts";
import type { DriverHello } from "../../spec/model/implementation.ts";

const OWNERS: readonly unknown[] = ["leader", "follower", "any", "never"];

/** Returns the answer with its defaults, or the rule that it breaks. Protocol 1 allows unknown fields here. */
export function readHello(answer: Readonly<Record<string, unknown>>): DriverHello | string {
  const { protocol, library, inputs } = answer;
  if (protocol !== FORMATS.driver) return `"protocol" must be ${FORMATS.driver} for this version of dscheck`;
  if (typeof library !== "string" || !Array.isArray(inputs))
    return '"library" must be a string, and "inputs" an array';
  const names = [...new Set(inputs.map(String))];
  return {
    library,
    inputs: names,
    links: readLinks(answer.links ?? null),
    timers: readTimers(answer.timers ?? {}, names),
    members: readMembers(answer.members ?? false),
    ...readFirstIndex(answer.firstIndex ?? null),
  };
}

/** An invalid optional field is no error, because the driver may use that name for a purpose of its own. */
function noteIgnored(field: string, given: unknown, rule: string): void {
  const message = `dscheck ignores ${JSON.stringify(given)} in the field "${field}" of the driver's answer to hello, because ${rule}; correct it, or rename the field`;
  raiseDoubt("driver-hello", field, message, null);
}

function readLinks(links: unknown): DriverHello["links"] {
  if (links === null || links === "ordered" || links === "unordered") return links;
  noteIgnored("links", links, 'it must be "ordered" or "unordered"');
  return null;
}

function readMembers(members: unknown): boolean {
  if (typeof members !== "boolean") noteIgnored("members", members, "it must be true or false");
  return members === true;
}

function readFirstIndex(firstIndex: unknown): Pick<DriverHello, "firstIndex"> {
  if (Number.isSafeInteger(firstIndex)) return { firstIndex: Number(firstIndex) };
  if (firstIndex !== null) noteIgnored("firstIndex", firstIndex, "it must be a whole number");
  return {};
}

function readTimers(timers: unknown, inputs: readonly string[]): DriverHello["timers"] {
  const rule = 'it must map names of "inputs" to "leader", "follower", "any" or "never"';
  if (!isFields(timers)) {
    noteIgnored("timers", timers, rule);
    return {};
  }
  const isValid = ([input, owner]: [string, unknown]): boolean =>
    inputs.includes(input) && OWNERS.includes(owner);
  const invalid = Object.entries(timers).filter((entry) => !isValid(entry));
  if (invalid.length > 0) noteIgnored("timers", Object.fromEntries(invalid), rule);
  return Object.fromEntries(Object.entries(timers).filter(isValid)) as DriverHello["timers"];
}
