/** Finds out whether a library can start with given members, before a search depends on it. */
import { truncated } from "../../base/text/layout.ts";
import { messageOf, RuleError, withdrawSpecError } from "../../spec/errors.ts";
import type { FirstMembers } from "../../spec/model/implementation.ts";
import type { Model } from "../../spec/model/model.ts";
import { type Connection, type Driver, DriverEnded, DriverRejected } from "./protocol.ts";

const REASON_LENGTH_MAX = 200;

/** A thread may declare a model several times, and each refusal costs a new process. */
const known = new WeakMap<Connection, Map<string, string | null>>();

/** Returns why the driver refuses to create one of the nodes, or null. The driver is usable afterwards. */
export function refusalOf(m: Model, driver: Driver, members: FirstMembers, nodes: number): string | null {
  // During a search, the driver may hold a node that a reset would destroy.
  if (m.building.isSealed) throw new RuleError("calls refusal(); call it while the model is declared");
  const answers = known.getOrInsert(driver.connection, new Map());
  for (let node = 1; node <= nodes; node++) {
    const reset = driver.reset(node, members);
    const answer = answers.getOrInsertComputed(reset, () => tried(driver, reset));
    if (answer !== null) return answer;
  }
  return null;
}

function tried(driver: Driver, reset: string): string | null {
  const reason = failureOf(driver, reset);
  if (reason === null) return null;
  driver.restart();
  return truncated(reason.replace(/\s+/g, " "), REASON_LENGTH_MAX);
}

function failureOf(driver: Driver, reset: string): string | null {
  try {
    return driver.result(reset, driver.connection.ask([reset])[0]).crashed;
  } catch (error) {
    withdrawSpecError(error);
    if (error instanceof DriverRejected) return error.reason;
    if (error instanceof DriverEnded && error.hasExited) return "its process exits";
    // A late or invalid answer is no refusal. Otherwise a slow machine would check less.
    if (error instanceof RuleError) throw new RuleError(`after the command ${reset}, ${error.message}`);
    // A driver function has thrown.
    return messageOf(error);
  }
}
