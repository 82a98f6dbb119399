/** A plugin for vitest with which a part of .ci/full resumes. It does nothing unless .ci/full names a record. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { Plugin } from "vitest/config";
import type { Reporter, TestModule, TestProject } from "vitest/node";
import { PassedRows } from "./passed-rows.mjs";
import { testRow } from "./test-row.ts";

declare module "vitest" {
  interface ProvidedContext {
    passedRows?: readonly string[];
  }
}

/** Only a file with this line resumes at single tests. In any other file, a test may need the effects of earlier ones. */
const INDEPENDENT = /^\/\/ Resumes at any test\b/m;

/** The start of a row that stands for a whole file. */
const FILE = "file ";

const record = PassedRows.takeFromEnvironment();

function reporterTo(passed: PassedRows, project: TestProject): Reporter {
  const added = new Set<string>();
  /** The ids of the tests that their files skip on this machine. */
  const disabled = new Set<string>();

  // Such an error fails the run but no test, so a run that skipped these rows would hide it.
  const forgetAfterUnhandledError = (): void => {
    if (project.vitest.state.getUnhandledErrors().length > 0) passed.forget((row) => added.has(row));
  };
  const add = (row: string): void => {
    added.add(row);
    passed.add(row);
    forgetAfterUnhandledError();
  };
  const isComplete = (file: TestModule): boolean => {
    const rows = new Set(project.getProvidedContext().passedRows);
    // An interrupt marks the remaining tests as skipped, and their file as passed.
    return [...file.children.allTests()].every(
      (test) => test.result().state === "passed" || disabled.has(test.id) || rows.has(testRow(test)),
    );
  };

  return {
    onTestModuleCollected(file) {
      for (const test of file.children.allTests("skipped")) disabled.add(test.id);
    },
    onTestCaseResult(test) {
      if (test.project !== project || test.result().state !== "passed") return;
      if (INDEPENDENT.test(readFileSync(test.module.moduleId, "utf8"))) add(testRow(test));
    },
    onTestModuleEnd(file) {
      if (file.project !== project) return;
      const hasFailedHook = [file, ...file.children.allSuites()].some((suite) => suite.errors().length > 0);
      if (hasFailedHook) passed.forget((row) => row.startsWith(`${file.id}_`));
      else if (file.state() === "passed" && isComplete(file)) add(FILE + file.relativeModuleId);
    },
    onTestRunEnd: forgetAfterUnhandledError,
  };
}

export const resume: Plugin = {
  name: "resume",
  configureVitest({ vitest, project }) {
    if (record === null) return;
    const rows = record.read();
    const files = rows.filter((row) => row.startsWith(FILE)).map((row) => row.slice(FILE.length));
    if (project === vitest.projects[0])
      for (const file of files) console.log(`skipped, passed earlier on this tree: ${file}`);
    project.config.exclude = [...project.config.exclude, ...files];
    if (files.length > 0) vitest.config.passWithNoTests = true;
    project.provide("passedRows", rows);
    project.config.setupFiles.push(fileURLToPath(new URL("./skip-passed.ts", import.meta.url)));
    vitest.config.reporters.push(reporterTo(record, project));
  },
};
