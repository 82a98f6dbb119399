/** Maps the stack of a throw from the bundle to the spec's source files. */
import { readFileSync } from "node:fs";
import { orElse } from "../../base/errors.ts";
import { displayPath } from "../../base/os/paths.ts";
import type { StackFrame } from "../../engine/step/trace.ts";
import type { Bundle } from "../load/bundle.ts";

/** Adds the text of each line. Drops the frames that have no source, such as those of generated code. */
export function stackInSource(stack: readonly StackFrame[], bundle: Bundle): StackFrame[] {
  const linesByFile = new Map<string, readonly string[]>();
  return stack.flatMap((frame) => {
    if (frame.text !== undefined) return frame;
    const { file, line, column } = bundle.locate(frame);
    if (file === frame.file) return [];
    // The user may have removed the file during the search.
    const lines = linesByFile.getOrInsertComputed(file, () =>
      orElse(() => readFileSync(file, "utf8").split("\n"), []),
    );
    return { file: displayPath(file), line, column, text: lines[line - 1]?.trim() ?? "" };
  });
}
