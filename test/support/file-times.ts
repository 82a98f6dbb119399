/**
 * A plugin for vitest that gives .ci/run the time of each test file, including its imports and hooks. When a file ends,
 * the plugin prints one line. It appends that line, and one for each test that ran, to the file that DSCHECK_TEST_TIMES
 * names. So a stopped run has times too.
 */
import { appendFileSync } from "node:fs";
import { relative } from "node:path";
import type { Plugin } from "vitest/config";
import type { Reporter } from "vitest/node";

function lineOf(milliseconds: number, name: string): string {
  return `${(milliseconds / 1000).toFixed(1).padStart(7)} s  ${name.replaceAll(/\s+/g, " ")}\n`;
}

function reporterTo(log: string): Reporter {
  return {
    onTestModuleEnd(file) {
      const { setupDuration, collectDuration, duration } = file.diagnostic();
      const name = relative(process.cwd(), file.moduleId);
      const ofFile = lineOf(setupDuration + collectDuration + duration, name);
      const ofTests = [...file.children.allTests()]
        .filter((test) => test.result().state !== "skipped")
        .map((test) => lineOf(test.diagnostic()?.duration ?? 0, `${name} > ${test.fullName}`));
      process.stdout.write(ofFile);
      appendFileSync(log, ofFile + ofTests.join(""));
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
