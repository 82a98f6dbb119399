/**
 * Converts a Toolbox `.launch` file to a module and a configuration. Both are written in the same order as the
 * Toolbox's MC.tla and MC.cfg, because TLC sorts strings and model values by first occurrence. TLC's run options in the
 * file are ignored.
 */
import { misconfigured } from "../errors.ts";
import { DEFINING_MODULE, KEYWORDS } from "../syntax/config.ts";
import type { SourceText } from "../syntax/lexer.ts";
import { attributesOf, type LaunchEntry } from "./attributes.ts";

/** The value of a constant or definition, stored as `name;parameters;value;is a model value;is symmetric`. */
interface Assignment extends LaunchEntry {
  readonly name: string;
  readonly parameters: string;
  readonly isModelValue: boolean;
  readonly isSymmetric: boolean;
}

/** Maps each `modelBehaviorSpecType` to its .cfg sections, each with the attribute key of its formula. */
const BEHAVIOURS = new Map(
  Object.entries<Readonly<Record<string, string>>>({
    0: {},
    1: { SPECIFICATION: "modelBehaviorSpec" },
    2: { INIT: "modelBehaviorInit", NEXT: "modelBehaviorNext" },
  }),
);

/** The Toolbox's attribute key for each .cfg section. "Contraint" is the Toolbox's own misspelling. */
const SETTINGS = {
  CONSTRAINT: "modelParameterContraint",
  ACTION_CONSTRAINT: "modelParameterActionConstraint",
  VIEW: "view",
  POSTCONDITION: "postCondition",
  ALIAS: "alias",
};
const CHECKED = { INVARIANT: "modelCorrectnessInvariants", PROPERTY: "modelCorrectnessProperties" };

export function modelOfLaunch(launch: SourceText, root: string): { module: SourceText; config: SourceText } {
  const attributes = attributesOf(launch);
  const all = (key: string): LaunchEntry[] =>
    attributes.get(key)?.filter(({ text }) => text.trim() !== "") ?? [];
  const start: LaunchEntry = { text: root, place: { file: launch.file, line: 1, column: 1 } };
  const [named = start] = all("specName");
  if (named.text !== root)
    throw misconfigured(
      named.place,
      `this Toolbox model belongs to ${named.text}, not to ${root}; use it with ${named.text}.tla`,
    );
  const [type = { ...start, text: "2" }] = all("modelBehaviorSpecType");
  const behaviour = BEHAVIOURS.get(type.text);
  if (behaviour === undefined)
    throw misconfigured(type.place, `expected 0, 1 or 2 for modelBehaviorSpecType, found ${type.text}`);

  const model = new ModelWriter();
  model.module(named, `---- MODULE ${root}_Model ---- EXTENDS ${root}, TLC`);
  const constants = all("modelParameterConstants").map(assignmentOf);
  model.modelValues(
    all("modelParameterModelValues"),
    constants.filter(({ isModelValue }) => isModelValue),
  );
  for (const one of all("modelParameterNewDefinitions")) model.module(one, one.text);
  for (const one of constants.filter(({ isModelValue }) => !isModelValue)) model.constant(one);
  for (const one of all("modelParameterDefinitions")) model.override(assignmentOf(one));
  const hasBehaviour = type.text !== "0";
  for (const [section, key] of Object.entries(hasBehaviour ? SETTINGS : {}))
    for (const one of all(key)) model.config(one, `${section} ${model.define(section, one)}`);
  for (const one of all("modelExpressionEval"))
    model.module(one, `ASSUME PrintT(${model.define("expression", one)})`);
  for (const [section, key] of Object.entries(behaviour))
    for (const one of all(key)) model.formula(section, one);
  // Each formula is prefixed with 1 if its checkbox is ticked, and with 0 otherwise.
  for (const [section, key] of Object.entries(hasBehaviour ? CHECKED : {}))
    for (const one of all(key).filter(({ text }) => !text.startsWith("0")))
      model.formula(section, { ...one, text: one.text.replace(/^1/, "") });
  for (const one of all("modelCorrectnessCheckDeadlock"))
    model.config(one, `CHECK_DEADLOCK ${one.text.toUpperCase()}`);
  model.module(named, "====");
  return model.sources(launch.file);
}

function assignmentOf({ text, place }: LaunchEntry): Assignment {
  const fields = /^([^;]+);([^;]*);(.*?)(?:;([01])(?:;([01]))?)?$/s.exec(text);
  const [, name = "", parameters = "", value = "", isModelValue, isSymmetric] = fields ?? [];
  if (value.trim() === "")
    throw misconfigured(place, `${text.split(";")[0]} has no value; set its value in the Toolbox`);
  // The Toolbox writes a colon after each parameter, also after the last one.
  const names = parameters.split(":").filter((one) => one.trim() !== "");
  return {
    ...{ name, text: value, place },
    parameters: names.length === 0 ? "" : `(${names.join(", ")})`,
    isModelValue: isModelValue === "1",
    isSymmetric: isSymmetric === "1",
  };
}

/** Builds the module and the configuration. Each part keeps the place of its entry in the `.launch` file. */
class ModelWriter {
  readonly #module: LaunchEntry[] = [];
  readonly #config: LaunchEntry[] = [];
  readonly #counts = new Map<string, number>();

  module({ place }: LaunchEntry, text: string): void {
    this.#module.push({ text, place });
  }

  config({ place }: LaunchEntry, text: string): void {
    this.#config.push({ text, place });
  }

  /** Adds a definition and returns its name. The body starts on a new line, so that its bullets stay aligned. */
  define(kind: string, body: LaunchEntry, parameters = ""): string {
    const count = (this.#counts.get(kind) ?? 0) + 1;
    this.#counts.set(kind, count);
    const name = `model_${kind.toLowerCase()}_${count}`;
    this.module(body, `${name}${parameters} ==\n${body.text}\n----`);
    return name;
  }

  formula(section: string, one: LaunchEntry): void {
    const isName = /^\s*\w*[A-Za-z]\w*\s*$/.test(one.text) && !KEYWORDS.includes(one.text.trim());
    this.config(one, `${section} ${isName ? one.text : this.define(section, one)}`);
  }

  modelValues(further: readonly LaunchEntry[], constants: readonly Assignment[]): void {
    const sets = constants.filter(({ name, text }) => text !== name);
    const declared = new Set<string>();
    for (const set of [...further, ...sets])
      for (const name of set.text.match(/[^\s,{}]+/g) ?? []) {
        if (declared.has(name)) continue;
        declared.add(name);
        this.module(set, `CONSTANTS ${name}`);
        this.config(set, `CONSTANT ${name} = ${name}`);
      }
    const permuted: LaunchEntry[] = [];
    for (const one of constants) {
      const set = sets.includes(one) ? this.define("constant", one) : null;
      this.config(one, `CONSTANT ${one.name} ${set === null ? `= ${one.name}` : `<- ${set}`}`);
      if (set !== null && one.isSymmetric) permuted.push({ ...one, text: `Permutations(${set})` });
    }
    const [first] = permuted;
    const text = permuted.map((one) => one.text).join(" \\union ");
    if (first !== undefined) this.config(first, `SYMMETRY ${this.define("symmetry", { ...first, text })}`);
  }

  /** Adds a constant. A number or a Boolean goes directly into the configuration, so that reports show its value. */
  constant(one: Assignment): void {
    const isPlain = one.parameters === "" && /^\s*(\d{1,9}|TRUE|FALSE)\s*$/.test(one.text);
    const right = isPlain ? `= ${one.text}` : `<- ${this.define("constant", one, one.parameters)}`;
    this.config(one, `CONSTANT ${one.name} ${right}`);
  }

  override(one: Assignment): void {
    const right = one.isModelValue
      ? `= [${DEFINING_MODULE}] ${one.name.split("!").at(-1)}`
      : `<- [${DEFINING_MODULE}] ${this.define("override", one, one.parameters)}`;
    this.config(one, `CONSTANT ${one.name} ${right}`);
  }

  sources(file: string): { module: SourceText; config: SourceText } {
    const sourceOf = (parts: readonly LaunchEntry[]): SourceText => ({
      file,
      text: parts.map(({ text }) => text).join("\n"),
      lines: parts.flatMap(({ text, place }) => text.split("\n").map(() => place.line)),
    });
    return { module: sourceOf(this.#module), config: sourceOf(this.#config) };
  }
}
