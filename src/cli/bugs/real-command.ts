/** `dscheck reproduce --real`: builds a bug's driver for each version of the library, and drives the counterexample. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { EXIT, wrongOption } from "../../check/errors.ts";
import { interrupted, interruptible } from "../../check/system/interrupt.ts";
import { temporaryDirectory } from "../../check/system/temporary-directory.ts";
import { scriptFile } from "../../report/formats/script.ts";
import { listed } from "../../report/layout.ts";
import type { Arguments } from "../arguments.ts";
import type { Driven } from "../drive/drive.ts";
import { driveInThread, drivenText } from "../drive/drive-command.ts";
import { resources } from "../raw-options.ts";
import { runRecorded } from "../suite/suite.ts";
import { documentText, paint, print, printOn, width } from "../terminal.ts";
import { bugStory } from "./bug-text.ts";
import { buildRecipe, inDrivers } from "./driver-build.ts";
import { readBugs, recordedCheck } from "./registry.ts";

export async function realCommand(given: Arguments, json: boolean): Promise<number> {
  const unused = ["all", "report", "full-states"].find(
    (name) => given.flags.has(name) || given.values.has(name),
  );
  if (unused !== undefined) throw wrongOption(`--${unused} has no effect with --real; remove one of them`);
  const bugs = (await readBugs()).filter(({ real }) => real !== undefined);
  const bug = bugs.find(({ id }) => id === given.spec!.toLowerCase());
  if (bug?.real === undefined)
    throw wrongOption(
      `--real has no driver for ${given.spec}; it has drivers for ${listed(bugs.map(({ id }) => id))}`,
    );
  const { directory, map, needs, program = "driver", versions } = bug.real;
  const scratch = temporaryDirectory("dscheck");
  if (!json) await printOn(bugStory(bug, paint(), width(), given.flags.has("verbose")));
  const built = versions.map(({ build }) =>
    buildRecipe(
      directory,
      { needs, build: [build], run: `"{directory}/${program}"` },
      { subject: `${bug.id} --real` },
    ),
  );
  interruptible();
  const { run, result } = await runRecorded(recordedCheck(bug, bug.runs[0]), resources(given), interrupted);
  if (result.violations.length === 0) return interrupted.aborted ? EXIT.interrupted : EXIT.stopped;
  const trace = join(scratch, "trace.jsonl");
  writeFileSync(trace, scriptFile(run, result.violations[0]));
  const real: (Driven & { readonly isRepaired: boolean })[] = [];
  for (const [at, { isRepaired }] of versions.entries()) {
    const driven = await driveInThread({
      trace,
      violation: null,
      map: inDrivers(map),
      driver: built[at].command,
      directory: built[at].directory,
    });
    real.push({ ...driven, isRepaired });
    if (!json)
      await printOn(`\n${isRepaired ? "Repaired" : "With the bug"}: ${drivenText(driven, at === 0)}`);
  }
  const isAsRecorded = real.every(({ answer, isRepaired }) => isRepaired !== (answer === "reproduced"));
  const exitCode = isAsRecorded ? EXIT.ok : EXIT.different;
  const missing = real.some(({ isRepaired }) => isRepaired)
    ? ""
    : " No repaired version can be installed as a package.";
  const conclusion = `\n${isAsRecorded ? "As recorded." : "This differs from the recorded result."}${missing}\n`;
  await print(json ? documentText({ bug, real, exitCode }) : conclusion);
  return exitCode;
}
