/** Describes a lost mistake, and writes the patches that its commands apply. */
import { basename, join, relative, resolve } from "node:path";
import { Store } from "../../../base/files/store.ts";
import { displayPath, pathInside, realPath, slashed } from "../../../base/os/paths.ts";
import { shellCommand, shellWord } from "../../../base/os/shell.ts";
import { listed } from "../../../base/text/layout.ts";
import { tryWriting } from "../../../check/command-line/unwritten.ts";
import { hashOf } from "../../../check/load/content-hash.ts";
import { mapFiles } from "../../../check/options/tla-files.ts";
import { type LostMistake, MISTAKE, type OutlineChange } from "../../diff/outline/change.ts";
import { mutantTextOf, patchOf } from "../../mutate/evidence/mutant-text.ts";
import type { FailureName } from "../../mutate/evidence/witness.ts";
import type { PlacedMutant } from "../../mutate/read-mutants.ts";
import { pathInRepository, repositoryRoot } from "../../revisions/git.ts";
import { type CiCheck, wordsOf } from "../recorded-check.ts";
import type { MutantTrial } from "./trial.ts";
import type { Lost } from "./whole-checks.ts";

/** The folder for the base's files. It lies within the project, so that its spec finds the installed packages. */
const BASE_FOLDER = "dscheck-base";

export function changeOfLost(trial: MutantTrial, lost: Lost): OutlineChange {
  const mistake = lostMistake(trial, lost);
  const failures = listed(lost.mistake.witnesses.map(failureInWords));
  const hasCounts = trial.probed.now.some(({ counts = {} }) => Object.keys(counts).length > 0);
  const counted = hasCounts ? " Now it may only change the expected counts." : "";
  return {
    kind: MISTAKE,
    name: `${mistake.file}:${mistake.line}`,
    change: "changed",
    detail: "no longer caught",
    ...placeOf(trial, mistake),
    isWeaker: true,
    evidence: `No check catches this mistake any more. In ${trial.run.base.revision}, it fails the check ${lost.old.name}, and has ${failures}.${counted}`,
    mistake,
  };
}

export function changeOfEmptied(trial: MutantTrial, name: string, lost: Lost): OutlineChange {
  const mistake = lostMistake(trial, lost);
  return {
    kind: "property",
    name,
    change: "changed",
    detail: "",
    ...placeOf(trial, mistake),
    isWeaker: true,
    evidence: "Its meaning is the same, but it catches none of its mistakes any more.",
    mistake,
  };
}

function failureInWords({ kind, name }: FailureName): string {
  if (kind === "deadlock") return "a deadlock";
  return kind === "assertion" ? `a failed assertion in ${name}` : `a failure of ${name}`;
}

function placeOf(
  { probed }: MutantTrial,
  { file, line }: LostMistake,
): Pick<OutlineChange, "within" | "location"> {
  return { within: [displayPath(probed.now[0].path)], location: { file, line, column: 1 } };
}

function lostMistake(trial: MutantTrial, lost: Lost): LostMistake {
  return {
    ...mutantTextOf(trial.comparison.now.mutants[lost.mistake.partner]),
    commands: commandsNow(trial, lost),
    baseCommands: commandsInBase(trial, lost),
  };
}

function commandsNow(trial: MutantTrial, { mistake, now }: Lost): string[] {
  const placed = trial.comparison.now.mutants[mistake.partner];
  const root = realPath(repositoryRoot(trial.run.config.directory)!);
  const file = writePatch(trial, placed, root);
  // Git skips a file outside its working directory without a word.
  const [git, name] =
    pathInside(realPath(process.cwd()), realPath(placed.path)) === null
      ? [
          `git -C ${shellWord(relative(realPath(process.cwd()), root))}`,
          shellWord(pathInRepository(file, root)),
        ]
      : ["git", shellWord(displayPath(file))];
  return [`${git} apply ${name}`, commandOf(now, displayPath), `${git} apply --reverse ${name}`];
}

function commandsInBase(trial: MutantTrial, { mistake, old }: Lost): string[] {
  const { base, config } = trial.run;
  const root = realPath(base.config!.root);
  const file = writePatch(trial, trial.comparison.old.mutants[mistake.mutant], root);
  const path = join(config.directory, BASE_FOLDER);
  const folder = shellWord(displayPath(path));
  const inFolder = (one: string): string => displayPath(join(path, pathInRepository(one, root)));
  return [
    `git worktree add --detach ${folder} ${base.commit}`,
    `git -C ${folder} apply ${shellWord(slashed(relative(path, file)))}`,
    commandOf(old, inFolder),
    `git worktree remove --force ${folder}`,
  ];
}

/** Other checks of the gate may settle the doubts of this one. `show` turns a path into a word of the command. */
function commandOf({ types, ...check }: CiCheck, show: (path: string) => string): string {
  const files = check.files && { files: mapFiles(check.files, (file) => show(resolve(file))) };
  return shellCommand(wordsOf(show(check.path), { ...check, ...files, strict: false }));
}

/**
 * The next run does not delete the patch, because the last command needs it after that run. Its name depends on its
 * content, so an old patch is never taken for a new one.
 */
function writePatch({ run }: MutantTrial, placed: PlacedMutant, root: string): string {
  const { reportDirectory } = run.config;
  const patch = patchOf(placed, pathInRepository(placed.path, root));
  const store = new Store(join(reportDirectory, "mistakes"), /^[0-9a-f]{8}\.patch$/);
  const file = store.pathOf(`${hashOf(patch).slice(0, 8)}.patch`);
  tryWriting(`cannot write reports to ${displayPath(reportDirectory)}`, () => {
    store.prepare();
    store.write(basename(file), patch);
  });
  return file;
}
