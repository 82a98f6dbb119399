/** The thread program of `--dump-graph`: explores a small model and returns its state graph for Graphviz. */

import { wrongOption } from "../../base/errors.ts";
import { grouped } from "../../base/text/layout.ts";
import { useNotation } from "../../report/notation.ts";
import { EvaluationError, RuleError } from "../../spec/errors.ts";
import { loadSpec } from "../load/load-spec.ts";
import type { CheckedOptions } from "../options/options.ts";
import { checkAgainstModel, givenParameters } from "../options/options-for-spec.ts";
import { runInfo } from "../prepare/model-info.ts";
import { dotGraph } from "./dot.ts";
import { exploreGraph } from "./graph.ts";

/** Roughly the most states that Graphviz can lay out and a person can read. */
const GRAPH_STATES_MAX = 2000;

/** Returns the graph's text, or why there is none after a spec error. Throws if the model is too large. */
export async function graphText(
  spec: string,
  options: CheckedOptions,
  file: string,
): Promise<{ text: string } | { why: string }> {
  const loaded = await loadSpec(spec, options.files);
  try {
    const parameters = loaded.resolve(givenParameters(loaded.spec, options));
    const model = loaded.instantiate(parameters);
    checkAgainstModel(loaded.spec, model, options);
    const run = { ...runInfo(loaded, model, parameters, options), parameters };
    useNotation(run.declared);
    const { depthMax, properties, deadlock } = options.search;
    const graph = exploreGraph(model, { statesMax: GRAPH_STATES_MAX, depthMax, properties, deadlock });
    if (graph === null)
      throw wrongOption(
        `--dump-graph ${file}: ${loaded.spec.name} has more than ${grouped(GRAPH_STATES_MAX)} states (counted without symmetry); use smaller parameter values, or add --max-depth`,
      );
    for (const { name } of model.learnedNetworks)
      process.stderr.write(
        `dscheck: ${file} (--dump-graph) keeps the messages that m.ignore(${name}) drops\n`,
      );
    return { text: dotGraph(run, graph) };
  } catch (error) {
    // Only warn about a spec error: the check that runs next finds it too, and reports it in detail.
    if (error instanceof RuleError)
      return { why: "the spec breaks a rule of dscheck (for example, an action is not a pure function)" };
    if (error instanceof EvaluationError) return { why: "the spec cannot be evaluated" };
    throw error;
  }
}
