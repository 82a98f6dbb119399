/** `-dump` and `-dumpTrace`: which files are asked for, and writing them after the check. */
import { mkdirSync } from "node:fs";
import { dirname, parse } from "node:path";
import { EXIT, UserError } from "../../check/errors.ts";
import type { FinishedRun } from "../../check/in-this-process.ts";
import { interruptible } from "../../check/interrupt.ts";
import { SpecThread } from "../../check/load/spec-thread.ts";
import { isSameFile, statOf } from "../../check/load/stat.ts";
import { tlcModule, tlcTrace } from "../../report/formats/tlc-trace.ts";
import { isComplete } from "../../report/run-info.ts";
import type { Arguments } from "../arguments.ts";
import { writeReport } from "../check/report-files.ts";
import { type TlcRun, wrongFlag } from "./flags.ts";
import type { StateDump } from "./state-dump.ts";

export interface Dumps {
  readonly states: StateDump | null;
  readonly traces: readonly { readonly format: string; readonly file: string }[];
}

/** Throws a UserError now for what could not be written after the search. */
export function dumpsOf({ given, words: [spec] }: TlcRun): Dumps {
  const placed = (file: string): string => prepared(file, spec!);
  const pairs = given.get("-dumptrace") ?? [];
  const traces = pairs.flatMap((format, at) => {
    if (at % 2 === 1) return [];
    if (!/^(json|tla)$/i.test(format))
      throw wrongFlag(`-dumpTrace ${format} is not supported; use json or tla`);
    return [{ format: format.toLowerCase(), file: placed(pairs[at + 1]!) }];
  });
  const [name, format] = given.get("-dump")?.toReversed() ?? [];
  if (name === undefined) return { states: null, traces };
  if (given.has("-simulate"))
    throw wrongFlag("-dump is not supported with -simulate; use -simulate num=N,file=PREFIX");
  const dot = format?.toLowerCase().split(",") ?? null;
  const other = [...(dot ?? []), ...(/^\$\{metadir\}/.exec(name) ?? [])].find(
    (word) => !/^(dot|actionlabels|colorize|constrained|strict)$/.test(word),
  );
  if (other !== undefined) throw wrongFlag(`-dump with ${other} is not supported; remove it`);
  const suffix = dot === null ? ".dump" : ".dot";
  return { states: { file: placed(name.endsWith(suffix) ? name : name + suffix), dot }, traces };
}

/** Makes the directory of a file, as TLC does. */
export function prepared(file: string, spec: string): string {
  if (isSameFile(file, spec) || statOf(file)?.isDirectory() === true)
    throw wrongFlag(`${file} is the spec or a directory, and cannot be written; name another file`);
  try {
    mkdirSync(dirname(file), { recursive: true });
    return file;
  } catch (error) {
    throw new UserError(EXIT.system, `cannot write ${file}: ${(error as Error).message}`);
  }
}

export async function writeDumps(
  { states, traces }: Dumps,
  given: Arguments,
  { run, result }: FinishedRun,
): Promise<void> {
  const [first] = result.violations;
  for (const { format, file } of traces) {
    const text =
      first && (format === "json" ? tlcTrace(run, first) : tlcModule(parse(file).name, run, first));
    writeReport(`-dumpTrace ${format}`, { file, text: text ?? null });
  }
  if (states === null || result.failure !== null) return;
  interruptible();
  const thread = new SpecThread<typeof import("./state-dump.ts")>(
    new URL("./state-dump.js", import.meta.url),
  );
  const searched = {
    depthMax:
      isComplete(result) || (result.states.queued === 0 && first?.kind === "temporal")
        ? null
        : result.states.depth,
    isSymmetric: result.symmetry.length > 0,
  };
  await thread.callOnce("dumpStates", given, states, searched);
}
