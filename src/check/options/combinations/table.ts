/**
 * Says which features combine. Each mode has a row, with a cell for every earlier mode, every option and every kind of
 * model. The type demands all cells, so a new feature does not compile until each row has decided on it. A row lists its
 * refusals first, in the order in which they are tried; the compiler then also finds a feature that is listed twice.
 *
 * The refusals (refuse.ts), the `Next` commands and the fields of a configuration come from this table.
 * It omits what depends on one spec's names, such as an unknown `--property`; see check/options/options-for-spec.ts.
 */
import {
  all,
  type Compatibility,
  type ConditionalRefusal,
  type Incompatibility,
  type Works,
  works,
} from "./cells.ts";
import type { ColumnOf, Feature, Option, RunMode } from "./features.ts";
import * as why from "./reasons.ts";

/** The options that select properties. */
const SELECTING = ["properties", "skipProperties", "only"] as const;

const check = {
  ...all(why.needsDirectory, "checkpointMinutes", "resume"),
  expect: why.nothingFoundNeedsSimulate,
  ...all(why.needsSimulate, "vary", "repeat"),
  ...all(why.needsSimulate, "requireProgress", "known", "walks"),
  ...works("ordered"),
  ...works("oneModel", "nodes", "set", "faults", "config", "library", "refines", "map", "seed"),
  ...works("messageFields"),
  ...works(...SELECTING, "deadlock", "continue", "types", "strict", "allowNotes"),
  ...works("symmetry", "trustSymmetry", "trustView", "audit", "split"),
  ...works("maxDepth", "maxStates", "maxSeconds", "maxMemory", "workers"),
  ...works("format", "report", "verbose", "quiet", "fullStates", "coverage"),
  ...works("tla", "level", "view", "unappliedView", "asksMode", "noBehaviour", "tlaFiles"),
  ...works("scriptFiles", "driver", "temporal"),
} satisfies Row<"check">;

const checkpoint = {
  ...all(why.needsRefusedMode, "vary", "repeat"),
  ...all(why.needsRefusedMode, "requireProgress", "known", "walks"),
  ordered: why.orderIsNotSaved,
  scriptFiles: why.filesMayChange,
  ...works("maxDepth"),
  ...works("oneModel", "nodes", "set", "faults", "config", "library", "refines", "map", "seed"),
  ...works("messageFields"),
  ...works(...SELECTING, "deadlock", "continue", "expect", "types", "strict", "allowNotes"),
  ...works("symmetry", "trustSymmetry", "trustView", "audit", "split"),
  ...works("maxStates", "maxSeconds", "maxMemory", "workers", "checkpointMinutes", "resume"),
  ...works("format", "report", "verbose", "quiet", "fullStates", "coverage"),
  ...works("tla", "level", "view", "unappliedView", "asksMode", "noBehaviour", "tlaFiles"),
  ...works("driver", "temporal"),
} satisfies Row<"checkpoint">;

const disk = {
  checkpoint: why.diskSavesCheckpoints,
  ...all(why.needsRefusedMode, "vary", "repeat"),
  ...all(why.needsRefusedMode, "requireProgress", "known", "walks"),
  temporal: why.temporalNotOnDisk,
  ordered: why.orderIsNotSaved,
  ...all(why.viewNotOnDisk, "view", "level"),
  trustView: why.appliesRefusedView,
  ...works("maxDepth", "scriptFiles"),
  ...works("oneModel", "nodes", "set", "faults", "config", "library", "refines", "map", "seed"),
  ...works("messageFields"),
  ...works(...SELECTING, "deadlock", "continue", "expect", "types", "strict", "allowNotes"),
  ...works("symmetry", "trustSymmetry", "audit", "split"),
  ...works("maxStates", "maxSeconds", "maxMemory", "workers", "checkpointMinutes", "resume"),
  ...works("format", "report", "verbose", "quiet", "fullStates", "coverage"),
  ...works("tla", "unappliedView", "asksMode", "noBehaviour", "tlaFiles", "driver"),
} satisfies Row<"disk">;

const simulate = {
  ...all(why.walksSaveNothing, "checkpoint", "disk"),
  ...all(why.needsRefusedMode, "checkpointMinutes", "resume"),
  asksMode: why.modeIsBreadthFirst,
  ...works("ordered", "temporal"),
  ...works(
    "oneModel",
    "nodes",
    "set",
    "faults",
    "config",
    "library",
    "refines",
    "map",
    "seed",
    "vary",
    "repeat",
  ),
  ...works("messageFields"),
  ...works("requireProgress", "known", "walks"),
  ...works(...SELECTING, "deadlock", "continue", "expect", "types", "strict", "allowNotes"),
  ...works("symmetry", "trustSymmetry", "trustView", "audit", "split"),
  ...works("maxDepth", "maxStates", "maxSeconds", "maxMemory", "workers"),
  ...works("format", "report", "verbose", "quiet", "fullStates", "coverage"),
  ...works("tla", "level", "view", "unappliedView", "noBehaviour", "tlaFiles", "scriptFiles", "driver"),
} satisfies Row<"simulate">;

const skipIdle = {
  simulate: why.walksSkipNothing,
  deadlock: why.deadlockCheckIsOff,
  expect: why.skippingHidesDeadlocks,
  ...all(why.needsRefusedMode, "vary", "repeat", "seed"),
  ...all(why.needsRefusedMode, "requireProgress", "known", "walks"),
  tla: why.tlaHasNoNetworks,
  ...all(why.onlyTypeScript, "config", "library", "messageFields", "trustSymmetry", "trustView"),
  ...all(
    why.onlyTypeScript,
    "ordered",
    "level",
    "view",
    "unappliedView",
    "asksMode",
    "noBehaviour",
    "tlaFiles",
  ),
  ...works("temporal"),
  ...works("checkpoint", "disk"),
  ...works("oneModel", "nodes", "set", "faults", "refines", "map"),
  ...works(...SELECTING, "continue", "types", "strict", "allowNotes"),
  ...works("symmetry", "audit", "split"),
  ...works("maxDepth", "maxStates", "maxSeconds", "maxMemory", "workers", "checkpointMinutes", "resume"),
  ...works("format", "report", "verbose", "quiet", "fullStates", "coverage"),
  ...works("scriptFiles", "driver"),
} satisfies Row<"skipIdle">;

const reduce = {
  ...all(why.setsAreNotSaved, "checkpoint", "disk"),
  // Before `simulate`, because the first refusal of a row is reported.
  vary: why.variedModelsAreNotSearched,
  ...all(why.isAnotherSearch, "simulate", "skipIdle"),
  deadlock: why.deadlockCheckIsOff,
  expect: why.skippingHidesDeadlocks,
  maxDepth: why.setsHaveNoDepth,
  ...all(why.needsRefusedMode, "repeat", "seed", "checkpointMinutes", "resume"),
  tla: why.tlaHasNoNetworks,
  ...all(why.onlyTypeScript, "config", "library", "messageFields", "trustSymmetry", "trustView"),
  ...all(
    why.onlyTypeScript,
    "ordered",
    "level",
    "view",
    "unappliedView",
    "asksMode",
    "noBehaviour",
    "tlaFiles",
  ),
  ...works("temporal", "driver", "maxStates", "workers", "split", "coverage"),
  ...works("oneModel", "nodes", "set", "faults", "refines", "map"),
  ...works(...SELECTING, "continue", "types", "strict", "allowNotes"),
  ...works("symmetry", "audit", "maxSeconds", "maxMemory"),
  ...works("format", "report", "verbose", "quiet", "fullStates", "scriptFiles"),
  ...all(why.needsRefusedMode, "requireProgress", "known", "walks"),
} satisfies Row<"reduce">;

const dumpGraph = {
  ...all(why.graphHasEveryStep, "skipIdle", "reduce"),
  resume: why.notOfResume,
  ...works("ordered"),
  ...works("checkpoint", "disk", "simulate"),
  ...works(
    "oneModel",
    "nodes",
    "set",
    "faults",
    "config",
    "library",
    "refines",
    "map",
    "seed",
    "vary",
    "repeat",
  ),
  ...works("messageFields"),
  ...works("requireProgress", "known", "walks"),
  ...works(...SELECTING, "deadlock", "continue", "expect", "types", "strict", "allowNotes"),
  ...works("symmetry", "trustSymmetry", "trustView", "audit", "split"),
  ...works("maxDepth", "maxStates", "maxSeconds", "maxMemory", "workers", "checkpointMinutes"),
  ...works("format", "report", "verbose", "quiet", "fullStates", "coverage"),
  ...works("tla", "level", "view", "unappliedView", "asksMode", "noBehaviour", "tlaFiles"),
  ...works("scriptFiles", "driver", "temporal"),
} satisfies Row<"dumpGraph">;

const minimalFaults = {
  simulate: why.needsCompleteSearches,
  ...all(why.savesOneSearch, "checkpoint", "disk"),
  expect: why.appliesToOneSearch,
  ...all(why.looksForDeadlocks, "skipIdle", "reduce"),
  verbose: why.hasOneForm,
  ...all(why.needsRefusedMode, "vary", "repeat", "seed", "checkpointMinutes", "resume"),
  ...all(why.needsRefusedMode, "requireProgress", "known", "walks"),
  tla: why.tlaHasNoFaults,
  ...all(why.onlyTypeScript, "config", "library", "messageFields", "trustSymmetry", "trustView"),
  ...all(
    why.onlyTypeScript,
    "ordered",
    "level",
    "view",
    "unappliedView",
    "asksMode",
    "noBehaviour",
    "tlaFiles",
  ),
  ...works("continue"),
  ...works("dumpGraph"),
  ...works("oneModel", "nodes", "set", "faults", "refines", "map"),
  ...works(...SELECTING, "deadlock", "types", "strict", "allowNotes"),
  ...works("symmetry", "audit", "split"),
  ...works("maxDepth", "maxStates", "maxSeconds", "maxMemory", "workers"),
  ...works("format", "report", "quiet", "fullStates", "coverage"),
  ...works("scriptFiles", "driver", "temporal"),
} satisfies Row<"minimalFaults">;

const watch = {
  ...all(why.printsOnlyDifferences, "format", "checkpoint", "disk", "dumpGraph", "report", "expect"),
  ...all(why.printsOnlyDifferences, "repeat", "checkpointMinutes", "resume"),
  ...all(why.printsOnlyDifferences, "simulate", "minimalFaults", "vary", "coverage"),
  ...all(why.printsOnlyDifferences, "requireProgress", "known", "walks"),
  types: why.typeErrorsCannotFail,
  strict: why.alwaysExitsWithZero,
  ...works("skipIdle", "reduce"),
  ...works("oneModel", "nodes", "set", "faults", "config", "library", "refines", "map", "seed"),
  ...works("messageFields"),
  ...works(...SELECTING, "deadlock", "continue", "allowNotes"),
  ...works("symmetry", "trustSymmetry", "trustView", "audit", "split"),
  ...works("maxDepth", "maxStates", "maxSeconds", "maxMemory", "workers"),
  ...works("verbose", "quiet", "fullStates"),
  ...works("tla", "ordered", "level", "view", "unappliedView", "asksMode", "noBehaviour", "tlaFiles"),
  ...works("scriptFiles", "driver", "temporal"),
} satisfies Row<"watch">;

const tlc = {
  ...all(why.tlcRunsOnce, "minimalFaults", "watch"),
  ...all(why.tlcHasOwnFlag, "simulate", "seed", "walks"),
  ...all(why.needsRefusedMode, "vary", "repeat"),
  ...all(why.needsRefusedMode, "requireProgress", "known"),
  ...all(why.onlyTla, "skipIdle", "reduce", "faults", "refines", "map", "types", "scriptFiles", "driver"),
  messageFields: why.tlcShowsNoMessages,
  ...works("checkpoint", "disk", "dumpGraph"),
  ...works("oneModel", "nodes", "set", "config", "library"),
  ...works(...SELECTING, "deadlock", "continue", "expect", "strict", "allowNotes"),
  ...works("symmetry", "trustSymmetry", "trustView", "audit", "split"),
  ...works("maxDepth", "maxStates", "maxSeconds", "maxMemory", "workers", "checkpointMinutes", "resume"),
  ...works("format", "report", "verbose", "quiet", "fullStates", "coverage"),
  ...works("tla", "ordered", "level", "view", "unappliedView", "asksMode", "noBehaviour", "tlaFiles"),
  ...works("temporal"),
} satisfies Row<"tlc">;

const tlcDump = {
  ...all(why.dumpIsNotSaved, "resume", "checkpoint", "disk"),
  checkpointMinutes: why.needsRefusedMode,
  noBehaviour: why.nothingToExplore,
  ...all(why.asInTlc, "simulate", "skipIdle", "reduce", "minimalFaults", "watch", "seed", "vary", "repeat"),
  ...all(why.asInTlc, "requireProgress", "known", "walks", "messageFields"),
  ...all(why.asInTlc, "faults", "refines", "map", "types", "scriptFiles", "driver"),
  ...works("workers", "audit"),
  ...works("dumpGraph", "tlc"),
  ...works("oneModel", "nodes", "set", "config", "library"),
  ...works(...SELECTING, "deadlock", "continue", "expect", "strict", "allowNotes"),
  ...works("symmetry", "trustSymmetry", "trustView", "split"),
  ...works("maxDepth", "maxStates", "maxSeconds", "maxMemory"),
  ...works("format", "report", "verbose", "quiet", "fullStates", "coverage"),
  ...works("tla", "ordered", "level", "view", "unappliedView", "asksMode", "tlaFiles", "temporal"),
} satisfies Row<"tlcDump">;

const tlcSimulate = {
  ...all(why.tlcWalksStoreNothing, "tlcDump", "resume", "checkpoint", "disk"),
  ...all(why.tlcWalksAreUnreduced, "symmetry", "trustSymmetry", "trustView", "audit"),
  ...all(why.tlcWalksHaveOwnLimits, "maxDepth", "maxStates"),
  checkpointMinutes: why.needsRefusedMode,
  asksMode: why.modeIsBreadthFirst,
  noBehaviour: why.nothingToExplore,
  ...all(why.asInTlc, "simulate", "skipIdle", "reduce", "minimalFaults", "watch", "seed", "vary", "repeat"),
  ...all(why.asInTlc, "requireProgress", "known", "walks", "messageFields"),
  ...all(why.asInTlc, "faults", "refines", "map", "types", "scriptFiles", "driver"),
  ...works("dumpGraph", "tlc"),
  ...works("oneModel", "nodes", "set", "config", "library"),
  ...works(...SELECTING, "deadlock", "continue", "expect", "strict", "allowNotes"),
  ...works("split", "maxSeconds", "maxMemory", "workers"),
  ...works("format", "report", "verbose", "quiet", "fullStates", "coverage"),
  ...works("tla", "ordered", "level", "view", "unappliedView", "tlaFiles", "temporal"),
} satisfies Row<"tlcSimulate">;

/** The parser refuses the options that `dscheck spark` lacks. A test compares its answers with this row. */
const spark = {
  noBehaviour: why.nothingForSpark,
  ordered: why.needsOneWorker,
  ...all(why.needsOneMachine, "level", "view", "unappliedView"),
  tlaFiles: why.filesAreNotSent,
  driver: why.driverIsLocal,
  temporal: why.temporalNotOnSpark,
  ...all(why.notOfCommand, "checkpoint", "disk", "simulate", "skipIdle", "reduce"),
  ...all(why.notOfCommand, "dumpGraph", "minimalFaults", "watch", "tlc", "tlcDump", "tlcSimulate"),
  ...all(why.notOfCommand, "refines", "map", "seed", "vary", "repeat", "trustView", "audit", "split"),
  ...all(why.notOfCommand, "requireProgress", "known", "walks", "messageFields"),
  ...all(why.notOfCommand, "maxSeconds", "workers", "checkpointMinutes", "resume"),
  oneModel: why.notOfCommand,
  ...works("nodes", "set", "faults", "config", "library"),
  ...works(...SELECTING, "deadlock", "continue", "expect", "types", "strict", "allowNotes"),
  ...works("symmetry", "trustSymmetry", "maxDepth", "maxStates", "maxMemory"),
  ...works("format", "report", "verbose", "quiet", "fullStates", "coverage"),
  ...works("tla", "asksMode", "scriptFiles"),
} satisfies Row<"spark">;

/** The options in this row are the fields of a check in dscheck.config.ts. */
const ci = {
  maxStates: why.budgetNeedsSimulate,
  expect: why.simulationProvesNothing,
  ...all(why.notOfConfig, "checkpoint", "disk", "dumpGraph", "minimalFaults", "watch"),
  ...all(why.notOfConfig, "tlc", "tlcDump", "tlcSimulate", "spark"),
  ...all(why.notOfConfig, "repeat", "walks", "workers", "checkpointMinutes", "resume"),
  ...all(why.notOfConfig, "format", "report", "verbose", "quiet", "fullStates", "coverage"),
  ...all(why.isAmongParameters, "nodes", "set"),
  ...works("simulate", "skipIdle", "reduce"),
  ...works("oneModel", "faults", "config", "library", "refines", "map", "seed", "vary"),
  ...works("messageFields"),
  ...works("requireProgress", "known"),
  ...works(...SELECTING, "deadlock", "continue", "types", "strict", "allowNotes"),
  ...works("symmetry", "trustSymmetry", "trustView", "audit", "split"),
  ...works("maxDepth", "maxSeconds", "maxMemory"),
  ...works("tla", "ordered", "level", "view", "unappliedView", "asksMode", "noBehaviour", "tlaFiles"),
  ...works("scriptFiles", "driver", "temporal"),
} satisfies Row<"ci">;

type Row<Name extends RunMode> = Readonly<Record<ColumnOf<Name>, Compatibility>>;

export const TABLE: Readonly<Record<RunMode, { readonly [Name in Feature]?: Compatibility }>> = {
  check,
  checkpoint,
  disk,
  simulate,
  skipIdle,
  reduce,
  dumpGraph,
  minimalFaults,
  watch,
  tlc,
  tlcDump,
  tlcSimulate,
  spark,
  ci,
};

/** The pairs without a mode that do not combine. */
export const CONFLICTS: readonly (readonly [Feature, Feature, Incompatibility])[] = [
  ["trustSymmetry", "symmetry", why.noSymmetryToTrust],
  ["trustSymmetry", "audit", why.trustTurnsAuditOff],
  ["properties", "skipProperties", why.listIsComplete],
  ["properties", "only", why.listIsComplete],
  ["deadlock", "expect", why.deadlockIsNotChecked],
  ["vary", "continue", why.oneSetOfParameters],
  ["vary", "known", why.oneSetOfParameters],
  ["vary", "tla", why.tlaIsNotVaried],
  ["vary", "driver", why.libraryIsNotVaried],
  ["requireProgress", "tla", why.progressIsNotTested],
  ["requireProgress", "driver", why.progressIsNotTested],
  ["refines", "tla", why.tlaRefinesByProperty],
  ["fullStates", "quiet", why.noTraceIsPrinted],
  ["verbose", "format", why.noTextIsPrinted],
  ["coverage", "quiet", why.noTextIsPrinted],
  ["coverage", "format", why.jsonHasCoverage],
];

/** The options that a check in dscheck.config.ts has as fields: those that work there, at least with some values. */
export type ConfigOption = {
  [Name in keyof typeof ci]: (typeof ci)[Name] extends Works | ConditionalRefusal ? Name : never;
}[keyof typeof ci & (Option | RunMode)];
