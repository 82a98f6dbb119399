/** The commands accept and refuse what the table says. No test here starts a process or a search. */
import { rmSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { EXIT, UserError, wrongOption } from "../../../../src/base/errors.ts";
import { errorData } from "../../../../src/check/errors/error-data.ts";
import { refinementEntry } from "../../../../src/check/load/refinement-entry.ts";
import type { Feature } from "../../../../src/check/options/combinations/features.ts";
import { refuseCombinations, refuseInMode } from "../../../../src/check/options/combinations/refuse.ts";
import { optionFeatures } from "../../../../src/check/options/option-features.ts";
import { checkOptions, type RawOptions } from "../../../../src/check/options/options.ts";
import { checkAgainstModel, givenParameters } from "../../../../src/check/options/options-for-spec.ts";
import { isTla } from "../../../../src/check/options/tla-files.ts";
import { refuseOnCluster } from "../../../../src/spark/refusals.ts";
import { COMMAND_MODES, cellsOf, isAccepted } from "./cells.ts";
import { run } from "./commands.ts";
import { type CommandMode, isWorded, lineOf } from "./lines.ts";
import { DIRECTORY, LIBRARY, PLAIN_TLA, SPEC_OF_KIND, SPECS, TLA, TYPESCRIPT } from "./models.ts";

afterAll(() => rmSync(DIRECTORY, { recursive: true }));

/** Returns the refusal of a command line; null if a search would start. */
async function refusalOf(line: readonly string[]): Promise<string | null> {
  let refusal: string | null | undefined;
  const { error } = await run(line, async (path, options) => {
    try {
      refinementEntry(path, options.files);
      if (!isTla(path) && (options.files.config ?? options.files.library ?? options.files.messageFields))
        throw wrongOption("not a TLA+ spec");
      const spec = SPECS.get(path)!;
      const model = spec.instantiate(spec.resolve(givenParameters(spec, options)));
      checkAgainstModel(spec, model, options);
      if (line[0] === "spark") refuseOnCluster(model, options.search.properties);
      refusal = null;
    } catch (thrown) {
      const { message, stack } = errorData(thrown);
      expect(stack).toBeNull();
      refusal = message;
    }
    throw new UserError(EXIT.stopped, "the test takes no step");
  });
  if (refusal !== undefined) return refusal;
  // To resume, a command looks for the checkpoint only after it has accepted the options.
  return error!.includes("there is no checkpoint") ? null : error;
}

/** Returns the command lines that could show a pair. The pair works if one of them is accepted. */
function linesOf(mode: CommandMode, feature: Feature): string[][] {
  if (feature === "known") return [lineOf(LIBRARY, mode, feature), lineOf(TLA, mode, feature)];
  if (isWorded(feature)) {
    const specs = mode.startsWith("tlc") ? [TLA, PLAIN_TLA] : [TYPESCRIPT, TLA, PLAIN_TLA];
    return specs.map((spec) => lineOf(spec, mode, feature));
  }
  const spec = (SPEC_OF_KIND as Partial<Record<Feature, string>>)[feature];
  // These modes check only TypeScript, and the spec with a temporal property is in TLA+.
  const isUnfit = feature === "temporal" && ["skipIdle", "reduce", "minimalFaults"].includes(mode);
  return spec === undefined || isUnfit ? [] : [lineOf(spec, mode)];
}

test.each(COMMAND_MODES)("%s accepts and refuses what its row says", { tags: "costly" }, async (mode) => {
  const wrong: string[] = [];
  const messages: string[] = [];
  for (const [feature, cell] of cellsOf(mode)) {
    // No command line has two commands, and `dscheck resume` parses no mode.
    if (mode === "spark" && (feature.startsWith("tlc") || feature === "resume")) continue;
    if (mode === "dumpGraph" && feature === "resume") continue;
    const refusals: (string | null)[] = [];
    for (const line of linesOf(mode, feature)) refusals.push(await refusalOf(line));
    if (refusals.length === 0) continue;
    if (refusals.includes(null) !== isAccepted(cell)) wrong.push(`${feature}: ${refusals.join(" / ")}`);
    else if (!cell.works && cell.error !== undefined && cell.when === undefined)
      messages.push(`${feature}: ${refusals[0]!.replaceAll(/\S*dscheck-combinations-\w+./g, "")}`);
  }
  expect(wrong).toEqual([]);
  expect(messages).toMatchSnapshot();
});

test.each([
  ["--vary", "--vary has no effect without --simulate"],
  ["--repeat s4", "--repeat has no effect without --simulate"],
  ["--checkpoint-minutes 1", "--checkpoint-minutes has no effect without --checkpoint or --disk"],
  ["--expect nothing-found", "--expect nothing-found requires --simulate"],
  ["--expect deadlock --skip-idle", "because --skip-idle turns the deadlock check off"],
  ["--expect deadlock --no-deadlock", "because --no-deadlock turns the deadlock check off"],
  ["--watch --types error", "--types error has no effect with --watch"],
  ["--trust-symmetry --no-symmetry", "--trust-symmetry has no effect with --no-symmetry"],
  ["--trust-symmetry --audit full", "so it cannot be combined with --audit"],
  ["--simulate --vary --reduce", "--reduce alone, searches larger sizes after a pass"],
  ["--simulate --vary --continue", "--vary cannot be combined with --continue"],
  [`--refines ${TYPESCRIPT} --map ${TYPESCRIPT}`, "--refines does not support TLA+ specs"],
  ["--quiet --full-states", "--full-states has no effect with --quiet"],
  ["--quiet --full-states --watch", "--full-states has no effect with --quiet"],
  ["--quiet --coverage", "--coverage has no effect with --quiet"],
  ["--format json --verbose", "--verbose has no effect with --format json"],
  ["--format json --coverage", "--coverage has no effect with --format json, which always includes coverage"],
])("a refusal that depends on values or a third feature: %s", async (words, message) => {
  expect(await refusalOf(["check", PLAIN_TLA, ...words.split(/ (?=--)|(?<=--\S+) /)])).toContain(message);
});

test.each([
  "--trust-symmetry --no-audit",
  "--quiet --full-states --format json",
  "--quiet --full-states --report json=-",
  "--quiet --coverage --report text=-",
  "--watch --format text",
])("a third feature or another value lifts the refusal: %s", async (words) => {
  expect(await refusalOf(["check", PLAIN_TLA, ...words.split(" ")])).toBeNull();
});

test("check() names the options by their fields, and a mode that is false selects nothing", () => {
  expect(() => checkOptions({ skipIdle: true, deadlock: true }, "program")).toThrow(
    "skipIdle turns the deadlock check off, so it cannot be combined with deadlock: true",
  );
  const unselected = { simulate: false, vary: false, resume: false, skipIdle: true, deadlock: false };
  expect(checkOptions(unselected, "program").search.plan.skipsIdle).toBe(true);
});

test("the row of ci refuses a budget of states without a simulation, and a simulation that must hold", () => {
  const refuse = (fields: RawOptions) => () =>
    refuseInMode("ci", { ci: { label: "ci" }, ...optionFeatures(fields, "program") });
  expect(refuse({ maxStates: 9 })).toThrow('"maxStates" is the budget of a simulation');
  expect(refuse({ simulate: true, expect: "holds" })).toThrow('cannot expect "holds"');
  expect(refuse({ simulate: true, maxStates: 9, expect: "violated:Safe" })).not.toThrow();
});

test("--vary is refused for a real library", () => {
  const features = { ...optionFeatures({ simulate: true, vary: true }, "command"), driver: { label: "" } };
  expect(() => refuseCombinations(features, "command")).toThrow("--vary cannot be used with a real library");
});
