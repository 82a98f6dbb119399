/**
 * Decides which search follows an objection. The first row that fits applies.
 *
 *   plan                     objection                      next plan
 *   -----------------------  -----------------------------  ------------------------------------------------------
 *   levels                   unlimited-rounds               starts over with --reduce
 *   any                      hiding-shortcuts               starts over without these shortcuts
 *   skips idle steps         needs-idle-steps               starts over with idle steps
 *   splits, or may split     large-collection               splits the collection, or splits it more finely
 *   splits                   any other                      never splits, because the split may be the cause
 *   any                      needs-messages                 keeps all messages of these networks
 *   any                      wrong-drop                     keeps these messages too
 *   has symmetry             asymmetric                     has no symmetry
 *   skips idle steps         broken-rule, false-ignore      starts over with idle steps
 *   levels, simulation       false-ignore                   keeps all messages; fails unless it finds a violation
 *   any                      broken-rule, error             REFUSED
 *
 *   sets                     large-search                   paths
 *   paths, with symmetry     asymmetric-instance            paths, which starts again and never has symmetry
 *   paths                    long-paths                     sets, until they are far larger
 *   paths                    any other                      sets, and never paths again
 *   rounds                   breaks-rounds, stale-effect    sets
 *   rounds, sets             any other                      starts over with levels
 *
 *   compact, relaxed         a sign of a mistake            simulation; the objection is postponed
 *   that simulation          any other                      the row below that fits the postponed objection
 *
 *   compact, relaxed         unfit-model, false-ignore      REFUSED
 *   compact, with a tester   tester-disagrees               compact, without a tester
 *   compact                  endless-growth                 REFUSED
 *   compact                  pile-up                        relaxed
 *   compact                  any other                      relaxed
 *   relaxed                  long-search                    relaxed, which now runs to its end
 *   relaxed, has sent early  no-real-trace                  relaxed, without early sends
 *   relaxed, after pile-up   any other                      starts over with compact, which may still find a violation
 *   relaxed                  any other                      REFUSED
 *
 * The signs of a mistake are long-search, and the first objection that is no-real-trace or that refuses the spec's rounds.
 *
 * A plan that starts over gets back the reductions that earlier attempts have given up, except for shortcuts. Any other new
 * plan tries splitting again. An objection is also refused if its row has nothing left to give up. A refused check fails with
 * the objection as its error.
 */

import { type Objection, type SwitchedOffShortcut, specErrorIn } from "../../engine/objections/objection.ts";
import type { IgnoreOff } from "../../spec/state/ignoring.ts";
import { firstPlan, isForAnyRounds, isRefuting, type Plan, type Postponed, splitsOf } from "./plan.ts";

export const REFUSED = "refused";

/** Most rows give something up, and so can apply only once. Those that refine something or take turns have this limit. */
export const REFINEMENTS_MAX = 1000;

/** With all messages a model may be infinite, and the error of a false `m.ignore` must still appear. So that search has a limit. */
export function statesMaxWithMessages(statesSearched: number): number {
  return Math.max(1_000_000, 20 * statesSearched);
}

type Change = Partial<Plan> | typeof REFUSED;

export function nextPlan(plan: Plan, objection: Objection): Plan | typeof REFUSED {
  const change = changeFor(plan, objection);
  if (change === REFUSED) return REFUSED;
  return { ...plan, splits: "when-large", ...change, history: attemptsOf(plan, objection) };
}

/** Whether the check is refused after this objection, unless the bug finder finds a violation. */
export function leadsToRefusal(plan: Plan, objection: Objection): boolean {
  const next = nextPlan(plan, objection);
  return next === REFUSED || (isRefuting(next) && afterRefuting(next) === REFUSED);
}

/** Returns all attempts, up to the one that had this plan. */
export function attemptsOf({ history, method }: Plan, objection: Objection | null): Plan["history"] {
  const brief = objection && { objection: { reason: objection.reason, because: objection.because } };
  const specError = objection && specErrorIn(objection);
  return [...history, { method, ...brief, ...(specError && { specError }) }];
}

function changeFor(plan: Plan, objection: Objection): Change {
  const { reason, because } = objection;
  const mayRefine = plan.history.length < REFINEMENTS_MAX;
  if (reason === "unlimited-rounds")
    return plan.asked.method === "levels"
      ? startingOver({ ...plan, asked: { ...plan.asked, method: "reduce" } })
      : REFUSED;
  if (reason === "hiding-shortcuts") return withoutShortcuts(plan, objection.shortcuts);
  if (reason === "needs-idle-steps") return withIdleSteps(plan, because);
  if (reason === "large-collection")
    return plan.splits === "never" ? REFUSED : { splits: mayRefine ? objection.splits : "never" };
  if (splitsOf(plan) !== undefined) return { splits: "never" };
  if (reason === "needs-messages") return withMessages(plan, objection.networks);
  if (reason === "wrong-drop") return mayRefine ? { learned: objection.learned } : REFUSED;
  if (reason === "asymmetric" && plan.givenUp.symmetry === undefined)
    return { symmetry: false, givenUp: { ...plan.givenUp, symmetry: objection.remark } };
  // Properties are also evaluated with fewer messages. Such a state may be unreachable, so an error there proves nothing.
  if (reason === "broken-rule" || reason === "asymmetric" || (reason === "false-ignore" && plan.skipsIdle))
    return withIdleSteps(plan, "the spec broke a rule of dscheck while steps were skipped");
  if (reason === "error") return REFUSED;
  if (plan.method === "paths") return afterPaths(plan, objection);
  if (plan.method === "sets" || plan.method === "rounds") return afterSets(plan, objection);
  if (isRefuting(plan)) return afterRefuting(plan);
  if (isForAnyRounds(plan.method))
    return isSignOfMistake(plan, objection)
      ? { method: "simulation", postponed: { method: plan.method, objection } }
      : afterAnyRounds(plan, objection);
  if (reason !== "false-ignore") return REFUSED;
  const statesMax = statesMaxWithMessages(objection.statesSearched);
  return withMessages({ ...plan, ...(plan.method === "levels" && { statesMax }) }, [objection.network]);
}

function afterPaths({ paths, history, asked, givenUp }: Plan, objection: Objection): Change {
  if (objection.reason === "asymmetric-instance" && paths.allowsSymmetry)
    return { symmetry: false, paths: { ...paths, allowsSymmetry: false, solved: [], counts: null } };
  const progress = "progress" in objection ? objection.progress : null;
  const advice = "advice" in objection && objection.advice;
  const hasNextTurn = objection.reason === "long-paths" && history.length < REFINEMENTS_MAX;
  return {
    method: "sets",
    symmetry: asked.symmetry && givenUp.symmetry === undefined,
    paths: { ...paths, ...progress, ...(advice && { advice }), setsMin: hasNextTurn ? paths.setsMin : null },
  };
}

function afterSets(plan: Plan, objection: Objection): Change {
  if (objection.reason === "large-search" && plan.method === "sets" && plan.paths.setsMin !== null)
    return {
      method: "paths",
      symmetry: plan.symmetry && plan.paths.allowsSymmetry,
      paths: { ...plan.paths, ...objection.turn },
    };
  if (
    plan.method === "rounds" &&
    (objection.reason === "breaks-rounds" || objection.reason === "stale-effect")
  )
    return { method: "sets", givenUp: { ...plan.givenUp, rounds: objection } };
  return { ...startingOver(plan), method: "levels", givenUp: { reduce: objection.because } };
}

function isSignOfMistake(plan: Plan, objection: Objection): objection is Postponed["objection"] {
  if (objection.reason === "long-search") return plan.postponed === null;
  // A later objection may get more work than a long search, and the search by paths.
  if (plan.postponed !== null && plan.postponed.objection.reason !== "long-search") return false;
  if (objection.reason === "no-real-trace") return true;
  return "bounded" in objection && afterAnyRounds(plan, objection) === REFUSED;
}

function afterRefuting(plan: Plan): Change {
  const { method, objection } = plan.postponed!;
  if (objection.reason === "long-search") return { method };
  const change = afterAnyRounds({ ...plan, method }, objection);
  return change === REFUSED ? REFUSED : { method, ...change };
}

/** The model is infinite, so no other exhaustive search can take over. */
function afterAnyRounds(plan: Plan, objection: Objection): Change {
  const { reason } = objection;
  if (reason === "unfit-model" || reason === "false-ignore") return REFUSED;
  if (plan.method === "relaxed") {
    if (reason === "no-real-trace" && objection.hasSentEarly && plan.sendsEarly) return { sendsEarly: false };
    return plan.pileUp === "found"
      ? { ...startingOver(plan), method: "compact", pileUp: "tolerated" }
      : REFUSED;
  }
  if (reason === "tester-disagrees" && plan.usesTester) return { usesTester: false };
  if (reason === "endless-growth") return REFUSED;
  if (reason === "pile-up" && plan.pileUp === "unseen") return { method: "relaxed", pileUp: "found" };
  return { method: "relaxed" };
}

function startingOver({ asked, shortcutsOff }: Plan): Plan {
  return { ...firstPlan(asked), shortcutsOff };
}

function withoutShortcuts(plan: Plan, hiding: readonly SwitchedOffShortcut[]): Change {
  const added = hiding.filter((one) => plan.shortcutsOff.every(({ shortcut }) => shortcut !== one.shortcut));
  return added.length === 0
    ? REFUSED
    : { ...startingOver(plan), shortcutsOff: [...plan.shortcutsOff, ...added] };
}

/** `--reduce` skips no idle steps, so its method has none to give up. */
function withIdleSteps(plan: Plan, because: string): Change {
  if (!plan.skipsIdle || plan.asked.method === "reduce") return REFUSED;
  return { ...startingOver(plan), skipsIdle: false, givenUp: { skipIdle: because } };
}

function withMessages({ ignoreOff, statesMax }: Plan, networks: readonly IgnoreOff[]): Change {
  const hasNew = networks.some((one) => ignoreOff.every(({ network }) => network !== one.network));
  return hasNew ? { ignoreOff: [...ignoreOff, ...networks], statesMax } : REFUSED;
}
