/** Generates the entry module of a check with `--refines`. It combines the spec, the abstract spec and the map. */

import { wrongOption } from "../../base/errors.ts";
import { documentPath } from "../../base/os/documents.ts";
import { displayPath } from "../../base/os/paths.ts";
import { refuseConflicts } from "../options/combinations/refuse.ts";
import { foundFiles, isTla, type TlaFiles } from "../options/tla-files.ts";
import { ABSTRACT } from "./metafile.ts";
import { specPath } from "./spec-path.ts";

/** This relative path reaches the built file from src/ and from dist/. */
export const REFINING_URL = new URL("../../../dist/check/refinement/refining-spec.js", import.meta.url).href;

/** Returns the text of the module; null if `files` ask for no refinement. */
export function refinementEntry(path: string, files: TlaFiles): string | null {
  const { refines, map } = foundFiles(path, files);
  if (refines === undefined && map === undefined) return null;
  if (refines === undefined || map === undefined)
    throw wrongOption(
      `refinement needs both --refines SPEC and --map FILE; see ${documentPath("language/REFINEMENT.md")}`,
    );
  const paths = [path, refines, map].map((file) => specPath(file));
  const inTla = paths.find(isTla);
  if (inTla !== undefined)
    refuseConflicts({ refines: { label: "--refines" }, tla: { label: displayPath(inTla) } });
  return [
    ...paths.map(
      (file, at) => `import * as file${at} from ${JSON.stringify(at === 1 ? file + ABSTRACT : file)};`,
    ),
    `import { refiningSpec } from ${JSON.stringify(REFINING_URL)};`,
    "export default refiningSpec(file0.default, file1.default, file2.default);",
  ].join("\n");
}
