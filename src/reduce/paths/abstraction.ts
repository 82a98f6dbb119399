/** The model with one choice of precisions, and the caches that are valid for it. */
import { SpendClasses } from "./graph/spends.ts";
import { Answers } from "./local/answers.ts";
import type { Message } from "./local/calls.ts";
import type { Precision } from "./local/fields.ts";
import { Layout } from "./local/layout.ts";
import { coreValues, type Row, RowTable } from "./local/rows.ts";
import { Steps } from "./local/steps.ts";
import type { Subject } from "./subject.ts";
import { Renamings } from "./symmetry/renamed.ts";

export class Abstraction {
  readonly subject: Subject;
  readonly precisions: readonly Precision[];
  readonly layout: Layout;
  readonly renamings: Renamings;
  readonly steps: Steps;
  readonly answers: Answers;
  readonly spends: SpendClasses;
  readonly cores = new RowTable();

  constructor(subject: Subject, precisions: readonly Precision[]) {
    this.subject = subject;
    this.precisions = precisions;
    this.layout = new Layout(subject, precisions, subject.blankState);
    this.renamings = new Renamings(this.layout);
    this.steps = new Steps(subject, this.layout, this.renamings);
    this.answers = new Answers(subject, this.layout, this.renamings);
    this.spends = new SpendClasses(this.layout);
  }

  coreOf(node: number, row: readonly number[]): Row {
    return this.cores.intern(node, coreValues(this.layout, node, row));
  }

  /** Returns the rows of all nodes in a state. */
  rowsIn(state: Int32Array): number[][] {
    return this.layout.nodes.all.map((node) => this.layout.rowIn(state, node));
  }

  /** Returns the messages in a state, in an order that depends only on their content. */
  messagesIn(state: Int32Array): Message[] {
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
