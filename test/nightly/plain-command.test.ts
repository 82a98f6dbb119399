/** Without any option, the command finds each bug in these large models, and no violation in the others. */
// Resumes at any test.
import { readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { MISTAKES, sourceOf } from "../../bench/find/paper/mistakes.js";
import { ETCD, NATS, RAFT_RS, TARANTOOL, WITNESS } from "../../bench/paths/variants.js";
import { inNewProcess, Scratch } from "../cli/binary.ts";

/** A search without a bug mostly uses all its time. On a slow or busy machine, the bug of the witness takes minutes. */
const SECONDS_MAX = { withBug: 900, without: 120 };

const scratch = new Scratch();
afterAll(() => scratch.remove());

interface Case {
  readonly name: string;
  readonly text: string;
  readonly words: readonly string[];
  readonly hasBug: boolean;
}

function bothVersions(name: string, text: string, flag: "bug" | "fixed", words: string[] = []): Case[] {
  const switched = [...words, "--set", `${flag}=true`];
  return [
    { name: `${name} with its bug`, text, words: flag === "bug" ? switched : words, hasBug: true },
    { name: `${name} without it`, text, words: flag === "bug" ? words : switched, hasBug: false },
  ];
}

const CASES: Case[] = [
  ...bothVersions("isr", readFileSync(new URL("../fixtures/isr.ts", import.meta.url), "utf8"), "bug"),
  ...bothVersions("witness", sourceOf(WITNESS), "bug"),
  ...bothVersions("tarantool-7253", sourceOf(TARANTOOL), "fixed"),
  ...bothVersions("nats-5975", sourceOf(NATS), "fixed"),
  ...bothVersions("etcd-7280", sourceOf(ETCD), "fixed"),
  // A server that is added again loses its log, so both versions violate LeaderCompleteness.
  ...bothVersions("raft-rs-571", sourceOf(RAFT_RS), "fixed", ["--property", "FollowerCatchesUp"]),
  ...["raft", "zab", "vr", "paxos", "raft-thesis"].map(
    (name): Case => ({ name, text: sourceOf({ name, spec: name, edits: [] }), words: [], hasBug: false }),
  ),
  ...MISTAKES.filter(({ name }) => ["team-early-change", "team-drop-log", "mypaxos-18"].includes(name)).map(
    (mistake): Case => ({ name: mistake.name, text: sourceOf(mistake), words: [], hasBug: true }),
  ),
];

test.for(CASES)("the plain command on $name", ({ text, words, hasBug }) => {
  scratch.write("spec.ts", text);
  const limit = `--max-seconds=${hasBug ? SECONDS_MAX.withBug : SECONDS_MAX.without}`;
  const { stdout } = inNewProcess(
    ["spec.ts", ...words, limit, "--workers", "1", "--format", "json"],
    scratch.directory,
    { DSCHECK_ONE_MODEL: "0" },
  );
  expect(JSON.parse(stdout)).toMatchObject(
    hasBug ? { error: null, verdict: "violated" } : { error: null, violations: [] },
  );
});
