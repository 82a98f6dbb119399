/** The limit of a depth-first search: the level of a state need not be its distance from an initial state. */
import { UnsupportedError } from "../../spec/errors.ts";
import type { Program } from "../program.ts";
import { useOf } from "../terms/effects.ts";

/**
 * Refuses to conclude a search that stored some state at too high a level, if the level matters. A bound on the level
 * may then have cut off states that lie within the bound. `cutting` names the constraints that rejected something.
 */
export function expectLevelUnused(program: Program, cutting: ReadonlySet<string>): void {
  const { next, invariants, properties, constraints, actionConstraints } = program;
  const bounds = [...constraints, ...actionConstraints].filter(({ name }) => cutting.has(name));
  const use = useOf([next, ...invariants, ...properties, ...bounds], ["level"]);
  if (use !== null)
    throw new UnsupportedError(
      `${use.name} may have hidden a violation, because the depth-first search reached a state by a longer path before a shorter one; remove StateDeque, or use the VIEW <<vars, TLCGet("level")>>`,
      use.location,
    );
}
