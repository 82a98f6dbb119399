/** The refusals of table.ts. Each is named after its reason, and builds the error for the user. */

import { EXIT, UserError, wrongOption } from "../../../base/errors.ts";
import { UnsupportedError } from "../../../spec/errors.ts";
import { type FeatureConflict, type Incompatibility, onlyIf, REFUSED_EARLIER, refusal } from "./cells.ts";
import type { Features } from "./features.ts";

/** Refuses with the exit code of a wrong option. */
function wrong(message: (pair: FeatureConflict) => string): Incompatibility {
  return refusal((pair) => wrongOption(message(pair)));
}

/** Refuses a construct of the spec, and points to it. */
function unsupported(message: (pair: FeatureConflict) => string): Incompatibility {
  return refusal((pair) => new UnsupportedError(message(pair), pair.usage.location ?? null));
}

function outcomeOf({ expect }: Features): string {
  return String(expect?.value).split(":")[0];
}

// Options that need a mode.

export const needsSimulate = onlyIf(
  ({ simulate }) => simulate === undefined,
  wrong(({ other, label }) => `${other} has no effect without ${label("simulate")}; add that option`),
);

export const needsDirectory = onlyIf(
  ({ checkpoint, disk }) => checkpoint === undefined && disk === undefined,
  wrong(({ other, label }) => `${other} has no effect without ${label("checkpoint")} or ${label("disk")}`),
);

export const nothingFoundNeedsSimulate = onlyIf(
  (features) =>
    ["nothing-found", "no-progress"].includes(outcomeOf(features)) && features.simulate === undefined,
  wrong(
    ({ other, label, usage }) =>
      `${other} ${usage.value} requires ${label("simulate")}; add that option, or expect holds`,
  ),
);

// Pairs that another cell refuses first.

/** The option needs a mode that this mode refuses. */
export const needsRefusedMode = REFUSED_EARLIER;
/** This mode checks only TypeScript specs. */
export const onlyTypeScript = REFUSED_EARLIER;
/** This mode checks only TLA+ specs. */
export const onlyTla = REFUSED_EARLIER;
/** `dscheck tlc` refuses it. */
export const asInTlc = REFUSED_EARLIER;
/** The option applies a `VIEW`. */
export const appliesRefusedView = REFUSED_EARLIER;

// --checkpoint and --disk.

export const IMPORT_DATA = 'load the data with an import statement instead (import data from "./data.json")';

export const filesMayChange = wrong(
  ({ mode, other }) => `${mode} is not supported for a spec ${other}; ${IMPORT_DATA}`,
);

export const orderIsNotSaved = unsupported(
  ({ mode, other }) =>
    `${other} depends on the order of the search, which a checkpoint does not preserve; remove ${mode}`,
);

export const diskSavesCheckpoints = wrong(
  ({ mode, other }) => `${mode} already saves checkpoints; remove ${other}`,
);

export const temporalNotOnDisk = wrong(
  ({ mode, other, label }) =>
    `${mode}: ${other} cannot be checked on disk, because temporal properties require all states in memory; select other properties with ${label("properties")}, or use ${label("checkpoint")} instead`,
);

export const viewNotOnDisk = wrong(
  ({ mode, other, usage, label }) =>
    `${mode}: ${other} works only if all states are in memory; check the spec without ${usage.value}, or use ${label("checkpoint")} instead`,
);

// --simulate.

export const walksSaveNothing = wrong(({ mode, other }) => `${other} has no effect with ${mode}; remove one`);

/** The construct would always answer as in a breadth-first search. */
export const modeIsBreadthFirst = unsupported(
  ({ mode, other }) => `${other} is not supported with ${mode}; remove one`,
);

export const oneSetOfParameters = wrong(
  ({ mode, other }) =>
    `${mode} cannot be combined with ${other}, because a report has only one set of parameters; remove one`,
);

export const libraryIsNotVaried = wrong(
  ({ mode }) => `${mode} cannot be used with a real library; set the nodes and budgets yourself`,
);

export const tlaIsNotVaried = wrong(
  ({ mode, other }) =>
    `${mode} needs a TypeScript spec (got ${other}, in TLA+); remove the option, and use --set to try other constants`,
);

export const progressIsNotTested = wrong(
  ({ mode }) =>
    `${mode} has no effect: walks check no temporal property in TLA+ or on a real library; remove the option`,
);

// --skip-idle and the deadlock check.

export const walksSkipNothing = wrong(({ mode, other }) => `${mode} has no effect with ${other}; remove one`);

export const tlaHasNoNetworks = wrong(
  ({ mode }) => `${mode} has no effect on a TLA+ spec, which declares no networks; remove it`,
);

export const deadlockCheckIsOff = onlyIf(
  ({ deadlock }) => deadlock?.value === true,
  wrong(
    ({ mode }) =>
      `${mode} turns the deadlock check off, so it cannot be combined with deadlock: true; remove one`,
  ),
);

const noDeadlockToExpect = wrong(
  ({ mode, other }) =>
    `${other} deadlock can never succeed, because ${mode} turns the deadlock check off; remove one of the two`,
);

export const skippingHidesDeadlocks = onlyIf(
  ({ expect }) => expect?.value === "deadlock",
  noDeadlockToExpect,
);

export const deadlockIsNotChecked = onlyIf(
  ({ expect, deadlock }) => expect?.value === "deadlock" && deadlock?.value === false,
  noDeadlockToExpect,
);

// --reduce.

export const setsAreNotSaved = wrong(
  ({ mode, other }) =>
    `${mode} cannot be combined with ${other}, because sets of states are not saved; remove one`,
);

export const isAnotherSearch = wrong(
  ({ mode, other }) => `${mode} and ${other} select different searches; remove one`,
);

export const variedModelsAreNotSearched = wrong(
  ({ mode, other }) =>
    `${mode} has no effect with ${other}; remove ${mode}. The plain command, or --reduce alone, searches larger sizes after a pass`,
);

export const setsHaveNoDepth = wrong(
  ({ mode, other }) =>
    `${mode} cannot be combined with ${other}, because a set of states has no depth; remove one`,
);

// --dump-graph, --minimal-faults and --watch.

export const graphHasEveryStep = wrong(
  ({ mode, other }) => `${other} cannot be combined with ${mode}, which draws every step; remove one`,
);

export const needsCompleteSearches = wrong(
  ({ mode, other }) => `${other} cannot be combined with ${mode}, which needs complete searches; remove one`,
);

export const savesOneSearch = wrong(
  ({ mode, other }) =>
    `${other} saves a single search, so it cannot be combined with ${mode}, which runs many; remove one`,
);

export const appliesToOneSearch = wrong(
  ({ mode, other }) =>
    `${other} applies to a single search, so it cannot be combined with ${mode}, which runs many; remove one`,
);

export const looksForDeadlocks = wrong(
  ({ mode, other }) => `${other} cannot be combined with ${mode}, which also looks for deadlocks; remove one`,
);

export const hasOneForm = wrong(({ mode, other }) => `${other} has no effect with ${mode}; remove one`);

export const tlaHasNoFaults = wrong(
  ({ mode, other }) =>
    `${mode} does not support TLA+ specs (got ${other}); instead, use --set to try different numbers of faults`,
);

export const printsOnlyDifferences = wrong(
  ({ mode, other }) =>
    `${other} cannot be combined with ${mode}, which only repeats a plain check; remove one`,
);

export const alwaysExitsWithZero = wrong(
  ({ mode, other }) => `${other} has no effect with ${mode}, which always exits with 0; remove one`,
);

export const typeErrorsCannotFail = onlyIf(
  ({ types }) => types?.value === "error",
  wrong(
    ({ mode, other }) => `${other} error has no effect with ${mode}, which always exits with 0; remove one`,
  ),
);

// dscheck tlc.

/** Refuses with TLC's exit code for a wrong command line. */
const notInTlc = refusal(
  ({ mode, other }) =>
    new UserError(EXIT.different, `${other} is not supported with ${mode}; remove ${other}`),
);

/** TLC runs one search. */
export const tlcRunsOnce = notInTlc;
/** Use TLC's `-simulate` and `-seed`. */
export const tlcHasOwnFlag = notInTlc;
/** A checkpoint does not preserve the order of the dump. */
export const dumpIsNotSaved = notInTlc;
/** TLC's traces show variables, and no messages. */
export const tlcShowsNoMessages = notInTlc;
/** TLC's walks store no states. */
export const tlcWalksStoreNothing = notInTlc;
/** Use `-depth` and `num=`. */
export const tlcWalksHaveOwnLimits = notInTlc;
/** TLC's walks have no reduction and no audit. */
export const tlcWalksAreUnreduced = notInTlc;

export const nothingToExplore = wrong(
  ({ mode, other }) =>
    `${mode} has no effect: ${other} defines no behaviour (no SPECIFICATION or NEXT); remove the option`,
);

// dscheck spark, ci and resume.

/** `dscheck resume` has no such option. */
export const notOfResume = REFUSED_EARLIER;
/** Use the field `parameters`. */
export const isAmongParameters = REFUSED_EARLIER;
/** The command has no such option. */
export const notOfCommand = REFUSED_EARLIER;
/** A check in the configuration has no such field. */
export const notOfConfig = REFUSED_EARLIER;

export const nothingForSpark = wrong(
  () =>
    "the spec defines no behaviour (no SPECIFICATION or NEXT), so Spark has nothing to search; use dscheck check",
);

function notOnSpark(reason: string): Incompatibility {
  return unsupported(
    ({ other }) => `${other} is not supported on Spark, because ${reason}; remove it, or use dscheck check`,
  );
}

export const needsOneWorker = notOnSpark("it needs a search with one worker, in TLC's order");
export const needsOneMachine = notOnSpark("it needs all states in the memory of one machine");
export const filesAreNotSent = notOnSpark("dscheck does not send data files to the cluster");

export const driverIsLocal = wrong(
  ({ other }) =>
    `${other} is not supported on Spark, because the driver runs only on this machine; use dscheck check`,
);

export const temporalNotOnSpark = wrong(
  ({ other }) =>
    `${other} cannot be checked on Spark, because temporal properties require all states in the memory of one machine; select other properties with --property`,
);

export const budgetNeedsSimulate = onlyIf(
  ({ simulate, reduce }) => simulate === undefined && reduce === undefined,
  wrong(({ other }) => `"${other}" is the budget of a simulation; add "simulate", or use "maxSeconds"`),
);

export const simulationProvesNothing = onlyIf(
  (features) =>
    features.simulate !== undefined &&
    !["nothing-found", "violated", "deadlock", "no-progress"].includes(outcomeOf(features)),
  wrong(
    ({ usage }) =>
      `a check with "simulate" cannot expect "${usage.value}"; remove "expect", so that the check passes if nothing is found`,
  ),
);

// Options that conflict in every mode.

export const listIsComplete = wrong(
  ({ mode, other }) =>
    `${other} cannot be combined with ${mode}, because a list of properties already leaves out all others; remove one`,
);

export const noSymmetryToTrust = onlyIf(
  ({ symmetry }) => symmetry?.value === false,
  wrong(({ mode, other }) => `${mode} has no effect with ${other}; remove one`),
);

export const trustTurnsAuditOff = onlyIf(
  ({ audit }) => audit?.value !== false,
  wrong(
    ({ mode, other }) =>
      `${mode} turns off the test for purity and symmetry, so it cannot be combined with ${other}; remove one`,
  ),
);

export const tlaRefinesByProperty = wrong(
  ({ mode, other }) =>
    `${mode} does not support TLA+ specs (got ${other}); in TLA+, check one spec with the other as its PROPERTY`,
);

function hasReport({ report }: Features, kind: string): boolean {
  return Array.isArray(report?.value) && report.value.includes(kind);
}

export const noTraceIsPrinted = onlyIf(
  (features) => features.format === undefined && !hasReport(features, "json"),
  wrong(({ mode, other }) => `${mode} has no effect with ${other}; remove one`),
);

export const noTextIsPrinted = onlyIf(
  (features) => !hasReport(features, "text"),
  wrong(({ mode, other }) => `${mode} has no effect with ${other}; remove one`),
);

export const jsonHasCoverage = onlyIf(
  (features) => !hasReport(features, "text"),
  wrong(
    ({ mode, other }) => `${mode} has no effect with ${other}, which always includes coverage; remove one`,
  ),
);
