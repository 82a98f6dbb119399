/**
 * Documents whose examples are run: a project in which dscheck, immutable and vitest are installed, with the files that a
 * document shows, and what commands print there.
 */
import { spawnSync } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, readFileSync, renameSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import type { CheckReport } from "../../src/report/formats/json.ts";
import { cleanEnvironment, dscheck, type Ran, ROOT, Scratch } from "../cli/binary.ts";
import { COMPILER } from "../support/compiler.ts";
import { smallOrLarge } from "../support/full.ts";
import { withoutProgress } from "../support/progress.ts";

const VITEST = join(ROOT, "node_modules/vitest/vitest.mjs");

/** The directory of the project that `init` creates. If it exists, `dscheck ci` runs there. */
const GATE = "gate";

const WITH_TYPES = { DSCHECK_TYPES: undefined };

/** Undoes the test runner's setting, as no user has it. */
const WITH_SIZES = { DSCHECK_ONE_MODEL: undefined };

/** Further sizes cost about ten CPU seconds for each pass. So by default, only the full form and the samples that show them have them. */
export interface Sampling {
  readonly hasSizes?: boolean;
}

/** Large searches that pass. The lines that the manual shows are the same with two nodes, so only the full form has more. */
export const LARGE_SAMPLES = [
  "specs/dqlite.ts --set requests=3 --set restart=0",
  "examples/paper/raft.ts --set maxTerm=any --faults restart=any,duplication=any",
  "early-read.ts --set fixed=true",
  "early-ack.ts --set fixed=true",
];

/**
 * Runs a command of the manual. A check gets one worker: a second one needs more CPU time, and may change which walk
 * fails first. One worker may need more than the default time for `--vary`.
 */
function runSample(words: readonly string[], directory: string, { hasSizes }: Sampling): Ran {
  const isCheck = words[0] === "reproduce" || words[0]!.endsWith(".ts") || words.includes("--vary");
  const workers = isCheck && !words.includes("--workers") ? ["--workers", "1"] : [];
  const seconds = words.includes("--vary") ? ["--max-seconds", "240"] : [];
  const sized = LARGE_SAMPLES.includes(words.join(" ")) ? smallOrLarge(withTwoNodes(words), words) : words;
  const environment = { ...WITH_TYPES, ...(smallOrLarge(hasSizes, true) && WITH_SIZES) };
  return dscheck([...sized, ...workers, ...seconds], directory, environment);
}

function withTwoNodes(words: readonly string[]): readonly string[] {
  const others = words.filter((word, at) => word !== "--nodes" && words[at - 1] !== "--nodes");
  return [...others, "--nodes", "2"];
}

const samplesInRoot = new Map<string, Ran>();

/** Runs a command of the manual in the repository's root. Tests that need the same command share one run. */
export function sampleInRoot(words: readonly string[], sampling: Sampling = {}): Ran {
  const key = JSON.stringify([words, sampling.hasSizes === true]);
  return samplesInRoot.getOrInsertComputed(key, () => runSample(words, ROOT, sampling));
}

export class DocumentProject {
  readonly #scratch = new Scratch();
  readonly #sampling: Sampling;

  constructor(text: string, sampling: Sampling = {}) {
    this.#sampling = sampling;
    const modules = join(this.#scratch.directory, "node_modules");
    mkdirSync(modules);
    symlinkSync(ROOT, join(modules, "dscheck"), "junction");
    for (const name of ["immutable", "vitest"])
      symlinkSync(join(ROOT, "node_modules", name), join(modules, name), "junction");
    this.write("package.json", '{ "type": "module", "private": true }');
    for (const [, name, content] of text.matchAll(/^```ts file=(\S+)\n([\s\S]*?)^```$/gm))
      this.write(name!, content!);
  }

  write(name: string, text: string): void {
    this.#scratch.write(name, text);
  }

  /** Adds the files of a plain `init`. */
  init(): void {
    expect(dscheck(["init"], this.#scratch.directory).code).toBe(0);
  }

  /** Creates the project of `init --pattern`, and deletes a text from its spec. */
  initWithout(pattern: string, text: string): void {
    const { directory } = this.#scratch;
    expect(dscheck(["init", GATE, "--pattern", pattern], directory).code).toBe(0);
    const spec = `${GATE}/specs/${pattern.replace("paper-", "")}.ts`;
    this.write(spec, readFileSync(join(directory, spec), "utf8").replace(text, ""));
  }

  remove(): void {
    this.#scratch.remove();
  }

  /**
   * The document with what its commands print now. An edit, a `cp` and an `mv` apply to the commands below them.
   * `repl` and `explore` wait for input, and have tests of their own.
   */
  withOutput(text: string): string {
    return text.replaceAll(
      /^```(?:console\n\$ npx dscheck (?!repl |explore )(.+)|diff file=(\S+)|sh(?=\n(?:cp|mv) ))\n([\s\S]*?)^```$/gm,
      (block, words: string | undefined, edited: string | undefined, body: string) => {
        if (words !== undefined)
          return `\`\`\`console\n$ npx dscheck ${words}\n${this.#outputOf(wordsOf(words), body)}\`\`\``;
        if (edited === undefined) this.#copyOrMove(wordsOf(body));
        else this.#edit(edited, body);
        return block;
      },
    );
  }

  #copyOrMove([command, from, to]: readonly string[]): void {
    const { directory } = this.#scratch;
    (command === "cp" ? copyFileSync : renameSync)(join(directory, from!), join(directory, to!));
  }

  /** Applies a diff whose hunks are separated by `@@`. A reader must find exactly one place for each hunk. */
  #edit(name: string, diff: string): void {
    let text = readFileSync(join(this.#scratch.directory, name), "utf8");
    for (const hunk of diff.split(/^@@\n/m)) {
      const parts = text.split(hunk.replaceAll(/^\+.*\n|^[ -]/gm, ""));
      expect(parts, hunk).toHaveLength(2);
      text = parts.join(hunk.replaceAll(/^-.*\n|^[ +]/gm, ""));
    }
    this.write(name, text);
  }

  /** What the compiler says of the project's files; nothing if they are right. */
  compile(): string {
    const options = {
      target: "esnext",
      module: "nodenext",
      strict: true,
      noEmit: true,
      skipLibCheck: true,
      allowImportingTsExtensions: true,
      types: [],
    };
    this.write(
      "tsconfig.json",
      JSON.stringify({ compilerOptions: options, include: ["*.ts", "specs/*.ts", "examples/*.ts"] }),
    );
    return this.#run([...COMPILER, "-p", "."]).output;
  }

  test(): { readonly status: number | null; readonly output: string } {
    return this.#run([VITEST, "run", "--root", ".", "--testTimeout", "60000"]);
  }

  /** Runs a command line of the document, without its `npx dscheck`. */
  run(command: string): Ran {
    const words = wordsOf(command);
    return runSample(
      words,
      words[0] === "ci" ? this.#directoryFor("ci") : this.#scratch.directory,
      this.#sampling,
    );
  }

  /** The JSON report of a check. */
  check(words: readonly string[]): CheckReport {
    const environment = this.#sampling.hasSizes ? WITH_SIZES : {};
    return JSON.parse(dscheck([...words, "--format", "json"], this.#scratch.directory, environment).stdout);
  }

  /**
   * What a command prints, with the line about time as it was printed before: it is different in every run.
   * A line `[...]` stands for lines that are left out; they are left out again if the rest is the same up to
   * numbers. Otherwise all is given, to be shortened by hand.
   */
  #outputOf(words: readonly string[], before: string): string {
    const directory = this.#directoryFor(words[0] === "diff" ? words[1]! : words[0]!);
    const sampling = /^Sizes /m.test(before) ? { hasSizes: true } : this.#sampling;
    const { stdout, stderr } =
      directory === ROOT
        ? sampleInRoot(this.#withReportsInProject(words), sampling)
        : runSample(words, directory, sampling);
    expect(withoutProgress(stderr)).toBe("");
    const time = /^Time .*\n(?: .*\n)*/m;
    const [known] = time.exec(before) ?? [];
    const now = known === undefined ? withPassTimes(stdout, before) : stdout.replace(time, () => known);
    return shortened(now, before) ?? now;
  }

  /** Keeps the files of `--report KIND=FILE` out of the repository. */
  #withReportsInProject(words: readonly string[]): string[] {
    return words.map((word, at) => {
      const [kind, file = "-"] = word.split("=");
      const isFile = words[at - 1] === "--report" && file !== "-";
      return isFile ? `${kind}=${join(this.#scratch.directory, file)}` : word;
    });
  }

  #directoryFor(first: string): string {
    const { directory } = this.#scratch;
    if (first === "ci") return existsSync(join(directory, GATE)) ? join(directory, GATE) : directory;
    return existsSync(join(directory, first)) ? directory : ROOT;
  }

  #run(words: readonly string[]): { readonly status: number | null; readonly output: string } {
    const { status, stdout, stderr } = spawnSync(process.execPath, words, {
      cwd: this.#scratch.directory,
      env: { ...cleanEnvironment(), NO_COLOR: "1" },
      encoding: "utf8",
    });
    return { status, output: stdout + stderr };
  }
}

/** Keeps the earlier times at the ends of the lines of `dscheck ci`. */
function withPassTimes(now: string, before: string): string {
  const time = /(?<=^ok .*(?:states?|sets?)) +[\d.:]+ (?:s|min)$/gm;
  const known: string[] = before.match(time) ?? [];
  return now.replace(time, (measured) => known.shift() ?? measured);
}

/** Splits a command at the spaces outside double quotes, as a shell does. */
function wordsOf(command: string): string[] {
  return command.match(/(?:"[^"]*"|\S)+/g)!.map((word) => word.replaceAll('"', ""));
}

const LEFT_OUT = "[...]";

/** A text with lines left out where an earlier text has `[...]`; null if the earlier text was not like it. */
function shortened(whole: string, earlier: string): string | null {
  const lines = whole.trimEnd().split("\n");
  const kept: string[] = [];
  let at = 0;
  let mayLeaveOut = false;
  for (const line of earlier.trimEnd().split("\n")) {
    if (line === LEFT_OUT) {
      mayLeaveOut = true;
      kept.push(line);
      continue;
    }
    const found = lines.findIndex((other, n) => n >= at && withoutNumbers(other) === withoutNumbers(line));
    if (found < 0 || (found > at && !mayLeaveOut)) return null;
    kept.push(lines[found]!);
    at = found + 1;
    mayLeaveOut = false;
  }
  return at === lines.length || mayLeaveOut ? `${kept.join("\n")}\n` : null;
}

function withoutNumbers(line: string): string {
  return line.replaceAll(/\d[\d,.]*/g, "0");
}
