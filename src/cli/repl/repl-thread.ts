/**
 * The thread program of `dscheck repl`. It holds the model and the user's bindings, but not the current path. Each
 * request carries its path, so that a new thread can continue the session if this one is terminated.
 */

import { extname } from "node:path";
import { wrongOption } from "../../base/errors.ts";
import { specScope } from "../../base/spec-scope.ts";
import type { CheckedOptions } from "../../check/options/options.ts";
import { checkNames, checkParameters, filesOf, stepError, takeSteps } from "../../check/replay/run-replay.ts";
import { modelForScenario } from "../../check/replay/scenario-model.ts";
import { withModelOf } from "../../check/stored-searches/upgrade/former-model.ts";
import { requestIn } from "../../check/trace-files/replay-file.ts";
import { toItf } from "../../engine/itf.ts";
import { Stepper } from "../../engine/step/stepper.ts";
import type { Itf } from "../../engine/step/trace.ts";
import { asSpecCall } from "../../search/spec-calls.ts";
import { asAmount } from "../../spec/faults/amounts.ts";
import type { ChoiceSequence, StateAnswer } from "../../viewer/explore/api.ts";
import type { QueryResult, StateQuery } from "../../viewer/explore/session.ts";
import { type LoadedModel, linkedPath, loadLiveModel } from "../explore/explore-model.ts";
import { wrongLine } from "./commands.ts";
import { type Expressions, printable, tlaExpressions, typeScriptExpressions } from "./expressions.ts";
import { namesOf } from "./names.ts";

/** The start of a session. `file` is a spec, or a scenario or recorded trace whose steps become the path. */
export interface Beginning {
  readonly file: string;
  readonly options: CheckedOptions;
  /** The value of --at, or null. */
  readonly at: string | null;
}

export interface ReplOpening {
  readonly run: LoadedModel["run"];
  /** The parameters that differ from their defaults, as `name=value`. */
  readonly set: readonly string[];
  readonly path: ChoiceSequence;
  /** The names that expressions can use. */
  readonly names: readonly string[];
}

// The user's expressions can change anything.
specScope.retireThread();

let model: LoadedModel | null = null;
let options: CheckedOptions | null = null;
let expressions: Expressions | null = null;

export async function open(beginning: Beginning): Promise<ReplOpening> {
  const { file, at } = beginning;
  options = beginning.options;
  if (![".yaml", ".yml", ".json"].includes(extname(file))) {
    const loaded = await loadLiveModel(file, beginning.options, "repl");
    return use(loaded, at === null ? [] : linkedPath(at, loaded).path);
  }
  if (at !== null) throw wrongOption(`--at has no effect with ${file}, which has its own steps; remove --at`);
  const request = await requestIn(file, null);
  const given = beginning.options.parameters;
  const ofScenario = Object.entries(request.parameters)
    .filter(([name]) => !given.some((one) => one.name === name))
    .map(([name, value]) => ({ name, value, by: "set" as const }));
  options = {
    ...beginning.options,
    files: filesOf(request, beginning.options),
    parameters: [...ofScenario, ...given],
  };
  const loaded = await loadLiveModel(String(request.spec), options, "repl", {
    check: (spec) => checkParameters(spec, request),
    recorded: request,
    choose: (probed, instantiate) => modelForScenario(probed, instantiate, request),
  });
  options = withModelOf(options, loaded.run.parameters);
  checkNames(loaded.spec, loaded.model, request);
  const { trace } = takeSteps(new Stepper(loaded.model), request);
  return use(loaded, loaded.session.pathOf(trace));
}

function use(loaded: LoadedModel, path: ChoiceSequence): ReplOpening {
  model?.[Symbol.dispose]();
  model = loaded;
  const { run, spec } = loaded;
  const { frontEnd } = loaded.model;
  expressions =
    frontEnd === null
      ? typeScriptExpressions(namesOf(loaded.model, run.parameters))
      : tlaExpressions(frontEnd, run);
  return {
    run,
    set: Object.entries(run.parameters)
      .filter(([name, value]) => asAmount(spec.parameters[name]?.default) !== value)
      .map(([name, value]) => `${name}=${value}`),
    path,
    names: expressions.names(),
  };
}

/**
 * Reloads the spec and carries the path over as far as possible. If loading fails, the old spec stays active. `remark`
 * is a message for the user if the reload shortened the path or changed its states; else null.
 */
export async function reload(path: ChoiceSequence): Promise<{ opened: ReplOpening; remark: string | null }> {
  const old = model!;
  const next = await loadLiveModel(old.run.file, options!, "repl");
  const carried = next.session.carriedOver(old.session.describe(path, path.length).taken);
  return { opened: use(next, carried.path), remark: carried.told };
}

export function describe(path: ChoiceSequence, from = 0): StateAnswer {
  return asked(() => model!.session.describe(path, from));
}

export function isOutdated(): boolean {
  return model!.isOutdated();
}

/** Evaluates an expression. `names` includes any binding that this expression has created. */
export async function evaluate(
  path: ChoiceSequence,
  text: string,
): Promise<{ value: Itf; names: readonly string[] }> {
  const question = await expressions!.compile(text);
  const shown = (answer: unknown): Itf =>
    model!.model.frontEnd === null ? toItf(printable(answer)) : (answer as Itf);
  const value = asked(() => model!.session.ask(path, (state) => shown(inCall(question)(state))));
  return { value, names: expressions!.names() };
}

/** Searches for a state in which an expression is true. The search ends when `stop[0]` becomes non-zero. */
export async function find(
  path: ChoiceSequence,
  text: string,
  statesMax: number,
  stop: Int32Array,
): Promise<QueryResult> {
  const question = await expressions!.compile(text);
  const test: StateQuery<boolean> = (state) => {
    const answer = inCall(question)(state);
    if (typeof answer === "boolean") return answer;
    throw wrongLine(
      `until ${text}: the expression must be true or false, but it is ${answer === undefined || answer === null ? answer : `of type ${typeof answer}`}`,
    );
  };
  // Pairs with the atomic write to `stop` in `interrupt` (session.ts).
  const isStopped = (): boolean => Atomics.load(stop, 0) !== 0;
  return asked(() => model!.session.find(path, test, statesMax, isStopped));
}

/** Returns the text of a scenario file for `path`. The file refers to the spec as `spec`. */
export function scenario(path: ChoiceSequence, spec: string): Promise<string> {
  return model!.scenarioWith(path, spec);
}

/** Evaluates `question` as a spec call named "the expression", so that a message can name it if it hangs. */
function inCall(question: StateQuery<unknown>): StateQuery<unknown> {
  return (state) => asSpecCall("the expression", () => question(state));
}

function asked<T>(run: () => T): T {
  try {
    return run();
  } catch (error) {
    throw stepError(error);
  }
}
