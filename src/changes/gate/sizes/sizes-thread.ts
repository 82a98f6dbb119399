/** The thread program of sizes.ts: makes a check for each entry of a spec's `checks`, and one for the main size. */
import { isDeepStrictEqual } from "node:util";
import { orElse, wrongOption } from "../../../base/errors.ts";
import { type LoadedFile, loadSpec } from "../../../check/load/load-spec.ts";
import { declaredChecksOf } from "../../../check/options/declared-checks.ts";
import { checkOptions } from "../../../check/options/options.ts";
import { givenParameters } from "../../../check/options/options-for-spec.ts";
import { mute } from "../../../sanitizer/patches/spec-console.ts";
import { asSpecCall } from "../../../search/spec-calls.ts";
import type { SpecCheck } from "../../../spec/checks.ts";
import type { Allowances } from "../config.ts";
import { ALLOWANCES, checkAllowances } from "../coverage/coverage.ts";
import { signatureOf } from "../load-config.ts";
import { type CiCheck, optionsOf } from "../recorded-check.ts";

export interface SizedChecks {
  /** They all still have the index of the check in the configuration. */
  readonly checks: readonly CiCheck[];
  /** The names of the sizes that have more nodes than the main one. */
  readonly skipped: readonly string[];
}

export async function sizesOf({ sizes: _sizes, ...main }: CiCheck): Promise<SizedChecks> {
  mute(true);
  const loaded = await loadSpec(main.path);
  const { spec } = loaded;
  const declared = asSpecCall("an assumption about the spec's parameters", () => declaredChecksOf(spec));
  if (declared.length === 0)
    throw wrongOption(
      `${spec.name} declares no sizes; add the field "checks" to the spec, or remove "sizes"`,
    );
  const asked = modelOf(main, loaded);
  const nodesMax =
    main.parameters?.nodes === undefined ? Number.POSITIVE_INFINITY : Number(asked.values.nodes);
  const checks: CiCheck[] = [];
  const skipped: string[] = [];
  for (const { entry, values } of declared) {
    const check = checkOf(entry, main);
    if (Number(values.nodes) > nodesMax) skipped.push(check.name);
    else checks.push(check);
  }
  // The preflight reports a size that breaks an assumption, with its name.
  const same = checks.findIndex((one) => orElse(() => isDeepStrictEqual(modelOf(one, loaded), asked), false));
  if (same === -1) checks.push({ ...main, size: { of: main.name, isMain: true } });
  else checks[same] = { ...checks[same], size: { ...checks[same].size!, isMain: true } };
  return { checks: main.allow === undefined ? checks : withOwnAllowances(checks, loaded), skipped };
}

function checkOf(entry: SpecCheck, main: CiCheck): CiCheck {
  const label = entry.name ?? (signatureOf({ ...entry, spec: "", expect: "holds" }).trim() || "defaults");
  const { nodes: _nodes, ...common } = main.parameters ?? {};
  const own = { ...entry.parameters, ...entry.faults };
  for (const [name, value] of Object.entries({ ...common, ...main.faults }))
    if (value !== undefined && Object.hasOwn(own, name))
      throw wrongOption(
        `${name} would apply to all sizes, but the size "${label}" sets it too; move it to a check without "sizes"`,
      );
  const check = {
    ...main,
    ...entry,
    parameters: { ...common, ...entry.parameters },
    faults: { ...main.faults, ...entry.faults },
  };
  const size = { of: main.name, ...(entry.name === undefined && { isUnnamed: true as const }) };
  return { ...check, name: `${main.name}: ${label}`, signature: signatureOf(check), size };
}

function modelOf(check: CiCheck, loaded: LoadedFile) {
  const options = checkOptions(optionsOf(check), "program");
  return { values: loaded.resolve(givenParameters(loaded.spec, options)), search: options.search };
}

/**
 * Removes an allowance from the sizes that lack its action or do not check its property, because they would refuse it or
 * call it unused. If that holds for all sizes, they keep the name, so that the user learns of the mistake.
 */
function withOwnAllowances(checks: readonly CiCheck[], loaded: LoadedFile): CiCheck[] {
  const tests = checks.map((check) =>
    orElse(
      () => allowanceTestOf(check, loaded),
      () => false,
    ),
  );
  return checks.map((check, at) => {
    const lists = ALLOWANCES.flatMap((field) => {
      const isKept = (name: string): boolean =>
        tests[at](field, name) || !tests.some((fits) => fits(field, name));
      const names = check.allow?.[field]?.filter(isKept) ?? [];
      return names.length === 0 ? [] : [[field, names]];
    });
    return { ...check, allow: Object.fromEntries(lists) };
  });
}

function allowanceTestOf(
  check: CiCheck,
  loaded: LoadedFile,
): (field: keyof Allowances, name: string) => boolean {
  const { values, search } = modelOf(check, loaded);
  const model = loaded.instantiate(values);
  const checked = model.checkedProperties(search.properties).map(({ name }) => name);
  return (field, name) =>
    orElse(() => {
      const allowing = { ...check, allow: { [field]: [name] } };
      checkAllowances(allowing, loaded.spec.name, model, (off) => loaded.instantiate(values, off));
      return field !== "vacuous" || checked.includes(name);
    }, false);
}
