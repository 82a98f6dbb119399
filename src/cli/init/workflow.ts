/** The GitHub workflows of a project. GitHub reads workflows only at the repository's root, so each project has its files there. */
import { createHash } from "node:crypto";
import { join, posix } from "node:path";
import { git } from "../../changes/revisions/git.ts";
import { namesIn } from "../../check/command-line/files.ts";
import { yamlString, yamlValue } from "../../check/trace-files/yaml.ts";
import { textsIn } from "./dependency.ts";
import type { Location } from "./location.ts";

const WORKFLOWS = ".github/workflows";
/** The workflow of a project at the repository's root. */
export const ROOT_WORKFLOW = `${WORKFLOWS}/dscheck.yml`;
/** A suffix could give the name of another folder's workflow. */
const NIGHTLY_PREFIX = "nightly-";
export const ROOT_NIGHTLY = `${WORKFLOWS}/${NIGHTLY_PREFIX}dscheck.yml`;

/** A pull request with this label may weaken the gate. */
export const WEAKER_LABEL = "weaker-gate";

/** Returns the workflow's path, relative to the project. Prefers a workflow that already checks the subfolder. */
export function workflowPath({ root, folder }: Location): string {
  if (folder === ".") return ROOT_WORKFLOW;
  const textOf = textsIn(join(root, WORKFLOWS));
  const present = namesIn(join(root, WORKFLOWS))
    .filter((name) => /\.ya?ml$/.test(name) && name !== `${nightlyName(folder)}.yml`)
    .find((name) => RUNS_DSCHECK.test(textOf(name)) && worksIn(textOf(name), folder));
  return posix.relative(folder, `${WORKFLOWS}/${present ?? `${workflowName(folder)}.yml`}`);
}

export function nightlyPath({ folder }: Location): string {
  return posix.relative(folder, `${WORKFLOWS}/${nightlyName(folder)}.yml`);
}

function nightlyName(folder: string): string {
  return NIGHTLY_PREFIX + workflowName(folder);
}

const RUNS_DSCHECK = /^[^#\n]*(?:dscheck(?:@\S+)? ci|uses: .*dscheck)/m;

/** Returns what an existing workflow lacks; null if it is fine. */
export function workflowLacks(text: string, { root, folder }: Location): string | null {
  if (!RUNS_DSCHECK.test(text) && !text.includes("run check")) return "does not run dscheck ci";
  if (folder !== "." && !worksIn(text, folder))
    return `has no "working-directory: ${yamlText(folder)}"; add it, or rename the file and run dscheck init again`;
  if (text.includes("branches: [main]") && !mayDefaultToMain(root))
    return 'checks only pushes to main; name your default branch in "branches"';
  if (/^ +schedule:/m.test(text) && /^ +pull_request:/m.test(text))
    return "has a schedule, so GitHub may disable it in an idle repository; to get two separate workflows, delete it and run dscheck init again";
  return null;
}

function worksIn(workflow: string, folder: string): boolean {
  return [...workflow.matchAll(/^[ -]*working-directory: (.+)/gm)].some(([, value]) => {
    const named = String(yamlValue(value));
    return posix.relative(named, withoutExpressions(folder)) === "";
  });
}

function mayDefaultToMain(root: string): boolean {
  const remoteDefault = git(["symbolic-ref", "--short", "refs/remotes/origin/HEAD"], root);
  if (remoteDefault !== null) return remoteDefault === "origin/main";
  const branches = git(["branch", "--all", "--format=%(refname)"], root) ?? "";
  return branches === "" || /\/main$/m.test(branches);
}

/** Returns a name that no other folder has, and that is valid for a file, a job and a cache key. */
function workflowName(folder: string): string {
  if (folder === ".") return "dscheck";
  if (/^[a-z0-9_/-]+$/.test(folder)) return `dscheck-${folder.replaceAll("/", ".")}`;
  const words = folder.toLowerCase().match(/[a-z0-9]+/g) ?? [];
  const hash = createHash("sha256").update(folder).digest("hex").slice(0, 6);
  return ["dscheck", ...words, hash].join("-");
}

export function workflowText(location: Location): string {
  const { folder, manager } = location;
  const name = workflowName(folder);
  const cache = pathInput(folder, "node_modules/.cache/dscheck");
  const key = `${name}-\${{ github.run_id }}-\${{ github.run_attempt }}`;
  return `name: ${name}

on:
  push:
    branches: ["**"]
  pull_request:
    types: [opened, synchronize, reopened, labeled, unlabeled]
  merge_group:

permissions:
  contents: read

jobs:
  check:
    # Check pull requests, the merge queue, and pushes to the default branch.
    if: github.event_name != 'push' || github.ref_name == github.event.repository.default_branch
    # A skipped job counts as passed. With the event in the name, a skipped push cannot satisfy a required check.
    # A merge queue waits for the same required check as a pull request.
    name: ${name} on \${{ github.event_name == 'merge_group' && 'pull_request' || github.event_name }}
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # fetch the full history, so that dscheck can compare with the base branch
${setUpSteps(location)}
      - uses: actions/cache/restore@v6
        with:
          path: ${cache}
          key: ${key}
          restore-keys: ${name}-
      # Keep --max-seconds below timeout-minutes, so that dscheck has time to save an unfinished search.
      # The next run resumes that search from the cache.
      # A pull request that may weaken the checks fails, unless it has the label ${WEAKER_LABEL}.
${runStep(`${manager.runInstalled ?? manager.run} dscheck ci --max-seconds 1500 --weaker-label ${WEAKER_LABEL}`, folder)}
      - uses: actions/cache/save@v6
        if: \${{ !cancelled() }} # save the cache even if a check failed
        with:
          path: ${cache}
          key: ${key}
${uploadStep(folder)}
`;
}

export function nightlyText(location: Location): string {
  const { folder, manager } = location;
  const flags = `--seed \${{ github.run_number }} --effort 5 --max-seconds 6900`;
  return `# The checks of pull requests always take the same random walks. This takes new walks every night, and five times as many.
# Keep it in its own file: in a public repository, GitHub disables a scheduled workflow after 60 days without activity.
name: ${nightlyName(folder)}

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  explore:
    name: ${workflowName(folder)} with a new seed
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
${setUpSteps(location)}
${runStep(`${manager.runInstalled ?? manager.run} dscheck ci ${flags}`, folder)}
${uploadStep(folder)}
`;
}

function setUpSteps({ root, manager, lockFolder }: Location): string {
  const commands = manager.setUp(textsIn(join(root, lockFolder)));
  return `      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false # that cache fails without a lock file at the repository's root
${commands.map((command) => runStep(command, lockFolder)).join("\n")}`;
}

function uploadStep(folder: string): string {
  return `      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: dscheck-report
          path: ${pathInput(folder, "dscheck-report")}
          if-no-files-found: ignore`;
}

function runStep(command: string, folder: string): string {
  const step = `      - run: ${command}`;
  return folder === "." ? step : `${step}\n        working-directory: ${yamlText(folder)}`;
}

/** Formats an action's `path`. It is a pattern, relative to the root; "./" keeps a leading `!`, `#` or `~` literal. */
function pathInput(folder: string, path: string): string {
  return folder === "." ? path : yamlText(`./${folder.replace(/[[*?\\]/g, "\\$&")}/${path}`);
}

function yamlText(text: string): string {
  return yamlString(withoutExpressions(text));
}

/** Escapes the start of an expression, which GitHub evaluates even inside quotes. */
function withoutExpressions(text: string): string {
  return text.replace(/\$\{\{/g, (start) => `${start} '${start}' }}`);
}
