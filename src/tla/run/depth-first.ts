/** The limit of a depth-first search: the level of a state need not be its distance from an initial state. */
import { UnsupportedError } from "../../spec/errors.ts";
import { type Program, searchedIn } from "../program.ts";
import { useOf } from "../terms/effects.ts";

/**
 * Decides whether a search that stored some state at too high a level must be repeated breadth-first, and warns if so.
 * A bound on the level may have cut off states within the bound. `cutting` names the constraints that rejected
 * something. A spec that writes files is refused instead, because it would write them twice.
 */
export function mustRepeatByLevels(program: Program, cutting: ReadonlySet<string>): boolean {
  const { next, invariants, properties, constraints, actionConstraints } = program;
  const bounds = [...constraints, ...actionConstraints].filter(({ name }) => cutting.has(name));
  const use = useOf([next, ...invariants, ...properties, ...bounds], ["level"]);
  if (use === null) return false;
  const cause = `${use.name} may have hidden a violation, because the depth-first search reached a state by a longer path before a shorter one`;
  const remedy = 'remove StateDeque, or use the VIEW <<vars, TLCGet("level")>>';
  if (useOf(searchedIn(program), ["write"], true))
    throw new UnsupportedError(`${cause}; ${remedy}`, use.location);
  program.compiler.host.files.warn(
    `The search and its prints were repeated breadth-first. ${cause}. To search only once, ${remedy}`,
  );
  return true;
}
