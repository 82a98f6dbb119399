/**
 * Reads and writes the URL fragment of a report. `#v=1&s=12` is step 12 of the first trace. `&t=` embeds a trace, and
 * `&f=` names a report file that the user has opened.
 */
import type { OpenedRun, Snapshot } from "../../report/formats/page-data.ts";
import { linkText, parseLink } from "../explore/api.ts";

export interface LinkTarget {
  /** Position in the list of traces, from 0. */
  readonly trace: number;
  /** The number of the step. The steps of `m.startAfter` have the numbers up to 0. */
  readonly step: number;
}

/** Returns the fragment for a step of the opened run, or else of the page's own run. */
export function addressOf({ trace, step }: LinkTarget, { carried, file }: OpenedRun = {}): string {
  const fields = {
    v: String(trace + 1),
    s: String(step),
    ...(carried && { t: carried }),
    ...(file && { f: file }),
  };
  return `#${new URLSearchParams(fields)}`;
}

/** Returns the fragment for a step of the page's snapshot. On a live page it has the form of explore/api.ts. */
export function addressIn({ opened, pathLink }: Snapshot, target: LinkTarget): string {
  if (pathLink === undefined) return addressOf(target, opened);
  return `#${linkText({ ...parseLink(pathLink)!, step: target.step })}`;
}

function fieldsOf(address: string): URLSearchParams {
  return new URLSearchParams(address.replace(/^#/, ""));
}

/** Returns the encoded trace that a fragment embeds, or null. */
export function carriedIn(address: string): string | null {
  return fieldsOf(address).get("t") || null;
}

/** Returns the name of the report file to which a fragment belongs, or null. */
export function fileIn(address: string): string | null {
  return fieldsOf(address).get("f") || null;
}

/** Returns the trace and step that a fragment names. The defaults are the first trace and its last step. */
export function targetOf(address: string): LinkTarget {
  const fields = fieldsOf(address);
  const numberOf = (name: string, otherwise: number): number => {
    const text = fields.get(name) ?? "";
    return /^-?\d{1,9}$/.test(text) ? Number(text) : otherwise;
  };
  return { trace: Math.max(0, numberOf("v", 1) - 1), step: numberOf("s", Number.POSITIVE_INFINITY) };
}
