// @ts-check
/**
 * Whether this tree reports what another revision reports: for a change that should change no result.
 *
 *   npm run same-results -- --against main                every small recorded model, as `dscheck suite` has them
 *   npm run same-results -- --against main --only zab     those whose spec's path has these letters
 *
 * Each tree runs its own spec with the words that this tree has for the check, and its report as JSON is compared, but for
 * times, memory, versions and places in source files. Prints a line for each field that differs. Ends with 0 if none does,
 * with 1 if one does, and with 2 if there is nothing to compare.
 */
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { BenchError, isBadCall } from "./measured-run.js";
import { commandsOf, reportOf } from "./recorded-reports.js";
import { differencesIn } from "./report-differences.js";
import { describeRevision, withRevision } from "./revision.js";

const ROOT = fileURLToPath(new URL("..", import.meta.url));

async function main() {
  const { values: given } = parseArgs({
    options: { against: { type: "string" }, only: { type: "string", default: "" } },
  });
  const { against: revision, only } = given;
  if (revision === undefined) throw new BenchError("--against REVISION says what to compare with");
  const commands = await commandsOf(ROOT, only);
  if (commands.length === 0) throw new BenchError(`no small recorded model is of a spec named ${only}`);
  const interrupt = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"])
    process.on(signal, () => interrupt.abort(new BenchError(`ended by ${signal}`)));

  console.log(`old: ${describeRevision(ROOT, revision)}\nnew: this tree`);
  let different = 0;
  await withRevision(ROOT, revision, interrupt.signal, async (tree) => {
    for (const words of commands) {
      const [old, now] = await Promise.all([tree, ROOT].map((one) => reportOf(one, words, interrupt.signal)));
      const differences = differencesIn(old, now);
      if (differences.length === 0) continue;
      different++;
      console.log(`\n${words.join(" ")}\n${differences.map((line) => `  ${line}`).join("\n")}`);
    }
  });
  console.log(`\n${commands.length - different} of ${commands.length} reports are the same`);
  if (different > 0) process.exitCode = 1;
}

try {
  await main();
} catch (error) {
  if (!isBadCall(error)) throw error;
  console.error(`same-results: ${error.message}`);
  process.exitCode = 2;
}
