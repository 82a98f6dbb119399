/** Ends the search of a TLA+ spec: prints the output of Print, and evaluates POSTCONDITION and _POSSIBLE. */
import type { Engine } from "../../engine/engine.ts";
import { STOP, stopTraits } from "../../engine/stop.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import type { SearchOptions } from "../options.ts";
import type { SearchData } from "../result-data.ts";
import { orderedOptions } from "./ordered-program.ts";

/** To get the output of Print, a search with up to this many states is repeated in TLC's order. */
const PRINTED_STATES_MAX = 100_000;

export function concluded(engine: Engine, options: SearchOptions, searched: SearchData): SearchData {
  const { model } = engine;
  if (model.frontEnd === null) return searched;
  let outcomes = printed(engine, options, searched);
  const { generated, distinct, queued, depth, stop, actions } = outcomes;
  const steps = Object.values(actions).reduce((sum, one) => sum + one.generated, 0);
  const counts = { generated, distinct, queue: queued, initial: generated - steps, diameter: depth + 1 };
  if (outcomes.walkCount) Object.assign(counts, { traces: outcomes.walkCount });
  const isViolated = outcomes.hasFindings;
  const normalStop = options.task?.name === "tlc-walks" ? STOP.sample : STOP.none;
  for (const property of model.checkedProperties(options.properties)) {
    const { name, role, location } = property;
    if (role === undefined) continue;
    // As in TLC, a postcondition is also evaluated after a violation. Its side effects happen; its result is ignored.
    const isDue = (stop === normalStop || isViolated) && outcomes.failure === undefined;
    const failed = isDue ? model.frontEnd.run.conclude(property, counts) : null;
    const verdict = !isDue || isViolated ? "undecided" : failed === null ? "holds" : "violated";
    outcomes = {
      ...outcomes,
      properties: outcomes.properties.map((one) =>
        one.name === name && one.verdict !== "violated" ? { name, kind: "invariant", role, verdict } : one,
      ),
      ...(verdict === "violated" && {
        failure: { kind: "condition", ...failed!, action: null, location },
      }),
    };
  }
  return outcomes;
}

/** Repeats a small search in TLC's order to get the output of Print. Reusing a cached evaluation prints nothing. */
function printed({ model, memory }: Engine, options: SearchOptions, outcomes: SearchData): SearchData {
  const { stop, distinct, symmetry, specWarnings } = outcomes;
  const others = specWarnings.filter(({ name }) => name !== "Print");
  if (outcomes.inOrder !== undefined) return { ...outcomes, specWarnings: others };
  const { repeats, needs } = stopTraits(stop);
  const isSmall = distinct <= PRINTED_STATES_MAX && (stop === STOP.none || (repeats && needs !== null));
  if (others.length === specWarnings.length || !isSmall) return outcomes;
  const given = orderedOptions(model, options);
  model.frontEnd!.run.search({
    ...given,
    properties: given.properties.filter(({ decide }) => decide === undefined),
    // The first search has already audited the symmetry.
    symmetry: symmetry.length > 0 && "trusted",
    mustStop: (counts, depth) =>
      depth === options.depthMax ||
      counts.distinct > 2 * distinct ||
      memory.control[CONTROL.interrupt] !== STOP.none,
  });
  return { ...outcomes, specWarnings: others };
}
