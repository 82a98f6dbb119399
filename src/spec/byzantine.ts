/**
 * Quorums with Byzantine nodes. The spec declares only the honest nodes. A faulty node has no state and takes no step:
 * it may have signed any vote, so it counts towards every quorum (docs/guides/RECIPES.md).
 */
import { callSite } from "./call-site.ts";
import type { Doubt } from "./doubts.ts";
import { RuleError, SpecError } from "./errors.ts";
import { Scoped } from "./scoped.ts";
import { hasWord } from "./source-facts.ts";
import { type Id, IdSet } from "./values/ids.ts";

/** For each set of honest nodes that has a quorum test: whether some test counts faulty nodes. */
const hasFaulty = new WeakMap<IdSet, boolean>();

/** For each set of honest nodes: the doubt about a quorum that they cannot form alone. */
const tooLarge = new WeakMap<IdSet, Doubt>();

/** While this is set, a quorum has no vote of a faulty node. @internal */
export const areTraitorsSilent = new Scoped(false);

/**
 * Returns a test for a quorum of `size` nodes, to which the `faulty` nodes add their votes for free. The default size
 * is more than two thirds of all nodes. The test takes the honest voters, as a predicate or as their number.
 *
 * A true result means that a node may have seen the quorum, not that it has. So use it only to enable a step.
 */
export function byzantineQuorum<Node extends Id>(
  honest: IdSet<Node>,
  faulty: number,
  size?: number,
): (voters: number | ((node: Node) => boolean)) => boolean {
  if (!(honest instanceof IdSet))
    throw new SpecError("byzantineQuorum() needs the honest nodes first; declare them with m.scalarset()");
  const call = `byzantineQuorum() of ${honest.name}`;
  if (!Number.isInteger(faulty) || faulty < 0)
    throw new SpecError(`${call} has ${String(faulty)} faulty nodes; pass an integer of at least 0`);
  const total = honest.size + faulty;
  const needed = size ?? Math.floor((2 * total) / 3) + 1;
  if (!Number.isInteger(needed) || needed < 1 || needed > total)
    throw new SpecError(
      `${call} has the size ${String(size)}; pass an integer from 1 to ${total}, the number of honest and faulty nodes`,
    );
  if (hasFaulty.get(honest) !== true) hasFaulty.set(honest, faulty > 0);
  if (needed > honest.size && !tooLarge.has(honest))
    tooLarge.set(honest, {
      kind: "quorum",
      name: honest.name,
      message: `${call} needs ${needed} votes, but the honest nodes have only ${honest.size}. So silent faulty nodes block this quorum forever. Lower the quorum, add honest nodes, or check only safety with --no-deadlock`,
      location: callSite(),
    });
  return (voters) => {
    const votes = typeof voters === "function" ? honest.count(voters) : voters;
    if (!Number.isInteger(votes) || votes < 0 || votes > honest.size)
      throw new RuleError(
        `passes ${String(votes)} votes to ${call}; count each of the ${honest.size} honest nodes at most once, and no faulty node`,
      );
    return votes + (areTraitorsSilent.value ? 0 : faulty) >= needed;
  };
}

/** Returns the doubts about quorums that need the vote of a faulty node. @internal */
export function doubtsOfQuorums(idSets: readonly IdSet[]): Doubt[] {
  return idSets.flatMap((set) => tooLarge.get(set) ?? []);
}

/** Whether some quorum test counts faulty nodes. @internal */
export function hasTraitors(idSets: readonly IdSet[]): boolean {
  const tested = idSets.filter((set) => hasFaulty.has(set));
  // A spec may create its test only inside an action, which has not run yet.
  return tested.length > 0 ? tested.some((set) => hasFaulty.get(set)) : hasWord("byzantineQuorum()");
}

/** Returns what a verdict assumes about quorums. `progress` names the temporal properties. @internal */
export function assumedOfQuorums(
  idSets: readonly IdSet[],
  progress: readonly string[],
  checksDeadlocks: boolean,
): string[] {
  if (!hasTraitors(idSets)) return [];
  return [
    "no step needs a byzantineQuorum() test to be false",
    ...(progress.length === 0 ? [] : [`faulty nodes always vote (for ${progress.join(", ")})`]),
    ...(checksDeadlocks ? ["faulty nodes never vote, or always do (for the deadlock check)"] : []),
  ];
}
