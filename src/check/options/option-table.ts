/**
 * One row for each option of a check. A row gives the option's flags, the commands that accept them, the help text, and
 * the results that the option affects. The parser, the help, printed commands and the result cache's key are derived
 * from these rows. docs/internals/extending.md lists the other places that a new option needs.
 */

import type { CheckOptions } from "./check-options.ts";
import type { Caller, Option, RunMode } from "./combinations/features.ts";

/** The commands, each with its usage and its summary for the help. */
export const USAGES = {
  check: ["check <spec>", "check a spec (the default: dscheck <spec>)"],
  resume: ["resume <directory>", "resume a search that --checkpoint or --disk saved in this directory"],
  suite: ["suite [filter]", "check the specs that come with dscheck against their recorded results"],
  init: ["init [directory]", "create an example spec, a configuration and a CI workflow; overwrites no file"],
  ci: ["ci [name...]", "run the checks that are listed in dscheck.config.ts: all, or the named ones"],
  describe: ["describe <spec>", "list the parameters, actions, properties and faults of a spec"],
  diff: ["diff <old> <new>", "compare the verdicts, state counts and behaviours of two versions of a spec"],
  replay: [
    "replay <file>",
    "replay a scenario (YAML), a recorded trace (JSON), or the last failure of a spec",
  ],
  conform: ["conform <log> <spec>", "check a real system's logs against a spec; use - for standard input"],
  drive: ["drive <trace>", "take the steps of a counterexample on a real library"],
  bugs: ["bugs [words]", "list published bugs and fault-tolerance patterns, or search them by symptom"],
  reproduce: ["reproduce <bug>", "show a trace of a known bug or pattern, and check any repair"],
  mutate: ["mutate <spec>", "make small changes to a spec, and list the changes that cause no failure"],
  explore: ["explore <spec>", "step through a spec interactively in the browser"],
  spark: ["spark <spec>", "check a spec on an Apache Spark cluster (see docs/commands/LONG-SEARCHES.md)"],
  repl: ["repl <spec>", "step through a spec, or continue a trace, interactively in the terminal"],
  tlc: ["tlc <spec>", "check a TLA+ spec with TLC's options and exit codes"],
} as const;

export type Command = keyof typeof USAGES;

export const COMMANDS = Object.keys(USAGES) as readonly Command[];

/** The commands that can fail on a note, but check no types. */
const UNTYPED_GATES = ["conform", "replay", "diff", "drive", "mutate"] as const;

const EXPECT_HELP =
  "exit with 0 if the verdict is OUTCOME, and with 1 on any other verdict; OUTCOME is holds, holds-without-warnings, deadlock, violated[:NAME], unreached[:NAME] or stopped";

export interface Flag {
  readonly of: readonly Command[];
  /** The placeholder for the flag's value in the help. A flag without a value is a switch. */
  readonly value?: string;
  readonly repeatable?: true;
  /** Set for a switch that also has the form `--flag=a,b`. Without the `=`, a name would look like the path of the spec. */
  readonly takesNames?: true;
  readonly help: string;
  /** Replaces `help` for commands in which the flag has a different meaning. */
  readonly helpOf?: Partial<Readonly<Record<Command, string>>>;
}

interface OptionTraits {
  /**
   * The effect of the option:
   * - `search`, the default: the verdict and the trace.
   * - `stopped`: the option is a limit. It affects the verdict and the trace only if the search reaches it.
   * - `ending`: only the exit code.
   * - `nothing`: only the output, or where and how fast the search runs.
   */
  readonly decides?: "search" | "stopped" | "ending" | "nothing";
}

/**
 * A row of OPTION_TABLE. Its flag is named after the option: `--max-depth` sets `maxDepth`. A flag that takes no value
 * sets the option to `true`. A row without `of` has no such flag.
 */
type TableRow = OptionTraits &
  (Flag | { readonly of?: never }) & {
    /** The flag's name, if it differs from the option's. */
    readonly flag?: string;
    /** The flag `--no-NAME`, which sets the option to `false` or to an empty list. */
    readonly off?: Flag;
  };

/** A row with the names of its flags. */
export type OptionRow = OptionTraits &
  Required<Pick<OptionTraits, "decides">> &
  Readonly<Record<"on" | "off", (Flag & { readonly name: string }) | undefined>>;

/** The commands that load a spec with parameters. */
export const SPEC_COMMANDS: readonly Command[] = [
  "check",
  "describe",
  "replay",
  "explore",
  "repl",
  "diff",
  "mutate",
  "spark",
  "conform",
];

const TLA_COMMANDS: readonly Command[] = ["check", "describe", "replay", "explore", "repl", "spark"];

function withMaxNodes(help: string): Record<"diff" | "reproduce", string> {
  return { diff: `with --max-nodes: ${help}`, reproduce: `with --max-nodes: ${help}` };
}

/** The help and printed commands list the options in this order. */
export const OPTION_TABLE = {
  nodes: {
    of: SPEC_COMMANDS,
    value: "N",
    help: "short for --set nodes=N",
  },
  set: {
    of: SPEC_COMMANDS,
    value: "NAME=VALUE",
    repeatable: true,
    help: "set a parameter of the spec (repeatable)",
  },
  faults: {
    of: SPEC_COMMANDS,
    value: "NAME=N,...",
    repeatable: true,
    help: "set the spec's fault budgets, such as restart=1,loss=2; restart=any allows any number of restarts",
  },
  oneModel: {
    of: ["check"],
    help: "search only the given size: not the sizes in the spec's checks, and no larger or smaller ones",
  },
  config: {
    of: [...TLA_COMMANDS, "ci"],
    value: "FILE",
    help: "TLA+: the configuration file (default: the .cfg with the same name as the spec)",
    helpOf: { ci: "the configuration file (default: dscheck.config.ts)" },
  },
  library: {
    of: TLA_COMMANDS,
    value: "DIRECTORY",
    repeatable: true,
    help: "TLA+: also search this directory for modules (repeatable)",
  },
  messageFields: {
    of: ["check", "describe", "replay", "explore"],
    value: "FROM,TO",
    help: "TLA+: the fields with the sender and the receiver of a message, or none (default: a guess)",
  },
  refines: {
    of: ["check", "diff"],
    value: "SPEC",
    help: "check that the spec refines the abstract spec SPEC, instead of checking its properties; needs --map",
    helpOf: {
      diff: "instead of comparing two versions, check that one spec refines the abstract spec SPEC; takes the options and has the exit codes of dscheck check",
    },
  },
  map: {
    of: ["check", "diff", "conform", "drive"],
    value: "FILE",
    help: "with --refines: FILE maps each state to an abstract state (see docs/language/REFINEMENT.md)",
    helpOf: {
      conform: "FILE maps log events to spec steps (see docs/real-code/CONFORM.md)",
      drive:
        "FILE maps the steps of the trace to inputs and messages of the library (see docs/real-code/REAL-CODE.md)",
    },
  },
  trustView: {
    of: ["check"],
    help: "TLA+: apply the VIEW even if it may hide a violation",
  },
  trustSymmetry: {
    of: ["check", "spark"],
    help: "TLA+: apply the SYMMETRY without testing that the spec is symmetric",
  },
  properties: {
    flag: "property",
    of: ["check", "mutate", "spark", "conform", "diff"],
    value: "NAME",
    repeatable: true,
    help: "check only this property (repeatable, or a list: A,B)",
    helpOf: { diff: "with --max-nodes: check only this property (repeatable, or a list: A,B)" },
    off: {
      of: ["check", "spark", "conform"],
      help: "check no properties; only count states and check for deadlocks",
      helpOf: { conform: "check no properties" },
    },
  },
  skipProperties: {
    flag: "skip-property",
    of: ["check", "mutate", "spark"],
    value: "NAME",
    repeatable: true,
    help: "do not check this property (repeatable, or a list: A,B)",
  },
  only: {
    of: ["check", "mutate", "spark", "diff"],
    value: "KIND",
    help: "'temporal' checks only the temporal properties, 'safety' only the others, and 'guarantees' only those that the spec names in m.guarantees",
    helpOf: {
      spark:
        "'safety' omits the temporal properties, and 'guarantees' checks only those that the spec names in m.guarantees",
      diff: "with --max-nodes: check only the 'temporal' or 'safety' properties, or the 'guarantees'",
    },
  },
  symmetry: {
    off: {
      of: ["check", "mutate", "spark"],
      help: "turn off symmetry reduction: explore every permutation of interchangeable ids",
    },
  },
  deadlock: {
    off: {
      of: ["check", "diff", "mutate", "spark"],
      help: "do not check for deadlocks",
    },
  },
  skipIdle: {
    of: ["check"],
    help: "skip losses, and deliveries that change nothing, if no property can depend on them; deadlocks are checked in a smaller size, and a temporal property needs all steps",
  },
  reduce: {
    of: ["check", "diff", "reproduce"],
    help: "store sets of states, which is faster with many nodes; deadlocks and temporal properties are checked in a smaller size, and a trace need not be shortest. --max-states then counts sets, --coverage says only whether an action was taken, and some workers may stay idle",
    helpOf: withMaxNodes("search sets of states; checks no deadlock and no temporal property"),
  },
  simulate: {
    of: ["check", "diff", "reproduce"],
    help: "look for violations with random walks, in a model that is too large to search; limited by --max-seconds (default: 60) and --max-depth (default: 200)",
    helpOf: withMaxNodes("look for the bug with random walks; the repair still gets a full search"),
  },
  seed: {
    of: ["check", "ci", "diff"],
    value: "N",
    help: "random seed for --simulate and for random values in TLA+ (default: 1)",
    helpOf: {
      ci: "use this seed in each simulation that expects to find nothing",
      diff: "with --repeat: the seed of the command that has the key (default: 1)",
    },
  },
  vary: {
    of: ["check"],
    takesNames: true,
    help: "with --simulate: also try other numbers of nodes and larger budgets, and report the smallest that fail; --vary=A,B varies only the parameters A and B",
  },
  requireProgress: {
    of: ["check"],
    help: "with --simulate: fail if the fair actions make no progress towards a temporal property, even if it is not selected",
  },
  known: {
    of: ["check"],
    value: "NAME",
    repeatable: true,
    help: "with --simulate on a library: continue after each finding, and do not fail for the one with this name; * stands for any text (repeatable)",
  },
  repeat: {
    of: ["check", "diff"],
    value: "KEY",
    help: "with --simulate: repeat the counterexample whose command has this key",
    helpOf: {
      diff: "check a repair in the smallest model that shows the failure of this key; a scenario in place of the old spec does the same",
    },
  },
  continue: {
    of: ["check", "spark"],
    help: "continue after a violation until every property is decided",
  },
  audit: {
    of: ["check"],
    value: "full|sample",
    help: "how thoroughly to test that the spec's functions are pure and symmetric: 'full' tests every call under permutations of the ids, 'sample' tests only some calls",
    off: { of: ["check"], help: "do not check that the spec is pure and symmetric" },
  },
  split: {
    off: {
      of: ["check"],
      help: "store each Set or Map as one value, not as one value per key; the search may be much slower",
    },
  },
  maxDepth: {
    of: ["check", "spark"],
    value: "N",
    help: "explore at most N steps from an initial state",
  },
  maxStates: {
    of: ["check", "resume", "explore", "repl", "diff", "spark", "conform"],
    value: "N",
    help: "stop at N distinct states, without a verdict",
    helpOf: {
      conform: "stop checking a log after N states (default: 200,000, plus 100 per line)",
      diff: "stop at N states of each version (default: 200,000; none with --max-nodes)",
      explore: "stop the search for violations at N states (default: 2,000,000)",
      repl: "stop the command until at N states (default: 10,000)",
    },
    decides: "stopped",
  },
  maxSeconds: {
    of: ["check", "resume", "explore", "ci", "conform", "diff", "reproduce"],
    value: "S",
    help: "stop after S seconds, without a verdict",
    helpOf: {
      ci: "stop after S seconds in total for all checks",
      conform: "stop checking a log after S seconds",
      ...withMaxNodes("stop each search after S seconds (default: 120)"),
    },
    decides: "stopped",
  },
  maxMemory: {
    of: ["check", "resume", "suite", "explore", "diff", "ci", "reproduce", "spark"],
    value: "SIZE",
    help: "memory limit, such as 4GiB, 512MiB, 75% or a number of bytes (default: 75% of the machine's or container's memory; 10% on Windows)",
    helpOf: { spark: "memory limit of each task's Node.js process, such as 4GiB (default: 1GiB)" },
    decides: "stopped",
  },
  expect: {
    of: ["check", "spark"],
    value: "OUTCOME",
    help: `${EXPECT_HELP}; with --simulate, also nothing-found or no-progress[:NAME]`,
    helpOf: { spark: EXPECT_HELP },
    decides: "ending",
  },
  types: {
    of: ["check", "resume", "ci", "spark"],
    value: "MODE",
    help: "how to treat likely type errors in a TypeScript spec: 'error' fails the check (default), 'note' only warns, 'off' skips the type check",
    helpOf: { ci: "error, note or off: overrides the field types of the configuration and its checks" },
    // The types are checked anew in every run, so cached results and checkpoints do not depend on this option.
    decides: "nothing",
  },
  // Both are applied to the finished result, so cached results and checkpoints do not depend on them.
  strict: {
    of: ["check", "resume", "ci", "spark", ...UNTYPED_GATES],
    help: "fail on doubts, such as a likely mistake or an action that never runs; the default, except for TLA+",
    off: { of: ["check", "resume", "ci", "spark", ...UNTYPED_GATES], help: "print doubts only as warnings" },
    decides: "nothing",
  },
  allowNotes: {
    flag: "allow-note",
    of: ["check", "resume", "ci", "spark", ...UNTYPED_GATES],
    value: "ID",
    repeatable: true,
    help: "accept the doubt with this id, or all doubts of this kind (repeatable, or a list: A,B)",
    decides: "nothing",
  },
  workers: {
    of: ["check", "resume", "suite", "explore", "diff", "ci", "reproduce", "mutate", "conform"],
    value: "N",
    help: "number of worker threads for a large search (default: as many as the work pays for, up to all cores)",
    helpOf: { suite: "number of worker threads (default: up to all cores; 1 for a small model)" },
    decides: "nothing",
  },
  checkpoint: {
    of: ["check"],
    value: "DIRECTORY",
    help: "save checkpoints in this directory, so that dscheck resume can continue the search",
    decides: "nothing",
  },
  disk: {
    of: ["check"],
    value: "DIRECTORY",
    help: "like --checkpoint, but also store states in this directory when they do not fit in memory",
    decides: "nothing",
  },
  checkpointMinutes: {
    of: ["check", "resume"],
    value: "N",
    help: "write a checkpoint at most every N minutes (default: 10); 0 means after every level of the breadth-first search",
    decides: "nothing",
  },
  // Set by the command `dscheck resume`.
  resume: { decides: "nothing" },
  fullStates: {
    of: ["check", "resume", "replay", "reproduce", "spark"],
    help: "print the whole state at every step of a trace",
    decides: "nothing",
  },
  // Only callers of `check()` can set these.
  onProgress: { decides: "nothing" },
  signal: { decides: "nothing" },
} as const satisfies { readonly [K in Exclude<keyof CheckOptions, "parameters">]-?: TableRow };

export type OptionName = keyof typeof OPTION_TABLE;

/** The kinds of `--report`, for the commands that cannot write all. A replay has traces, but no counts or verdicts. */
export const LIMITED_REPORTS = {
  conform: ["json", "sarif", "github", "html"],
  diff: ["text", "json", "markdown"],
  replay: ["html", "itf", "tlc", "shiviz", "mermaid", "scenario", "vitest", "script"],
} as const;

/** The options that only the command line has. They choose how the command runs its checks, and what it prints. */
const COMMAND_OPTIONS = {
  minimalFaults: {
    of: ["check"],
    help: "for each property, find the smallest combinations of faults that violate it; --faults gives the maximum number of each fault",
  },
  watch: { of: ["check"], help: "check again whenever the spec or an import is saved, but not a data file" },
  dumpGraph: {
    of: ["check"],
    value: "FILE",
    help: "also write the state graph for Graphviz (at most 2,000 states; symmetry is not used)",
  },
  walks: {
    of: ["check"],
    value: "N",
    help: "with --simulate: also write N passing walks beside the files of --report itf and --report script, for tests of your code",
  },
  format: {
    of: COMMANDS.filter((command) => command !== "init" && command !== "repl"),
    value: "text|json",
    help: "the format of standard output (default: text)",
  },
  report: {
    of: ["check", "resume", "replay", "diff", "reproduce", "spark", "conform"],
    repeatable: true,
    value: "KIND=FILE",
    help: "also write a report to FILE; KIND is junit, sarif, markdown, ... (repeatable; see docs/commands/REPORTS.md)",
    helpOf: Object.fromEntries(
      Object.entries(LIMITED_REPORTS).map(([command, kinds]) => [
        command,
        `also write a report to FILE; KIND is one of ${kinds.join(", ")} (repeatable)`,
      ]),
    ),
  },
  verbose: {
    of: ["check", "resume", "spark", "reproduce", "bugs", "ci"],
    helpOf: {
      ci: "also print the details of each check that passes, and every change in a trace",
      bugs: "print whole symptoms, with the failing property or the cause and repair",
    },
    help: "print the full report: all parameters, properties and statistics, and every change in a trace",
  },
  coverage: {
    of: ["check", "resume", "spark"],
    help: "print how often each action was enabled, and how many steps it produced",
  },
  quiet: {
    of: ["check", "resume", "spark"],
    help: "print only the final summary, without progress or traces",
  },
} as const satisfies Partial<Record<RunMode | Option, Flag>>;

type CommandOption = keyof typeof COMMAND_OPTIONS;

function rowsOf<Name extends string>(table: Readonly<Record<Name, TableRow>>): [Name, OptionRow][] {
  return Object.entries<TableRow>(table).map(([option, row]) => {
    const name = option.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
    const on = row.of && { ...row, name: row.flag ?? name };
    return [
      option as Name,
      { decides: "search", ...row, on, off: row.off && { ...row.off, name: `no-${name}` } },
    ];
  });
}

export const OPTION_ROWS = rowsOf<OptionName>(OPTION_TABLE);

/** The rows of all options of `check()` but its callbacks. The type demands that the table of combinations knows each. */
export const FEATURE_ROWS = OPTION_ROWS.flatMap(
  ([name, row]): [OptionName & (RunMode | Option), OptionRow][] =>
    name === "onProgress" || name === "signal" ? [] : [[name, row]],
);

/** The rows of all options of a check, including those that only the command line has. */
export const FLAG_ROWS = [...OPTION_ROWS, ...rowsOf<CommandOption>(COMMAND_OPTIONS)];

export const CHECK_FLAGS: Readonly<Record<string, Flag>> = Object.fromEntries(
  FLAG_ROWS.flatMap(([, { on, off }]) => [on, off].flatMap((flag) => (flag ? [[flag.name, flag]] : []))),
);

/** Returns the option's flag for use in messages, or the option's name if it has no flag. */
function flagOf(name: OptionName): string {
  const [, { on, off }] = OPTION_ROWS.find(([option]) => option === name)!;
  const flag = on ?? off;
  return flag === undefined ? name : `--${flag.name}`;
}

export type { Caller };

export function labelOf(key: OptionName, caller: Caller): string {
  return caller === "command" ? flagOf(key) : key;
}

/** A value for a parameter of the spec, and the option that gave it. */
export interface GivenParameter {
  readonly name: string;
  readonly value: number | boolean | string;
  readonly by: "nodes" | "set" | "faults";
}
