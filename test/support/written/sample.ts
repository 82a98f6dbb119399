/** Compares one written spec after another, and tells of the first that fails how to look at it. */
import {
  type Compared,
  compare,
  compareLearned,
  compareResumed,
  compareThreads,
  unlessRefused,
} from "./comparison.ts";
import { shortened } from "./shorten.ts";
import { writtenSpec } from "./written-spec.ts";

/** Of how many specs one is also compared with what takes longer. */
const RESUMED_EVERY = 4;
const THREADS_EVERY = 12;

/** What goes wrong with a spec in this thread; null if nothing does. All differences count as one. */
function failureOf(text: string): string | null {
  try {
    const compared = unlessRefused(() => compare(text));
    if (compared !== null) compareResumed(text, compared.depthMax, 2);
    return null;
  } catch (thrown) {
    const { name, message } = thrown as Error;
    return name === "AssertionError" ? name : message;
  }
}

/** The error of a spec, with as much of its text as shows it. */
function told(seed: number, text: string, error: Error): Error {
  const failure = failureOf(text);
  const shown = failure === null ? text : shortened(text, (shorter) => failureOf(shorter) === failure);
  const lines = [
    `A search differs from the oracle or from another, or fails: ${error.message}`,
    `Repeat it with DSCHECK_SEED=${seed} DSCHECK_RANDOM=1 npm run test:nightly -- written-specs`,
    "or save this spec as written.ts, and see what npx dscheck written.ts finds:",
    "",
    shown,
  ];
  return new Error(lines.join("\n"), { cause: error });
}

/** What is found in the spec of a seed, however it is searched. */
async function comparedSeed(seed: number, text: string): Promise<Compared | null> {
  try {
    const compared = unlessRefused(() => compare(text));
    if (compared === null) return null;
    const { depthMax } = compared;
    unlessRefused(() => compareLearned(text, seed));
    if (seed % RESUMED_EVERY === 0) compareResumed(text, depthMax, seed % 5);
    if (seed % THREADS_EVERY === 0) await compareThreads(text, depthMax);
    return compared;
  } catch (error) {
    throw told(seed, text, error as Error);
  }
}

export interface Sample {
  /** The texts of the specs that were searched. */
  readonly searched: readonly string[];
  readonly refused: number;
  readonly verdicts: ReadonlySet<string>;
  /** Why searches switched `m.ignore` off, and how many specs have it and kept it on. */
  readonly ignoreOffReasons: readonly string[];
  readonly reducedCount: number;
}

/** Compares specs from a seed on, as long as `goesOn` says of their number. */
export async function sampled(first: number, goesOn: (count: number) => boolean): Promise<Sample> {
  const searched: string[] = [];
  const verdicts = new Set<string>();
  const ignoreOffReasons: string[] = [];
  let reducedCount = 0;
  let count = 0;
  for (; goesOn(count); count++) {
    const seed = first + count;
    const text = writtenSpec(seed);
    const compared = await comparedSeed(seed, text);
    if (compared === null) continue;
    searched.push(text);
    ignoreOffReasons.push(...compared.ignoreOff.map(({ because }) => because));
    if (text.includes("m.ignore") && compared.ignoreOff.length === 0) reducedCount++;
    for (const verdict of compared.verdicts) verdicts.add(verdict);
  }
  return { searched, refused: count - searched.length, verdicts, ignoreOffReasons, reducedCount };
}
