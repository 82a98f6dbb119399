// @ts-check
/**
 * Runs TLC and dscheck in turns on the same TLA+ models, with one worker each, and prints the processor seconds of the whole
 * processes. It fails if a count differs. TLA2TOOLS is the class path of TLC, with the community modules and TLAPS.tla.
 *
 *   node bench/tla.js [--examples CHECKOUT] [--only PATTERN] [Spec.tla[,Other.cfg] ...]
 *
 * Of a checkout of tlaplus/Examples it takes the models with more than a million generated states and up to 30 recorded seconds.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { BenchError, measuredRun } from "./measured-run.js";
import { commandFor, examplesIn } from "./tla-models.js";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { examples: { type: "string" }, only: { type: "string", default: "" } },
});
const interrupt = new AbortController();
for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => interrupt.abort());
const scratch = mkdtempSync(join(tmpdir(), "dscheck-bench-"));
try {
  await compareAll();
} catch (error) {
  if (!(error instanceof BenchError) && !interrupt.signal.aborted) throw error;
  if (error instanceof BenchError) console.error(error.message);
  process.exitCode = 1;
} finally {
  rmSync(scratch, { recursive: true });
}

async function compareAll() {
  const tools = process.env.TLA2TOOLS;
  if (tools === undefined) throw new BenchError("set TLA2TOOLS to the absolute path of tla2tools.jar");
  const given = positionals.map((text) => {
    const [module, config = module.replace(/\.tla$/, ".cfg")] = text.split(",");
    return { name: basename(config, ".cfg"), module: resolve(module), config: resolve(config) };
  });
  const examples = values.examples === undefined ? [] : examplesIn(values.examples);
  const large = examples.filter(({ generated = 0, seconds }) => generated > 1e6 && seconds <= 30);
  const models = [...given, ...large].filter(({ name }) => new RegExp(values.only).test(name));
  if (models.length === 0) throw new BenchError("no model is chosen; give a .tla file or --examples");
  console.log("| model | generated | TLC, CPU s | dscheck, CPU s | TLC ÷ dscheck |\n|---|--:|--:|--:|--:|");
  const ratios = [];
  for (const model of models) ratios.push(await compare(model, tools));
  ratios.sort((a, b) => a - b);
  console.log(
    `\nmedian ${((ratios[(ratios.length - 1) >> 1] + ratios[ratios.length >> 1]) / 2).toFixed(1)}, least ${ratios[0].toFixed(1)}`,
  );
}

/**
 * Prints a row, and returns its ratio.
 * @param {import("./tla-models.js").TlaModel} model
 * @param {string} tools
 */
async function compare(model, tools) {
  const where = { cwd: scratch, signal: interrupt.signal };
  const java = ["java", "-XX:+UseSerialGC", "-Dtlc2.tool.impl.Tool.cdot=true", "-cp", tools, "tlc2.TLC"];
  // Liveness is checked once, at the end, as dscheck does.
  const options = [
    "-workers",
    "1",
    "-lncheck",
    "final",
    "-noGenerateSpecTE",
    "-metadir",
    join(scratch, "states"),
  ];
  const theirs = await measuredRun([...java, ...options, "-config", model.config, model.module], where);
  const ours = await measuredRun(commandFor(model, "3600"), where);
  const { generated, distinct } = JSON.parse(ours.output).states ?? {};
  const counts = `${generated} states generated, ${distinct} distinct`;
  if (theirs.code !== 0 || ours.code !== 0 || !theirs.output.includes(`\n${counts}`))
    throw new BenchError(
      `${model.name}: dscheck has exit code ${ours.code} and ${counts}; TLC says:\n${theirs.output.slice(-800)}`,
    );
  const ratio = theirs.cpuSeconds / ours.cpuSeconds;
  const numbers = [theirs.cpuSeconds, ours.cpuSeconds, ratio].map((number) => number.toFixed(1));
  console.log(`| ${model.name} | ${generated.toLocaleString("en-US")} | ${numbers.join(" | ")} |`);
  return ratio;
}
