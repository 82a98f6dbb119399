/** The text of `--help`. The help of each option is in the table of arguments.ts. */
import { documentPath } from "../check/documents.ts";
import { EXIT } from "../check/errors.ts";
import type { Command } from "../check/options/option-table.ts";
import { capital, columns, hang } from "../report/layout.ts";
import { OPTIONS } from "./arguments.ts";

const USAGES: Readonly<Record<Command, readonly [usage: string, summary: string]>> = {
  check: ["check <spec>", "check a spec (the default: dscheck <spec>)"],
  resume: ["resume <directory>", "go on with a search that --checkpoint has kept there"],
  suite: ["suite [words]", "check the specs of this package, or some, against their recorded counts"],
  init: ["init [directory]", "write a first spec, a configuration and a workflow; overwrites nothing"],
  ci: ["ci", "run the checks of dscheck.config.ts, as a gate for changes"],
  describe: ["describe <spec>", "parameters, actions, properties and faults of a spec"],
  diff: ["diff <old> <new>", "what changed between two versions of a spec: verdicts, counts, behaviours"],
  replay: ["replay <file>", "take the steps of a scenario (YAML) or of a recorded trace (JSON)"],
  conform: ["conform <log> <spec>", "check logs of a real system against a spec; - is standard input"],
  bugs: ["bugs [words]", "patterns of fault tolerance and published bugs, by words of a symptom"],
  reproduce: ["reproduce <bug>", "show a bug or a pattern: its shortest trace, and any known repair"],
  mutate: ["mutate <spec>", "change its rules one at a time, and print the changes that no property notices"],
  explore: ["explore <spec>", "walk through a spec by hand, in the browser"],
  spark: ["spark <spec>", "check a spec on an Apache Spark cluster; SPARK.md says how to begin"],
  repl: ["repl <spec>", "walk through a spec, or on from a trace, by hand in the terminal"],
  tlc: ["tlc <spec>", "check a spec in TLA+ with TLC's options and exit codes"],
};

const EXAMPLES: readonly (readonly [Command, string, string])[] = [
  ["check", "specs/raft.ts --nodes 3", "three servers, default bounds"],
  ["check", "specs/raft.ts --faults restart=1,loss=2", "with faults"],
  ["check", "my.ts --faults crash=2 --minimal-faults", "how few break it"],
  ["check", "specs/raft.ts --property LogMatching", "one property"],
  ["check", "my.ts --set bug=none --expect holds", "0 if it holds, else 1"],
  ["check", "specs/raft.ts --nodes 7 --simulate", "too large to search"],
  ["check", "Raft.tla --config Small.cfg --set N=4", "a spec in TLA+"],
  ["check", "my.ts --format json > report.json", "the report as JSON"],
  ["check", "my.ts --checkpoint kept", "takes days? keep it"],
  ["resume", "resume kept --max-memory 90%", "and go on with it"],
  ["tlc", "tlc -workers auto -config Small Raft", "in place of TLC"],
  ["tlc", "tlc -simulate num=1000 -depth 50 Raft", "random walks"],
  ["describe", "describe specs/raft.ts", "what can be set"],
  ["diff", "diff --base main specs/raft.ts", "against a git revision"],
  ["diff", "diff old.ts new.ts --observe messages", "by the messages alone"],
  ["diff", "diff a.ts b.ts --set new:mode=fast", "a parameter of one version"],
  ["explore", "explore specs/raft.ts --nodes 3", "pick the steps yourself"],
  ["repl", "repl specs/raft.ts --nodes 3", "pick them in the terminal"],
  ["repl", "repl report.json", "go on from a counterexample"],
  ["replay", "replay scenarios/split-vote.yaml", "a path, and what it claims"],
  ["replay", "replay report.json --report html=t.html", "a recorded trace, drawn"],
  ["conform", "conform *.ndjson --map map.ts my.ts", "does the code follow it?"],
  ["ci", "ci --base main", "what a change must pass"],
  ["init", "init consensus", "a new project"],
  ["init", "init payments --pattern retry", "one that begins with a pattern"],
  ["bugs", 'bugs "two primaries"', "what causes it, and what helps"],
  ["bugs", "bugs snapshot", "who had a bug with snapshots"],
  ["reproduce", "reproduce mallory-11", "dqlite's failed truncation"],
  ["mutate", "mutate my.ts --nodes 3", "is a property missing?"],
  ["spark", "spark my.ts --master yarn --storage hdfs:///d", "many machines"],
  ["suite", "suite --all", "every packaged model"],
];

/** Returns the help for one command, or the general help if `command` is null. */
export function helpText(command: Command | null): string {
  const options = Object.entries(OPTIONS).filter(([, option]) => option.of.includes(command ?? "check"));
  const examples = EXAMPLES.filter(([of]) => command === null || of === command);
  const lines =
    command === null
      ? [
          "dscheck <spec> [options]",
          "",
          ...hang("", PURPOSE, WIDTH),
          "",
          "Commands",
          ...columns(Object.values(USAGES), "  ", WIDTH),
        ]
      : [
          `dscheck ${USAGES[command][0]} [options]`,
          "",
          ...hang("", capital(`${USAGES[command][1]}.`), WIDTH),
        ];
  lines.push("", command === null ? "Options of check" : "Options");
  lines.push(
    ...columns(
      options.map(([name, { value, help, helpOf }]) => [
        `--${name}${value === undefined ? "" : ` ${value}`}`,
        helpOf?.[command ?? "check"] ?? help,
      ]),
      "  ",
      WIDTH,
    ),
  );
  if (command === "tlc") lines.push("", ...hang("", `${TLC_OPTIONS} ${documentPath("TLA.md")}`, WIDTH));
  lines.push(
    "",
    "Examples",
    ...columns(
      examples.map(([, line, meaning]) => [`dscheck ${line}`, meaning]),
      "  ",
      WIDTH,
      EXAMPLE_COLUMNS,
    ),
  );
  const codes = EXIT_CODES[command ?? "check"];
  if (codes !== undefined) lines.push("", "Exit codes", ...columns(codes, "  ", WIDTH));
  if (command === null) lines.push("", "How to write a spec", `  ${documentPath("REFERENCE.md")}`);
  return `${lines.join("\n")}\n`;
}

const WIDTH = 80;
const EXAMPLE_COLUMNS = 50;

const TLC_OPTIONS =
  "It takes most options of a check, and these of TLC: -config, -workers, -deadlock, -continue, -coverage, -difftrace, -tool, -dump, -dumpTrace, -checkpoint, -metadir, -recover, -simulate, -depth, -seed, -DTLA-Library, -Dtlc2.TLC.stopAfter. Options of the JVM and of fingerprints have no effect. See";

const PURPOSE =
  "Explores every reachable state of a protocol that is written in TypeScript or TLA+, and prints a shortest " +
  "counterexample when a property fails.";

type Codes = readonly (readonly [code: string, meaning: string])[];

const CODES_OF_CHECK: Codes = [
  [`${EXIT.ok}`, "every property holds, within the bounds that are named; or --expect is met"],
  [`${EXIT.different}`, "--expect is not met"],
  [`${EXIT.deadlock}`, "a deadlock"],
  [`${EXIT.invariant}`, "an invariant is violated"],
  [`${EXIT.step}`, "a step property or a temporal property is violated"],
  [`${EXIT.assertion}`, "an assertion in an action failed"],
  [`${EXIT.unreached}`, "something that must be reachable is not"],
  [`${EXIT.actionThrew} to ${EXIT.temporalThrew}`, "an action, a property or a temporal property threw"],
  [`${EXIT.rule}`, "the spec is not pure or not symmetric"],
  [`${EXIT.stopped}, ${EXIT.interrupted}`, "stopped at a limit, interrupted: no verdict"],
  [`${EXIT.assumption}, ${EXIT.spec}, ${EXIT.option}`, "wrong parameters together, wrong spec, wrong option"],
  [`${EXIT.system}, ${EXIT.internal}`, "the system failed, an error in dscheck"],
];

/** The exit codes that each command's help lists. Other commands exit with 0 or with the codes of `check`. */
const EXIT_CODES: Partial<Readonly<Record<Command, Codes>>> = {
  check: CODES_OF_CHECK,
  resume: CODES_OF_CHECK,
  spark: CODES_OF_CHECK,
  ci: [
    [`${EXIT.ok}`, "every check that was run is as expected"],
    [`${EXIT.different}`, "a check is not, or is unfinished"],
    [`${EXIT.spec}, ${EXIT.option}`, "the configuration cannot be loaded, or is wrong"],
    [`${EXIT.interrupted}, ${EXIT.system}`, "interrupted, or a report cannot be written"],
  ],
  conform: [
    [`${EXIT.ok}`, "the spec explains every log"],
    [`${EXIT.mismatch}`, "a log has a line that the spec does not explain"],
    [`${EXIT.invariant}, ${EXIT.step}`, "a log conforms, and violates an invariant or a step property"],
    [`${EXIT.spec}, ${EXIT.option}`, "the spec or the map is wrong; an option is, or a line cannot be read"],
    [`${EXIT.stopped}`, "stopped at a limit: no verdict"],
  ],
  diff: [
    [`${EXIT.ok}`, "same behaviours and same verdicts"],
    [`${EXIT.different}`, "different behaviours or verdicts"],
    [`${EXIT.stopped}`, "undecided at a limit"],
  ],
  replay: [
    [`${EXIT.ok}`, "the claim is met, or there is none"],
    [`${EXIT.different}`, "the claim is not met, or a step is not possible"],
  ],
};
