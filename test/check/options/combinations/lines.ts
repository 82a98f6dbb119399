/** Builds the command line that combines a mode with another feature. */
import { join } from "node:path";
import type { Option, RunMode } from "../../../../src/check/options/combinations/features.ts";
import { DIRECTORY, TYPESCRIPT } from "./models.ts";

/** A check of a configuration has no command line. */
export type CommandMode = Exclude<RunMode, "ci">;

export const inDirectory = (name: string): string => join(DIRECTORY, name);

export const WORDS: Readonly<Record<CommandMode | Option, readonly string[]>> = {
  check: [],
  checkpoint: ["--checkpoint", inDirectory("saved")],
  disk: ["--disk", inDirectory("saved")],
  simulate: ["--simulate"],
  skipIdle: ["--skip-idle"],
  reduce: ["--reduce"],
  dumpGraph: ["--dump-graph", inDirectory("graph.dot")],
  minimalFaults: ["--minimal-faults", "--faults", "breaks=1"],
  watch: ["--watch"],
  tlc: [],
  tlcDump: ["-dump", inDirectory("states")],
  tlcSimulate: ["-simulate", "num=3"],
  spark: ["--master", "local", "--storage", "file:/stored"],
  nodes: ["--nodes", "2"],
  set: ["--set", "Top=5"],
  faults: ["--faults", "breaks=1"],
  oneModel: ["--one-model"],
  config: ["--config", inDirectory("Full.cfg")],
  library: ["--library", DIRECTORY],
  messageFields: ["--message-fields", "none"],
  refines: ["--refines", TYPESCRIPT, "--map", TYPESCRIPT],
  map: ["--refines", TYPESCRIPT, "--map", TYPESCRIPT],
  trustView: ["--trust-view"],
  trustSymmetry: ["--trust-symmetry"],
  properties: ["--property", "Safe"],
  skipProperties: ["--skip-property", "Unbroken"],
  only: ["--only", "temporal"],
  symmetry: ["--no-symmetry"],
  deadlock: ["--no-deadlock"],
  seed: ["--seed", "7"],
  vary: ["--vary"],
  requireProgress: ["--require-progress"],
  known: ["--known", "Safe"],
  walks: ["--walks", "2", "--report", `itf=${inDirectory("trace.itf.json")}`],
  repeat: ["--repeat", "s4321"],
  continue: ["--continue"],
  audit: ["--audit", "full"],
  split: ["--no-split"],
  maxDepth: ["--max-depth", "7"],
  maxStates: ["--max-states", "77"],
  maxSeconds: ["--max-seconds", "77"],
  maxMemory: ["--max-memory", "777MiB"],
  expect: ["--expect", "violated"],
  types: ["--types", "note"],
  strict: ["--strict"],
  allowNotes: ["--allow-note", "spec"],
  workers: ["--workers", "7"],
  checkpointMinutes: ["--checkpoint-minutes", "7"],
  // The parser does not know this flag; commands.ts sets it as `dscheck resume` does.
  resume: ["--resume"],
  fullStates: ["--full-states"],
  format: ["--format", "json"],
  report: ["--report", "junit=-"],
  verbose: ["--verbose"],
  coverage: ["--coverage"],
  quiet: ["--quiet"],
};

type Worded = keyof typeof WORDS;

export function isWorded(name: string): name is Worded {
  return Object.hasOwn(WORDS, name);
}

/** Adds the mode that an option needs, unless the features already have it. */
function withNeeded(features: readonly Worded[]): Worded[] {
  const has = (...names: Worded[]): boolean => names.some((name) => features.includes(name));
  if (has("vary", "requireProgress", "known", "walks", "repeat") && !has("simulate"))
    return [...features, "simulate"];
  if (has("checkpointMinutes", "resume") && !has("checkpoint", "disk")) return [...features, "checkpoint"];
  return [...features];
}

export function lineOf(spec: string, ...features: Worded[]): string[] {
  const isTlc = features.some((name) => name.startsWith("tlc"));
  const command = features.includes("spark") ? "spark" : isTlc ? "tlc" : "check";
  const words = withNeeded(features).flatMap((name) => {
    if (name === "resume" && command === "tlc") return ["-recover", inDirectory("saved")];
    if (name === "checkpoint" && command === "tlc" && features.includes("resume")) return [];
    // --minimal-faults brings its own faults.
    return name === "faults" && features.includes("minimalFaults") ? [] : WORDS[name];
  });
  return [command, spec, ...words];
}
