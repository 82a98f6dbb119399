/** What a report says about a run besides the search's own result. Plain data. */
import type { PropertyResult, SearchResult } from "../search/result.ts";
import type { Place } from "../walk/trace.ts";
import { listed } from "./layout.ts";
import type { Notation } from "./notation.ts";

/** What a model declares, for reports that list it or draw it. */
export interface Declared {
  /** Set for a spec in TLA+. */
  readonly notation?: Notation;
  readonly idSets: readonly {
    readonly name: string;
    readonly ordered: boolean;
    readonly members: readonly string[];
  }[];
  readonly variables: readonly {
    readonly name: string;
    readonly role: "cell" | "perNode" | "budget" | "history" | "mailbox" | "channel";
    /** Names of the id sets whose members own a part of it each. */
    readonly owners: readonly string[];
  }[];
  readonly actions: readonly {
    readonly name: string;
    readonly fault: boolean;
    /** In one line; left out where nobody said it. */
    readonly meaning?: string;
    readonly location: Place | null;
  }[];
  readonly properties: readonly {
    readonly name: string;
    readonly kind: PropertyResult["kind"];
    /** In one line; may be empty. */
    readonly meaning: string;
    readonly location: Place | null;
  }[];
}

/** What a fault was applied to. Names are those of the model. */
export interface FaultScope {
  /** The name of its budget. */
  readonly name: string;
  readonly limit: number;
  /** The id set whose members it happens to; left out for a fault of networks. */
  readonly nodes?: string;
  /** The networks that it concerns. */
  readonly networks?: readonly string[];
  /** Variables of which a node forgets all, or what is not persistent. */
  readonly forgets?: readonly string[];
  /** What survives: variables, and fields of them. */
  readonly keeps?: readonly string[];
  /** Actions that a node which is down does not take. */
  readonly stops?: readonly string[];
  /** Why the node does not take them, if it has not crashed. */
  readonly status?: "paused" | "damaged";
  /** Variables, and fields of them, that may get an older value back. */
  readonly corrupts?: readonly string[];
  /** Set for a restart in a model with clocks: no time passes in it. */
  readonly instant?: true;
  /** Set for a fault that lasts, in a model whose time waits for busy nodes: it does so during this fault, too. */
  readonly waitsForBusy?: true;
  /** The largest jump of a clock, in ticks. */
  readonly jump?: number;
  /** Networks or actions that it does not concern, each with the reason. */
  readonly spares?: readonly { readonly name: string; readonly because: string }[];
}

/** The further files of a spec in TLA+, where they are given. */
export interface TlaFiles {
  readonly config?: string;
  readonly library?: readonly string[];
}

export interface RunInfo {
  /** dscheck's version. */
  readonly version: string;
  /** The spec's name. */
  readonly spec: string;
  /** Its file as a user reads it. */
  readonly file: string;
  /** Set for a spec in TLA+; relative to its directory. */
  readonly files?: TlaFiles;
  /** Set for a spec in TLA+: warnings about its configuration. */
  readonly remarks?: readonly {
    readonly name: string;
    readonly message: string;
    readonly location: Place | null;
  }[];
  /** The operators of a spec in TLA+ that give only some of the possible values, in words; left out if there are none. */
  readonly uncovered?: readonly string[];
  /** The name of the VIEW, if one was applied. */
  readonly view?: string;
  /** Set if a formula uses the level of a state. */
  readonly hasLevel?: true;
  /** All parameter values, in the order of their declaration. */
  readonly parameters: Readonly<Record<string, number | boolean | string>>;
  /** The command that gives the same verdict and trace again. */
  readonly command: string;
  readonly declared: Declared;
  /** State variables that are networks; in text their changes are told as messages sent and received. */
  readonly networks: readonly string[];
  /** State variables that are budgets; told in one line where the whole state is told. */
  readonly budgets: readonly string[];
  /** One line for each property that has one: what it means. */
  readonly meanings: Readonly<Record<string, string>>;
  /** The limits of the run, which is told when it stopped at one. */
  readonly limits: {
    readonly states: number | null;
    readonly depth: number | null;
    readonly seconds: number | null;
    readonly memoryBytes: number;
  };
  /** How many of the declared properties were checked, when only some were selected. */
  readonly selected: {
    readonly checked: number;
    readonly declared: number;
    /** Those of them that were not selected, and are checked because a reduction of the spec rests on them. */
    readonly added?: readonly AddedProperty[];
  } | null;
  /** What the reductions of the spec rest on, as it says with `m.restsOn`; left out where it has none. */
  readonly reductions?: readonly { readonly name: string; readonly restsOn: readonly string[] }[];
  /** The claims of `m.assume`; left out if there are none. */
  readonly assumed?: readonly string[];
  readonly trustsSymmetry?: true;
  /** The steps after which the search began, where it did not begin at the start. */
  readonly startAfter?: readonly string[];
  /** Left out where there are none. */
  readonly faults?: readonly FaultScope[];
  readonly deadlockChecked: boolean;
  readonly audited: boolean;
}

/** A property that is checked though it was not selected. */
export interface AddedProperty {
  readonly property: string;
  /** The reductions of the spec that rest on it. */
  readonly reductions: readonly string[];
}

/** `the reduction payload rests on it`. */
export function onIt(reductions: readonly string[]): string {
  return `the ${reductions.length === 1 ? "reduction" : "reductions"} ${listed(reductions)} ${reductions.length === 1 ? "rests" : "rest"} on it`;
}

/** One sentence with the claims of `m.assume`. */
export function assumedInWords(claims: readonly string[]): string {
  return `ASSUMED, not checked: ${claims.join("; ")}.`;
}

/** Why nothing holds for certain: a reduction rests on a property that is violated. Null where that is not so. */
export function lostGround(
  { reductions = [] }: Pick<RunInfo, "reductions">,
  { properties }: Pick<SearchResult, "properties">,
): string | null {
  for (const { name, restsOn } of reductions) {
    const broken = restsOn.find((one) =>
      properties.some((property) => property.name === one && property.verdict === "violated"),
    );
    if (broken !== undefined) return `the reduction ${name} rests on ${broken}, which is violated`;
  }
  return null;
}

/** What `--expect` asked and whether it came so. */
export interface Expected {
  readonly outcome: string;
  readonly met: boolean;
}

/** Whether every state was explored that the bounds allow, so that counts speak of all of them. */
export function isComplete(result: SearchResult): boolean {
  return (
    result.stopped === null &&
    result.failure === null &&
    result.states.queued === 0 &&
    (result.verdict === "holds" || result.verdict === "holds-within" || result.verdict === "unreached")
  );
}

/** Whether the search saw all there is to see, also with violations, so that what it did not find is not there. */
export function sawAll(result: SearchResult): boolean {
  const { stopped, failure, states, properties, violations } = result;
  // Temporal properties are decided when all states are known.
  const isUndecidable = stopped?.by === "bounds";
  return (
    isComplete(result) ||
    ((stopped === null || isUndecidable) &&
      failure === null &&
      states.queued === 0 &&
      properties.every(({ verdict }) => verdict !== "undecided" || isUndecidable) &&
      violations.every(({ kind }) => kind !== "action-error"))
  );
}
