/**
 * Parses and validates the options of a check, from the command line or from `check()`. An option that is unknown,
 * invalid or without effect is an error, because ignoring it would give a verdict on a different question. An option
 * that turns something off is accepted even if that thing is already off, because the user gets what they asked for.
 * combinations/table.ts says which options combine.
 */

import { wrongOption } from "../../base/errors.ts";
import { ADDRESS_BYTES_MAX } from "../../base/os/address-space.ts";
import { processorCount } from "../../base/os/processors.ts";
import type { SwitchedOffShortcut } from "../../engine/objections/objection.ts";
import type { TlaFiles } from "../../report/run-info.ts";
import { TYPES_MODES, type TypesMode } from "../../report/type-check.ts";
import type { CheckpointOptions } from "../../search/checkpoint/options.ts";
import type { SearchOptions } from "../../search/options.ts";
import { firstPlan } from "../../search/plan/plan.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import { PROPERTY_CLASSES, type PropertyFilter, type PropertySelection } from "../../spec/selection.ts";
import type { Expectation } from "../errors/exit-code.ts";
import { refuseCombinations } from "./combinations/refuse.ts";
import { type InheritedName, inheritedIn } from "./inherited.ts";
import { optionFeatures } from "./option-features.ts";
import { OptionReader, type RawOptions } from "./option-reader.ts";
import type { Caller, GivenParameter } from "./option-table.ts";
import { parseKeys, type RepeatKey } from "./repeat-keys.ts";

export type { Caller, RawOptions };

/** Defaults for a simulation, which might otherwise never end. A limit on states replaces the time limit. */
export const SIMULATED = { seed: 1, secondsMax: 60, depthMax: 200 } as const;
const SEED_MAX = 2 ** 31 - 1;

/** Under `ulimit -v`, the threads must leave room for the tables. */
const WORKERS_MAX = Math.ceil(ADDRESS_BYTES_MAX / 2 ** 32);

/** The options `strict` and `allowNotes`. */
export interface GivenDoubtPolicy {
  readonly isStrict?: boolean;
  readonly allowed: readonly string[];
}

export interface CheckedOptions {
  /** Set if a simulation has changed the parameters that the user gave. */
  readonly hasOtherParameters?: true;
  readonly caller: Caller;
  /** A simulation runs several searches with these options, and gives each its own task. */
  readonly search: SearchOptions;
  readonly parameters: readonly GivenParameter[];
  readonly files: TlaFiles;
  /** The unparsed options, without spec parameters, callbacks and signals. */
  readonly given: GivenOptions;
  /** Absent unless `set` or `faults` inherits a value. */
  readonly inherited?: readonly InheritedName[];
  readonly fullStates: boolean;
  readonly expect: Expectation | null;
  /** Null if the option is not given; types/type-request.ts then chooses the mode. */
  readonly types: TypesMode | null;
  /** Absent unless `strict` or `allowNotes` is given. */
  readonly notePolicy?: GivenDoubtPolicy;
  /** The seed of a simulation; null for a complete search. */
  readonly seed: number | null;
  /** For a simulation: whether walks vary the parameters, and the searches to repeat. */
  readonly varies?: boolean;
  readonly repeat?: readonly RepeatKey[];
  /** Set once a search has tested that `--vary` has an effect. That declares many models, so later searches omit it. */
  readonly isVaryTested?: true;
  /** The parameters to vary, if the user has named them. */
  readonly varied?: readonly string[];
  /** Set if a stall fails a simulation although no property is selected. */
  readonly requiresProgress?: true;
  /** The names of the findings of a library that do not fail a simulation. */
  readonly known?: readonly string[];
  /** Set if any number of rounds selects `--reduce` (implied-reduce.ts). Otherwise such a model is refused. */
  readonly maySelectReduce?: true;
  /**
   * Absent if the check has only its own search. With "one", further rows cover the classes that its method omits.
   * The check of a repair has two parts of "several": "main" gets the best answer for the given size, and "higher-bounds"
   * raises only bounds after a pass.
   */
  readonly sizes?: "one" | "several" | "main" | "higher-bounds";
  /** Set if the result must say which branches of a TypeScript spec have run. */
  readonly recordsBranches?: true;
  /** Texts that replace files of a TypeScript spec, by path. The gate checks a mutant in this way. */
  readonly texts?: ReadonlyMap<string, string>;
  /** Set if a simulation gives no verdict even after it has searched its whole model. */
  readonly neverPasses?: true;
  /** Set for a search on Spark, which gives no result if it is ended early. */
  readonly isOnCluster?: true;
  /** The sizes that are lost if they are out of reach, and then do not fail the check. The gate and `diff` set it. */
  readonly fallsBack?: "entries" | "all";
  /** Set by a caller that tests the shortcuts itself. The check then neither tests them nor switches them off. */
  readonly keepsShortcuts?: true;
  /** Set by a caller that does not report the lowest parameters of a simulation's failure. The check then seeks none. */
  readonly skipsLowering?: true;
  /** Set if dscheck has switched shortcuts off. `parameters` then differs from the parameters that the user gave. */
  readonly switchedOff?: {
    readonly shortcuts: readonly SwitchedOffShortcut[];
    readonly askedParameters: readonly GivenParameter[];
  };
  /** The release in which a resumed search began. The search keeps the model of that release. */
  readonly begunIn?: string;
  /** The command that repeats the run, if it cannot be derived from the options. */
  readonly command?: string;
  /** Set if a failure gets the command of `diff`, which takes a thread to find. */
  readonly advisesRepair?: boolean;
  /** The parameters of runs in which the spec holds (compare/repair.ts). Null prevents any comparison with a repair. */
  readonly holding?: readonly Readonly<Record<string, ParameterValue>>[] | null;
}

type By = GivenParameter["by"];
type GivenOptions = Omit<RawOptions, By | "onProgress" | "signal">;

/** The options that decide the defaults and the effect of other options. */
interface MainOptions {
  readonly properties: PropertySelection;
  /** The seed of a simulation; null for a complete search. */
  readonly seed: number | null;
  readonly checkpoint: CheckpointOptions | null;
  readonly trustsSymmetry: boolean;
}

/** Validates the options as far as possible without loading the spec. */
export function checkOptions(raw: RawOptions, caller: Caller): CheckedOptions {
  refuseCombinations(optionFeatures(raw, caller), caller);
  const reader = new OptionReader(raw, caller);
  const main = readMainOptions(reader);
  const search = readSearchOptions(reader, main);
  const expect = reader.expectation("expect");
  // several-sizes.ts reads it from the unparsed options.
  reader.flag("oneModel", true);
  const expectedFailure = expect?.outcome === "deadlock" ? "deadlock" : (expect?.name ?? null);
  return {
    caller,
    search: expectedFailure === null ? search : { ...search, expectedFailure },
    parameters: reader.parameters(),
    ...inheritedIn({ set: raw.set, faults: raw.faults }),
    files: reader.files(),
    given: givenOptions(raw, main.seed),
    fullStates: reader.flag("fullStates", false),
    expect,
    types: reader.choice("types", TYPES_MODES),
    ...readDoubtPolicy(reader),
    seed: main.seed,
    ...readSimulation(reader),
    ...(reader.flag("requireProgress", false) && { requiresProgress: true }),
    ...(raw.known !== undefined && { known: knownNames(reader) }),
  };
}

/** A list that was read from a file may have a byte order mark, line ends and empty lines. */
function knownNames(reader: OptionReader): string[] {
  const { known } = reader.raw;
  const isTexts = Array.isArray(known) && known.every((name) => typeof name === "string");
  const names: readonly string[] = isTexts ? known : reader.names("known")!;
  return [...new Set(names.map((name) => name.trim()))].filter((name) => name !== "");
}

function readMainOptions(reader: OptionReader): MainOptions {
  const properties = reader.names("properties") ?? readFilter(reader);
  const isSimulated = reader.flag("simulate", false);
  const seed = reader.count("seed", 0, SEED_MAX);
  return {
    properties,
    seed: isSimulated ? (seed ?? SIMULATED.seed) : null,
    checkpoint: reader.checkpoint(),
    trustsSymmetry: reader.flag("trustSymmetry", false),
  };
}

function readFilter(reader: OptionReader): PropertyFilter | null {
  const only = reader.choice("only", PROPERTY_CLASSES);
  const skipped = reader.names("skipProperties") ?? [];
  return only === null && skipped.length === 0 ? null : { only, skipped };
}

function readSimulation(reader: OptionReader): Pick<CheckedOptions, "varies" | "varied" | "repeat"> {
  const vary = reader.flagOrNames("vary");
  const varying = typeof vary === "boolean" ? { varies: vary } : { varies: true, varied: vary };
  const text = reader.raw.repeat;
  if (vary === false && text === undefined) return {};
  if (text === undefined) return varying;
  const repeat = typeof text === "string" ? parseKeys(text) : null;
  if (repeat === null)
    throw wrongOption(
      `${reader.label("repeat")}: ${JSON.stringify(text)} is not a key; copy the key from the command that the simulation printed`,
    );
  return { ...varying, repeat };
}

function readDoubtPolicy(reader: OptionReader): Pick<CheckedOptions, "notePolicy"> {
  const isStrict = reader.raw.strict === undefined ? undefined : reader.flag("strict", true);
  const allowed = reader.names("allowNotes") ?? [];
  if (isStrict === undefined && allowed.length === 0) return {};
  return { notePolicy: { ...(isStrict !== undefined && { isStrict }), allowed } };
}

function readSearchOptions(reader: OptionReader, main: MainOptions): SearchOptions {
  const { properties, checkpoint, trustsSymmetry } = main;
  const isSimulated = main.seed !== null;
  const skipsIdle = reader.flag("skipIdle", false);
  const reduces = reader.flag("reduce", false);
  const method = isSimulated ? "simulation" : reduces ? "reduce" : "levels";
  const statesMax = reader.count("maxStates", 1, Number.MAX_SAFE_INTEGER);
  const workers = reader.count("workers", 1, 1024);
  return {
    plan: firstPlan({ method, symmetry: reader.flag("symmetry", true), skipsIdle }),
    workers: Math.min(workers ?? processorCount(), WORKERS_MAX),
    ...(workers !== null && { others: "large" }),
    deadlock: reader.flag("deadlock", !skipsIdle && !reduces),
    properties,
    statesMax,
    depthMax:
      reader.count("maxDepth", 0, Number.MAX_SAFE_INTEGER) ?? (isSimulated ? SIMULATED.depthMax : null),
    secondsMax:
      reader.seconds("maxSeconds") ?? (isSimulated && statesMax === null ? SIMULATED.secondsMax : null),
    memoryBytesMax: reader.memory("maxMemory"),
    keepGoing: reader.flag("continue", false) || reader.raw.known !== undefined,
    audit: !trustsSymmetry && reader.audit(),
    // `--no-audit` concerns purity and symmetry. An exhaustive search with a wrong `m.ignore` would lose states.
    auditsIgnore: !isSimulated,
    ...(reader.flag("split", true) ? {} : { split: false }),
    ...(reader.flag("trustView", false) ? { trustsView: true } : {}),
    ...(trustsSymmetry && { trustsSymmetry, crossCheck: false }),
    ...(checkpoint === null ? {} : { checkpoint }),
  };
}

function givenOptions(raw: RawOptions, seed: number | null): GivenOptions {
  const { nodes, set, faults, onProgress, signal, ...given } = raw;
  return seed === null ? given : { ...given, seed };
}

/** Replaces the selection of properties in unparsed options. */
export function withSelection(
  { only, skipProperties, ...others }: RawOptions,
  properties: readonly string[],
): RawOptions {
  return { ...others, properties };
}

/** Removes `--vary` from the options of a simulation. */
export function withoutVary({ vary, ...others }: GivenOptions): GivenOptions {
  return others;
}

/** Whether `--vary` also tries fewer faults. That only finds deadlocks, which would end a search for an expected violation. */
export function dropsFaults({ search, expect }: CheckedOptions): boolean {
  return (
    search.deadlock &&
    expect?.name == null &&
    expect?.outcome !== "violated" &&
    expect?.outcome !== "no-progress"
  );
}
