/** The files that `dscheck init` writes. If a file already exists, its `lacks` function says what is missing. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { jsonText } from "../../check/command-line/terminal.ts";
import { type Dependency, manifestMistake, packed, textsIn, wrongDependency } from "./dependency.ts";
import type { Location } from "./location.ts";
import { readmePath, readmeText, SKILL_PATH } from "./readme.ts";
import type { Starter } from "./start.ts";
import { nightlyPath, nightlyText, workflowLacks, workflowPath, workflowText } from "./workflow.ts";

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

export interface Project extends Location {
  /** The absolute path of the project. */
  readonly directory: string;
  readonly name: string;
  /** The path of the lock file, relative to the project. */
  readonly lockFile: string;
}

export function initFiles(project: Project, dscheck: Dependency, start: Starter): readonly InitFile[] {
  const { directory, name, manager, lockFile } = project;
  const nothing = (): null => null;
  return [
    {
      path: "package.json",
      content: () =>
        jsonText({
          name,
          private: true,
          type: "module",
          engines: { node: ">=26" },
          scripts: { check: "dscheck ci" },
          devDependencies: { dscheck: dscheck.range },
          // Declare that esbuild's install script is not needed. npm asks the user about any script not listed here.
          allowScripts: { esbuild: false },
        }),
      what: `adds dscheck ${dscheck.version} and a "check" script`,
      lacks: (present) => {
        const mistake = manifestMistake(present.toString());
        if (mistake !== null) return `is not valid JSON: ${mistake}; fix it before you continue`;
        const wrong = wrongDependency(present.toString(), directory, dscheck, lockFile);
        return wrong === null ? null : `${wrong}; the ${manager.name} command below fixes this`;
      },
    },
    ...(dscheck.file === null
      ? []
      : [
          {
            path: dscheck.file,
            content: packed,
            what: "the copy of dscheck to install",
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
      lacks: (present) =>
        present.includes(start.spec)
          ? null
          : `does not list ${start.spec}, so dscheck ci does not check that spec`,
    },
    ...readmeFiles(project, start),
    {
      path: SKILL_PATH,
      content: skillText,
      what: "instructions for coding agents",
      lacks: (present) =>
        present.toString().replaceAll("\r", "") === skillText()
          ? null
          : "differs from this version's; to update the file, delete it and run dscheck init again",
    },
    ...workflowFiles(project, start),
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
      what: "keeps packages and reports out of git",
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

function skillText(): string {
  return readFileSync(new URL("../../../SKILL.md", import.meta.url), "utf8").replaceAll("\r", "");
}

/** A project that already has its workflow gets no nightly one, because it may have such a job, or want none. */
function workflowFiles(project: Project, start: Starter): InitFile[] {
  const textOf = textsIn(project.directory);
  const lacks = (present: Buffer): string | null => workflowLacks(present.toString(), project);
  const gate = {
    path: workflowPath(project),
    content: () => workflowText(project),
    what: "runs dscheck ci in GitHub Actions",
    lacks,
  };
  const nightly = {
    path: nightlyPath(project),
    content: () => nightlyText(project),
    what: "takes new random walks every night",
    lacks,
  };
  const exists = ({ path }: InitFile): boolean => existsSync(join(project.directory, path));
  const hasWalks = /\bsimulate: true/.test(textOf("dscheck.config.ts") || start.config);
  return exists(nightly) || (hasWalks && !exists(gate)) ? [gate, nightly] : [gate];
}

/** A project with its own configuration gets no README, because that would describe other checks. */
function readmeFiles({ directory, manager }: Project, start: Starter): InitFile[] {
  if (existsSync(join(directory, "dscheck.config.ts"))) return [];
  const what = "explains how to run and extend checks";
  return [
    { path: readmePath(directory), content: () => readmeText(start, manager.run), what, lacks: () => null },
  ];
}

// Specs are bundled, so the compiler must resolve imports as a bundler does.
const TSCONFIG = {
  compilerOptions: {
    target: "esnext",
    lib: ["esnext", "dom"],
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
