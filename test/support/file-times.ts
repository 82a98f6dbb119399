/**
 * A plugin for vitest that gives .ci/run the time of each test file, including its imports and hooks. When a file ends,
 * the plugin prints one line, and appends it to the file that DSCHECK_TEST_TIMES names. So a stopped run has times too.
 */
import { appendFileSync } from "node:fs";
import { relative } from "node:path";
import type { Plugin } from "vitest/config";
import type { Reporter } from "vitest/node";

function reporterTo(log: string): Reporter {
  return {
    onTestModuleEnd(file) {
      const { setupDuration, collectDuration, duration } = file.diagnostic();
      const seconds = (setupDuration + collectDuration + duration) / 1000;
      const line = `${seconds.toFixed(1).padStart(7)} s  ${relative(process.cwd(), file.moduleId)}\n`;
      process.stdout.write(line);
      appendFileSync(log, line);
    },
  };
}

export const fileTimes: Plugin = {
  name: "file-times",
  configureVitest({ vitest }) {
    const log = process.env.DSCHECK_TEST_TIMES;
    // Neither the next project nor a vitest that a test starts may add a second reporter.
    delete process.env.DSCHECK_TEST_TIMES;
    if (log) vitest.config.reporters.push(reporterTo(log));
  },
};
