/** Decides whether a program needs the ordered search. */
import { type Program, searchedIn } from "../program.ts";
import { type Use, useOf } from "../terms/effects.ts";

/** Returns the first construct that needs the ordered search, or null if the engine can check the program. */
export function orderIn(program: Program, hasLiveness: boolean): Use {
  const { invariants, properties, view, periodic, possible, postconditions, assumptions } = program;
  const searched = searchedIn(program);
  const all = [...searched, ...postconditions];
  if (program.next === null) return null;
  if (periodic !== null) return { name: "_PERIODIC", location: periodic.place };
  if (possible.length > 0) return { name: "_POSSIBLE", location: possible[0].place };
  return (
    useOf(searched, ["count"]) ??
    useOf([...all, ...assumptions], ["ordered"]) ??
    (useOf(searched, ["set"]) && useOf(all, ["get"])) ??
    // TLCGet("level") needs the ordered search in two cases. In a property or VIEW: the engine would check a known
    // state again at each level where it is reached. With liveness: the engine's lassos are not shortest paths, so
    // their states would have the wrong levels.
    useOf(hasLiveness ? searched : [...invariants, ...properties, view], ["level"])
  );
}
