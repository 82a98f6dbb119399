/** The audit's adapter for an evaluation of a property, a premise, a constraint or a final-state test. */

import type { Read } from "../../engine/evaluation/observe.ts";
import { avalanche } from "../../engine/parts/words.ts";
import type { CheckAnswer, CheckEvaluation } from "../../engine/properties/checks.ts";
import type { Renaming } from "../../engine/symmetry/renamings.ts";
import { IMPURITY } from "../../spec/errors.ts";
import { isTemporal } from "../../spec/model/definitions.ts";
import {
  type AuditContext,
  type AuditedEvaluation,
  Inputs,
  placesOf,
  type RenamedEvaluation,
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
  readonly #evaluation: CheckEvaluation;
  #states: readonly [Int32Array, Int32Array];
  #read: Inputs | null = null;

  constructor(context: AuditContext, evaluation: CheckEvaluation) {
    const { check, reads, before, after, answer } = evaluation;
    this.#context = context;
    this.#evaluation = evaluation;
    this.#states = [before, after];
    this.reads = reads;
    this.made = answer;
    this.culprit = check.name;
    this.name = check.kind === "final" ? `final ${check.name}` : check.name;
    this.of = context.model.actions.length + check.ordinal;
    const pattern = new NamePattern(context.parts);
    const places = placesOf(context.parts, reads, this.#states, pattern);
    this.places = avalanche(places ^ textOf(answer).length);
    pattern.addBound(evaluation.instance.bound);
    this.content = pattern.hash;
  }

  save(): void {
    const [before, after] = this.#states;
    const saved = before.slice();
    this.#states = [saved, before === after ? saved : after.slice()];
  }

  reversedReads(): readonly Read[] {
    const { check, instance } = this.#evaluation;
    return this.#context.checks.observe(check, instance.bound, ...this.#states, true).reads;
  }

  isRepeatable(): boolean {
    const { check, instance, answer } = this.#evaluation;
    const again = this.#context.checks.answerUnobserved(check, instance.bound, ...this.#states);
    return textOf(again) === textOf(answer);
  }

  under(renaming: Renaming): RenamedEvaluation<CheckAnswer> {
    const { checks, canonicalizer, renamedStates } = this.#context;
    const { check, instance: own } = this.#evaluation;
    const instance = check.renamed.of(own, renaming);
    const states = (): readonly [Int32Array, Int32Array] => {
      const [before, after] = this.#states;
      const from = renamedStates.of(before, renaming);
      return [from, before === after ? from : canonicalizer.permute(after, renaming)];
    };
    return {
      input: () => {
        this.#read ??= new Inputs(this.#context.parts, this.reads, this.#states);
        return this.#read.under(renaming, avalanche((instance?.ordinal ?? -1) + 1));
      },
      make: () => {
        if (instance === null) return null;
        const { answer, reads } = checks.observe(check, instance.bound, ...states());
        return { made: answer, reads };
      },
      describe: textOf,
      // A temporal property tracks each instance separately, so each instance must be symmetric by itself.
      whole: () => (isTemporal(check.property?.kind ?? "") ? null : this.#wholeIn(states())),
    };
  }

  describeUnder(): string {
    return textOf(this.made);
  }

  /** Describes the combined result of all instances. For a reachable, premise or final check, one true is enough. */
  #wholeIn(states: readonly [Int32Array, Int32Array]): Whole {
    const { check } = this.#evaluation;
    const evaluations = check.instances.map(({ bound }) =>
      this.#context.checks.observe(check, bound, ...states),
    );
    const answers = new Set(evaluations.map(({ answer }) => textOf(answer)));
    const isOneEnough = check.kind === "reachable" || check.kind === "premise" || check.kind === "final";
    const text =
      isOneEnough && answers.has("true")
        ? "true"
        : ["false", "error"].filter((one) => answers.has(one)).join();
    return { text, reads: evaluations.flatMap(({ reads }) => reads) };
  }
}

function textOf(answer: CheckAnswer): string {
  return typeof answer === "boolean" ? String(answer) : "error";
}
