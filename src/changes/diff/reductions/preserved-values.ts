/**
 * Collects the values of `m.preserves` in one search, and looks for other values in later searches. Both jobs are done by
 * invariants, so that they are memoized like any property. Collecting is a side effect, so it needs a search in this
 * thread and without the audit.
 */
import { productOf } from "../../../engine/evaluation/instances.ts";
import { toItf } from "../../../engine/itf.ts";
import { Codec, type IdNumbering } from "../../../engine/parts/codec.ts";
import { format } from "../../../report/itf.ts";
import { RuleError } from "../../../spec/errors.ts";
import { PROPERTY_DEFAULTS } from "../../../spec/model/declare-properties.ts";
import type { PreservedDefinition, PropertyDefinition } from "../../../spec/model/definitions.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { StateView } from "../../../spec/state/state.ts";
import { show } from "../../../spec/values/show.ts";

type Bound = Readonly<Record<string, unknown>>;

/** Returns the name of the invariant for a declaration of `m.preserves`. */
export const invariantNameOf = (preserved: string): string => `m.preserves("${preserved}")`;

export class PreservedValues {
  /** By the name of a declaration: the encoded values, closed under renaming of ids. */
  readonly #known = new Map<string, Set<string>>();

  /** Adds invariants to a model that collect its values, and returns their names. */
  collectFrom(model: Model): string[] {
    const codec = new Codec(model.idSets);
    const swaps = swapsOf(model);
    return model.preserved.map((preserved) => {
      const known = new Set<string>();
      this.#known.set(preserved.name, known);
      const test = (state: StateView, bound: Bound): boolean => {
        const pending = valuesOf(preserved, state, bound).map((value) => codec.encode(value).slice());
        // The search visits only one state of each orbit. The loop also visits the renamings that it adds.
        for (const bytes of pending) {
          if (known.has(keyOf(bytes))) continue;
          known.add(keyOf(bytes));
          pending.push(...swaps.map((swap) => codec.renamed(bytes, swap).slice()));
        }
        return true;
      };
      return addInvariant(model, preserved, { test });
    });
  }

  /** Adds invariants to a model that fail for a value which was not collected. The message shows that value. */
  requireIn(model: Model): void {
    const codec = new Codec(model.idSets);
    for (const preserved of model.preserved) {
      const known = this.#known.get(preserved.name);
      if (known === undefined)
        throw new RuleError(
          `${invariantNameOf(preserved.name)} is declared only if a shortcut is off; declare it always`,
        );
      const lostIn = (state: StateView, bound: Bound): unknown[] =>
        valuesOf(preserved, state, bound).filter((value) => !known.has(keyOf(codec.encode(value))));
      addInvariant(model, preserved, {
        test: (state, bound) => lostIn(state, bound).length === 0,
        explain: (state) => {
          const [lost] = productOf(preserved.bindings).flatMap((bound) => lostIn(state, bound));
          return format(toItf(codec.decode(codec.encode(lost))));
        },
      });
    }
  }
}

const keyOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString("latin1");

function valuesOf({ name, values }: PreservedDefinition, state: StateView, bound: Bound): unknown[] {
  const made = values(state, bound);
  if (Array.isArray(made)) return [...made];
  throw new RuleError(`${invariantNameOf(name)} returns ${show(made)}; return an array of values`);
}

/** Returns the swaps of neighbouring ids of each scalarset. They generate all renamings. */
function swapsOf({ idSets }: Model): IdNumbering[] {
  const swap =
    (ordinal: number, first: number): IdNumbering =>
    (set, index) => {
      if (set !== ordinal) return index;
      if (index === first) return first + 1;
      return index === first + 1 ? first : index;
    };
  return idSets
    .filter(({ ordered }) => !ordered)
    .flatMap(({ ordinal, size }) => Array.from({ length: size - 1 }, (_, first) => swap(ordinal, first)));
}

function addInvariant(
  { properties }: Model,
  { name, bindings, location }: PreservedDefinition,
  functions: Pick<PropertyDefinition, "test" | "explain">,
): string {
  properties.push({
    ...PROPERTY_DEFAULTS,
    ...functions,
    name: invariantNameOf(name),
    kind: "invariant",
    meaning: "",
    feature: null,
    bindings,
    location,
    ordinal: properties.length,
  });
  return invariantNameOf(name);
}
