/**
 * Tests whether a failure in a resized cluster is due to a quorum that has kept its given value. A quorum that the spec
 * computes has no parameter, so its failures stand. So do those of a constant in the code, which cannot be scaled.
 */

import type { SizedModel } from "../../bounds/declare.ts";
import { type ProbeSetup, Probes } from "../lowering/probes.ts";
import { VariedModels } from "../varied-models.ts";
import { membersIn, type Quorum, scaledQuorums } from "./dependencies.ts";

/** A smaller cluster has no quorum but all its members, so a parameter of that value means something else. */
const MEMBERS_MIN = 3;

/** With three or four members, every parameter that is 1 could be the f of 2f + 1 or 3f + 1. So its name must fit too. */
const NAME_OF_FAILURES = /^[ft]$|fail|fault|tolera/i;

/** Returns the quorums whose scaling removes the failure. `setup.space` is that of the simulation. */
export function fixedQuorums(failing: SizedModel, setup: ProbeSetup): Quorum[] {
  const { space, violation } = setup;
  const given = space.given.parameters;
  const candidates = space.sizing
    .filter((size) => failing.parameters[size] !== given[size])
    .flatMap((size) => candidatesFor(size, space));
  // No probe can look for a stall. But a quorum that exceeds its cluster certainly causes one.
  if (violation.kind === "no-progress")
    return candidates.filter(
      (one) => Number(given[one.parameter]) > membersIn(one, given, failing.parameters),
    );
  const removesFailure = (quorums: readonly Quorum[]): boolean => {
    const values = scaledQuorums(quorums, given, failing.parameters);
    if (quorums.every(({ parameter }) => values[parameter] === given[parameter])) return false;
    const scaled = space.withValues(failing, values);
    return scaled !== null && !mayFailIn(scaled, failing, setup);
  };
  const groups = [...candidates.map((one) => [one]), ...(candidates.length > 1 ? [candidates] : [])];
  return groups.find(removesFailure) ?? [];
}

/** Of two quorums that overlap, one is a majority. So smaller values are no candidates. */
function candidatesFor(size: string, space: VariedModels): Quorum[] {
  const { sizes, given, dependencies } = space;
  const [cluster] = sizes.grownBy(size);
  if (cluster === undefined || cluster.size < MEMBERS_MIN) return [];
  const { size: members, rate } = cluster;
  return space.unvaried.flatMap((parameter) => {
    if (dependencies.quorums.some((known) => known.parameter === parameter)) return [];
    const value = Number(given.parameters[parameter]);
    const isMajority = 2 * value > members && value <= members && sizes.mayBeQuorum(parameter);
    const countsFailures =
      NAME_OF_FAILURES.test(parameter) && [2 * value + 1, 3 * value + 1].includes(members);
    return isMajority || countsFailures ? [{ parameter, size, members, rate, countsFailures }] : [];
  });
}

/** Tries the known trace, similar ones, new walks and a short search. */
function mayFailIn(scaled: SizedModel, failing: SizedModel, setup: ProbeSetup): boolean {
  const probes = new Probes({
    ...setup,
    space: new VariedModels(setup.spec, failing, setup.options.properties),
  });
  if (probes.walk(scaled) !== null) return true;
  const answer = probes.search(scaled);
  // Only the search looks for a lasso, so it must be complete.
  return answer === "too large" ? setup.violation.kind === "temporal" : answer !== "absent";
}
