/**
 * The nodes of random walks. Each node has a driver process of its own, which stays in the node's last state, so a step
 * of a walk is one command. A state is identified by its history, so no digest is needed. Only a step from an earlier
 * state, as the shrinker takes it, rebuilds the node.
 */
import type { FieldListener, LiveLibrary } from "../../../spec/model/implementation.ts";
import {
  CRASHED,
  historyOf,
  type LibraryGraph,
  type LibraryStep,
  type NodeState,
  notDeterministic,
} from "../node-graph.ts";
import { Driver, differenceOf, type JsonObject } from "../protocol.ts";
import { stateValue } from "../state-values.ts";
import type { NodeValue } from "../views.ts";
import { watchedNode } from "./watched-node.ts";

export class LiveNodes implements LiveLibrary {
  readonly variable: LiveLibrary["variable"];
  /** By node, from 0. Nodes may share a driver, which then rebuilds a node whenever another one has acted. */
  readonly #drivers: readonly Driver[];
  readonly #resets: readonly LibraryStep[];
  readonly #states = new Map<string, NodeState>();
  /** The state that each driver's node is in. */
  readonly #current = new Map<Driver, NodeState>();
  #isDry = false;
  commandCount = 0;
  #commandCountMax = Number.POSITIVE_INFINITY;

  constructor({ driver, resets }: LibraryGraph, variable: LiveLibrary["variable"]) {
    this.variable = variable;
    const connections = resets.map(() => driver.connection.another?.());
    // Walks compare no states, so a driver that only takes walks may omit its digests.
    this.#drivers = connections.map((one) =>
      one ? new Driver(one, resets.length, { digest: false }) : driver,
    );
    this.#resets = resets;
    this.forget();
  }

  get stateCount(): number {
    return this.#states.size;
  }

  forget(): void {
    this.#states.clear();
    this.#current.clear();
    for (const reset of this.#resets) this.#add(reset, reset.to.id, reset.to.node);
  }

  dryRun<T>(evaluate: () => T): T {
    this.#isDry = true;
    try {
      return evaluate();
    } finally {
      this.#isDry = false;
    }
  }

  limitedTo<T>(commandsMax: number, evaluate: () => T): T | null {
    this.#commandCountMax = this.commandCount + commandsMax;
    try {
      const result = evaluate();
      return this.commandCount > this.#commandCountMax ? null : result;
    } finally {
      this.#commandCountMax = Number.POSITIVE_INFINITY;
    }
  }

  watched(node: unknown, onRead: FieldListener): object {
    return watchedNode(node as NodeValue, onRead);
  }

  step(id: string, command: string): LibraryStep {
    const from = this.#states.get(id)!;
    if (this.#isDry) {
      const [last] = from.reachedBy;
      return { ...last, result: { ...last.result, sent: [], outputs: [] } };
    }
    if (++this.commandCount > this.#commandCountMax) throw new Error("the step has too many commands");
    return from.next.get(command) ?? this.#ask(from, command);
  }

  #ask(from: NodeState, command: string): LibraryStep {
    const driver = this.#drivers[from.node - 1];
    if (this.#current.get(driver) !== from) this.#rebuild(driver, from);
    const [line] = driver.connection.ask([command]);
    const answer = driver.result(command, line);
    // The view is stored as a state value, which shares its unchanged parts with the last view.
    const result = { ...answer, view: stateValue(answer.view, from.reachedBy[0].result.view) as JsonObject };
    const id = (result.crashed === null ? "" : CRASHED) + this.#states.size;
    const step = this.#add({ from, command, line, result }, id, from.node);
    this.#current.set(driver, step.to);
    return step;
  }

  /** Sends the commands of a state's history that the driver's node has not had. Each must get its recorded answer. */
  #rebuild(driver: Driver, state: NodeState): void {
    const history = historyOf(state);
    const current = this.#current.get(driver);
    const missing = history.slice(history.findIndex(({ to }) => to === current) + 1);
    const lines = driver.connection.ask(missing.map(({ command }) => command));
    for (const [at, { command, line, to }] of missing.entries()) {
      if (lines[at] === line) continue;
      const result = driver.result(command, line);
      const difference = differenceOf(result, {
        ...driver.result(command, lines[at]),
        digest: result.digest,
      });
      if (difference !== null) throw notDeterministic(historyOf(to), difference);
    }
  }

  #add({ from, command, line, result }: Omit<LibraryStep, "to">, id: string, node: number): LibraryStep {
    const to: NodeState = { id, node, reachedBy: [], next: new Map() };
    const step = { from, command, line, result, to };
    to.reachedBy.push(step);
    from?.next.set(command, step);
    this.#states.set(id, to);
    return step;
  }
}
