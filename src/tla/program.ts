/** A specification with its configuration: the formulas to check, and a compiler to evaluate terms. */

import type { SourceLocation } from "../spec/call-site.ts";
import { noteOrderRead } from "../spec/values/order-reads.ts";
import { Compiler } from "./compile/compiler.ts";
import { Frame, NO_STATE } from "./compile/frame.ts";
import {
  BeyondLimits,
  FalseAssumption,
  misconfigured,
  NoValue,
  TlaError,
  TooDeep,
  unsupported,
  wrong,
} from "./errors.ts";
import { possibleForms } from "./json/possible-forms.ts";
import type { DataFiles, Host } from "./library/native.ts";
import { fileName } from "./parameters.ts";
import { LIVE, Run } from "./run/run.ts";
import type { SourceText } from "./sources.ts";
import { textsInOrder } from "./string-order.ts";
import {
  type ConfigConstant,
  parseConfig,
  parseConfigValue,
  type Section,
  type TlcConfig,
} from "./syntax/config.ts";
import { parseExpression, parseModule } from "./syntax/parser.ts";
import { type EnvironmentVariables, TlcQueries } from "./terms/answers.ts";
import { configure } from "./terms/configure.ts";
import { useOf } from "./terms/effects.ts";
import { beginsWithFalse } from "./terms/false-start.ts";
import { factsOf, LEVEL, levelOf } from "./terms/level.ts";
import { Modules, type NamedTerm } from "./terms/modules.ts";
import { unfolded } from "./terms/substitute.ts";
import { isOperation, operation, type Term, termsIn, type Variable } from "./terms/term.ts";
import { drawsIn } from "./uncovered.ts";
import { AtomTable } from "./values/names.ts";
import { Symmetry } from "./values/symmetry.ts";
import { textOf } from "./values/text.ts";
import { type Atom, hasSymmetric, type TlaValue } from "./values/value.ts";

export type { NamedTerm };

export interface ProgramInput {
  /** The root module comes first. */
  readonly modules: readonly SourceText[];
  readonly config: SourceText;
  /** Values that override constants of the configuration, in .cfg syntax. */
  readonly constants?: Readonly<Record<string, string>>;
  readonly environment?: EnvironmentVariables;
  readonly files?: DataFiles;
  readonly seed?: number | undefined;
  /** The value of `--message-fields`: `FROM,TO` or `none`. Without it, the fields are guessed. */
  readonly messageFields?: string | undefined;
  readonly print?: (line: string) => void;
}

const NO_FILES: DataFiles = {
  id: "",
  read: () => "ENOENT",
  write: () => "EROFS",
  warn() {},
  jsonMistake: () => null,
};

const LEVEL_NAMES = ["a constant expression", "a state-level expression", "an action", "a temporal formula"];

export class Program {
  readonly name: string;
  readonly names: AtomTable;
  readonly variables: readonly Variable[];
  /** `init` and `next` are null in a module that only tests assumptions. `variables` is then empty. */
  readonly init: Term | null;
  readonly next: Term | null;
  /** The `v` of `[][Next]_v`. */
  readonly subscript: Term | null;
  /** The conjuncts of the SPECIFICATION other than Init and `[][Next]_v`, such as fairness. */
  readonly temporal: readonly Term[];
  readonly invariants: readonly NamedTerm[];
  readonly constraints: readonly NamedTerm[];
  readonly actionConstraints: readonly NamedTerm[];
  readonly properties: readonly NamedTerm[];
  readonly postconditions: readonly NamedTerm[];
  readonly possible: readonly NamedTerm[];
  readonly periodic: NamedTerm | null;
  readonly view: NamedTerm | null;
  readonly alias: NamedTerm | null;
  readonly checksDeadlock: boolean;
  readonly symmetry: Symmetry | null;
  readonly permutations: NamedTerm | null;
  /** The place of a SYMMETRY that is not applied because it lacks some permutations of its sets; else null. */
  readonly partialSymmetry: SourceLocation | null;
  /**
   * Whether a formula other than Init and ASSUME draws random values. If so, SYMMETRY is not applied, because two
   * symmetric states would draw different values.
   */
  readonly drawsInSearch: boolean;
  readonly messageFields: ProgramInput["messageFields"];
  readonly compiler: Compiler;
  readonly run = new Run();
  readonly modules: Modules;
  readonly #config: TlcConfig;
  #isAssumed = false;

  constructor(input: ProgramInput) {
    const files = input.modules.map(parseModule);
    const root = files[0].module;
    this.#config = parseConfig(input.config);
    const constants = withValues(this.#config.constants, input);
    this.name = root.name;
    this.messageFields = input.messageFields;
    this.names = new AtomTable(textsInOrder(constants, files));
    const answers = new TlcQueries(
      this.names,
      input.environment ?? new Map(),
      constants.map(({ name }) => name),
    );
    this.modules = new Modules(
      root,
      new Map(files.map(({ module }) => [module.name, module])),
      this.names,
      answers,
    );
    configure(this.modules, constants);
    this.variables = this.modules.variables;
    this.invariants = this.#section("INVARIANT", LEVEL.state);
    this.constraints = this.#section("CONSTRAINT", LEVEL.state);
    this.actionConstraints = this.#section("ACTION_CONSTRAINT", LEVEL.action);
    this.properties = this.#section("PROPERTY", LEVEL.temporal);
    this.postconditions = this.#section("POSTCONDITION", LEVEL.constant);
    this.possible = this.#section("_POSSIBLE", LEVEL.action);
    this.periodic = this.#section("_PERIODIC", LEVEL.constant)[0] ?? null;
    this.view = this.#section("VIEW", LEVEL.state)[0] ?? null;
    this.alias = this.#section("ALIAS", LEVEL.action)[0] ?? null;
    this.checksDeadlock = this.#config.checksDeadlock;
    ({
      init: this.init,
      next: this.next,
      subscript: this.subscript,
      temporal: this.temporal,
    } = this.#behaviour());
    if (this.#testsOnlyAssumptions(constants)) {
      this.variables = [];
      this.init = this.next = this.subscript = null;
      this.temporal = [];
    }
    const host: Host = {
      names: this.names,
      seed: input.seed ?? null,
      files: input.files ?? NO_FILES,
      forms: possibleForms(
        () => [...this.formulas, ...[this.alias, this.periodic].flatMap((one) => one?.term ?? [])],
        (term) => plain.value(term)(NO_STATE, []),
      ),
      variables: this.variables,
      run: this.run,
      print: (value) => (this.run.isLive ? input.print?.(textOf(value)) : this.run.onLostPrint()),
      readsOrder: (values, site) => {
        if (this.symmetry && values.length > 1 && values.some(hasSymmetric)) noteOrderRead(site);
      },
    };
    this.run.writesRegisters = useOf(searchedIn(this), ["set"]) !== null;
    this.permutations = this.#section("SYMMETRY", LEVEL.constant)[0] ?? null;
    const asked = new Set([this.init, ...this.modules.assumptions.map(({ term }) => term)]);
    this.drawsInSearch = drawsIn(this.formulas.filter((term) => !asked.has(term))).length > 0;
    const symmetry = this.drawsInSearch ? null : this.permutations;
    const plain: Compiler = new Compiler(host, this.variables, null);
    this.symmetry = symmetry ? Symmetry.of(plain.value(symmetry.term)(NO_STATE, []), symmetry.place) : null;
    this.partialSymmetry = symmetry && this.symmetry === null ? symmetry.place : null;
    this.compiler = new Compiler(host, this.variables, this.symmetry);
  }

  get orbits(): readonly (readonly Atom[])[] {
    return this.symmetry?.orbits ?? [];
  }

  /** All formulas that a check evaluates. */
  get formulas(): Term[] {
    const all = [...searchedIn(this), ...this.modules.assumptions, ...this.postconditions, ...this.possible];
    return all.flatMap((one) => (one === null ? [] : "term" in one ? one.term : one));
  }

  /** Throws a TlaError for the first ASSUME that is false or has no value. */
  checkAssumptions(): void {
    if (this.#isAssumed) return;
    this.run.during(LIVE, () => {
      for (const { name, place, term } of this.modules.assumptions) {
        if (writtenLevelOf(term) > LEVEL.constant)
          throw wrong(place, "an ASSUME must be a constant expression, without variables");
        if (!this.#holds({ name, place, term })) throw new FalseAssumption(place, name);
      }
    });
    this.#isAssumed = true;
  }

  /** Evaluates an assumption. As in TLC, an assumption without a value fails like a false one. */
  #holds({ name, place, term }: NamedTerm): boolean {
    try {
      return this.compiler.lastingMisses.watch(() => this.compiler.predicate(term)(NO_STATE, []));
    } catch (error) {
      if (!(error instanceof NoValue) || error instanceof BeyondLimits || error instanceof TooDeep)
        throw error;
      const which = name || `at ${fileName(place.file)}:${place.line}`;
      throw new TlaError(
        "assumption",
        error.at ?? place,
        `the assumption ${which} cannot be evaluated: ${error.message}`,
      );
    }
  }

  constant(term: Term): TlaValue {
    return this.compiler.value(term)(NO_STATE, []);
  }

  expression(source: SourceText): Term {
    return this.modules.term(parseExpression(source));
  }

  /** Compiles a term to a function whose states are arrays of variable values. */
  evaluator(term: Term): (state: readonly TlaValue[], next: readonly TlaValue[] | null) => TlaValue {
    const compiled = this.compiler.value(term);
    return (state, next) => {
      const frame = Frame.of(state);
      frame.next = next && Frame.of(next);
      return compiled(frame, []);
    };
  }

  #section(section: Section, levelMax: number): NamedTerm[] {
    const distinct = new Map(this.#config.names[section].map((one) => [one.name, one]));
    return [...distinct.values()].map(({ name, place }) => {
      const parts = name.split("!").map((part) => ({ name: part, place, args: [] }));
      const term = this.modules.term({ kind: "name", parts, place });
      const level = writtenLevelOf(term);
      if (level > levelMax)
        throw misconfigured(
          place,
          `${section} requires ${LEVEL_NAMES[levelMax]}, but ${name} is ${LEVEL_NAMES[level]}`,
        );
      const defined = term.kind === "call" ? term.definition.place : place;
      return { name, place: defined, term: { ...term, place: defined } };
    });
  }

  /** TLC demands a behaviour if a module has variables, so the unit tests of its operators give one that cannot start. */
  #testsOnlyAssumptions(constants: readonly ConfigConstant[]): boolean {
    const { SPECIFICATION, INIT, NEXT, ...others } = this.#config.names;
    if (this.modules.assumptions.length === 0 || Object.values(others).flat().length > 0) return false;
    const configured = constants.map(({ name }) => name);
    return this.init !== null && beginsWithFalse(this.init, configured);
  }

  #behaviour(): Behaviour {
    const [specification] = this.#section("SPECIFICATION", LEVEL.temporal);
    const [init] = this.#section("INIT", LEVEL.state);
    const [next] = this.#section("NEXT", LEVEL.action);
    const { INIT, NEXT, INVARIANT, PROPERTY } = this.#config.names;
    const [needing] = [
      ...INIT,
      ...NEXT,
      ...(specification ? [] : [...INVARIANT, ...PROPERTY, ...this.variables]),
    ];
    if (needing !== undefined && (specification !== undefined || init === undefined || next === undefined))
      throw misconfigured(
        needing.place,
        "the configuration must have either SPECIFICATION, or both INIT and NEXT",
      );
    if (specification !== undefined) return behaviourOf(specification);
    return { init: init?.term ?? null, next: next?.term ?? null, subscript: null, temporal: [] };
  }
}

/** Like `levelOf`, but counts TLCGet as constant, as TLA+ does. `levelOf` counts it as state-level. */
function writtenLevelOf(term: Term): number {
  const level = levelOf(term);
  const isOfRun = level === LEVEL.state && factsOf(term).hasEffect;
  return isOfRun && !termsIn(term).some(({ kind }) => kind === "variable") ? LEVEL.constant : level;
}

type Behaviour = Pick<Program, "init" | "next" | "subscript" | "temporal">;

function behaviourOf({ name, place, term: whole }: NamedTerm): Behaviour {
  const initial: Term[] = [];
  const steps: (readonly Term[])[] = [];
  const temporal: Term[] = [];
  const sort = (written: Term): void => {
    const term = unfolded(written);
    const always = isOperation(term, "[]") ? unfolded(term.args[0]) : null;
    if (levelOf(term) <= LEVEL.state) initial.push(written);
    else if (isOperation(term, "and")) term.args.forEach(sort);
    else if (always !== null && isOperation(always, "[A]_v")) steps.push(always.args);
    else if (levelOf(always ?? term) < LEVEL.temporal)
      throw unsupported(
        term.place,
        "a SPECIFICATION conjunct other than Init, [][Next]_v or fairness",
        "to restrict states or steps, use CONSTRAINT or ACTION_CONSTRAINT",
      );
    else temporal.push(written);
  };
  sort(whole);
  if (initial.length === 0 || steps.length !== 1)
    throw unsupported(
      place,
      `the way in which SPECIFICATION ${name} is written`,
      "write it as Init /\\ [][Next]_v, with optional fairness conjuncts",
    );
  const [next, subscript] = steps[0] as [Term, Term];
  return { init: operation("and", initial, initial[0].place), next, subscript, temporal };
}

function withValues(constants: readonly ConfigConstant[], input: ProgramInput): ConfigConstant[] {
  const all = [...constants];
  for (const [name, text] of Object.entries(input.constants ?? {})) {
    const at = all.findLastIndex((one) => one.name === name && one.module === null);
    if (all[at]?.text === text) continue;
    const place = all[at]?.place ?? { file: input.config.file, line: 1, column: 1 };
    const value = parseConfigValue({ file: place.file, text });
    all[at < 0 ? all.length : at] = { name, place, module: null, args: [], text, value, replacement: null };
  }
  return all;
}

/** Returns the formulas that the search evaluates on states and steps. */
export function searchedIn(program: Program): (Term | NamedTerm | null)[] {
  const { init, next, temporal, invariants, constraints, actionConstraints, properties, view } = program;
  return [init, next, ...temporal, ...invariants, ...constraints, ...actionConstraints, ...properties, view];
}
