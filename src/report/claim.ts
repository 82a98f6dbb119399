import type { ViolationKind } from "../walk/trace.ts";

/** Returns the claim that a violation's scenario makes, such as `violated:ElectionSafety`; null if there is none. */
export function claimOf(kind: string, property: string): string | null {
  const claims: Readonly<Record<ViolationKind, string | null>> = {
    invariant: `violated:${property}`,
    step: `violated:${property}`,
    // A replay is finite, so it cannot show that something never happens.
    temporal: null,
    assertion: `violated:${property}`,
    deadlock: "deadlock",
    "action-error": `throws:${property}`,
    "property-error": `throws:${property}`,
    scenario: property === "" ? null : `reached:${property}`,
  };
  return Object.hasOwn(claims, kind) ? claims[kind as ViolationKind] : null;
}
