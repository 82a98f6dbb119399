/** Validates a driver's answer to `hello`. */
import { FORMATS } from "../formats.ts";
import type { DriverHello } from "../spec/model/implementation.ts";
import { isFields } from "../walk/pattern.ts";

const LINKS: readonly unknown[] = [null, "ordered", "unordered"];
const OWNERS: readonly unknown[] = ["leader", "follower", "any", "never"];

/** Returns the answer with its defaults, or the rule that it breaks. Protocol 1 allows unknown fields here. */
export function readHello(answer: Readonly<Record<string, unknown>>): DriverHello | string {
  const { protocol, library, inputs, links = null } = answer;
  const [timers, members] = [answer.timers ?? {}, answer.members ?? false];
  if (protocol !== FORMATS.driver) return `"protocol" must be ${FORMATS.driver} for this version of dscheck`;
  if (typeof library !== "string" || !Array.isArray(inputs))
    return '"library" must be a string, and "inputs" an array';
  if (!LINKS.includes(links)) return `"links" must be "ordered" or "unordered", not ${JSON.stringify(links)}`;
  if (typeof members !== "boolean") return '"members" must be true or false';
  if (!isFields(timers) || !Object.values(timers).every((owner) => OWNERS.includes(owner)))
    return '"timers" must be an object whose values are "leader", "follower", "any" or "never"';
  const unlisted = Object.keys(timers).find((input) => !inputs.includes(input));
  if (unlisted !== undefined) return `"timers" names ${unlisted}, which "inputs" does not list`;
  return { library, inputs: [...new Set(inputs.map(String))], links, timers, members } as DriverHello;
}
