/** Counterexamples of temporal properties by hand: a loop in which a process never gets a lock, and a run that stops. */

import type { FairProcess, ItfState, Violation } from "../../src/engine/step/trace.ts";
import type { PropertyResult } from "../../src/search/result.ts";
import { result, run, step, violation } from "./results.ts";

const at = (...places: readonly string[]): ItfState => ({
  at: { "#map": places.map((place, n) => [`p${n + 1}`, place]) },
});
const location = { file: "specs/lock.ts", line: 12, column: 5 };
const taking = (name: string, process: string) => ({ arguments: { i: process }, location, enabled: [name] });

export const fair = (name: string, changes: Partial<FairProcess>): FairProcess => ({
  name,
  strength: "weak",
  takenAt: null,
  impossibleAt: null,
  ...changes,
});

/** p1 wants the lock, and p2 gets it again and again. */
export const LOOP: Violation = violation({
  kind: "temporal",
  property: "Served",
  instance: "(p1)",
  location,
  trace: [
    step(0, null, at("idle", "idle")),
    step(1, "Want(p1)", at("want", "idle"), taking("Want(p2)", "p1")),
    step(2, "Want(p2)", at("want", "want"), taking("Enter(p2)", "p2")),
    step(3, "Enter(p2)", at("want", "in"), taking("Exit(p2)", "p2")),
    step(4, "Exit(p2)", at("want", "idle"), taking("Want(p2)", "p2")),
  ],
  ending: {
    loopTo: 1,
    fair: [
      fair("Enter(p2)", { takenAt: 3 }),
      fair("Enter(p1)", { impossibleAt: 3 }),
      fair("Exit(p2)", { takenAt: 4, strength: "strong" }),
    ],
  },
});

/** p1 wants the lock, and nobody has to enter. */
export const STOP: Violation = { ...LOOP, trace: LOOP.trace.slice(0, 2), ending: { loopTo: 1, fair: [] } };

export const LASSO_RUN = run({
  spec: "lock",
  file: "specs/lock.ts",
  command: "npx dscheck specs/lock.ts",
  parameters: {},
  declared: {
    idSets: [{ name: "process", ordered: false, members: ["p1", "p2"] }],
    variables: [{ name: "at", role: "perNode", owners: ["process"] }],
    actions: [],
    properties: [{ name: "Served", kind: "leadsTo", meaning: "who wants the lock gets it", location }],
  },
  networks: [],
  budgets: [],
  meanings: { Served: "who wants the lock gets it" },
});

export const served = (verdict: PropertyResult["verdict"]): PropertyResult => ({
  name: "Served",
  kind: "leadsTo",
  verdict,
});

export const lassoResult = (found: Violation) =>
  result({
    verdict: "violated",
    symmetry: ["process"],
    properties: [served("violated")],
    coverage: { actions: { Want: { enabled: 3, generated: 9 } } },
    violations: [found],
  });
