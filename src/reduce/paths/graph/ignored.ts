/**
 * Tests the claims of a written `m.ignore` on the graphs: an ignored message has no effect, stays ignored, and blocks
 * no queue. The search drops no message, so no verdict rests on them. But the other searches refuse a false claim, and this
 * one must not hide it.
 */

import { ignores } from "../../../engine/evaluation/evaluate-spec.ts";
import { Recorder } from "../../../engine/evaluation/observe.ts";
import type { FilteredLink } from "../../../engine/ignore/ignored.ts";
import type { LocalMessage } from "../local/calls.ts";
import { NeedsRefinement } from "../local/fields.ts";
import { BUDGETS, type RowLayout } from "../local/layout.ts";
import { columnsOfReads } from "../local/reads.ts";
import {
  type LocalEvaluation,
  type MemoizedFunction,
  resultOf,
  TreeBranch,
  type ValueAt,
} from "../local/tree.ts";
import { Unfit } from "../obstacles.ts";
import type { DecomposedModel } from "../subject.ts";
import { COST, type WorkMeter } from "../work.ts";
import type { Graph, Vertex } from "./graph.ts";

interface Test extends MemoizedFunction<{ readonly isIgnored: boolean }> {
  readonly link: FilteredLink;
}

export class IgnoreTests {
  readonly #subject: DecomposedModel;
  readonly #layout: RowLayout;
  readonly #tests = new Map<LocalMessage, Test[]>();

  constructor(subject: DecomposedModel, layout: RowLayout) {
    this.#subject = subject;
    this.#layout = layout;
  }

  /** Throws if a claim fails on the graphs, even on an impossible step. Another method then decides whether it is false. */
  expectTrue(graph: Graph, work: WorkMeter): void {
    const { messages, nodes } = graph;
    for (const message of messages)
      for (const test of this.#testsOf(message)) {
        const { vertices } = nodes[message.node];
        const ignoring = new Set(
          vertices.filter(
            ({ projection }) => resultOf(test, ({ offset }) => projection.values[offset]).isIgnored,
          ),
        );
        work.add(COST.leaf * vertices.length);
        for (const vertex of ignoring)
          if (
            hasEffect(message, vertex) ||
            vertex.exits.some(({ to }) => !ignoring.has(to)) ||
            (test.link.network.role === "channel" && !isConsumed(message, vertex, graph))
          )
            throw new Unfit(`the test of m.ignore(${test.link.network.name}) may be false`);
      }
  }

  #testsOf(message: LocalMessage): readonly Test[] {
    return this.#tests.getOrInsertComputed(message, () =>
      this.#subject.engine.ignored.links
        .filter(({ slot }) => slot === message.link)
        .map((link) => ({
          link,
          root: new TreeBranch<{ isIgnored: boolean }>(),
          evaluate: (valueAt: ValueAt) => this.#evaluate(link, message, valueAt),
        })),
    );
  }

  #evaluate(
    link: FilteredLink,
    message: LocalMessage,
    valueAt: ValueAt,
  ): LocalEvaluation<{ isIgnored: boolean }> {
    const layout = this.#layout;
    const { engine, evaluator, blankState } = this.#subject;
    const state = blankState.slice();
    layout.writeConcrete(state, layout.nodes.all[message.node], valueAt);
    const recorder = new Recorder();
    recorder.notesUnused = false;
    const value = engine.parts.message(link.network.ordinal, message.part);
    const isIgnored = evaluator.during(() =>
      ignores(link.rules, value, link.receiver, engine.parts.observed(state), recorder),
    );
    const reads = columnsOfReads(layout, recorder.reads);
    const abstracted = reads.find(({ abstractIndex }) => abstractIndex >= 0);
    if (abstracted !== undefined) throw new NeedsRefinement(abstracted.field!, "concrete");
    return { reads, leaf: { isIgnored } };
  }
}

/** Tries only the first value of each abstract column and of the cells. */
function isConsumed({ calls }: LocalMessage, vertex: Vertex, { nodes, budgetedSteps }: Graph): boolean {
  const valueAt: ValueAt = ({ node, offset, abstractIndex }) => {
    if (node === BUDGETS) return budgetedSteps.rests[offset];
    const { projection, valueSets } = node === vertex.node ? vertex : nodes[node].vertices[0];
    return abstractIndex < 0 ? projection.values[offset] : valueSets[abstractIndex].values[0];
  };
  return calls.some((call) => resultOf(call, valueAt).outcomes.length > 0);
}

function hasEffect(message: LocalMessage, { loop, exits }: Vertex): boolean {
  return [loop, ...exits].some(({ edges }) => edges.some(({ messages }) => messages?.includes(message)));
}
