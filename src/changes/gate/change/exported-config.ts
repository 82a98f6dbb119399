/**
 * Tests whether the default export of a script is a configuration. Only running the script shows that. But a
 * script may do anything, so dscheck runs none whose code rules a configuration out.
 */
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { orElse, UserError } from "../../../base/errors.ts";
import { interrupted } from "../../../base/os/interrupt.ts";
import { bundledFiles } from "../../../check/load/bundle-spec.ts";
import { isScript } from "../../../check/load/spec-path.ts";
import { SpecThread } from "../../../check/load/spec-thread.ts";
import { tokensOf } from "../../../sanitizer/lint/syntax.ts";

/** This limit ends a script that never finishes loading. */
const SECONDS_MAX = 60;

/** Recognizes `export default`, `default` in a list of names, and the `exports` of CommonJS. */
export function mayExportDefault(file: string): boolean {
  if (!isScript(file)) return false;
  const tokens = tokensOf(textOf(file));
  return tokens.some(({ label, value }, at) => {
    if (label !== "default") return label === "name" && value === "exports";
    return tokens[at - 1]?.label === "export" || [",", "}"].includes(tokens[at + 1]?.label);
  });
}

/** A script that may be a configuration and fails to load counts as one. `running` is that of this run. */
export async function exportsConfig(file: string, running: string): Promise<boolean> {
  const { files, complete } = await bundledFiles(file);
  const uses = (word: string): boolean => files.some((one) => hasToken(textOf(one), word));
  // The call may be in an import that is missing. Then the name is the only evidence.
  if (!uses("defineConfig") || !uses("dscheck")) return !complete && basename(file) === basename(running);
  const thread = new SpecThread<typeof import("./config-thread.ts")>(
    new URL("./config-thread.js", import.meta.url),
  );
  try {
    return await thread.callInTime({ secondsMax: SECONDS_MAX }, "isDefaultExportConfig", file);
  } catch (error) {
    if (error instanceof UserError && !interrupted.aborted) return true;
    throw error;
  }
}

function hasToken(text: string, word: string): boolean {
  return text.includes(word) && tokensOf(text).some(({ value }) => value === word);
}

/** The bundler also lists the files that it has looked for in vain. */
function textOf(file: string): string {
  return orElse(() => readFileSync(file, "utf8"), "");
}
