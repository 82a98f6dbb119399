/**
 * Confines a guided search to the commands of its path. The search would otherwise try every action in every state of
 * the path, and rebuild a node for each. This only removes steps, and a guided search never says that a property holds.
 */
import { allOf } from "../spec/faults/disable.ts";
import type { ActionDefinition } from "../spec/model/definitions.ts";
import type { Step } from "./node-graph.ts";

const OFF_PATH = new Error("the command is not on the path");

export class Confinement {
  readonly #steps: ReadonlySet<string>;
  /** A property may give any command, in a trial. */
  #isInAction = false;
  /** Set during an action that gave another command. The spec may have caught the error. */
  #hasStrayed = false;

  /** Changes the actions, so that an action is disabled if `expect` refuses one of its commands. */
  constructor(path: readonly Step[], actions: readonly ActionDefinition[]) {
    this.#steps = new Set(path.map(({ from, command }) => `${from!.id} ${command}`));
    for (const action of actions) Object.assign(action, { run: this.#confined(action.run) });
  }

  /** Throws unless the path has this command. */
  expect(id: string, command: string): void {
    if (!this.#isInAction || this.#steps.has(`${id} ${command}`)) return;
    this.#hasStrayed = true;
    throw OFF_PATH;
  }

  #confined(run: ActionDefinition["run"]): ActionDefinition["run"] {
    return (state, argument) => {
      this.#hasStrayed = false;
      this.#isInAction = true;
      try {
        const outcome = allOf(run(state, argument));
        return this.#hasStrayed ? null : outcome;
      } catch (error) {
        if (this.#hasStrayed) return null;
        throw error;
      } finally {
        this.#isInAction = false;
      }
    };
  }
}
