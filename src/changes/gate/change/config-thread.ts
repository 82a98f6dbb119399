/** The thread program that runs a script, to see whether it is a configuration. */
import { loadDefaultExport } from "../../../check/load/load-spec.ts";
import { mute } from "../../../sanitizer/patches/spec-console.ts";
import { Config } from "../config.ts";

export async function isDefaultExportConfig(file: string): Promise<boolean> {
  mute(true);
  return (await loadDefaultExport(file)) instanceof Config;
}
