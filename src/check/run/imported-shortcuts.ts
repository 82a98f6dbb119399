/**
 * The assumption of a spec that adds actions or properties to a model whose shortcuts it imports, such as an edited copy
 * of specs/raft.ts. The arguments for those shortcuts do not cover the additions.
 */
import { listed } from "../../report/layout.ts";
import type { SourceLocation } from "../../spec/call-site.ts";
import type { Model } from "../../spec/model/model.ts";
import { isSameSource } from "../../spec/source-facts.ts";

/** Whether the model already states an assumption about its shortcuts, as the variants of Raft and Zab do. */
function statesAssumption({ assumed }: Model): boolean {
  return assumed.some((claim) => /\b(reduction|shortcut)s?\b/.test(claim));
}

/**
 * Whether the spec's file declares something whose violations a shortcut could hide. Goals do not count, because a
 * shortcut can only make them fail. Faults do not count, because a shortcut can ask for them with `m.hasFaultAction`.
 */
function hasAdditions({ actions, properties }: Model, spec: SourceLocation | null): boolean {
  const parts = [
    ...actions.filter(({ fault, isStandardFault }) => fault === null && !isStandardFault),
    ...properties.filter(({ kind }) => kind !== "reachable"),
  ];
  return parts.some(({ location }) => isSameSource(location, spec));
}

/** `spec` is the location of the call of `defineSpec`. */
export function assumedOfImportedShortcuts(model: Model, spec: SourceLocation | null): string[] {
  const imported = [...model.reductionLocations]
    .filter(([name, location]) => model.reductionsOn.has(name) && !isSameSource(location, spec))
    .map(([name]) => name);
  if (imported.length === 0 || statesAssumption(model) || !hasAdditions(model, spec)) return [];
  const subject =
    imported.length === 1 ? `shortcut ${imported[0]} stays` : `shortcuts ${listed(imported)} stay`;
  return [
    `the imported ${subject} sound with the spec's own actions and properties (dscheck diff SPEC --reductions tests this)`,
  ];
}
