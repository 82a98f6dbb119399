/** The files that `dscheck init` writes. If a file already exists, its `lacks` function says what is missing. */

import { shellWord } from "../../check/system/shell.ts";
import { jsonText } from "../terminal.ts";
import { type Dependency, manifestMistake, packed, wrongDependency } from "./dependency.ts";
import { configLacks } from "./existing-config.ts";
import type { Start } from "./start.ts";

export interface InitFile {
  /** Relative to the project, with slashes. */
  readonly path: string;
  readonly content: () => string | Buffer;
  /** A description for the list of files that were written. */
  readonly what: string;
  /** Returns what an existing file at this path lacks; null if it is fine. */
  readonly lacks: (present: Buffer) => string | null;
}

const IGNORED = ["node_modules/", "dscheck-report/"];

export interface PackageManager {
  readonly name: string;
  /** The name of the lock file, from which the workflow installs. */
  readonly lockFile: string;
  /** The command that adds a development dependency. */
  readonly add: string;
  /** The commands that a workflow runs first, to install the dependencies. */
  readonly setUp: readonly string[];
  /** The prefix that runs a dependency's binary, such as `npx`. */
  readonly run: string;
  /** A setting without which this package manager cannot install a working dscheck. */
  readonly setting?: Setting;
}

interface Setting {
  /** The command that applies the setting without changing other settings. */
  readonly command: string;
  readonly why: string;
  /** Whether the setting is already applied or not needed. `textOf` returns a project file's text, or "". */
  readonly isMade: (textOf: (path: string) => string) => boolean;
}

/** Returns the package manager whose lock file the project has, else npm. */
export function packageManager(has: (path: string) => boolean): PackageManager {
  return MANAGERS.find(({ lockFile }) => has(lockFile)) ?? NPM;
}

const NPM: PackageManager = {
  name: "npm",
  lockFile: "package-lock.json",
  add: "npm install --save-dev",
  setUp: ["npm ci"],
  run: "npx",
};

const MANAGERS: readonly PackageManager[] = [
  {
    name: "pnpm",
    lockFile: "pnpm-lock.yaml",
    add: "pnpm add --save-dev",
    setUp: ["corepack enable", "pnpm install --frozen-lockfile"],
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
    setUp: ["corepack enable", "yarn install --immutable"],
    run: "yarn run",
    setting: {
      command: "yarn config set nodeLinker node-modules",
      why: "dscheck does not support Yarn's Plug'n'Play",
      isMade: (textOf) =>
        /^nodeLinker: *["']?(?:node-modules|pnpm)\b/m.test(textOf(".yarnrc.yml")) ||
        // Yarn 1 does not use Plug'n'Play by default.
        textOf("yarn.lock").includes("# yarn lockfile v1"),
    },
  },
];

export interface Project {
  /** The absolute path of the project. */
  readonly directory: string;
  readonly name: string;
  readonly manager: PackageManager;
}

export function initFiles(
  { directory, name, manager }: Project,
  dscheck: Dependency,
  start: Start,
): readonly InitFile[] {
  const nothing = (): null => null;
  return [
    {
      path: "package.json",
      content: () =>
        jsonText({
          name,
          private: true,
          type: "module",
          scripts: { check: "dscheck ci" },
          devDependencies: { dscheck: dscheck.range },
          // Declare that esbuild's install script is not needed. npm asks the user about any script not listed here.
          allowScripts: { esbuild: false },
        }),
      what: `adds dscheck ${dscheck.version} and a "check" script`,
      lacks: (present) => {
        const mistake = manifestMistake(present.toString());
        if (mistake !== null) return `is not valid JSON: ${mistake}; fix it before you continue`;
        const wrong = wrongDependency(present.toString(), directory, dscheck, manager.lockFile);
        return wrong === null ? null : `${wrong}; the ${manager.name} command below fixes this`;
      },
    },
    ...(dscheck.file === null
      ? []
      : [
          {
            path: dscheck.file,
            content: packed,
            what: "a copy of dscheck, which the project installs",
            lacks: (present: Buffer) =>
              present.equals(packed())
                ? null
                : "is not a copy of the dscheck that you are running; to update the file, delete it and run dscheck init again",
          },
        ]),
    ...start.files.map(({ path, text, what }) => ({ path, content: () => text, what, lacks: nothing })),
    {
      path: "dscheck.config.ts",
      content: () => start.config,
      what: "the checks that dscheck ci runs",
      lacks: (present) => configLacks(present.toString(), start.spec),
    },
    {
      path: ".github/workflows/dscheck.yml",
      content: () => workflow(manager),
      what: "runs dscheck ci in GitHub Actions",
      lacks: (present) =>
        /dscheck(@\S+)? ci|run check|uses: .*dscheck/.test(present.toString())
          ? null
          : "does not run dscheck ci",
    },
    {
      path: "tsconfig.json",
      content: () => jsonText(TSCONFIG),
      what: "TypeScript settings for your editor",
      lacks: (present) =>
        /allowImportingTsExtensions|rewriteRelativeImportExtensions/.test(present.toString())
          ? null
          : 'lacks "allowImportingTsExtensions": true; add it, or your editor will report imports such as "./raft.ts" as errors',
    },
    {
      path: ".gitignore",
      content: () => IGNORED.map((line) => `${line}\n`).join(""),
      what: "keeps installed packages and reports out of git",
      lacks: (present) => {
        const lines = present
          .toString()
          .split(/\r?\n/)
          .map((line) => line.trim().replace(/^\//, "").replace(/\/?$/, "/"));
        const absent = IGNORED.filter((line) => !lines.includes(line));
        return absent.length === 0
          ? null
          : `does not list ${absent.join(" and ")}; add ${absent.length === 1 ? "it" : "them"}, so that generated files are not committed`;
      },
    },
  ];
}

// Specs are bundled, so the compiler must resolve imports as a bundler does.
const TSCONFIG = {
  compilerOptions: {
    target: "es2023",
    lib: ["es2023", "dom"],
    module: "preserve",
    types: [],
    strict: true,
    noEmit: true,
    skipLibCheck: true,
    allowImportingTsExtensions: true,
    erasableSyntaxOnly: true,
  },
  include: ["specs", "dscheck.config.ts"],
};

function workflow({ setUp, run }: PackageManager): string {
  return `name: dscheck

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # fetch the full history, so that dscheck can compare with the base branch
      - uses: actions/setup-node@v6
        with:
          node-version: 22
${setUp.map((line) => `      - run: ${line}`).join("\n")}
      - uses: actions/cache/restore@v5
        with:
          path: node_modules/.cache/dscheck
          key: dscheck-\${{ github.run_id }}-\${{ github.run_attempt }}
          restore-keys: dscheck-
      # Keep --max-seconds below timeout-minutes, so that dscheck has time to save an unfinished search.
      # The next run resumes that search from the cache.
      - run: ${run} dscheck ci --max-seconds 1500
      - uses: actions/cache/save@v5
        if: \${{ !cancelled() }} # save the cache even if a check failed
        with:
          path: node_modules/.cache/dscheck
          key: dscheck-\${{ github.run_id }}-\${{ github.run_attempt }}
      - uses: actions/upload-artifact@v6
        if: always()
        with:
          name: dscheck-report
          path: dscheck-report
          if-no-files-found: ignore
`;
}
