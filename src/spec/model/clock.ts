/**
 * Time, for protocols that read clocks. The true time and each node's clock count ticks from 0, up to a bound.
 *
 * A clock is not part of its node's memory: it ticks while the node is paused or down, and no restart resets it.
 * Without a jump (faults/clock-jump.ts) it shows the true time plus its lead, which is between 0 and `skew`.
 */

import { SpecError } from "../errors.ts";
import { holdsTimeUp } from "../faults/busy.ts";
import type { Clocks } from "../faults/environment.ts";
import type { Outcome, State, StateView } from "../state/state.ts";
import { type Id, type IdSet, membersOf } from "../values/ids.ts";
import { show } from "../values/show.ts";
import type { Declarations } from "./declarations.ts";
import { addAction } from "./declare-actions.ts";
import { addAboutEach, addBound, addCell } from "./declare-variables.ts";
import { checkIds, checkOptions } from "./declared.ts";

export interface ClockOptions<Owner extends Id> {
  /** The bound on time: how many ticks can pass. */
  readonly ticks: number;
  /** How many ticks a clock may be ahead of the true time; 0 unless given. The action `Drift` advances one clock early. */
  readonly skew?: number;
  /** The largest jump of the fault `clockJump`, forward or back; `ticks` unless given. */
  readonly jump?: number;
  /** Whether a node has work that takes less than a tick. Time waits for it, unless the node is paused or down. */
  readonly busy?: (state: StateView, node: Owner) => boolean;
}

/** The clocks of the nodes, and the true time. */
export interface Clock<Owner extends Id> {
  /** Returns the reading of a node's clock. */
  now(state: StateView, node: Owner): number;
  /** Returns the true time, which no fault changes. */
  time(state: StateView): number;
}

export function addClocks<Owner extends Id>(
  model: Declarations,
  owners: IdSet<Owner>,
  options: ClockOptions<Owner>,
): Clocks & Clock<Owner> {
  const { building } = model;
  checkIds("m.clock()", owners);
  if (building.clocks !== null)
    throw new SpecError(
      `m.clock() was already called for ${building.clocks.owners.name}; call it once, with one id set for all nodes that have a clock`,
    );
  checkOptions("m.clock()", options, ["ticks", "skew", "jump", "busy"]);
  const ticks = wholeNumber("ticks", options?.ticks, 1);
  const skew = wholeNumber("skew", options.skew ?? 0, 0);
  const jump = wholeNumber("jump", options.jump ?? ticks, 1);
  const { busy } = options;
  if (busy !== undefined && typeof busy !== "function")
    throw new SpecError(`m.clock(): busy must be a function (state, node) => boolean, got ${show(busy)}`);

  const time = addCell(model, "time", 0);
  const shown = addAboutEach(model, "clock", owners, 0);
  const lead = skew === 0 ? null : addAboutEach(model, "clock lead", owners, 0);
  const end = addBound(model, "ticks", ticks);

  const tick = (s: State): Outcome => {
    const environment = building.faults?.environment ?? null;
    // Use `count`, not `some`: with an early exit, the order of nodes would decide whether a spec error is seen.
    if (busy !== undefined && owners.count((i) => holdsTimeUp(s, i, (at) => busy(at, i), environment)) > 0)
      return;
    if (!s.within(end, s.get(time) + 1)) return;
    // A clock that is ahead has already made this tick, so its lead shrinks instead.
    return membersOf(owners).reduce(
      (next, i) =>
        lead !== null && s.get(lead, i) > 0
          ? next.update(lead, i, (n) => n - 1)
          : next.update(shown, i, (n) => n + 1),
      s.update(time, (n) => n + 1),
    );
  };
  addAction(model, "Tick", [tick, { meaning: "time passes", by: null }]);
  const names = { tick: model.actions.at(-1)!.name, readings: [time.kind.name, shown.kind.name] };
  if (lead !== null) {
    const drift = (s: State, { i }: { readonly i: Owner }): Outcome =>
      s.get(lead, i) < skew && s.update(lead, i, (n) => n + 1).update(shown, i, (n) => n + 1);
    addAction(model, "Drift", [{ i: owners }, drift, { meaning: "the node's clock ticks early", by: null }]);
  }
  building.clocks = { owners, shown, jump, hasBusy: busy !== undefined, ...names };
  return { ...building.clocks, now: (s, i) => s.get(shown, i), time: (s) => s.get(time) };
}

function wholeNumber(option: string, given: number, least: number): number {
  if (Number.isSafeInteger(given) && given >= least) return given;
  throw new SpecError(`m.clock(): ${option} must be an integer of at least ${least}, got ${show(given)}`);
}
