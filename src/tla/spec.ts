/**
 * Builds a Spec from TLA+ modules and a configuration. Only the bundle of a `.tla` file imports this module.
 *
 * Start here to read `src/tla`, which compiles TLA+ to a model of `spec`. This folder may not know the engine or a search.
 */

import "../sanitizer/patches/index.ts";
import { specScope } from "../base/spec-scope.ts";
import { Spec } from "../spec/define-spec.ts";
import { AssumptionError, ParameterError, UnsupportedError } from "../spec/errors.ts";
import { NO_MESSAGE_FIELDS } from "../spec/front-end/guesses.ts";
import { SEED } from "../spec/model/front-end.ts";
import type { Model } from "../spec/model/model.ts";
import type { ParameterValue } from "../spec/parameters.ts";
import { BeyondLimits, FalseAssumption, isStackOverflow, TlaError, UndefinedName } from "./errors.ts";
import { subformulasOf } from "./explain/subformulas.ts";
import { carriersOf } from "./guess/carriers.ts";
import { guessesOf } from "./guess/networks.ts";
import { mistakesIn } from "./mistakes.ts";
import { TlaModel } from "./model/tla-model.ts";
import { declareNotation } from "./notation.ts";
import { fileName, parametersOf, valueText } from "./parameters.ts";
import { lacksTranslation, pluscalRemark } from "./pluscal.ts";
import { Program, type ProgramInput } from "./program.ts";
import { declareRun, orderIn } from "./run/declare-run.ts";
import { asymmetryIn } from "./symmetry-proof.ts";
import { tooDeep } from "./syntax/depth.ts";
import { completeConstraints } from "./temporal/constraints.ts";
import { declareProperties } from "./temporal/properties.ts";
import { hiddenVariables, viewOf } from "./temporal/view.ts";
import { useOf } from "./terms/effects.ts";
import { termsIn } from "./terms/term.ts";
import { drawsIn, uncoveredBy } from "./uncovered.ts";
import { isDeclared, unusedIn } from "./unused.ts";
import { callsOf, plainStepsOf } from "./walks/plain-steps.ts";

export type TlaSources = Omit<ProgramInput, "constants" | "print">;

export function specOfTla(sources: TlaSources, { split = true } = {}): Spec {
  const { file } = sources.modules[0];
  const parameters = parametersOf(sources.modules, sources.config);
  const model = (declared: Model, values: Readonly<Record<string, ParameterValue>>): void => {
    const changed = Object.keys(parameters).filter(
      (name) => name !== SEED && values[name] !== parameters[name].default,
    );
    const constants = Object.fromEntries(changed.map((name) => [name, valueText(name, values[name])]));
    try {
      const seed = SEED in values ? Number(values[SEED]) : undefined;
      declare(declared, programOf({ ...sources, seed }, constants), sources, split);
    } catch (error) {
      if (isStackOverflow(error)) throw tooDeep(sources.modules);
      if (error instanceof BeyondLimits) throw new UnsupportedError(error.message, error.at);
      if (!(error instanceof TlaError) || error.refusal !== "assumption") throw error;
      const isFalseAssumption = error instanceof FalseAssumption;
      throw Object.assign(new AssumptionError(error.message), { at: error.at, isFalseAssumption });
    }
  };
  return new Spec(
    { name: fileName(file).replace(/\.(tla|launch)$/i, ""), parameters, model },
    { file, line: 1, column: 1 },
  );
}

/** Caches the last program, because a thread declares its model a second time for the cross-check. */
const last = specScope.variable<{ readonly key: string; readonly program: Program } | null>(null);

function programOf(sources: TlaSources, constants: Readonly<Record<string, string>>): Program {
  const key = JSON.stringify([sources, [...(sources.environment ?? [])], constants]);
  if (last.value?.key === key) return last.value.program;
  const program = loaded(sources, constants);
  const stray = Object.keys(constants).find((name) => !isDeclared(program, name));
  if (stray !== undefined)
    throw new ParameterError(`the value for ${stray} has no effect: no module declares that name`);
  program.checkAssumptions();
  expectMessages(program);
  last.value = { key, program };
  return program;
}

/** Throws if `--message-fields` names fields that no sampled message has. */
function expectMessages(program: Program): void {
  const { messageFields } = program;
  if (messageFields === undefined || messageFields === NO_MESSAGE_FIELDS) return;
  if (carriersOf(program).some(({ from }) => from !== null)) return;
  throw new ParameterError(
    `--message-fields ${messageFields} has no effect: no sampled state has a set, bag or queue of records with these fields; correct the names, or remove the option`,
  );
}

/** Loads a program. If names are missing because a PlusCal algorithm is untranslated, the error says so. */
function loaded(sources: TlaSources, constants: Readonly<Record<string, string>>): Program {
  const missing = sources.modules
    .filter(lacksTranslation)
    .map(pluscalRemark)
    .find((one) => one !== null);
  const refusal = missing && new TlaError("meaning", missing.location!, missing.message);
  try {
    const program = new Program({ ...sources, constants, print: (line) => console.log("%s", line) });
    if (!refusal || program.variables.length > 0) return program;
  } catch (error) {
    if (!refusal || !(error instanceof UndefinedName)) throw error;
  }
  throw refusal;
}

function hasAssertions({ init, next }: Program): boolean {
  const formulas = [init, next].filter((one) => one !== null);
  return termsIn(...formulas).some((term) => term.kind === "native" && term.native.name === "Assert");
}

function declare(model: Model, program: Program, { modules, config }: TlaSources, split: boolean): void {
  const tla = new TlaModel(model, program, {
    split: split && orderIn(program, false) === null,
    // The checkpoints of a spec without SYMMETRY store each hidden variable whole, and must stay readable.
    apart: new Set(program.symmetry === null ? hiddenVariables(program) : []),
  });
  const trivial = declareProperties(tla);
  completeConstraints(tla);
  if (!program.checksDeadlock) model.final("CHECK_DEADLOCK FALSE", () => true);
  model.frontEnd = {
    ...declareNotation(tla),
    checksDeadlock: program.checksDeadlock,
    hasAssertions: hasAssertions(program),
    hasBehaviour: program.next !== null,
    partialSymmetry: program.partialSymmetry,
    modeAskedAt: program.modules.answers.modeAskedAt,
    seed: drawsIn(program.formulas).length === 0 ? null : program.compiler.host.seed,
    uncovered: uncoveredBy(program.formulas, program.compiler.host.seed),
    view: viewOf(tla),
    findAsymmetry: (selected) =>
      asymmetryIn(program, selected && model.checkedProperties(selected).map(({ name }) => name)),
    fileRead: useOf([...program.formulas, program.permutations], ["read"]),
    unused: [...mistakesIn(program, modules), ...trivial, ...unusedIn(program, config)],
    slips: tla.slips,
    encoding: tla.encoding,
    writeInitial: (writer) => tla.writeInitial(writer),
    subformulas: subformulasOf(tla),
    run: declareRun(tla),
    guesses: () => guessesOf(program, callsOf(tla)),
    plainSteps: (selected) => plainStepsOf(tla, selected),
  };
}
