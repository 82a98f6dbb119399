/**
 * Activates the mutants of a switched module (switched-source.ts), and records which functions of the spec run their code.
 * A mutant of the rules is active only in them, so a property that calls a mutated helper still runs the original code.
 * The switch is a global, so a thread has one instance, and must be retired.
 */

import { type FunctionKind, watchCalls } from "../../engine/evaluation/call-frame.ts";
import { callBegins, callEnds } from "../../search/spec-calls.ts";
import { toleratesMistakes } from "../../spec/values/mistakes.ts";
import { EXECUTED, SWITCH } from "./switched-source.ts";

/** The indexes of the active mutants. */
export interface ActiveMutants {
  readonly inRules: number | null;
  /** This mutant is active in properties and in the functions of histories. */
  readonly inProperties?: number | null;
}

const RULES: ReadonlySet<FunctionKind | undefined> = new Set(["action", "change"] as const);

export class MutantSwitches {
  /** The EXECUTED flags of each mutant. */
  readonly executed: Uint8Array;
  /** By the name of a function that is no rule, such as a property: the mutants whose code it has run. */
  readonly executedBy = new Map<string, Set<number>>();
  /** Whether the active mutant of the rules has run since it was activated. */
  hasMutantRun = false;
  /** The spec functions that are being evaluated, outermost first. */
  readonly #running: { readonly kind: FunctionKind; readonly name: string }[] = [];
  #active: ActiveMutants = { inRules: null };

  constructor(mutantCount: number) {
    toleratesMistakes.value = true;
    this.executed = new Uint8Array(mutantCount);
    watchCalls({
      begins: (kind, name) => {
        this.#running.push({ kind, name });
        callBegins(`${kind} ${name}`);
      },
      ends: () => {
        this.#running.pop();
        callEnds();
      },
    });
    Object.assign(globalThis, { [SWITCH]: (mutant: number) => this.#isActive(mutant) });
  }

  activate(mutants: ActiveMutants): void {
    this.#active = mutants;
    this.hasMutantRun = false;
    this.#running.length = 0;
  }

  #isActive(mutant: number): boolean {
    const caller = this.#running.at(-1);
    const isRule = RULES.has(caller?.kind);
    this.executed[mutant] |= isRule ? EXECUTED.byRules : EXECUTED.elsewhere;
    if (caller === undefined) return false;
    this.hasMutantRun ||= isRule && mutant === this.#active.inRules;
    // An `m.ignore` function must agree with the mutated actions.
    if (isRule || caller.kind === "ignore") return mutant === this.#active.inRules;
    this.executedBy.getOrInsertComputed(caller.name, () => new Set<number>()).add(mutant);
    return mutant === this.#active.inProperties;
  }
}
