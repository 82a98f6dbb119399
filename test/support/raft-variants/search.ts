/** Searches a variant of Raft in this thread, with and without the reductions, and compares the verdicts. */

import { defineRaft } from "../../../specs/raft/define.ts";
import type { Feature } from "../../../specs/raft/feature.ts";
import { testShortcuts } from "../../../src/check/shortcuts/test-shortcuts.ts";
import { STOP } from "../../../src/engine/stop.ts";
import type { Spec } from "../../../src/spec/define-spec.ts";
import { SpecError } from "../../../src/spec/errors.ts";
import type { TestOptions } from "../engine.ts";
import { explore, memoryFor } from "../engine.ts";
import type { Values } from "./settings.ts";

/** Rules by name. A generated variant does not know their types. */
export type AnyRules = Readonly<Record<string, unknown>>;
export type Replace = (old: AnyRules) => AnyRules;

/** A level with more states is sampled, so that a search without reductions reaches the last level too. */
const WIDTH = 1000;
const STATES_MAX = 300_000;
const BYTES_MAX = 2 ** 28;

export interface Verdicts {
  readonly violated: readonly string[];
  readonly isComplete: boolean;
}

/** The other keys of the variant's `change`. */
type Claims = Pick<Feature, "keeps">;

const specOf = (replace: Replace, claims: Claims = {}) =>
  defineRaft({ name: "generated", change: { ...claims, rules: (old) => replace({ ...old }) } });

/** Returns the shortcuts that a check would switch off after a pass. */
export function hidingShortcuts(replace: Replace, values: Values): string[] {
  const spec = specOf(replace) as unknown as Spec;
  const settings = { properties: null, deadlock: false, symmetry: true, memoryBytesMax: BYTES_MAX };
  const claim = { ...settings, checksTemporal: false, violations: [], unreached: [] };
  const { hidden } = testShortcuts(spec, {
    parameters: spec.resolve(values),
    claim,
    states: null,
    isAudited: true,
  });
  return hidden.flatMap(({ shortcuts }) => shortcuts);
}

export function verdictsOf(
  replace: Replace,
  values: Values,
  options: TestOptions,
  claims: Claims = {},
): Verdicts {
  const spec = specOf(replace, claims);
  const model = spec.instantiate(spec.resolve(values));
  const all = { audit: false, crossCheck: false, deadlock: false, keepGoing: true, ...options };
  const { properties, stop } = explore(model, { statesMax: STATES_MAX, ...all }, memoryFor(model, BYTES_MAX));
  return {
    violated: properties.filter(({ verdict }) => verdict === "violated").map(({ name }) => name),
    isComplete: stop === STOP.none,
  };
}

export const unreducedVerdicts = (replace: Replace, values: Values): Verdicts =>
  verdictsOf(replace, { ...values, unreduced: "all" }, { task: { name: "sample", width: WIDTH, seed: 1 } });

export interface Compared {
  /**
   * "same": the verdicts agree. "open": a search was too large to decide. "refused": the variant throws or fails an
   * assertion, or the audit refuses `m.ignore`. "differs": a reduction changes a verdict.
   */
  readonly outcome: "same" | "open" | "refused" | "differs";
  /** The properties that are violated without reductions. */
  readonly violated: readonly string[];
  /** The properties that hold only with the reductions, and those that hold only without them. */
  readonly hidden: readonly string[];
  readonly invented: readonly string[];
}

const THROWS = "(throws)";

function orThrows(search: () => Verdicts): Verdicts {
  try {
    return search();
  } catch (error) {
    if (!(error instanceof SpecError)) throw error;
    return { violated: [THROWS], isComplete: false };
  }
}

export function compare(replace: Replace, values: Values, claims: Claims = {}): Compared {
  const all = orThrows(() => unreducedVerdicts(replace, values));
  const { violated } = all;
  const none = { violated, hidden: [], invented: [] };
  if (!all.isComplete && violated.length === 0) return { outcome: "open", ...none };
  const properties = all.isComplete || violated.includes(THROWS) ? null : violated;
  const reduced = orThrows(() => verdictsOf(replace, values, { properties }, claims));
  if (reduced.violated.includes(THROWS)) return { outcome: "refused", ...none };
  const hidden = violated.filter((name) => !reduced.violated.includes(name));
  const invented = all.isComplete ? reduced.violated.filter((name) => !violated.includes(name)) : [];
  if (hidden.length + invented.length === 0) return { outcome: "same", ...none };
  if (invented.length === 0 && !reduced.isComplete) return { outcome: "open", ...none };
  const audited = orThrows(() => verdictsOf(replace, values, { properties, audit: true }, claims));
  return { outcome: audited.violated.includes(THROWS) ? "refused" : "differs", violated, hidden, invented };
}
