/** Says in a sentence what the answers of an edited property show. */
import type { PropertyJudgement } from "./edited-property.ts";
import { mutantTextOf } from "./mutant-text.ts";

export function judgementInWords(judgement: PropertyJudgement): string {
  switch (judgement.outcome) {
    case "same":
      return "It gives the same answers as before, also on the states of mutants.";
    case "incomparable":
      return "Its text decides, because its answers cannot be compared: its options, its inputs or the ids have changed.";
    case "constant":
      return "Its text decides, because no mutant changes its answer.";
    case "different": {
      const { mutant, version } = judgement;
      const source = mutant === null ? "" : `a mutant of line ${mutantTextOf(mutant).line} of `;
      return `It gives another answer than before in a state of ${source}the ${version === "old" ? "old" : "new"} version.`;
    }
    case "untested": {
      const version = judgement.version === "old" ? "old" : "new";
      return `Its text decides, because no state fully tests line ${mutantTextOf(judgement.code).line} of the ${version} version.`;
    }
    default:
      return judgement satisfies never;
  }
}
