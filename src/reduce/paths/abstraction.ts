/** The model with one choice of precisions, and the caches that are valid for it. */
import { BudgetedStepClasses } from "./graph/budgeted-steps.ts";
import { PredicateTrees } from "./local/answers.ts";
import type { LocalMessage } from "./local/calls.ts";
import type { Precision } from "./local/fields.ts";
import { RowLayout } from "./local/layout.ts";
import { type NodeRow, projectedValues, RowTable } from "./local/rows.ts";
import { LocalSteps } from "./local/steps.ts";
import type { DecomposedModel } from "./subject.ts";
import { PassedTests, type SharedTests } from "./symmetry/passed-tests.ts";
import { ColumnRenamings } from "./symmetry/renamed.ts";

export class Abstraction {
  readonly subject: DecomposedModel;
  readonly precisions: readonly Precision[];
  readonly layout: RowLayout;
  readonly renamings: ColumnRenamings;
  readonly steps: LocalSteps;
  readonly answers: PredicateTrees;
  readonly budgetedSteps: BudgetedStepClasses;
  readonly projections = new RowTable();

  constructor(subject: DecomposedModel, precisions: readonly Precision[], passed: SharedTests) {
    this.subject = subject;
    this.precisions = precisions;
    this.layout = new RowLayout(subject, precisions, subject.blankState);
    this.renamings = new ColumnRenamings(
      this.layout,
      new PassedTests(subject.engine.parts, passed, precisions),
    );
    this.steps = new LocalSteps(subject, this.layout, this.renamings);
    this.answers = new PredicateTrees(subject, this.layout, this.renamings);
    this.budgetedSteps = new BudgetedStepClasses(this.layout);
  }

  projectionOf(node: number, row: readonly number[]): NodeRow {
    return this.projections.intern(node, projectedValues(this.layout, node, row));
  }

  /** Returns the rows of all nodes in a state. */
  rowsIn(state: Int32Array): number[][] {
    return this.layout.nodes.all.map((node) => this.layout.rowIn(state, node));
  }

  /** Returns the messages in a state, in an order that depends only on their content. */
  messagesIn(state: Int32Array): LocalMessage[] {
    const { model, parts } = this.subject.engine;
    return model.variables.flatMap(({ network, slots, ordinal, role }) =>
      (network === null ? [] : slots).flatMap((link) => {
        const words = parts.content(parts.kinds[ordinal], state[link]);
        // A queue lists its messages. Any other link has pairs of a message and its number of copies.
        return [...new Set(role === "channel" ? words : words.filter((_, at) => at % 2 === 0))]
          .sort((a, b) => parts.compare(parts.messageKindAt(link), a, b))
          .map((message) => this.steps.messageOn(link, message));
      }),
    );
  }
}
