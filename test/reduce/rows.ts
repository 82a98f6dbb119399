/** Compares a reduced search with a recorded check of the manifest. */
import { expect } from "vitest";
import type { RecordedCheck } from "../../src/changes/gate/config.ts";
import type { Spec } from "../../src/spec/define-spec.ts";
import { isTemporal } from "../../src/spec/model/definitions.ts";
import type { Model } from "../../src/spec/model/model.ts";
import { memoryFor } from "../support/engine.ts";
import { type Reduced, type ReducedOptions, reduced, stateCountOf } from "./reduced.ts";
import { unsubsumed } from "./subsumed.ts";

const MEMORY_BYTES = 2 ** 30;

export async function modelOfRow(row: Pick<RecordedCheck, "spec" | "parameters" | "faults">): Promise<Model> {
  const url = new URL(`../../specs/${row.spec}`, import.meta.url);
  const { default: spec } = (await import(/* @vite-ignore */ url.href)) as { default: Spec };
  return spec.instantiate(spec.resolve({ ...row.parameters, ...row.faults }));
}

function searched(row: RecordedCheck, model: Model, given: ReducedOptions): Reduced | string {
  const options = { ...given, symmetry: row.symmetry ?? true, audit: false };
  return reduced(model, options, memoryFor(model, MEMORY_BYTES));
}

/** For a row that holds: the sets contain as many states as were recorded. Returns why not, if that cannot be tested. */
export async function compareCount(row: RecordedCheck): Promise<string | null> {
  const model = await modelOfRow(row);
  const properties = row.properties ?? null;
  if (model.checkedProperties(properties).some(({ kind }) => isTemporal(kind)) && model.ignores.length > 0)
    return "the recorded search kept the ignored messages";
  const found = unsubsumed(() => searched(row, model, { properties, first: { method: "sets" } }));
  if (typeof found === "string") return found;
  expect(found.violations).toEqual([]);
  expect(found.properties.filter(({ verdict }) => verdict === "unreached")).toEqual([]);
  expect(stateCountOf(found.search)).toBe(row.counts!.distinct);
  return null;
}

/** For a row with a violation: the reduced search finds it, or one of a property that is always checked. */
export async function compareViolation(row: RecordedCheck): Promise<string | null> {
  const model = await modelOfRow(row);
  const name = row.expect!.replace(/^violated:/, "");
  const selected = model.properties.some((property) => property.name === name) ? [name] : [];
  const found = searched(row, model, { properties: selected });
  if (typeof found === "string") return found;
  const [{ property, trace }] = found.violations;
  expect([name, ...model.checkedProperties(selected).map((one) => one.name)]).toContain(property);
  if (property === name) expect(trace.length - 1).toBeGreaterThanOrEqual(row.counts?.traceLength ?? 0);
  return null;
}
