/** `dscheck reproduce --real`: builds a bug's driver for each version of the library, and drives the counterexample. */
import { join } from "node:path";
import { EXIT, wrongOption } from "../../base/errors.ts";
import { writeScratch } from "../../base/files/scratch.ts";
import { interrupted, interruptible } from "../../base/os/interrupt.ts";
import { temporaryDirectory } from "../../base/os/temporary-directory.ts";
import { hang, listed } from "../../base/text/layout.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { resources } from "../../check/command-line/raw-options.ts";
import { documentText, paint, print, printOn, width } from "../../check/command-line/terminal.ts";
import { SpecThread } from "../../check/load/spec-thread.ts";
import type { DriveResult } from "../../real-code/replay/drive.ts";
import { scriptFile } from "../../report/formats/script.ts";
import { driveInThread, drivenText } from "../drive-command.ts";
import { runRecorded } from "../suite/suite.ts";
import { bugStory } from "./bug-text.ts";
import { buildDriver, buildRecipe, type DriverRecipe, inDrivers, recipeOf } from "./driver-build.ts";
import { LIBRARY_BUGS, type LibraryBug } from "./library-bugs.ts";
import { type PublishedBug, readBugs, recordedCheck } from "./registry.ts";

/** A built version of the library, which is ready to take the counterexample. */
interface Version {
  readonly isRepaired: boolean;
  readonly drive: () => Promise<DriveResult>;
}

export async function realCommand(given: CommandArguments, json: boolean): Promise<number> {
  const unused = ["all", "report", "full-states"].find(
    (name) => given.flags.has(name) || given.values.has(name),
  );
  if (unused !== undefined) throw wrongOption(`--${unused} has no effect with --real; remove one of them`);
  const bug = await bugWithDriver(given.spec!);
  if (!json) await printOn(bugStory(bug, paint(), width(), given.flags.has("verbose")));
  const versions = "driver" in bug ? versionsForScenario(bug) : await versionsForModel(bug, given);
  if (versions === null) return interrupted.aborted ? EXIT.interrupted : EXIT.stopped;
  const real: (DriveResult & { readonly isRepaired: boolean })[] = [];
  for (const [at, { isRepaired, drive }] of versions.entries()) {
    const driven = await drive();
    real.push({ ...driven, isRepaired });
    if (!json)
      await printOn(`\n${isRepaired ? "Repaired" : "With the bug"}: ${drivenText(driven, at === 0)}`);
  }
  const isAsRecorded = real.every(({ answer, isRepaired }) => isRepaired !== (answer === "reproduced"));
  const exitCode = isAsRecorded ? EXIT.ok : EXIT.different;
  const sentences = [
    isAsRecorded ? "As recorded." : "This differs from the recorded result.",
    real.some(({ isRepaired }) => isRepaired) ? [] : "No repaired version can be installed as a package.",
    ("driver" in bug ? undefined : bug.releases?.caveat) ?? [],
  ];
  const conclusion = `\n${hang("", sentences.flat().join(" "), width()).join("\n")}\n`;
  await print(json ? documentText({ bug, real, exitCode }) : conclusion);
  return exitCode;
}

async function bugWithDriver(name: string): Promise<PublishedBug | LibraryBug> {
  const bugs = [...(await readBugs()).filter(({ real, releases }) => real ?? releases), ...LIBRARY_BUGS];
  const bug = bugs.find(({ id }) => id === name.toLowerCase());
  if (bug !== undefined) return bug;
  throw wrongOption(
    `--real has no driver for ${name}; it has drivers for ${listed(bugs.map(({ id }) => id))}`,
  );
}

/** Returns null if the search of the model stops before it has a counterexample. */
async function versionsForModel(bug: PublishedBug, given: CommandArguments): Promise<Version[] | null> {
  const { directory: folder, map } = (bug.releases ?? bug.real)!;
  const built = recipesOf(bug).map(({ recipe, isRepaired }) => ({
    isRepaired,
    ...buildRecipe(folder, recipe, { subject: `${bug.id} --real` }),
  }));
  interruptible();
  const parameters = { ...bug.runs[0].parameters, ...bug.releases?.parameters };
  const check = recordedCheck(bug, { ...bug.runs[0], parameters });
  const { run, result } = await runRecorded(check, resources(given), interrupted);
  if (result.violations.length === 0) return null;
  const trace = join(temporaryDirectory("dscheck"), "trace.jsonl");
  writeScratch(trace, scriptFile(run, result.violations[0]));
  return built.map(({ isRepaired, command, directory }) => ({
    isRepaired,
    drive: () => driveInThread({ trace, violation: null, map: inDrivers(map), driver: command, directory }),
  }));
}

/** The faulty version is first. */
function recipesOf({ real, releases }: PublishedBug): { recipe: DriverRecipe; isRepaired: boolean }[] {
  if (releases !== undefined)
    return [releases.faulty, releases.repaired].map((version) => ({
      recipe: recipeOf(releases.directory, version),
      isRepaired: version === releases.repaired,
    }));
  const { needs, program = "driver", versions } = real!;
  return versions.map(({ build, isRepaired }) => ({
    recipe: { needs, build: [build], run: `"{directory}/${program}"` },
    isRepaired,
  }));
}

function versionsForScenario({ id, system, driver: { folder, faulty, repaired } }: LibraryBug): Version[] {
  const versions = [faulty, repaired].map((version) => {
    const { command } = buildDriver(folder, version, { subject: `${id} --real` });
    return {
      isRepaired: version === repaired,
      drive: () => replayInThread(inDrivers(`scenarios/${id}.yaml`), command, `${system} ${version}`),
    };
  });
  interruptible();
  return versions;
}

function replayInThread(file: string, driver: string, library: string): Promise<DriveResult> {
  const thread = new SpecThread<typeof import("./library-replay.ts")>(
    new URL("./library-replay.js", import.meta.url),
  );
  return thread.callOnce("replayOnLibrary", file, driver, library);
}
