/**
 * The limits of a depth-first search: neither the level nor the diameter measures the distance from an initial state.
 *
 * The first long path raises the diameter for all other paths, so a bound on it would cut them short. The search is
 * therefore repeated breadth-first if an action or a property reads the diameter, or if a constraint reads it and rejects
 * a state. A read through a register counts too.
 */
import { raiseDoubt } from "../../spec/doubts.ts";
import { type Program, searchedIn } from "../program.ts";
import { type OrderDependence, useOf } from "../terms/effects.ts";
import { type Term, termsOutside } from "../terms/term.ts";
import { GETTERS } from "./operators.ts";

/** OrderedSearch records these facts during a depth-first search, and passes them when its stack is empty. */
interface DepthFirstFacts {
  /** The names of the constraints that rejected something. */
  readonly cutting: ReadonlySet<string>;
  /** Whether a stored state was reached again at a lower level. */
  readonly hasShorterPath: boolean;
}

/** An operator through which a bound may have cut off states that are within the bound. */
interface Uncertainty {
  readonly use: NonNullable<OrderDependence>;
  readonly reason: string;
  readonly remedy: string;
}

/** Decides whether a depth-first search must be repeated breadth-first, and adds a doubt if so. */
export function mustRepeatByLevels(program: Program, observed: DepthFirstFacts): boolean {
  const doubt = uncertaintyAbout(program, observed);
  if (doubt === null) return false;
  const { use, reason, remedy } = doubt;
  const files = useOf(searchedIn(program), ["write"], true)
    ? " Only the first search wrote files, and the second search could read them."
    : "";
  const message = `the search and its prints were repeated breadth-first. ${use.name} may have hidden a violation, because ${reason}.${files} To search only once, ${remedy}`;
  raiseDoubt("depth-first", "repeated", message, use.location);
  return true;
}

/** Returns the formulas that decided which states were explored or tested, directly or through a register. */
function decidingIn(program: Program, cutting: DepthFirstFacts["cutting"]): Term[] {
  const { next, invariants, properties, constraints, actionConstraints } = program;
  const bounds = [...constraints, ...actionConstraints].filter(({ name }) => cutting.has(name));
  const direct = [next, ...invariants, ...properties, ...bounds];
  const writers = useOf(direct, ["get"]) ? searchedIn(program).filter((one) => useOf([one], ["set"])) : [];
  return [...direct, ...writers].flatMap((one) => (one === null ? [] : "term" in one ? one.term : one));
}

function uncertaintyAbout(
  program: Program,
  { cutting, hasShorterPath }: DepthFirstFacts,
): Uncertainty | null {
  const deciding = decidingIn(program, cutting);
  const diameter = diameterIn(program, deciding);
  if (diameter !== null)
    return {
      use: diameter,
      reason: "in a depth-first search, the first long path raises the diameter for all later states",
      remedy: 'remove StateDeque, or call TLCSet("exit", TRUE) once a log is matched',
    };
  const level = hasShorterPath ? useOf(deciding, ["level"]) : null;
  if (level === null) return null;
  return {
    use: level,
    reason: "the depth-first search reached a state by a longer path before a shorter one",
    remedy: 'remove StateDeque, or use the VIEW <<vars, TLCGet("level")>>',
  };
}

/** Finds TLCGet("diameter"), or TLCGet("stats") together with the name of that field. */
function diameterIn({ names }: Program, formulas: readonly Term[]): OrderDependence {
  // A term that is only printed or logged bounds nothing.
  const terms = termsOutside(formulas, (term) => isOutput(term) && useOf([term], ["set"]) === null);
  const hasField = terms.some((term) => term.kind === "value" && term.value === names.string("diameter"));
  const getters = (hasField ? ["diameter", "stats"] : ["diameter"]).map((key) => GETTERS.get(key));
  for (const term of terms)
    if (term.kind === "native" && getters.includes(term.native))
      return { name: term.native.name, location: term.place };
  return null;
}

/** Whether a term is a call of PrintT or CSVWrite, which are always TRUE. A recursive definition may call only itself. */
function isOutput(term: Term): boolean {
  const bodies = new Set([term]);
  for (const one of bodies) if (one.kind === "call") bodies.add(one.definition.body);
  return [...bodies].some((one) => one.kind === "native" && ["PrintT", "CSVWrite"].includes(one.native.name));
}
