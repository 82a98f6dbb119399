/**
 * Warnings about likely spec mistakes ("slips") that only show during evaluation. Each possible slip has a number that
 * all threads agree on, and a flag in shared memory. Caching hides no slip, because the first evaluation of a formula
 * has already set every flag that a repeated evaluation would set.
 */

import type { SourceLocation } from "../../spec/call-site.ts";
import type { FrontEndRemark, Slips } from "../../spec/model/front-end.ts";
import type { Program } from "../program.ts";
import { isOperation, termsIn } from "../terms/term.ts";

const EXCEPT = "An EXCEPT names a field or key that does not exist, so the EXCEPT changes nothing";
const UNCHANGED = "An UNCHANGED names a variable that the same step changes, so that step is disabled";

export class SlipTable implements Slips {
  readonly #program: Program;
  readonly #remarks: FrontEndRemark[] = [];
  readonly #numbers = new Map<SourceLocation, number>();
  /** Null until a search starts. */
  #flags: Int32Array | null = null;

  constructor(program: Program) {
    this.#program = program;
    // Merge slips by source line, because each instance of a module has its own copy of the terms.
    const byText = new Map<string, number>();
    for (const term of termsIn(...program.formulas)) {
      if (term.kind !== "except" && !isOperation(term, "UNCHANGED")) continue;
      const { place } = term;
      const [name, message] = term.kind === "except" ? ["EXCEPT", EXCEPT] : ["UNCHANGED", UNCHANGED];
      const text = `${name} ${place.file}:${place.line}`;
      this.#numbers.set(
        place,
        byText.getOrInsertComputed(text, () => this.add({ name, message, location: place })),
      );
    }
  }

  get count(): number {
    return this.#remarks.length;
  }

  /** Registers a possible warning and returns its number. Call it only while the model is being declared. */
  add(remark: FrontEndRemark): number {
    return this.#remarks.push(remark) - 1;
  }

  note(number: number): void {
    // No worker waits for a flag: the flags are read when the search is over, after a barrier.
    if (this.#flags?.[number] === 0) Atomics.store(this.#flags, number, 1);
  }

  noteIn(flags: Int32Array): void {
    this.#flags = flags;
    this.#program.compiler.lastingMisses.forwardTo((place) => this.noteAt(place));
  }

  remarksOf(flags: Int32Array): FrontEndRemark[] {
    return this.#remarks.filter((_, number) => flags[number] !== 0);
  }

  noteAt(place: SourceLocation): void {
    const number = this.#numbers.get(place);
    if (number !== undefined) this.note(number);
  }
}
