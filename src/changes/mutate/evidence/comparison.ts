/** Two versions of a spec with their paired mutants, and the probes that try a mistake of the old one in the new one. */
import type { Catalogue, CaughtMutant, ModelWitness } from "./catalogue.ts";
import type { FormerNames } from "./former-names.ts";
import type { MutableSpec } from "./mutable-spec.ts";
import { pairedMutants } from "./pairing.ts";
import type { FailureName, QuickSearchResult, Wanted, WitnessStep } from "./witness.ts";

/** A search in the new version gets this many times the work that has found the failure in the old one. */
const EFFORT = 5;

/** A mistake whose code the new version still has. */
export interface PairedMistake extends CaughtMutant {
  /** The index of the mutant in the new version. */
  readonly partner: number;
}

export interface MutatedVersions {
  readonly old: MutableSpec;
  readonly now: MutableSpec;
  /** By the index of an old check: that of the same check in the new version. */
  readonly checks: ReadonlyMap<number, number>;
  /** The new name of each renamed property. */
  readonly renamed: ReadonlyMap<string, string>;
  readonly former: FormerNames;
}

export class MutantComparison {
  readonly old: MutableSpec;
  readonly now: MutableSpec;
  readonly partners: ReadonlyMap<number, number>;
  readonly checks: MutatedVersions["checks"];
  readonly former: FormerNames;
  readonly #renamed: MutatedVersions["renamed"];

  constructor({ old, now, checks, renamed, former }: MutatedVersions) {
    this.old = old;
    this.now = now;
    this.checks = checks;
    this.former = former;
    this.#renamed = renamed;
    this.partners = pairedMutants(old.mutants, now.mutants, former);
  }

  /** Returns the old models that look for a property, and whose checks still do. */
  async sharedModels(name: string): Promise<number[]> {
    const [olds, news] = [await this.old.models({ kind: "property", name }), await this.now.settings()];
    return olds.filter((model) => news[this.checks.get(model) ?? -1]?.properties.includes(name));
  }

  /** Returns how many mutants lie between one of the old version and the nearest code that only one version has. */
  distanceToEdit(mutant: number): number {
    const kept = new Set(this.partners.values());
    const partner = this.partners.get(mutant) ?? Infinity;
    return Math.min(
      ...this.old.mutants.map((_, at) =>
        this.partners.has(at) ? Number.MAX_SAFE_INTEGER : Math.abs(at - mutant),
      ),
      ...this.now.mutants.map((_, at) => (kept.has(at) ? Number.MAX_SAFE_INTEGER : Math.abs(at - partner))),
    );
  }

  paired({ mistakes }: Catalogue): PairedMistake[] {
    return mistakes.flatMap((mistake) => {
      const partner = this.partners.get(mistake.mutant);
      return partner === undefined ? [] : { ...mistake, partner };
    });
  }

  /** Returns the failure of a witness under the name that it has in the new version. */
  failureNow({ kind, name }: FailureName): FailureName {
    return { kind, name: (kind === "property" && this.#renamed.get(name)) || name };
  }

  /** Returns the new models that look for the wanted failure. That of the witness's own check comes first. */
  async modelsFor({ model }: ModelWitness, wanted: Wanted): Promise<number[]> {
    const own = this.checks.get(model);
    return (await this.now.models(wanted)).sort((a, b) => Number(b === own) - Number(a === own));
  }

  /** Whether the mutant fails along the steps of a witness in one of the new models. */
  async failsAlong(
    mutant: number,
    witness: ModelWitness & { readonly steps: readonly WitnessStep[] },
    wanted: Wanted,
  ): Promise<boolean> {
    for (const model of await this.modelsFor(witness, wanted)) {
      const followed = await this.now.take({ model, inRules: mutant }, wanted, witness.steps);
      if (followed?.failure) return true;
    }
    return false;
  }

  /**
   * Whether a mutant is no mistake any more: its code still runs in the steps of each witness, but has no effect. A feature may
   * do that, for example by sending only one entry in a message. A weaker model blocks a step instead, or hides the effect.
   */
  async hasNoEffect({ partner: inRules, witnesses }: PairedMistake): Promise<boolean> {
    const traced = witnesses.filter(hasSteps);
    for (const witness of traced) {
      const [model] = await this.modelsFor(witness, "first");
      if (!(await this.now.isInert({ model, inRules }, witness.steps))) return false;
    }
    return traced.length > 0;
  }

  /** Searches each new model, until the mutant has the wanted failure. */
  async search(mutant: number, witness: ModelWitness, wanted: Wanted): Promise<SoughtIn> {
    let isComplete = true;
    for (const model of await this.modelsFor(witness, wanted)) {
      const sought = await this.now.seek({ model, inRules: mutant }, wanted, EFFORT);
      const [found] = sought.witnesses;
      if (found !== undefined) return { found: { ...found, model }, isComplete: false };
      isComplete &&= sought.isComplete;
    }
    return { found: null, isComplete };
  }
}

export interface SoughtIn extends Pick<QuickSearchResult, "isComplete"> {
  readonly found: ModelWitness | null;
}

export function hasSteps<One extends ModelWitness>(
  witness: One,
): witness is One & { readonly steps: readonly WitnessStep[] } {
  return witness.steps !== null;
}
