/** The methods of a Model that declare properties. */

import { isRecord } from "immutable";
import { callSite } from "../call-site.ts";
import { SpecError } from "../errors.ts";
import { checkFaultKind } from "../faults/kinds.ts";
import { addLinearizable, type Operations } from "../linearizable/declare.ts";
import type { AnyObject } from "../linearizable/monitor.ts";
import type { BlockingObject } from "../linearizable/objects.ts";
import type { StateView } from "../state/state.ts";
import type { PerNode } from "../state/variables.ts";
import type { Id } from "../values/ids.ts";
import { VariantMethods } from "../variants/variant-methods.ts";
import { type Declarations, expectDeclaring } from "./declarations.ts";
import { addProperty } from "./declare-properties.ts";
import { addDeclaredLimit } from "./declare-variables.ts";
import { checkDeclaration } from "./declared.ts";
import type { PreservedDefinition, PropertyDefinition, SeenParameters, TemporalKind } from "./definitions.ts";
import type {
  ExplainedOptions,
  InvariantOptions,
  LimitOptions,
  PremiseOptions,
  ReachableOptions,
  StepOptions,
} from "./options.ts";
import { bindingsOf, type OneOfEach, type Ranges } from "./ranges.ts";
import { checkSees, checkStuttering, type SeenArguments } from "./sees.ts";

type SeesNothing = Record<never, never>;

export class PropertyMethods extends VariantMethods {
  /**
   * Declares a test that must hold in every reachable state. The test gets only the state, so a further parameter keeps
   * its default.
   * @example
   * m.invariant("OneLeader", (s) => nodes.count((i) => s.get(server, i).role === "leader") <= 1);
   */
  invariant(name: string, test: (state: StateView) => boolean, options?: ExplainedOptions<Ranges>): void;
  /**
   * Declares a test that must hold in every reachable state, for every combination of the ranges.
   * @example
   * m.invariant("LeaderOwnsLock", { i: nodes }, (s, { i }) => s.get(server, i).role !== "leader" || s.get(owner) === i);
   */
  invariant<R extends Ranges>(
    name: string,
    ranges: R,
    test: (state: StateView, bound: OneOfEach<R>) => boolean,
    options?: ExplainedOptions<R>,
  ): void;
  invariant(name: string, ...rest: readonly unknown[]): void {
    const [ranges, test, options] = withRanges<[Test, ExplainedOptions<Ranges>?]>(rest);
    const known = ["premise", "meaning", "explain"];
    checkDeclaration({ method: "invariant", name, run: test, options, known });
    const { premise = null, explain: explanation } = options ?? {};
    if (explanation !== undefined && typeof explanation !== "function")
      throw new SpecError(
        `${name}: explain must be a function, got ${typeof explanation}; for a fixed text, use meaning`,
      );
    const explained = explanation && { explanation };
    addProperty(this, { name, kind: "invariant", test, premise, ...explained }, ranges, options);
  }

  /**
   * Declares the invariant that the clients' operations are linearizable with respect to a sequential object. Actions
   * use the result to mark where each operation is called and where it ends.
   *
   * - Results are compared by content. A sorted Set or Map matches an unordered one, a Record matches a value object, and
   *   an `undefined` field matches an absent one. But if `apply` returns an ordered collection, the result must be ordered.
   * - A type of operation that is open in some state and never returns is a doubt. The type is the operation itself if
   *   that is a string, or else its field `type`, `kind` or `op`, or the name of its Record.
   * - The property adds states, even if `--property` omits it: about half as many again on specs/classic/abd.ts.
   */
  linearizable<T, Operation, Result>(
    name: string,
    object: BlockingObject<T, Operation, Result>,
    options?: InvariantOptions,
  ): Operations<Operation, Result> {
    return addLinearizable(this, name, object as AnyObject, options);
  }

  /** Declares a test that must hold on every step that changes any part of the state. */
  stepProperty<
    const S extends SeenParameters = SeesNothing,
    Seen extends SeenArguments<S> = SeenArguments<S>,
  >(
    name: string,
    test: (before: StateView, after: StateView, seen: Seen) => boolean,
    options?: StepOptions<S> & PremiseOptions<Ranges>,
  ): void;
  stepProperty<
    R extends Ranges,
    const S extends SeenParameters = SeesNothing,
    Seen extends SeenArguments<S> = SeenArguments<S>,
  >(
    name: string,
    ranges: R,
    test: (before: StateView, after: StateView, bound: OneOfEach<R> & Seen) => boolean,
    options?: StepOptions<S> & PremiseOptions<R>,
  ): void;
  stepProperty(name: string, ...rest: readonly unknown[]): void {
    type Options = StepOptions & PremiseOptions<Ranges>;
    const [ranges, step, options] = withRanges<[PropertyDefinition["step"], Options?]>(rest);
    const known = ["except", "exceptFaults", "only", "sees", "stuttering", "premise", "meaning"];
    checkDeclaration({ method: "stepProperty", name, run: step, options, known });
    if (options?.except !== undefined && options.only !== undefined)
      throw new SpecError(`${name}: the option "except" cannot be combined with "only"; remove one`);
    const exceptFaults = [options?.exceptFaults ?? []].flat();
    for (const kind of exceptFaults) checkFaultKind(name, kind);
    const steps = { exceptFaults, except: options?.except ?? [], only: options?.only ?? null };
    const sees = options?.sees;
    if (sees !== undefined) checkSees(name, sees, Object.keys(ranges ?? {}));
    const stuttering = options?.stuttering;
    checkStuttering(name, stuttering, sees);
    const seeing = { ...(sees && { sees }), ...(stuttering !== undefined && { stuttering }) };
    const premise = options?.premise ?? null;
    addProperty(this, { name, kind: "step", step, premise, ...steps, ...seeing }, ranges, options);
  }

  /**
   * Declares a test that must hold in at least one reachable state, for at least one combination of any ranges.
   * Ranges are cached better than `nodes.some`, because each call reads fewer nodes.
   */
  reachable<R extends Ranges>(
    name: string,
    ranges: R,
    test: (state: StateView, bound: OneOfEach<R>) => boolean,
    options?: ReachableOptions,
  ): void;
  // This form is last, so that `Parameters<Model["reachable"]>` refers to it.
  reachable(name: string, test: (state: StateView) => boolean, options?: ReachableOptions): void;
  reachable(name: string, ...rest: readonly unknown[]): void {
    const [ranges, test, options] = withRanges<[Test, ReachableOptions?]>(rest);
    checkDeclaration({ method: "reachable", name, run: test, options, known: ["expected", "meaning"] });
    const expected = options?.expected ?? true;
    addProperty(this, { name, kind: "reachable", test, expected }, ranges, options);
  }

  /** Declares that `test` becomes true in every fair behaviour (see `fair`), for every combination of any ranges. */
  eventually(name: string, test: (state: StateView) => boolean, options?: InvariantOptions): void;
  eventually<R extends Ranges>(
    name: string,
    ranges: R,
    test: (state: StateView, bound: OneOfEach<R>) => boolean,
    options?: InvariantOptions,
  ): void;
  eventually(name: string, ...rest: readonly unknown[]): void {
    addTemporal(this, "eventually", name, rest);
  }

  /** Declares that in every fair behaviour, whenever `trigger` is true, `goal` is true then or later. */
  leadsTo(
    name: string,
    trigger: (state: StateView) => boolean,
    goal: (state: StateView) => boolean,
    options?: InvariantOptions,
  ): void;
  leadsTo<R extends Ranges>(
    name: string,
    ranges: R,
    trigger: (state: StateView, bound: OneOfEach<R>) => boolean,
    goal: (state: StateView, bound: OneOfEach<R>) => boolean,
    options?: InvariantOptions,
  ): void;
  leadsTo(name: string, ...rest: readonly unknown[]): void {
    addTemporal(this, "leadsTo", name, rest);
  }

  /** Declares that `test` is true infinitely often in every fair behaviour. */
  infinitelyOften(name: string, test: (state: StateView) => boolean, options?: InvariantOptions): void;
  infinitelyOften<R extends Ranges>(
    name: string,
    ranges: R,
    test: (state: StateView, bound: OneOfEach<R>) => boolean,
    options?: InvariantOptions,
  ): void;
  infinitelyOften(name: string, ...rest: readonly unknown[]): void {
    addTemporal(this, "infinitelyOften", name, rest);
  }

  /** Declares that in every fair behaviour, `test` stays true from some point on. */
  eventuallyAlways(name: string, test: (state: StateView) => boolean, options?: InvariantOptions): void;
  eventuallyAlways<R extends Ranges>(
    name: string,
    ranges: R,
    test: (state: StateView, bound: OneOfEach<R>) => boolean,
    options?: InvariantOptions,
  ): void;
  eventuallyAlways(name: string, ...rest: readonly unknown[]): void {
    addTemporal(this, "eventuallyAlways", name, rest);
  }

  /**
   * Names the invariants and step properties that justify a shortcut: a detail that the spec omits or merges to save
   * states. They are always checked, even if not selected, because other verdicts are unreliable if one of them fails.
   */
  restsOn(reduction: string, properties: readonly string[]): void {
    expectDeclaring(this, `m.restsOn("${reduction}")`);
    if (typeof reduction !== "string" || reduction === "")
      throw new SpecError(
        'the first argument of m.restsOn() must be the name of a shortcut, as in m.restsOn("entries", ["OneLeader"])',
      );
    if (!Array.isArray(properties) || properties.some((name) => typeof name !== "string"))
      throw new SpecError(`m.restsOn("${reduction}"): the second argument must be a list of property names`);
    if (properties.length === 0)
      throw new SpecError(`m.restsOn("${reduction}") names no property, and has no effect; remove it`);
    const names = properties.map((name) => this.naming.resolve("property", name));
    const isKnown = this.shortcutPremises.some(
      ({ name, restsOn }) => name === reduction && names.every((one) => restsOn.includes(one)),
    );
    if (!isKnown) this.shortcutPremises.push({ name: reduction, restsOn: names });
  }

  /**
   * With this shortcut of `m.reduces` on, the listed properties may read only the other fields of this record. If one reads
   * a listed field or another variable, dscheck repeats the check without the shortcut. Declare the properties first.
   */
  hides<Owner extends Id, T>(
    reduction: string,
    variable: PerNode<Owner, T>,
    fields: readonly string[],
    properties: readonly string[],
  ): void {
    expectDeclaring(this, "m.hides()");
    if (!this.shortcutsOn.has(reduction) && !this.shortcutsOff.has(reduction))
      throw new SpecError(`m.hides() names the shortcut ${reduction}, which no earlier m.reduces() declares`);
    if (variable?.kind === undefined || !Array.isArray(fields) || !Array.isArray(properties))
      throw new SpecError(
        'm.hides() takes a shortcut, a variable, its fields and properties, as in m.hides("merged votes", server, ["votes"], ["Mine"])',
      );
    const { kind } = variable;
    const initial = kind.initial(kind.ownerIds(kind.firstSlot));
    const known = isRecord(initial) ? Object.keys(initial.toObject()) : [];
    const unknown = fields.find((field) => !known.includes(field));
    if (unknown !== undefined)
      throw new SpecError(
        `m.hides() names the field ${unknown}, which ${kind.name} lacks; give the fields of a per-node Record`,
      );
    for (const name of properties.map((one) => this.naming.resolve("property", one))) {
      const at = this.properties.findIndex((one) => one.name === name);
      if (at < 0)
        throw new SpecError(`m.hides() names the property ${name}, which is not declared before it`);
      const { hidden = [] } = this.properties[at];
      const added = { shortcut: reduction, variable: variable.kind, fields };
      this.properties[at] = { ...this.properties[at], hidden: [...hidden, added] };
    }
  }

  /**
   * Declares a limit that the spec applies by itself, such as the size of a batch. dscheck cannot see when it cuts off a
   * behaviour, so the report lists it under `Bounds` unless `mayCutOff` is false. `--vary` raises its parameter.
   * @example
   * m.limit("batchMax", 2, { mayCutOff: true });
   */
  limit(name: string, limit: number, options: LimitOptions = {}): void {
    addDeclaredLimit(this, name, limit, options);
  }

  /**
   * Names the shortcuts that the spec cannot switch off, so that dscheck cannot test them. A passing verdict lists them.
   * An object gives each name a sentence, which `--verbose` prints.
   * @example
   * m.simplifies({ "atomic writes": "A write to disk is part of the step that causes it." });
   */
  simplifies(shortcuts: readonly string[] | Readonly<Record<string, string>>): void {
    expectDeclaring(this, "m.simplifies()");
    const isList = Array.isArray(shortcuts);
    if (isList ? !shortcuts.every(isText) : !areSentences(shortcuts))
      throw new SpecError(
        'm.simplifies() takes a list of names, such as ["atomic writes"], or an object with a sentence for each name',
      );
    for (const name of isList ? shortcuts : Object.keys(shortcuts)) this.simplifications.add(name);
    if (areSentences(shortcuts)) this.explains(shortcuts);
  }

  /**
   * Gives shortcuts of `m.reduces` a sentence each. `--verbose` prints the sentences of those that are on.
   * @example
   * m.explains({ "merged votes": "A candidate counts all votes in one step." });
   */
  explains(shortcuts: Readonly<Record<string, string>>): void {
    expectDeclaring(this, "m.explains()");
    if (!areSentences(shortcuts))
      throw new SpecError(
        'm.explains() takes a sentence for each shortcut, such as { "no disk": "No node has a disk." }',
      );
    for (const [name, sentence] of Object.entries(shortcuts)) this.shortcutMeanings.set(name, sentence);
  }

  /** Marks declared properties as the protocol's guarantees, as opposed to its lemmas. `--only guarantees` selects them. */
  guarantees(properties: readonly string[]): void {
    expectDeclaring(this, "m.guarantees()");
    if (!Array.isArray(properties) || properties.length === 0)
      throw new SpecError('m.guarantees() takes a list of property names, such as ["Agreement"]');
    for (const name of properties.map((one) => this.naming.resolve("property", one))) {
      const at = this.properties.findIndex((one) => one.name === name);
      if (at < 0)
        throw new SpecError(
          `m.guarantees() names ${name}, which is not a property; declare it before this call`,
        );
      this.properties[at] = { ...this.properties[at], isGuarantee: true };
    }
  }

  /**
   * Declares values that the shortcuts of `m.reduces` must keep reachable. `dscheck diff --reductions` reports a value
   * that some state has without a shortcut, but no state has with it. Other commands ignore the declaration.
   * `values` returns values that a state could store, or `[]` in an intermediate state. They are compared up to symmetry.
   */
  preserves<R extends Ranges>(
    name: string,
    ranges: R,
    values: (state: StateView, bound: OneOfEach<R>) => readonly unknown[],
  ): void {
    expectDeclaring(this, `m.preserves("${name}")`);
    if (typeof name !== "string" || name === "" || typeof values !== "function")
      throw new SpecError(
        'm.preserves() takes a name, ranges and a function, such as m.preserves("the total", {}, (s) => [s.get(total)])',
      );
    if (this.preserved.some((one) => one.name === name))
      throw new SpecError(`m.preserves("${name}") is called twice; rename one`);
    this.preserved.push({
      name,
      bindings: bindingsOf(name, ranges),
      values: values as PreservedDefinition["values"],
      location: callSite(),
    });
  }
}

type Test = PropertyDefinition["test"];

/** `rest` holds a method's arguments after the name. Returns them, with null in front if there are no ranges. */
function withRanges<Others extends unknown[]>(rest: readonly unknown[]): [Ranges | null, ...Others] {
  return (typeof rest[0] === "function" ? [null, ...rest] : rest) as [Ranges | null, ...Others];
}

function addTemporal(model: Declarations, kind: TemporalKind, name: string, rest: readonly unknown[]): void {
  const [ranges, first, ...others] = withRanges<[Test, ...unknown[]]>(rest);
  const [test, options] = (kind === "leadsTo" ? others : [first, ...others]) as [Test, InvariantOptions?];
  for (const run of [first, test]) checkDeclaration({ method: kind, name, run, options, known: ["meaning"] });
  addProperty(model, { name, kind, test, premise: kind === "leadsTo" ? first : null }, ranges, options);
}

function isText(text: unknown): boolean {
  return typeof text === "string" && text !== "";
}

function areSentences(given: unknown): given is Readonly<Record<string, string>> {
  const isObject = Object.prototype.toString.call(given) === "[object Object]";
  return (
    isObject &&
    Object.entries(given as object)
      .flat()
      .every(isText)
  );
}
