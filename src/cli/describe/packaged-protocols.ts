/** Adds the facts about the packaged Raft and Zab that their models do not declare. */
import { readdirSync, realpathSync } from "node:fs";
import { relative } from "node:path";
import { wrongOption } from "../../base/errors.ts";
import { inSpecs, isPackaged } from "../../base/os/packaged.ts";
import { slashed } from "../../base/os/paths.ts";
import type { LoadedFile } from "../../check/load/load-spec.ts";
import type { VariantRule } from "./variant-rules.ts";

const RAFT_RULES = "raft/protocol.ts";
const ZAB_FILES = ["zab/protocol.ts", "zab/change.ts"];

/**
 * These texts follow the `meaning` of a parameter. A string in the spec itself is code: an edit of it invalidates the recorded
 * tests of the shortcuts, and the stored searches.
 */
const CAVEATS = [
  { file: "zab.ts", parameter: "split", text: "with true, the unchanged spec violates NoSurprise by design" },
];

/** Returns the packaged files that a spec imports, as paths within specs/. */
export function packagedInputs({ bundle }: LoadedFile): string[] {
  return bundle.inputs
    .filter(isPackaged)
    .map((file) => slashed(relative(realpathSync(inSpecs(".")), realpathSync(file))));
}

export function caveatsOf(name: string, inputs: readonly string[]): string[] {
  return CAVEATS.filter(({ file, parameter }) => parameter === name && inputs.includes(file)).map(
    ({ text }) => text,
  );
}

/** A variant can add any module, so the list has them all. */
function raftFiles(): string[] {
  const modules = readdirSync(inSpecs("raft/modules"))
    .filter((name) => name.endsWith(".ts"))
    .sort();
  return [RAFT_RULES, ...modules.map((name) => `raft/modules/${name}`), "raft/feature.ts"];
}

/** Throws a UserError if the spec has no rules. */
export async function rulesOf(loaded: LoadedFile): Promise<VariantRule[]> {
  const inputs = packagedInputs(loaded);
  const files = [
    ...(inputs.includes(RAFT_RULES) ? raftFiles() : []),
    ...(inputs.includes(ZAB_FILES[0]) ? ZAB_FILES : []),
  ];
  if (files.length === 0)
    throw wrongOption(
      `--rules has no effect: ${loaded.file} is not built on the packaged Raft or Zab; give a variant, specs/raft.ts or specs/zab.ts`,
    );
  // The parser is slow to load.
  const { rulesIn } = await import("./variant-rules.ts");
  return files.flatMap(rulesIn);
}
