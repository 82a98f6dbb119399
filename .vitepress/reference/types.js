// @ts-check
/** The public exports and the fields of the configuration, from the compiler. */
import { SymbolFlags } from "typescript/sync";
import { INDEX, withCompiler } from "./compiler.js";
import { Declarations } from "./declarations.js";
import { code, prose, table } from "./markdown.js";
import { load } from "./package.js";

/** @typedef {import("typescript/sync").Checker} Checker */
/** @typedef {import("typescript/sync").Symbol} CompilerSymbol */

/**
 * @typedef {object} Export
 * @property {string} module
 * @property {string} name
 * @property {boolean} isValue
 * @property {string} comment
 * @property {string[][]} fields The rows of a type of the configuration.
 */

/** The types of the configuration, with their headings. */
const CONFIG_TYPES = {
  CiConfig: "The configuration",
  CheckConfig: "A check",
  ExpectedCounts: "The field counts",
  Allowances: "The field allow",
  CheckOptions: "Options of check",
};

/**
 * Returns the exports of the package, and of these files of `specs`.
 * @param {readonly string[]} specs
 * @returns {Export[]}
 */
export function readExports(specs) {
  return withCompiler(specs, (project) => [
    // The package exports only the types of some classes.
    ...exportsOf(project, INDEX).map((one) => ({
      ...one,
      module: "dscheck",
      isValue: one.name in load("./dist/index.js"),
    })),
    ...specs.flatMap((file) => exportsOf(project, file)),
  ]);
}

/**
 * @param {import("typescript/sync").Project} project
 * @param {string} module
 * @returns {Export[]}
 */
function exportsOf(project, module) {
  const { checker } = project;
  return new Declarations(project).exportsOf(module).map((symbol) => ({
    module,
    name: symbol.name,
    ...describe(checker, symbol.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol),
  }));
}

/**
 * @param {Checker} checker
 * @param {CompilerSymbol} symbol
 * @returns {Omit<Export, "module" | "name">}
 */
function describe(checker, symbol) {
  const fields = Object.hasOwn(CONFIG_TYPES, symbol.name)
    ? checker.getPropertiesOfType(checker.getDeclaredTypeOfSymbol(symbol))
    : [];
  return {
    isValue: (symbol.flags & SymbolFlags.Value) !== 0,
    comment: symbol.getDocumentationComment(checker),
    fields: fields.map((field) => fieldRow(checker, field)),
  };
}

/**
 * @param {Checker} checker
 * @param {CompilerSymbol} field
 * @returns {string[]}
 */
function fieldRow(checker, field) {
  const type = checker.getTypeOfSymbol(field);
  if (type === undefined) throw new Error(`the field ${field.name} of the configuration has no type`);
  const shortType = checker
    .typeToString(type)
    .replaceAll(/readonly | \| undefined/g, "")
    .replace(/^Readonly<(.*)>$/, "$1");
  const required = field.flags & SymbolFlags.Optional ? "" : "**Required.** ";
  return [code(field.name), code(shortType), required + prose(field.getDocumentationComment(checker))];
}

/**
 * @param {Export[]} exports
 * @returns {string[]}
 */
export function configBlocks(exports) {
  return [
    "`dscheck.config.ts` passes these fields to `defineConfig`. The [guide on CI](../guides/CI.md) has examples. " +
      "The last section has the options of `check` and `assertHolds`.",
    ...Object.entries(CONFIG_TYPES).flatMap(([type, heading]) => {
      const shared = type === "CheckOptions" ? fieldsOf(exports, "CheckConfig") : [];
      const rows = withoutRepeats(fieldsOf(exports, type), shared);
      return [`## ${heading}`, `The type is ${code(type)}.`, table(["field", "type", "meaning"], rows)];
    }),
  ];
}

/**
 * @param {Export[]} exports
 * @param {string} type
 * @returns {string[][]}
 */
function fieldsOf(exports, type) {
  const found = exports.find(({ module, name }) => module === "dscheck" && name === type);
  if (found === undefined) throw new Error(`dscheck does not export ${type}; correct CONFIG_TYPES`);
  return found.fields.toSorted();
}

/**
 * Replaces the rows that the table of a check has too by one row with their names.
 * @param {string[][]} rows
 * @param {string[][]} ofCheck
 * @returns {string[][]}
 */
function withoutRepeats(rows, ofCheck) {
  const repeated = rows.filter((row) => ofCheck.some((other) => other.join() === row.join()));
  if (repeated.length === 0) return rows;
  const names = repeated.map(([name]) => name).join(", ");
  return [...rows.filter((row) => !repeated.includes(row)), [names, "", "As in [a check](#a-check)."]];
}

/**
 * @param {Export[]} exports
 * @returns {string[]}
 */
export function exportBlocks(exports) {
  const sortedIn = (/** @type {string} */ file) =>
    exports.filter(({ module }) => module === file).sort((a, b) => a.name.localeCompare(b.name, "en"));
  const { values = [], types = [] } = Object.groupBy(sortedIn("dscheck"), ({ isValue }) =>
    isValue ? "values" : "types",
  );
  const files = [...new Set(exports.map(({ module }) => module))].filter((module) => module !== "dscheck");
  return [
    "Later releases keep these exports. The [reference](../language/REFERENCE.md) explains how to write a spec with them, " +
      "and your editor shows the whole comment of each.",
    "## Exports of dscheck",
    table(
      ["export", "meaning"],
      values.map((one) => [nameOf(one), prose(one.comment.split(/(?<=\.)\s/)[0])]),
    ),
    "## Types of dscheck",
    `${types.map(({ name }) => code(name)).join(", ")}.`,
    "## Exports of the packaged specs",
    'Import a file by its path in the package, such as `"dscheck/specs/raft/define.ts"`. ' +
      "The [specs that you can run](../../specs/README.md) also keep their default exports and their parameters. " +
      "**All other files and exports in `specs` are internal**, and a release may change them. Copy what you need from them.",
    table(
      ["file", "exports"],
      files.map((file) => [`[${code(file)}](../../${file})`, sortedIn(file).map(nameOf).join(", ")]),
    ),
  ];
}

/**
 * @param {Export} exported
 * @returns {string}
 */
function nameOf({ name, isValue }) {
  return code(isValue ? name : `type ${name}`);
}
