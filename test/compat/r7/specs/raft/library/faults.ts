/** Restarts, crashes inside a step, and closed connections. Unlike the built-in faults, these inform the library. */
import { type Model, ParameterError } from "dscheck";
import { Set } from "immutable";
import { declareDisconnect } from "../../library/connections.ts";
import { refuseSilentFaults } from "../../library/library.ts";
import { declareCrashAfter, declareRestart } from "../../library/restarts.ts";
import { libraryOf, type System } from "./system.ts";

export function declareFaults(m: Model, system: System): void {
  const { plan, observer } = system;
  const library = libraryOf(system);
  refuseSilentFaults(m, library);
  if (plan.hears("start") && !plan.isFull && m.hasFault("restart"))
    throw new ParameterError(
      "the fault restart gives the driver's input start only in a full check; use the spec raft-library, or the option full: true",
    );
  declareRestart(m, library, {
    budget: plan.limit("restart"),
    before: (s, i) => s.set(observer.waiting, i, Set()),
  });
  declareCrashAfter(m, library, { budget: plan.limit("crashAfter"), diskWrites: plan.diskWrites });
  declareDisconnect(m, library, { budget: plan.limit("disconnect") });
}
