/**
 * The kinds of outcome that the traces have covered, and for which reasons.
 *
 * A step's *kind of outcome* is its action, the fields that it changes, and the types of the messages that it sends. So a
 * refused message is a kind. But a guard may refuse for several reasons, and code that omits one of them differs only where
 * no other applies. So each kind is combined with each pair of the step's facts (facts.ts), as in pairwise testing.
 *
 * All keys are hashes of contents, so they stay valid when the engine is emptied. A collision can only cost a test.
 */
import { avalanche } from "../../../engine/parts/words.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import type { Choice, WalkStep } from "../../../walks/system.ts";
import type { ItfEvents } from "./itf-events.ts";
import { type StepFacts, StepReader } from "./step-facts.ts";
import type { TestedSystem } from "./tested-system.ts";

/** The pairs grow with the square of this number. Further facts of an action that reads much count only alone. */
const PAIRED_FACTS_MAX = 64;

/** A set of the upper 24 bits of hashes. It takes 2 MiB, however many walks there are. */
class Hashes {
  readonly #bits = new Uint8Array(2 ** 21);

  has(hash: number): boolean {
    return (this.#bits[hash >>> 11] & bitOf(hash)) !== 0;
  }

  add(hash: number): void {
    this.#bits[hash >>> 11] |= bitOf(hash);
  }
}

function bitOf(hash: number): number {
  return 1 << ((hash >>> 8) & 7);
}

export class OutcomeCoverage {
  /** Each entry is a kind of outcome with a pair of facts. */
  readonly #covered = new Hashes();
  /** The steps, with the values that they read, that cover nothing new. This saves most of the work. */
  readonly #known = new Hashes();
  readonly #reader: StepReader;

  constructor(events: ItfEvents) {
    this.#reader = new StepReader(events);
  }

  /** Whether a step would cover something new. The step must not fail. */
  isNew(system: TestedSystem, from: Ids, step: WalkStep<Ids>): boolean {
    return this.#uncovered(system, from, step) !== null;
  }

  /** Notes a step of a trace. Returns its kind of outcome if it covers something new, and else null. */
  note(system: TestedSystem, from: Ids, step: WalkStep<Ids>): number | null {
    const found = this.#uncovered(system, from, step);
    if (found === null) return null;
    for (const pair of pairsOf(found)) this.#covered.add(pair);
    return found.kind;
  }

  /** The code cannot refuse a fault, so a fault covers nothing. */
  #uncovered(system: TestedSystem, from: Ids, step: WalkStep<Ids>): StepFacts | null {
    if (step.isFault) return null;
    const key = avalanche(keyOf(system, from, step.choice) + step.outcome);
    if (this.#known.has(key)) return null;
    const found = this.#reader.factsOf(system, from, step);
    if (pairsOf(found).some((pair) => !this.#covered.has(pair))) return found;
    this.#known.add(key);
    return null;
  }
}

/** Returns the kind alone, with each fact, and with each pair of facts. */
function pairsOf({ kind, facts }: StepFacts): number[] {
  const pairs = [kind];
  for (let second = 0; second < facts.length; second++)
    for (let first = second < PAIRED_FACTS_MAX ? 0 : second; first <= second; first++)
      pairs.push(avalanche(kind + facts[first] + facts[second]));
  return pairs;
}

function keyOf(system: TestedSystem, state: Ids, choice: Choice): number {
  const { parts } = system.walked.engine;
  let key = avalanche(avalanche(choice.instance.ordinal + 1) + choice.content);
  for (const slot of system.variablesRead(state, choice))
    key = avalanche(key + parts.hashOfPart(slot, state[slot]));
  return key;
}
