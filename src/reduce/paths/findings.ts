/** Enters the results of all cases into the first worker's engine, so that its outcomes are built as in any search. */

import { EMPTY_BUDGET } from "../../engine/evaluation/refused-actions.ts";
import { specWarningsIn } from "../../engine/evaluation/spec-warnings.ts";
import { FOUND } from "../../engine/properties/checks.ts";
import { STATS } from "../../engine/store/memory.ts";
import { BFS } from "../../search/bfs/control.ts";
import type { WorkerContext } from "../../search/context.ts";
import type { SearchData } from "../../search/result-data.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { SolvedCase } from "./cases/case.ts";
import { ACTION_FACT } from "./graph/graph.ts";
import type { Samples } from "./local/fields.ts";
import type { PathsSearch } from "./search.ts";

type Reasons = NonNullable<SearchData["whyNever"]>;

/**
 * A violation, a goal, a premise and an enabled action count only with a real trace. A limit counts as reached if it has
 * refused any step of a graph, and a constraint always does. That can only list more under `Bounds`.
 */
export function enterFindings(
  { engine, stats, control }: WorkerContext,
  { worklist, solver }: PathsSearch,
): void {
  const { findings, transitions, checks, model } = engine;
  for (const query of solver.queries.filter(({ name }) => worklist.settled.includes(name))) {
    if ("check" in query) findings.noteFound(query.check, FOUND.false);
    else if (query.about === "error") findings.noteActionError(query.action);
    else {
      stats.fill(1, STATS.first + 2 * query.action, STATS.first + 2 * query.action + 2);
      const { transport } = model.actions[query.action];
      // No graph has a fact about a loss or a duplicate, which always changes its network.
      if (transport !== null) transitions.refused.note(query.action, [true], 0);
      const budget = transport?.budget;
      if (budget !== undefined && model.variables.includes(budget))
        control[BFS.boundsHit] |= transitions.bitOfBudget[budget.ordinal];
    }
  }
  // Each outage can begin and end in the initial state. Its budget counts as reached, because it might be.
  for (const action of model.outages?.actions ?? []) {
    stats.fill(1, STATS.first + 2 * action, STATS.first + 2 * action + 2);
    transitions.refused.note(action, [true], 0);
  }
  for (const { ordinal } of model.outages?.variables ?? [])
    control[BFS.boundsHit] |= transitions.bitOfBudget[ordinal];
  for (const check of checks.all) if (check.kind === "constraint") findings.noteFound(check, FOUND.false);
  for (const solved of worklist.solved) {
    control[BFS.boundsHit] |= solved.limitsHit;
    for (const [action, facts] of solved.ofActions.entries()) {
      const outcomes = (facts & ACTION_FACT.hadOutcome) === 0 ? [] : [(facts & ACTION_FACT.wrote) !== 0];
      if (facts !== 0) transitions.refused.note(action, outcomes, solved.limitsOfActions[action]);
    }
  }
}

/** The graphs have no losses or duplicates. Returns the name of such an action if it may be enabled, but no walk has shown it. */
export function undecidedTransport({ worklist, solver }: PathsSearch): string | null {
  const { actions } = solver.subject.engine.model;
  const undecided = solver.queries.find((query) => {
    const network = query.about === "enabled" ? actions[query.action].transport?.network : undefined;
    return (
      network !== undefined &&
      !worklist.settled.includes(query.name) &&
      messagesOn(network, worklist.solved).length > 0
    );
  });
  return undecided?.name ?? null;
}

/** Returns the name of an action that may be enabled only during an outage. */
export function undecidedIdleAction({ worklist, solver }: PathsSearch): string | null {
  const idle = worklist.solved.flatMap(({ idleActions }) => idleActions);
  const undecided = solver.queries.find(
    (query) =>
      query.about === "enabled" && idle.includes(query.action) && !worklist.settled.includes(query.name),
  );
  return undecided?.name ?? null;
}

function messagesOn({ ordinal }: StateVariable, solved: readonly SolvedCase[]): string[] {
  return solved.flatMap(({ messages }) =>
    messages.flatMap(([network, encoded]) => (network === ordinal ? encoded : [])),
  );
}

/**
 * A step property is vacuous if none of its enabled actions changes the state. Returns the name of one whose actions do that in the
 * graphs, but in none of the first walks.
 */
export function undecidedStepProperty({ worklist, solver }: PathsSearch): string | null {
  const { subject, firstWalks } = solver;
  const writesInGraphs = (action: number): boolean =>
    worklist.solved.some(({ ofActions }) => (ofActions[action] & ACTION_FACT.wrote) !== 0);
  const enabled = solver.queries.flatMap((query) =>
    query.about === "enabled" && worklist.settled.includes(query.name) ? query.action : [],
  );
  const undecided = subject.stepChecks.find(({ except }) => {
    const actions = enabled.filter((action) => !except.has(action));
    return actions.some(writesInGraphs) && !actions.some((action) => firstWalks.hasWritten[action]);
  });
  return undecided?.name ?? null;
}

/** The engine's reasons take each outcome for a real one. A budget of 0 is a true reason in any case. */
export function whyNeverOf({ worklist, solver }: PathsSearch, given: Reasons = {}): Reasons {
  const { actions } = solver.subject.engine.model;
  const hadOutcome = (name: string): boolean => {
    const action = actions.findIndex((one) => one.name === name);
    return worklist.solved.some(({ ofActions }) => (ofActions[action] & ACTION_FACT.hadOutcome) !== 0);
  };
  const corrected = Object.entries(given).map(([name, reason]) =>
    hadOutcome(name) && !reason.startsWith(EMPTY_BUDGET)
      ? [name, "no behaviour within the bounds enables it"]
      : [name, reason],
  );
  return Object.fromEntries(corrected);
}

/**
 * A warning about a value needs a real one, so it comes from the first walks. A message is never sent if no graph has it.
 * Neither kind depends on the workers, although each of their engines has other values.
 */
export function warningsOf({ worklist, solver }: PathsSearch): SearchData["specWarnings"] {
  const { model, parts } = solver.subject.engine;
  const { samples } = solver.firstWalks;
  const decoded = (encoded: string): unknown => parts.codec.decode(Buffer.from(encoded, "hex"));
  const possible: Samples = (variable) => [
    ...samples(variable),
    ...messagesOn(variable, worklist.solved).map(decoded),
  ];
  const warningsIn = (values: Samples) => specWarningsIn(model, values, () => false);
  return [
    ...warningsIn(samples).filter(({ kind }) => kind !== "unsent"),
    ...warningsIn(possible).filter(({ kind }) => kind === "unsent"),
  ];
}
