import { isOfAction, type Violation } from "../../engine/step/trace.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { ToleratedStall } from "../../search/methods/simulation-result.ts";
import type { Bottleneck, SearchFailure, SearchResult } from "../../search/result.ts";
import { stackInSource } from "../debug/source-stack.ts";
import type { Bundle } from "../load/bundle.ts";
import { sourcePlace, stepsInSource, subformulaInSource } from "../load/source-map.ts";

/** The workers report locations in the bundle. This converts them to locations in the spec's source files. */
export function withSourcePlaces(result: SearchResult, run: RunInfo, bundled: Bundle): SearchResult {
  const { actions, properties } = run.declared;
  const declarationOf = (failed: Violation) =>
    (isOfAction(failed) ? actions : properties).findLast(({ name }) => name === failed.property);
  const inSource = (violation: Violation): Violation => ({
    ...violation,
    location: sourcePlace(violation.location, bundled) ?? declarationOf(violation)?.location ?? null,
    message: bundled.rewrite(violation.message),
    ...(violation.falseConjunct && { falseConjunct: subformulaInSource(violation.falseConjunct) }),
    ...(violation.stack && { stack: stackInSource(violation.stack, bundled) }),
    trace: stepsInSource(violation.trace, bundled),
  });
  const toleratedInSource = (one: ToleratedStall) => ({ ...one, violation: inSource(one.violation) });
  const { failure, symmetryOff, reduce, bottleneck } = result;
  return {
    ...result,
    violations: result.violations.map(inSource),
    ...(result.ruleWarnings && { ruleWarnings: result.ruleWarnings.map(toleratedInSource) }),
    ...(result.noProgress && { noProgress: result.noProgress.map(toleratedInSource) }),
    ...(result.findings && {
      findings: result.findings.map((one) => ({
        ...one,
        violation: inSource(one.violation),
        others: one.others.map(inSource),
      })),
    }),
    specWarnings: result.specWarnings.map((warning) => ({
      ...warning,
      location: sourcePlace(warning.location, bundled),
    })),
    failure: failure === null ? null : placedFailure(failure, bundled),
    ...(symmetryOff && {
      symmetryOff: { ...symmetryOff, location: sourcePlace(symmetryOff.location, bundled) },
    }),
    ...(reduce && { reduce: reduceInSource(reduce, bundled) }),
    ...(bottleneck && { bottleneck: bottleneckInSource(bottleneck, bundled) }),
    ...(result.whyWhole && { whyWhole: placedFailure(result.whyWhole, bundled) }),
  };
}

function bottleneckInSource({ seconds, action, variable }: Bottleneck, bundled: Bundle): Bottleneck {
  return {
    seconds,
    ...(action && { action: { ...action, location: sourcePlace(action.location, bundled) } }),
    ...(variable && { variable: { ...variable, location: sourcePlace(variable.location, bundled) } }),
  };
}

type Reduce = NonNullable<SearchResult["reduce"]>;

function reduceInSource(reduce: Reduce, bundled: Bundle): Reduce {
  const { whySlow, rounds } = reduce;
  return {
    ...reduce,
    ...(whySlow && { whySlow: bundled.rewrite(whySlow) }),
    ...(rounds?.location && { rounds: { ...rounds, location: sourcePlace(rounds.location, bundled)! } }),
  };
}

/** Adds the corrected line to the refusal of a plain object or array. The parser loads only then, as it is slow. */
export async function withRewrittenLine(result: SearchResult): Promise<SearchResult> {
  const { failure } = result;
  if (failure?.location == null || failure.isPlainValue !== true) return result;
  const { rewrittenLine } = await import("../load/rewritten-line.ts");
  return { ...result, failure: { ...failure, message: failure.message + rewrittenLine(failure.location) } };
}

/** Converts a failure's bundle location to a source location, and starts the message with that file and line. */
function placedFailure(failure: SearchFailure, bundled: Bundle): SearchFailure {
  const message = bundled.rewrite(failure.message).split("\n", 1)[0];
  const location = sourcePlace(failure.location, bundled);
  if (location === null) return { ...failure, message, location };
  return { ...failure, message: `${location.file}:${location.line}: ${message}`, location };
}
