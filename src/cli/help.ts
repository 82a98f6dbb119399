/** The text of `--help`. The help of each option is in the table of arguments.ts. */
import { documentPath } from "../check/documents.ts";
import { EXIT } from "../check/errors.ts";
import { type Command, USAGES } from "../check/options/option-table.ts";
import { capital, columns, hang } from "../report/layout.ts";
import { OPTIONS } from "./arguments.ts";

const EXAMPLES: readonly (readonly [Command, string, string])[] = [
  ["check", "specs/raft.ts --nodes 3", "check with three servers"],
  ["check", "specs/raft.ts --faults restart=1,loss=2", "check with faults"],
  ["check", "my.ts --faults crash=2 --minimal-faults", "find the fewest faults that violate a property"],
  ["check", "specs/raft.ts --property LogMatching", "check only one property"],
  ["check", "my.ts --set bug=none --expect holds", "exit code 0 if the spec holds, otherwise 1"],
  ["check", "specs/raft.ts --nodes 7 --simulate", "sample a very large model"],
  ["check", "Raft.tla --config Small.cfg --set N=4", "check a TLA+ spec"],
  ["check", "my.ts --format json > report.json", "save the report as JSON"],
  ["check", "my.ts --checkpoint saved", "checkpoint a long search"],
  ["resume", "resume saved --max-memory 90%", "resume a saved search"],
  ["tlc", "tlc -workers auto -config Small Raft", "use dscheck in place of TLC"],
  ["tlc", "tlc -simulate num=1000 -depth 50 Raft", "run 1,000 random walks"],
  ["describe", "describe specs/raft.ts", "list Raft's parameters"],
  ["diff", "diff --base main specs/raft.ts", "compare with branch main"],
  ["diff", "diff old.ts new.ts --observe messages", "compare only the messages"],
  ["diff", "diff a.ts b.ts --set new:mode=fast", "set mode only in b.ts"],
  ["diff", "diff a.ts --refines b.ts --map map.ts", "check that a.ts refines b.ts"],
  ["explore", "explore specs/raft.ts --nodes 3", "pick steps in the browser"],
  ["repl", "repl specs/raft.ts --nodes 3", "pick steps in the terminal"],
  ["repl", "repl report.json", "start from a counterexample"],
  ["replay", "replay scenarios/split-vote.yaml", "replay a scenario"],
  ["replay", "replay report.json --report html=t.html", "draw a trace as a web page"],
  ["conform", "conform *.ndjson --map map.ts my.ts", "check logs against my.ts"],
  ["drive", "drive t.jsonl --driver ./d --map map.ts", "try a counterexample on real code"],
  ["ci", "ci --base main", "run all checks, and mark those changed since main"],
  ["init", "init consensus", "create a new project"],
  ["init", "init payments --pattern retry", "start a project from the retry pattern"],
  ["bugs", 'bugs "two primaries"', "search by symptom"],
  ["bugs", "bugs snapshot", "list bugs about snapshots"],
  ["reproduce", "reproduce mallory-11", "reproduce a dqlite bug"],
  ["mutate", "mutate my.ts --nodes 3", "find missing properties"],
  ["spark", "spark my.ts --master yarn --storage hdfs:///d", "check on a YARN cluster"],
  ["suite", "suite --all", "check every packaged model"],
];

/** Returns the help for one command, or the general help if `command` is null. */
export function helpText(command: Command | null): string {
  const options = Object.entries(OPTIONS).filter(([, option]) => option.of.includes(command ?? "check"));
  const examples = EXAMPLES.filter(([of]) => command === null || of === command);
  const lines: string[] = [];
  const paragraph = (text: string): number => lines.push("", ...hang("", text, WIDTH));
  const table = (title: string, rows: readonly (readonly string[])[], firstColumnMax?: number): number =>
    lines.push("", title, ...columns(rows, "  ", WIDTH, firstColumnMax));
  lines.push(`dscheck ${command === null ? "<spec>" : USAGES[command][0]} [options]`);
  paragraph(command === null ? PURPOSE : capital(`${USAGES[command][1]}.`));
  if (command === null) table("Commands", Object.values(USAGES));
  table(
    command === null ? "Options of check" : "Options",
    options.map(([name, { value, help, helpOf }]) => [
      `--${name}${value === undefined ? "" : ` ${value}`}`,
      helpOf?.[command ?? "check"] ?? help,
    ]),
  );
  if (command === "tlc") paragraph(`${TLC_OPTIONS} ${documentPath("TLA.md")}`);
  table(
    "Examples",
    examples.map(([, line, meaning]) => [`dscheck ${line}`, meaning]),
    EXAMPLE_COLUMNS,
  );
  const codes = EXIT_CODES[command ?? "check"];
  if (codes !== undefined) table("Exit codes", codes);
  if (command === null) lines.push("", "How to write a spec", `  ${documentPath("REFERENCE.md")}`);
  return `${lines.join("\n")}\n`;
}

const WIDTH = 80;
const EXAMPLE_COLUMNS = 50;

const TLC_OPTIONS =
  "This command accepts most options of dscheck check, and these TLC options: -config, -workers, -deadlock, -continue, -coverage, -difftrace, -tool, -dump, -dumpTrace, -checkpoint, -metadir, -recover, -simulate, -depth, -seed, -DTLA-Library, -Dtlc2.TLC.stopAfter. JVM options and fingerprint options are ignored. See";

const PURPOSE =
  "Explores every reachable state of a protocol that is written in TypeScript or TLA+, and prints a shortest " +
  "counterexample when a property fails.";

type Codes = readonly (readonly [code: string, meaning: string])[];

const CODES_OF_CHECK: Codes = [
  [`${EXIT.ok}`, "every property holds within the reported bounds, or the outcome matches --expect"],
  [`${EXIT.different}`, "the outcome does not match --expect"],
  [`${EXIT.deadlock}`, "a deadlock was found"],
  [`${EXIT.invariant}`, "an invariant is violated"],
  [`${EXIT.step}`, "a step property or a temporal property is violated"],
  [`${EXIT.assertion}`, "an assertion in an action failed"],
  [`${EXIT.unreached}`, "a reachability goal was not reached"],
  [`${EXIT.actionThrew} to ${EXIT.temporalThrew}`, "an action or a property threw an error"],
  [`${EXIT.rule}`, "the spec has an impure function, or treats interchangeable ids differently"],
  [`${EXIT.stopped}`, "the search stopped at a limit, without a verdict"],
  [`${EXIT.interrupted}`, "the search was interrupted, without a verdict"],
  [`${EXIT.assumption}`, "invalid combination of parameters, or a false ASSUME or POSTCONDITION"],
  [`${EXIT.spec}`, "the spec is invalid"],
  [`${EXIT.option}`, "an option is invalid"],
  [`${EXIT.system}`, "system error, such as a file that cannot be written"],
  [`${EXIT.internal}`, "internal error in dscheck"],
];

/** The exit codes that each command's help lists. Other commands exit with 0 or with the codes of `check`. */
const EXIT_CODES: Partial<Readonly<Record<Command, Codes>>> = {
  check: CODES_OF_CHECK,
  resume: CODES_OF_CHECK,
  spark: CODES_OF_CHECK,
  ci: [
    [`${EXIT.ok}`, "every check that ran had the expected result"],
    [`${EXIT.different}`, "a check had an unexpected result or did not finish"],
    [`${EXIT.spec}`, "the configuration cannot be loaded"],
    [`${EXIT.option}`, "the configuration or an option is invalid"],
    [`${EXIT.interrupted}`, "the run was interrupted"],
    [`${EXIT.system}`, "a report cannot be written"],
  ],
  conform: [
    [`${EXIT.ok}`, "every log conforms to the spec"],
    [`${EXIT.mismatch}`, "a log has a line that matches no behaviour of the spec"],
    [`${EXIT.invariant}, ${EXIT.step}`, "a log conforms, but violates an invariant or a step property"],
    [`${EXIT.spec}`, "the spec or the --map file is invalid"],
    [`${EXIT.option}`, "an option is invalid, or a log line cannot be read"],
    [`${EXIT.stopped}`, "the search stopped at a limit, without a verdict"],
  ],
  drive: [
    [`${EXIT.ok}`, "not reproduced: the library took all steps without the failure"],
    [`${EXIT.invariant}`, "reproduced: the library has the failure"],
    [`${EXIT.mismatch}`, "the library cannot follow a step"],
    [`${EXIT.rule}`, "the driver ended, hung or gave an invalid answer"],
    [`${EXIT.spec}`, "the --map file is invalid"],
  ],
  diff: [
    [`${EXIT.ok}`, "both versions have the same behaviours and verdicts"],
    [`${EXIT.different}`, "the behaviours or the verdicts differ"],
    [`${EXIT.stopped}`, "undecided: the comparison stopped at a limit"],
  ],
  replay: [
    [`${EXIT.ok}`, "all steps were replayed, and any outcome that the file expects occurred"],
    [`${EXIT.different}`, "a step is not enabled, or the outcome is not as expected"],
  ],
};
