/**
 * Chooses the budgets that some searches leave unspent. A search raises all kinds of event together, so each
 * further kind multiplies its states, although a bug needs only a few kinds. Cf. Groce and others, "Swarm
 * testing", ISSTA 2012.
 */
import type { Model } from "../../spec/model/model.ts";
import { Random } from "../random.ts";

/** With more budgets than this, the subsets are drawn, and each has half of the budgets. */
const SUBSETS_MAX = 4;

/**
 * Returns lists of names. A search that lacks an essential budget, such as that of elections, ends at once.
 */
export function budgetsToLeaveOut({ variables }: Model, seed: number): string[][] {
  const names = variables.filter(({ role, limit }) => role === "budget" && limit > 0).map(({ name }) => name);
  if (names.length < 2) return [];
  if (names.length <= SUBSETS_MAX) return names.map((name) => [name]);
  const random = new Random(seed, 0);
  // Each list is followed by its complement, so every budget is in half of the searches.
  return Array.from({ length: SUBSETS_MAX / 2 }).flatMap(() => {
    const rest = [...names];
    const drawn = Array.from(
      { length: names.length >> 1 },
      () => rest.splice(random.below(rest.length), 1)[0],
    );
    return [drawn, rest];
  });
}
