/** The plain data that reports need about a run, in addition to the SearchResult. */

import { listed } from "../base/text/layout.ts";
import type { Place } from "../engine/step/trace.ts";
import type {
  AppliedFault,
  DeclaredCheck,
  Doubt,
  FrontEndRemark,
  Obstacles,
  PropertyResult,
  SearchResult,
  Subformula,
} from "../search/result.ts";
import type { DoubtFields } from "./doubts.ts";
import type { LibraryVariables, Notation } from "./notation.ts";
import type { Shortcuts } from "./shortcuts.ts";
import type { SizeTable } from "./sizes.ts";
import type { TypeCheck } from "./type-check.ts";

/** The declarations of a model, for reports that list or draw them. */
export interface DeclaredModel {
  /** Set only for a TLA+ spec. */
  readonly notation?: Notation;
  /** Set only for a spec with `m.implementation`. */
  readonly library?: LibraryVariables;
  /** The initial predicate of a TLA+ spec. */
  readonly initial?: Subformula;
  readonly idSets: readonly {
    readonly name: string;
    readonly ordered: boolean;
    readonly members: readonly string[];
  }[];
  readonly variables: readonly {
    readonly name: string;
    readonly role: "cell" | "perNode" | "budget" | "history" | "mailbox" | "channel";
    /** The names of the id sets that index the variable. */
    readonly owners: readonly string[];
  }[];
  readonly actions: readonly {
    readonly name: string;
    readonly fault: boolean;
    /** A one-line description; absent if the spec gives none. */
    readonly meaning?: string;
    /** Set if the action need not ever be enabled. */
    readonly isOptional?: true;
    /** Set for the actions of built-in faults. */
    readonly isBuiltIn?: true;
    /** Set for a fault that visibly uses a budget, or that waits for another fault, as a heal does. */
    readonly needsBudget?: true;
    /** Set for an `m.receive` without a type of message. */
    readonly takesAnyMessage?: true;
    readonly location: Place | null;
  }[];
  readonly properties: readonly {
    readonly name: string;
    readonly kind: PropertyResult["kind"];
    /** Set if `m.guarantees` names it. */
    readonly isGuarantee?: true;
    /** A one-line description; may be empty. */
    readonly meaning: string;
    readonly location: Place | null;
  }[];
}

/** Returns the place at which an action or a property is declared, or null. */
export function placeOf(
  name: string | null,
  declared: DeclaredModel["actions" | "properties"],
): Place | null {
  return declared.find((one) => one.name === name)?.location ?? null;
}

/** The nodes, networks, variables and actions that a fault affects, by their names in the model. */
export type FaultScope = AppliedFault;

/** The property that `--refines` adds to a spec. */
export const REFINES = "Refines";

/** The other files that the user named: for TLA+ a configuration and libraries, for `--refines` a spec and a map. */
export interface TlaFiles {
  /** The path of `--config`, relative to the spec's directory. */
  readonly config?: string;
  /** The paths of `--library`, relative to the spec's directory. */
  readonly library?: readonly string[];
  /** The path of `--refines`, relative to the spec's directory. */
  readonly refines?: string;
  /** The path of `--map`, relative to the spec's directory. */
  readonly map?: string;
  /** `--message-fields`, which the loader needs too. A replay needs it to show the same messages. */
  readonly messageFields?: string;
}

/** The commands that may follow a search that stopped at a limit. Each is null if it cannot work or cannot help. */
export interface NextCommands {
  readonly longer: string | null;
  readonly simulate: string | null;
}

/** A next step for the user. src/check/advice finds them all. */
export interface Advice {
  /** Set if a command or the report may replace, move or drop this advice. */
  readonly topic?: "outlook" | "diagram" | "repair";
  readonly reason: string;
  /** Alternatives, the best first. Empty if no command can work. */
  readonly commands: readonly string[];
  /** A path in `reason`, which must stay on one line. */
  readonly path?: string;
}

export interface RunInfo {
  readonly version: string;
  readonly spec: string;
  /** The spec's path, formatted for display. */
  readonly file: string;
  /** Only for TLA+ and `--refines`. The paths are relative to the spec's directory. */
  readonly files?: TlaFiles;
  /** TLA+ only: warnings about the configuration. */
  readonly remarks?: readonly FrontEndRemark[];
  /** TLA+ only: describes each operator for which only some possible results were explored; absent if none. */
  readonly uncovered?: readonly string[];
  /** The name of the VIEW, if one was applied. */
  readonly view?: string;
  /** Set if a formula reads `TLCGet("level")`. */
  readonly hasLevel?: true;
  /** Set if a formula reads `TLCGet("config").mode`, which rules out a simulation. */
  readonly asksMode?: true;
  /** All parameter values, in the order of their declaration. */
  readonly parameters: Readonly<Record<string, number | boolean | string>>;
  /** The parameters that have their default values. */
  readonly atDefault?: readonly string[];
  /** With `--vary`, in its first search: whether it raises a budget or bound, and not only a number of nodes. */
  readonly raisesLimits?: boolean;
  /** The spec's `checks`; absent if it has none. */
  readonly checks?: readonly DeclaredCheck[];
  /** Set if the check has searched several sizes, or its method has left something to another search. */
  readonly sizes?: SizeTable;
  /** The command that reproduces the verdict and trace. */
  readonly command: string;
  /** The command that takes the steps of the first violation under a debugger; see `withDebugCommand`. */
  readonly debugCommand?: string;
  /** Set if an exhaustive search stopped at a limit. */
  readonly next?: NextCommands;
  /** The properties that prevent a reduction, with the command that leaves them out. */
  readonly obstacles?: Obstacles & {
    readonly command: string;
    /** Set if a trial of the command has kept the reduction to its end. */
    readonly isConfirmed?: true;
  };
  /** The most useful advice comes first. */
  readonly advice?: readonly Advice[];
  /** The spec's own fault parameters that are 0; absent if there are none. */
  readonly faultsOff?: readonly string[];
  /** Those that are not 0; absent if there are none. */
  readonly faultsOn?: readonly string[];
  /** The standard faults that the spec implies and tolerates, and that are off; absent if there are none. */
  readonly impliedFaults?: readonly string[];
  readonly hasByzantineQuorum?: true;
  readonly declared: DeclaredModel;
  /** The state variables that are networks. Text reports show their changes as sent and received messages. */
  readonly networks: readonly string[];
  /** The networks that have no `m.ignore`, but could have one; absent if the spec was not loaded. */
  readonly withoutIgnore?: readonly string[];
  /** The networks whose `m.ignore` has no test. */
  readonly withLearnedIgnore?: readonly string[];
  /** Set if no invariant can distinguish a lost message from one that never arrives. */
  readonly coversLoss?: true;
  /** The state variables that are budgets. A full state shows them together on one line. */
  readonly budgets: readonly string[];
  /** The one-line description of each property, by name. */
  readonly meanings: Readonly<Record<string, string>>;
  /** The limits of the run, for the message of a run that stopped at one. */
  readonly limits: {
    readonly states: number | null;
    readonly depth: number | null;
    readonly seconds: number | null;
    readonly memoryBytes: number;
  };
  /** How many of the declared properties were checked; null unless the user selected properties. */
  readonly selected: {
    readonly checked: number;
    readonly declared: number;
    /** Set if the selection is empty, as with `--no-properties`. */
    readonly isEmpty?: true;
    /** With `--only` or `--skip-property`: these options, and the properties that they leave out. */
    readonly filter?: { readonly only: string | null; readonly skipped: readonly string[] };
    readonly leftOut?: readonly string[];
    /** The properties that were not selected, but are checked because a shortcut depends on them. */
    readonly added?: readonly AddedProperty[];
  } | null;
  /** Set by `--require-progress`. */
  readonly requiresProgress?: true;
  /** The properties that each shortcut depends on (`m.restsOn`); absent if the spec has no shortcuts. */
  readonly shortcutPremises?: readonly { readonly name: string; readonly restsOn: readonly string[] }[];
  /** The shortcuts for which `m.reduces` returned false; absent if there are none. */
  readonly shortcutsOff?: readonly string[];
  /** For some of these shortcuts: how the user can switch them on. */
  readonly shortcutRemedies?: Readonly<Record<string, string>>;
  /** The shortcuts for which `m.reduces` is true, and the names of `m.simplifies`; absent if none. */
  readonly shortcutsOn?: readonly string[];
  /** The last release of each former model that the spec keeps (`m.isModelOf`). */
  readonly formerModels?: readonly string[];
  /** The value of the parameter `model-of`, if it has selected one of those models. */
  readonly modelOf?: string;
  readonly simplifications?: readonly string[];
  /** The sentence of each shortcut that is on, if the spec gives one. */
  readonly shortcutMeanings?: Readonly<Record<string, string>>;
  /** Set after a pass of a spec with shortcuts, and if dscheck has switched one off. */
  readonly shortcuts?: Shortcuts;
  /** The assumptions that are known before the search, such as those of `m.assume`; absent if there are none. */
  readonly assumed?: readonly string[];
  readonly trustsSymmetry?: true;
  /** The real library of `m.implementation`. */
  readonly implementation?: {
    /** The options that shorten the name of a finding, and the rules of `watch`. */
    readonly routine: readonly string[];
    readonly direct: readonly string[];
    readonly rules: readonly string[];
    readonly library: string;
    readonly isCacheable: boolean;
    readonly lacksDigests?: true;
  };
  /** Set if `m.initial` or `m.startAfter` made the first state, so that its nodes may not be fresh. */
  readonly isPrepared?: true;
  /** The steps that lead to the search's first state; absent if it began at the initial states. */
  readonly startAfter?: readonly string[];
  /** Absent if the model has no faults. */
  readonly faults?: readonly FaultScope[];
  /** The budgets of the faults that may happen any number of times; absent if there is none. */
  readonly unlimitedFaults?: readonly string[];
  /** Set for any number of rounds: the budget that would limit them, and the parameters that are "any". */
  readonly unlimitedRounds?: {
    readonly budget: string;
    readonly parameters: readonly string[];
    /** The highest number that these parameters allow. */
    readonly roundsMax: number;
  };
  /** Set if parameters that are "any" are more than limits. The search then does not cover these properties. */
  readonly limitReaders?: {
    readonly parameters: readonly string[];
    readonly properties: readonly string[];
    /** Whether the steps may depend on the parameters too. */
    readonly hasSteps: boolean;
  };
  /** Absent if the type check is off, or the spec is not TypeScript. */
  readonly types?: TypeCheck;
  /** The suspicions about the spec; absent if there are none. Reports read `doubts` instead. */
  readonly notes?: readonly Doubt[];
  /** The doubts of `m.noteIfUnused`. When the search has ended, those that apply move to `notes`. */
  readonly notesIfUnused?: readonly Doubt[];
  /** All doubts of the check, once it is concluded. */
  readonly doubts?: DoubtFields;
  /** Set if the spec's code has an assertion that a search may evaluate. */
  readonly hasAssertions?: true;
  readonly deadlockChecked: boolean;
  readonly audited: boolean;
  /** Set for a search on Spark, which has no audit although the user has not turned it off. */
  readonly isOnCluster?: true;
}

export interface AddedProperty {
  readonly property: string;
  /** The shortcuts that depend on the property. */
  readonly reductions: readonly string[];
}

/** Returns a phrase such as `the shortcut "payload" depends on it`. */
export function dependencyText(reductions: readonly string[]): string {
  return `the ${reductions.length === 1 ? "shortcut" : "shortcuts"} ${listed(reductions.map((name) => `"${name}"`))} ${reductions.length === 1 ? "depends" : "depend"} on it`;
}

/** Returns a message if a shortcut depends on a violated property, which makes every "holds" unreliable; else null. */
export function unsoundShortcut(
  { shortcutPremises = [] }: Pick<RunInfo, "shortcutPremises">,
  { properties }: Pick<SearchResult, "properties">,
): string | null {
  for (const { name, restsOn } of shortcutPremises) {
    const broken = restsOn.find((one) =>
      properties.some((property) => property.name === one && property.verdict === "violated"),
    );
    if (broken !== undefined) return `the spec's shortcut "${name}" assumes ${broken}, which is violated`;
  }
  return null;
}

/** The outcome that `--expect` asked for, and whether the run had it. */
export interface Expected {
  readonly outcome: string;
  readonly met: boolean;
}

/** Whether dscheck has left a property out by itself. Any other property that is not checked needs larger parameters. */
export function isLeftOut({ kind, verdict, why }: SearchResult["properties"][number]): boolean {
  return verdict === "not-checked" && (kind !== "reachable" || why !== undefined);
}

/** Returns the user's option that selected the search over sets. Any number of rounds implies `--reduce`. */
export function reduceOption({ unlimitedRounds }: RunInfo): string {
  return unlimitedRounds?.parameters.map((name) => `${name}=any`).join(", ") || "--reduce";
}

/** Returns the run's command without a `--reduce` that is implied. */
export function usersCommand({ command, unlimitedRounds }: RunInfo): string {
  return unlimitedRounds === undefined ? command : command.replace(/ --reduce(?= |$)/, "");
}

export function whyNotChecked(property: SearchResult["properties"][number]): string {
  if (property.why !== undefined) return property.why;
  return isLeftOut(property)
    ? "--reduce checks no temporal property"
    : "the model's parameters are too small for this property";
}

/** Parameter values that some goals or shortcuts need. */
export interface Need {
  readonly names: readonly string[];
  readonly changes: RunInfo["parameters"];
}
