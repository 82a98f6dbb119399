/** Finds patterns from a user's description of a problem, ignoring case, word order, word endings and filler words. */
import type { Pattern } from "./patterns.ts";

const FILLERS: ReadonlySet<string> = new Set(
  `a after an and are at be been but by can did do does during for from get gets got had has have how i in is it its keep
  keeps my of on or our s some sometimes t that the their there they this to was we were when while why with`.split(
    /\s+/,
  ),
);

/** Irregular word forms, each with its base word. */
const FORMS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    2: "two",
    came: "come",
    held: "hold",
    loss: "lose",
    lost: "lose",
    overwritten: "overwrite",
    overwrote: "overwrite",
    ran: "run",
    sent: "send",
    took: "take",
    written: "write",
    wrote: "write",
  }),
);

export interface PatternMatches {
  /** The patterns that contain every query word. They are ranked by how many of the words their id and symptom have. */
  readonly all: readonly Pattern[];
  /** The patterns that match the most query words. Empty if no pattern matches at least half of the words. */
  readonly most: readonly Pattern[];
}

export function searchPatterns(patterns: readonly Pattern[], query: readonly string[]): PatternMatches {
  const text = query.join(" ");
  if (text.trim() === "") return { all: patterns, most: patterns };
  const wanted = [...stemsOf(text)];
  const hitsIn = (...texts: readonly string[]): number => {
    const stems = stemsOf(texts.join(" "));
    return wanted.filter((stem) => stems.has(stem)).length;
  };
  const hitsOf = ({ id, name, symptom, cause, remedy, words }: Pattern): number =>
    hitsIn(id, name, symptom, cause, remedy, words);
  const best = Math.max(1, wanted.length / 2, ...patterns.map(hitsOf));
  const most = patterns
    .filter((pattern) => hitsOf(pattern) === best)
    .sort((a, b) => hitsIn(b.id, b.symptom) - hitsIn(a.id, a.symptom));
  return { all: best === wanted.length ? most : [], most };
}

function stemsOf(text: string): Set<string> {
  const words = text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  return new Set(words.filter((word) => !FILLERS.has(word)).map(stemOf));
}

/** Returns a stem that is equal for "retry", "retries" and "retrying". The stem need not be a word. */
function stemOf(word: string): string {
  return (FORMS.get(word) ?? word)
    .replace(/(?<=..[^s])s$/, "")
    .replace(/(?<=...)(ing|ion|ed|e)$/, "")
    .replace(/y$/, "i")
    .replace(/(.)\1$/, "$1");
}
