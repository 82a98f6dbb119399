/** The examples of the help. */
import type { Command } from "../../options/option-table.ts";

/** The arguments and the purpose of each example of the overview. */
export const FIRST_EXAMPLES: readonly (readonly [string, string])[] = [
  ["specs/raft.ts --nodes 3", "check Raft with three servers"],
  ["specs/zab.ts --faults restart=1", "check Zab with a restart"],
  ["my.ts --watch", "check again after each save"],
  ["my.ts --simulate --vary", "look for a bug of unknown size"],
  ["reproduce mallory-11", "show a published bug of dqlite"],
  ["ci --base main", "gate a change of the specs"],
];

/** The command, the arguments and the purpose of each other example. */
export const EXAMPLES: readonly (readonly [Command, string, string])[] = [
  ["check", "specs/raft.ts --nodes 3", "check with three servers"],
  ["check", "my.ts --watch", "check again after each save"],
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
  ["diff", "diff bug.yaml --set new:fixed=true", "check the repair of a scenario"],
  ["diff", "diff variant.ts --reductions", "test what its shortcuts lose"],
  ["diff", "diff a.ts --refines b.ts --map map.ts", "check that a.ts refines b.ts"],
  ["explore", "explore specs/raft.ts --nodes 3", "pick steps in the browser"],
  ["repl", "repl specs/raft.ts --nodes 3", "pick steps in the terminal"],
  ["repl", "repl report.json", "start from a counterexample"],
  ["replay", "replay scenarios/split-vote.yaml", "replay a scenario"],
  ["replay", "replay report.json --report html=t.html", "draw a trace as a web page"],
  ["replay", "replay my.ts --inspect", "debug the last failure of my.ts"],
  ["conform", "conform *.ndjson --map map.ts my.ts", "check logs against my.ts"],
  ["drive", "drive t.jsonl --driver ./d --map map.ts", "try a counterexample on real code"],
  ["ci", "ci --base main", "run all checks, and mark those changed since main"],
  ["init", "init consensus", "create a new project"],
  ["init", "init my-raft --pattern paper-raft", "start a project from the paper's Raft"],
  ["init", "init payments --pattern retry", "start a project from the retry pattern"],
  ["bugs", 'bugs "two primaries"', "search by symptom"],
  ["bugs", "bugs snapshot", "list bugs about snapshots"],
  ["reproduce", "reproduce mallory-11", "reproduce a dqlite bug"],
  ["mutate", "mutate my.ts --nodes 3", "find missing properties"],
  ["spark", "spark my.ts --master local --storage file:/d", "try Spark on this machine"],
  ["suite", "suite --all", "check every packaged model"],
];
