/** An answer to a property, a premise, a constraint or a final test, as the audit sees it. */

import type { Read } from "../../engine/evaluation/observe.ts";
import { avalanche } from "../../engine/parts/words.ts";
import type { CheckAnswer, CheckRun } from "../../engine/properties/checks.ts";
import type { Renaming } from "../../engine/symmetry/renamings.ts";
import { IMPURITY } from "../../spec/errors.ts";
import { isTemporal } from "../../spec/model/definitions.ts";
import {
  type AuditContext,
  type AuditedEvaluation,
  Inputs,
  placesOf,
  type RenamedRun,
  type Whole,
} from "./audited-evaluation.ts";
import { NamePattern } from "./name-pattern.ts";

export class AuditedAnswer implements AuditedEvaluation<CheckAnswer> {
  readonly of: number;
  readonly name: string;
  readonly culprit: string;
  readonly impurity = IMPURITY.property;
  readonly reads: readonly Read[];
  readonly made: CheckAnswer;
  readonly places: number;
  readonly content: number;
  readonly #context: AuditContext;
  readonly #run: CheckRun;
  #states: readonly [Int32Array, Int32Array];
  #read: Inputs | null = null;

  constructor(context: AuditContext, run: CheckRun) {
    const { check, reads, before, after, answer } = run;
    this.#context = context;
    this.#run = run;
    this.#states = [before, after];
    this.reads = reads;
    this.made = answer;
    this.culprit = check.name;
    this.name = check.kind === "final" ? `final ${check.name}` : check.name;
    this.of = context.model.actions.length + check.ordinal;
    const pattern = new NamePattern(context.parts);
    const places = placesOf(context.parts, reads, this.#states, pattern);
    this.places = avalanche(places ^ textOf(answer).length);
    pattern.addBound(run.instance.bound);
    this.content = pattern.hash;
  }

  keep(): void {
    const [before, after] = this.#states;
    const kept = before.slice();
    this.#states = [kept, before === after ? kept : after.slice()];
  }

  reversedReads(): readonly Read[] {
    const { check, instance } = this.#run;
    return this.#context.checks.observe(check, instance.bound, ...this.#states, true).reads;
  }

  isRepeatable(): boolean {
    const { check, instance, answer } = this.#run;
    const again = this.#context.checks.answerUnobserved(check, instance.bound, ...this.#states);
    return textOf(again) === textOf(answer);
  }

  under(renaming: Renaming): RenamedRun<CheckAnswer> {
    const { checks, canonicalizer, renamedStates } = this.#context;
    const { check, instance: own } = this.#run;
    const instance = check.renamed.of(own, renaming);
    const states = (): readonly [Int32Array, Int32Array] => {
      const [before, after] = this.#states;
      const from = renamedStates.of(before, renaming);
      return [from, before === after ? from : canonicalizer.permute(after, renaming)];
    };
    return {
      input: () => this.#inputs().under(renaming, avalanche((instance?.ordinal ?? -1) + 1)),
      make: () => {
        if (instance === null) return null;
        const { answer, reads } = checks.observe(check, instance.bound, ...states());
        return { made: answer, reads };
      },
      told: textOf,
      // A temporal property follows each of its instances by itself, so instances are compared one by one.
      whole: () => (isTemporal(check.property?.kind ?? "") ? null : this.#wholeIn(states())),
    };
  }

  toldUnder(): string {
    return textOf(this.made);
  }

  #inputs(): Inputs {
    this.#read ??= new Inputs(this.#context.parts, this.reads, this.#states);
    return this.#read;
  }

  /**
   * Describes the answers of all instances together, as far as the search uses them: it asks whether all are true, or
   * whether any is.
   */
  #wholeIn(states: readonly [Int32Array, Int32Array]): Whole {
    const { check } = this.#run;
    const runs = check.instances.map(({ bound }) => this.#context.checks.observe(check, bound, ...states));
    const answers = new Set(runs.map(({ answer }) => textOf(answer)));
    const isOneEnough = check.kind === "reachable" || check.kind === "premise" || check.kind === "final";
    const told =
      isOneEnough && answers.has("true")
        ? "true"
        : ["false", "error"].filter((one) => answers.has(one)).join();
    return { told, reads: runs.flatMap(({ reads }) => reads) };
  }
}

function textOf(answer: CheckAnswer): string {
  return typeof answer === "boolean" ? String(answer) : "error";
}
