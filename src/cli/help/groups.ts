/** The headings of the help. A test requires that each command and each option stands under exactly one. */
import type { Command } from "../../check/options/option-table.ts";

/** The commands by task, each with a summary that fits on one line. */
export const COMMAND_GROUPS: Readonly<Record<string, readonly (readonly [Command, string])[]>> = {
  "Check a spec": [
    ["check", "search all states, or take random walks (the default)"],
    ["tlc", "check a TLA+ spec with TLC's options and output"],
    ["resume", "continue a saved search"],
    ["spark", "search on an Apache Spark cluster"],
  ],
  "Write and understand a spec": [
    ["init", "create a project with a spec and a CI workflow"],
    ["describe", "list parameters, actions, properties and faults"],
    ["explore", "step through a spec in the browser"],
    ["repl", "step through a spec in the terminal"],
    ["replay", "replay a scenario or a recorded trace"],
    ["mutate", "find the mistakes that no property detects"],
  ],
  "Gate changes": [
    ["ci", "run the checks of dscheck.config.ts"],
    ["diff", "compare two versions, or check a refinement"],
  ],
  "Check real code": [
    ["conform", "check a system's logs against a spec"],
    ["drive", "take a counterexample's steps on a library"],
  ],
  "Study published bugs": [
    ["bugs", "list bugs and patterns, or search them by symptom"],
    ["reproduce", "show a bug's trace, and check its repair"],
    ["suite", "check the packaged specs against recorded results"],
  ],
};

export const OPTION_GROUPS: Readonly<Record<string, readonly string[]>> = {
  Model: ["nodes", "set", "faults", "config", "library", "message-fields", "pattern", "at"],
  "What to check": [
    "property",
    "skip-property",
    "only",
    "no-properties",
    "no-deadlock",
    "continue",
    "minimal-faults",
    "refines",
    "map",
    "base",
    "changed-only",
    "observe",
    "reductions",
    "max-nodes",
    "all",
    "violation",
    "steps-only",
    "expect",
    "fail-fast",
    "types",
    "strict",
    "allow-note",
  ],
  "Real systems": ["real", "driver", "unseen", "merge", "skew"],
  "Random walks": ["simulate", "vary", "require-progress", "known", "seed", "repeat"],
  "Reductions and their audit": [
    "no-symmetry",
    "no-split",
    "skip-idle",
    "reduce",
    "trust-view",
    "trust-symmetry",
    "audit",
    "no-audit",
  ],
  "Limits and resources": ["max-depth", "max-states", "max-pairs", "max-seconds", "max-memory", "workers"],
  Storage: ["checkpoint", "checkpoint-minutes", "disk", "storage", "cache", "no-cache"],
  Cluster: ["master", "conf", "partitions", "node"],
  Server: ["port", "host"],
  Output: [
    "format",
    "report",
    "verbose",
    "quiet",
    "full-states",
    "coverage",
    "dump-graph",
    "watch",
    "help",
    "version",
  ],
};
