/** A formula in conjunctive normal form, as the input of the solver. It knows nothing of models or graphs. */
import { Words } from "./words.ts";

/** The literals of variable v are 2v, and 2v + 1 for its negation. */
export type Literal = number;

export function not(literal: Literal): Literal {
  return literal ^ 1;
}

export class Cnf {
  variableCount = 0;
  /** Pairs of literals. The first implies the second. Each binary clause gives two pairs. */
  readonly implications = new Words();
  /** The other clauses, each as its length and its literals. */
  readonly clauses = new Words();
  /** Lists of literals, each as its length and its literals. A group is named by its position here. */
  readonly groups = new Words();
  /** Pairs of a literal and a group. If the literal is true, all other literals of the group are false. */
  readonly exclusions = new Words();

  /** Returns the positive literal of a new variable. */
  addVariable(): Literal {
    return 2 * this.variableCount++;
  }

  addImplication(premise: Literal, conclusion: Literal): void {
    this.implications.push(premise);
    this.implications.push(conclusion);
    this.implications.push(not(conclusion));
    this.implications.push(not(premise));
  }

  /** Adds the clause of `first` and `rest`. No variable may occur twice in it. */
  addClause(first: Literal, rest: readonly Literal[] = []): void {
    if (rest.length === 1) return this.addImplication(not(first), rest[0]);
    this.clauses.push(rest.length + 1);
    this.clauses.push(first);
    for (const literal of rest) this.clauses.push(literal);
  }

  /** Says that each of `literals` excludes each other literal of `group`. This takes less room than binary clauses. */
  addExclusions(literals: readonly Literal[], group: readonly Literal[]): void {
    const position = this.groups.length;
    this.groups.push(group.length);
    for (const literal of group) this.groups.push(literal);
    for (const literal of literals) {
      this.exclusions.push(literal);
      this.exclusions.push(position);
    }
  }

  addAtMostOne(literals: readonly Literal[]): void {
    if (literals.length > 1) this.addExclusions(literals, literals);
  }

  isSatisfiedBy(isTrue: (literal: Literal) => boolean): boolean {
    const { implications, clauses, groups, exclusions } = this;
    for (let at = 0; at < implications.length; at += 4)
      if (isTrue(implications.all[at]) && !isTrue(implications.all[at + 1])) return false;
    for (let at = 0; at < clauses.length; at += clauses.all[at] + 1)
      if (!hasTrue(clauses.all, at + 1, clauses.all[at], isTrue)) return false;
    for (let at = 0; at < exclusions.length; at += 2) {
      const literal = exclusions.all[at];
      const group = exclusions.all[at + 1];
      const isExcluded = (other: Literal): boolean => other !== literal && isTrue(other);
      if (isTrue(literal) && hasTrue(groups.all, group + 1, groups.all[group], isExcluded)) return false;
    }
    return true;
  }
}

/** Whether one of the `count` literals from `start` on is true. */
export function hasTrue(
  literals: Int32Array,
  start: number,
  count: number,
  isTrue: (literal: Literal) => boolean,
): boolean {
  for (let at = start; at < start + count; at++) if (isTrue(literals[at])) return true;
  return false;
}
