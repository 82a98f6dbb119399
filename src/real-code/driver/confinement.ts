/**
 * Confines a guided search to the commands of its path. The search would otherwise try every action in every state of
 * the path, and rebuild a node for each. This only removes steps, and a guided search never says that a property holds.
 */

import { sentinelError } from "../../base/errors.ts";
import type { ActionDefinition } from "../../spec/model/definitions.ts";
import { allOf } from "../../spec/state/outcomes.ts";
import { isId, nameOfId } from "../../spec/values/ids.ts";
import type { LibraryStep } from "./node-graph.ts";

const OFF_PATH = sentinelError("the command is not on the path");

export class Confinement {
  #steps: ReadonlySet<string> = new Set();
  /** The actions of the path, with their arguments. Any other is disabled before it reads a view. */
  readonly #calls = new Set<string>();
  #isRecording = false;
  readonly #isActive: () => boolean;
  /** A property may give any command, in a trial. */
  #isInAction = false;
  /** Set during an action that gave another command. The spec may have caught the error. */
  #hasStrayed = false;

  /** Changes the actions, so that an action is disabled if it is not on the path, or if `expect` refuses a command. */
  constructor(actions: readonly ActionDefinition[], isActive: () => boolean) {
    this.#isActive = isActive;
    for (const action of actions) Object.assign(action, { run: this.#confined(action) });
  }

  /** `follow` takes the path, and returns its steps. */
  record(follow: () => readonly LibraryStep[]): this {
    this.#isRecording = true;
    try {
      this.#steps = new Set(follow().map(({ from, command }) => `${from!.id} ${command}`));
    } finally {
      this.#isRecording = false;
    }
    return this;
  }

  /** Throws unless the path has this command. */
  expect(id: string, command: string): void {
    if (!this.#isInAction || this.#steps.has(`${id} ${command}`)) return;
    this.#hasStrayed = true;
    throw OFF_PATH;
  }

  #confined({ name, receive, run }: ActionDefinition): ActionDefinition["run"] {
    return (state, argument) => {
      const call = receive === null ? callOf(name, argument) : name;
      if (this.#isRecording) this.#calls.add(call);
      if (this.#isActive() && !this.#calls.has(call)) return null;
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

/** Only ids and primitive values are compared. Calls that differ in other arguments stay enabled. */
function callOf(action: string, argument: unknown): string {
  const words = Object.values(argument ?? {}).map((one) => {
    if (isId(one)) return nameOfId(one);
    return typeof one === "object" ? "" : String(one);
  });
  return [action, ...words].join(" ");
}
