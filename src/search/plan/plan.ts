/**
 * A plan says which method and which reductions a search uses. A check makes one attempt after another, each with its own
 * plan, until an attempt ends without an objection. Only that last attempt gives the verdict.
 */

import type { AboutSets, SwitchedOffShortcut } from "../../engine/objections/objection.ts";
import { firstPlanOfPaths, type PlanOfPaths } from "../../engine/objections/paths.ts";
import type { Splits } from "../../engine/split/plan.ts";
import type { FrontEndRemark } from "../../spec/model/front-end.ts";
import type { IgnoreOff, MessagesToKeep } from "../../spec/state/ignoring.ts";

export type Method =
  /** The default: a breadth-first search of all states. */
  | "levels"
  /** A search of all states in TLC's order, for a TLA+ spec that depends on that order. */
  | "ordered"
  /** `--simulate`: samples of levels, random walks and the bug finder. Before a refusal, the bug finder runs alone. */
  | "simulation"
  /** `--reduce`, until the spec is loaded. `reducedMethod` then chooses one of the next four methods. */
  | "reduce"
  /** A search of sets of states. */
  | "sets"
  /** The same, with the steps in the order of `m.rounds`. */
  | "rounds"
  /** The exact search for any number of rounds. It omits the rounds of nodes that lag. */
  | "compact"
  /** A search for any number of rounds that adds behaviours, so each of its findings needs a real trace. */
  | "relaxed"
  /** A proof without global states, which takes over from a large search of sets. */
  | "paths";

/** The choices of the user. */
export interface RequestedPlan {
  readonly method: Method;
  readonly symmetry: boolean;
  readonly skipsIdle: boolean;
}

export interface Plan extends RequestedPlan {
  readonly asked: RequestedPlan;
  readonly shortcutsOff: readonly SwitchedOffShortcut[];
  /** The networks on which `m.ignore` is off. */
  readonly ignoreOff: readonly IgnoreOff[];
  /** The messages that a learned `m.ignore` test keeps; undefined in the first attempt. */
  readonly learned: MessagesToKeep | undefined;
  /** How Sets and Maps are stored by key. With "when-large" and "never", they are stored whole. */
  readonly splits: Splits | "when-large" | "never";
  /** The search by paths takes turns with the search of sets. */
  readonly paths: PlanOfPaths;
  /** Whether the compact search may leave tests to a tester. */
  readonly usesTester: boolean;
  /** Whether the relaxed search may take a step that only sends, such as a heartbeat, before the steps that lead to it. */
  readonly sendsEarly: boolean;
  /**
   * Whether an action sends ever more copies of a message. "found": that is the only reason why the relaxed search runs.
   * "tolerated": the relaxed search had no verdict, so the compact search runs again, and no longer objects to the copies.
   */
  readonly pileUp: "unseen" | "found" | "tolerated";
  /** An objection that waits while the bug finder looks for a violation. It stays set afterwards. */
  readonly postponed: Postponed | null;
  /** Applies if the user has given no limit on states. */
  readonly statesMax: number | null;
  readonly givenUp: GivenUp;
  /** The earlier attempts. */
  readonly history: readonly Attempt[];
}

export interface Postponed {
  readonly method: Method;
  readonly objection: AboutSets & { readonly because: string };
}

/** Why the plan lacks a reduction that the user or the spec has asked for. */
export interface GivenUp {
  readonly skipIdle?: string | undefined;
  readonly symmetry?: FrontEndRemark | undefined;
  readonly reduce?: string;
  readonly rounds?: AboutSets & { readonly because: string };
}

/** One search of a check. */
export interface Attempt {
  readonly method: Method;
  /** Why this search could not give the verdict; absent if it could. */
  readonly objection?: { readonly reason: string; readonly because: string };
  /** An error of the spec that this search has met, whether or not that is its objection. */
  readonly specError?: string;
}

/** The first plan has every reduction that the user allows. */
export function firstPlan(asked: RequestedPlan): Plan {
  return {
    ...asked,
    asked,
    shortcutsOff: [],
    ignoreOff: [],
    learned: undefined,
    splits: "when-large",
    paths: firstPlanOfPaths(asked.method === "paths"),
    usesTester: true,
    sendsEarly: true,
    pileUp: "unseen",
    postponed: null,
    statesMax: null,
    givenUp: {},
    history: [],
  };
}

/** Returns the first plan of a method. By default, it has the reductions of a check without options. */
export function planFor(method: Method, asked: Partial<Omit<RequestedPlan, "method">> = {}): Plan {
  return firstPlan({ method, symmetry: true, skipsIdle: false, ...asked });
}

/** The rounds of a loaded model. "any-declared" needs a written `m.rounds` with the option `renumber`, on a `bag` network. */
export type RoundsOfModel = "none" | "bounded" | "any-declared" | "any-other";

/** Returns the method that `--reduce` uses on a model. */
export function reducedMethod(planned: Method, rounds: RoundsOfModel): Method {
  if (planned === "simulation" || planned === "paths") return planned;
  switch (rounds) {
    case "none":
      return "sets";
    case "bounded":
      return planned === "sets" ? "sets" : "rounds";
    case "any-declared":
      return isForAnyRounds(planned) ? planned : "compact";
    case "any-other":
      return "relaxed";
  }
}

export function isForAnyRounds(method: Method): boolean {
  return method === "compact" || method === "relaxed";
}

/** Whether the plan looks for a counterexample, because a search for any number of rounds has had no verdict. */
export function isRefuting({ method, postponed }: Plan): boolean {
  return method === "simulation" && postponed !== null;
}

/** Returns undefined if the plan stores all Sets and Maps whole. */
export function splitsOf({ splits }: Plan): Splits | undefined {
  return typeof splits === "string" ? undefined : splits;
}
