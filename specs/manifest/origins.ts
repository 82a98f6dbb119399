/** Fields that many rows share. docs/SPECS.md explains the origins. */

/** The counts come from dscheck alone. */
export const MEASURED = { origin: "recorded", source: "dscheck 0.2.0", small: false } as const;
/** The reference search gives the same counts. */
export const CONFIRMED = { ...MEASURED, origin: "reference" } as const;
