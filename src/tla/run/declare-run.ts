/** Declares the features that use TLC's run-time state: the ordered search, Print, POSTCONDITION and ALIAS. */

import { AssertionFailure, EvaluationError, UnsupportedError } from "../../spec/errors.ts";
import type { OfRun } from "../../spec/model/ordered.ts";
import { NO_STATE } from "../compile/frame.ts";
import { BeyondLimits, FalseAssertion, NoValue } from "../errors.ts";
import type { TlaModel } from "../model/tla-model.ts";
import { type Program, searchedIn } from "../program.ts";
import { type OrderDependence, useOf } from "../terms/effects.ts";
import { expectSupported } from "../terms/supported.ts";
import { merged } from "../tlc-walks/merge.ts";
import { Walker } from "../tlc-walks/walker.ts";
import { violationBeforeError } from "./before-error.ts";
import { thrown } from "./checks.ts";
import { searchInOrder } from "./ordered-search.ts";
import { timesMet } from "./possible.ts";
import { LIVE } from "./run.ts";
import { aliasesOf } from "./trace.ts";

export function declareRun(tla: TlaModel): OfRun {
  const { program, model, slips } = tla;
  const { run, periodic } = program;
  const order = orderIn(
    program,
    model.properties.some(({ decide }) => decide),
  );
  const print = useOf(searchedIn(program), ["print"], true);
  if (print !== null && order === null) {
    const message =
      "The output of Print and PrintT is not shown, because dscheck reuses cached results instead of evaluating each action again. To see the output, limit the search to at most 100,000 distinct states, for example with --max-depth";
    const slip = slips.add({ name: "Print", message, location: print.location });
    const others = run.onLostPrint;
    run.onLostPrint = () => {
      others();
      slips.note(slip);
    };
  }
  if (periodic !== null) expectSupported(periodic.term);
  const valuesOf = (parts: readonly unknown[]) => tla.join((at) => parts[at]);
  return {
    order,
    level: tla.level,
    search: (options) => translatingErrors(() => searchInOrder(tla, options)),
    walker(options) {
      const walker = translatingErrors(() => new Walker(tla, options));
      return {
        advance: () => translatingErrors(() => walker.advance()),
        walked: () => walker.walked(),
        merge: (all) => merged(program, all, options.keepGoing),
      };
    },
    violationBeforeError: (states, properties) => violationBeforeError(tla, states.map(valuesOf), properties),
    conclude({ name, role }, counts) {
      if (role === "possible")
        return timesMet(program, name) > 0
          ? null
          : { message: `_POSSIBLE ${name} is never true in any state or step` };
      const holds = program.compiler.predicate(program.postconditions.find((one) => one.name === name)!.term);
      run.now = Date.now();
      try {
        return run.during({ ...LIVE, counts }, () => holds(NO_STATE, []))
          ? null
          : { message: `POSTCONDITION ${name} is false`, isFalsePostcondition: true };
      } catch (error) {
        const { message, location } = thrown(error);
        return { message: `POSTCONDITION ${name} cannot be evaluated at line ${location?.line}: ${message}` };
      }
    },
    aliases: (states) => (program.alias === null ? [] : aliasesOf(program, states.map(valuesOf))),
  };
}

/** Converts the errors that belong to no action or property into the engine's error types. */
function translatingErrors<T>(run: () => T): T {
  try {
    return run();
  } catch (error) {
    if (error instanceof BeyondLimits) throw new UnsupportedError(error.message, error.at);
    if (!(error instanceof NoValue)) throw error;
    const cause =
      error instanceof FalseAssertion
        ? Object.assign(new AssertionFailure(error.message), { at: error.at })
        : error;
    throw new EvaluationError(
      "action",
      `the evaluation of the initial predicate, the VIEW or the _PERIODIC formula failed: ${error.message}`,
      cause,
    );
  }
}

/** Returns the first construct that needs the ordered search, or null if the engine can check the program. */
export function orderIn(program: Program, hasLiveness: boolean): OrderDependence {
  const { invariants, properties, view, periodic, possible, postconditions } = program;
  const searched = searchedIn(program);
  const all = [...searched, ...postconditions];
  if (program.next === null) return null;
  if (periodic !== null) return { name: "_PERIODIC", location: periodic.place };
  if (possible.length > 0) return { name: "_POSSIBLE", location: possible[0].place };
  return (
    useOf(searched, ["count"]) ??
    useOf([...all, ...program.modules.assumptions], ["ordered"]) ??
    (useOf(searched, ["set"]) && useOf(all, ["get"])) ??
    // TLCGet("level") needs the ordered search in two cases. In a property or VIEW: the engine would check a known
    // state again at each level where it is reached. With liveness: the engine's lassos are not shortest paths, so
    // their states would have the wrong levels.
    useOf(hasLiveness ? searched : [...invariants, ...properties, view], ["level"])
  );
}
