/** Translates TLC's command line, including JVM options, to the arguments of `dscheck check`. */
import { readdirSync } from "node:fs";
import { delimiter, dirname, isAbsolute, join, resolve } from "node:path";
import { EXIT, UserError } from "../../base/errors.ts";
import { reading, statOf } from "../../base/os/stat.ts";
import { OPTIONS, takesValue } from "../../check/command-line/arguments.ts";

/** A parsed TLC command line. */
export interface TlcRun {
  /** The arguments for `dscheck check`: the spec, then the options. */
  readonly words: string[];
  /** Maps each ignored option, as it was written, to the reason why it has no effect. */
  readonly ignored: Map<string, string>;
  /** The values of TLC's options, by their names in lower case. */
  readonly given: Map<string, string[]>;
  /** The format and file of each `-dumpTrace`, which may be repeated. */
  readonly traces: [format: string, file: string][];
  isDepthFirst: boolean;
}

/**
 * How many values each TLC option takes. The options in the first string take none, those in the second take one, and
 * those in the third take two. `-simulate` and `-dump` may take one more.
 */
const VALUE_COUNTS = new Map(
  [
    "-deadlock -continue -difftrace -tool -simulate -modelcheck -noGenerateSpecTE -noTE -noGenerateSpecTEBin -noTEBin -cleanup -gzip -nowarning -terse",
    "-config -workers -coverage -checkpoint -recover -metadir -seed -depth -dump -lncheck -fp -fpmem -fpbits -maxSetSize -teSpecOutDir -cp -classpath --class-path -jar",
    "-dumpTrace",
  ].flatMap((names, count) => names.split(" ").map((name) => [name.toLowerCase(), count] as const)),
);

/** The JVM's options whose value may be the next word, apart from the class path. bin/java has the same list. */
const JVM_OPTION_WITH_VALUE =
  /^(-p|--(add-(opens|exports|modules|reads)|(upgrade-)?module-path|limit-modules|patch-module|enable-native-access))(=|$)/;

/** The property that selects TLC's queue. All queues except StateDeque are first in, first out. */
const QUEUE = "tlc2.tool.queue.IStateQueue";

const STOP_AFTER = "tlc2.TLC.stopAfter";

/** Enables action composition in TLC. dscheck always has it. */
const CDOT = "-Dtlc2.tool.impl.Tool.cdot=true";

/** The options that need complete levels, or that take the place of the search. */
const WITHOUT_STACK = /^(-simulate|-recover|--(max-depth|checkpoint|disk))(=|$)/;

const OF_JVM = "options of this kind affect only the JVM or TLC's storage of fingerprints and states";

/** Options that cannot change a verdict, with the reason why they have no effect. */
const IGNORED: readonly (readonly [RegExp, string])[] = [
  [/^-(fp|fpmem|fpbits|gzip|ea|da|server|jar|X.*|D(?!tlc2\.).*|Dtlc2\.tool\.fp\..*)$/, OF_JVM],
  [/^-Dtlc2\.(TLC\.(ide|progressInterval)|tool\.ModelChecker\.BAQueue)=/, OF_JVM],
  [/^-Dtlc2\.tool\.queue\./, OF_JVM],
  [/^-Dtlc2\.tool\.Simulator\.extendedStatistics\b/, "dscheck collects no extended statistics"],
  [/^-Dtlc2\.value\.Values\.width=/, "dscheck has its own layout for printed values"],
  [/^-Dtlc2\.TLCGlobals\.chkpt=/, "dscheck writes checkpoints only with -checkpoint MINUTES"],
  [
    /^-(cleanup$|Dtlc2\.tool\.ModelChecker\.vetoCleanup\b)/,
    "dscheck removes its own files when a search ends",
  ],
  [/^-(nowarning|terse)$/, "dscheck always prints warnings, and prints values in full"],
  [/^-maxSetSize$/, "dscheck has its own limit on the size of a set"],
  [/^-teSpecOutDir$/, "dscheck does not write a trace exploration spec"],
];

const REMEDIES: Readonly<Record<string, string>> = {
  "-dfid": "use --max-depth N to limit the depth of the search",
  "-aril": "remove the option, because -seed is enough to repeat a simulation",
  "-generate": "use -simulate",
  "-generateSpecTE": "use -dumpTrace tla FILE, or dscheck explore",
  "-loadTrace": "use dscheck replay FILE",
  "-debugger": "use dscheck repl or dscheck explore",
  "-inv": "define the invariant in a module, and list it under INVARIANT in the .cfg file",
  "-postCondition": "list the operator under POSTCONDITION in the .cfg file",
};

/** Returns the error for an invalid command line. Its exit code is 1, as in TLC. */
export function wrongFlag(message: string): UserError {
  return new UserError(EXIT.different, message);
}

export function translate(line: readonly string[]): TlcRun {
  const run: TlcRun = { words: [], ignored: new Map(), given: new Map(), traces: [], isDepthFirst: false };
  const specs: string[] = [];
  const rest = [...line];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const isBeforeMain = rest.includes("tlc2.TLC") || rest.includes("-jar");
    if (JVM_OPTION_WITH_VALUE.test(word))
      run.ignored.set([word, ...rest.splice(0, word.includes("=") ? 0 : 1)].join(" "), OF_JVM);
    else if (word.startsWith("--class-path="))
      rest.unshift("--class-path", word.slice(word.indexOf("=") + 1));
    else if (isBeforeMain && isUnknownOption(word)) run.ignored.set(word, OF_JVM);
    else if (word.startsWith("--") && word !== "--class-path")
      run.words.push(word, ...rest.splice(0, takesValue(word.slice(2)) ? 1 : 0));
    else if (word.startsWith("-")) readFlag(word, rest, run);
    else if (word !== "tlc2.TLC") specs.push(word);
  }
  if (specs.length !== 1)
    throw wrongFlag(
      `expected one spec, got ${specs.join(", ") || "none"}; usage: dscheck tlc [options] Spec`,
    );
  const spec = `${specs[0].replace(/\.tla$/, "")}.tla`;
  run.words.unshift(spec);
  readQueue(run);
  readTimeLimit(run);
  run.words.push(...fileWords(spec, run), ...searchWords(run), ...checkpointWords(spec, run));
  return run;
}

/** Whether a word is an option that neither TLC nor dscheck has. A `-D` property never is. */
function isUnknownOption(word: string): boolean {
  if (!word.startsWith("-") || word.startsWith("-D") || VALUE_COUNTS.has(word.toLowerCase())) return false;
  if (word.startsWith("--")) return !Object.hasOwn(OPTIONS, word.slice(2).split("=")[0]);
  return !(word in REMEDIES) && whyIgnored(word) === undefined;
}

function whyIgnored(flag: string): string | undefined {
  return IGNORED.find(([pattern]) => pattern.test(flag))?.[1];
}

/** Whether `translate` accepts a `-Dname=value`. */
export function isSupportedProperty(flag: string): boolean {
  const name = flag.slice(2).split("=")[0];
  if (name === STOP_AFTER) return /^[^=]*=-?\d+$/.test(flag);
  return name === "TLA-Library" || flag === CDOT || whyIgnored(flag) !== undefined;
}

function readFlag(flag: string, rest: string[], { ignored, given, traces }: TlcRun): void {
  const [, property, setting = ""] = /^-D([^=]+)=?(.*)$/s.exec(flag) ?? [];
  const name = flag.toLowerCase();
  const hasMore =
    (name === "-simulate" && /(num|file|stats|sched)=/.test(rest[0] ?? "")) ||
    (name === "-dump" && /^(dot|class)(,|$)/.test(rest[0] ?? ""));
  const count = (VALUE_COUNTS.get(name) ?? 0) + Number(hasMore);
  if (rest.length < count)
    throw wrongFlag(`${flag} needs ${count === 1 ? "a value" : "a format and a file"}`);
  const values = rest.splice(0, count);
  const why = whyIgnored(flag);
  if (property === "TLA-Library") given.set("-dtla-library", [setting]);
  else if (property === QUEUE) given.set("-dqueue", [setting]);
  else if (property === STOP_AFTER) given.set("-dstopafter", [setting]);
  else if (why !== undefined) ignored.set([flag, ...values].join(" "), why);
  else if (name === "-dumptrace" && values[0].toLowerCase() === "tlc")
    ignored.set(
      [flag, ...values].join(" "),
      "the file is not written, because this format holds Java objects; use json or tla",
    );
  else if (name === "-dumptrace") traces.push([values[0], values[1]]);
  else if (VALUE_COUNTS.has(name)) given.set(name, values);
  else if (flag !== CDOT)
    throw wrongFlag(`the option ${flag} is not supported; ${REMEDIES[flag] ?? "see dscheck tlc --help"}`);
}

function readQueue(run: TlcRun): void {
  const { given, words, ignored } = run;
  const [queue] = given.get("-dqueue") ?? [];
  if (queue === undefined) return;
  const flag = `-D${QUEUE}=${queue}`;
  const other = [...given.keys(), ...words].find((word) => WITHOUT_STACK.test(word));
  if (queue !== "StateDeque") ignored.set(flag, OF_JVM);
  else if (ignored.has("-Dtlc2.tool.ModelChecker.BAQueue=true"))
    ignored.set(flag, "as in TLC, BAQueue overrides this option");
  else if (other !== undefined) ignored.set(flag, `a run with ${other} cannot search depth-first`);
  else run.isDepthFirst = true;
}

/** As in TLC, the last `stopAfter` counts, and a number below 1 sets no limit. */
function readTimeLimit({ given, words, ignored }: TlcRun): void {
  const [seconds] = given.get("-dstopafter") ?? [];
  if (seconds === undefined) return;
  if (words.some((word) => /^--max-seconds(=|$)/.test(word))) {
    ignored.set(`-D${STOP_AFTER}=${seconds}`, "--max-seconds overrides this option");
    given.delete("-dstopafter");
  } else if (Number(seconds) > 0 || !/^-?\d+$/.test(seconds)) words.push("--max-seconds", seconds);
}

/** Returns the value of an option as a non-negative integer, or undefined if the option is absent. */
export function numberOf({ given }: TlcRun, flag: string): number | undefined {
  const [text] = given.get(flag) ?? [];
  if (text !== undefined && !/^\d+$/.test(text))
    throw wrongFlag(`${flag} ${text}: expected a whole number, 0 or more`);
  return text === undefined ? undefined : Number(text);
}

/** Builds `--config` and `--library`. As in TLC, the working directory is a library if the spec's path is relative. */
function fileWords(spec: string, { given, ignored }: TlcRun): string[] {
  const words: string[] = [];
  for (const name of given.get("-config") ?? []) {
    const file = /\.(cfg|tla|launch)$/.test(name) ? name : `${name}.cfg`;
    const beside = resolve(dirname(spec), file);
    words.push("--config", isAbsolute(spec) && statOf(beside) !== undefined ? beside : file);
  }
  const hasModules = (path: string): boolean =>
    statOf(path)?.isDirectory() === true &&
    reading(path, () => readdirSync(path)).some((name) => name.endsWith(".tla"));
  const paths = isAbsolute(spec) || resolve(dirname(spec)) === resolve(".") ? [] : ["."];
  for (const flag of ["-dtla-library", "-cp", "-classpath", "--class-path"])
    for (const list of given.get(flag) ?? []) {
      paths.push(...list.split(delimiter));
      if (flag !== "-dtla-library" && /\.jar\b/.test(list))
        ignored.set(`the .jar files in ${flag}`, "dscheck does not run Java code");
    }
  return [...words, ...[...new Set(paths)].filter(hasModules).flatMap((path) => ["--library", path])];
}

function searchWords(run: TlcRun): string[] {
  const { given, ignored, words } = run;
  const [workers = "1"] = given.get("-workers") ?? [];
  const [strategy = "final"] = given.get("-lncheck") ?? [];
  if (!/final$/i.test(strategy))
    ignored.set(`-lncheck ${strategy}`, "dscheck has its own schedule for checking liveness");
  if (given.has("-depth") && !given.has("-simulate"))
    ignored.set("-depth", "as in TLC, this option has an effect only with -simulate");
  const allChanges = words.some((word) => /^(--format=)?json$/.test(word)) ? [] : ["--verbose"];
  return [
    ...(workers.toLowerCase() === "auto" || words.includes("--workers") ? [] : ["--workers", workers]),
    ...(given.has("-deadlock") ? ["--no-deadlock"] : []),
    ...(given.has("-continue") ? ["--continue"] : []),
    ...(numberOf(run, "-coverage") === undefined ? [] : ["--coverage"]),
    ...(given.has("-difftrace") && !words.includes("--quiet") ? allChanges : []),
  ];
}

/** Returns the checkpoint options. As in TLC, each run gets a time-stamped directory in `-metadir` or `states`. */
function checkpointWords(spec: string, run: TlcRun): string[] {
  const { given, ignored } = run;
  const minutes = numberOf(run, "-checkpoint") ?? 0;
  const [recovered] = given.get("-recover") ?? [];
  const [metadir] = given.get("-metadir") ?? [];
  const ordered = run.isDepthFirst ? "StateDeque" : ["-simulate", "-dump"].find((flag) => given.has(flag));
  if (ordered && minutes > 0) ignored.set("-checkpoint", `dscheck cannot checkpoint a run with ${ordered}`);
  const writesCheckpoints = minutes > 0 && !ordered;
  if (metadir !== undefined && (!writesCheckpoints || recovered !== undefined))
    ignored.set(
      "-metadir",
      "this directory is used only when a new search writes checkpoints (-checkpoint MINUTES)",
    );
  if (!writesCheckpoints && recovered === undefined) return [];
  const started = new Date().toISOString().slice(2, -1).replaceAll(/[T:]/g, "-");
  const directory =
    recovered ?? join(metadir ?? join(isAbsolute(spec) ? dirname(spec) : ".", "states"), started);
  return ["--checkpoint", directory, ...(writesCheckpoints ? ["--checkpoint-minutes", String(minutes)] : [])];
}
