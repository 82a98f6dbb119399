/**
 * No accepted option is ignored. For each cell that works, the option must arrive at the function that searches, or
 * change the output or the exit code of a real search. Other tests show what a search does with each option.
 */
import { rmSync } from "node:fs";
import { createRequire } from "node:module";
import { afterAll, expect, test } from "vitest";
import { EXIT, UserError } from "../../../../src/base/errors.ts";
import { CHECK_FIELDS, optionsOf } from "../../../../src/changes/gate/recorded-check.ts";
import type { Option } from "../../../../src/check/options/combinations/features.ts";
import { accepts } from "../../../../src/check/options/combinations/refuse.ts";
import { FEATURE_ROWS } from "../../../../src/check/options/option-table.ts";
import type { CheckedOptions } from "../../../../src/check/options/options.ts";
import type { CheckRequest } from "../../../../src/check/prepare/prepare.ts";
import type { FinishedRun } from "../../../../src/check/run/in-this-process.ts";
import type { SearchOptions } from "../../../../src/search/options.ts";
import { selectedAmong } from "../../../../src/spec/selection.ts";
import { COMMAND_MODES, cellsOf, isAccepted } from "./cells.ts";
import { type Ran, run } from "./commands.ts";
import { type CommandMode, isWorded, lineOf } from "./lines.ts";
import { DIRECTORY, PLAIN_TLA, TLA, TYPESCRIPT } from "./models.ts";

// Worker threads need the built package.
const { checkHere } = createRequire(import.meta.url)(
  "../../../../dist/check/run/in-this-process.js",
) as typeof import("../../../../src/check/run/in-this-process.ts");

afterAll(() => rmSync(DIRECTORY, { recursive: true }));

/** The arguments of a run's first search: its own options, and those with which its worker loads the spec. */
interface Started {
  readonly search: SearchOptions;
  readonly options: CheckedOptions;
}

type Evidence =
  | { readonly inSearch: (started: Started) => boolean }
  /** `given` are more words for both runs. */
  | { readonly inOutput: (ran: Ran) => boolean; readonly given?: readonly string[] };

const hasParameter = (name: string): Evidence => ({
  inSearch: ({ options }) => options.parameters.some((parameter) => parameter.name === name),
});
const hasFile = (name: keyof CheckedOptions["files"]): Evidence => ({
  inSearch: ({ options }) => options.files[name] !== undefined,
});
const mentions = (text: string): Evidence => ({
  inSearch: ({ search }) => JSON.stringify(search).includes(text),
});
const prints = (pattern: RegExp): Evidence => ({ inOutput: ({ output }) => pattern.test(output) });

const INVARIANTS = ["Unbroken", "Safe"].map((name) => ({ name, kind: "invariant" }) as const);
const selects = (...names: string[]): Evidence => ({
  inSearch: ({ search }) =>
    selectedAmong(INVARIANTS, search.properties)
      .map(({ name }) => name)
      .join() === names.join(),
});

/** Each test must be true with its feature, and false without it. */
const EVIDENCE: Readonly<Record<Option | Exclude<CommandMode, "check" | "tlc" | "spark">, Evidence>> = {
  checkpoint: { inSearch: ({ search }) => search.checkpoint?.isDisk === false },
  disk: { inSearch: ({ search }) => search.checkpoint?.isDisk === true },
  simulate: { inSearch: ({ options }) => options.seed !== null },
  skipIdle: { inSearch: ({ search }) => search.plan.skipsIdle === true },
  reduce: { inSearch: ({ search }) => search.plan.method === "reduce" },
  dumpGraph: { inOutput: ({ isGraphDrawn }) => isGraphDrawn },
  minimalFaults: prints(/combinations of faults/),
  watch: prints(/Watching/),
  tlcDump: mentions("states.dump"),
  tlcSimulate: mentions('"count":3'),
  nodes: hasParameter("nodes"),
  set: hasParameter("Top"),
  faults: hasParameter("breaks"),
  oneModel: { inSearch: ({ options }) => options.given.oneModel === true },
  config: hasFile("config"),
  library: hasFile("library"),
  messageFields: { inSearch: ({ options }) => options.files.messageFields === "none" },
  refines: hasFile("refines"),
  map: hasFile("map"),
  trustView: { inSearch: ({ search }) => search.trustsView === true },
  trustSymmetry: { inSearch: ({ search }) => search.trustsSymmetry === true },
  properties: selects("Safe"),
  skipProperties: selects("Safe"),
  only: selects(),
  symmetry: { inSearch: ({ search }) => !search.plan.symmetry },
  deadlock: { inSearch: ({ search }) => !search.deadlock },
  seed: { inSearch: ({ options }) => Number(options.seed ?? options.given.seed) === 7 },
  vary: { inSearch: ({ options }) => options.varies === true },
  requireProgress: { inSearch: ({ options }) => options.requiresProgress === true },
  known: { inSearch: ({ options }) => options.known?.join() === "Safe" },
  walks: prints(/wrote .*trace-walk-N/),
  repeat: mentions('"width":4321'),
  continue: { inSearch: ({ search }) => search.keepGoing },
  audit: { inSearch: ({ search }) => search.audit === "full" },
  split: { inSearch: ({ search }) => search.split === false },
  maxDepth: { inSearch: ({ search }) => search.depthMax === 7 },
  maxStates: { inSearch: ({ search }) => search.statesMax === 77 },
  // Searches that share the limit get the time that is left.
  maxSeconds: {
    inSearch: ({ search: { secondsMax } }) => secondsMax !== null && secondsMax > 60 && secondsMax <= 77,
  },
  maxMemory: { inSearch: ({ search }) => search.memoryBytesMax === 777 * 2 ** 20 },
  workers: { inSearch: ({ search }) => search.workers === 7 },
  checkpointMinutes: { inSearch: ({ search }) => search.checkpoint?.everySeconds === 7 * 60 },
  resume: { inOutput: ({ error }) => error?.includes("there is no checkpoint") === true },
  expect: { inOutput: ({ exitCode }) => exitCode === EXIT.ok, given: ["--allow-note", "spec:planted"] },
  types: { inOutput: ({ areTypesChecked }) => areTypesChecked },
  strict: { inSearch: ({ options }) => options.notePolicy?.isStrict === true },
  allowNotes: { inOutput: ({ output }) => !output.includes("spec:planted") },
  fullStates: prints(/the whole state:/),
  format: prints(/^\{\n {2}"dscheck"/m),
  report: prints(/<testsuites/),
  // Only the full report has its verdict before the counts.
  verbose: prints(/^(States|Sets) .*(stored\s+exactly|none\s+stored)/ms),
  coverage: prints(/^Actions$/m),
  quiet: { inOutput: ({ output }) => !/untouched/.test(output) },
};

/** The options that ask for what the mode does anyway. */
const IMPLIED = ["skipIdle deadlock", "reduce deadlock", "minimalFaults continue", "minimalFaults faults"];

/** Returns the arguments with which a command line starts its first search. */
async function startedBy(line: readonly string[]): Promise<Started> {
  let started: Started | undefined;
  const { error, output } = await run(line, async (path, options, hooks) => {
    await checkHere(path, options, hooks, async (spec, search) => {
      started ??= { search, options: ((await spec.ask) as CheckRequest).options };
      throw new Error("stop");
    }).catch((thrown) => (started === undefined ? Promise.reject(thrown) : undefined));
    throw new UserError(EXIT.stopped, "the test takes no step");
  });
  if (started === undefined) throw new Error(`${line.join(" ")} started no search: ${error ?? output}`);
  return started;
}

const searches = new Map<string, Promise<FinishedRun>>();

/** Runs a command line with real searches, and plants a note in each. Lines that differ only in their output share them. */
function finishedBy(line: readonly string[]): Promise<Ran> {
  return run(line, async (path, given, hooks) => {
    // The limit applies to this whole process, which outgrows the default of dscheck spark.
    const options = { ...given, search: { ...given.search, memoryBytesMax: 4 * 2 ** 30 } };
    const { search, parameters, seed, expect, fullStates } = options;
    const key = JSON.stringify([path, search, parameters, seed, expect, fullStates]);
    if (!searches.has(key)) searches.set(key, checkHere(path, options, hooks));
    const finished = await searches.get(key)!;
    const notes = [{ kind: "spec", name: "planted", message: "a suspicion", location: null }];
    return { ...finished, run: { ...finished.run, notes } };
  });
}

const OF_TLA = ["config", "library", "messageFields", "trustView", "trustSymmetry"];

async function isShown(
  evidence: Evidence,
  mode: CommandMode,
  feature: keyof typeof EVIDENCE,
): Promise<boolean[]> {
  const isTlc = mode.startsWith("tlc");
  const shown: boolean[] = [];
  for (const features of [[mode], [mode, feature]] as const) {
    if ("inSearch" in evidence) {
      const spec = isTlc || OF_TLA.includes(feature) ? TLA : TYPESCRIPT;
      shown.push(evidence.inSearch(await startedBy(lineOf(spec, ...features))));
    } else {
      const line = lineOf(isTlc ? PLAIN_TLA : TYPESCRIPT, ...features);
      const seed = mode === "tlcSimulate" ? ["-seed", "1"] : [];
      shown.push(evidence.inOutput(await finishedBy([...line, ...seed, ...(evidence.given ?? [])])));
    }
  }
  return shown;
}

test.each(COMMAND_MODES)("each feature that %s accepts has an effect", { tags: "costly" }, async (mode) => {
  const ignored: string[] = [];
  for (const [feature, cell] of cellsOf(mode)) {
    if (!isAccepted(cell) || !isWorded(feature) || IMPLIED.includes(`${mode} ${feature}`)) continue;
    if (mode === "minimalFaults" && feature === "quiet") continue;
    if (feature === "check" || feature === "tlc" || feature === "spark") continue;
    const [without, withIt] = await isShown(EVIDENCE[feature], mode, feature);
    if (without || !withIt) ignored.push(`${feature} (without: ${without}, with: ${withIt})`);
  }
  expect(ignored).toEqual([]);
});

test("--quiet hides the progress of --minimal-faults, which only a terminal gets", async () => {
  const { isTTY } = process.stderr;
  process.stderr.isTTY = true;
  try {
    expect((await finishedBy(lineOf(TYPESCRIPT, "minimalFaults"))).output).toContain("\r");
    expect((await finishedBy(lineOf(TYPESCRIPT, "minimalFaults", "quiet"))).output).not.toContain("\r");
  } finally {
    process.stderr.isTTY = isTTY;
  }
});

test("each option that the row of ci accepts is a field, and becomes an option of the check", () => {
  const names = FEATURE_ROWS.map(([name]) => name).filter((name) => accepts("ci", name));
  const fields = Object.fromEntries(names.map((name) => [name, `the value of ${name}`]));
  expect(CHECK_FIELDS).toEqual(expect.arrayContaining(names));
  expect(optionsOf(fields)).toMatchObject(fields);
});
