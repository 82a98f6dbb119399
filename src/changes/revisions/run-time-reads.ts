/** Guesses whether a spec or a configuration reads files while it runs. No bundle lists such files. */
import { bundleSpec } from "../../check/load/bundle-spec.ts";
import { inputText } from "../../check/load/encoding.ts";
import { isTla, type TlaFiles } from "../../check/options/tla-files.ts";
import { tokensOf } from "../../sanitizer/lint/syntax.ts";

/** Whether a source file may use data files of TLA+, or a driver. Any use of a name counts, as in `m["implementation"]`. */
export function mayReadData(file: string): boolean {
  const text = inputText(file);
  if (isTla(file)) return /Deserialize|CSVRe/.test(text);
  return text.includes("implementation") && tokensOf(text).some(({ value }) => value === "implementation");
}

/** A program that cannot be bundled never runs. The caller gets that error when it loads the program. */
export async function mayReadFiles(path: string, files: TlaFiles): Promise<boolean> {
  using bundled = await bundleSpec(path, files).catch(() => null);
  return bundled !== null && (bundled.readers.length > 0 || bundled.inputs.some(mayReadData));
}
