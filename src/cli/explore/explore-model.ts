/** Loads a spec for `explore` and `repl`, with its session, its background search and the export of scenarios. */

import { wrongOption } from "../../base/errors.ts";
import { shellCommand } from "../../base/os/shell.ts";
import { specFrom } from "../../check/command-line/report-files.ts";
import { loadSpec } from "../../check/load/load-spec.ts";
import { declaredInSource, sourcePlace } from "../../check/load/source-map.ts";
import { optionWords, parameterWords } from "../../check/options/option-words.ts";
import type { CheckedOptions } from "../../check/options/options.ts";
import { givenParameters } from "../../check/options/options-for-spec.ts";
import { runInfo } from "../../check/prepare/model-info.ts";
import { parametersForSteps, type RecordedScenario } from "../../check/replay/former-model.ts";
import { withModelOf } from "../../check/stored-searches/upgrade/former-model.ts";
import { withNeededMessages } from "../../engine/step/ignore-off.ts";
import { scenarioOf } from "../../report/claim.ts";
import { useNotation } from "../../report/notation.ts";
import type { RunInfo } from "../../report/run-info.ts";
import { muted } from "../../sanitizer/patches/spec-console.ts";
import type { Spec } from "../../spec/define-spec.ts";
import type { Model } from "../../spec/model/model.ts";
import type { IgnoreOff } from "../../spec/state/ignoring.ts";
import { type ChoiceSequence, type Permalink, parseLink } from "../../viewer/explore/api.ts";
import { backgroundSearch } from "../../viewer/explore/background-search.ts";
import type { LiveModel } from "../../viewer/explore/server.ts";
import { ExploreSession } from "../../viewer/explore/session.ts";
import { changeTest } from "../watch/watch-files.ts";

export interface LoadedModel extends LiveModel {
  readonly spec: Spec;
  readonly model: Model;
  /** Returns the text of a scenario file for `path`. `spec` is the spec's path as the scenario should give it. */
  readonly scenarioWith: (path: ChoiceSequence, spec: string) => Promise<string>;
}

export interface Loading {
  /** Validates the spec before its parameters are resolved. */
  readonly check?: (spec: Spec) => void;
  /** Steps that may need a former model of the spec. */
  readonly recorded?: RecordedScenario;
  /** Returns the model to explore in place of the given one. */
  readonly choose?: (model: Model, instantiate: () => Model) => Model;
  /** For a reload: the networks on which `m.ignore` must be off, as found by the previous background search. */
  readonly ignoreOff?: readonly IgnoreOff[];
}

/**
 * `m.ignore` must be turned off if it could change a verdict. Loading tests this in at most this many states. The
 * background search tests the other states.
 */
const PROBED_STATES = 20;

/** Loads a spec for `command`. Throws a UserError or a SpecError if the spec cannot be explored. */
export async function loadLiveModel(
  file: string,
  options: CheckedOptions,
  command: "explore" | "repl",
  { check, recorded, choose = (model) => model, ignoreOff }: Loading = {},
): Promise<LoadedModel> {
  const loaded = await loadSpec(file, options.files);
  try {
    const hasChanged = changeTest(loaded.bundle.inputs);
    check?.(loaded.spec);
    const asked = loaded.resolve(givenParameters(loaded.spec, options));
    const parameters = recorded
      ? parametersForSteps(loaded, asked, loaded.instantiate(asked), recorded)
      : asked;
    const instantiate = (): Model => loaded.instantiate(parameters);
    const model = choose(probed(instantiate().switchIgnoreOff(ignoreOff)), instantiate);
    const session = new ExploreSession(model, {
      placeOf: (location) => sourcePlace(location, loaded.bundle),
      rewrite: loaded.bundle.rewrite,
    });
    const info = runInfo(loaded, model, parameters, options);
    const declared = declaredInSource(info.declared, loaded.bundle);
    useNotation(declared);
    const words = [
      loaded.file,
      ...parameterWords(withModelOf(options, parameters).parameters),
      ...optionWords(options.files),
    ];
    const run = { ...info, declared, command: shellCommand([command, ...words]) };
    const search = backgroundSearch(
      session,
      { moduleUrl: loaded.bundle.url, parameters },
      { ...options.search, plan: { ...options.search.plan, ignoreOff: model.ignoreOff } },
      { ...run, command: shellCommand(words) },
    );
    return {
      spec: loaded.spec,
      model,
      run,
      session,
      search,
      isOutdated: () => hasChanged() || search.ignoreOffWanted().length > 0,
      scenario: async (path) => {
        const name = `${run.spec.replaceAll(/[^\w.-]+/g, "-")}-${Math.max(0, path.length - 1)}-steps.yaml`;
        // With an absolute path, a copy of the project would replay the spec of the original.
        const text = await scenario(run, session, path, specFrom({ run })(name));
        return { name, text, directory: process.cwd() };
      },
      scenarioWith: (path, spec) => scenario(run, session, path, spec),
      [Symbol.dispose]: loaded[Symbol.dispose],
    };
  } catch (error) {
    loaded[Symbol.dispose]();
    throw error;
  }
}

function probed(model: Model): Model {
  return muted(() => withNeededMessages(model, { properties: null, statesMax: PROBED_STATES }));
}

/** Returns the path that `--at` names. Throws a UserError if the model has no such path. */
export function linkedPath(text: string, { run, session }: Pick<LiveModel, "run" | "session">): Permalink {
  const link = parseLink(text.replace(/^#/, ""));
  if (link === null)
    throw wrongOption(
      `--at: ${JSON.stringify(text)} is not a path of steps, such as 0.2.1; copy the text after the # in a URL of dscheck explore`,
    );
  const { path, digest, cutShort } = session.describe(link.path, link.path.length);
  if (cutShort !== null) throw wrongOption(`--at ${text}: ${cutShort}`);
  if (link.digest !== null && link.digest !== digest)
    throw wrongOption(
      `--at ${text}: this path now leads to a different state of ${run.spec}; the link was made with another version of the spec or with other parameters`,
    );
  return { ...link, path, digest };
}

/** Formats `path` as a scenario. If a property first fails in the last state, the scenario's `expect` names it. */
async function scenario(
  run: RunInfo,
  session: ExploreSession,
  path: ChoiceSequence,
  spec: string,
): Promise<string> {
  const { path: found, cutShort, steps, failures } = session.describe(path);
  if (cutShort !== null) throw wrongOption(cutShort);
  if (steps.length === 0) throw wrongOption("no initial state is selected; select one before you save");
  const before = new Set(found.slice(1).flatMap((_, at) => session.failing(found.slice(0, at + 1))));
  const claimed = failures.find(({ property }) => !before.has(property));
  const violation = { ...scenarioOf(steps), ...claimed };
  const { scenarioFile } = await import("../../report/formats/scenario.ts");
  return scenarioFile(run, violation, spec);
}
