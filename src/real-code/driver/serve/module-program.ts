/** The driver process for a module that exports a driver function. It compiles the module as it would a spec's import. */
import { existsSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { pathToFileURL } from "node:url";
import { replaceFile } from "../../../base/files/scratch.ts";
import { displayPath } from "../../../base/os/paths.ts";
import { useTemporaryRoot } from "../../../base/os/temporary-directory.ts";
import { messageOf, RuleError } from "../../../spec/errors.ts";
import type { AsyncDriver } from "../../../spec/model/implementation.ts";
import { installClock } from "./clock.ts";
import { serveLoaded } from "./serve.ts";

const [path, compiled] = process.argv.splice(2);

function noDriver(): RuleError {
  const file = displayPath(path);
  return new RuleError(
    `${file} exports no driver function; export one as "driver" or as the default. If the file is a program, give the command "node ${file}"`,
  );
}

async function compile(): Promise<void> {
  useTemporaryRoot(dirname(compiled));
  const { bundle } = await import("../../../check/load/bundle.ts");
  using bundled = await bundle(path);
  const { file } = bundled;
  // The import of a program would not return, because the program reads the commands itself.
  if (!/^export (\{|default )/m.test(readFileSync(file, "utf8"))) throw noDriver();
  // Another process may have been faster, and may be reading its result.
  if (!existsSync(compiled)) replaceFile(file, compiled);
}

async function load(): Promise<AsyncDriver> {
  if (!existsSync(compiled)) await compile();
  // A library may keep `setTimeout` in a variable while it loads.
  installClock();
  const exported = await import(pathToFileURL(compiled).href).catch((error) => {
    throw new RuleError(`${displayPath(path)} threw an error while loading: ${messageOf(error)}`);
  });
  // The default export of a CommonJS module is its `module.exports`.
  const driver = exported.driver ?? exported.default?.driver ?? exported.default;
  if (typeof driver !== "function") throw noDriver();
  return driver;
}

serveLoaded(load);
