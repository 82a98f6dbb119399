/**
 * The keys of `--repeat`. A key names the search that found a violation, so that the printed command gives the same
 * trace whatever the speed of the machine. `s4000` is a search of sampled levels with that width. `w` and `k` precede
 * the guide of a walk (walks/guide.ts). `n` and `m` precede the number of a walk, if the run ended before the
 * walk had a guide. With `k` and `m`, the walk kept the messages that `m.ignore` would drop. `t` precedes a guide
 * that gets the progress test, and keeps all messages. `x20` is an exhaustive search to that depth, which
 * only 0.10.0 and earlier have printed. `u4000` is like `s4000`, but learns no `m.ignore` test.
 */
export interface SampleKey {
  readonly width: number;
  readonly skipsLearning?: true;
}

export interface GuideKey {
  readonly guide: string;
  readonly keepsIgnored: boolean;
  readonly testsProgress?: true;
}

export interface WalkKey {
  readonly walk: number;
  readonly keepsIgnored: boolean;
}

export interface DepthKey {
  readonly depth: number;
}

export type RepeatKey = SampleKey | DepthKey | GuideKey | WalkKey;

const SAMPLED = /^[su][1-9]\d{0,11}$/;
const EXHAUSTIVE = /^x(0|[1-9]\d{0,15})$/;
const NUMBERED = /^[nm](0|[1-9]\d{0,11})$/;
const STEP = /^[0-9a-z]+(-[0-9a-z]+){0,2}$/;

export function keysText(keys: readonly RepeatKey[]): string {
  return keys.map(keyText).join(",");
}

function keyText(key: RepeatKey): string {
  if ("width" in key) return (key.skipsLearning ? "u" : "s") + key.width;
  if ("depth" in key) return `x${key.depth}`;
  if ("walk" in key) return (key.keepsIgnored ? "m" : "n") + key.walk;
  if (key.testsProgress === true) return `t${key.guide}`;
  return (key.keepsIgnored ? "k" : "w") + key.guide;
}

/** Returns null if the text is not a list of keys. */
export function parseKeys(text: string): RepeatKey[] | null {
  const keys = text.trim().toLowerCase().split(",").map(parseKey);
  return keys.every((key) => key !== null) ? keys : null;
}

function parseKey(text: string): RepeatKey | null {
  const rest = text.slice(1);
  if (SAMPLED.test(text))
    return { width: Number(rest), ...(text.startsWith("u") && { skipsLearning: true }) };
  if (EXHAUSTIVE.test(text)) return { depth: Number(rest) };
  if (NUMBERED.test(text)) return { walk: Number(rest), keepsIgnored: text.startsWith("m") };
  const isGuide = /^[wkt]/.test(text) && rest.split(".").every((step) => STEP.test(step));
  if (isGuide && text.startsWith("t")) return { guide: rest, keepsIgnored: true, testsProgress: true };
  return isGuide ? { guide: rest, keepsIgnored: text.startsWith("k") } : null;
}
