/**
 * Time, for protocols that read clocks. The true time and the clock of each node count ticks from 0, up to a bound.
 *
 * A clock is no memory of its node: it ticks on while the node is paused or down, and no restart resets it. Without a jump
 * (faults/clock-jump.ts) it shows the true time plus its lead, which is between 0 and `skew`.
 */

import { SpecError } from "../errors.ts";
import { holdsTimeUp } from "../faults/busy.ts";
import type { Declares } from "../faults/declares.ts";
import type { Clocks, Environment } from "../faults/environment.ts";
import type { StateView } from "../state/state.ts";
import type { Bound } from "../state/variables.ts";
import { type Id, type IdSet, membersOf } from "../values/ids.ts";
import { checkOptions } from "./declared.ts";

export interface ClockOptions<Owner extends Id> {
  /** The bound on time: how many ticks can pass. */
  readonly ticks: number;
  /** By how many ticks two clocks may differ without a fault; 0 unless given. */
  readonly skew?: number;
  /** The largest jump of the fault `clockJump`, forward or back; `ticks` unless given. */
  readonly jump?: number;
  /** Whether a node has work that takes less than a tick. No time passes then, unless the node is paused or down. */
  readonly busy?: (state: StateView, node: Owner) => boolean;
}

export interface Clock<Owner extends Id> {
  /** Returns what the clock of a node shows. */
  now(state: StateView, node: Owner): number;
  /** Returns the true time, which no fault changes. */
  time(state: StateView): number;
}

/** What clocks need of a model. */
export interface DeclaresClocks extends Pick<Declares, "cell" | "perNode"> {
  action(...given: Parameters<Declares["action"]>): void;
  bound(name: string, limit: number): Bound;
  /** The faults of the model, which are known when all is declared. */
  environment(): Environment | null;
}

export function declareClocks<Owner extends Id>(
  m: DeclaresClocks,
  owners: IdSet<Owner>,
  options: ClockOptions<Owner>,
): Clocks & Clock<Owner> {
  checkOptions("m.clock()", options, ["ticks", "skew", "jump", "busy"]);
  const ticks = wholeNumber("ticks", options?.ticks, 1);
  const skew = wholeNumber("skew", options.skew ?? 0, 0);
  const jump = wholeNumber("jump", options.jump ?? ticks, 1);
  const { busy } = options;
  if (busy !== undefined && typeof busy !== "function")
    throw new SpecError(`m.clock(): busy is ${String(busy)}; give a function of the state and a node`);

  const time = m.cell("time", 0);
  const shown = m.perNode("clock", owners, 0);
  const lead = skew === 0 ? null : m.perNode("clock lead", owners, 0);
  const end = m.bound("ticks", ticks);

  m.action(
    "Tick",
    {},
    (s) => {
      // All nodes are asked, so that a refusal does not depend on their order.
      if (
        busy !== undefined &&
        owners.count((i) => holdsTimeUp(s, i, (state) => busy(state, i), m.environment())) > 0
      )
        return;
      if (!s.within(end, s.get(time) + 1)) return;
      // A clock that is ahead has made this tick already.
      return membersOf(owners).reduce(
        (next, i) =>
          lead !== null && s.get(lead, i) > 0
            ? next.update(lead, i, (n) => n - 1)
            : next.update(shown, i, (n) => n + 1),
        s.update(time, (n) => n + 1),
      );
    },
    { meaning: "time passes" },
  );
  if (lead !== null)
    m.action(
      "Drift",
      { i: owners },
      (s, bound) => {
        const i = bound.i as Owner;
        return s.get(lead, i) < skew && s.update(lead, i, (n) => n + 1).update(shown, i, (n) => n + 1);
      },
      { meaning: "its clock ticks early" },
    );
  return {
    owners,
    shown,
    jump,
    hasBusy: busy !== undefined,
    now: (s, i) => s.get(shown, i),
    time: (s) => s.get(time),
  };
}

function wholeNumber(option: string, given: number, least: number): number {
  if (Number.isSafeInteger(given) && given >= least) return given;
  throw new SpecError(`m.clock(): ${option} is ${String(given)}; give a whole number from ${least}`);
}
