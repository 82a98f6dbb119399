/** Reads and writes the URL fragment of a report: `#v=1&s=12` is step 12 of the first trace; `&t=` embeds a trace. */

export interface LinkTarget {
  /** Position in the list of traces, from 0. */
  readonly trace: number;
  /** The number of the step. The steps of `m.startAfter` have the numbers up to 0. */
  readonly step: number;
}

/** Returns the fragment for a step. `carried` is an encoded trace to embed, or "". */
export function addressOf({ trace, step }: LinkTarget, carried = ""): string {
  return `#v=${trace + 1}&s=${step}${carried === "" ? "" : `&t=${carried}`}`;
}

/** Returns the encoded trace that a fragment embeds, or "" if it has none. */
export function carriedIn(address: string): string {
  return new URLSearchParams(address.replace(/^#/, "")).get("t") ?? "";
}

/** Returns the trace and step that a fragment names. The defaults are the first trace and its last step. */
export function targetOf(address: string): LinkTarget {
  const fields = new URLSearchParams(address.replace(/^#/, ""));
  const numberOf = (name: string, otherwise: number): number => {
    const text = fields.get(name) ?? "";
    return /^-?\d{1,9}$/.test(text) ? Number(text) : otherwise;
  };
  return { trace: Math.max(0, numberOf("v", 1) - 1), step: numberOf("s", Number.POSITIVE_INFINITY) };
}
