/** TLC's messages. The codes and the wording are an interface: scripts and editors match them exactly. */
import { parse } from "node:path";
import { logLine } from "../../../base/text/printable.ts";
import type { Place } from "../../../engine/step/trace.ts";

export const CODE = {
  general: 1000,
  errorPosition: 2103,
  assumptionFalse: 2104,
  assumptionThrew: 2105,
  invariantInitially: 2107,
  propertyInitially: 2108,
  invariant: 2110,
  invariantThrew: 2111,
  actionProperty: 2112,
  actionPropertyThrew: 2113,
  deadlock: 2114,
  temporal: 2116,
  behavior: 2121,
  backToState: 2122,
  assertion: 2132,
  starting: 2185,
  finished: 2186,
  searchMode: 2187,
  simulationMode: 2188,
  computingInitial: 2189,
  initialStates: 2190,
  checkingLiveness: 2192,
  success: 2193,
  depth: 2194,
  counts: 2199,
  progress: 2200,
  coverageStart: 2201,
  coverageEnd: 2202,
  simulationProgress: 2209,
  simulationCounts: 2210,
  state: 2217,
  stuttering: 2218,
  parserEnd: 2219,
  parserStart: 2220,
  lasso: 2264,
  actionCoverage: 2772,
  initialCoverage: 2773,
  parsingFailed: 3002,
} as const;

const SEVERITIES = {
  info: { number: 0, prefix: "" },
  error: { number: 1, prefix: "Error: " },
  state: { number: 4, prefix: "State " },
} as const;

export interface TlcMessage {
  /** Null for the parser's output, which has no markers. */
  readonly code: number | null;
  readonly severity: keyof typeof SEVERITIES;
  readonly lines: readonly string[];
}

export interface OutputStyle {
  /** `-tool`: each message stands between two markers with its code. */
  readonly isTool: boolean;
  /** Set for scripts that expect TLC. They count or cut out violations, so each one is printed in TLC's form only. */
  readonly isLaunched?: boolean;
  readonly isSimulation: boolean;
  readonly hasCoverage: boolean;
  /** Which variables each state of a trace shows. With "none", there is no trace. */
  readonly variables: "all" | "changed" | "none";
}

export function info(code: number | null, ...lines: string[]): TlcMessage {
  return { code, severity: "info", lines };
}

export function error(code: number, ...lines: string[]): TlcMessage {
  return { code, severity: "error", lines };
}

export function messageText({ code, severity, lines }: TlcMessage, isTool: boolean): string {
  const { number, prefix } = SEVERITIES[severity];
  const text = lines.map(logLine).join("\n");
  if (!isTool || code === null) return `${prefix}${text}\n`;
  return `@!@!@STARTMSG ${code}:${number} @!@!@\n${text}\n@!@!@ENDMSG ${code} @!@!@\n`;
}

export function moduleOf({ file }: Place): string {
  return parse(file).name;
}

/** Formats a source range. It ends where it starts, because the end is not known. */
export function rangeText(place: Place): string {
  const point = `line ${place.line}, col ${place.column}`;
  return `${point} to ${point} of module ${moduleOf(place)}`;
}

/** Returns the local time, as in `2025-01-31 17:05:09`. */
export function timestamp(): string {
  const now = new Date();
  const local = new Date(now.getTime() - now.getTimezoneOffset() * 60_000);
  return local.toISOString().slice(0, 19).replace("T", " ");
}

/** Formats a duration with its two largest units, as in `02min 05s`. */
export function durationText(milliseconds: number): string {
  const [hours, minutes, seconds] = new Date(milliseconds).toISOString().slice(11, 19).split(":");
  const days = Math.floor(milliseconds / 86_400_000);
  if (days > 0) return `${days}d ${hours}h`;
  if (hours !== "00") return `${hours}h ${minutes}min`;
  return minutes === "00" ? `${seconds}s` : `${minutes}min ${seconds}s`;
}
