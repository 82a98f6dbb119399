/**
 * Bundles a TLA+ spec as a JavaScript module that every worker thread can import. The module contains the text of all
 * TLA+ modules and of the configuration, so its hash covers them. File paths depend on the machine, so they go into a
 * second module, together with `--message-fields`, which affects no search.
 */
import { basename, dirname, extname, join, parse } from "node:path";
import { EXIT, UserError, wrongOption } from "../../base/errors.ts";
import { writeScratch } from "../../base/files/scratch.ts";
import { displayPath } from "../../base/os/paths.ts";
import { statOf } from "../../base/os/stat.ts";
import { disposableDirectory } from "../../base/os/temporary-directory.ts";
import {
  collectModules,
  configWithin,
  environmentNames,
  possiblePaths,
  type SourceText,
} from "../../tla/sources.ts";
import { modelOfLaunch } from "../../tla/toolbox/launch.ts";
import { placedError } from "../errors/error-data.ts";
import { foundFiles, isTla, type TlaFiles } from "../options/tla-files.ts";
import { type Bundle, openBundle } from "./bundle.ts";
import type { BundledFiles } from "./compile.ts";
import { inputText } from "./encoding.ts";

const SPEC_URL = new URL("../../../dist/tla/spec.js", import.meta.url).href;
const DATA_URL = new URL("../../../dist/check/load/data-files.js", import.meta.url).href;

export function bundleTla(path: string, files: TlaFiles): Bundle {
  const sources = sourcesOf(path, files, new Set());
  const paths = sources.map(({ file }) => file);
  const directory = disposableDirectory("dscheck");
  const file = join(directory.path, "spec.mjs");
  // A thread loads this module once for all its jobs, so it must hold no state.
  writeScratch(
    join(directory.path, "places.mjs"),
    `import { filesOfBundle } from ${JSON.stringify(DATA_URL)};
import { specOfTla as specOf } from ${JSON.stringify(SPEC_URL)};
export const specOfTla = (sources) => specOf({ ...sources, files: sources.files(), messageFields: ${JSON.stringify(files.messageFields)} });
export const files = ${JSON.stringify(sources.map(({ file, lines }) => ({ file, lines })))};
export const data = () => filesOfBundle(${JSON.stringify(file)}, ${JSON.stringify(path)});\n`,
  );
  // Encode as Base64, or `environmentHashes` would take every word of the spec for an environment variable's name.
  const texts = sources.map(({ text }) => Buffer.from(text).toString("base64"));
  const lines = [
    'import { data, files, specOfTla } from "./places.mjs";',
    `const texts = ${JSON.stringify(texts)};`,
    'const [config, ...modules] = texts.map((text, at) => ({ ...files[at], text: Buffer.from(text, "base64").toString() }));',
    `const environment = new Map(${JSON.stringify(environmentNames(sources.slice(1)))}.map((name) => [name, process.env[name]]));`,
    "export default specOfTla({ modules, config, environment, files: data });",
  ];
  writeScratch(file, lines.join("\n"));
  writeScratch(`${file}.map`, JSON.stringify({ version: 3, sources: [], names: [], mappings: "" }));
  const inputs = [...new Set(paths)].sort();
  return openBundle({ file, inputs, readers: [], links: [] }, directory);
}

/** Returns the files that loading the spec reads or looks for. */
export function filesOfTla(path: string, files: TlaFiles): BundledFiles {
  const sought = new Set<string>();
  try {
    sourcesOf(path, files, sought);
    return { files: [...sought], complete: true };
  } catch {
    // The error is reported later, when the spec is bundled for a run.
    return { files: [...sought], complete: false };
  }
}

/** Returns the strings with which the spec may open data files. */
export function possiblePathsInTla(path: string, files: TlaFiles): string[] {
  const [config, ...modules] = sourcesOf(path, files, new Set());
  return possiblePaths(config, modules);
}

/** Returns the configuration, the root module, and the other modules. */
function sourcesOf(path: string, files: TlaFiles, sought: Set<string>): SourceText[] {
  const { config = path.replace(/\.tla$/i, ".cfg"), library = [] } = foundFiles(path, files);
  for (const directory of library)
    if (statOf(directory)?.isDirectory() !== true)
      throw wrongOption(`--library ${displayPath(directory)}: there is no such directory`);
  const read = (file: string): SourceText | null => {
    sought.add(file);
    if (statOf(file)?.isFile() !== true) return null;
    const compiled = file.replace(/\.tla$/, ".class");
    if (compiled !== file && statOf(compiled)?.isFile() === true)
      throw new UserError(
        EXIT.spec,
        `${displayPath(compiled)}: Java overrides are not supported; move this file elsewhere to use the TLA+ definitions in ${basename(file)}`,
      );
    return { file, text: inputText(file) };
  };
  const [root, given] = [read(path), read(config)];
  if (root === null) throw new UserError(EXIT.spec, `${displayPath(path)}: there is no such file`);
  const configuration =
    given === null ? (files.config === undefined ? configWithin(root) : null) : configIn(given);
  if (configuration === null)
    throw files.config === undefined
      ? new UserError(
          EXIT.spec,
          `${displayPath(path)}: there is no ${basename(config)} in the same directory; ${remedyFor(path)}`,
        )
      : wrongOption(`--config ${files.config}: there is no such file`);
  const moduleNamed = (name: string): SourceText | null =>
    [dirname(path), ...library].reduce<SourceText | null>(
      (found, directory) => found ?? read(join(directory, `${name}.tla`)),
      null,
    );
  try {
    if (extname(config) !== ".launch") return [configuration, ...collectModules(root, moduleNamed)];
    const model = modelOfLaunch(configuration, parse(path).name);
    return [model.config, ...collectModules(model.module, moduleNamed)];
  } catch (error) {
    throw placedError(error) ?? error;
  }
}

function configIn(given: SourceText): SourceText {
  const found = isTla(given.file) ? configWithin(given) : given;
  if (found !== null) return found;
  const header = `---- CONFIG ${parse(given.file).name} ----`;
  throw new UserError(
    EXIT.spec,
    `${displayPath(given.file)}: contains no configuration; add one below the module, between the lines ${header} and ====`,
  );
}

/** Returns the advice for a missing .cfg. Often the user should check MCRaft.tla, which has one, and not Raft.tla. */
function remedyFor(path: string): string {
  const model = join(dirname(path), `MC${basename(path)}`);
  const check = statOf(model) === undefined ? "" : `check ${displayPath(model)} instead, `;
  return `${check}pass a configuration file with --config, or create one that starts with "SPECIFICATION Spec"`;
}
