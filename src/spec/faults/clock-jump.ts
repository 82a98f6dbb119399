/** A clock jumps forward or back, but not below 0, and ticks on from there. Its node may be down or paused. */

import type { Budget } from "../state/variables.ts";
import { expectLimited } from "./amounts.ts";
import type { DeclaringMethods } from "./declares.ts";
import type { Environment } from "./environment.ts";

export function declareClockJump(m: DeclaringMethods, environment: Environment, budget: Budget): void {
  expectLimited(budget, "each jump can move a clock further");
  const { owners, shown, jump } = environment.context.clocks!;
  const sizes = Array.from({ length: jump }, (_, at) => [at + 1, -at - 1]).flat();
  m.action(
    "JumpClock",
    { i: owners, ticks: sizes },
    (s, { i, ticks }) => {
      const now = s.get(shown, i) + ticks;
      return now >= 0 && s.spend(budget).set(shown, i, now);
    },
    { fault: "clock-jump", meaning: "the node's clock jumps, and the node does not notice" },
  );
  environment.noteScope(budget, { nodes: owners.name, jump });
}
