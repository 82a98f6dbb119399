/** Reads a scenario file in YAML or JSON. Every error names its line. No other file imports the yaml package. */

import { dirname, resolve } from "node:path";
import { type UserError, wrongOption } from "../../base/errors.ts";
import { FORMATS } from "../../base/formats.ts";
import { isFields } from "../../engine/step/pattern.ts";
import type { Itf, ItfState } from "../../engine/step/trace.ts";
import { faultOfMessageFields } from "../../spec/front-end/guesses.ts";
import { show } from "../../spec/values/show.ts";
import { FILE_FIELDS } from "../options/tla-files.ts";
import type { FileRequest, ScenarioPart } from "../replay/run-replay.ts";
import { expectFields, type Keys, refusedStepIn, scenarioIn, textIn } from "../replay/scenario-fields.ts";
import { isAlias, isMap, isSeq, LineCounter, type Node, parseDocument, visit } from "./yaml.ts";

const FIELDS = [
  "format",
  "spec",
  "parameters",
  "initial",
  "steps",
  "expect",
  "refusedAt",
  ...FILE_FIELDS,
  "library",
  "messageFields",
] as const;

export interface ScenarioFile extends FileRequest {
  /** For `dscheck ci`: the first step of a counterexample that the repaired spec may refuse. */
  readonly refusedAt?: number;
}

export function readScenario(file: string, text: string): ScenarioFile {
  const lines = new LineCounter();
  const document = parseDocument(text, { lineCounter: lines, prettyErrors: false, logLevel: "error" });
  const [error] = document.errors;
  if (error !== undefined) {
    const { line } = lines.linePos(error.pos[0]);
    // A no-break space looks like a blank, but YAML treats it as a letter.
    const hasNoBreak = text.split("\n")[line - 1]?.includes("\u00a0") === true;
    const hint = hasNoBreak ? "; replace the no-break space (U+00A0) in this line with a normal space" : "";
    throw wrongOption(`${file}:${line}: invalid YAML: ${error.message}${hint}`);
  }

  visit(document, {
    Alias(_, alias) {
      if (alias.resolve(document) === undefined)
        throw wrongOption(`${placeOfNode(alias)}invalid YAML: *${alias.source} refers to no anchor`);
    },
  });
  // Every step may be an alias of one anchor, which the default limit of 100 aliases would forbid.
  const fields = itfOf(document.toJS({ maxAliasCount: text.length }), []);
  if (!isFields<Itf>(fields))
    throw wrong("a scenario must be a map with the fields spec (a file) and steps (a list)");
  expectFields(fields, FIELDS, "a scenario", wrong);
  const { format = FORMATS.scenario, parameters = {}, library = [], initial } = fields as Partial<ItfState>;
  if (format !== FORMATS.scenario)
    throw wrong(
      `format ${show(format)} is not supported; this version of dscheck reads format ${FORMATS.scenario}`,
      "format",
    );
  const spec = textIn(fields, "spec", "the path of the spec, relative to the scenario file", wrong);
  if (!isFields<Itf>(parameters)) throw wrong("parameters must be a map, such as { nodes: 3 }", "parameters");
  for (const [name, value] of Object.entries(parameters))
    if (typeof value === "object")
      throw wrong(`${name}: expected a number, boolean or string, got ${show(value)}`, "parameters", name);
  const named = FILE_FIELDS.filter((name) => name in fields).map((name) => [
    name,
    pathIn(name, fields[name]),
  ]);
  const directories = [library].flat().map((one) => pathIn("library", one));
  const { messageFields } = fields;
  const fault = messageFields === undefined ? null : faultOfMessageFields(messageFields);
  if (fault !== null) throw wrong(`messageFields: ${show(messageFields)} ${fault}`, "messageFields");
  const claimed = scenarioIn(fields, wrong);
  return {
    spec: resolve(dirname(file), spec),
    files: {
      ...Object.fromEntries(named),
      ...(directories.length > 0 && { library: directories }),
      ...(typeof messageFields === "string" && { messageFields }),
    },
    parameters: parameters as FileRequest["parameters"],
    ...claimed,
    ...("refusedAt" in fields && { refusedAt: refusedStepIn(fields.refusedAt, claimed, wrong) }),
    source: file,
    placeOf: (part: ScenarioPart) => {
      if (part === "expect") return placeAt([part]);
      if ("parameter" in part) return placeAt(["parameters", part.parameter]);
      return placeAt(
        part.step > 0 ? ["steps", part.step - 1] : [initial === undefined ? "steps" : "initial"],
      );
    },
  };

  function pathIn(name: string, value: Itf): string {
    if (typeof value === "string" && value !== "") return value;
    throw wrong(`${name}: expected a path relative to the spec, got ${show(value)}`, name);
  }

  function itfOf(value: unknown, keys: Keys): Itf {
    if (value === null || value === undefined) return null;
    if (typeof value === "string" || typeof value === "boolean") return value;
    if (typeof value === "number" && Number.isFinite(value)) return value;
    if (Array.isArray(value)) return value.map((item: unknown, at) => itfOf(item, [...keys, at]));
    if (typeof value === "object")
      return Object.fromEntries(
        Object.entries(value).map(([name, item]) => [name, itfOf(item, [...keys, name])]),
      );
    throw wrong(`${String(value)} is not a supported value in a scenario`, ...keys);
  }

  /** Returns the place of the list item, or of the field's name, that `keys` lead to from `node`. */
  function placeAt([key, ...rest]: Keys, node: unknown = document.contents): string {
    if (key === undefined) return placeOfNode(node);
    if (isAlias(node)) return placeAt([key, ...rest], node.resolve(document));
    if (isSeq(node)) return placeAt(rest, node.get(key, true));
    const field = isMap(node) ? node.items.find((pair) => String(pair.key) === key) : undefined;
    if (field === undefined) return placeOfNode(node);
    return rest.length === 0 ? placeOfNode(field.key) : placeAt(rest, field.value);
  }

  function placeOfNode(node: unknown): string {
    const at = (node as Node | null)?.range?.[0];
    return at === undefined ? `${file}: ` : `${file}:${lines.linePos(at).line}: `;
  }

  function wrong(message: string, ...keys: Keys): UserError {
    return wrongOption(placeAt(keys) + message);
  }
}
