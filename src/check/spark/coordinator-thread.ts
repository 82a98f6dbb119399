/** The local thread that evaluates the spec for a search on Spark. It wraps a Coordinator. */
import type { SearchOptions } from "../../search/result.ts";
import type { Outcomes } from "../../search/result-data.ts";
import { isTemporal } from "../../spec/model/definitions.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import type { Violation } from "../../walk/trace.ts";
import { type ErrorData, thrownFrom } from "../error-data.ts";
import { wrongOption } from "../errors.ts";
import { type CheckRequest, prepare } from "../run/prepare.ts";
import { Coordinator } from "./coordinator.ts";
import type { Progressed } from "./counts.ts";
import type { Marked } from "./expander.ts";
import { reserveTables } from "./level-tables.ts";

let coordinator: Coordinator | null = null;

/** Loads the spec. Returns its RunInfo, for the `onLoaded` hook, and its resolved parameters. */
export async function open(
  ask: CheckRequest,
  options: SearchOptions,
): Promise<{ readonly loadInfo: unknown; readonly parameters: Readonly<Record<string, ParameterValue>> }> {
  const prepared = await prepare(ask);
  if ("refused" in prepared) throw thrownFrom(prepared.refused as ErrorData);
  const { model, loadInfo, spec } = prepared;
  const temporal = model.properties.filter(
    ({ name, kind }) => isTemporal(kind) && (options.properties?.includes(name) ?? true),
  );
  if (temporal.length > 0)
    throw wrongOption(
      `${temporal.map(({ name }) => name).join(", ")} cannot be checked on Spark, because temporal properties require all states in the memory of one machine; select other properties with --property`,
    );
  model.switchIgnoreOff(options.ignoreOff);
  coordinator = new Coordinator(model, options, reserveTables(model, options.memoryBytesMax));
  return { loadInfo, parameters: spec.parameters };
}

export function begin(partitions: number): ReturnType<Coordinator["begin"]> {
  return coordinator!.begin(partitions);
}

export function endOf(progressed: Progressed): number | null {
  return coordinator!.endOf(progressed);
}

export function targets(progressed: Progressed): number[] {
  return coordinator!.targets(progressed);
}

export function explain(
  progressed: Progressed,
  target: number,
  marked: readonly (readonly Marked[])[],
): Violation {
  return coordinator!.explain(progressed, target, marked);
}

export function outcomes(progressed: Progressed, stop: number): Outcomes {
  return coordinator!.outcomes(progressed, stop);
}
