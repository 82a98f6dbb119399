/** The commands and settings of npm, pnpm and Yarn. */
import { shellWord } from "../../base/os/shell.ts";
import { manifestIn } from "./dependency.ts";

/** Returns the text of a file beside the lock file, or "". */
type TextOf = (path: string) => string;

export interface PackageManager {
  readonly name: string;
  /** The name of the lock file, from which the workflow installs. */
  readonly lockFile: string;
  /** The command that adds a development dependency. */
  readonly add: string;
  /** The commands that a workflow runs first, to install the package manager and the dependencies. */
  readonly setUp: (textOf: TextOf) => readonly string[];
  /** The prefix that runs a dependency's binary, such as `npx`. */
  readonly run: string;
  /** Replaces `run` in a workflow, if `run` would download a missing package there without asking. */
  readonly runInstalled?: string;
  /** A setting without which this package manager cannot install a working dscheck. */
  readonly setting?: Setting;
}

interface Setting {
  /** The command that applies the setting without changing other settings. */
  readonly command: string;
  readonly why: string;
  /** Whether the setting is already applied or not needed. */
  readonly isMade: (textOf: TextOf) => boolean;
}

export const NPM: PackageManager = {
  name: "npm",
  lockFile: "package-lock.json",
  add: "npm install --save-dev",
  setUp: () => ["npm ci"],
  run: "npx",
  runInstalled: "npx --no --",
};

/** If a folder has several lock files, the first manager in this list is used. */
export const MANAGERS: readonly PackageManager[] = [
  {
    name: "pnpm",
    lockFile: "pnpm-lock.yaml",
    add: "pnpm add --save-dev",
    setUp: (textOf) => [installManager("pnpm", textOf), "pnpm install --frozen-lockfile"],
    run: "pnpm exec",
    setting: {
      command: `pnpm approve-builds ${shellWord("!esbuild")}`,
      why: "denies esbuild's install script, which dscheck does not need; pnpm 11 fails without this setting",
      isMade: (textOf) => /\besbuild\b/.test(textOf("pnpm-workspace.yaml")),
    },
  },
  {
    name: "yarn",
    lockFile: "yarn.lock",
    add: "yarn add --dev",
    setUp: (textOf) =>
      isYarn1(textOf)
        ? [installManager("yarn", textOf), "yarn install --frozen-lockfile"]
        : [installManager("@yarnpkg/cli-dist", textOf), "yarn install --immutable"],
    run: "yarn run",
    setting: {
      command: "yarn config set nodeLinker node-modules",
      why: "dscheck does not support Yarn's Plug'n'Play",
      isMade: (textOf) =>
        /^nodeLinker: *["']?(?:node-modules|pnpm)\b/m.test(textOf(".yarnrc.yml")) ||
        // Yarn 1 does not use Plug'n'Play by default.
        isYarn1(textOf),
    },
  },
  NPM,
];

function isYarn1(textOf: TextOf): boolean {
  return textOf("yarn.lock").includes("# yarn lockfile v1");
}

/** Node.js comes with npm alone, so a workflow installs any other manager with npm, at the version in `packageManager`. */
function installManager(name: string, textOf: TextOf): string {
  const [version = ""] = /@\d[\w.-]*/.exec(manifestIn(textOf("package.json")).packageManager ?? "") ?? [];
  return `npm install --global ${name}${version}`;
}
