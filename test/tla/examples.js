// @ts-check
/** Compares the models of tlaplus/Examples with the results that its manifests record. */
import { resolve } from "node:path";
import { commandFor, examplesIn } from "../../bench/tla-models.js";

const RECORDED_SECONDS_MAX = 30;

/** @type {Record<string, number[]>} */
const EXIT_CODES = {
  success: [0],
  "assumption failure": [10],
  "deadlock failure": [11],
  "safety failure": [12, 13],
  "liveness failure": [13],
};

/**
 * @param {string} checkout
 * @param {string} secondsMax
 * @returns {import("./compare.js").Comparison[]}
 */
export function exampleComparisons(checkout, secondsMax) {
  return examplesIn(resolve(checkout))
    .filter((example) => example.seconds <= RECORDED_SECONDS_MAX)
    .map((example) => ({
      name: example.name,
      command: commandFor(example, secondsMax),
      cwd: checkout,
      judge: (run) => judge(example, run),
    }));
}

/**
 * @param {import("../../bench/tla-models.js").Example} example
 * @param {import("../../bench/measured-run.js").MeasuredRun} run
 * @returns {[import("./compare.js").Outcome, string]}
 */
function judge({ result, distinct, generated }, { code, output }) {
  const { states, verdict, error } = JSON.parse(output || "{}");
  const counts = `${states?.distinct} distinct, ${states?.generated} generated`;
  if (code === 150) return ["refused", error.message];
  if (verdict === "stopped") return ["unfinished", counts];
  if (!EXIT_CODES[result]?.includes(code ?? -1))
    return ["different", `exit code ${code} for "${result}" ${error?.message ?? ""}`];
  // A model that has assumptions alone is recorded with 0 states, and one that fails mostly without counts.
  if (!distinct || result !== "success") return ["exact", result];
  if (states.distinct === distinct && states.generated === generated) return ["exact", counts];
  return ["different", `${counts}; TLC has ${distinct} and ${generated}`];
}
