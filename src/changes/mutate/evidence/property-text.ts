/** Says in a sentence what the mutants show about an edited property. */
import { plural } from "../../../base/text/layout.ts";
import type { PropertyJudgement } from "./edited-property.ts";
import { mutantTextOf } from "./mutant-text.ts";

export function judgementInWords(judgement: PropertyJudgement): string {
  switch (judgement.outcome) {
    case "kept":
      return `It still catches ${allMistakes(judgement.count)}, and these test each part of its edit.`;
    case "rewritten":
      return `It still catches ${allMistakes(judgement.count)}. But its text decides, because mutants cannot show that another formula is as strong.`;
    case "unviolated":
      return "Its text decides, because no mutant of the unedited rules violates it.";
    case "lost":
      return "It no longer catches a mistake that it caught.";
    case "later":
      return "It now accepts the steps with which it caught a mistake, and catches that mistake only in other runs.";
    case "untested": {
      const { line } = mutantTextOf(judgement.code);
      const code =
        judgement.version === "old" ? `line ${line} of the old version` : `the new code in line ${line}`;
      return `Its text decides, because no mutant fully tests ${code}.`;
    }
    default:
      return judgement satisfies never;
  }
}

function allMistakes(count: number): string {
  return count === 1 ? "its mistake" : `all ${plural(count, "mistake")}`;
}
