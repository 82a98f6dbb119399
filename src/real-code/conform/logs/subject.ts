/** Loads a spec and its event map, which maps log events to actions. Checks that spec, map and options fit together. */

import { EXIT, UserError, wrongOption } from "../../../base/errors.ts";
import { noteDeclarations } from "../../../check/doubts/declared-doubts.ts";
import { describeThrown } from "../../../check/errors/describe-thrown.ts";
import { type Bundle, type BundleFile, openBundle } from "../../../check/load/bundle.ts";
import { openSpec } from "../../../check/load/load-spec.ts";
import { declaredInSource, sourcePlace } from "../../../check/load/source-map.ts";
import type { CheckedOptions } from "../../../check/options/options.ts";
import { checkAgainstModel, givenParameters } from "../../../check/options/options-for-spec.ts";
import { runInfo } from "../../../check/prepare/model-info.ts";
import { startsOf } from "../../../engine/step/starts.ts";
import { Stepper } from "../../../engine/step/stepper.ts";
import { SpecError } from "../../../spec/errors.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { ParameterValue } from "../../../spec/parameters.ts";
import { namesIn } from "../../../spec/selection.ts";
import { type AnyMap, asMap, type EventReader, eventReader, namesOf } from "../claims.ts";
import { liftLimits } from "../lift.ts";
import { MapError } from "../pattern.ts";
import { sourceOf } from "./conditions.ts";

const UNSEEN_DEFAULT = 8;

export interface ConformSetup {
  /** In `spec` and `map`, `file` is the path as shown to the user. */
  readonly spec: { readonly file: string; readonly bundle: BundleFile };
  readonly map: { readonly file: string; readonly bundle: BundleFile };
  readonly options: CheckedOptions;
  readonly unseenMax: number | null;
  readonly fileCount: number;
  readonly isMerged: boolean;
  readonly skew: number | null;
  readonly wantsTraces: boolean;
}

export type SpecWithLogMap = Awaited<ReturnType<typeof opened>>;

/** Describes the spec and the map for reports, as plain data that can be sent between threads. */
export type SubjectInfo = SpecWithLogMap["info"];

export async function openSubject(setup: ConformSetup): Promise<SpecWithLogMap> {
  try {
    return await opened(setup);
  } catch (error) {
    throw error instanceof MapError ? new UserError(EXIT.spec, `${setup.map.file}: ${error.message}`) : error;
  }
}

async function opened(setup: ConformSetup) {
  const { options } = setup;
  const specBundle = openBundle(setup.spec.bundle);
  const mapBundle = openBundle(setup.map.bundle);
  const loaded = await openSpec(setup.spec.file, specBundle);
  const map = await importMap(mapBundle);
  const ofMap = map.parameters as Record<string, ParameterValue> | undefined;
  const parameters = loaded.resolve({ ...ofMap, ...givenParameters(loaded.spec, options) });
  const model = loaded.instantiate(parameters);
  checkAgainstModel(loaded.spec, model, options);
  noteDeclarations(model, specBundle);
  const reader = eventReader(model, map);
  const selected = options.search.properties;
  const properties = model
    .checkedProperties(selected)
    .filter(({ kind }) => kind === "invariant" || kind === "step");
  const other = namesIn(selected).find((name) => !properties.some((property) => property.name === name));
  if (other !== undefined)
    throw wrongOption(
      `--property ${other}: conform checks only invariants and step properties; choose a property of one of these kinds`,
    );
  if (setup.unseenMax !== null && reader.unseen.length === 0)
    throw wrongOption(`--unseen has no effect: ${setup.map.file} allows no unlogged steps; remove --unseen`);
  if (setup.skew !== null && map.time === undefined)
    throw wrongOption(`--skew requires a time() function in ${setup.map.file}; add one, or remove --skew`);
  if (setup.isMerged && setup.fileCount === 1 && map.machine === undefined)
    throw wrongOption(
      `--merge has no effect on a single log file, because ${setup.map.file} has no machine() function; add one, or remove --merge`,
    );
  const noFaults = options.parameters.filter(({ by }) => by === "faults").map(({ name }) => [name, 0]);
  if (noFaults.length > 0) {
    const faultless = loaded.instantiate({ ...parameters, ...Object.fromEntries(noFaults) });
    checkFaults(model, faultless, reader, setup.map.file);
  }
  const lifted = liftLimits(model);
  const stepper = new Stepper(model, { isPlain: true });
  const starts = startsOf(stepper);
  if (starts.length === 0) throw new SpecError(`${setup.spec.file} has no initial state`);
  const run = runInfo(loaded, model, parameters, options);
  const info = {
    run: { ...run, declared: declaredInSource(run.declared, specBundle) },
    actions: namesOf(model.actions),
    properties: namesOf(properties),
    unseen: { actions: namesOf(reader.unseen), max: setup.unseenMax ?? UNSEEN_DEFAULT },
    lifted,
    merged: setup.isMerged,
    skew: setup.skew,
  };
  const source = await sourceOf(specBundle);
  return { setup, info, stepper, starts, reader, properties, source, bundles: [specBundle, mapBundle] };
}

/** Throws a UserError if `--faults` adds actions, but the event map allows none of them. */
function checkFaults(model: Model, faultless: Model, { logged, unseen }: EventReader, map: string): void {
  const added = model.actions.filter(({ name }) => !namesOf(faultless.actions).includes(name));
  if (added.length > 0 && !added.some((action) => logged.includes(action) || unseen.includes(action)))
    throw wrongOption(
      `--faults has no effect: ${map} has no rule for ${namesOf(added).join(", ")}; add a rule, or add each fault action to the map's "unseen" list`,
    );
}

async function importMap(bundle: Bundle): Promise<AnyMap> {
  const module = await import(bundle.url).catch((error: unknown) => {
    throw new MapError(`cannot load the map: ${describeThrown(error)}${placeOfError(error, [bundle])}`);
  });
  return asMap(module.default);
}

/** Returns a suffix such as ` (map.ts:12)` for an error that was thrown in one of the bundles; otherwise "". */
export function placeOfError(error: unknown, bundles: readonly Bundle[]): string {
  const [place] = bundles.flatMap((bundle) => sourcePlace(bundle.locateError(error), bundle) ?? []);
  return place === undefined ? "" : ` (${place.file}:${place.line})`;
}
