/** Where the grammar and our parser differ. SANY decides: recorded/differences.json has TLC's value of A, or "refused". */
const { raw } = String;

export const DIFFERENCES: Readonly<Record<string, string>> = {
  "the grammar accepts operators of which neither has precedence": "A == 1 + 2 % 3",
  "the grammar does so after a prefix operator too": raw`A == SUBSET {1} \X {2}`,
  "the grammar reads ~ before parentheses as a call": "A == ~(1) = 2",
  "the grammar takes a tab for one column": "A ==    /\\ FALSE\n\t/\\ TRUE \\/ TRUE",
  "the grammar does not end a list at the next arm of a CASE": raw`A == CASE FALSE -> /\ TRUE [] OTHER -> FALSE`,
  "the grammar parses PlusCal in comments": '(* --algorithm " *) A == 1',
};

export function moduleOfDifference(text: string): string {
  return `---- MODULE M ---- EXTENDS Integers, TLC\n${text}\nASSUME PrintT(<<"A", A>>)\n====\n`;
}
