// @ts-check
/**
 * Writes src/tla/library/module-facts.ts from the texts of the built-in modules. Of each module the first file that is found counts.
 *
 *   npm run build && node test/tla/module-facts.js TLC/tla2sany/StandardModules CommunityModules/modules tlapm/library apalache/src/tla && npm run format
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const built = (/** @type {string} */ path) =>
  import(new URL(`../../dist/tla/${path}.js`, import.meta.url).href);
/** @type {typeof import("../../src/tla/library/index.ts")} */
const { LIBRARY } = await built("library/index");
/** @type {typeof import("../../src/tla/syntax/parser.ts")} */
const { parseModule } = await built("syntax/parser");
/** @type {typeof import("../../src/tla/string-order.ts")} */
const { readingOf } = await built("string-order");

/** The operators of TLC's own modules for which it has no Java. */
const BY_TEXT = ["SubBag", "AssertEq"];

/** @param {string} name */
function read(name) {
  const file = process.argv
    .slice(2)
    .map((directory) => join(directory, name))
    .find(existsSync);
  return file === undefined ? null : { file, text: readFileSync(file, "utf8") };
}

/** @type {(node: unknown) => string[]} */
const namesIn = (node) =>
  typeof node !== "object" || node === null
    ? []
    : [
        ...("name" in node && "args" in node ? [String(node.name)] : []),
        ...Object.values(node).flatMap(namesIn),
      ];

const names = new Set(LIBRARY.keys());
const files = [];
for (const name of names) {
  const source = read(`${name}.tla`);
  if (source === null) throw new Error(`${name}.tla is in none of the directories`);
  const file = parseModule(source);
  files.push(file);
  for (const other of file.imports) names.add(other.name);
}

const definitions = files
  .filter(({ module }) => LIBRARY.get(module.name)?.operators)
  .flatMap(({ module }) =>
    module.units.flatMap((unit) => (unit.kind === "definition" ? [{ ...unit, module: module.name }] : [])),
  );
/** @type {Record<string, string>} */
const uses = {};
for (const { module, name, parameters, body } of definitions) {
  const isInJava =
    LIBRARY.get(module)?.isStandard || module === "TLCExt"
      ? !BY_TEXT.includes(name)
      : // Java replaces no definition of a function, such as factorial.
        parameters.length > 0 &&
        read(`tlc2/overrides/${module}.java`)?.text.includes(`identifier = "${name}"`);
  const used = namesIn(body).filter(
    (one) =>
      definitions.some((other) => other.name === one) && !parameters.some((other) => other.name === one),
  );
  if (!isInJava && used.length > 0)
    uses[name] = [...new Set([...(uses[name]?.split(" ") ?? []), ...used])].join(" ");
}

const readings = files.map((file) => {
  const { extended, imports, words, strings } = readingOf(file);
  return [
    file.module.name,
    [extended.join(" "), imports.join(" "), words.join(" "), JSON.stringify(strings)],
  ];
});

writeFileSync(
  new URL("../../src/tla/library/module-facts.ts", import.meta.url),
  `/** These tables list the names and strings in TLC's texts of the built-in modules. test/tla/module-facts.js writes them. */

/** For each operator that TLC computes by its text: the operators that the text names. */
export const USES: ReadonlyMap<string, string> = new Map(Object.entries(${JSON.stringify(uses)}));

/** For each module: see Reading in string-order.ts. The strings are in JSON. */
export const READINGS: Readonly<Record<string, readonly [extended: string, imports: string, words: string, strings: string]>> = ${JSON.stringify(Object.fromEntries(readings))};
`,
);
