/**
 * Has a build of dscheck store everything that it can, for the test beside it:
 *
 *   node test/compat/stored/freeze.mjs BUILD DIRECTORY
 *
 * BUILD is a clone in which that version was built. The files go to DIRECTORY/stored, for `npm run frozen pack`.
 * `kept` and `disk` are searches that ended at 1,000 states, in `disk` most of them in files. `tla-kept` and `tla-disk` are
 * the same for a spec in TLA+, and `continued` is a search with --continue that was stopped after a violation. `packaged` has
 * reports of the build's own specs. `installed` has a checkpoint, a directory of --disk and the final counts of each search in
 * installed-searches.mjs.
 */
import { spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { install } from "../../support/install.mjs";
import { INSTALLED_SEARCHES } from "./installed-searches.mjs";

const [build, directory] = process.argv.slice(2);
if (build === undefined || directory === undefined)
  throw new Error("usage: node test/compat/stored/freeze.mjs BUILD DIRECTORY");
const here = fileURLToPath(new URL(".", import.meta.url));
const target = resolve(directory, "stored");
if (existsSync(target)) throw new Error(`${target} is there already`);
const root = resolve(build);
const scratch = realpathSync(mkdtempSync(join(tmpdir(), "dscheck-freeze-")));

const STORED = ["scenario.yaml", "trace.itf.json", "violated.json", "holds.json", "cache", "kept", "disk"];
STORED.push("continued", "tla-kept", "tla-disk", "tla-holds.json", "packaged", "installed");

const PACKAGED = {
  raft: "--set bug=commit-old-term --set requests=2 --property LeaderCommitsOwnTerm",
  "raft-members": "--set pending=unlimited --property StateMachineSafety",
  "raft-clients": "--set applies=for-clients",
  "raft-pre-vote": "--set forgets=true",
  zookeeper: "--set restart=0 --set version=claims-memory --property HistoryConsistency",
};

const onDisk = (spec, disk, set = {}, from = root) => `const at = (name) => import(new URL(name, ${JSON.stringify(pathToFileURL(join(from, "dist/")).href)}));
const { checkOptions } = await at("check/options/options.js");
const { checkHere } = await at("check/run/in-this-process.js");
const options = checkOptions({ disk: "${disk}", set: ${JSON.stringify(set)}, maxStates: 1000, workers: 1 }, "program");
options.search.checkpoint.statesInMemory = 150;
await checkHere(${JSON.stringify(join(scratch, spec))}, options, {});`;

const run = (...words) => runIn(scratch, ...words);

function runIn(cwd, ...words) {
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { cwd, encoding: "utf8" });
  console.log(status, words.slice(1).join(" ").slice(0, 100), stderr.trim());
  if (status !== 0 && words.includes("--eval")) throw new Error("the search on disk has failed");
  return stdout;
}

/** Only a time limit leaves a check of `ci` unfinished, so this function looks for a limit that suits the machine. */
function freezeUnfinishedCheck(dscheck) {
  const config = readFileSync(join(scratch, "unfinished.config.ts"), "utf8");
  for (let attempt = 0, tenths = 1; attempt < 50; attempt++) {
    rmSync(join(scratch, "trial"), { recursive: true, force: true });
    writeFileSync(join(scratch, "unfinished.config.ts"), config.replace("maxSeconds: 2", `maxSeconds: ${tenths / 10}`));
    const report = run(dscheck, "ci", "--cache", "trial", "--config", "unfinished.config.ts", "--workers", "1", "--format", "json");
    const [{ verdict, states }] = JSON.parse(report).checks;
    if (verdict !== "stopped") tenths--;
    else if (states < 1000) tenths++;
    else return cpSync(join(scratch, "trial"), join(scratch, "cache"), { recursive: true });
  }
  throw new Error("no time limit has stopped the check of unfinished.config.ts in its middle");
}

function freezeInstalled() {
  const dscheck = install(root, scratch);
  mkdirSync(join(scratch, "installed"));
  for (const { name, spec, set } of INSTALLED_SEARCHES.filter(({ isRemoved }) => !isRemoved)) {
    const settings = Object.entries(set).flatMap((setting) => ["--set", setting.join("=")]);
    const check = [dscheck, spec, ...settings, "--workers", "1"];
    run(...check, "--checkpoint", `installed/${name}-kept`, "--max-states", "1000");
    run("--input-type=module", "--eval", onDisk(spec, `installed/${name}-disk`, set, join(dscheck, "../..")));
    run(...check, "--report", "json=whole.json");
    const { verdict, states, levels } = JSON.parse(readFileSync(join(scratch, "whole.json"), "utf8"));
    writeFileSync(join(scratch, `installed/${name}.json`), JSON.stringify({ verdict, states, levels }));
  }
}

try {
  cpSync(join(here, "spec"), scratch, { recursive: true });
  const dscheck = join(root, "bin/dscheck.js");
  const reports = ["json=violated.json", "itf=trace.itf.json", "scenario=scenario.yaml"];
  run(dscheck, "votes.ts", "--set", "forgetful=true", ...reports.flatMap((report) => ["--report", report]));
  run(dscheck, "votes.ts", "--report", "json=holds.json");
  run(dscheck, "ci", "--cache", "cache");
  if (["checkpoint", "checkpoint.ts"].some((one) => existsSync(join(root, "src/search", one)))) {
    freezeUnfinishedCheck(dscheck);
    run(dscheck, "votes.ts", "--set", "restarts=1", "--checkpoint", "kept", "--max-states", "1000");
    run("--input-type=module", "--eval", onDisk("votes.ts", "disk"));
    run(dscheck, "votes.ts", "--set", "forgetful=true", "--continue", "--checkpoint", "continued", "--max-states", "2000");
  }
  if (existsSync(join(root, "src/tla"))) {
    run(dscheck, "Tokens.tla", "--report", "json=tla-holds.json");
    run(dscheck, "Tokens.tla", "--checkpoint", "tla-kept", "--max-states", "1000");
    run("--input-type=module", "--eval", onDisk("Tokens.tla", "tla-disk"));
  }
  mkdirSync(join(scratch, "packaged"));
  for (const [spec, words] of Object.entries(PACKAGED)) {
    const report = `json=${join(scratch, "packaged", `${spec}.json`)}`;
    runIn(root, dscheck, `specs/${spec}.ts`, ...words.split(" "), "--workers", "1", "--report", report);
  }
  freezeInstalled();
  for (const stored of STORED)
    if (existsSync(join(scratch, stored)))
      cpSync(join(scratch, stored), join(target, stored), { recursive: true });
  for (const file of readdirSync(target, { recursive: true })) {
    if (!file.endsWith("checkpoint.json")) continue;
    const text = readFileSync(join(target, file), "utf8");
    // Format 1 has the absolute path of the spec.
    writeFileSync(join(target, file), text.replaceAll(`"${scratch}/`, '"/spec/'));
  }
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
