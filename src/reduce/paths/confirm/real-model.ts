/**
 * The unchanged model, on an ordinary engine of its own: real networks, real restarts and whole values. Only its steps count
 * as evidence, and only its walks test the formulas. It shares nothing with the graphs, so its ids must be translated.
 */
import { BEYOND } from "../../../engine/evaluation/decision-tree.ts";
import { ROW } from "../../../engine/evaluation/evaluation-tree.ts";
import type { WorkerContext } from "../../../search/context.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import type { ModelSystem } from "../../../walks/model-system.ts";
import type { Checked, Choice, WalkStep, WalkTrace } from "../../../walks/system.ts";
import { ABSENT, PairMap } from "../../sets/tables.ts";
import { goalsOf, systemFor } from "../../sets/traces.ts";
import type { Abstraction } from "../abstraction.ts";
import type { LocalMessage } from "../local/calls.ts";
import type { CaseQuery } from "../queries.ts";

/** The steps of a path from its initial state, in a form that means the same in every worker. */
export type PortableTrace = readonly (readonly [instance: number, messageHash: number, outcome: number])[];

export function routeOf(steps: readonly WalkStep<Ids>[]): PortableTrace {
  return steps.map(({ choice, outcome }) => [choice.instance.ordinal, choice.content, outcome]);
}

/** Takes the steps of a route, up to its first failure. */
export function pathOf(system: ModelSystem, start: number, route: PortableTrace): WalkTrace<Ids> {
  const steps: WalkStep<Ids>[] = [];
  let state = system.starts[start];
  let failure = system.startFailures[start];
  for (const [instance, messageHash, outcome] of route) {
    const choice = system
      .choicesOf(state, system.instances[instance])
      .find(({ content }) => content === messageHash);
    const step = choice && system.steps(state, choice)[outcome];
    if (failure !== null || step === undefined) break;
    const checked = system.check(state, step);
    failure = typeof checked === "object" ? checked.failure : null;
    steps.push(step);
    state = step.to;
  }
  return { start, steps, failure };
}

export class RealModel {
  readonly system: ModelSystem;
  /** The failures that are already reported. The system's steps pass them. */
  readonly known: readonly string[];
  readonly #context: WorkerContext;
  /** By part kind and id: the id in the engine of the graphs. */
  readonly #translated = new PairMap();
  readonly #scratch: Ids;

  constructor(context: WorkerContext, known: readonly string[]) {
    const goals = goalsOf(context.engine);
    this.system = systemFor(context, (name) => !known.includes(name) && !goals.includes(name), true);
    this.known = known;
    this.#context = context;
    this.#scratch = new Int32Array(context.engine.model.slotCount);
  }

  #translate(kind: number, id: number): number {
    const known = this.#translated.get(kind, id);
    if (known !== ABSENT) return known;
    const { parts } = this.#context.engine;
    parts.resizeIfNeeded();
    return this.#translated.set(kind, id, parts.intern(kind, this.system.engine.parts.value(kind, id)));
  }

  rowIn({ layout }: Abstraction, state: Ids, index: number): number[] {
    const node = layout.nodes.all[index];
    const { kindAt } = layout.engine.parts;
    for (const slot of node.slots) this.#scratch[slot] = this.#translate(kindAt[slot], state[slot]);
    return layout.rowIn(this.#scratch, node);
  }

  messageOn({ steps, layout }: Abstraction, link: number, message: number): LocalMessage {
    return steps.messageOn(link, this.#translate(layout.engine.parts.messageKindAt(link), message));
  }

  sentBy(abstraction: Abstraction, { effect }: WalkStep<Ids>): LocalMessage[] {
    const { sends = [] } = effect ?? {};
    return sends.flatMap((link, at) =>
      at % 2 === 0 ? this.messageOn(abstraction, link, sends[at + 1]) : [],
    );
  }

  /** Whether a step loses or duplicates a message. The graphs have no such steps. */
  isTransport({ choice }: WalkStep<Ids>): boolean {
    return this.system.engine.model.actions[choice.instance.kind].transport !== null;
  }

  /** Returns the index of the budget that a step spends, unless a network spends it; else -1. */
  budgetOf({ layout }: Abstraction, from: Ids, step: WalkStep<Ids>): number {
    return this.isTransport(step) ? -1 : layout.budgetSlots.findIndex((slot) => from[slot] !== step.to[slot]);
  }

  /** Whether the evaluation of a choice reads a slot. */
  reads(state: Ids, { instance, message }: Choice, slot: number): boolean {
    const { transitions } = this.system.engine;
    const row = transitions.evaluate(transitions.instances[instance.ordinal], message, state);
    const { rows } = transitions.trees;
    const reads = rows.subarray(row + ROW.reads, row + ROW.reads + rows[row + ROW.readCount]);
    return reads.some((read) => (read & (BEYOND - 1)) % state.length === slot);
  }

  /** The other searches evaluate goals outside the constraints too, but no actions. */
  isEvidence(query: CaseQuery, state: Ids, checked: Checked): boolean {
    const counts = checked === "inside" || query.about === "state";
    return query.role === "evidence" && counts && this.shows(query, state);
  }

  /** Whether a state answers a query with yes. */
  shows(query: CaseQuery, state: Ids): boolean {
    const { system } = this;
    const { checks } = system.engine;
    system.makeRoom();
    if ("check" in query) return checks.some(checks.all[query.check.ordinal], state) === true;
    const isPossible = ({ instance, message }: Choice): boolean =>
      system.evaluations
        .of(state, instance, message)
        .outcomes.some((one) => system.apply(state, one, this.#scratch));
    return system.instances.some(
      (instance) => instance.kind === query.action && system.choicesOf(state, instance).some(isPossible),
    );
  }
}
