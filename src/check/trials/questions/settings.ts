/** Finds parameter values with which a spec declares a model of some kind. It declares models, but searches none. */

import type { ParameterAssignment } from "../../../search/bounds/declare.ts";
import { type SizedModel, startableWith } from "../../../search/bounds/declare.ts";
import type { Spec } from "../../../spec/define-spec.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { ParameterValue } from "../../../spec/parameters.ts";

export type ParameterSetting = readonly [name: string, value: ParameterValue];

type Test = (model: Model) => boolean;

export class SettingSearch {
  readonly #spec: Spec;
  readonly #given: ParameterAssignment;
  readonly #models = new Map<string, SizedModel | null>();

  constructor(spec: Spec, given: ParameterAssignment) {
    this.#spec = spec;
    this.#given = given;
  }

  /** Whether the spec accepts the changes, and its model then passes the test. */
  passes(changes: readonly ParameterSetting[], test: Test): boolean {
    const key = JSON.stringify(changes);
    const values = { ...this.#given, ...Object.fromEntries(changes) };
    const sized = this.#models.getOrInsertComputed(key, () => startableWith(this.#spec, values));
    return sized !== null && test(sized.model);
  }

  /** Adds each change that the spec accepts. The second pass adds those that need a later one. */
  withAccepted(
    base: readonly ParameterSetting[],
    changes: readonly ParameterSetting[],
  ): readonly ParameterSetting[] {
    const kept = [...base];
    for (const change of [...changes, ...changes]) {
      const isNew = !kept.some(([name]) => name === change[0]);
      if (isNew && this.passes([...kept, change], () => true)) kept.push(change);
    }
    return kept;
  }

  /** Tries `base` with each of `singles`, and then with `together`. Returns the needed changes, or null. */
  find(
    base: readonly ParameterSetting[],
    singles: readonly ParameterSetting[],
    together: readonly ParameterSetting[],
    test: Test,
  ): readonly ParameterSetting[] | null {
    const single = singles.find((one) => this.passes([...base, one], test));
    const changes = single === undefined ? this.withAccepted(base, together) : [...base, single];
    return this.passes(changes, test)
      ? changes.reduceRight((kept, one) => this.#lessened(kept, one, test), changes)
      : null;
  }

  /** Drops a change, or else raises its number by only one, if the test still passes. */
  #lessened(
    changes: readonly ParameterSetting[],
    change: ParameterSetting,
    test: Test,
  ): readonly ParameterSetting[] {
    const [name, value] = change;
    const others = changes.filter((one) => one !== change);
    if (this.passes(others, test)) return others;
    const next = Number(this.#given[name] ?? 0) + 1;
    const lower: ParameterSetting[] = [...others, [name, next]];
    return typeof value === "number" && value > next && this.passes(lower, test) ? lower : changes;
  }
}
