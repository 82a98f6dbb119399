/**
 * The key of a trace is its guide (walks/guide.ts), and a checksum of its steps. With another spec or other parameters, the
 * same guide would silently name another trace.
 */
import { hashOf } from "../../check/load/content-hash.ts";
import type { ItfTrace } from "./transferred.ts";

const CHECKSUM_LENGTH = 4;

const KEY = /^([0-9a-z]+(?:\.[0-9a-z]+(?:-[0-9a-z]+){0,2})*)~[0-9a-f]+$/;

export function keyOf({ guide, events }: Pick<ItfTrace, "guide" | "events">): string {
  const steps = JSON.stringify(events.map(({ text, received }) => [text, received]));
  return `${guide}~${hashOf(steps).slice(0, CHECKSUM_LENGTH)}`;
}

/** Returns null if the value is no key. */
export function guideIn(key: unknown): string | null {
  return typeof key === "string" ? (KEY.exec(key)?.[1] ?? null) : null;
}
