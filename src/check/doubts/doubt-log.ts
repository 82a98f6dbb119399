/** Receives the doubts of the commands that take a spec's steps without a search, such as `replay`. */

import { oneLine } from "../../base/errors.ts";
import { ACCEPTED, type Doubt, doubtFields, doubtText } from "../../report/doubts.ts";
import type { GivenDoubtPolicy } from "../options/options.ts";

/**
 * Collects doubts for a command's report. It also prints them on standard error as they arise, because the command may
 * end with an error that a doubt explains, and then it has no report.
 */
export class DoubtLog {
  readonly notes: Doubt[] = [];
  readonly #allowed: readonly string[];

  constructor(given?: GivenDoubtPolicy) {
    this.#allowed = given?.allowed ?? [];
  }

  readonly add = (doubt: Doubt): void => {
    this.notes.push(doubt);
    const accepted = this.notes.filter(({ kind }) => kind === ACCEPTED);
    const { notes } = doubtFields([...accepted, doubt], { isStrict: false, allowed: this.#allowed });
    if (notes !== undefined) printDoubt(doubt);
  };
}

/** Several threads of one command may run the same spec. */
const printed = new Set<string>();

/** Lets the next command of this process print the same doubts again. */
export function forgetPrintedDoubts(): void {
  printed.clear();
}

function printDoubt(doubt: Doubt): void {
  const text = doubtText(doubt);
  if (!printed.has(text)) process.stderr.write(`dscheck: doubt: ${oneLine(text)}\n`);
  printed.add(text);
}
